// Writes each container, arrow and option of a call for a kind. Each function returns the statements that are ignored in silence.
import { compileDesign } from '../../../src/analysis/compile/compile.js';
import { withOmissionConditions } from '../../../src/analysis/probe/guesses/omissions.js';
import { ignoredValuesAt } from '../../../src/analysis/compile/no-effect/ignored-options.js';
import { statementSupportOf } from '../../../src/catalogue/kinds/registry.js';
import { unsupportedStatementsOf } from '../../../src/catalogue/kinds/unsupported-statements.js';
import { checkUnsolved } from '../../../src/features/checks/index.js';
import { ABOUT_PROPERTIES, type KindDeclaration, type PropertyDeclaration } from '../../../src/model/index.js';
import { differInExport, differInMetrics, plainResults, valuesOf } from './catalogue.js';
import { design } from './design.js';
import { sampled } from '../../support/sample.js';

/** A component runs in its host when it has no stations of its own. */
export async function containerFaults({ name }: KindDeclaration, hosts: readonly KindDeclaration[]): Promise<string[]> {
  const architecture = await design(hosts.map(({ name: host }) => `${host} a_${host} ${name} in_${host} { in: a_${host} }`).join('\n'));
  const owners = new Set(compileDesign(architecture).network.stations.map(({ owner }) => owner));
  return architecture.components.flatMap((guest) => {
    const isReported = unsupportedStatementsOf(guest, architecture).some(({ property, worsens }) => property === 'in' && worsens);
    if (guest.container === null || isReported === owners.has(guest.id)) return [];
    return `${guest.id} ${isReported ? 'shares machines: add the host to' : 'has its own machines: remove the host from'} \`statements\``;
  });
}

function designWith({ name, lineage }: KindDeclaration, calls: string): string {
  return `region r "us-east-1" users u { rate: 1/min } dataset d { objects: 1k } sql_database db
    app_server a { in: r } app_server slow { time: constant(8s)  concurrency: 9 }
    ${name} x { ${lineage.includes('placed') ? 'in: r' : ''} } flow f { u -> a ${calls} }`;
}

/** The users wait for the slow server exactly when all arrows are `->`. */
export async function arrowFaults(kind: KindDeclaration): Promise<string[]> {
  const faults: string[] = [];
  for (const [calls, expected] of [
    ['-> x: write -> slow', statementSupportOf(kind)?.arrows.includes('sync') ? 'waits' : 'warns'],
    ['-> x: write ~> slow', 'returns'],
    ['~> x: write -> slow', 'returns'],
  ]) {
    const architecture = await design(`${designWith(kind, calls)} expect mean(f) < 5s`);
    const [{ passed, failsWith }] = withOmissionConditions(architecture, plainResults(architecture)).expectations;
    // A kind that gives up at its own timeout fails the expectation too.
    const found = passed === false ? 'waits' : failsWith?.wait ? 'warns' : 'returns';
    if (found !== expected) faults.push(`a ${calls} ${found}`);
  }
  return faults;
}

/** Values of the options whose type has no sample. */
const OPTION_VALUES: Readonly<Record<string, string>> = {
  circuit_breaker: '{}',
  units: '{ tokens: 5 }',
  outbox: 'db',
  signed_by: 'slow',
  key_prefix: '"uploads/"',
  key_suffix: '".pdf"',
  keep_alive: 'off',
  timeout: '1s',
  batch: '5',
  size: '3MiB',
};

/** The options whose effect needs more than one call, with the reason. */
const IN_OTHER_DESIGNS: Readonly<Record<string, string>> = {
  protocol: 'it keeps the calls on some of several replicas, and otherwise describes the call',
  connections: 'it keeps the calls on some of several replicas',
  forward_client: 'a limit `per client` or a sticky balancer reads it',
  personal: 'it needs a service behind a CDN',
  idempotency_key: 'it protects the writes behind the call',
  read_from: 'it overrules a store that reads from its replicas',
  record: 'it connects two calls',
};

export async function optionFaults(kind: KindDeclaration, options: readonly PropertyDeclaration[]): Promise<string[]> {
  const plain = await design(designWith(kind, '-> x'));
  const faults: string[] = [];
  const ofOneCall = options.filter(({ name }) => !(name in IN_OTHER_DESIGNS) && !ABOUT_PROPERTIES.includes(name));
  for (const option of sampled(`options of a call to ${kind.name}`, ofOneCall, 2, ({ name }) => name)) {
    const { name } = option;
    const written = await design(
      designWith(kind, `-> x { ${name}: ${OPTION_VALUES[name] ?? valuesOf('call', { ...option, name: '' })[0]} }`),
    );
    if (written.components.some((each) => ignoredValuesAt(written, each).some(({ property }) => property === name))) continue;
    if (differInMetrics([plain, written]) || checkUnsolved(written).length > checkUnsolved(plain).length) continue;
    if (!differInExport([plain, written]))
      faults.push(`\`${name}\` has no effect: add it to src/analysis/compile/no-effect/ignored-options.ts`);
  }
  return faults;
}
