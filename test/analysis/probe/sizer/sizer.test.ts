import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { applyEdits } from '../../../../language/index.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { whileOpen } from '../../../../src/api/open.js';
import { sizingFixes } from '../../../../src/api/size.js';
import { machinesFor, machinesLeft } from '../../../../src/catalogue/contracts/reserve.js';
import { isEditableIn, sized } from '../../../../src/features/edits/sized.js';
import { variablesOf } from '../../../../src/features/edits/variables.js';
import { answerText } from '../../../../src/features/optimize/answer-text.js';
import { spaceOf } from '../../../../src/features/optimize/search/cheapest.js';
import { sizedStart } from '../../../../src/features/optimize/search/start.js';
import { design, findings, solved } from '../../../catalogue/kinds/design.js';
import { optimized, withText } from '../../../features/optimize/designs.js';
import { SkippedCandidates } from '../../../../src/base/skipped-candidates.js';
import { sampled } from '../../../support/sample.js';

function sizesOf(text: string): Promise<Record<string, string>> {
  return withText(text, (own) => {
    const skipped = new SkippedCandidates();
    const { edits: changes } = sized(own.architecture, isEditableIn(own), skipped);
    expect(skipped.all).toEqual([]);
    return Promise.resolve(Object.fromEntries(changes.map(({ component, property, value }) => [`${component}.${property}`, value])));
  });
}

const fixed = async (text: string, environment?: string): Promise<string> => (await sizing(text, environment)).text;

/** The text after the quick fix of an editor, and the details of that fix. */
function sizing(text: string, environment?: string): Promise<{ text: string; details: string }> {
  const source = { uri: 'file:///sized.arch', text, variant: environment === undefined ? {} : { environment } };
  return whileOpen(source, { read: () => undefined, list: () => [] }, ({ architecture, findings: errors }, editsOf) => {
    if (!architecture) throw new Error(errors[0]?.message);
    const [fix] = sizingFixes(architecture, editsOf);
    return { text: applyEdits(text, editsOf(fix.changes)?.get(source.uri) ?? []), details: fix.details!.join('\n') };
  });
}

/** The load keeps 10 processors busy: 15 replicas are at 70%, and 12 of 18 at 90%. */
const api = (properties = '', users = ''): string =>
  `region r "us-east-1"\nusers u { rate: 100/s ${users} }\napp_server api { in: r  time: 100ms  ${properties} }\nflow f { u -> api }\n`;

test('a server is sized for the run that it shares with users, and consumers for a makespan', async () => {
  const shared = `users u { rate: 200/s }  schedule s { every: 1d  count: 3240k  jitter: 3h }
    app_server api { replicas: 4  time: 10ms }  flow f { u -> api }  flow g { s -> api }`;
  expect(await sizesOf(shared)).toEqual(
    await sizesOf('users u { rate: 500/s }  app_server api { replicas: 4  time: 10ms }  flow f { u -> api }'),
  );
  const bulk =
    'schedule s { count: 36k }  message_queue q { engine: sqs }  worker w { replicas: 2  time: 1s }  flow f { s -> q: publish ~> w }';
  expect(await sizesOf(bulk)).toEqual({});
  expect(Number((await sizesOf(`${bulk}  expect makespan(s) < 1h`))['w.replicas'])).toBeGreaterThan(10);
});

test('the number of machines is the smallest that meets both targets', () => {
  for (const busy of [0.1, 0.9, 1.8, 2, 7.3, 40])
    for (const zones of [1, 2, 3, 4])
      for (const primaries of [0, 1]) {
        let count = 1;
        while (busy > 0.7 * count || busy > 0.9 * machinesLeft(count, zones, primaries)) count++;
        expect(machinesFor(busy, 0.7, zones, primaries)).toBe(count);
      }
});

describe('the sizer', () => {
  test('gives the number of the rule and of the search', async () => {
    expect(await sizesOf(api())).toEqual({ 'api.replicas': '18' });
    expect((await findings(api())).find(({ code }) => code === 'load/overload')?.fixes[0]?.changes).toMatchObject([{ value: '18' }]);
    expect((await optimized(api())).answer.edits).toMatchObject([{ sizes: [{ name: 'replicas', to: '18' }] }]);
  });

  test('sizes the components behind an overload for the whole load', async () => {
    const text = `${api().replace('-> api', '-> api -> back')}app_server back { in: r  replicas: 3  time: 50ms }`;
    expect(await sizesOf(text)).toEqual({ 'api.replicas': '18', 'back.replicas': '9' });
  });

  test('counts a surge, and users who think between their requests', async () => {
    const surge = 'scenario s { duration: 60s  at 10s: surge u to 3x for 20s  expect availability(f) > 99% }';
    expect(await sizesOf(api() + surge)).toEqual({ 'api.replicas': String(Math.ceil(30 / 0.9)) });
    expect(await sizesOf(api().replace('rate: 100/s', 'count: 3000  think: 30s'))).toEqual({ 'api.replicas': '18' });
  });

  test('gives waiting consumers threads, and no machines', async () => {
    const text = `users u { rate: 350/s }
      external_service bank { time: 1500ms  availability: 100% }
      message_queue jobs { engine: sqs }
      worker w { replicas: 3  concurrency: 2  threads: 20  time: 3ms }
      flow f { u -> jobs: publish  jobs ~> w -> bank }`;
    const threads = String(Math.ceil((350 * 1.503) / 2 / 0.9));
    expect(await sizesOf(text)).toEqual({ 'w.threads': threads });
    expect((await findings(text)).find(({ code }) => code === 'queue/lag-grows')?.fixes[0]?.changes).toMatchObject([{ value: threads }]);
  });

  test('prefers a larger primary to a first split, and makes room for the data', async () => {
    const text = `users u { rate: 2000/s }  dataset d { size: 450GiB }
      sql_database db { holds: d  replicas: 1  time: 5ms }  flow f { u -> db: write }`;
    const sizes = await sizesOf(text);
    expect(Object.keys(sizes).sort()).toEqual(['db.instance', 'db.storage']);
    expect(sizes['db.storage']).toBe('600GiB');
    expect((await solved(await fixed(text))).components.db?.metrics.saturation?.value).toBeLessThan(0.7);
  });

  test('grows for an expectation only when that makes it hold', async () => {
    expect(await sizesOf(`${api()}expect utilisation(api) < 40%`)).toEqual({ 'api.replicas': '26' });
    const { text, details } = await sizing(`${api()}expect mean(f) < 50ms`);
    expect(text).toContain('replicas: 18');
    expect(details).toContain('Still fails: mean(f)');
  });

  test('lowers no written size, and raises the maximum of autoscaling', async () => {
    expect(await sizesOf(api('replicas: 90'))).toEqual({});
    expect((await sizesOf(api('scaling: { min: 3, max: 6 }')))['api.scaling']).toBe('{ min: 3, max: 18 }');
  });

  test('edits a constant with one use, and keeps a calculation', async () => {
    expect(await fixed(`let n = 3\n${api('replicas: n')}`)).toContain('let n = 18');
    expect(await sizesOf(`let n = 3\n${api('replicas: 2 * n')}`)).toEqual({});
  });

  test('sizes a part through the property of its composite, within its range', async () => {
    const text = (most: number): string => `kind site { property n: integer 1..${most} = 2
      app_server api { replicas: n  time: 100ms }  app_server door { replicas: 2  time: 1ms }  flow get { door -> api } }
      site east  site west { n: 10 }  users u { rate: 100/s }  flow f { u -> east: get }`;
    expect(await sizesOf(text(20))).toEqual({ 'east.n': '15' });
    expect(await sizesOf(text(10))).toEqual({});
  });

  test('sizes for the daily peak', async () => {
    // A peak of three times the trough is 1.5 times the mean.
    expect(await sizesOf(api('', 'shape: diurnal(peak: 20:00, ratio: 3)'))).toEqual({ 'api.replicas': '26' });
    expect(await sizesOf(api('', 'shape: daily_peak(to: 1.5x, at: 20:00, lasts: 1h)'))).toEqual({ 'api.replicas': '26' });
    expect(await sizesOf(api('', 'shape: hours(from: 22:00, to: 04:00, rest: 10%)'))).toEqual(await sizesOf(api('', '')));
  });

  test('sizes an environment in its block', async () => {
    const text = await fixed(`${api('replicas: 18')}environment big { u { rate: 200/s } }\n`, 'big');
    expect(text).toMatch(/replicas: 18[\s\S]*environment big[\s\S]*replicas: 35/);
  });

  test('leaves a derived standby to its original', async () => {
    const plan = 'region other "eu-west-1"\ndisaster_recovery plan { primary: r  secondary: other  strategy: warm_standby  scale: 50% }';
    const { components } = await design(await fixed(api() + plan));
    expect(components.find(({ standby }) => standby?.of === 'api')?.properties.replicas).toBe(9);
  });

  test('gives a cache without replication a second shard', async () => {
    const text = `${api('replicas: 18').replace('-> api', '-> api -> c: read')}cache c { in: r  engine: memcached }`;
    expect(await sizesOf(text)).toEqual({ 'c.shards': '2' });
  });

  test('has a table, and does not write it into the text', async () => {
    const { text, details } = await sizing(api());
    expect(details).toMatch(/api +100\/s .* cpu: 100\/s × 100ms = 10 of 18 cores +56% +83% +18 × 1 vCPU +\$/);
    expect(text).not.toContain('//');
  });
});

test('idle replicas have no fix on a default time', async () => {
  const idle = (await findings(api('replicas: 90').replace('time: 100ms', ''))).find(({ code }) => code === 'load/idle-replicas');
  expect(idle).toMatchObject({ message: expect.stringContaining('measure api.time'), fixes: [] });
});

describe('the search for the cheapest design', () => {
  test('removes no processors on a default time, and names it', async () => {
    const text = api('instance: "m5.12xlarge"  replicas: 6');
    const { answer } = await optimized(text.replace('time: 100ms', ''));
    expect(answer.verdict).toBe('unchanged');
    expect(answerText(answer, false, {}).join('\n')).toContain('defaults for api.time');
    expect((await optimized(text)).answer.verdict).toBe('cheaper');
  });

  test.each(sampled('sized drafts', ['mint', 'salesrank', 'shortener'], 1))('starts the draft %s with sizes that pass', async (name) => {
    await withText(readFileSync(`test/corpus/designs/ordinary/${name}-draft.arch`, 'utf8'), (text) => {
      const results = solveArchitecture(text.architecture);
      const { variables, choice } = sizedStart(text, results, variablesOf(text.architecture, results), 1.5, [], new SkippedCandidates());
      const space = spaceOf(text.architecture, variables, 1.5, {}, choice);
      expect(space.passes(space.at(space.written))).toBe(false);
      expect(space.violations(space.at(space.start), 'all')).toEqual([]);
      return Promise.resolve();
    });
  });
});

describe('a measurement', () => {
  const text = (measured: string): string =>
    `users u { rate: 2100/s }  app_server api { replicas: 2  zones: 1  measured: { ${measured} } }  flow f { u -> api }`;

  // 2,100/s is 70 % of 7.5 × 400/s.
  test.each(['sustains: 400/s  replicas: 1', 'sustains: 400/s  busy: 20%  replicas: 1', 'busy: 50%  rate: 800/s  replicas: 4'])(
    'gives the capacity to size for: %s',
    async (measured) => {
      expect(await sizesOf(text(measured))).toEqual({ 'api.replicas': '8' });
    },
  );

  test('without its cores, a database gets no other machine', async () => {
    const database = (cores: string): string =>
      `users u { rate: 2000/s }  sql_database db { cores: 4  replicas: 1  measured: { busy: 60%  rate: 1k/s  replicas: 1 ${cores} } }  flow f { u -> db: write }`;
    expect(await sizesOf(database(''))).toEqual({ 'db.shards': '2' });
    expect(await sizesOf(database('cores: 4'))).toEqual({ 'db.cores': '7' });
  });
});
