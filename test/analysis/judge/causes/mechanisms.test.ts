import { describe, expect, test } from 'vitest';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { causeRemarks } from '../../../../src/analysis/judge/index.js';
import { findings, simulated, solved } from '../../../catalogue/kinds/design.js';

const runOf = (text: string, body: string): Promise<RunResults> =>
  simulated(`${text}\nscenario s { ${body} }`, { scenario: 's', replications: 2 });

const jobs = (options: string): string => `users monitors { rate: 5/s }
app_server forwarder { event_loop: on  time: 1ms }
message_queue work { engine: sqs }
worker processors { replicas: 2  concurrency: 1  time: 200ms }
flow event { monitors ~> forwarder  forwarder -> work: publish { await: on, ${options} }  work ~> processors }`;
const SURGE = 'duration: 10m  at 1m: surge event to 15/s for 1m  expect delivery_p99(work) < 20s  expect recovery_time(event) < 1m';

describe('repeated messages', () => {
  test('the cause of a lag names the timeout and the retries that multiply the load', async () => {
    const [delivery, recovery] = (await runOf(jobs('timeout: 10s, retries: 4'), SURGE)).expectations;
    for (const why of [delivery?.why, recovery?.why, causeRemarks(delivery!.cause!).join()])
      expect(why).toMatch(/timeout of 10s and each of their 4 retries publishes the message again.* from [45](\.\d+)?\/s to 2[5-8]/);
  });

  test('a lag without retries names none', async () => {
    const [delivery] = (await runOf(jobs('timeout: 10s'), SURGE)).expectations;
    expect(delivery?.why).toContain('processors gets 1');
  });

  test('the cause of a late flow names the redeliveries of another one', async () => {
    const text = `users u { rate: 6/s }  schedule list { count: 600  once: on  jitter: 1m }
      message_queue jobs { engine: redis  backoff: 5s  max_receives: 25 }  worker sender { replicas: 2  threads: 3  time: 1ms }
      external_service mail { time: 500ms }
      flow email { u -> jobs: publish ~> sender -> mail: write }
      flow bad { list -> jobs: publish ~> sender -> mail: write { errors: 100% } }`;
    const [recovery] = (await runOf(text, 'duration: 6m  at 30s: run list  expect recovery_time(email) < 1m')).expectations;
    expect(recovery?.why).toMatch(/attempts of sender get an error from mail.*such a message returns after/);
  });
});

describe('the length of an outage', () => {
  const server = (properties: string): string => `users u { rate: 1/s  clients: 100 }
    app_server server { replicas: 1  time: 10ms  socket_limit: 1000  ${properties} }  flow f { u -> server { connections: 1 } }`;

  test('a fault that outlasts the run has its written length, and no overloaded sockets', async () => {
    const { expectations, components } = await runOf(server(''), 'duration: 20m  at 1m: fail server for 9h  expect recovery_time(f) < 10m');
    expect(expectations[0]?.why).toContain('the fault "fail server" lasts 9h');
    expect(components.server?.metrics.saturation?.value).toBeCloseTo(100 / 1000, 2);
  });

  test.each(['fail server for 1m', 'restart server'])('a long start is named after `%s`', async (fault) => {
    const [recovery] = (await runOf(server('startup: 9h'), `duration: 20m  at 1m: ${fault}  expect recovery_time(f) < 10m`)).expectations;
    expect(recovery?.why).toContain('server serves again only after its `startup` of 9h');
  });

  test('a short start is not named', async () => {
    const body = 'duration: 20m  at 1m: fail server for 12m  expect recovery_time(f) < 10m';
    expect((await runOf(server('startup: 5s'), body)).expectations[0]?.why).not.toMatch(/startup|lasts/);
  });
});

describe('a burst of long sessions', () => {
  const SESSIONS = `users visitors { rate: 8/min }
    schedule a { once: on  at: 09:00  count: 120  jitter: 2m }  schedule b { once: on  at: 09:00  count: 120  jitter: 2m }
    message_queue pending { engine: sqs  visibility_timeout: 12h }
    worker nodes { replicas: 6  threads: 80  wait: { session: 50m, lesson: constant(4h) }  time: { session: constant(0s), lesson: constant(0s) }
      scaling: { min: 6, max: 12, target: 90%, delay: 7m } }
    flow visit { visitors -> pending: publish ~> nodes: session }
    flow fa { a -> pending: publish ~> nodes: lesson }  flow fb { b -> pending: publish ~> nodes: lesson }`;

  test('the cause has the free places and the delay of new replicas', async () => {
    const { expectations } = await solved(`${SESSIONS}  expect lag_time(pending) < 2m`);
    // By Little's law, 8/min × 50m = 400 of 480 places are in use.
    expect(expectations[0]?.why).toContain('a and b need 240 places of nodes at once, and 80 of 480 are free');
    expect(expectations[0]?.why).toContain('a new replica of nodes serves only after 7m');
  });

  test('a simulated burst has the same cause', { tags: 'release' }, async () => {
    const [lag] = (await runOf(SESSIONS, 'duration: 40m  at 10m: run a  at 10m: run b  expect lag(pending) < 5')).expectations;
    expect(lag?.why).toContain(
      'a and b need 240 places of nodes at once, and 80 of 480 are free; a new replica of nodes serves only after 7m',
    );
    expect(lag?.why).not.toContain('can process');
  });

  test('the sessions limit the run, and not its jitter', async () => {
    expect((await solved(SESSIONS)).components.a?.metrics.makespan?.limitedBy).toBe('the time of one request');
  });

  test('a simulated surge names the delay of the autoscaler', async () => {
    const text = `users u { rate: 5/s }  message_queue q { engine: sqs }
      worker w { replicas: 2  threads: 1  time: 200ms  scaling: { min: 2, max: 12, target: 70%, delay: 3m } }  flow f { u -> q ~> w }`;
    const [age] = (await runOf(text, 'duration: 12m  at 1m: surge f to 20/s  expect oldest_age(q) < 20s')).expectations;
    expect(age?.why).toContain('a new replica of w serves only after 3m');
  });
});

describe('start-up calls', () => {
  const pods = (readiness: string): string => `users apps { rate: 20/s }  load_balancer lb { engine: envoy }
    app_server pods { replicas: 8  time: 10ms  startup: 1s  startup_calls: [db]  readiness: ${readiness}  rollout: { batch: 2, pause: 15s } }
    sql_database db
    flow f { apps -> lb -> pods  3% { pods ~> db: write { timeout: 300ms } } }`;
  const DEPLOY = 'duration: 4m  at 20s: delay pods -> db by 1.5s for 3m  at 30s: deploy pods  expect errors(f) < 0.1%';

  test('without a readiness probe, a release replaces every replica by one that cannot start', async () => {
    const [errors] = (await runOf(pods('off'), DEPLOY)).expectations;
    // The last batch stops at 78 s, and none can start before 200 s.
    expect(errors?.value).toBeGreaterThan((0.9 * (200 - 78)) / 240);
    expect(errors?.why).toContain('replicas of pods fail their start-up calls and exit');
  });

  test('with one, the release waits', async () => {
    expect((await runOf(pods('on'), DEPLOY)).expectations[0]?.value).toBe(0);
  });

  test('the cause of a lag names consumers that cannot start', async () => {
    const text = `users u { rate: 5/s }  message_queue q { engine: sqs }  external_service usage
      worker w { replicas: 2  time: 10ms  startup: 5s  startup_calls: [usage] }
      flow f { u -> q ~> w  w -> usage { optional: on, timeout: 1s } }`;
    const body = 'duration: 6m  at 30s: fail usage for 2m  at 40s: restart w  expect oldest_age(q) < 1m';
    expect((await runOf(text, body)).expectations[0]?.why).toContain('replicas of w fail their start-up calls and exit');
  });
});

test('a paused replication stops the followers of a primary', async () => {
  const text = `users u { rate: 20/s }  sql_database db  sql_database copy { follows: db }  flow f { u -> db: write  u -> copy: read }`;
  const body = (fault: string): string => `duration: 2m  at 20s: pause ${fault}.replication for 40s  expect replication_lag(copy) < 1s`;
  const [ofPrimary] = (await runOf(text, body('db'))).expectations;
  const [ofCopy] = (await runOf(text, body('copy'))).expectations;
  expect(ofPrimary?.passed).toBe(false);
  expect(ofPrimary?.value).toBe(ofCopy?.value);
});

test('a written rate of zero is not called absent', async () => {
  const found = await findings('users u { rate: 0/s }  app_server api  flow f { u -> api }');
  expect(found.map(({ code }) => code)).not.toContain('users/no-load');
});

test('a repeated effect is tied to the fault that stops the later write', async () => {
  const text = `schedule due { every: 1m  count: 5 }  app_server job  external_service gateway  dataset accounts { size: 1GB }
    sql_database db { holds: accounts  replication_factor: 2 }
    flow top_up { due -> job  job -> db: read { record: accounts }  job -> gateway: write  job -> db: write { record: accounts } }`;
  const [charges] = (await runOf(text, 'duration: 10m  at 1m: pause db.primary for 5m  expect duplicate_effects(gateway) == 0%'))
    .expectations;
  expect(charges?.passed).toBeNull();
  expect(charges?.reason).toContain('while the fault "pause db.primary" stops that write');
});

test('a server without a readiness probe is not said to lack replicas in a deployment', async () => {
  const { expectations } = await solved(`users u { rate: 90/s }  load_balancer lb
    app_server pods { replicas: 40  time: 10ms  startup: 5s  readiness: off  rollout: { batch: 4 }  deployments: { every: 20m } }
    flow f { u -> lb -> pods }  expect errors(f) < 0.1%`);
  expect(expectations[0]?.reason).toContain('pods has no readiness probe');
});
