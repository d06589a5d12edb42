// The variables for the references in `env`.
import { withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { DerivedVariable, VariableTerm } from '../../../../catalogue/contracts/program.js';
import type { ProgramPlan } from '../../programs/application/aws-endpoints.js';
import { hasSecret, secretSources } from '../../programs/application/aws-secrets.js';
import { variableName } from '../../programs/application/contract.js';
import { joined, pieceOf } from '../../programs/application/references.js';
import { linksOf } from '../../programs/application/aws-values.js';
import { managedPath } from './callers.js';
import { call, code, inline, method, sum, type Code, type Given } from './code.js';
import { sha256 } from '../../output/sha256.js';

interface Derived {
  readonly plain: [string, Given][];
  /** The `variables` of the construct `SecretVariables`. */
  readonly secret: [string, Given][];
}

/** `generated` has the variables of the caller, except those that a managed service sets. */
export function derivedCode(plan: Plan, region: RegionPlan, caller: ProgramPlan, generated: ReadonlyMap<string, Given>): Derived {
  const derived: Derived = { plain: [], secret: [] };
  if (!caller.program.derived) return derived;
  const sources = secretSources(plan, region, caller);
  const values = new Map(generated);
  for (const used of withConnected(region).managed.filter(({ origin }) => caller.uses.some(({ key }) => key === origin.key)))
    for (const [end] of linksOf(used))
      values.set(variableName(used.origin.variablePrefix, end), method(managedPath(used, region), 'link', end.toUpperCase()));
  const partOf = (term: VariableTerm): Code | string => {
    if (typeof term === 'string') return term;
    const source = sources.get(term.variable);
    if (source)
      return inline([
        ['secret', source.secret],
        ['field', source.field || undefined],
      ]);
    const given = values.get(term.variable);
    if (given === undefined) throw new Error(`${caller.origin.key} has no variable ${term.variable}`);
    const value = code(given);
    const text = value.is === 'literal' ? String(value.value) : undefined;
    if (!term.piece) return text ?? value;
    return pieceOf(text ?? '', term.piece) ?? call('Fn.select', term.piece === 'host' ? 0 : 1, call('Fn.split', ':', value));
  };
  for (const each of caller.program.derived) {
    const parts = joined(each.terms.map(partOf));
    if (hasSecret(each, sources))
      derived.secret.push([
        each.name,
        inline([
          ['parts', parts],
          ['revision', each.isComposed ? revisionOf(each) : undefined],
        ]),
      ]);
    else derived.plain.push([each.name, concatenated(parts)]);
  }
  return derived;
}

function concatenated(parts: readonly (Code | string)[]): Given {
  if (parts.length < 2) return parts[0] ?? '';
  // `+` binds more tightly than a choice.
  return parts.some((part) => code(part).is === 'choice') ? method(code(parts), 'join', '') : sum(...parts);
}

/** Part of the ID of a composed secret. Another template then gives another ARN, and so new tasks. */
function revisionOf({ name, terms }: DerivedVariable): string {
  return sha256(JSON.stringify([name, terms])).slice(0, 8);
}
