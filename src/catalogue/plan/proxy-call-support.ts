// The options of the calls that a proxy makes. A program implements the options of its own calls, and those of users describe the load.
import { isKind, withCalls, type Architecture, type CallStep, type Component } from '../../model/index.js';
import { callsIn } from '../contracts/call-graph.js';
import { built, described, lacks, unsupported, type DeployingTarget, type Support } from '../export-support/tables.js';
import type { Properties } from '../contracts/generated/kinds.js';
import { isExisting } from '../contracts/existing.js';
import { componentAt } from '../contracts/view.js';
import type { PlanNote } from '../plan-parts/note.js';
import type { DeployedChange, DeployedDesign } from './deployed-design.js';
import { hasCounterpart } from './property-support.js';

/** All deploying targets treat them alike. */
export const PROXY_CALL_SUPPORT: Readonly<Record<keyof Properties['call'], Support>> = {
  ...built('timeout protocol forward_client'),
  ...described('description tagged size request response network errors units record fan_out personal item_time priority'),
  // They say what a request does at a store or a queue.
  ...described('await delay insert idempotency_key read_from lock pending form conditional atomic outbox'),
  ...described('signed_by key_prefix key_suffix envelope'),
  ...unsupported('retries backoff retry_budget hedge_after', 'the proxy sends each request once'),
  ...unsupported('circuit_breaker concurrency_limit optional batch linger', 'the proxy only forwards requests'),
  connections: lacks('the proxy manages its own connections'),
  keep_alive: lacks('the proxy manages its own connections', true),
};

const PROXIES = ['load_balancer', 'api_gateway', 'cdn', 'waf'];

interface DroppedOption {
  readonly proxy: Component;
  readonly call: CallStep;
  readonly name: string;
  readonly reason: string;
}

function listDroppedOptions(design: Architecture, target: DeployingTarget): DroppedOption[] {
  const supports: Readonly<Record<string, Support>> = PROXY_CALL_SUPPORT;
  return design.flows.flatMap(callsIn).flatMap((call) => {
    const proxy = componentAt(design, call.from);
    if (!proxy || !PROXIES.some((kind) => isKind(proxy, kind)) || !hasCounterpart(proxy, target)) return [];
    if (target !== 'compose' && isExisting(design, proxy)) return [];
    return Object.entries<unknown>({ ...call.options }).flatMap(([name, value]): DroppedOption | [] => {
      const support = supports[name];
      if (support?.type !== 'unsupported' || value === undefined) return [];
      const isDeployed = support.deployed === undefined ? value === false || value === 0 : value === support.deployed;
      return isDeployed ? [] : { proxy, call, name, reason: support.reason };
    });
  });
}

function distinct(options: readonly DroppedOption[]): DroppedOption[] {
  return [...Map.groupBy(options, ({ call, name }) => `${call.from} ${call.to} ${name}`).values()].flatMap((same) => same.slice(0, 1));
}

export function listProxyCallNotes(design: Architecture, target: DeployingTarget): PlanNote[] {
  return distinct(listDroppedOptions(design, target)).map(({ call, name, reason }) => ({
    component: call.from,
    message: `\`${name}\` of its call to \`${call.to}\` is not exported: ${reason}.`,
    isOmission: true,
  }));
}

/** Removes the options that the proxies of a target lack. `isBuilt` is false for a proxy that this export leaves to someone else. */
export function withoutProxyOptions<Design extends DeployedDesign>(
  deployed: Design,
  target: DeployingTarget,
  isBuilt: (proxy: Component) => boolean = () => true,
): Design {
  const dropped = listDroppedOptions(deployed.architecture, target).filter(({ proxy }) => isBuilt(proxy));
  if (dropped.length === 0) return deployed;
  const architecture = withCalls(deployed.architecture, (call) => {
    const names = dropped.flatMap((each) => (each.call.options === call.options ? each.name : []));
    const kept = Object.entries(call.options).filter(([name]) => !names.includes(name));
    return names.length === 0 ? call : { ...call, options: Object.fromEntries(kept) };
  });
  const changes = distinct(dropped).map(({ proxy, call, name }): DeployedChange => ({
    component: proxy,
    property: `${name} of a call`,
    value: undefined,
    text: `no \`${name}\` in its call to \`${call.to}\``,
  }));
  return { ...deployed, architecture, changes: [...deployed.changes, ...changes] };
}
