import { callsIn } from '../../catalogue/contracts/call-graph.js';
import { targetsOf } from '../../catalogue/kinds/edge/dns/checks.js';
import { repair, see, wholeRule, type Rule, type RuleContext } from '../../catalogue/contracts/rule.js';
import { viewsOf } from '../../catalogue/contracts/view.js';
import { formatQuantity, quantityLiteral, isKind, property, type CallStep, type FlowStep } from '../../model/index.js';
import { hasTrait } from '../../catalogue/contracts/traits.js';

/** Number of attempts that the rule accepts, whatever the capacity of the callee. */
const HARMLESS_ATTEMPTS = 3;

/** Rules about chains of calls: timeouts of nested calls, retries that cause an overload, and flows without a backend. */
export const chainRules: readonly Rule[] = [
  wholeRule(
    'flows/timeout-above-caller',
    {
      severity: 'warning',
      title: 'A call can outlast the timeout of its caller',
      standard: 'AWS Well-Architected REL05-BP05 (Set client timeouts)',
      doc: 'The outer call times out first, and the remaining work and retries of the inner call are wasted. Timeouts should shrink from the users inwards, and an outer timeout should cover all attempts of the inner calls.',
      sources: [
        {
          text: 'Google, “Site Reliability Engineering”, chapter 22, “Addressing Cascading Failures”: latency and deadlines',
          url: 'https://sre.google/sre-book/addressing-cascading-failures/',
        },
      ],
      fixable: true,
      safe: false,
    },
    (found, { architecture, component }) => {
      for (const flow of architecture.flows) {
        slowestCall(flow.steps, (outer, inner) => {
          const { timeout } = outer.options;
          if (timeout === undefined || inner === null || inner.seconds <= timeout) return;
          const name = (id: string): string => component(id)?.name ?? id;
          const written = outer.written?.find((each) => each.name === 'timeout');
          const enough = quantityLiteral(roundUp(inner.seconds * 1.1), 'duration');
          found(
            written?.valueSource ?? outer.source,
            `${flow.name}: the call to ${name(inner.call.to)} may take ${formatQuantity(inner.seconds, 'duration')} (${attemptsText(inner.call)}), and the call to ${name(outer.to)}, which waits for it, times out after ${formatQuantity(timeout, 'duration')}`,
            see(inner.call.source, `${name(inner.call.to)} is called here`),
            ...(written ? [repair(`Set \`timeout: ${enough}\``, { change: 'replace', source: written.valueSource, text: enough })] : []),
          );
        });
      }
    },
  ),
  wholeRule(
    'flows/retry-storm',
    {
      severity: 'warning',
      solved: true,
      title: 'Retries keep a failed component overloaded',
      standard: 'AWS Well-Architected REL05-BP03 (Control and limit retry calls)',
      doc: 'All callers retry a component that fails. When the retries exceed its capacity, it stays overloaded after its fault is over. Use fewer retries, a circuit breaker, or more capacity.',
      sources: [
        {
          text: 'Bronson, Aghayev, Charapko & Zhu, “Metastable Failures in Distributed Systems”, HotOS 2021',
          url: 'https://doi.org/10.1145/3458336.3465286',
        },
      ],
      fixable: true,
      safe: false,
    },
    (found, context) => {
      const reported = new Set<string>();
      for (const flow of context.architecture.flows) {
        for (const { call, attempts, factors } of callsWithAttempts(flow.steps)) {
          if ((call.options.retries ?? 0) === 0 || attempts <= HARMLESS_ATTEMPTS || reported.has(call.to)) continue;
          const load = capacityOf(call.to, context);
          if (!load || load.rate * attempts <= load.capacity || load.rate >= load.capacity) continue;
          reported.add(call.to);
          const callee = context.component(call.to)?.name ?? call.to;
          const written = call.written?.find(({ name }) => name === 'retries');
          // The fix changes only the retries of this call, not those of the calls around it.
          const otherAttempts = attempts / (1 + (call.options.retries ?? 0));
          const fewer = String(
            otherAttempts > 1 ? 0 : Math.max(1, Math.min(HARMLESS_ATTEMPTS - 1, Math.floor(load.capacity / load.rate) - 1)),
          );
          found(
            written?.source ?? call.source,
            `${flow.name}: when ${callee} fails, its ${formatQuantity(load.rate, 'rate')} become up to ${formatQuantity(load.rate * attempts, 'rate')} by ${factors} attempts each, and it can serve ${formatQuantity(load.capacity, 'rate')}`,
            ...(written ? [repair(`Set \`retries: ${fewer}\``, { change: 'replace', source: written.valueSource, text: fewer })] : []),
          );
        }
      }
    },
  ),
  wholeRule(
    'flows/reaches-nothing',
    {
      severity: 'warning',
      title: 'A flow ends at a component that only forwards requests',
      doc: 'DNS, load balancers, WAFs and API gateways forward requests. A flow that ends at one of them reaches no backend: a call or the targets are missing.',
      sources: [{ text: 'The Arch language: flows', url: 'reference/language.md#flows' }],
    },
    (found, { architecture, component, callees, callers }) => {
      // DNS may fail over to a target that no flow uses now.
      for (const dns of viewsOf(architecture, 'dns').filter(({ id }) => callers(id).length > 0)) {
        for (const target of targetsOf(dns, { component })) {
          if (callees(target.id).length > 0 || callers(target.id).some((caller) => !isKind(caller, 'dns'))) continue;
          if (!hasTrait(target, 'forwards') || property(target, 'targets') !== undefined) continue;
          found(
            target,
            `${dns.name} leads to ${target.name}, which forwards requests and has no backend`,
            see(dns.component, `${dns.name} leads there`),
          );
        }
      }
      for (const flow of architecture.flows) {
        if (callsIn(flow).length === 0) {
          found(flow.nameSource, `${flow.name} calls no component`);
          continue;
        }
        const callers = new Set(callsIn(flow).map(({ from }) => from));
        for (const call of callsIn(flow)) {
          const callee = component(call.to);
          if (!callee || call.then.length > 0 || call.mode === 'async' || !hasTrait(callee, 'forwards')) continue;
          // After a DNS lookup, the caller calls the target itself. Another call of the flow may also continue from this component.
          if (isKind(callee, 'dns') || property(callee, 'targets') !== undefined || callers.has(call.to)) continue;
          found(call.source, `${flow.name} ends at ${callee.name}, which forwards requests and has no backend`);
        }
      }
    },
  ),
];

interface AttemptedCall {
  readonly call: CallStep;
  /** Attempts of this call for one request, when it and all calls around it fail. */
  readonly attempts: number;
  /** The factors of that number: `4 × 3`. */
  readonly factors: string;
}

/** Every call with its maximum number of attempts, from its own retries and those of the calls around it. */
function* callsWithAttempts(steps: readonly FlowStep[], around: readonly number[] = []): Generator<AttemptedCall> {
  for (const step of steps) {
    if (step.step !== 'call') {
      yield* callsWithAttempts(step.step === 'parallel' ? step.branches : step.steps, around);
      continue;
    }
    const own = 1 + (step.options.retries ?? 0);
    const all = own > 1 ? [...around, own] : around;
    yield { call: step, attempts: all.reduce((product, each) => product * each, 1), factors: all.join(' × ') };
    // A caller does not retry an asynchronous call, and a call with a fallback does not fail.
    const passed = step.mode === 'async' || step.onFailure !== null ? [] : all;
    yield* callsWithAttempts(step.then, passed);
    yield* callsWithAttempts(step.onMiss ?? [], around);
    yield* callsWithAttempts(step.onFailure ?? [], around);
  }
}

interface SlowCall {
  readonly call: CallStep;
  readonly seconds: number;
}

/**
 * The call that may take longest, by its timeout and all attempts. Calls without a timeout are ignored. `visit` gets each call with the
 * slowest call behind it, so that one walk covers the whole chain.
 */
function slowestCall(steps: readonly FlowStep[], visit: (outer: CallStep, inner: SlowCall | null) => void): SlowCall | null {
  let most: SlowCall | null = null;
  const consider = (other: SlowCall | null): void => {
    if (other && (!most || other.seconds > most.seconds)) most = other;
  };
  for (const step of steps) {
    if (step.step !== 'call') {
      consider(slowestCall(step.step === 'parallel' ? step.branches : step.steps, visit));
      continue;
    }
    const inner = slowestCall(step.then, visit);
    visit(step, inner);
    const { timeout, retries = 0 } = step.options;
    // A caller does not wait for an asynchronous call. A call with a timeout takes at most the time of its attempts.
    if (step.mode !== 'async')
      consider(timeout === undefined ? inner : { call: step, seconds: timeout * (1 + retries) + totalBackoff(step) });
    consider(slowestCall(step.onMiss ?? [], visit));
    consider(slowestCall(step.onFailure ?? [], visit));
  }
  return most;
}

/** Maximum total backoff of a call in seconds. Each wait is twice the previous one. */
function totalBackoff({ options: { retries = 0, backoff = 0 } }: CallStep): number {
  return backoff * (2 ** retries - 1);
}

function attemptsText(call: CallStep): string {
  const { timeout = 0, retries = 0 } = call.options;
  if (retries === 0) return 'its timeout';
  const between = totalBackoff(call) > 0 ? ` and waits of ${formatQuantity(totalBackoff(call), 'duration')} between them` : '';
  return `${1 + retries} attempts of ${formatQuantity(timeout, 'duration')}${between}`;
}

/** Rounds up to two significant digits. */
function roundUp(seconds: number): number {
  const scale = 10 ** (Math.floor(Math.log10(seconds)) - 1);
  return Math.ceil(seconds / scale - 1e-9) * scale;
}

/** The request rate of a component and the capacity of its busiest station; null without load or without a limit. */
function capacityOf(id: string, context: RuleContext): { readonly rate: number; readonly capacity: number } | null {
  let load: { rate: number; capacity: number } | null = null;
  const { compiled } = context;
  const { stations } = context.offered();
  for (const index of compiled.builder.stations(id)) {
    const station = compiled.network.stations[index];
    const demand = stations[index];
    if (!station || !demand || demand.work <= 0) continue;
    const capacity = (demand.rate * station.replicas * station.servers) / demand.work;
    if (!load || demand.rate / capacity > load.rate / load.capacity) load = { rate: demand.rate, capacity };
  }
  return load;
}
