// The simulator, the rules, the bill and the exports describe the same machines of a store.
import { expect, test } from 'vitest';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { partitionClassesOf } from '../../../src/analysis/probe/partition/index.js';
import { deployedDesign } from '../../../src/catalogue/aws-plan/deployed/design.js';
import { resourcesIn, type Resource } from '../../../src/catalogue/aws-plan/deployed/resources.js';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { deploymentOf } from '../../../src/catalogue/contracts/deployment/index.js';
import { componentAt } from '../../../src/catalogue/contracts/view.js';
import { compiledOf } from '../../../src/analysis/compile/compile.js';
import { partitionRuns } from '../../../src/features/risks/scorecard/partitions.js';
import { checkArchitecture } from '../../../src/features/checks/index.js';
import { draftOf } from '../../../src/features/export/index.js';
import type { Architecture } from '../../../src/model/index.js';
import { sampled } from '../../support/sample.js';
import { design, figure, simulated, value } from '../kinds/design.js';

const PLACES = {
  'no region': '',
  'a region': 'region r "us-east-1"',
  'a region with one zone': 'region r "us-east-1" { zones: 1 }',
};

interface Store {
  readonly kind: string;
  readonly settings: string;
  readonly place: keyof typeof PLACES;
}

function stores(kind: string, ...axes: (readonly string[])[]): Store[] {
  const all = axes.reduce<string[]>((rows, axis) => rows.flatMap((row) => axis.map((each) => `${row}  ${each}`.trim())), ['']);
  return (Object.keys(PLACES) as Store['place'][]).flatMap((place) => all.map((settings) => ({ kind, settings, place })));
}

const each = (property: string, ...values: (string | number)[]): string[] => values.map((one) => `${property}: ${one}`);
const MEMBERS = each('replication_factor', 2, 3);

const RELATIONAL = stores(
  'sql_database',
  each('engine', 'postgres', 'mysql', 'sqlserver', 'aurora_postgres', 'aurora_mysql'),
  MEMBERS,
  ['', ...each('read_from', 'replicas', 'any')],
  ['', ...each('acks', 1, 2, 'all'), 'lag: 50ms', 'zones: 1', 'managed: off'],
).filter(({ settings }) => !/aurora.*managed/.test(settings));

const OTHERS = [
  ...stores('document_database', each('engine', 'mongodb', 'documentdb'), ['replication_factor: 3'], ['', ...each('acks', 1, 'all')]),
  ...stores('graph_database', each('engine', 'neo4j', 'neptune'), ['replication_factor: 3'], ['', 'read_from: replicas']),
  ...stores('key_value_store', each('engine', 'redis', 'etcd'), ['replication_factor: 3']),
];

function textOf({ kind, settings, place }: Store): string {
  const inside = place === 'no region' ? '' : 'in: r';
  return `${PLACES[place]}  users u { rate: 20/s }  app_server api { ${inside}  replicas: 2  time: 1ms }  ${kind} db { ${inside}  ${settings} }
    flow f { share: 50%  u -> api { timeout: 1s } -> db: write }  flow g { share: 50%  u -> api -> db: read }
    scenario s { duration: 100s  at 5s: fail db.primary }`;
}

/** True when a run loses writes, or cannot rule that out. */
function losesWrites(architecture: Architecture): boolean {
  return figure(simulateArchitecture(architecture, { scenario: 's', seed: 1, replications: 1 }), 'components.db.lost_writes').value !== 0;
}

const LOSS_RULES = ['sql/async-failover', 'document/write-concern-1', 'data/only-in-memory'];

function warnsOfLoss(architecture: Architecture): boolean {
  return checkArchitecture(architecture, solveArchitecture(architecture)).some(({ code }) => LOSS_RULES.includes(code));
}

/** The machines of a resource, and whether AWS keeps every acknowledged write in a failover. */
function builtAs(resource: Resource | undefined): { machines: number; isDurable: boolean } | null {
  if (resource?.is === 'documents' || resource?.is === 'graph') return { machines: resource.instances, isDurable: true };
  if (resource?.is === 'cache') return { machines: resource.shards * (1 + resource.replicas), isDurable: false };
  if (resource?.is === 'kafka') return { machines: resource.brokers, isDurable: true };
  if (resource?.is === 'broker' || resource?.is === 'search') return { machines: resource.nodes, isDurable: true };
  if (resource?.is !== 'database') return null;
  const { shards, replicas, multiAz, engine } = resource;
  // A single machine has no failover.
  return {
    machines: shards.length * (1 + replicas + Number(multiAz)),
    isDurable: multiAz || replicas === 0 || engine.startsWith('aurora'),
  };
}

function billedMachines(architecture: Architecture): number {
  const { machines, roles } = deploymentOf(architecture, componentAt(architecture, 'db')!);
  return machines! - roles.masters + roles.padding;
}

const named = (all: readonly Store[]): [string, Store][] =>
  all.map((store) => [`${store.kind} { ${store.settings} } in ${store.place}`, store]);

/** These leave the standby to the service, and are in every run. */
const isPlain = ({ settings }: Store): boolean => /^engine: postgres {2}replication_factor: \d(?: {2}read_from: replicas)?$/.test(settings);

const CASES = [
  ...RELATIONAL.filter(isPlain),
  ...sampled(
    'relational topologies',
    RELATIONAL.filter((store) => !isPlain(store)),
    8,
  ),
  ...sampled('other topologies', OTHERS, 5),
];

test.each(named(CASES))('all parts agree on %s', async (_, store) => {
  const architecture = await design(textOf(store));
  const loses = losesWrites(architecture);
  const acceptsLoss = store.kind === 'sql_database' && store.settings.includes('acks: 1');
  expect(warnsOfLoss(architecture), 'a rule reports the loss').toBe(loses && !acceptsLoss);
  expect(partitionClassesOf(architecture)[0]?.allows.lostWrites, 'a partition can lose writes').toBe(loses);

  const planned = plan(architecture);
  const built = builtAs(resourcesIn(planned).get('db'));
  // AWS has no service for etcd.
  if (!built) return expect(store.settings).toContain('etcd');
  const { architecture: deployed, changes } = deployedDesign(architecture, planned);
  expect(losesWrites(deployed), 'the deployed design loses writes').toBe(!built.isDurable);
  if (!store.settings.includes('managed: off')) expect(billedMachines(architecture), 'billed machines').toBe(built.machines);
  if (loses !== built.isDurable) return;
  // Only a statement of the text separates the design from its export, and the export names the difference.
  if (built.machines > 1) expect(store.settings).toMatch(/acks|managed: off|^(?!.*read_from).*lag/);
  const differences = changes.filter(({ component }) => component.id === 'db').map(({ property }) => property);
  expect(differences).toContain(store.kind !== 'sql_database' ? 'engine' : built.machines > 1 ? 'acks' : 'replication_factor');
});

const POSTGRES = RELATIONAL.filter(({ settings }) => settings.includes('postgres'));

test.each(named(sampled('topologies on Kubernetes', POSTGRES, 12)))('Kubernetes is judged as it runs %s', async (_, store) => {
  const { deployment, exported } = draftOf(await design(textOf(store)), 'kubernetes', null);
  const isSynchronous = exported.files.some(({ text }) => /^ +synchronous:/m.test(text));
  expect(losesWrites(deployment!().architecture)).toBe(!isSynchronous);
});

const CLUSTERS = [
  ...stores('cache', each('engine', 'redis', 'memcached'), each('replication_factor', 1, 3), each('shards', 1, 2)),
  ...stores('message_queue', ['engine: kafka'], each('replicas', 3, 4), ['', ...each('zones', 1, 2)]),
  ...stores('message_queue', ['engine: rabbitmq'], each('replicas', 1, 3), ['', 'zones: 2']),
  ...stores('search_engine', each('nodes', 1, 3, 4)),
];

test.each(named(sampled('billed machines', CLUSTERS, 12)))('the bill has the machines of %s', async (_, store) => {
  const inside = store.place === 'no region' ? '' : 'in: r';
  const architecture = await design(`${PLACES[store.place]}  ${store.kind} db { ${inside}  ${store.settings} }`);
  expect(billedMachines(architecture)).toBe(builtAs(resourcesIn(plan(architecture)).get('db'))?.machines);
});

const READ_REPLICAS = `users patients { rate: 40/s }  app_server web { replicas: 2  cores: 2  time: 10ms }
  sql_database db { engine: postgres  replication_factor: 3  read_from: replicas  backup: on }
  flow slots { share: 90%  patients -> web -> db: read }  flow book { share: 10%  patients -> web -> db: write }
  scenario split { duration: 4m  at 60s: partition db.primary from db for 90s  expect lost_writes(db) == 0 }`;

test('a partition loses no write of a database with read replicas and a standby', async () => {
  expect((await simulated(READ_REPLICAS, { scenario: 'split' })).expectations).toMatchObject([{ value: 0, passed: true }]);
  // The separated primary takes 4 writes a second until the promotion after 60 s.
  const asynchronous = await simulated(READ_REPLICAS.replace('backup: on', 'acks: 1'), { scenario: 'split' });
  expect(value(asynchronous, 'components.db.lost_writes')).toBeGreaterThan(0.8 * 4 * 60);
});

test('the risks of a clinic that reads from replicas have no lost bookings', async () => {
  const lossesOf = async (more: string) => {
    const architecture = await design(READ_REPLICAS.replace('backup: on', `backup: on  ${more}`));
    const baseline = { architecture, results: solveArchitecture(architecture), compiled: compiledOf(architecture) };
    const runs = partitionRuns(baseline).map((run) =>
      simulateArchitecture(run.architecture, { scenario: run.scenario, seed: 1, replications: 1 }),
    );
    return {
      isLost: runs.some((run) => value(run, 'components.db.lost_writes') > 0),
      isAllowed: partitionClassesOf(architecture)[0]?.allows.lostWrites,
      isReported: warnsOfLoss(architecture),
    };
  };
  expect(await lossesOf('')).toEqual({ isLost: false, isAllowed: false, isReported: false });
  expect(await lossesOf('managed: off')).toEqual({ isLost: true, isAllowed: true, isReported: true });
});

test('the standby takes over, and both read replicas go on serving', async () => {
  // The reads need 1.5 replicas, so a single one could serve only two thirds of them.
  const errors = async (settings: string): Promise<number> => {
    const text = `users u { rate: 30/s }  flow f { u -> db: read }  scenario s { duration: 5m  at 0s: fail db.primary }
      sql_database db { replication_factor: 3  read_from: replicas  concurrency: 1  queue: 20  time: 50ms  ${settings} }`;
    return value(await simulated(text, { scenario: 's', replications: 1 }), 'flows.f.errors');
  };
  expect(await errors('')).toBeLessThan(0.01);
  expect(await errors('managed: off')).toBeCloseTo((4 / 5) * (1 / 3), 1);
});

test.each([
  ['sql_database', 'engine: aurora_postgres  read_from: replicas'],
  ['document_database', 'engine: documentdb  read_preference: secondary'],
  ['graph_database', 'engine: neptune  read_from: replicas'],
])('the only reader of the shared volume of %s lags', async (kind, settings) => {
  const results = solveArchitecture(
    await design(`dataset rows { objects: 10 }  users u { rate: 100/s }  flow w { share: 50%  u -> db: write }  flow r { share: 50%  u -> db: read }
      ${kind} db { ${settings}  replication_factor: 2  holds: rows  lag: 20ms  time: 1ms }`),
  );
  // A record gets 5 writes a second, and a read is stale when one of them is younger than the lag.
  expect(value(results, 'components.db.stale_reads')).toBeCloseTo(1 - Math.exp(-5 * 0.02), 1);
  expect(value(results, 'components.db.rpo')).toBe(0);
});
