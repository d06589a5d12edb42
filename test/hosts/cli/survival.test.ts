import { expect, test } from 'vitest';
import { withoutThreads } from '../../features/optimize/threads.js';
import { workspace } from './run.js';
import { shareRuns } from '../../support/shared-runs.js';

shareRuns();

const { spandrel: command } = workspace({
  // 20 requests are in flight, and each replica has 8 threads.
  'threads.arch': `let n = 6
    region us "us-east-1"  users u { rate: 20/s }
    app_server chat { in: us  replicas: n  workers: 8  concurrency: 1  time: 10ms }
    external_service model { time: 1s  availability: 100%  rate_limit: 1k/s  cost: $10/mo }
    flow f { u -> chat -> model }  expect p95(f) < 5s`,
  'readers.arch': `let n = 3
    users u { rate: 120/s }  sql_database db { replicas: n  read_from: replicas  concurrency: 1  time: 10ms }
    flow f { u -> db: read }`,
  'spike.arch': `users u { rate: 5/s  shape: spike(to: 4x, at: 2m, lasts: 2m) }
    app_server api { time: 250ms  concurrency: 2  scaling: { min: 2, max: 12, target: 60% } }
    flow f { u -> api }  expect p99(f) < 5s`,
});
const spandrel = (args: string): ReturnType<typeof command> => withoutThreads(() => command(args));

test.each([
  ['threads.arch --set n=3', 'the threads of the other 2 of its 3 machines would be 126% busy'],
  ['readers.arch --set n=2', 'the other 1 of its 2 machines would be 120% busy'],
])('diff, check and report name the same overload of %s', async (variant, reason) => {
  const out = expect.stringMatching(new RegExp(reason.replaceAll(' ', String.raw`\s+`)));
  expect(await spandrel(`diff ${variant} --fail-on fault`)).toMatchObject({ exit: 2, out });
  expect(await spandrel(`check ${variant}`)).toMatchObject({ exit: 0, out });
  const report = await spandrel(`report ${variant} --no-search`);
  expect(report).toMatchObject({ exit: 0, out });
  expect(report.out).toMatch(/machine lost: /);
});

test('optimize keeps the threads that the loss of a zone needs', async () => {
  expect((await spandrel('optimize threads.arch --headroom 1')).out).toMatch(/6 → 5/);
});

test('report has the verdicts and the exit code of solve', { tags: 'release' }, async () => {
  const { exit, json } = await spandrel('solve spike.arch --format json');
  const { expectations } = json as { expectations: unknown };
  expect(exit).toBe(2);
  expect(await spandrel('report spike.arch --format json --budget 1')).toMatchObject({ exit, json: { expectations } });
});

test('report fits on a screen, and --details has the rest', { tags: 'release' }, async () => {
  const { out } = await spandrel('report spike.arch --budget 6');
  expect(out).toMatch(/^Without a fault\n +1 .*p99\(f\)/ms);
  expect(out.split('\n').length).toBeLessThanOrEqual(40);
  expect((await spandrel('report spike.arch --details --budget 1')).out).toContain('Single faults');
});
