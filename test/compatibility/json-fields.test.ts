// Today's JSON of each verb, against the fields of the last release.
import { beforeAll, expect, test } from 'vitest';
import { withoutThreads } from '../features/optimize/threads.js';
import { workspace } from '../hosts/cli/run.js';
import { shareRuns } from '../support/shared-runs.js';
import { OUTPUTS, PREPARATION, PROJECT } from './project.mjs';
import { fieldsOfAll, releasedSurface } from './surface.mjs';

shareRuns();

/** The value of a metric, a verdict, and the table `growth`. They can be null in every release. */
const NULLABLE = /(?:(?:(?:metrics|flows\.\*|locations\.\*\.\*|whole)\.\w+|expectations\[\])\.value|\.(?:passed|holds)|^growth)$/;

const { spandrel } = workspace(PROJECT);

async function run(command: string) {
  const outcome = await withoutThreads(() => spandrel(command));
  expect([0, 1, 2, 4], `spandrel ${command}: ${outcome.err}`).toContain(outcome.exit);
  return outcome;
}

beforeAll(async () => {
  for (const command of PREPARATION) await run(command);
});

test.each(Object.entries(releasedSurface().fields))('the fields of %s keep their types, and none becomes null', async (name, released) => {
  const outputs: unknown[] = [];
  for (const command of OUTPUTS[name]) outputs.push((await run(`${command} --format json`)).json);
  const today = fieldsOfAll(outputs);
  const broken = Object.entries(released).flatMap(([field, before]) => {
    // A field that was always null may have a value now.
    if (before === 'null' && field in today) return [];
    const now = today[field] ?? 'absent';
    const allowed = [...before.split('|'), ...(NULLABLE.test(field) ? ['null'] : [])];
    return now.split('|').every((type) => allowed.includes(type)) ? [] : `${field}: ${before} -> ${now}`;
  });
  expect(broken, 'Restore these fields. If one needs another result now, add a command to OUTPUTS').toEqual([]);
});
