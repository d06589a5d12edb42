import { expect, test } from 'vitest';
import { omissionFindings } from '../../../src/features/checks/conditions/omissions.js';
import { confirmationRunner, type ConfirmationProgress } from '../../../src/hosts/language-server/confirmation/job.js';
import { design } from '../../catalogue/kinds/design.js';

// At 80 %, M/M/4 has a mean of 70 ms, and M/M/1 one of 200 ms. At the usual 20 % they have 40 ms and 50 ms.
test.each([
  ['surge people to 4x', '', 120, true],
  ['surge people to 4x', '', 400, false],
  ['surge people to 4x', 'routing: shared_queue', 120, false],
  ['slow api.replica(1) by 10x', '', 400, true],
])('after `%s` with { %s }, a mean below %d ms needs the shared queue: %s', async (event, routing, limit, isWarned) => {
  const architecture = await design(`users people { rate: 20/s }  app_server api { replicas: 4  time: 40ms  ${routing} }
    flow buy { people -> api }  scenario s { duration: 2m  at 5s: ${event}  expect mean(api) < ${limit}ms }`);
  const all: ConfirmationProgress[] = [];
  const job = { architecture, scenarios: ['s'], seed: 1, cancelled: new Int32Array(1) };
  confirmationRunner()(job, (each) => all.push(each));
  const [verdict] = all.findLast((each) => each.type === 'done')!.expectations;
  expect(verdict?.passed).toBe(true);
  const found = omissionFindings(architecture, architecture.scenarios[0]!.expectations[0]!, verdict);
  expect(found.some(({ code }) => code === 'expectation/shared-queue')).toBe(isWarned);
});
