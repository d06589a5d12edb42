import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { DiagnosticSeverity, type CodeAction } from 'vscode-languageserver';
import { applyEdits } from '../../../language/index.js';
import { summaryOfObjectives } from '../../../src/hosts/vscode/testing/objective-text.js';
import type { Architecture } from '../../../src/model/index.js';
import { NO_CHANGES, type WhatIfAnswer } from '../../../src/features/what-if/values.js';
import { VISIBILITY, type VisibilityParams } from '../../../src/protocol/confirmation.js';
import type { ConfirmationProgress } from '../../../src/hosts/language-server/confirmation/job.js';
import { THREAD_IDLE_TIME } from '../../../src/platform/workers/thread.js';
import { createVerdictStore, STORED_VERSIONS } from '../../../src/hosts/language-server/confirmation/verdict-store.js';
import * as protocol from '../../../src/protocol/designs.js';
import { design } from '../../catalogue/kinds/design.js';
import { serverInProcess, useFakeTimers, type HeldJob } from './in-process.js';

const QUEUE = 'users u { rate: 50/s }\napp_server a { cores: 1  time: exponential(10ms) }\nu -> a\n';
/** The expectations are in lines 3 and 4. */
const STEADY = `${QUEUE}expect utilisation(a) < 90%\nexpect utilisation(a) < 10%\n`;
/** The expectations of the scenarios are in lines 8 and 12. */
const DESIGN = `${STEADY}scenario dead {
  duration: 40s
  at 10s: fail a for 20s
  expect availability(default) > 99%
}
scenario brief {
  duration: 10s
  expect availability(default) > 50%
}
scenario unjudged { duration: 1s }
`;

/** A tenth of the real one, which the test of a plain client has. */
const BUDGET = { events: 6_000_000, firstTurn: 1_000_000 };

let server: Awaited<ReturnType<typeof serverInProcess>>;
let uri = '';
let files = 0;

useFakeTimers();

/** Runs the job of the next pause. Returns its simulations, or null without a job. */
async function simulated(change?: Parameters<HeldJob['run']>[0]): Promise<(string | null)[] | null> {
  const started = (await server.afterPause(uri))?.run(change) ?? null;
  await server.settle(uri);
  return started;
}

/** Gives every expectation the opposite verdict, with a value of 95% or 5%. */
function contradict(progress: ConfirmationProgress): ConfirmationProgress {
  if (progress.type !== 'done') return progress;
  return {
    ...progress,
    expectations: progress.expectations.map((each) => ({ ...each, passed: !each.passed, value: each.passed ? 0.95 : 0.05 })),
  };
}

const status = async (): Promise<string | undefined> => summaryOfObjectives(await server.objectives(uri))?.text;
const runInFull = async (scenario: string | null): Promise<void> => {
  const params: protocol.SimulateParams = { uri, scenario, seed: 7, replications: 3, duration: 20, run: 'one' };
  await server.connection.sendRequest(protocol.SIMULATE, params);
  await server.settle(uri);
};

describe('in an editor that reports its visible designs', () => {
  const show = (params: Partial<VisibilityParams> = {}): Promise<void> =>
    server.connection.sendNotification(VISIBILITY, { uris: [uri], isFocused: true, ...params });

  beforeAll(async () => {
    const refreshes = { refreshSupport: true };
    server = await serverInProcess(
      {
        capabilities: { workspace: { configuration: true, inlayHint: refreshes, codeLens: refreshes } },
        initializationOptions: { reportsVisibility: true },
      },
      BUDGET,
    );
  });
  beforeEach(async () => {
    uri = `file:///design/${++files}.arch`;
    await show();
  });

  test('a failure is a warning until its guesses are tested, and then an error if it is certain', async () => {
    const severities = (): unknown[] =>
      server.diagnostics(uri).flatMap(({ code, severity }) => (code === 'expectation/fails' ? severity : []));
    await server.write(uri, `${QUEUE}expect throughput(default) > 500/s\n`);
    expect(severities()).toEqual([DiagnosticSeverity.Warning]);
    await simulated();
    expect(severities()).toEqual([DiagnosticSeverity.Error]);
  });

  test('the design is simulated after a pause, then its scenarios, the shortest first', async () => {
    await server.write(uri, DESIGN);
    expect(server.jobs).toEqual([]);
    expect(await server.hints(uri)).toMatchObject({ 3: '≈ 50%, holds', 4: '✗ 50%', 8: '? pending' });
    expect(await server.hover(uri, 3, 1)).toContain('Solved with queueing theory \\(exact formula\\). A simulation is pending.');
    expect(await status()).toBe('1 expectation fails, 1 holds · 2 scenarios are pending');

    server.announced.clear();
    expect(await simulated()).toEqual([null, 'brief', 'dead']);
    expect(server.announced.size).toBe(3);
    const hints = await server.hints(uri);
    expect(hints[3]).toMatch(/^✓ [\d.]+%$/);
    expect(hints[4]).toMatch(/^✗ [\d.]+%$/);
    expect(hints[8]).toMatch(/^✗ [\d.]+% \(outage of 20s\)$/);
    expect(hints[12]).toBe('✓ 100%');
    expect(Object.keys(server.failures(uri))).toEqual(['4', '8']);
    expect(server.failures(uri)[8]).toMatch(
      /^availability\(default\) is [\d.]+% \(outage of 20s\), below 99% \(simulated in dead\): from 10s to 30s, 100% of the requests fail at a after the fault "fail a"$/,
    );
    expect(await server.hover(uri, 3, 9)).toMatch(/has measured [\d.]+%, and confirms the solved 50%/);
    expect(await status()).toBe('1 expectation fails, 1 holds · 1 scenario fails, 1 holds');
    expect(await server.lenses(uri)).toEqual(Array(4).fill('$(play) Simulate'));
    // The solved availability is that without the fault.
    expect(await server.hover(uri, 8, 12)).not.toContain('**availability**');
  });

  test('the hover of a bucket says when its cost leaves out the data', async () => {
    const text = 'object_storage files\nusers u { rate: 1/s }\nflow f { u -> files: write }\ndataset d { size: 1TB }';
    await server.write(uri, text);
    expect(await server.hover(uri, 0, 17)).toContain('leaves out the stored data');
    await server.write(uri, text.replace('files', 'files { holds: d }'));
    expect(await server.hover(uri, 0, 17)).not.toContain('leaves out the stored data');
  });

  test('a guess gets its likely range after a pause, and loses it with a time', async () => {
    const guess = QUEUE.replace('time: exponential(10ms)', 'workload: page  replicas: 50');
    await server.write(uri, guess);
    expect((await server.hints(uri))[1]).not.toContain(' to ');
    expect(await simulated()).toEqual([]);
    expect((await server.hints(uri))[1]).toMatch(/^cpu [\d.]+ to [\d.]+%, on a guess$/);
    expect(await server.hover(uri, 1, 11)).toContain('half of real systems');
    const { graph } = await server.connection.sendRequest<protocol.DiagramResult>(protocol.DIAGRAM, { uri, view: null });
    expect(graph?.nodes.find(({ id }) => id === 'a')?.measured.likely?.saturation).toMatch(/^[\d.]+ to [\d.]+%$/);
    await server.write(uri, `${guess}// A comment.`);
    expect(await simulated()).toBeNull();
    await server.write(uri, QUEUE);
    expect((await server.hints(uri))[1]).toMatch(/^cpu 50%/);
  });

  test('a what-if compares its solved values with the solved ones of the file', async () => {
    await server.write(uri, STEADY);
    await simulated();
    const before = async (load: number) => {
      const params = { uri, values: { ...NO_CHANGES, load }, revision: null, refines: false };
      return (await server.connection.sendRequest<WhatIfAnswer>(protocol.WHAT_IF, params)).outcome?.file.objectives[0];
    };
    expect(await before(1)).toMatchObject({ accuracy: 'simulated' });
    expect(await before(1.5)).toMatchObject({ value: '50%', accuracy: 'solved, exact formula' });
  });

  test('a quick fix that breaks a scenario says so, and the same edit by hand does not', async () => {
    const text = `message_queue q { replicas: 3  replication: 3 }
      users u { rate: 5/s } app_server a worker w flow f { u -> a -> q: publish\n q ~> w }
      scenario two_down { duration: 30s\n at 10s: fail q.replica(1)\n at 10s: fail q.replica(2)\n expect availability(f) >= 60% }`;
    const warnings: string[] = [];
    server.connection.onNotification('window/showMessage', ({ message }: { message: string }) => void warnings.push(message));
    await server.write(uri, text);
    await simulated();
    const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 60 } };
    const params = { textDocument: { uri }, range, context: { diagnostics: [] } };
    const actions = await server.connection.sendRequest<CodeAction[]>('textDocument/codeAction', params);
    const fixed = applyEdits(text, actions.find(({ title }) => title.includes('min_in_sync'))?.edit?.changes?.[uri] ?? []);
    for (const next of [fixed, text, fixed]) {
      await server.write(uri, next);
      await simulated();
    }
    expect(warnings).toEqual([expect.stringMatching(/^The fix breaks availability\(f\) >= 60% in scenario two_down: 100% before, 3\d/)]);
  });

  test('hovers have the simulated values that overrule the solver', { tags: 'release' }, async () => {
    // The product form gives 49 ms.
    await server.write(
      uri,
      `users u { rate: 60/s }\nusers one { count: 1  think: 1ms }\napp_server a { time: 10ms }
flow f { u -> a }\nflow g { one -> a }\nexpect mean(f) < 40ms\n`,
    );
    expect(await server.hover(uri, 3, 5)).toMatch(/mean\W+25ms/);
    await simulated();
    expect(await server.hover(uri, 3, 5)).toMatch(/mean\W+(?:4[7-9]|5[01])[.\d]*ms/);
  });

  test('an overruled pass becomes a problem, and an overruled failure is none', async () => {
    await server.write(uri, STEADY);
    await simulated(contradict);
    expect(await server.hints(uri)).toMatchObject({
      3: '✗ 95%',
      4: '✓ 5%',
    });
    expect(await server.hover(uri, 3, 9)).toContain('overrules the solved 50%');
    expect(server.failures(uri)).toEqual({ 3: 'utilisation(a) is 95%, above 90% (simulated)' });
    const verdicts = [{ verdict: 'fails' }, { verdict: 'holds' }];
    expect((await server.objectives(uri)).objectives).toMatchObject(verdicts);
    const diagram = await server.connection.sendRequest<protocol.DiagramResult>(protocol.DIAGRAM, { uri, view: null });
    expect(diagram.objectives).toMatchObject(verdicts);

    await server.write(uri, STEADY.replace('expect', '// arch-ignore expectation/fails: known\nexpect'));
    expect(server.failures(uri)).toEqual({});
    expect(server.codes(uri)).not.toContain('suppression/unused');
  });

  test('a scenario that holds only by omissions gets warnings, and a hint names the failed requests', async () => {
    const scenario = 'scenario s {\nduration: 90s\nat 5s: pause a for 20s\nexpect errors(default) < 1%\n}\n';
    const lost = 'scenario t {\nduration: 40s\nat 10s: fail a for 20s\nexpect mean(default) < 30ms\n}\n';
    await server.write(uri, QUEUE.replace('cores: 1', 'cores: 1  queue: 4096') + scenario + lost);
    await simulated();
    const warnings = server.diagnostics(uri).filter(({ code }) => String(code).startsWith('expectation/'));
    expect(warnings.map(({ code, range }) => [range.start.line, code])).toEqual([
      [6, 'expectation/no-client-timeout'],
      [11, 'expectation/no-network'],
    ]);
    const params = { textDocument: { uri }, range: warnings[0]?.range, context: { diagnostics: warnings.slice(0, 1) } };
    const actions = await server.connection.sendRequest<CodeAction[]>('textDocument/codeAction', params);
    expect(actions.map(({ title }) => title)).toContain('Add `timeout: 10s` on u -> a');
    expect((await server.hints(uri))[11]).toMatch(/^\? .*, but (49|50|51)% of the requests fail$/);
  });

  describe('a warning of the solver about an omission', () => {
    // M/M/1 has a mean of 20 ms here, so only the short limit has no room for a network.
    const limited = (limit: string): string => `${QUEUE}expect mean(default) < ${limit}\n`;
    const isWarned = (): boolean => server.codes(uri).includes('expectation/no-network');

    test('comes at once in an opened file, and stays during an edit', async () => {
      await server.write(uri, limited('30ms'));
      expect(isWarned()).toBe(true);
      await server.write(uri, limited('31ms'));
      expect(isWarned()).toBe(true);
      await server.write(uri, limited('3s'));
      expect(isWarned()).toBe(false);
    });

    test.each(['a pause', 'the opening of another file'])('delays no keystroke, and comes with %s', async (event) => {
      await show({ uris: [] });
      await server.write(uri, limited('3s'));
      await server.write(uri, limited('30ms'));
      expect(isWarned()).toBe(false);
      if (event === 'a pause') expect(await server.afterPause(uri)).toBeUndefined();
      else await server.write('file:///design/opened.arch', QUEUE);
      await server.settle(uri);
      expect(isWarned()).toBe(true);
    });
  });

  test('verdicts follow their lines, and only the runs that an edit affects are repeated', async () => {
    await server.write(uri, DESIGN);
    await simulated();
    const before = await server.hints(uri);
    await server.write(uri, `// A comment\n${DESIGN.replace('(a) < 10%', '(a)<10%').replace('(10ms)', '( 10ms )')}`);
    expect(await server.hints(uri)).toMatchObject({ 4: before[3], 5: before[4], 9: before[8] });
    expect(Object.keys(server.failures(uri))).toEqual(['5', '9']);
    expect(await simulated()).toBeNull();

    await server.write(uri, DESIGN.replace('for 20s', 'for 21s'));
    expect(await server.hints(uri)).toMatchObject({ 3: before[3], 8: '? pending', 12: before[12] });
    expect(Object.keys(server.failures(uri))).toEqual(['4']);
    expect(await simulated()).toEqual(['dead']);

    await server.write(uri, DESIGN.replace('50/s', '40/s'));
    expect(await server.hints(uri)).toMatchObject({ 3: '≈ 40%, holds', 8: '? pending', 12: '? pending' });
    await server.write(uri, DESIGN);
    expect(await server.hints(uri)).toEqual(before);
    expect(await simulated()).toBeNull();
  });

  test('a design with errors is not simulated, and has no verdicts', async () => {
    await server.write(uri, DESIGN);
    await simulated();
    await server.write(uri, `${DESIGN.replace('50/s', '40/s')}a -> nobody\n`);
    expect(await simulated()).toBeNull();
    expect(server.failures(uri)).toEqual({});
    expect(JSON.stringify(await server.hints(uri))).not.toMatch(/holds|✓|✗|pending/);
  });

  test('a keystroke stops the simulation, and the thread stays until it has been idle', async () => {
    await server.write(uri, STEADY);
    const job = await server.afterPause(uri);
    const { started, killed } = server.threads;
    expect(job?.isCancelled()).toBe(false);
    await server.write(uri, STEADY.replace('50/s', '40/s'));
    expect(job?.run()).toEqual([]);
    expect(await simulated()).toEqual([null]);
    expect((await server.hints(uri))[3]).toMatch(/^✓ (?:39|40)[\d.]*%$/);
    expect(server.threads).toEqual({ started, killed });
    vi.advanceTimersByTime(THREAD_IDLE_TIME);
    expect(server.threads).toEqual({ started, killed: killed + 1 });
  });

  test('the simulation rests while the design is hidden or the window has no focus', async () => {
    await show({ uris: [] });
    await server.write(uri, STEADY);
    expect(await simulated()).toBeNull();
    await show();
    const job = await server.afterPause(uri);
    await show({ isFocused: false });
    await server.settle(uri);
    expect(job?.run()).toEqual([]);
    expect(await simulated()).toBeNull();
    await show();
    expect(await simulated()).toEqual([null]);
  });

  test('the simulation rests during a rehearsal', async () => {
    await show({ isRehearsing: true });
    await server.write(uri, STEADY);
    expect(await simulated()).toBeNull();
    await show();
    expect(await simulated()).toEqual([null]);
  });

  test('an edit of an imported file withdraws the verdicts', async () => {
    const imported = uri.replace('.arch', '-parts.arch');
    await server.write(imported, QUEUE);
    await server.write(uri, `import "${files}-parts.arch"\nexpect utilisation(a) < 90%\n`);
    await simulated();
    server.announced.clear();
    await server.write(imported, QUEUE.replace('50/s', '40/s'));
    expect(server.announced).toContain('workspace/inlayHint/refresh');
    expect((await server.hints(uri))[1]).toBe('≈ 40%, holds');
    expect(await simulated()).toEqual([null]);
  });

  test('a run that is too large says so and offers the full run, whose verdict stays', async () => {
    // The queue is too busy for samples, and the fluid model has no bursts.
    await server.write(
      uri,
      `${QUEUE.replace('50/s', '97/s  arrivals: bursty(scv: 2)')}scenario week {\n  duration: 7d\n  expect availability(default) > 50%\n}\n`,
    );
    await simulated();
    expect((await server.hints(uri))[5]).toMatchObject([
      { value: '? not known · ' },
      { value: 'simulate', command: { arguments: [{ uri, scenario: 'week' }] } },
    ]);
    expect(await server.hover(uri, 5, 12)).toContain('too large for the background');
    await runInFull('week');
    expect((await server.hints(uri))[5]).toBe('✓ 100%');
    expect(await server.hover(uri, 5, 12)).toContain('The full run');
  });

  test('a scenario that stays undecided lets the next one run first', { tags: 'release' }, async () => {
    const scenario = (name: string, limit: string) =>
      `scenario ${name} { duration: 500s  at 0s: fail 50% of a  expect availability(default) > ${limit} }\n`;
    await server.write(uri, QUEUE.replace('50/s', '100/s') + scenario('close', '50%') + scenario('clear', '10%'));
    expect(await simulated()).toEqual(['close', 'clear', 'close']);
  });

  test('a full run wins over a background simulation that ends later', { tags: 'release' }, async () => {
    await server.write(uri, STEADY);
    const job = await server.afterPause(uri);
    await runInFull(null);
    job?.run(contradict);
    expect(await server.hover(uri, 3, 1)).toMatch(/The full run .+seed 7.+ confirms the solved 50%/);
  });

  test('a full run judges a daily curve at its peak', async () => {
    const daily = QUEUE.replace('rate: 50/s', 'rate: 50/s  shape: diurnal(peak: 20:00, ratio: 30)');
    await server.write(uri, `${daily}expect mean(default) < 100ms\nexpect utilisation(a) < 90%\n`);
    await runInFull(null);
    expect((await server.objectives(uri)).objectives).toMatchObject([{ verdict: 'fails' }, { verdict: 'fails', origin: 'confirmed' }]);
  });

  test('a lost thread fails only its running simulation, which is not repeated', async () => {
    await server.write(uri, DESIGN);
    (await server.afterPause(uri))?.crash('dead');
    expect(await simulated()).toEqual([null, 'brief']);
    expect(await server.hover(uri, 8, 3)).toContain('The background simulation failed: out of memory');
    await server.write(uri, `${DESIGN}// A comment\n`);
    expect(await simulated()).toBeNull();
    expect(await status()).toBe('1 expectation fails, 1 holds · 1 scenario is not known, 1 holds');
  });

  test('the settings turn the simulation off, and choose its seed', { tags: 'release' }, async () => {
    await server.write(uri, DESIGN);
    await simulated();
    await server.configure({ background: false });
    expect(await simulated()).toBeNull();
    const hints = await server.hints(uri);
    expect([hints[3], hints[8]]).toEqual(['≈ 50%, holds', undefined]);
    expect(Object.keys(server.failures(uri))).toEqual(['4']);
    await server.configure({ seed: 5 });
    expect(await server.afterPause(uri)).toMatchObject({ seed: 5, scenarios: [null, 'dead', 'brief'] });
  });
});

test('the store drops the verdicts that were used least recently', async () => {
  const architecture = await design(STEADY);
  const version = (limit: number): Architecture => ({
    ...architecture,
    expectations: architecture.expectations.map((each) => ({ ...each, limit })),
  });
  const store = createVerdictStore();
  for (let limit = 0; limit <= STORED_VERSIONS; limit++) {
    store.add(version(limit), null, { expectations: [], simulation: { type: 'background', seed: 1 } });
    store.get(version(0), null);
  }
  expect([0, 1, 2].map((limit) => store.get(version(limit), null) !== null)).toEqual([true, false, true]);
});

test('a plain client has its open designs simulated, until it sends the setting', async () => {
  server = await serverInProcess({});
  uri = 'file:///design/plain.arch';
  await server.write(uri, STEADY);
  expect(await simulated()).toEqual([null]);
  await server.configure({ background: false });
  await server.write(uri, DESIGN);
  expect(await simulated()).toBeNull();
});
