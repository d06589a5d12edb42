// Translates the expectations with `in any` into the windows that slide over a simulation. Expectations with the same length and period
// share one.
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';
import type { Expectation, Scenario } from '../../../model/index.js';
import type { SlidingWindow } from '../../../queueing/network/index.js';

export function slidingWindowsOf(scenario: Scenario | null, { architecture, network }: CompiledDesign): SlidingWindow[] {
  const windowed = (scenario ?? architecture).expectations.filter(({ window }) => window !== undefined);
  const hasBursts = network.sources.some(({ load }) => load.type === 'open' && load.arrivals.type === 'trace');
  const isTimed = scenario !== null && (scenario.properties.duration !== undefined || hasBursts);
  return [...Map.groupBy(windowed, ({ window, period }) => JSON.stringify([window, period])).values()].map((same) => {
    const { window: seconds = 0, period = { from: 0, until: null } } = same[0] ?? {};
    const timed = same.filter(({ metric }) => /^(?:mean|p\d+)$/.test(metric));
    const isNamed = (flow: string): boolean => timed.some(({ subject, subjectKind }) => subjectKind === 'flow' && subject === flow);
    const flows = architecture.flows.flatMap(({ name }, index) => (isNamed(name) ? index : []));
    return { ...period, seconds, isTimed, latencies: { flows, components: timed.some(({ subjectKind }) => subjectKind !== 'flow') } };
  });
}

export function isWindowOf({ window, period }: Expectation, { seconds, from, until }: SlidingWindow): boolean {
  return window === seconds && from === (period?.from ?? 0) && until === (period?.until ?? null);
}
