// The calls that have a way on AWS, and that a service on it cannot carry.
import { formatQuantity, isKind, type Architecture, type CallStep, type Component } from '../../model/index.js';
import { withConnected } from '../aws-resources/connected.js';
import type { Plan } from '../aws-resources/plan.js';
import type { PlanNote } from '../plan-parts/note.js';
import { flowsOf } from '../plan-parts/proxy-calls.js';
import { TOPIC_MESSAGE_SIZE } from '../aws-resources/export-limits.js';
import type { EdgeCall } from '../plan-parts/traffic-edge.js';
import { isProxy } from '../contracts/connection-protocol.js';
import { componentAt, viewOf } from '../contracts/view.js';
import { invokesAsynchronously } from '../contracts/async-invocation.js';
import { EVENT_PAYLOAD, INVOCATION_PAYLOAD } from '../kinds/compute/function/limits.js';
import { GATEWAY_PAYLOAD } from '../kinds/edge/api_gateway/limits.js';
import { DOCUMENTDB_DOCUMENT_SIZE } from '../kinds/data/document_database/engines/documentdb.js';
import { DYNAMODB_ITEM_SIZE } from '../kinds/data/key_value_store/engines/dynamodb.js';
import { KEYSPACES_ROW_SIZE } from '../kinds/data/wide_column_database/engines/keyspaces.js';
import { engineOf } from '../kinds/messaging/message_queue/engines/index.js';
import { maxMessageSize, messageSizeRangeOf } from '../kinds/messaging/message_queue/messages.js';
import { storedSize } from '../kinds/messaging/message_queue/compression.js';
import { resourcesIn, type Resource } from './deployed/resources.js';
import { edgeCalls } from '../plan/edge-calls.js';
import { recordSize } from '../contracts/record-size.js';
import { supportOf } from '../plan/property-support.js';

/** True for a `~>` of a proxy of AWS, which answers only after its target. Calls to other targets than these have no route. */
export function losesAsynchrony(design: Architecture, plan: Plan, { mode, from, to }: CallStep): boolean {
  const caller = componentAt(design, from);
  if (mode !== 'async' || !caller || !isProxy(caller) || resourcesIn(plan).get(from)?.is === 'service') return false;
  return ['service', 'function', 'balancer', 'gateway', 'cdn', 'bucket'].includes(resourcesIn(plan).get(to)?.is ?? '');
}

export function callLimitNotes(design: Architecture, plan: Plan): PlanNote[] {
  const whole = { ...plan, regions: plan.regions.map(withConnected) };
  const found = design.flows
    .flatMap((flow) => edgeCalls(flow, design))
    .filter(([{ from, to }]) => resourcesIn(plan).has(from) || resourcesIn(plan).has(to))
    .flatMap(([step, call]) => {
      const excesses = payloadsOf(design, whole, step, call)
        .filter(({ bytes, limit }) => bytes > limit)
        .map(({ what, bytes, limit }) => ({
          call,
          component: step.to,
          problem: `fail: ${what} has at most ${formatQuantity(limit, 'size')}, and theirs has ${formatQuantity(bytes, 'size')}. Keep the content in an \`object_storage\`, and pass its key.`,
        }));
      const problem = `wait for \`${step.to}\`, because no exported proxy calls asynchronously. Write \`->\` to a function or server that passes the work on with \`~>\`.`;
      return losesAsynchrony(design, whole, step) ? [{ call, component: step.from, problem }, ...excesses] : excesses;
    });
  return [...Map.groupBy(found, ({ component }) => component)].flatMap(([component, own]) =>
    [...Map.groupBy(own, ({ problem }) => problem)].map(([problem, same]): PlanNote => ({
      component,
      message: `The calls of ${flowsOf(same.map(({ call }) => call))} ${problem}`,
      warning: 'broken',
    })),
  );
}

interface Payload {
  readonly what: string;
  readonly bytes: number;
  readonly limit: number;
}

const RECORDS: ReadonlyMap<Resource['is'] | undefined, readonly [what: string, limit: number]> = new Map([
  ['table', ['an item of DynamoDB', DYNAMODB_ITEM_SIZE.formula]],
  ['keyspace', ['a row of Keyspaces', KEYSPACES_ROW_SIZE.formula]],
  ['documents', ['a document of DocumentDB', DOCUMENTDB_DOCUMENT_SIZE.formula]],
]);

function payloadsOf(design: Architecture, plan: Plan, { from, to }: CallStep, call: EdgeCall): Payload[] {
  const [caller, callee] = [componentAt(design, from), componentAt(design, to)];
  if (!caller || !callee) return [];
  const is = resourcesIn(plan).get(to)?.is;
  if (is === 'gateway') return bothWays('API Gateway', call, GATEWAY_PAYLOAD.formula);
  if (is === 'function') return invocation(caller, call);
  const { request } = call.size;
  if (isKind(callee, 'message_queue')) return [message(plan, callee, request)];
  const [what, limit = Infinity] = RECORDS.get(is) ?? [];
  // A write that is larger than the stated records is a batch.
  return what === undefined || request === 0 ? [] : [{ what, bytes: recordSize(callee, design) ?? request, limit }];
}

function bothWays(service: string, { size }: EdgeCall, limit: number): Payload[] {
  return [
    { what: `a request to ${service}`, bytes: size.request, limit },
    { what: `a response of ${service}`, bytes: size.response, limit },
  ];
}

function invocation(caller: Component, call: EdgeCall): Payload[] {
  const { size, options } = call;
  // These calls have no response, so a `size` without a direction is that of the request.
  const bytes = options.request ?? size.request + size.response - (options.response ?? 0);
  if (isKind(caller, 'message_queue'))
    return [{ what: 'a message that Lambda gets in Base64', bytes, limit: (INVOCATION_PAYLOAD.formula * 3) / 4 }];
  if (invokesAsynchronously(caller, call)) return [{ what: 'an asynchronous request to Lambda', bytes, limit: EVENT_PAYLOAD.formula }];
  return bothWays('Lambda', call, INVOCATION_PAYLOAD.formula);
}

function message({ regions }: Plan, component: Component, size: number): Payload {
  const queue = viewOf<'message_queue'>(component);
  const bytes = storedSize(queue, size);
  if (regions.some(({ managed }) => managed.some(({ is, origin }) => is === 'topic' && origin.component === queue.id)))
    return { what: 'a message of SNS', bytes, limit: TOPIC_MESSAGE_SIZE.formula };
  const engine = engineOf(queue);
  const keepsDefault = supportOf(component, 'aws', 'max_message_size').type === 'unsupported';
  return { what: `a message of ${engine.name}`, bytes, limit: keepsDefault ? messageSizeRangeOf(engine).usual : maxMessageSize(queue) };
}
