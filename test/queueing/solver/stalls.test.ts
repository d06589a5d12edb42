// A long request holds up short ones, which then reach the next component together.
import { expect, test } from 'vitest';
import { simulated, solved } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';

const USERS = 'users u { rate: 1/s } users rare { rate: 0.005/s }';
const QUEUE = 'message_queue jobs { engine: sqs  time: constant(1ms) }';
const WORKER = `${QUEUE} worker w { concurrency: 1  time: 20ms }`;
const PUBLISH = 'api -> jobs: publish  jobs ~> w';
const DELIVERY = 'expect end_to_end(jobs) < 45ms';
const FAR = 'external_service far { availability: 100%  time: 40s }';

const behind = (server: string, steps: string, short = '1ms'): string => `${USERS}
  app_server api { ${server}  time: { short: constant(${short}), long: 40s } }
  flow report { rare -> api: long } flow f { u -> api: short  ${steps} }`;

test.each(
  sampled(
    'stalls',
    [
      ['consumers behind a server', `${WORKER} ${behind('concurrency: 1', PUBLISH)} ${DELIVERY}`],
      [
        'another flow at the next server',
        `app_server next { time: 20ms } users v { rate: 1/s } flow g { v -> next }
      ${behind('concurrency: 1', 'repeat 5 { api ~> next }')} expect mean(g) < 45ms`,
      ],
      ['the next server', `app_server next { time: 20ms } ${behind('concurrency: 1', 'api -> next')} expect mean(next) < 45ms`],
      [
        'consumers behind one time with a long tail',
        `users u { rate: 10/s } ${WORKER} app_server api { time: hyperexponential(mean: 10ms, scv: 2000) }
      flow f { u -> api  ${PUBLISH} } ${DELIVERY}`,
      ],
      [
        'consumers behind a thread',
        `${USERS} ${WORKER} ${FAR} app_server api { threads: 1  time: 1ms }
      flow report { rare -> api -> far } flow f { u -> api  ${PUBLISH} } ${DELIVERY}`,
      ],
      [
        'consumers behind a consumer',
        `users u { rate: 1/s } ${WORKER} ${FAR} message_queue first { engine: redis } worker api { concurrency: 1  time: 1ms }
      flow f { u -> first: publish  first ~> api  0.5% { api -> far }  ${PUBLISH} } ${DELIVERY}`,
      ],
    ],
    2,
  ),
)('a backlog needs a simulation: %s', async (_, text) => {
  expect((await solved(text)).expectations).toMatchObject([{ passed: null, needsSimulation: true }]);
  expect((await simulated(text, { duration: 20_000, replications: 2 })).expectations).toMatchObject([{ passed: false }]);
});

test.each([
  ['other servers stay free', `${WORKER} ${behind('concurrency: 8', PUBLISH)} ${DELIVERY}`],
  ['time slices let short requests pass', `${WORKER} ${behind('concurrency: 1  threads: 32', PUBLISH)} ${DELIVERY}`],
  ['the backlog leaves slowly', `${WORKER} ${behind('concurrency: 1', PUBLISH, '80ms')} ${DELIVERY}`],
  ['the flow avoids the flooded consumers', `${WORKER} ${behind('concurrency: 1', PUBLISH)} expect mean(f) < 1min`],
])('the formulas decide when %s', async (_, text) => {
  expect((await solved(text)).expectations).toMatchObject([{ passed: true }]);
});
