import { expect, test } from 'vitest';
import { findings } from '../../catalogue/kinds/design.js';

const codesOf = async (text: string): Promise<string[]> => (await findings(text)).map(({ code }) => code);

// One request a second of 60 s keeps 60 replicas busy, and one in ten minutes a tenth of one.
test.each([
  ['users u { rate: 1/s }', 'max: 200', false],
  ['users u { rate: 6/h }', 'max: 200', true],
  ['users u { rate: 1/s }', 'max: 1', true],
  ['users u { rate: 1/s  shape: diurnal(peak: 12:00, ratio: 3) }', 'max: 200', false],
  ['users u { rate: 1/s  shape: diurnal(peak: 12:00, ratio: 1000) }', 'max: 200', true],
  ['users u { rate: 1/s  shape: steps(every: 1h, factors: [1x, 0x]) }', 'max: 200', true],
  ['schedule u { every: 1d  count: 86400 }', 'max: 200', true],
])('with `%s` and `%s`, a worker is a single machine: %s', async (source, max, isAlone) => {
  const codes = await codesOf(`${source}  app_server api { replicas: 2  time: 1ms }  message_queue jobs { engine: sqs }
    worker pool { time: 60s  scaling: { min: 0, ${max}, lag: 1 } }
    flow work { u -> api -> jobs: publish { await: on }  jobs ~> pool }`);
  expect(codes.includes('reliability/spof')).toBe(isAlone);
});

test('a balancer chooses among the replicas that autoscaling adds', async () => {
  const text = (own: string): string => `region eu "eu-west-1" { users u { rate: 100/s }  load_balancer lb { algorithm: least_connections }
    app_server api { time: 100ms  concurrency: 2  ${own} } }  flow f { u -> lb -> api }  expect availability(f) > 99.9%`;
  const single = ['lb/choice-of-one', 'reliability/spof'];
  expect(await codesOf(text('').replace('100/s', '1/s'))).toEqual(expect.arrayContaining(single));
  expect((await codesOf(text('scaling: { min: 1, max: 30 }'))).filter((code) => single.includes(code))).toEqual([]);
});
