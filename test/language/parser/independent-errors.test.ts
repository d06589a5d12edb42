import { expect, test } from 'vitest';
import { messages } from '../reading.js';

const DESIGN = `region east { zones: 3 }
users people { rate: 10/s }
app_server api { replicas: 2  time: 5ms }
cache keep {
  ttl: 5m
  eviction: lru
}
sql_database store
backup nightly { of: [store] }
message_queue jobs { partitions: 6 }
worker mailer
flow browse {
  share: 90%
  people -> api
  api -> keep: read
  on miss -> store: read
  api -> store: write
}
flow order {
  people -> api -> jobs: publish
  jobs ~> mailer -> store
}
scenario outage {
  duration: 2m
  at 10s: fail keep
  at 20s: slow store by 2x
  at 30s: restart mailer
  expect lag(jobs) < 30
}
`;

type Mistake = readonly [right: string, wrong: string];

const MISTAKES: readonly Mistake[] = [
  ['zones: 3', 'location: us-east-1'],
  ['app_server', 'service'],
  ['replicas: 2', 'instances: 2'],
  ['time: 5ms', 'time: 5 ms'],
  ['ttl: 5m', 'ttl 5m'],
  ['lru', 'lrv'],
  ['sql_database', 'postgres'],
  ['message_queue', 'kafka'],
  ['90%', '90s'],
  ['keep: read', 'keep.read'],
  ['on miss ->', 'on miss api ->'],
  ['store: write', 'store: write x3'],
  ['jobs ~> ', ''],
  ['duration: 2m', 'whatever 2m'],
  ['fail keep', 'kill keep'],
  ['by 2x', '2x'],
  ['restart mailer', 'restart mailr'],
  ['< 30', '< 30s'],
];

async function errorsWith(...mistakes: readonly Mistake[]): Promise<string[]> {
  const found = await messages(mistakes.reduce((text, [right, wrong]) => text.replace(right, wrong), DESIGN));
  return found.map((message) => message.replace(/;.*/, ''));
}

test.each(MISTAKES.map((each, index) => [...each, index] as const))(
  '`%s` as `%s` hides no other error and adds none',
  async (right, wrong, index) => {
    const own = await errorsWith([right, wrong]);
    expect(own).toHaveLength(1);
    for (const other of MISTAKES.slice(index + 1))
      expect(await errorsWith([right, wrong], other)).toEqual([...own, ...(await errorsWith(other))]);
  },
);

test('all mistakes are reported at once', async () => {
  expect(await errorsWith()).toEqual([]);
  expect(await errorsWith(...MISTAKES)).toHaveLength(MISTAKES.length);
});
