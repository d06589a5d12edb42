import { expect, it } from 'vitest';
import { stage, useSeed } from './stage.js';

useSeed();

const SERVERS = 'app_server api { time: 0ms }\napp_server inner { time: 0ms }\nsql_database db { time: 0ms }';
const failing = { db: { connect: () => ({ read: () => Promise.reject(new Error('down')) }) } };
const failedShare = (answers) => answers.filter(({ status }) => status !== 200).length / answers.length;

it.each([
  ['keeps a branch through retries', 'api -> inner { retries: 3 }\n50% { inner -> db: read }', 0.5],
  ['draws each run of a repeat anew', 'repeat 2 { api -> inner\n50% { inner -> db: read } }', 0.75],
  ['takes one way of a choice', '25% { api -> db: read } else 50% { api -> db: read }', 0.75],
  ['draws two branches independently', '50% { api -> db: read }\n50% { api -> db: read }', 0.75],
  ['misses again at a stated hit ratio', 'api -> inner { retries: 3 }\ninner -> hot: read\non miss -> db: read', 0.4],
  ['goes on after an optional call', 'api -> db: read { optional: on }', 0],
])('%s', async (_, steps, share) => {
  const { burst } = await stage(`${SERVERS}\ncache hot { hit_ratio: 60% }\nflow f { people -> api\n${steps} }`, failing);
  expect(failedShare(await burst(400))).toBeCloseTo(share, 1);
});

it('plays the time that a measurement gives', async () => {
  // The written 10 ms are too short for 50 % of one core at 20/s, which is 25 ms.
  const { one } = await stage(`app_server api { cores: 1  time: constant(10ms)  measured: { busy: 50%  rate: 20/s  replicas: 1  cores: 1 } }
    flow f { people -> api }`);
  expect(await one()).toEqual({ status: 200, ms: 25 });
});

it('frees the connection of a call that times out', async () => {
  const { one } = await stage(`app_server api { time: 0ms  connection_pool: 1 }\nsql_database db { time: constant(100ms)  concurrency: 2 }
    flow f { people -> api -> db: read { timeout: 10ms, optional: on }\napi -> db: read }`);
  expect(await one()).toEqual({ status: 200, ms: 110 });
});
