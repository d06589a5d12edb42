import { isSet } from '../../../../catalogue/contracts/stated-values.js';
import type { Workload } from '../../../../catalogue/plan/types.js';
import { containerReferences, containerVariables, unexpanded } from '../../programs/application/containers.js';
import { variableName } from '../../programs/application/contract.js';
import { externalVariables } from './external-services.js';
import { addressOf, calleesOf, whenReady, type Project } from './project.js';
import { resourceVariables } from './resources.js';
import { settingText, type ComposeService } from './services.js';
import type { DerivedVariable, VariableTerm } from '../../../../catalogue/contracts/program.js';
import { pieceKey, pieceOf } from '../../programs/application/references.js';

/** Connects the container of a program to its callees. */
export function programService(project: Project, workload: Workload, { image, ...service }: ComposeService): ComposeService {
  const { plan, containers } = project;
  const { id, links } = workload;
  const stores = links.filter(({ to }) => plan.stores.has(to.id));
  const direct = [...calleesOf(project, id), ...stores.flatMap(({ to, sends }) => (sends ? to.id : []))];
  const consumed = stores.flatMap(({ to, consumes }) => (consumes ? to.id : []));
  const called = [...new Set([...direct, ...consumed])];
  const generated = { ...service.environment };
  for (const to of called) {
    if (direct.includes(to)) Object.assign(generated, addressesOf(project, [to]));
    if (consumed.includes(to)) Object.assign(generated, addressesOf(project, [to], 'CONSUMER_ADDRESS'));
    Object.assign(generated, containers.get(to)?.account);
  }
  Object.assign(generated, externalVariables(project, workload));
  const callees = [...new Set([...called.flatMap((to) => plan.parts.get(to) ?? []), ...links.map(({ to }) => to)])];
  const secret = (key: string): string => {
    project.secrets.add(key);
    return settingText({ secret: key });
  };
  const values = { text: unexpanded, secret, linked: resourceVariables(project, workload) };
  const environment = containerVariables(workload, generated, callees, values, (message) => {
    project.note(id, message);
  });
  const derived = containerReferences(project, workload, environment, { hasNoTls: true });
  project.derived.set(id, derived);
  Object.assign(environment, derivedValues(derived, environment));
  // Programs of the user wait for standard software, but not for each other: programs that call each other would never start.
  const first = called.filter((to) => plan.stores.has(to));
  return { image, ...fileSystemOf(workload), ...service, environment, ...(first.length > 0 && whenReady(project, first)) };
}

/** The values of references, from the other variables of a program. Compose fills in the passwords. */
export function derivedValues(derived: readonly DerivedVariable[], environment: Readonly<Record<string, string>>): Record<string, string> {
  const textOf = (term: VariableTerm): string => {
    if (typeof term === 'string') return unexpanded(term);
    const value = environment[term.variable] ?? '';
    return term.piece ? (pieceOf(value, term.piece) ?? settingText({ secret: pieceKey(term.variable, term.piece) })) : value;
  };
  return Object.fromEntries(derived.map(({ name, terms }) => [name, terms.map(textOf).join('')]));
}

export function addressesOf(project: Project, ids: readonly string[], end = 'ADDRESS'): Record<string, string> {
  return Object.fromEntries(ids.map((id) => [variableName(project.hostOf(id), end), addressOf(project, id)]));
}

/** An image may write everywhere, unless the design states `writable`. */
function fileSystemOf({ component, program }: Workload): Pick<ComposeService, 'read_only' | 'tmpfs'> {
  if (program.hasWritableRoot || !isSet(component, 'writable')) return {};
  // The volumes of the other targets also allow every user to write, and programs to run.
  return { read_only: true, tmpfs: ['/tmp', ...program.writable].map((path) => `${path}:exec,mode=1777`) };
}
