import type { LocalProcess, LocalProgram } from '../../export/targets/compose/local/processes.js';
import type { Action, Setup } from '../plan.js';
import type { Period, PlayedTiming, Tap, Timing } from './tap.js';

/** Every other program speaks HTTP. */
const PROTOCOLS: Readonly<Partial<Record<LocalProgram, Tap['protocol']>>> = { postgres: 'postgres', redis: 'redis', rabbitmq: 'amqp' };

/**
 * Puts taps around each replica of a user's command. Its variables get the ports of taps in place of those of its callees. A server moves
 * to a new port, and a tap takes the one that its callers know. A stand-in gets a tap only for the time of a real store.
 */
export function withTaps(
  { timings, ...setup }: Setup & { readonly timings: readonly Timing[] },
  actions: readonly Action[],
): Setup & { readonly taps: readonly Tap[] } {
  const { roles, system } = setup;
  const all = system.stages.flat();
  const taps: Tap[] = [];
  let lastPort = Math.max(0, ...all.flatMap(({ ports }) => ports));
  const timingOf = (process: string): PlayedTiming | undefined => {
    const timing = timings.find(({ id }) => roles.some((role) => role.component === id && role.processes.includes(process)));
    return timing && { ...timing, slowdowns: slowdownsOf(timing.id, actions), pauses: periodsOf(process, 'pause', actions) };
  };

  const outgoing = ({ name: process, program }: LocalProcess, component: string, target: number): number => {
    const known = taps.find((tap) => tap.process === process && tap.target === target);
    if (known) return known.port;
    const server = all.find(({ ports }) => ports[0] === target);
    const callees = roles.filter((role) => role.port === target || role.processes.includes(server?.name ?? ''));
    // The tap in front of a provider's command has its timing.
    const timing = server?.program ? timingOf(server.name) : undefined;
    if (callees.length === 0 || (program !== null && !timing)) return target;
    const protocol = PROTOCOLS[server?.program ?? 'stand-in'] ?? 'http';
    taps.push({ component, process, callees: callees.map((role) => role.component), protocol, port: ++lastPort, target, timing });
    return lastPort;
  };

  const tapped = (replica: LocalProcess): LocalProcess => {
    const { name: process, program, ports, runs } = replica;
    const component = roles.find((role) => role.processes.includes(process))?.component;
    if (component === undefined || (program !== null && program !== 'stand-in')) return replica;
    const redirected = (value: string): string =>
      value.replace(/(?<=127\.0\.0\.1:)\d+/g, (target) => String(outgoing(replica, component, Number(target))));
    const variables = Object.fromEntries(Object.entries(replica.variables ?? {}).map(([name, value]) => [name, redirected(value)]));
    const [port, ...others] = ports;
    if (program !== null || runs !== undefined || port === undefined) return { ...replica, variables };
    const outages = periodsOf(process, 'kill', actions);
    taps.push({ component, process, callees: [], protocol: 'http', port, target: ++lastPort, timing: timingOf(process), outages });
    return { ...replica, variables, ports: [lastPort, ...others] };
  };

  return { ...setup, system: { ...system, stages: system.stages.map((stage) => stage.map(tapped)) }, taps };
}

/** The periods from each such action until the next signal. */
function periodsOf(process: string, cause: 'kill' | 'pause', actions: readonly Action[]): Period[] {
  const signals = actions.filter((action) => action.do !== 'tell' && action.processes.includes(process));
  return signals.flatMap((action, index) => (action.do === cause ? { from: action.at, until: signals[index + 1]?.at ?? Infinity } : []));
}

function slowdownsOf(id: string, actions: readonly Action[]): PlayedTiming['slowdowns'] {
  return actions.flatMap((action) =>
    action.do === 'tell' && action.order.do === 'slow' && action.order.component === id
      ? { at: action.at, factor: action.order.factor }
      : [],
  );
}
