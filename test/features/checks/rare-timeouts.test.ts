import { expect, test } from 'vitest';
import { findings } from '../../catalogue/kinds/design.js';

test('calls without a timeout do not hide one that always times out', async () => {
  const found = await findings(`users u { rate: 10/s }  app_server x { time: 1ms }  flow ok { share: 99%  u -> x }
    flow slow { u -> x { network: constant(200ms), timeout: 150ms } }`);
  expect(found.find(({ code }) => code === 'flows/timeout-below-p99')?.message).toContain('slow: 100% of the calls');
});

test('a flow does not get the timeouts of another one at their balancer', async () => {
  const found =
    await findings(`users u { rate: 10/s }  load_balancer lb  app_server x { time: 1ms }  external_service y { time: exponential(1s) }
    flow ok { share: 50%  u -> lb { timeout: 1s } -> x }  flow slow { u -> lb { timeout: 1s } -> y }`);
  const messages = found.flatMap(({ code, message }) => (code === 'flows/timeout-below-p99' ? message : []));
  // An exponential time exceeds its mean with the probability 1 / e.
  expect(messages).toEqual([expect.stringMatching(/^slow: 36\.\d+% of the calls/)]);
});
