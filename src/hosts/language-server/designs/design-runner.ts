import { pauseUnlessCancelled } from '../../../platform/workers/cancellation.js';
import type { Port } from '../../../platform/workers/thread.js';
import type { AnalysisJob, AnalysisReply } from './analysis-cache.js';
import { analyse, analyseEarly } from './analysis.js';
import { deltaDecoder } from './architecture-delta.js';

/** Solves and checks large architectures. It replies twice to each job: first with the findings that need no metrics, then with everything. */
export function serveAnalyses(port: Port): void {
  const decode = deltaDecoder();
  const reply = (message: AnalysisReply): void => {
    port.post(message);
  };
  port.listen(({ delta, cancelled, pause }: AnalysisJob) => {
    const log: string[] = [];
    const addToLog = (message: string): void => void log.push(message);
    const architecture = decode(delta);
    reply({ early: analyseEarly(architecture, addToLog) });
    // A newer architecture ends the pause.
    pauseUnlessCancelled(cancelled, pause);
    const analysis = analyse(architecture, addToLog, () => Atomics.load(cancelled, 0) !== 0);
    reply({ ...(analysis ?? { results: null, findings: [] }), cancelled: analysis === null, log });
  });
}
