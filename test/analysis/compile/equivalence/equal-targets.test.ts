// The law: removing one of several equal targets changes no load behind them. The catalogue gives the policies and the kinds of targets.
import { expect, test } from 'vitest';
import { standardCatalogue } from '../../../../language/index.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { LIBRARY } from '../../../../src/catalogue/contracts/generated/library.js';
import { value } from '../../../catalogue/kinds/design.js';
import { architecture } from '../../../language/reading.js';
import { sampled } from '../../../support/sample.js';

const { kinds } = await standardCatalogue(LIBRARY);

function membersOf(kind: string, property: string): string[] {
  const type = kinds.find(({ name }) => name === kind)?.properties.find(({ name }) => name === property)?.type;
  if (!type) throw new Error(`There is no property ${kind}.${property}`);
  return type.split(' | ');
}

/** The properties of `x` that name some targets. */
type Naming = (ids: readonly string[]) => string;

const asList: Naming = (ids) => `targets: [${ids.join(', ')}]`;
const POLICIES: Readonly<Record<string, Naming>> = {
  weighted: (ids) => `weights: { ${ids.map((id) => `${id}: 1`).join(', ')} }`,
  geolocation: (ids) => `locations: { ${ids.map((id, index) => `${['default', 'europe', 'asia'][index]}: ${id}`).join(', ')} }`,
  failover: (ids) => `primary: ${ids[0]}  secondary: ${ids[1]}`,
};

interface Sender {
  readonly declared: string;
  readonly naming: Naming;
  /** True when the environment has to name the remaining targets itself. */
  readonly needsOverride?: boolean;
}

const SENDERS: readonly Sender[] = [
  ...membersOf('load_balancer', 'algorithm').map((each) => ({ declared: `load_balancer x { algorithm: ${each}`, naming: asList })),
  {
    declared: 'load_balancer x { algorithm: round_robin',
    naming: (ids) => `split: { ${ids.map((id, index) => `${id}: ${index === 0 ? 110 - 10 * ids.length : 10}%`).join(', ')} }`,
  },
  ...membersOf('dns', 'routing').map((each) => ({
    declared: `dns x { routing: ${each}`,
    naming: POLICIES[each] ?? asList,
    needsOverride: each === 'failover' || each === 'geolocation',
  })),
];

/** The kinds that answer a request by calling a server. */
const TARGET_KINDS = kinds.filter(
  ({ name, abstract, family, lineage }) =>
    !abstract &&
    lineage.includes('placed') &&
    ['edge', 'compute'].includes(family ?? '') &&
    !['dns', 'identity_provider', 'network_link', 'stream_processor'].includes(name),
);

const IDS = ['a', 'b', 'c'];
/** The flow has an arrow only to `a`. */
const OMISSIONS = ['a', 'b'].flatMap((id) => [
  { id, without: id, overrides: false },
  { id, without: `team_${id}`, overrides: false },
  { id, without: id, overrides: true },
]);

const CASES = SENDERS.flatMap((sender) =>
  TARGET_KINDS.flatMap(({ name: kind }) =>
    OMISSIONS.map(({ id, without, overrides }) => {
      const isOverridden = overrides || sender.needsOverride === true;
      const override = isOverridden ? `x { ${sender.naming(IDS.filter((each) => each !== id))} }` : '';
      return {
        title: `${sender.declared}  ${sender.naming(IDS)} } before ${kind}, without ${without}${overrides ? ' and its name' : ''}`,
        text: `users u { rate: 6/s }
          ${sender.declared}  ${sender.naming(IDS)} }
          ${IDS.map((each) => `system team_${each} { ${kind} ${each} }`).join('  ')}
          app_server behind { cores: 8 }  sql_database db
          flow f { u -> x -> a -> behind -> db: write }
          environment fewer { ${override}  without ${without} }`,
      };
    }),
  ),
);

test.each(sampled('equal targets', CASES, 25, ({ title }) => title))('$title', async ({ text }) => {
  const [all, fewer] = [await architecture(text), await architecture(text, {}, { environment: 'fewer' })];
  expect(fewer.components).toHaveLength(all.components.length - 1);
  const [before, after] = [all, fewer].map((each) => value(solveArchitecture(each), 'components.db.throughput'));
  expect(before).toBeGreaterThan(0);
  expect(after / before).toBeCloseTo(1, 2);
});
