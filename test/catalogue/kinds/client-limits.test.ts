import { expect, test } from 'vitest';
import { repaired } from './design.js';

// Each of four clients sends 25 requests a second at the start. The limit is the first of 50, 100, 200, … that is twice their peak.
test.each([
  ['', '', 50],
  ['shape: spike(to: 6x, at: 20s, lasts: 30s)', '', 400],
  ['shape: diurnal(peak: 12:00, ratio: 5)', '', 100],
  ['', 'scenario sale { at 60s: surge u to 15x for 30s }', 800],
])('the fix of a missing rate limit leaves room for the peak of `%s%s`', async (shape, scenario, limit) => {
  const text = `users u { rate: 100/s  clients: 4  ${shape} } load_balancer l app_server a { replicas: 10 } flow f { u -> l -> a } ${scenario}`;
  const fixed = await repaired(text, (found) => found.find(({ code }) => code === 'lb/no-rate-limit')?.fixes[0]);
  expect(fixed).toContain(`rate_limit: ${limit}/s per client`);
});
