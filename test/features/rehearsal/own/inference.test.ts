import { expect, it } from 'vitest';
import { useSeed } from '../../export/programs/stand-in/stage.js';
import { observed } from './observed.js';

useSeed();

const call = (options = '') => `api -> stock { ${options} }`;
const cached = (options: string) => `api -> recent: read\n on miss -> stock { ${options} }`;
const differences = (lines: string[]) => lines.filter((line) => line.startsWith('differs')).map((line) => line.slice('differs: '.length));

it.each([
  ['4 attempts seen, 1 written', call(), call('retries: 3, backoff: 200ms'), 'fail'],
  ['3 attempts seen, 2 written', call('timeout: 1s, retries: 1'), call('timeout: 1s, retries: 2'), 'pause'],
  ['2 attempts seen, 1 written', call(), call('retries: 1'), 'half'],
  ['3 attempts seen, 1 written', `${call()}\n`.repeat(3), `${call('retries: 2')}\n`.repeat(3), 'fail'],
  ['1 attempt seen, 3 written', call('retries: 2'), call(), 'fail'],
  ['no timeout seen in 12s, 1s written', call('timeout: 1s'), call(), 'pause'],
  ['a timeout of 5s seen, 1s written', call('timeout: 1s'), call('timeout: 5s'), 'pause'],
  ['a timeout of 300ms seen, 1s written', call('timeout: 1s'), call('timeout: 300ms'), 'pause'],
  ['a timeout of 2s seen, none written', call(), call('timeout: 2s'), 'pause'],
  ['2 calls per request seen, 1 written', call(), `parallel {\n${call()}\n${call()}\n}`, 'fail'],
  ['1 call per request seen, 2 written', `${call()}\n${call()}`, call(), 'none'],
  [/^no call seen in \d+ requests/, cached(''), 'api -> spare', 'none'],
  [/retries per 100 calls seen, a budget of 10% written/, call('retries: 2, retry_budget: 10%'), call('retries: 2'), 'fail'],
] as const)('finds %s', async (difference, written, code, fault) => {
  expect(differences(await observed(written, code, fault))).toEqual([expect.stringMatching(difference)]);
});

it.each([
  ['a retry budget', call('timeout: 1s, retries: 3, retry_budget: 10%')],
  ['a breaker', `${call('timeout: 1s, retries: 2, circuit_breaker: { errors: 50% }')}\n on failure -> spare`],
  ['a limit', call('timeout: 1s, retries: 2, concurrency_limit: 3')],
  ['a branch', `30% { ${call('timeout: 1s, retries: 1')} }`],
  ['a cache', cached('timeout: 1s, retries: 1')],
  ['a hedge', call('timeout: 1s, hedge_after: 10ms')],
  ['a long backoff', call('retries: 4, backoff: 3s')],
  ['a call in the background', 'api ~> stock { timeout: 1s, retries: 2, backoff: 1s }'],
  ['unequal calls', `50% { ${call('timeout: 3s')} }\n${call('timeout: 500ms, retries: 2')}`],
])('finds no difference in code that has %s as written', async (_, steps) => {
  for (const fault of ['fail', 'pause', 'half'] as const) expect(differences(await observed(steps, steps, fault)), fault).toEqual([]);
});

it('confirms only the aspects that the scenario has tested', async () => {
  const steps = call('timeout: 500ms, retries: 1');
  expect(await observed(steps, steps, 'pause')).toEqual(['matches: calls per request, attempts, timeout as written']);
  expect(await observed(steps, call(), 'none')).toEqual([
    'matches: calls per request as written',
    'untested: attempts not tested, because no call failed',
    'untested: timeout not tested, because no call hung long enough',
  ]);
});

it('needs traces for the attempts of a rare call', async () => {
  const run = (hasTraces: boolean) => observed(`15% { ${call('retries: 2')} }`, `15% { ${call('retries: 3')} }`, 'fail', hasTraces);
  expect(await run(false)).toEqual([expect.stringMatching(/^untested: .*attempts/)]);
  expect(differences(await run(true))).toEqual(['4 attempts seen, 3 written']);
});
