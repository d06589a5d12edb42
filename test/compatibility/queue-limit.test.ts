import { describe, expect, test } from 'vitest';
import { solved } from '../catalogue/kinds/design.js';
import { workspace } from '../hosts/cli/run.js';
import { storedFiles } from './stored.js';

describe.each(['sqs', 'kafka  partitions: 2'])('`queue` with `engine: %s`', (engine) => {
  const text = ({ limit = 500, time = '10ms', call = '', more = '' } = {}) => `users u { rate: 20/s }
    app_server a { replicas: 2 }
    message_queue q { engine: ${engine}  queue: ${limit} }
    worker w { replicas: 2  time: ${time} }
    flow f { u -> a -> q ${call} ~> w }
    expect p99(f) < 500ms
    expect errors(f) < 1%
    ${more}`;
  const verdicts = async (values: Parameters<typeof text>[0]) => (await solved(text(values))).expectations.map(({ passed }) => passed);

  test('passes `solve --strict` while the consumers are 10% busy', async () => {
    expect((await workspace({ 'main.arch': text() }).spandrel('solve main.arch --strict')).exit).toBe(0);
  });

  test('breaks no baseline of 0.3', async () => {
    const { rules } = JSON.parse(storedFiles('baseline', '0.3')['known.json']) as { rules: string[] };
    const { spandrel } = workspace({ 'main.arch': text(), 'known.json': JSON.stringify({ version: 1, findings: [], rules }) });
    const outcome = await spandrel('check main.arch --baseline known.json --max-warnings 0');
    expect(outcome).toMatchObject({ exit: 0, out: expect.stringContaining('queue/ignored-limit') });
  });

  // M/M/2 at 90 % with 5 places rejects 9 % of the messages.
  test('withholds the errors when the backlog reaches it, and the latency only with retries', async () => {
    expect(await verdicts({ limit: 5, time: '90ms' })).toEqual([true, null]);
    expect(await verdicts({ limit: 5, time: '90ms', call: '{ retries: 3, backoff: 1s }' })).toEqual([null, null]);
  });

  test('withholds the errors when the consumers stop in a scenario', async () => {
    const more = 'scenario down { duration: 2m  at 10s: fail w for 50s  expect errors(f) < 1% }';
    const exitWith = async (limit: number) =>
      (await workspace({ 'main.arch': text({ limit, more }) }).spandrel('solve main.arch --scenario down --strict')).exit;
    expect([await exitWith(500), await exitWith(50_000)]).toEqual([2, 0]);
  });
});
