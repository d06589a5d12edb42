import { expect, test, vi } from 'vitest';
import { OUTLINE, type ProgressParams, type SimulatedDesign, type SimulateParams } from '../../../src/protocol/designs.js';
import { ResultsClient, type ResultsHost } from '../../../src/ui/controllers/results-client.js';
import type { Services } from '../../../src/ui/controllers/services.js';
import { DEFAULT_SETTINGS, SimulationClient } from '../../../src/ui/controllers/simulation-client.js';

const ANSWER = {
  design: { hash: 'first', components: [], values: [], parts: [] },
  results: { architecture: 'a', scenario: 's', expectations: [], timeline: null, quick: { fullSeconds: 60 } },
} as unknown as SimulatedDesign;

/** The clients of a window after a run with seed 7. The user stops it after the stage `stopsAfter`. */
async function simulated(stopsAfter?: 'charts' | 'verdicts') {
  const requests: SimulateParams[] = [];
  let listener: (progress: ProgressParams) => void;
  const connection = {
    request: (method: string, params: SimulateParams) => {
      if (method === OUTLINE) return Promise.resolve({ errors: 0, scenarios: [], flows: [] });
      requests.push(params);
      for (const stage of ['charts', 'verdicts'] as const) {
        listener({ run: params.run, ratio: 0, early: { stage, ...ANSWER } });
        if (stage === stopsAfter) page.receive({ type: 'stop' });
      }
      return Promise.resolve({ ok: true, ...ANSWER });
    },
    onProgress: (own: typeof listener) => {
      listener = own;
      return { dispose: vi.fn() };
    },
  };
  const services = { connection } as unknown as Services;
  const [post, showPlayback] = [vi.fn<ResultsHost['post']>(), vi.fn()];
  const page = new ResultsClient(services, { isOpen: () => false, open: vi.fn(), post, handle: vi.fn() });
  await new SimulationClient(services, page, {
    diagrams: { showPlayback, showComparison: vi.fn() },
    open: () => Promise.resolve(DEFAULT_SETTINGS),
    refuse: vi.fn(),
    withProgress: (_title, _cancel, task) => task(vi.fn()),
    finished: vi.fn(),
  }).run('file:///a.arch', { scenario: 's', seed: 7 });
  return { page, requests, showPlayback, posted: post.mock.calls.map(([{ type }]) => type) };
}

test('the stages of an answer are one run, whose replay starts once', async () => {
  const { page, posted, showPlayback } = await simulated();
  expect(posted).toEqual(['running', 'preview', 'run', 'running', 'run']);
  expect(page.runs.map(({ number, isEarly }) => [number, isEarly])).toEqual([[1, undefined]]);
  expect(showPlayback).toHaveBeenCalledOnce();
});

test('a stop keeps verdicts, and drops preliminary charts', async () => {
  expect((await simulated('verdicts')).page.runs).toMatchObject([{ isEarly: true }]);
  expect((await simulated('charts')).page.runs).toEqual([]);
});

test('the full run has the settings of its quick answer, and the next run is quick again', async () => {
  const { page, requests } = await simulated();
  page.receive({ type: 'full' });
  await expect.poll(() => page.runs.length).toBe(2);
  page.receive({ type: 'again' });
  await expect.poll(() => requests).toMatchObject([true, false, true].map((quick) => ({ quick, seed: 7, scenario: 's' })));
});
