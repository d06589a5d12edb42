import { expect, test } from 'vitest';
import { optimized } from './designs.js';

/** With headroom, the run needs 1.5 × 105/s × 50ms / 80% = 9.8 servers. Partitions are chosen for 70%, which needs 11.3. */
const LOAD = 'users u { rate: 5/s }\nschedule nightly { every: 1d  count: 60k  jitter: 10m }\nexpect saturation(w) < 80%\n';

test.each([
  ['servers', 'app_server w { replicas: 4  concurrency: 1  time: 50ms }', 'w', 10],
  ['consumers and their partitions', 'message_queue q { partitions: 4 }\nworker w { replicas: 4  time: 50ms }', 'q: publish ~> w', 12],
])('%s are sized for a nightly run', async (_, parts, path, replicas) => {
  const { answer, text } = await optimized(`${LOAD}${parts}\nflow f { u -> ${path} }\nflow g { nightly -> ${path} }\n`, {}, 10, true);
  expect(answer.obstacles.filter(({ isRemoved }) => !isRemoved)).toEqual([]);
  expect(text).toContain(`w { replicas: ${replicas} `);
});
