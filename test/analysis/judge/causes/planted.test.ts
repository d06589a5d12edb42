// Each design in `planted/` has one cause, which its first line names. The designs and their causes are model-labelled.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { withSimulatedCauses } from '../../../../src/analysis/judge/causes/latency.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { causeText } from '../../../../src/analysis/judge/causes/cause-text.js';
import { design } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

const FOLDER = path.join(import.meta.dirname, 'planted');
const FEW = { events: 20_000 };

const SENTENCES: Readonly<Record<string, RegExp>> = {
  'cache-misses-at-pages': /^on average, processing in db .* after a cache miss at pages \(92%/,
  'connection-pool-at-app': /p99, waiting for the connection pool of app for db .*size 2/,
  'distance-at-db': /p95, network round trips from api to db take 9\d\dms, .* in 4 calls/,
  'distance-at-entry': /p50, network round trips from players to entry/,
  'expensive-item-at-model': /^model costs \$21,003\/mo for requests \(97%\)$/,
  'fan-out-at-shard': /p95, processing in shard .* slowest of 40 parallel calls/,
  'full-queue-at-encode': /^17% .* full queue of encode \(2 places\)/,
  'heavy-flow-at-db': /^flow export causes 87% of the work of db/,
  'hot-row-at-stock': /p99, waiting for the lock of a hot row of stock/,
  'outages-at-sms': /^3% .* outages of sms/,
  'own-work-at-resize': /p95, processing in resize/,
  'rare-slow-branch-at-fraud': /p99, processing in fraud takes 900ms, .* branch that 3% of the requests take/,
  'rate-limit-at-gate': /^25% .* rate limit of gate: it gets 40\/s and allows 30\/s/,
  'repeated-calls-at-items': /^on average, processing in items .* in 30 calls one after another/,
  'retries-at-geo': /p99, retries of the call to geo/,
  'saturated-server-at-render': /p99, waiting in the queue of render/,
  'slow-consumers-at-mailer': /^mailer gets 20\/s, and 2 consumers can process 13.3\/s/,
  'slow-dependency-at-tax': /p99, processing in tax/,
  'timeout-at-report': /^15% .* timeout of 150ms of the call to report/,
  'workers-at-app': /^on average, waiting for the worker pool of app .* mostly in partner/,
};

async function whyOf(text: string, scenario: string | null = null): Promise<string | undefined> {
  const architecture = await design(text);
  return withSimulatedCauses(architecture, verdictsOf(architecture, { simulate: 'undecided', scenario }), FEW).expectations[0]?.why;
}

test.each(sampled('planted causes', readdirSync(FOLDER), 2))('the sentence names the cause of %s', async (file) => {
  expect(await whyOf(readFileSync(path.join(FOLDER, file), 'utf8'))).toMatch(SENTENCES[path.basename(file, '.arch')] ?? expect.fail());
});

const RARE = `users u { rate: 10/s }\napp_server api { replicas: 4  time: constant(60ms) }
  app_server rare { replicas: 50  time: constant(10s) }\nflow f { u -> api\n 2% { api -> rare } }`;

test('a percentile is explained by the requests near it, and the mean by all', async () => {
  expect(await whyOf(`${RARE}\nexpect p90(f) < 10ms`)).toMatch(/^in requests near p90, processing in api takes 60ms/);
  expect(await whyOf(`${RARE}\nexpect mean(api) < 10ms`)).toMatch(/^on average, processing in rare/);
});

test('the latency of a component has only the calls below it', async () => {
  const text = `users u { rate: 5/s }\napp_server front { replicas: 20  time: 1s }\napp_server back { time: constant(20ms) }
    flow f { u -> front -> back }\nexpect p50(back) < 5ms`;
  expect(await whyOf(text)).toMatch(/processing in back takes 20ms, 100% of the time$/);
});

test('the sentence has no time that contradicts the value of its verdict', () => {
  const cause = { type: 'latency', percentile: 'p99', total: 1, delays: [{ component: 'db', in: 'service', seconds: 0.95 }] } as const;
  expect([1.02, 0.9, 2].map((value) => causeText(cause, value).replace(/.* takes /, ''))).toEqual([
    '950ms, 95% of the time',
    '95% of the time',
    '95% of the time',
  ]);
});

test('a queue names the other flow that fills it', async () => {
  const text = `users u { rate: 20/s }\nusers b { rate: 2/s }\nsql_database db { concurrency: 1  time: { read: 3ms, scan: 300ms } }
    flow f { u -> db: read }\nflow batch { b -> db: scan }\nexpect mean(f) < 20ms`;
  expect(await whyOf(text)).toMatch(/waiting in the queue of db .* mostly with flow batch/);
});

test('a period of a scenario is explained by its own requests', async () => {
  const text = `users u { rate: 5/s }\napp_server a { replicas: 9  time: constant(10ms) }\napp_server b { replicas: 9  time: constant(50ms) }
    flow f { u -> a -> b }\nscenario s { at 10s: slow a by 30x for 10s\n expect p50(f) < 20ms after 12s until 19s }`;
  expect(await whyOf(text, 's')).toMatch(/processing in a takes 300ms, 86% of the time, with the fault "slow a"/);
});

test('results without a failing latency and a cancelled run get no cause', async () => {
  const [holding, failing] = [await design(`${RARE}\nexpect p90(f) < 1s`), await design(`${RARE}\nexpect p90(f) < 10ms`)];
  const solved = solveArchitecture(holding);
  expect(withSimulatedCauses(holding, solved)).toBe(solved);
  expect(withSimulatedCauses(failing, solveArchitecture(failing), { signal: { aborted: true } }).expectations[0]?.why).toBeUndefined();
});
