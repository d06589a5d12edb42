// A language server in the process of the test, whose background thread works when the test tells it to.
import { PassThrough } from 'node:stream';
import { beforeAll, vi } from 'vitest';
import {
  createConnection,
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
  type CodeAction,
  type CodeLens,
  type ConfigurationParams,
  type Diagnostic,
  type Hover,
  type InitializeResult,
  type InlayHint,
  type PublishDiagnosticsParams,
} from 'vscode-languageserver/node';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import type { Fix } from '../../../src/model/index.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import type { CapacityRow } from '../../../src/catalogue/contracts/capacity/capacity-row.js';
import { runObstacleJob, type ObstacleAnswer, type ObstacleJob } from '../../../src/hosts/language-server/obstacles/obstacle-job.js';
import type { Repair } from '../../../src/protocol/repairs.js';
import { runCapacityJob, type CapacityJob } from '../../../src/hosts/language-server/capacity/table-job.js';
import { evaluate, type Evaluation, type EvaluationJob } from '../../../src/features/what-if/evaluation.js';
import { createAnalysisCache, type AnalysisJob, type AnalysisReply } from '../../../src/hosts/language-server/designs/analysis-cache.js';
import { serveAnalyses } from '../../../src/hosts/language-server/designs/design-runner.js';
import { localThread } from '../../../src/platform/workers/local-thread.js';
import { OBJECTIVES, VERDICTS_CHANGED, type ObjectivesResult } from '../../../src/protocol/confirmation.js';
import {
  confirmationRunner,
  type ConfirmationJob,
  type ConfirmationProgress,
} from '../../../src/hosts/language-server/confirmation/job.js';
import { PAUSE } from '../../../src/hosts/language-server/confirmation/scheduler.js';
import { nodeFiles } from '../../../src/hosts/language-server/files/node-files.js';
import { nodeHistory } from '../../../src/hosts/language-server/review/node-history.js';
import type { ServerHost } from '../../../src/hosts/language-server/server-host.js';
import { startServer } from '../../../src/hosts/language-server/server.js';
import { runSuggestionJob, type Found, type SuggestionJob } from '../../../src/hosts/language-server/optimize/suggestion-job.js';
import type { SimulationJob } from '../../../src/platform/workers/simulation.js';
import type { Thread } from '../../../src/platform/workers/thread.js';
import { WorkerPool, type Reply } from '../../../src/platform/workers/worker-pool.js';
import { runExport, type ExportJob } from '../../../src/hosts/language-server/simulation/export-job.js';
import { DESIGN, type ExportResult } from '../../../src/protocol/designs.js';
import type { TrialResult } from '../../../src/protocol/list.js';
import { runTrialJob, type TrialJob } from '../../../src/hosts/language-server/list/trial-job.js';
import { untilShutdown } from '../../../src/hosts/language-server/shutdown.js';
import { RICH_FORMATS } from './formats.js';

const SIZE = { limit: 1, idle: 1 };

/** A job that the background thread has received. */
export interface HeldJob {
  readonly scenarios: readonly (string | null)[];
  readonly seed: number;
  isCancelled(): boolean;
  /** Runs the job, and returns its simulations in their order. `change` replaces each message before the server gets it. */
  run(change?: (progress: ConfirmationProgress) => ConfirmationProgress): (string | null)[];
  /** Ends the thread during a simulation. */
  crash(scenario: string | null): void;
}

/** Stops the timers of the servers of a file or a `describe`, so that a pause passes only when a test says so. Call this before other hooks. */
export function useFakeTimers(): void {
  beforeAll(() => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    return () => void vi.useRealTimers();
  });
}

function noThread(): never {
  throw new Error('This test needs no such thread');
}

function simulationThread(): Thread<SimulationJob, Reply<never, RunResults>> {
  let reply: (message: Reply<never, RunResults>) => void = noThread;
  return {
    post: ({ architecture, settings }) => {
      reply({ result: simulateArchitecture(architecture, settings) });
    },
    onReply: (listener) => (reply = listener),
    onLost: () => undefined,
    kill: () => undefined,
  };
}

function whatIfThread(): Thread<EvaluationJob, Reply<never, Evaluation>> {
  let reply: (message: Reply<never, Evaluation>) => void = noThread;
  return {
    post: (job) => void evaluate(job, { read: () => undefined, list: () => [] }).then((result) => reply({ result })),
    onReply: (listener) => (reply = listener),
    onLost: () => undefined,
    kill: () => undefined,
  };
}

function trialThread(): Thread<TrialJob, Reply<never, TrialResult>> {
  let reply: (message: Reply<never, TrialResult>) => void = noThread;
  const simulate = ({ architecture, settings }: SimulationJob) => Promise.resolve(simulateArchitecture(architecture, settings));
  return {
    post: (job) => void runTrialJob(job, { read: () => undefined, list: () => [] }, simulate).then((result) => reply({ result })),
    onReply: (listener) => (reply = listener),
    onLost: () => undefined,
    kill: () => undefined,
  };
}

/** `initialize` has the parameters of the client that differ from those of a plain one. `budget` limits the background simulation. */
export async function serverInProcess(
  initialize: object,
  budget?: Parameters<typeof confirmationRunner>[0],
  options: ServerHost['options'] = noThread,
) {
  const jobs: HeldJob[] = [];
  const threads = { started: 0, killed: 0 };
  const backgroundThread = (): Thread<ConfirmationJob, Reply<ConfirmationProgress, null>> => {
    const runner = confirmationRunner(budget);
    let reply: (message: Reply<ConfirmationProgress, null>) => void = noThread;
    let lose: (reason: string) => void = noThread;
    threads.started++;
    return {
      post: (job) =>
        jobs.push({
          ...job,
          isCancelled: () => job.cancelled[0] !== 0,
          run: (change = (progress) => progress) => {
            const started: (string | null)[] = [];
            runner(job, (progress) => {
              if (progress.type === 'started') started.push(progress.scenario);
              reply({ progress: change(progress) });
            });
            reply({ result: null });
            return started;
          },
          crash: (scenario) => {
            reply({ progress: { type: 'started', scenario } });
            lose('out of memory');
          },
        }),
      onReply: (listener) => (reply = listener),
      onLost: (listener) => (lose = listener),
      kill: () => void threads.killed++,
    };
  };

  /** The jobs of the design thread that wait for `releaseAnalyses`. Null while it works by itself. */
  let held: (() => void)[] | null = null;
  const designThread = (): Thread<AnalysisJob, AnalysisReply> => {
    const thread = localThread<AnalysisJob, AnalysisReply>(serveAnalyses);
    return { ...thread, post: (job) => (held ? void held.push(() => thread.post(job)) : thread.post(job)) };
  };

  const searches: SuggestionJob[] = [];
  const suggestionThread = (): Thread<SuggestionJob, Reply<Found, readonly Fix[]>> => {
    let reply: (message: Reply<Found, readonly Fix[]>) => void = noThread;
    return {
      post: (job) => {
        searches.push(job);
        void runSuggestionJob(job, { read: () => undefined, list: () => [] }, (progress) => {
          reply({ progress });
        }).then((result) => {
          reply({ result });
        });
      },
      onReply: (listener) => (reply = listener),
      onLost: () => undefined,
      kill: () => undefined,
    };
  };

  const capacityJobs: CapacityJob[] = [];
  const capacityThread = (): Thread<CapacityJob, Reply<never, readonly CapacityRow[] | null>> => {
    let reply: (message: Reply<never, readonly CapacityRow[] | null>) => void = noThread;
    return {
      post: (job) => {
        capacityJobs.push(job);
        void runCapacityJob(job, { read: () => undefined, list: () => [] }).then((result) => reply({ result }));
      },
      onReply: (listener) => (reply = listener),
      onLost: () => undefined,
      kill: () => undefined,
    };
  };

  const obstacleJobs: ObstacleJob[] = [];
  const obstacleThread = (): Thread<ObstacleJob, Reply<readonly Repair[], ObstacleAnswer>> => {
    let reply: (message: Reply<readonly Repair[], ObstacleAnswer>) => void = noThread;
    return {
      post: (job) => {
        obstacleJobs.push(job);
        void runObstacleJob(job, { read: () => undefined, list: () => [] }, (progress) => reply({ progress })).then((result) =>
          reply({ result }),
        );
      },
      onReply: (listener) => (reply = listener),
      onLost: () => undefined,
      kill: () => undefined,
    };
  };

  const exportThread = (): Thread<ExportJob, Reply<never, ExportResult>> => {
    let reply: (message: Reply<never, ExportResult>) => void = noThread;
    return {
      post: (job) =>
        void setImmediate(() => {
          void runExport(job, () => undefined).then((result) => {
            reply({ result });
          });
        }),
      onReply: (listener) => (reply = listener),
      onLost: () => undefined,
      kill: () => undefined,
    };
  };

  const [up, down] = [new PassThrough(), new PassThrough()];
  const served = untilShutdown((options) => createConnection(new StreamMessageReader(up), new StreamMessageWriter(down), options));
  startServer(served, {
    files: nodeFiles,
    analysisCache: (log) => createAnalysisCache(designThread, log),
    confirmations: () => new WorkerPool(backgroundThread, SIZE),
    simulations: new WorkerPool(simulationThread, SIZE),
    reports: new WorkerPool(noThread, SIZE),
    exports: new WorkerPool(exportThread, SIZE),
    searches: new WorkerPool(noThread, SIZE),
    riskFixes: new WorkerPool(noThread, SIZE),
    suggestions: new WorkerPool(suggestionThread, SIZE),
    trials: new WorkerPool(trialThread, SIZE),
    obstacles: new WorkerPool(obstacleThread, SIZE),
    whatIfs: () => new WorkerPool(whatIfThread, SIZE),
    capacities: () => new WorkerPool(capacityThread, SIZE),
    options,
    comparisons: { history: nodeHistory, createPool: noThread },
  });

  const connection = createProtocolConnection(new StreamMessageReader(down), new StreamMessageWriter(up));
  const diagnostics = new Map<string, Diagnostic[]>();
  /** The methods with which the server has announced new verdicts. */
  const announced = new Set<string>();
  let simulation: object = {};
  connection.onNotification('textDocument/publishDiagnostics', (params: PublishDiagnosticsParams) => {
    diagnostics.set(params.uri, params.diagnostics);
  });
  connection.onNotification(VERDICTS_CHANGED, () => void announced.add(VERDICTS_CHANGED));
  for (const method of ['workspace/inlayHint/refresh', 'workspace/codeLens/refresh'])
    connection.onRequest(method, () => void announced.add(method));
  connection.onRequest('client/registerCapability', () => null);
  connection.onRequest('workspace/configuration', ({ items }: ConfigurationParams) =>
    items.map(({ section }) => (section === 'arch.simulation' ? simulation : null)),
  );
  connection.listen();
  const capabilities = { textDocument: RICH_FORMATS, ...(initialize as { capabilities?: object }).capabilities };
  const offered = await connection.sendRequest<InitializeResult>('initialize', {
    processId: null,
    rootUri: null,
    ...initialize,
    capabilities,
  });
  await connection.sendNotification('initialized', {});

  const objectives = (uri: string): Promise<ObjectivesResult> => connection.sendRequest(OBJECTIVES, { uri });
  /** Waits for the consequences of all earlier messages. The longest one has three round trips. */
  const settle = async (uri: string): Promise<void> => {
    for (let trip = 0; trip < 4; trip++) await objectives(uri);
  };
  let version = 0;
  const open = new Set<string>();
  const send = async (uri: string, text: string): Promise<void> => {
    const textDocument = { uri, version: ++version };
    await (open.has(uri)
      ? connection.sendNotification('textDocument/didChange', { textDocument, contentChanges: [{ text }] })
      : connection.sendNotification('textDocument/didOpen', { textDocument: { ...textDocument, languageId: 'arch', text } }));
    open.add(uri);
  };
  return {
    connection,
    offered: offered.capabilities,
    jobs,
    searches,
    capacityJobs,
    obstacleJobs,
    threads,
    announced,
    objectives,
    settle,
    /** Lets the pause after an edit pass, and returns the job that the background thread has received. It needs `useFakeTimers`. */
    afterPause: async (uri: string): Promise<HeldJob | undefined> => {
      await settle(uri);
      vi.advanceTimersByTime(PAUSE);
      await settle(uri);
      return jobs.shift();
    },
    configure: (settings: object) => {
      simulation = settings;
      return connection.sendNotification('workspace/didChangeConfiguration', { settings: { arch: { simulation } } });
    },
    /** Opens a document, or replaces its text, and waits for its findings. */
    write: async (uri: string, text: string) => {
      await send(uri, text);
      await settle(uri);
    },
    /** The same, but it stops the design thread, and waits only for the diagnostics of the text. */
    writeUnanalysed: async (uri: string, text: string) => {
      held ??= [];
      await send(uri, text);
      for (let trip = 0; trip < 4; trip++) await connection.sendRequest(DESIGN, { uri });
    },
    releaseAnalyses: () => {
      const posts = held ?? [];
      held = null;
      for (const post of posts) post();
    },
    /** The messages about failing expectations, by line. */
    failures: (uri: string) =>
      Object.fromEntries(
        (diagnostics.get(uri) ?? [])
          .filter(({ code }) => code === 'expectation/fails')
          .map(({ range, message }) => [range.start.line, message]),
      ),
    diagnostics: (uri: string) => diagnostics.get(uri) ?? [],
    actions: (uri: string, diagnostic: Diagnostic) =>
      connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
        textDocument: { uri },
        range: diagnostic.range,
        context: { diagnostics: [diagnostic] },
      }),
    codes: (uri: string) => (diagnostics.get(uri) ?? []).map(({ code }) => code),
    /** The labels of the inlay hints, by line. */
    hints: async (uri: string) => {
      const range = { start: { line: 0, character: 0 }, end: { line: 1000, character: 0 } };
      const hints = await connection.sendRequest<InlayHint[]>('textDocument/inlayHint', { textDocument: { uri }, range });
      return Object.fromEntries(hints.map(({ position, label }) => [position.line, label]));
    },
    lenses: async (uri: string) =>
      (await connection.sendRequest<CodeLens[]>('textDocument/codeLens', { textDocument: { uri } })).map(({ command }) => command?.title),
    hover: async (uri: string, line: number, character: number) => {
      const { contents } = await connection.sendRequest<Hover>('textDocument/hover', {
        textDocument: { uri },
        position: { line, character },
      });
      return (contents as { value: string }).value;
    },
  };
}
