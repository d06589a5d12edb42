import { describe, expect, test } from 'vitest';
import { compileDesign } from '../../../src/analysis/compile/compile.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { experimentOf } from '../../../src/analysis/measure/scenarios/experiment.js';
import { referencesOf } from '../../../src/features/diagram/graph/connections.js';
import { SkippedCandidates } from '../../../src/base/skipped-candidates.js';
import { sized } from '../../../src/features/edits/sized.js';
import { triggersOf } from '../../../src/features/risks/weaknesses/trial-list.js';
import { design, figure, findings, repaired, simulated, solved, value } from './design.js';
import { CACHE_IN_PROCESS, NAMED_QUEUE, PODS_IN_NODES, QUEUE_IN_CACHE } from './guest-designs.js';
import { sampled } from '../../support/sample.js';

const fixedBy = (code: string, text: string) => repaired(text, (all) => all.find((each) => each.code === code)?.fixes[0]);
const hosted = (text: string) => fixedBy('component/unsupported', text);
const run = (text: string, scenario = 's') => simulated(text, { scenario, replications: 3 });
const errorsOf = async (text: string) => (await findings(text)).filter(({ severity }) => severity === 'error').map(({ code }) => code);

describe('the pairs', () => {
  test.each([
    ['cache h { engine: memcached } message_queue g { runs_in: h }', 'a queue runs in'],
    ['cache h { shards: 2 } message_queue g { runs_in: h }', 'a queue runs in'],
    ['message_queue h { engine: sqs } message_queue g { runs_in: h }', 'a queue runs in'],
    ['app_server a cache h { runs_in: a } message_queue g { runs_in: h }', 'a queue runs in'],
    ['sql_database h cache g { runs_in: h }', 'but `h` is a `sql_database`'],
    ['app_server g { runs_in: g }', '`g` cannot run in `g`'],
    ['app_server h { runs_in: g } app_server g { runs_in: h }', '`g` cannot run in `h`'],
    ['app_server h { scaling: { max: 3 } } worker g { runs_in: h }', 'without `scaling`'],
    ['app_server h sql_database g { runs_in: h }', 'Only a queue, a cache, a server or a worker'],
    ['app_server h cache g { runs_in: h  replicas: 2 }', 'has no `replicas` of its own'],
    ['cache h message_queue g { runs_in: h  engine: kafka }', 'has no `engine` of its own'],
    ['region a { cache h } region b { message_queue g { runs_in: h } }', 'cannot be in `b`'],
  ])('%s is an error', async (text, message) => {
    await expect(design(text)).rejects.toThrow(message);
  });

  test('a kind of the design keeps its own `runs_in`', async () => {
    const results = await solved('kind k extends cache { property runs_in: text } app_server h k g { runs_in: "h" }');
    expect(value(results, 'components.g.cost')).toBeGreaterThan(0);
  });

  test('the fix of a nested guest removes its machines', async () => {
    const { components } = await design(await hosted('region r { app_server h { cache g { shards: 2 } } }'));
    expect(components.at(-1)).toMatchObject({ container: 'r', properties: { runs_in: 'h', shards: 1 } });
  });

  test('a standby region has its own pair', async () => {
    const { components } = await design(`region a "us-east-1" { app_server h } region b "us-west-2" cache g { runs_in: h }
      disaster_recovery d { strategy: warm_standby  primary: a  secondary: b } users u { rate: 1/s } flow f { u -> h -> g }`);
    expect(components.flatMap(({ properties }) => properties.runs_in ?? [])).toEqual(['h', 'b.h']);
  });

  test('the diagram joins a guest to its host', async () => {
    expect(referencesOf(await design(await hosted(PODS_IN_NODES)), [])).toMatchObject([{ from: 'pods', to: 'nodes' }]);
  });

  test.each([
    [NAMED_QUEUE, ['clients', 'redis', 'runner']],
    [PODS_IN_NODES, ['nodes', 'pods', 'u']],
  ])('the list has the faults of a host that no flow calls (%#)', async (text, targets) => {
    const architecture = await design(await hosted(text));
    const events = triggersOf({ architecture, results: solveArchitecture(architecture) }).flatMap((each) => each.events);
    const tried = events.filter(({ fault }) => ['pause', 'surge'].includes(fault)).map(({ target }) => target.component);
    expect([...new Set(tried)].sort()).toEqual(targets);
  });
});

describe('a queue', () => {
  test('in a cache shares its processor, its bill and its outage', async () => {
    const text = await hosted(QUEUE_IN_CACHE);
    const results = await solved(text);
    expect(value(results, 'components.jobs.cost')).toBe(0);
    // 2.5 jobs of 26 µs, and 2.5 lookups of 10 µs that miss and fill.
    expect(value(results, 'components.redis.utilisation') / (2.5 * 46e-6)).toBeCloseTo(1, 1);
    expect(await errorsOf(text)).toEqual([]);
    const down = await run(text, 'down');
    expect(value(down, 'flows.submit.errors')).toBeCloseTo(1 / 3, 1);
    expect(down.expectations[0]?.passed).toBe(false);
  });

  test('in a broker takes its engine', async () => {
    const text = await hosted(NAMED_QUEUE);
    const results = await solved(text);
    expect(value(results, 'components.runner.utilisation')).toBeCloseTo(0.25, 3);
    expect(value(results, 'components.reports.cost')).toBe(0);
    expect(results.expectations[0]?.passed).toBe(true);
    expect(await errorsOf(text)).toEqual([]);
  });

  test.each([
    ['cache h { replicas: 2 }', 'fail h.replica(1)', 16],
    ['key_value_store h { engine: redis  replicas: 2 }', 'fail h.primary', 16],
    ['key_value_store h { engine: redis  replicas: 2 }', 'fail h', 50],
    ['cache h', 'fail q', 50],
    ['cache h', 'fail 40% of h', 20],
    ['cache h', 'partition web from h', 50],
    // The brokers elect their leaders for a further 9 s.
    ['message_queue h { engine: rabbitmq }', 'fail r', 59],
  ])('in %s after `%s` fails for %i s', async (host, fault, seconds) => {
    const results =
      await run(`region r { ${host} } region o { app_server web worker w } message_queue q { runs_in: h } users u { rate: 10/s }
      flow f { u -> web -> q: publish { timeout: 100ms } ~> w } scenario s { duration: 100s  at 20s: ${fault} for 50s }`);
    expect(value(results, 'flows.f.errors')).toBeCloseTo(seconds / 100, 1);
  });
});

/** Three copies of 20 equally popular keys with a TTL of 30 s, under 18 reads and 2 writes a second. */
function threeCopies(onWrite: 'remove' | 'replace' | 'nothing'): { hits: number; stale: number } {
  let state = 1;
  const random = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  const written = Array<number>(20).fill(0);
  const filled = Array<number>(60).fill(-Infinity);
  let [reads, hits, stale] = [0, 0, 0];
  for (let now = 0; now < 20_000; now -= Math.log(random()) / 20) {
    const slot = Math.floor(random() * 60);
    if (random() < 0.1) {
      written[slot % 20] = now;
      if (onWrite !== 'nothing') filled[slot] = onWrite === 'replace' ? now : -Infinity;
      continue;
    }
    reads++;
    if (now - filled[slot] >= 30) filled[slot] = now;
    else hits++;
    if (filled[slot] < written[slot % 20]) stale++;
  }
  return { hits: hits / reads, stale: stale / reads };
}

describe('a cache in a service', () => {
  test('has 28 % stale reads, no bill and no findings about machines', async () => {
    const text = await hosted(CACHE_IN_PROCESS);
    const results = await solved(text);
    expect(value(results, 'components.memo.stale_reads')).toBeCloseTo(0.28, 2);
    expect(value(results, 'components.memo.cost')).toBe(0);
    expect((await findings(text)).filter(({ component, code }) => component === 'memo' && code !== 'expectation/fails')).toEqual([]);
    expect((await run(text.replace('30m', '2m'), 'incident')).expectations[0]?.passed).toBe(false);
    expect(value(await solved(text.replace('replicas: 3', 'replicas: 1')), 'components.memo.stale_reads')).toBe(0);
  });

  const copies = (processes: string, policy: string, write: string) => `dataset d { objects: 20  record_size: 1KB  popularity: uniform }
    users u { rate: 20/s } region r { app_server api { ${processes} } sql_database db { holds: d } } cache c { runs_in: api  holds: d  ttl: 30s  ${policy} }
    flow get { share: 90%  u -> api -> c: read { record: d } on miss -> db: read { record: d } }
    flow put { u -> api -> db: write { record: d }  ${write} }`;
  const WRITE = 'api -> c: write { record: d }';

  test.each(
    sampled(
      'separate copies',
      [
        ['remove', 'replicas: 3', 'consistency: invalidate', WRITE],
        ['replace', 'workers: 3', 'write: through', WRITE],
        ['nothing', 'replicas: 3', '', ''],
      ] as const,
      1,
    ),
  )('agrees with three separate copies, where a write does: %s', { tags: 'release' }, async (onWrite, processes, policy, write) => {
    const text = copies(processes, policy, write);
    const { hits, stale } = threeCopies(onWrite);
    const flushed = `${text} scenario s { duration: 10m  at 1s: flush c }`;
    for (const results of [await solved(text), await run(flushed)]) {
      expect(Math.abs(value(results, 'components.c.hit_ratio') - hits)).toBeLessThan(0.015);
      expect(Math.abs(value(results, 'components.c.stale_reads') - stale)).toBeLessThan(0.015);
      expect(value(results, 'components.c.mean')).toBeCloseTo(10e-6, 5);
    }
  });

  test.each([
    ['fail api.replica(2) for 1s', 1],
    ['restart api for 1s', 3],
    ['deploy api for 3s', 3],
  ])('`%s` makes %i copies load every key again', async (fault, cold) => {
    const results = await run(`users u { rate: 100/s } app_server api { replicas: 3 } sql_database db
      cache c { runs_in: api  keys: 300  popularity: uniform } flow f { u -> api -> c: read on miss -> db: read }
      scenario s { duration: 100s  at 5s: ${fault} }`);
    expect(Math.abs((100 * value(results, 'components.db.throughput')) / (300 * cold) - 1)).toBeLessThan(0.2);
  });

  test('passes nothing for a caller outside of its process', async () => {
    const results = await solved('users u { rate: 1/s } app_server a cache c { runs_in: a } flow f { u -> c: read } expect p99(f) < 1s');
    expect(results.expectations[0]?.passed).toBeNull();
  });

  test('leaves the updates open that start from one of its copies', async () => {
    const text = copies('replicas: 3', 'consistency: invalidate', WRITE).replace(
      'put { u -> api',
      'put { u -> api -> c: read { record: d } on miss -> db: read { record: d }\n api',
    );
    expect(figure(await solved(text), 'components.db.lost_updates')).toMatchObject({ value: null, lacks: 'mechanism' });
  });
});

describe('pods', () => {
  test('cost only their nodes, and keep them busy', async () => {
    const text = await hosted(PODS_IN_NODES);
    expect(await errorsOf(text)).toEqual([]);
    for (const results of [await solved(text), await run(`${text} scenario s { duration: 1m }`)]) {
      expect(value(results, 'components.nodes.cost')).toBeCloseTo(644, 0);
      expect(value(results, 'components.pods.cost')).toBe(0);
      expect(value(results, 'components.nodes.utilisation')).toBeCloseTo((75 * 0.02) / 14, 2);
    }
  });

  const pods = (own: string, rate = 10) => `users u { rate: ${rate}/s } region r { app_server nodes { replicas: 4  instance: "m7g.large" } }
    app_server pods { runs_in: nodes  time: 100ms  ${own} } flow f { u -> pods } expect p99(f) < 10s\n`;

  test.each([
    ['fail nodes.replica(2)', [1, 5]],
    ['restart nodes.replica(2)', [1, 5]],
    ['pause nodes.replica(2)', [1, 5]],
    ['fail r.zone(1)', [0, 3, 4, 7]],
    ['fail nodes', null],
  ])('`%s` takes the pods %j', async (fault, replicas) => {
    const architecture = await design(`${pods('replicas: 8')} scenario s { at 1s: ${fault} for 5s }`);
    const { disruptions } = experimentOf(architecture.scenarios[0], compileDesign(architecture)).experiment;
    expect(disruptions.flatMap(({ effects }) => effects).filter((each) => 'station' in each && each.station === 1)).toMatchObject([
      { replicas },
    ]);
  });

  test('on other nodes go on while one is paused', async () => {
    const text = pods('replicas: 40  routing: random').replace('u -> pods', 'u -> pods { timeout: 2s }');
    expect(value(await run(`${text} scenario s { duration: 2m  at 1s: pause nodes.replica(1) }`), 'flows.f.errors')).toBeCloseTo(0.25, 1);
  });

  test('grow together with their nodes', async () => {
    const draft = sized(await design(pods('replicas: 4  memory: 5GiB', 100)), () => true, new SkippedCandidates());
    const [nodes, own] = draft.design.components.slice(-2).map(({ properties }) => Number(properties.replicas));
    expect(own).toBeGreaterThan(10);
    expect(nodes).toBeGreaterThan(4);
    expect(draft.solved().expectations[0]?.passed).toBe(true);
  });

  test('wait for the processors that they share', async () => {
    // Each node is M/M/2 at 75 %: 100 ms / (1 − 0.75²).
    const text = pods('replicas: 40', 60);
    for (const results of [await solved(text), await run(`${text} scenario s { duration: 5m }`)])
      expect(Math.abs(value(results, 'flows.f.mean') / 0.2286 - 1)).toBeLessThan(0.15);
  });

  test('overload their nodes with too much work, and the fix adds nodes', async () => {
    const text = pods('replicas: 40', 100);
    expect((await findings(text)).find(({ code }) => code === 'load/overload')?.message).toMatch(
      /^nodes gets 100\/s and can serve 80\/s.*capacity$/,
    );
    expect((await solved(text)).expectations[0]?.passed).toBe(false);
    const fixed = await repaired(
      text,
      (all) => all.find(({ component, severity }) => component === 'nodes' && severity === 'error')?.fixes[0],
    );
    expect((await solved(fixed)).expectations[0]?.passed).toBe(true);
  });

  test.each(['replicas: 9  memory: 3GiB', 'scaling: { min: 2, max: 9 }  memory: 3GiB', 'replicas: 2  memory: 9GiB', 'concurrency: 4'])(
    'with %s pass nothing until the fix makes room',
    async (own) => {
      const text = `${pods(own)} expect cost() < $9000/mo expect utilisation(nodes) < 90%`;
      const verdicts = async (each: string) => (await solved(each)).expectations.map(({ passed }) => passed);
      expect(await verdicts(text)).toEqual([null, null, null]);
      expect(await verdicts(await fixedBy('component/pods-do-not-fit', text))).toEqual([true, true, true]);
    },
  );
});
