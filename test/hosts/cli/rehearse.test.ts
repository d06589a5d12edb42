import { expect, test } from 'vitest';
import { build } from '../../support/built.js';
import { undocumentedFields } from './json-page.js';
import { workspace } from './run.js';

const { spandrel } = workspace({
  'a.arch': `users u { rate: 10/s }
app_server api { time: 1ms }
flow f { u -> api }
scenario s { duration: 1s  at 0.5s: delay u -> api by 10ms  at 0.5s: surge u to 2x }
scenario lacking { duration: 1m  at 1s: delay u -> api by 10ms  expect mean(f) < 1m }
`,
});

test('real processes give the documented JSON, and a fault that is not played fails the command', async () => {
  await build();
  const outcome = await spandrel('rehearse a.arch --scenario s --json --quiet');
  expect(outcome).toMatchObject({ exit: 2, err: expect.stringContaining('is not played') });
  expect(outcome.json).toMatchObject({ elapsed: 1, refusal: null });
  expect(undocumentedFields('rehearse', outcome.json)).toEqual([]);
});

test('a refused rehearsal has exit code 2, and open verdicts in its JSON', async () => {
  await build();
  expect(await spandrel('rehearse a.arch --scenario lacking --json')).toMatchObject({
    exit: 2,
    json: { elapsed: 0, refusal: 'no-fault', verdicts: [{ measured: { passed: null, file: 'a.arch' }, simulated: { passed: true } }] },
  });
});

test.each([
  ['--run api', 'a component and its command'],
  ['--run api=true --run api=false', 'has a command already'],
])('`%s` is wrong usage', async (options, message) => {
  expect(await spandrel(`rehearse a.arch ${options}`)).toMatchObject({ exit: 64, err: expect.stringContaining(message) });
});
