import { describe, expect, it } from 'vitest';
import { summaryOf } from '../../../src/features/review/index.js';
import { compare, review } from './designs.js';

const PARTS = `users u { rate: 5/s }  load_balancer lb { engine: nginx }  cache memo  sql_database db  message_queue jobs { engine: redis }
app_server api  app_server relay  app_server mailer  app_server spare  worker sender\n`;

async function safeguards(before, after) {
  const { consequences } = await compare(before, after);
  return consequences.filter(({ topic }) => topic === 'safeguard').map(({ text }) => text.replaceAll('`', ''));
}

describe('the consequences of a changed flow', () => {
  it.each([
    ['api ~> mailer', 'api ~> relay -> mailer', []],
    ['api ~> mailer', 'api -> relay -> mailer', ['order now waits for mailer and fails with it']],
    ['api ~> mailer', 'api -> relay { optional: on } -> mailer', ['order now waits for mailer']],
    ['api ~> mailer', 'api -> mailer { optional: on }', ['api now waits for mailer']],
    ['api ~> relay -> mailer', 'api -> relay -> mailer', ['api now waits for relay and fails with it']],
    [
      'api ~> relay -> mailer',
      'api -> mailer',
      ['order now waits for mailer and fails with it', 'relay no longer gets the messages of order'],
    ],
    [
      'api -> jobs: publish\njobs ~> sender',
      'api -> jobs: publish { await: on }\njobs ~> sender',
      ['order now waits for sender and fails with it'],
    ],
    ['api -> mailer { optional: on }', 'api -> mailer\non failure -> spare', []],
    ['api -> mailer\non failure -> spare', 'api -> mailer\non failure -> relay', []],
    ['api -> mailer\non failure -> spare', 'api -> mailer', ['api no longer falls back to spare when a call fails']],
    ['api -> mailer\non failure -> spare', 'api -> relay', ['api no longer falls back to spare when a call fails']],
    ['api -> mailer\non failure -> spare', 'api', []],
    ['api -> mailer { timeout: 1s }', 'api ~> mailer', []],
    ['lb -> api { timeout: 2m }', 'lb -> api', []],
    ['lb -> api { timeout: 2s }', 'lb -> api', ['lb waits longer when api hangs']],
    ['lb -> api', 'lb -> api { timeout: 2m }', ['lb waits longer when api hangs']],
    [
      'api -> mailer',
      'api -> mailer { retries: 3, retry_budget: 10% }',
      ['api -> mailer sends up to 1.1 times the load while mailer fails'],
    ],
    ['api -> mailer { retries: 3, backoff: 1s, retry_budget: 10% }', 'api -> mailer', ['api -> mailer fails at the first error']],
    ['api -> db: read { timeout: 1s }\napi -> db: read', 'api -> db: read\napi -> db: read { timeout: 1s }', []],
    ['api -> memo: read\non miss -> db: read', 'api -> memo: read\non miss -> relay -> db: read', []],
    ['api -> memo: read\non miss -> db: read', 'api -> memo: read', ['api no longer asks db after a cache miss']],
  ])('come from the model: %j to %j', async (before, after, expected) => {
    const [old, current] = [before, after].map((calls) => `${PARTS}flow order { u -> ${calls} }`);
    expect(await safeguards(old, current)).toEqual(expected);
  });
});

describe('the consequences of a changed component', () => {
  const system = (api) => `users u { rate: 90/s }  region home "ca-central-1" { ${api} }  flow post { u -> api }  expect p99(post) < 2s`;
  const pods = system('app_server api { replicas: 4  time: 65ms }');

  it('count no machines of a function', async () => {
    expect(await safeguards(pods, system('function api { time: 65ms }'))).toEqual([]);
    expect(await safeguards(system('app_server api { scaling: { min: 2, max: 8 }  queue: 10 }'), system('function api'))).toEqual([]);
  });

  it('count the machines of a scaling policy', async () => {
    expect(await safeguards(pods, system('app_server api { scaling: { min: 6, max: 9 }  time: 65ms }'))).toEqual([]);
    expect(await safeguards(pods, system('app_server api { scaling: { min: 2, max: 9 }  time: 65ms }'))).toEqual([
      'api has fewer machines to absorb a failure or a peak',
    ]);
  });

  it('name a met expectation in a headline of harm', async () => {
    const { verdict } = summaryOf(await review(pods, system('app_server api { replicas: 3  time: 5ms }')));
    expect(verdict).toMatch(/weakens 1 safeguard.*, but meets 1 more expectation$/);
  });
});
