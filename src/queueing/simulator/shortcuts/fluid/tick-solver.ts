// Runs the main loop of the fluid model, a simulation that computes request rates and backlogs in short time steps (ticks).
//
// Each tick solves two nested fixed points. The inner one carries the rates through the flows until every queue has the inflow that those
// before it let pass. The outer one adjusts the time for which requests hold threads, connections and consumers (holders), because that
// time limits the rates and depends on the waits. The recorded rates later decide how many probes, which are sampled requests, measure the
// latency.
import { sumBy } from '../../../../base/index.js';
import { scheduleFluidFaults } from './faults.js';
import type { PartWithPlaces } from './holding-time.js';
import type { FluidPart } from './context.js';
import type { FluidSystem } from './system.js';

/** Most rounds of a tick: for the holding times, and within each for the rates behind full queues. */
const MAX_ROUNDS = { holding: 80, rates: 12 };
/** Change of the rates, as a ratio, that needs no further round. */
const RATE_TOLERANCE = 1e-4;
/** Factor on the probes while some requests fail and others do not. Nearly all noise of an availability comes from these ticks. */
const PARTIAL_FAILURE_PROBE_FACTOR = 4;

export class FluidTickSolver {
  /** By tick and flow: requests per second. */
  readonly rates: (readonly number[])[] = [];
  /** By tick: its relative number of probes. */
  readonly attention: number[] = [];
  private readonly holders: readonly PartWithPlaces[];
  private readonly queues: readonly FluidPart[];
  private readonly prepared: readonly { prepare(): void }[];
  private readonly reviewed: readonly { review(): void }[];

  constructor(readonly system: FluidSystem) {
    this.holders = [...system.pools, ...system.groups.flat(), ...system.sources];
    this.queues = system.run.parts.filter((part) => 'settle' in part);
    this.prepared = [...system.routers, ...system.pools, ...system.deliveries];
    this.reviewed = [...system.forks, ...system.calls, ...system.deliveries];
    scheduleFluidFaults(system);
  }

  get isComplete(): boolean {
    const { end, horizon } = this.system.run.clock;
    return end >= horizon;
  }

  tick(): void {
    const { run } = this.system;
    run.clock.begin();
    // `prepare` updates the routing, and `assess` computes the mean time and the success of each step.
    for (const part of this.prepared) part.prepare();
    this.assess();
    let rates = this.balance();
    for (let round = 0; ; round++) {
      const moving = this.holders.filter((holder) => holder.adjust());
      if (moving.length === 0) break;
      rates = this.balance();
      if (round < MAX_ROUNDS.holding) continue;
      // The search has not converged. If that lasts, `doubt` marks the component's results as unknown.
      for (const holder of moving) run.doubt(holder, holder.owner, 'the unstable load');
      break;
    }
    this.rates.push(rates);
    this.attention.push(this.system.flows.some(({ success }) => success > 0.02 && success < 0.98) ? PARTIAL_FAILURE_PROBE_FACTOR : 1);
    // `commit` records the tick. `review` measures facts that the means do not give, such as the ratio of timeouts.
    for (const part of run.parts) part.commit();
    for (const step of this.reviewed) step.review();
    if (this.isComplete) this.checkConnections();
  }

  private assess(): void {
    for (const flow of this.system.flows) flow.assess();
  }

  /** Carries the load through the flows until each queue has the rate that those before it let pass. Returns the rates of the flows. */
  private balance(): number[] {
    const { flows, sources, run, steps } = this.system;
    const rates = flows.map(() => 0);
    for (const { settings, rate } of sources) for (const { flow, share } of settings.mix) rates[flow] = (rates[flow] ?? 0) + share * rate;
    for (let round = 0; round < MAX_ROUNDS.rates; round++) {
      flows.forEach((flow, index) => flow.carry(rates[index] ?? 0));
      const change = sumBy(this.queues, (queue) => queue.settle?.() ?? 0);
      this.assess();
      run.work += 2 * steps;
      if (change < RATE_TOLERANCE) break;
    }
    return rates;
  }

  private checkConnections(): void {
    for (const pools of Map.groupBy(this.system.pools, ({ settings }) => settings.kept?.database).values()) {
      const kept = pools[0]?.settings.kept;
      if (kept && sumBy(pools, ({ opened }) => opened) > kept.limit) this.system.run.omit(kept.database, 'the connection limit');
    }
  }
}
