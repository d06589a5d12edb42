import type { FlowCount } from './report.js';

/** The requests that have ended since the last report. */
export class Tally {
  private readonly flows = new Map<string, { failed: number; latencies: number[] }>();

  count(flow: string, hasSucceeded: boolean, seconds: number): void {
    const counts = this.flows.get(flow) ?? { failed: 0, latencies: [] };
    this.flows.set(flow, counts);
    if (hasSucceeded) counts.latencies.push(seconds);
    else counts.failed++;
  }

  take(): FlowCount[] {
    const all = [...this.flows].map(([flow, counts]) => ({ flow, ...counts, succeeded: counts.latencies.length }));
    this.flows.clear();
    return all;
  }
}
