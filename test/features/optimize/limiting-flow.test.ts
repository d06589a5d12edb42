import { expect, test } from 'vitest';
import { limitingFlow } from '../../../src/features/optimize/limiting-flow.js';
import { design } from '../../catalogue/kinds/design.js';

const text = (replicas: number, limits: string): string => `users u { rate: 10/s }
  app_server a { replicas: ${replicas}  time: 100ms }\napp_server b { replicas: 9  time: 100ms }
  flow browse { u -> a }\nflow order { u -> b }\n${limits}`;

test.each([
  ['expect mean(browse) < 190ms\nexpect mean(order) < 99ms', 'order'],
  ['expect mean(browse) < 210ms\nexpect mean(order) < 120ms', 'browse'],
  ['expect mean(browse) < 1s\nexpect utilisation(b) < 10%', 'order'],
  ['expect cost() < $1/mo', null],
])('the charts start with the failing or the limiting flow: %j', async (limits, flow) => {
  expect(limitingFlow(await design(text(9, limits)), await design(text(1, limits)))).toBe(flow);
});
