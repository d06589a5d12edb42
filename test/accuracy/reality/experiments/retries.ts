import type { Experiment } from '../harness/experiment.js';
import { flowMetrics } from '../harness/flow-metrics.js';
import { get } from '../harness/http.js';
import { load, type LoadRun } from '../harness/load.js';
import { slow, startBackend } from '../programs/backend.js';

const retrying = (name: string, retries: number, dropsCancelled: boolean): Experiment<LoadRun> => ({
  name,
  software: [],
  repetitions: 6,
  async setUp(lab) {
    const backend = await startBackend(lab, { time: 0.1, workers: 4, dropsCancelled });
    async function send(): Promise<boolean> {
      for (let attempt = 0; attempt <= retries; attempt++) if (await get(backend.port, { timeout: 1 })) return true;
      return false;
    }
    return async () => {
      const faults = { 10: () => slow(backend, 3), 20: () => slow(backend, 1) };
      const run = await load(lab, { seconds: 80, flows: { get: { rate: 28, send } }, faults });
      // The next run must not inherit the queue of a retry storm.
      await backend.restart();
      return run;
    };
  },
  metrics: flowMetrics('get', 'errors'),
});

/** Clients with a timeout call a service that is slow for 10 s. */
export const RETRIES: readonly Experiment<LoadRun>[] = [
  retrying('node-timeout', 0, false),
  retrying('node-timeout-cancel', 0, true),
  retrying('node-retries', 3, false),
  retrying('node-retries-cancel', 3, true),
];
