import { callRowsOf } from '../../../catalogue/contracts/call-table.js';
import { unsafeRequestsOf } from '../../../catalogue/contracts/unsafe-requests.js';
import { parsePath, routeOf, type Architecture, type Flow } from '../../../model/index.js';

export interface FlowRequest {
  /** Without a stated one, it is POST for a flow that writes, because a proxy repeats a GET. */
  readonly method: string;
  /** Each parameter has the form `:id`. Null when the `route` has no path. */
  readonly path: string | null;
  readonly hasParameters: boolean;
}

/** The request that a load test sends for a flow. */
export function flowRequestOf(flow: Flow, architecture: Architecture): FlowRequest {
  const route = routeOf(flow);
  const { segments, query } = parsePath(route?.path ?? '');
  const template = segments.map((segment) => (segment.type === 'parameter' ? `:${segment.name}` : segment.text)).join('/');
  return {
    method: route?.method ?? (writes(flow, architecture) ? 'POST' : 'GET'),
    path: template.startsWith('/') ? template + query : null,
    hasParameters: segments.some(({ type }) => type !== 'literal'),
  };
}

function writes(flow: Flow, architecture: Architecture): boolean {
  return callRowsOf(flow).some(({ parent, call }) => !parent && unsafeRequestsOf(call, architecture).share > 0);
}
