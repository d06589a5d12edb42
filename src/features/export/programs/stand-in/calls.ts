// The facts of one call of a flow.
import { furtherItemShare } from '../../../../analysis/compile/index.js';
import type { IncomingCall } from '../../../../catalogue/contracts/behaviour.js';
import { callBatchingsOf } from '../../../../catalogue/contracts/batching.js';
import { callSizeOf, type CallSize } from '../../../../catalogue/contracts/call-size.js';
import type { CallRow } from '../../../../catalogue/contracts/call-table.js';
import { isChangingCall } from '../../../../catalogue/contracts/data-calls.js';
import type { Distribution } from '../../../../catalogue/contracts/generated/kinds.js';
import { indexedTime } from '../../../../catalogue/contracts/primitives/index-scans.js';
import { distributionOf, serviceTime } from '../../../../catalogue/contracts/primitives/service-time.js';
import { componentAt, definedEntries, viewAt, viewOf } from '../../../../catalogue/contracts/view.js';
import { timeFactorOf } from '../../../../catalogue/kinds/compute/app_server/behaviour.js';
import { contentOf } from '../../../../catalogue/kinds/data/cache/content.js';
import { amountOf, forItems, quotasOf, usageOf } from '../../../../catalogue/kinds/external/external_service/units.js';
import { ASSUMED_TIME } from '../../../../catalogue/kinds/external/external_service/unstated.js';
import { behaviourOf } from '../../../../catalogue/kinds/registry.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { sum } from '../../../../base/index.js';
import { isKind, type CallStep, type Component } from '../../../../model/index.js';
import { distributionMean, scaleTime } from '../../../../queueing/network/index.js';
import type { Call, Keys, Time } from './program/service.js';
import type { Scene } from './scene.js';
import { measuredWaitOf } from '../../../../catalogue/contracts/measured-time.js';
import { hasMeasuredTime } from '../../../../catalogue/contracts/measurement.js';
import { waitTime } from '../../../../catalogue/contracts/primitives/own-wait.js';

/** The records of a store without a dataset. */
const RECORDS = 100_000;

/** A larger payload would exhaust the memory of a small container. */
const MOST_BYTES = 16 * 2 ** 20;

export function callId({ flow, index }: CallRow): string {
  return `${encodeURIComponent(flow.name)}.${index}`;
}

/** The component with the times that its measurement gives. */
function withItsTimes(component: Component, { compiled }: Scene): Component {
  return hasMeasuredTime(component) ? (componentAt(compiled.architecture, component.id) ?? component) : component;
}

/** The field for the time in which a call needs no processor. Empty for a callee without one. */
export function waitFieldOf(call: CallStep, callee: Component, scene: Scene): { readonly wait?: Time } {
  const timed = withItsTimes(callee, scene);
  if (timed.properties.wait !== undefined) return { wait: waitTime(viewOf<'app_server'>(timed), call) };
  const wait = measuredWaitOf(timed, call);
  return wait ? { wait } : {};
}

export function timeOf(call: CallStep, stated: Component, scene: Scene): Time {
  const { architecture } = scene;
  const callee = withItsTimes(stated, scene);
  if (isKind(callee, 'sql_database') || isKind(callee, 'document_database'))
    return indexedTime(viewOf<'sql_database'>(callee), call, architecture);
  if (isKind(callee, 'external_service')) {
    const view = viewOf<'external_service'>(callee);
    const time = serviceTime({ time: view.time ?? ASSUMED_TIME }, call);
    const value = sum(definedEntries(view.unit_time).map(([unit, each]) => each * amountOf(usageOf(view, call), unit)));
    return value > 0 ? { type: 'sum', parts: [time, { type: 'constant', value }] } : time;
  }
  const view = viewOf<'app_server'>(callee);
  return scaleTime(serviceTime(view, call), isKind(callee, 'app_server') ? timeFactorOf(view) : 1);
}

/** Undefined for a call without batches. */
export function itemTimeOf(row: CallRow, callee: Component, scene: Scene): number | undefined {
  if (!callBatchingsOf(scene.architecture).carrying.has(row)) return undefined;
  const { call } = row;
  const { request, response } = bytesOf(row, callee, scene);
  const visit = { call, items: 1, bytes: request + response } as IncomingCall;
  const own = call.options.item_time ?? behaviourOf(callee)?.itemTime?.(viewOf(callee), visit, scene.compiled.builder);
  return own ?? furtherItemShare(callee, call) * distributionMean(timeOf(call, callee, scene));
}

/** The amounts that the first and each further item of a call take from the quotas of a provider. */
export function amountsOf(call: CallStep, provider: Component): NonNullable<Call['amounts']> {
  const view = viewOf<'external_service'>(provider);
  const usage = usageOf(view, call);
  return quotasOf(view).map((quota) => ({
    first: quota.amountOf(usage),
    further: quota.amountOf(forItems(usage, 2)) - quota.amountOf(usage),
  }));
}

export function networkOf({ options: { network } }: CallStep): Time | undefined {
  return network === undefined ? undefined : distributionOf(network as Distribution);
}

export function bytesOf({ call, flow }: CallRow, callee: Component, scene: Scene): CallSize {
  const { request, response } = callSizeOf(call, scene.find(call.from) ?? callee, callee, scene.find(flow.origin), scene.architecture);
  return { request: limitedBytes(request, callee, scene), response: limitedBytes(response, callee, scene) };
}

export function limitedBytes(bytes: number, { id }: Component, { note }: Scene): number {
  if (bytes > MOST_BYTES) note(id, 'The payloads of stand-ins have at most 16 MiB.');
  return Math.round(Math.min(MOST_BYTES, bytes));
}

export function keysOf(call: CallStep, store: Component, { architecture }: Scene): Keys {
  const { hot_rows: hot, holds } = viewOf<'sql_database'>(store);
  const { record, insert } = call.options;
  const name = slug(record ?? store.id);
  if (isKind(store, 'cache')) {
    const { keys, popularity } = contentOf(viewOf<'cache'>(store), architecture);
    return { name: slug(store.id), count: keys, exponent: popularity.type === 'zipf' ? popularity.exponent : 0 };
  }
  if (typeof hot === 'number' && isChangingCall(call)) return { name: 'hot', count: hot, exponent: 0, perRequest: true };
  const { objects = RECORDS, popularity } = viewAt(architecture, record ?? holds ?? '', 'dataset') ?? {};
  const exponent = typeof popularity === 'object' && !insert ? popularity.exponent : 0;
  return { name, count: Math.round(objects), exponent, ...(record !== undefined && { perRequest: true }) };
}

/** The share of a call that the replicas of a database serve. */
export function replicaShare({ call, blocks }: CallRow, store: Component): number {
  const { read_from: from, replication_factor: copies } = viewOf<'sql_database'>(store);
  const isInTransaction = blocks.some((block) => block.step === 'transaction' && block.database === store.id);
  if (isChangingCall(call) || call.options.read_from || isInTransaction || !(copies > 1)) return 0;
  return from === 'any' ? (copies - 1) / copies : Number(from === 'replicas');
}
