import type { DerivedVariable, VariableTerm } from '../../../../catalogue/contracts/program.js';
import { unexpanded } from '../../programs/application/containers.js';
import { joined, pieceKey, pieceOf } from '../../programs/application/references.js';
import type { Variables } from './objects.js';
import type { Workload } from './workload.js';

/** Adds the variables for references. The kubelet joins a secret with a text, so no object has the value. */
export function withDerived(given: Variables, derived: readonly DerivedVariable[]): Pick<Workload, 'environment' | 'dependent'> {
  const environment = { ...given };
  const dependent: Record<string, string> = {};
  const partOf = (term: VariableTerm): string | { readonly variable: string; readonly value: Variables[string] } => {
    if (typeof term === 'string') return term;
    const { variable, piece } = term;
    const value = given[variable] ?? '';
    if (!piece) return typeof value === 'string' ? value : { variable, value };
    // The user sets the address of a store outside the cluster, and so its pieces. No variable of a design starts with two underscores.
    const secret = pieceKey(variable, piece);
    return (typeof value === 'string' ? pieceOf(value, piece) : undefined) ?? { variable: `__${secret}`, value: { secret } };
  };
  for (const { name, terms } of derived) {
    const parts = joined(terms.map(partOf));
    const [first = ''] = parts;
    if (parts.length < 2) {
      environment[name] = typeof first === 'string' ? first : first.value;
      continue;
    }
    for (const part of parts) if (typeof part !== 'string') environment[part.variable] = part.value;
    dependent[name] = parts.map((part) => (typeof part === 'string' ? unexpanded(part) : `$(${part.variable})`)).join('');
  }
  return { environment, dependent };
}
