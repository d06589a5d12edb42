// Records the traffic between components over time in one simulated run. After each time step it reads the cumulative counters of the event
// loop (the kernel), and stores their increases. A site is the place of a call in the design's text, and the network says which sites form
// a group. An owner is a component.
import { sum } from '../../../base/index.js';
import type { ReplicationEngine } from '../engine.js';
import { FAILED_TRIES, CALL_TRIES } from '../kernel/calls.js';
import { ANSWERED, FAILED, ANSWER_SECONDS, TIMEOUT_SECONDS } from '../kernel/call-totals.js';
import type { SimulationModel } from '../program/model.js';
import { REQUEST_FAILURE_CAUSES, type TrafficTimeline } from '../../network/index.js';

const TIMEOUTS = FAILED + REQUEST_FAILURE_CAUSES.indexOf('timeout');

interface Counter {
  readonly read: (kernel: ReplicationEngine) => number;
  readonly series: number[];
  total: number;
}

/** The tries of a group of sites. */
type Tries = Record<'tries' | 'failures' | 'answers', number[]>;

/** The answers of an owner, and the groups that call it. */
interface Callee {
  readonly answers: readonly number[];
  readonly groups: readonly Tries[];
}

/** Records the calls of each group of sites and the latency of each owner at the end of each step. It only reads the kernel. */
export class TrafficRecorder {
  readonly course: TrafficTimeline;
  private readonly counters: Counter[] = [];
  /** The counters that the kernel resets after the warm-up. */
  private readonly restarted: readonly Counter[];
  private readonly callees: readonly Callee[];

  constructor({ network, code }: SimulationModel, groups: readonly number[]) {
    const owners = network.owners.map((_, owner) => {
      const row = network.flows.length + owner;
      return {
        waits: this.count((kernel) => kernel.outcome(row, ANSWERED) + kernel.outcome(row, TIMEOUTS)),
        seconds: this.count((kernel) => kernel.outcome(row, ANSWER_SECONDS) + kernel.outcome(row, TIMEOUT_SECONDS)),
      };
    });
    const answers = network.owners.map((_, owner) => this.count((kernel) => kernel.outcome(network.flows.length + owner, ANSWERED)));
    this.restarted = [...this.counters];
    const members = Array.from({ length: groups.reduce((most, group) => Math.max(most, group + 1), 0) }, (): number[] => []);
    code.calls.steps.forEach(({ site }, call) => members[groups[site ?? -1] ?? -1]?.push(call));
    const calls = members.map((own): Tries => {
      const of = (column: number): number[] => this.count((kernel) => own.reduce((sum, call) => sum + kernel.tries(call, column), 0));
      return { tries: of(CALL_TRIES), failures: of(FAILED_TRIES), answers: [] };
    });
    const byOwner = Map.groupBy([...calls.entries()], ([group]) => code.calls.owner[members[group]?.[0] ?? -1] ?? -1);
    this.callees = [...byOwner].map(([owner, own]) => ({ answers: answers[owner] ?? [], groups: own.map(([, tries]) => tries) }));
    this.course = { owners, calls };
  }

  record(kernel: ReplicationEngine): void {
    for (const counter of this.counters) {
      const total = counter.read(kernel);
      counter.series.push(total - counter.total);
      counter.total = total;
    }
    for (const callee of this.callees) divideAnswers(callee);
  }

  /** Preserves the counts of the current step. The kernel restarts afterwards. */
  beforeRestart(kernel: ReplicationEngine): void {
    for (const counter of this.restarted) counter.total -= counter.read(kernel);
  }

  private count(read: Counter['read']): number[] {
    const series: number[] = [];
    this.counters.push({ read, series, total: 0 });
    return series;
  }
}

/**
 * The kernel counts answers only by owner. This divides those of the latest step among its groups, in proportion to their tries that did
 * not fail.
 */
function divideAnswers({ answers, groups }: Callee): void {
  const passed = groups.map(({ tries, failures }) => Math.max(0, (tries.at(-1) ?? 0) - (failures.at(-1) ?? 0)));
  const all = sum(passed);
  groups.forEach((group, index) => group.answers.push((answers.at(-1) ?? 0) * (all > 0 ? (passed[index] ?? 0) / all : 1 / groups.length)));
}
