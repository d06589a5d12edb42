import { describe, expect, it } from 'vitest';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { reviewOf } from '../../../src/features/review/index.js';
import { workspace } from '../../hosts/cli/run.js';
import { withoutThreads } from '../optimize/threads.js';
import { design, queue } from './designs.js';
import { repository } from './repository.js';

describe('the command', () => {
  // The solver has no verdict for a mean at 5/s that fails at the top of a spike. The short spike leaves the mean near 10 ms.
  const spike = queue(5).replace('5/s', '5/s  shape: spike(to: 15x, at: 10s, lasts: 1s)');
  const { spandrel } = workspace({ 'calm.arch': queue(5), 'spike.arch': spike, 'busy.arch': queue(80), 'same.arch': `// Same\n${spike}` });
  const diff = (options: string): ReturnType<typeof spandrel> => withoutThreads(() => spandrel(`diff ${options} --fail-on breaking`));

  it('simulates an expectation that formulas do not settle, except with --no-simulate', async () => {
    expect(await diff('calm.arch spike.arch')).toMatchObject({
      exit: 0,
      out: expect.stringContaining('The simulator judged 1 of 1 expectation'),
    });
    expect(await diff('calm.arch spike.arch --no-simulate')).toMatchObject({ exit: 2, out: expect.stringContaining('is undecided') });
  });

  it('names the cause of a broken expectation in the comment of a pull request', async () => {
    const stated = (rate: number): string =>
      queue(rate).replace(/app_server s \{.*?\}/, 'app_server s { cores: 1  wait: 0s  time: exponential(10ms) }');
    const files = workspace({ 'calm.arch': stated(5), 'busy.arch': stated(80) });
    const { out } = await withoutThreads(() => files.spandrel('diff calm.arch busy.arch --fail-on breaking --format markdown'));
    expect(out).toMatch(/now fails.*on average, waiting in the queue of s takes/);
  });

  it.each([
    ['', 'solver'],
    ['--confirm', 'simulator'],
  ])('with "%s" has the verdicts of the %s', async (option, engine) => {
    // 1 / (μ − λ) is 10.5 ms and 50 ms.
    const [before, after] = [0.0105, 0.05].map((value) => ({
      engine,
      value: expect.toSatisfy((each: number) => Math.abs(each / value - 1) < 0.2),
    }));
    expect(await diff(`calm.arch busy.arch --format json ${option}`.trim())).toMatchObject({
      exit: 2,
      json: { files: [{ comparison: { objectives: [{ change: 'fails', before, after }] } }] },
    });
  });

  it('finds no change in an unchanged design', async () => {
    expect(await diff('spike.arch same.arch --confirm --format json')).toMatchObject({
      exit: 0,
      json: { files: [{ relevant: false, gaps: [], comparison: { objectives: [], notes: [] } }] },
    });
  });

  it('refuses --confirm with --no-simulate', async () => {
    expect(await diff('calm.arch busy.arch --confirm --no-simulate')).toMatchObject({ exit: 64 });
  });
});

it('ci confirms every expectation, unless an option turns that off', { tags: 'release' }, async () => {
  const { spandrel, write } = repository({ 'queue.arch': queue(5) });
  write('queue.arch', queue(80));
  const engine = async (option: string): Promise<string | undefined> =>
    / fails +(\w+)\n/.exec((await withoutThreads(() => spandrel(`ci --base HEAD${option}`))).out)?.[1];
  expect([await engine(''), await engine(' --no-confirm'), await engine(' --no-simulate')]).toEqual(['simulator', 'solver', 'solver']);
});

it('notes the expectations that are too large to be confirmed', async () => {
  const { comparison } = await reviewOf(await design(queue(5)), await design(queue(6)), {
    file: 'design.arch',
    verdicts: { mode: 'all', of: ({ architecture }, simulate) => verdictsOf(architecture, { simulate, events: 10 }) },
  });
  expect(comparison?.notes).toEqual(['The simulation of 1 expectation is too large for the budget of events.']);
});
