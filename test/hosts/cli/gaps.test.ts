import { describe, expect, test } from 'vitest';
import { runTool } from '../../../src/hosts/mcp/run-tool.js';
import type { ToolJob } from '../../../src/hosts/mcp/jobs.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { fanOut, shortRun, UNSOLVABLE } from '../../support/gaps.js';
import { workspace } from './run.js';

const POOL = `users u { rate: 20/s }
app_server web { replicas: 6  time: 10ms }
flow f { u -> web }
scenario slowdown { duration: 10s  at 2s: slow web by 2x for 5s  expect p99(f) < 1s }
`;

/** The summary of an MCP tool. Its simulations are aborted. */
async function summaryOf(job: ToolJob): Promise<unknown> {
  const result = await runTool(job, {
    manual: new URL('file:///manual/'),
    simulate: ({ architecture, settings }) => Promise.resolve(shortRun(architecture, settings.scenario, true)),
  });
  return 'output' in result && 'summary' in result.output ? result.output.summary : result;
}

describe('a design beyond the limit of the solver', () => {
  const { spandrel } = workspace({
    'big.arch': UNSOLVABLE,
    'ignoring.arch': UNSOLVABLE.replace('app_server', '// arch-ignore load/overload: known\napp_server'),
  });

  test.each([
    ['check', /^big\.arch:4:6 +error +The design could not be solved, .* load\/not-solved\n/, 1],
    ['solve', /^big: the design could not be solved\nThe flows take more than/, 1],
    ['optimize', /^big {2}No edit can be verified\. The design could not be solved\./, 64],
  ])('is the first line of %s', async (verb, line, exit) => {
    expect(await spandrel(`${verb} big.arch`)).toMatchObject({ out: expect.stringMatching(line), exit });
  });

  test('makes no suppression unused', async () => {
    expect((await spandrel('check ignoring.arch')).out).not.toContain('suppression/unused');
  });

  test('starts the summary of the MCP tools', async () => {
    expect(await summaryOf({ tool: 'check', input: { text: UNSOLVABLE }, folders: [] })).toMatch(/^The design could not be solved\. /);
    const input = { before: { text: fanOut(1) }, after: { text: UNSOLVABLE } };
    expect(await summaryOf({ tool: 'compare', input, folders: [] })).toMatch(/^\S+ is not fully judged: the design could not be solved/);
  });
});

describe('an aborted run', () => {
  test('starts the summary of the MCP tool', async () => {
    expect(await summaryOf({ tool: 'simulate', input: { text: POOL, scenario: 'slowdown' }, folders: [] })).toMatch(
      /^The run of scenario slowdown was aborted\. /,
    );
  });
});

async function expectNothingWritten(unreached: string): Promise<void> {
  // No shortcut skips the starts of a schedule.
  const ticks = '\nschedule tick { every: 1m  count: 2 }\nflow ticks { tick -> web }\n';
  const { spandrel } = workspace({ 'long.arch': POOL.replace('duration: 10s', 'duration: 10000d') + ticks + unreached });
  const { out, err, exit } = await withoutThreads(() => spandrel('optimize long.arch -o cheaper.arch'));
  expect([out, err, exit]).toEqual([expect.stringMatching(/^long {2}No edit can be verified\. Scenario slowdown could not be/), '', 1]);
  expect((await spandrel('check cheaper.arch')).err).toContain('does not exist');
}

test('optimize writes nothing when a scenario cannot be simulated', () => expectNothingWritten(''));

test('optimize writes nothing either for a part that this scenario does not reach', { tags: 'release' }, () =>
  expectNothingWritten('users v { rate: 1/s }  app_server other  flow g { v -> other }'),
);
