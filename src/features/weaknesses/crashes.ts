// The harm of processes that are killed, or that cannot start.
import { viewAt } from '../../catalogue/contracts/view.js';
import type { Flow } from '../../model/index.js';
import type { CrashCause } from '../../queueing/network/index.js';
import { reaches } from './exposure.js';
import { recoversWithin, type Harm } from './harm.js';
import { eventsIn, outageIn, type Observation } from './observation.js';
import type { Mechanism } from './weakness.js';
import { exposureOf } from '../../catalogue/contracts/call-need.js';

export const CRASH_MECHANISMS: Readonly<Record<CrashCause, Mechanism>> = {
  memory: 'out-of-memory',
  liveness: 'liveness-restarts',
  startup: 'startup-dependency',
  poison: 'poison-message',
};

/** Seconds by which crashes must prolong an outage. */
const PROLONGED = 10;

/** The crashes that prolong an outage, or that extend it to a flow which does not need the faulty part. */
export function crashesOf(flow: Flow, { run, probe }: Observation): Harm[] {
  const { fault, target } = probe.trigger.events[0];
  const seconds = probe.end - probe.at;
  const isBystander = (fault === 'fail' || fault === 'pause') && target.part === null && exposureOf(flow, target.component) === 0;
  const witness = recoversWithin(flow, isBystander && !reaches(flow, target.component) ? 0.8 * seconds : seconds + PROLONGED);
  // A remedy still needs time for the backlog of the fault.
  const outage = Math.min(outageIn(run, flow.name), probe.duration - probe.at);
  const halfway = witness.limit > seconds ? recoversWithin(flow, (witness.limit + outage) / 2) : witness;
  // A restart prolongs an outage by itself.
  if (outageIn(run, flow.name) <= witness.limit || fault === 'restart') return [];
  return eventsIn(run).flatMap((event): Harm[] => {
    if (event.type !== 'crashed' || !reaches(flow, event.component)) return [];
    const { cause, component } = event;
    // A probe is there to kill a process that hangs.
    const isMeant = cause === 'liveness' && component === target.component && fault === 'pause';
    if (isMeant || (cause === 'startup' && !isBystander)) return [];
    return [{ mechanism: CRASH_MECHANISMS[cause], component, flows: [flow.name], witnesses: [halfway] }];
  });
}

/** Names the crashes through which a fault spreads. A probe that only waits behind the hanging calls is not their cause. */
export function withCrashCause(harm: Harm, { run, stage }: Observation): Harm {
  const { mechanism, component, source = '', flows, witnesses } = harm;
  const crash = eventsIn(run).find((event) => event.type === 'crashed' && event.component === component);
  if (mechanism !== 'spread' || crash?.type !== 'crashed') return harm;
  const probed = viewAt(stage.architecture, component, 'app_server')?.liveness?.calls ?? [];
  return crash.cause === 'liveness' && !probed.includes(source)
    ? harm
    : { mechanism: CRASH_MECHANISMS[crash.cause], component, flows, witnesses };
}
