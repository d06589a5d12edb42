import { expect, test } from 'vitest';
import { simulationSubjectOf } from '../../../src/analysis/judge/verdicts.js';
import { createKernel } from '../../../src/queueing/simulator/create-kernel.js';
import { ARRIVALS } from '../../../src/queueing/simulator/kernel/call-totals.js';
import { FATE_COMPLETED, FATE_LOST, FATE_UNFINISHED } from '../../../src/queueing/simulator/kernel/completions.js';
import { HANDLED, OWED } from '../../../src/queueing/simulator/kernel/logs/group-columns.js';
import { prepareSimulationModel } from '../../../src/queueing/simulator/program/model.js';
import { queueDesigns } from '../../analysis/compile/queue-designs.js';
import { design } from '../../catalogue/kinds/design.js';
import { runs } from '../../support/campaign.js';
import { sampled } from '../../support/sample.js';

const SECONDS = 150;

test.each(
  sampled(
    'followed requests',
    (await queueDesigns(7, runs(40), 1)).map((text, index) => [index, text] as const),
    4,
    ([index]) => String(index),
  ),
)('the followed requests agree with the counts of their messages under faults, in both kernels: design %i', async (_, text) => {
  const architecture = await design(`${text}\nexpect completion_p99(send) < 1h`);
  const { compiled, experiment } = simulationSubjectOf(architecture, architecture.scenarios[0]!);
  const model = prepareSimulationModel(compiled.network, experiment);
  const log = compiled.network.logs!.findIndex(({ owner }) => owner === 'jobs');
  const groups = compiled.network.logs![log]!.groups.map(({ name }) => name);
  const [compiledTimes, plainTimes] = [true, false].map((isCompiled) => {
    const kernel = createKernel(model, 1, 0, SECONDS, [], isCompiled);
    kernel.run(SECONDS, Infinity);
    kernel.recordUnfinished();
    const times = [FATE_COMPLETED, FATE_LOST, FATE_UNFINISHED].map((fate) => kernel.completions!(0, fate));
    const [completed = 0, lost = 0, unfinished = 0] = times.map((each) => each?.total ?? 0);
    expect(completed + lost + unfinished, text).toBe(kernel.outcome(0, ARRIVALS));
    // A completed request has a handled message in each group, and an unfinished one has a message or a task.
    expect(completed, text).toBeLessThanOrEqual(kernel.group(log, groups.indexOf('first'), HANDLED));
    const owed = groups.reduce((sum, __, group) => sum + kernel.group(log, group, OWED), 0);
    expect(unfinished, text).toBeLessThanOrEqual(owed + kernel.live);
    kernel.release();
    return times;
  });
  expect(compiledTimes).toEqual(plainTimes);
});
