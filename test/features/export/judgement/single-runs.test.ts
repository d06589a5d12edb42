import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { deployedDesign } from '../../../../src/catalogue/aws-plan/deployed/design.js';
import { overlappingRuns } from '../../../../src/features/export/judgement/differences/overlapping-runs.js';
import type { Exported } from '../../../../src/features/export/index.js';
import { design, findings, value } from '../../../catalogue/kinds/design.js';
import { exportOver, listRefusals } from '../earlier-export.js';
import { planned } from '../planned.js';

type Target = 'terraform' | 'cdk' | 'kubernetes' | 'compose';

const backfill = (run = '', rest = ''): string =>
  `schedule s { count: 5  ${run} }  worker w { image: "shop/fill:1" }  flow f { s -> w }  ${rest}`;
const SERVED = 'users u { rate: 1/s }  load_balancer lb  flow g { u -> lb -> w }';
const HOURLY = /rate\(60 minutes|0 \* \* \* \*|while sleep/;

const exported = (text: string, target: Target, earlier?: Exported): Promise<Exported> => exportOver(earlier ?? null, text, target);

const codeOf = ({ files }: Exported): string =>
  files.flatMap(({ path, text }) => (/\.md$|^(?:stand-in|local)\//.test(path) ? [] : text)).join('\n');
/** These warnings fail `--strict`. */
const brokenIn = ({ warnings }: Exported): string =>
  warnings.flatMap(({ warning, message }) => (warning === 'broken' ? message : [])).join('\n');

describe.each([
  ['terraform', '', /"s_start_command"[^}]*aws ecs run-task/, 's_start_command'],
  ['cdk', '', /new Schedule\(this, 'S', \{\s*tasks/, 'StartCommand'],
  ['kubernetes', '', /suspend: true/, '--from=cronjob/w--s'],
  ['kubernetes', SERVED, /suspend: true/, '--from=cronjob/s'],
  ['compose', '', /^\(docker compose run/m, 'for its single run'],
  ['compose', SERVED, /profiles:\W+scheduled/, 'docker compose run --rm s'],
] as const)('%s %s', (target, rest, once, start) => {
  test.each(['concurrency: 2', 'once: on'])('gives a single run with `%s` a command', async (run) => {
    const single = await exported(backfill(run, rest), target);
    expect([once.test(codeOf(single)), HOURLY.test(codeOf(single)), brokenIn(single)]).toEqual([true, false, '']);
    expect(single.notes.join()).toContain(start);
  });

  const unstated = backfill('', `${rest}  expect makespan(s) < 1h  scenario x { at 1m: run s }`);

  test('runs a schedule without `every` once', async () => {
    const single = await exported(backfill('', rest), target);
    expect([once.test(codeOf(single)), HOURLY.test(codeOf(single)), brokenIn(single), single.refusals]).toEqual([true, false, '', []]);
  });

  test('ends the repetition in a folder only with `once` or with consent', async () => {
    const hourly = await exported(backfill('every: 1h', rest), target);
    expect(listRefusals(await exported(unstated, target, hourly))).toEqual(['change s']);
    expect(listRefusals(await exported(backfill('once: on', rest), target, hourly))).toEqual([]);
    const accepted = await exportOver(hourly, unstated, target, { acceptChange: ['s'] });
    expect([listRefusals(accepted), listRefusals(await exported(unstated, target, accepted))]).toEqual([[], []]);
  });
});

describe.each([
  ['terraform', /count\s+= 5$/m],
  ['cdk', /count: 5/],
  ['kubernetes', /completions: 5/],
  ['compose', /(?:docker compose run[^&]*& ){2}/],
] as const)('a paced run in %s', (target, several) => {
  const paced = backfill('every: 1d  concurrency: 2  jitter: 8h');

  test('is one task with variables, also in the next export', async () => {
    const next = await exported(paced, target, await exported(paced, target));
    for (const variable of ['RUN_COUNT=5', 'RUN_CONCURRENCY=2', 'RUN_SPREAD_SECONDS=28800'])
      expect(codeOf(next)).toMatch(new RegExp(variable.replace('=', '\\W+(?:value\\W+)?')));
    expect([several.test(codeOf(next)), /minutes\W+480/i.test(codeOf(next)), brokenIn(next)]).toEqual([false, false, '']);
  });
});

test.each([
  ['function to', 'aws lambda invoke'],
  ['message_queue to { engine: sqs  ordered: on }', '--message-group-id s'],
])('`%s` gets one request on AWS', async (callee, command) => {
  const run = (count: number): Promise<Exported> =>
    exported(`schedule s { once: on  count: ${count} }  ${callee}  flow f { s -> to }`, 'terraform');
  const one = await run(1);
  expect([codeOf(one).includes(command), brokenIn(one)]).toEqual([true, '']);
  expect(brokenIn(await run(50))).toContain('one request instead of 50');
});

test.each([
  ['at: 02:00', ['schedule/no-interval']],
  ['', []],
  ['once: on  every: 1d', ['schedule/repeats-in-export']],
  ['once: on', []],
  ['every: 1d', []],
])('`check` on a paced run with `%s`', async (when, expected) => {
  const text = `schedule s { ${when}  count: 50k  jitter: 1h }  function bill { time: 2s  timeout: 30s }  flow charge { s -> bill }`;
  const codes = (await findings(text)).map(({ code }) => code).filter((code) => code.startsWith('schedule/'));
  expect(codes).toEqual(expected);
});

test.each([
  ['count: 2M  concurrency: 1', 2e6 * 0.1, 0],
  ['count: 4000  concurrency: 4', 4000 * 0.1, 0],
  ['count: 400  once: on  jitter: 8h', 8 * 3600, 0],
  ['count: 4000  concurrency: 1  every: 1h', 4000 * 0.1, 0],
  ['count: 4000  concurrency: 1  every: 1m', 4000 * 0.1, 1],
  ['count: 4000  every: 1m  overlap: skip', 4000 * 0.1, 1],
  ['count: 4000  every: 1h  overlap: skip', 4000 * 0.1, 0],
  ['count: 4000  every: 1m', 4000 * 0.1, 0],
])('the deployed run with `%s` does all its work in one task', async (run, seconds, overlaps) => {
  const text = `schedule s { ${run} }  worker w { replicas: 4  concurrency: 1  time: 100ms }  flow f { s -> w }`;
  const plan = await planned(text);
  const written = await design(text);
  const { architecture } = deployedDesign(written, plan);
  const results = solveArchitecture(architecture);
  expect(value(results, 'components.s.makespan') / seconds).toBeCloseTo(1, 1);
  expect(overlappingRuns(plan, written, architecture, results)).toHaveLength(overlaps);
});
