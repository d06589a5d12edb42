import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { builtText } from '../built/index.js';
import { deployedDesign } from '../../../../src/catalogue/aws-plan/deployed/design.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { judgeDeployed } from '../../../../src/api/export-judgement.js';
import { exportArchitecture } from '../../../../src/features/export/index.js';
import { design, example } from '../design.js';
import { everything } from '../every.js';
import { notesOf, only, planned } from '../planned.js';
import { sampled } from '../../../support/sample.js';

async function deployed(text: string) {
  const architecture = await design(text);
  return deployedDesign(architecture, plan(architecture)).architecture;
}

/** Settings of machines, proxies and managed services. A fact of a program or of its load is `described` in the export support of its kind. */
const INFRASTRUCTURE = `instance spot scaling managed zones zone iops bandwidth disk_bandwidth disk_watermark erasure_code lifecycle
  cache rate_limit burst burst_delay retry passive_check circuit_breaker connection_limit shed split weights restart_backoff
  connections timeout max_record_size max_retained_log acks max_message_size visibility_timeout consumer_timeout
  dashboards alerts_to remote_write method jobs to follows cores queue tags max_request_size health_path one_replica_of acu retention
  mount_path max_shards_per_node evaluated_by runbook group_by attached_to silences inhibit store max_streams`.split(/\s+/);

test.each(sampled('values of deployed facts', [0, 1, 2], 1))(
  'the deployed design of every kind lacks only settings of infrastructure, with values %d',
  async (turn) => {
    const architecture = await design(everything((await example('first.arch')).catalogue, turn));
    const removed = deployedDesign(architecture, plan(architecture)).changes.filter(({ value }) => value === undefined);
    expect(removed.length).toBeGreaterThan(20);
    expect(removed.flatMap(({ component, property }) => (INFRASTRUCTURE.includes(property) ? [] : `${component.id}.${property}`))).toEqual(
      [],
    );
  },
);

test('consumers of Kafka keep their limit of deliveries', async () => {
  const { components } = await deployed(
    'message_queue q { engine: kafka  max_receives: 3  dead_letter: dead }  message_queue dead { engine: kafka }',
  );
  expect(components[0]?.properties).toMatchObject({ max_receives: 3, dead_letter: 'dead' });
});

describe('the cache key of a CDN', () => {
  const site = (authentication: string, clients = 100_000): string => `users readers { rate: 600/s  clients: ${clients} }
    cdn front { ttl: 5m  objects: 500  popularity: uniform }  load_balancer entry { tls: terminate }
    web_server cms { replicas: 2  time: 1ms  concurrency: 2  authentication: ${authentication} }
    flow article { route: "GET /articles/:id"  readers -> front: read -> entry -> cms }`;
  const hitRatio = async (text: string) => solveArchitecture(await deployed(text)).components.front?.metrics.hit_ratio?.value;
  /** A key with x requests in a TTL has x hits for each miss. */
  const theory = (rate: number, caches: number): number => 1 - 1 / (1 + (rate * 300) / 500 / caches);

  test('fails an expectation, and the note has a repair', async () => {
    const architecture = await design(`${site('oidc')}  expect hit_ratio(front) >= 90%`);
    expect((await judgeDeployed(architecture, plan(architecture))).consequences.find(({ about }) => about === 'verdict')).toMatchObject({
      isBlocking: true,
      message: expect.stringMatching(/holds as designed .* fails as deployed .* a cache key for each client of `article`/),
    });
    expect(notesOf(plan(architecture), 'front')).toContain('serve them from `object_storage`');
  });

  test.each([
    ['none', 100_000, 13],
    ['session', 100_000, 13],
    ['oidc', 360, 360],
    ['api_key', 40, 40],
  ])('with authentication %s and %d clients gives %d caches', async (authentication, clients, caches) => {
    expect(await hitRatio(site(authentication, clients))).toBeCloseTo(theory(600, caches), 3);
  });

  test.each([
    ['session', 'files', 0],
    ['oidc', 'entry -> pages', 1],
    // The other flow has no route, so its cache key has the cookies.
    ['session', 'entry -> pages', 1],
  ])('with %s beside %s', async (authentication, way, perClient) => {
    const text = `${site(authentication)}  object_storage files  web_server pages { time: 1ms }  flow other { readers -> front -> ${way} }`;
    expect(await hitRatio(text)).toBeCloseTo(perClient ? (theory(300, 100_000) + theory(300, 13)) / 2 : theory(600, 13), 3);
  });

  test('counts in a simulation', async () => {
    const text = `${site('oidc')}  object_storage files  flow other { readers -> front -> files }
      scenario purge { duration: 20s  at 19s: flush front  expect hit_ratio(front) > 40%  expect hit_ratio(front) < 50% }`;
    const { expectations } = verdictsOf(await deployed(text), { simulate: 'undecided', scenario: 'purge' });
    expect(expectations).toMatchObject([{ passed: true }, { passed: true }]);
  });

  test.each(['terraform', 'cdk'] as const)('has an API key in %s', async (target) => {
    const { files } = exportArchitecture(await design(site('api_key')), target);
    // The construct of the CDK adds the host itself.
    const headers = target === 'cdk' ? "['Authorization', 'X-Api-Key']" : '["Authorization", "X-Api-Key", "Host"]';
    expect(builtText({ files })).toContain(headers);
  });
});

describe('a replica of RDS', () => {
  const store = (
    db: string,
  ): string => `region r "us-east-1" { app_server api { replicas: 2 }  sql_database db { lag: 50ms  holds: rows  ${db} } }
    dataset rows { objects: 10 }  users u { rate: 100/s }  flow w { u -> api -> db: write }  flow f { u -> api -> db: read }`;

  test.each([
    ['replicas: 1', true, 0, 'all'],
    ['replicas: 1  replication: async', true, 0, 'all'],
    ['replicas: 2  replication: sync', true, 1, 2],
    ['replicas: 1  read_from: replicas', true, 1, undefined],
    ['replicas: 1  read_from: replicas  acks: 1', true, 1, 'all'],
    ['replicas: 1  replication: sync  zones: 1', false, 1, 1],
  ])('is judged as it is built with %s', async (db, multiAz, replicas, acks) => {
    expect(only(await planned(store(db))).databases).toMatchObject([{ multiAz, replicas }]);
    expect((await deployed(store(db))).components.find(({ id }) => id === 'db')?.properties.acks).toBe(acks);
  });

  test('that serves reads lags, and its standby loses no writes', async () => {
    const architecture = await design(`${store('replicas: 1  replication: sync  read_from: replicas')}  expect stale_reads(db) < 1%
      scenario lost { duration: 80s  at 5s: fail db.primary  expect lost_writes(db) <= 0 }`);
    const { verdicts, consequences } = await judgeDeployed(architecture, plan(architecture));
    expect(verdicts).toMatchObject([{ passed: false }, { passed: true }]);
    expect(consequences.find(({ about }) => about === 'verdict')?.message).toMatch(/holds as designed .* asynchronous read replicas/);
  });
});

describe('a CDN beside a load balancer', () => {
  const feed = (name: string): string => `users u { rate: 40/s }  dns names  dns assets  cdn edge  object_storage media
    load_balancer lb { tls: terminate }  app_server web  flow page { u -> names -> lb -> web }  flow pictures { u -> ${name} -> edge -> media }`;

  test('has no record under the same name', async () => {
    expect((await planned(feed('names'))).notes.filter(({ warning }) => warning === 'action')).toMatchObject([
      { message: expect.stringMatching(/^No record points to `edge`, so the requests of `pictures` .* a `dns` of its own/) },
    ]);
  });

  test('has a record under a name of its own', async () => {
    const { notes, domains } = await planned(feed('assets'));
    expect(notes.filter(({ warning }) => warning === 'action')).toEqual([]);
    expect(domains).toMatchObject([{ records: [{ on: 'balancer' }] }, { records: [{ on: 'cdn' }] }]);
  });
});
