import {
  isKind,
  parseQuantity,
  calledName,
  modelName,
  type Architecture,
  type Component,
  type Expectation,
  type Value,
} from '../../model/index.js';
import { retriesOf } from '../../catalogue/contracts/async-invocation.js';
import { callRowsOf, rowsAfter, type CallRow } from '../../catalogue/contracts/call-table.js';
import { deploymentOf } from '../../catalogue/contracts/deployment/index.js';
import { callsIn } from '../../catalogue/contracts/call-graph.js';
import { componentAt, viewOf } from '../../catalogue/contracts/view.js';
import { visibilityOf } from '../../catalogue/kinds/messaging/message_queue/redelivery.js';
import { boundOf, isRecord, SAME_NAMES } from './canonical.js';
import type { Edit } from './comparison.js';
import type { Sides } from './sides.js';
import { isLooser } from './objectives.js';
import { PROTECTIVE_KINDS, SAFEGUARDS, type Safeguard } from './safeguards.js';
import { resolvedAcksOf } from '../../catalogue/contracts/deployment/store-topology.js';
import { machineSizeOf } from '../../catalogue/contracts/deployment/machine.js';
import { isSet } from '../../catalogue/contracts/stated-values.js';

/** The safeguards that an edit weakens, one sentence each. */
export function weakenedBy(edit: Edit, sides: Sides): string[] {
  if (edit.subject === 'call') {
    const isFlowRemoved = edit.flows.length > 0 && !sides.after.flows.some(({ name }) => edit.flows.includes(name));
    return isFlowRemoved
      ? []
      : [...weakenedCall(edit, sides), ...(edit.change === 'removed' ? [...lostSource(edit, sides), ...lostCall(edit, sides)] : [])];
  }
  if (edit.subject !== 'component' || edit.change === 'added') return [];
  const name = `\`${edit.name}\``;
  if (edit.change === 'removed') {
    const lineage = componentAt(sides.before, edit.name)?.lineage ?? [];
    return lineage.flatMap((kind) => PROTECTIVE_KINDS.get(kind) ?? []).map((effect) => `${name} is removed, so ${effect}`);
  }
  const [oldId = ''] = [...sides.matching.components].find(([, id]) => id === edit.name) ?? [];
  const [old, current] = [componentAt(sides.before, oldId), componentAt(sides.after, edit.name)];
  if (!old || !current) return [];
  const edited = new Set(edit.properties.map((each) => modelName(current.lineage, each.name.split('.')[0] ?? '')));
  // `cores` is judged by the requests that a machine works on, so that it can replace `concurrency`.
  const hasCores = isSet(old, 'cores') || isSet(current, 'cores');
  if (edited.has('cores')) edited.add('concurrency');
  const sized = (each: Component): Component =>
    hasCores ? { ...each, properties: { ...each.properties, concurrency: machineSizeOf(each).slots } } : each;
  const [was, is] = [withDerivedDefaults(sized(old), sides.before), withDerivedDefaults(sized(current), sides.after)];
  const [machines, left] = [deploymentOf(sides.before, old).machines, deploymentOf(sides.after, current).machines];
  const applies = ({ path: [property = ''] }: Safeguard): boolean => {
    if (MACHINE_COUNTS.has(property)) return machines !== null && left !== null && (left < machines || property === 'master_eligible');
    if (OF_MACHINES.has(property) && (machines === null) !== (left === null)) return false;
    return NEVER_IMPLIED.has(property) || (declares(sides.before, old, property) && declares(sides.after, current, property));
  };
  const effects = SAFEGUARDS.filter((each) => edited.has(each.path[0] ?? '') && applies(each) && isWeaker(each, was, is)).map(
    ({ effect }) => effect,
  );
  if (edited.has('when') && isKind(current, 'alert') && firesLater(old, current, sides)) effects.push('fires only in a worse outage');
  return [...new Set(effects)].map((effect) => `${name} ${effect}`);
}

const MACHINE_COUNTS: ReadonlySet<string> = new Set(['replicas', 'nodes', 'master_eligible']);
/** Properties whose values on machines say nothing about those of a serverless service. */
const OF_MACHINES: ReadonlySet<string> = new Set(
  'scaling zones redundancy concurrency queue memory storage iops partitions shards replication_factor acks min_in_sync failover'.split(
    ' ',
  ),
);

/** Protections that a kind without the property does not give. */
const NEVER_IMPLIED: ReadonlySet<string> = new Set(
  'authentication authorization validate_requests rate_limit backup snapshots versioning'.split(' '),
);

/** False for a property that the kind does not have. Its absence is no weaker value then. */
function declares({ catalogue }: Architecture, { lineage }: Component, property: string): boolean {
  return lineage.some((kind) => catalogue.kinds.findLast(({ name }) => name === kind)?.properties.some(({ name }) => name === property));
}

/** The default `visibility_timeout` of a queue depends on its consumers, and the `acks` of a database on its standby. */
function withDerivedDefaults(component: Component, design: Architecture): Component {
  if (isKind(component, 'sql_database')) {
    const view = viewOf<'sql_database'>(component);
    return { ...component, properties: { ...component.properties, acks: resolvedAcksOf(view) } };
  }
  if (!isKind(component, 'message_queue')) return component;
  const seconds = visibilityOf(viewOf<'message_queue'>(component), design);
  return { ...component, properties: { ...component.properties, visibility_timeout: seconds } };
}

function isWeaker({ kinds, path: [name = '', field], strength }: Safeguard, before: Component, after: Component): boolean {
  if (kinds.length > 0 && !kinds.some((kind) => isKind(before, kind) && isKind(after, kind))) return false;
  const strengthOf = ({ properties: { [name]: value } }: Component): number | null => {
    if (field === undefined) return strength(value);
    return isRecord(value) ? strength(value[field]) : null;
  };
  const [old, current] = [strengthOf(before), strengthOf(after)];
  return old !== null && current !== null && current < old;
}

function firesLater(before: Component, after: Component, { matching }: Sides): boolean {
  const condition = (value: Value | undefined): Expectation | null => (isRecord(value) ? (value as unknown as Expectation) : null);
  const [old, current] = [condition(before.properties.when), condition(after.properties.when)];
  if (!old || !current) return old !== null;
  const [was, is] = [boundOf(old, matching.names), boundOf(current, SAME_NAMES)];
  return was.key === is.key && isLooser(is, was);
}

function weakenedCall({ name, change, properties, flows, components: [from = '', to = ''] }: Edit, sides: Sides): string[] {
  if (change !== 'changed') return [];
  const calls = sides.after.flows.flatMap((flow) => (flows.includes(flow.name) ? callsIn(flow) : []));
  const [caller, callee] = [componentAt(sides.after, from), componentAt(sides.after, to)];
  const isRetried = calls.some((call) => call.from === from && call.to === to && callee !== null && retriesOf(call, caller, callee) > 0);
  return properties.flatMap(({ name: setting, before, after }) => {
    const rise = amountOf(after) - amountOf(before);
    if (setting === 'circuit_breaker' && after === null) return `\`${from}\` keeps calling \`${to}\` while that fails`;
    const isLoosened = after === null || (before !== null && rise > 0);
    if (setting === 'concurrency_limit' && isLoosened) return `more requests of \`${from}\` wait when \`${to}\` hangs`;
    if (setting === 'retry_budget' && isLoosened && isRetried) return `\`${name}\` sends more retries while \`${to}\` fails`;
    if (setting === 'backoff' && rise < 0 && isRetried) return `\`${name}\` retries sooner, while \`${to}\` still fails`;
    const anomaly = isOn(before) && !isOn(after) ? WITHOUT_OPTION.get(setting) : undefined;
    return anomaly === undefined ? [] : `\`${name}\` ${anomaly}`;
  });
}

/** The anomaly that each option of a call prevents. */
const WITHOUT_OPTION: ReadonlyMap<string, string> = new Map([
  ['idempotency_key', 'takes effect twice when it is repeated'],
  ['read_from', 'no longer asks for the primary, and a replica can return stale data'],
  ['lock', 'lets other requests change the record before it is written'],
  ['conditional', 'can overwrite the update of another request'],
  ['atomic', 'can overwrite the update of another request'],
  ['outbox', 'can be lost after the write that it belongs to'],
]);

function isOn(text: string | null): boolean {
  return text !== null && text !== 'off';
}

/** The effect of a removed call after a cache miss, unless its flows still reach that source or another one. */
function lostSource({ formerCall, flows, components: [from = '', to = ''] }: Edit, { after }: Sides): string[] {
  if (formerCall?.on !== 'miss') return [];
  const isReplaced = (row: CallRow): boolean =>
    row.call.from === from &&
    (row.part === 'miss' || [row, ...rowsAfter(row)].some(({ call }) => call.to === to && call.operation === formerCall.operation));
  const isLost = after.flows.some((flow) => flows.includes(flow.name) && !callRowsOf(flow).some(isReplaced));
  return isLost ? [`\`${from}\` no longer asks \`${to}\` after a cache miss`] : [];
}

/** Kinds that protect the components behind them. */
const GUARDS = ['waf', 'api_gateway', 'identity_provider'];

/** The effect of a removed call whose callee is still there. */
function lostCall({ formerCall, flows, components: [, to = ''] }: Edit, { after }: Sides): string[] {
  const callee = componentAt(after, to);
  if (!callee || !formerCall) return [];
  const [operation, access] = [calledName(formerCall), formerCall.operation];
  const wasAsync = formerCall.mode === 'async';
  const isChange = operation !== null && access !== null && !['read', 'query', 'scan'].includes(access);
  return after.flows.flatMap((flow) => {
    if (!flows.includes(flow.name)) return [];
    const left = callsIn(flow).filter((call) => call.to === to);
    if (GUARDS.some((kind) => isKind(callee, kind))) return left.length === 0 ? `requests of \`${flow.name}\` bypass \`${to}\`` : [];
    if (wasAsync && left.length === 0) return `\`${to}\` no longer gets the messages of \`${flow.name}\``;
    const isLost = isChange && !left.some((call) => calledName(call) === operation);
    return isLost ? `\`${to}\` no longer gets the operation \`${operation}\` of \`${flow.name}\`` : [];
  });
}

function amountOf(text: string | null): number {
  const quantity = parseQuantity(text ?? '0');
  return 'value' in quantity ? quantity.value : 0;
}
