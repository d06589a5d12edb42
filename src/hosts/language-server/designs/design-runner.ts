import { pauseUnlessCancelled } from '../../../platform/workers/cancellation.js';
import type { Port } from '../../../platform/workers/thread.js';
import type { AnalysisJob, AnalysisReply } from './analysis-cache.js';
import { analyse, analyseEarly, type Analysis } from './analysis.js';
import { deltaDecoder } from '../../../platform/workers/architecture-delta.js';
import { resultsDelta } from './results-delta.js';
import { LastAnalysis } from './rewording.js';

/** Solves and checks large architectures. It replies twice to each job: first with the findings that need no metrics, then with everything. */
export function serveAnalyses(port: Port): void {
  const decode = deltaDecoder();
  let sent: Analysis['results'] = null;
  const lastEarly = new LastAnalysis<Analysis['findings']>();
  const lastComplete = new LastAnalysis<Analysis | null>();
  /** True when the last job was cancelled by the next edit. */
  let isTyping = false;
  const reply = (message: AnalysisReply): void => {
    port.post(message);
  };
  port.listen(({ delta, cancelled, pause }: AnalysisJob) => {
    const solvesAt = performance.now() + pause;
    const log: string[] = [];
    const addToLog = (message: string): void => void log.push(message);
    const architecture = decode(delta);
    const isCancelled = (): boolean => Atomics.load(cancelled, 0) !== 0;
    // A newer architecture ends a pause. Of a series of keystrokes, only the first and the last are checked.
    if (isTyping) pauseUnlessCancelled(cancelled, pause);
    if (!isCancelled()) reply({ early: lastEarly.of(architecture, () => analyseEarly(architecture, addToLog)) });
    pauseUnlessCancelled(cancelled, solvesAt - performance.now());
    const analysis = isCancelled() ? null : lastComplete.of(architecture, () => analyse(architecture, addToLog, isCancelled));
    isTyping = analysis === null;
    const { results = null, findings = [] } = analysis ?? {};
    reply({ results: results && resultsDelta(results, sent), findings, cancelled: analysis === null, log });
    sent = results ?? sent;
  });
}
