// The cache key of a service has the credentials of a request, so that no client gets the response of another.
import { listed } from '../../../../base/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { flowsOf } from '../../../plan-parts/proxy-calls.js';
import type { Note } from '../../../plan-parts/routing.js';
import type { EdgeCall } from '../../../plan-parts/traffic-edge.js';
import { isProxy } from '../../../contracts/protocol.js';

/** A request through a CDN, and a component that authenticates its client. */
export interface Login {
  readonly call: EdgeCall;
  readonly at: string;
  readonly method: string;
}

const METHODS = ['session', 'oidc', 'api_key'];

/** The logins at an origin and behind it. */
export function loginsAt(origin: string, calls: readonly EdgeCall[], cdn: string, context: PlanContext): Login[] {
  return calls.flatMap((call) => {
    const isDescribed = context.callsFrom(origin).some((edge) => edge.calls.some(({ flow }) => flow === call.flow));
    const reached = new Set([origin]);
    for (const id of reached) {
      const component = context.find(id);
      // A flow that ends at the origin can reach all of its targets.
      const forwardsAll = !isDescribed && component !== null && isProxy(component);
      for (const edge of context.callsFrom(id))
        if (forwardsAll || edge.calls.some(({ flow, proxies }) => flow === call.flow && proxies.includes(cdn))) reached.add(edge.to);
    }
    return [...reached].flatMap((at) =>
      METHODS.filter((method) => method === context.find(at)?.properties.authentication).map((method) => ({ call, at, method })),
    );
  });
}

/** The flows among the cached requests of a service whose clients share no responses. */
export function privateFlowsOf(origin: string, cached: readonly EdgeCall[], logins: readonly Login[], note: Note): string[] {
  // A browser sends its cookies for every path of a host.
  const causesOf = ({ flow, way }: EdgeCall): Login[] =>
    logins.filter(({ call, method }) => call.flow === flow || (method === 'session' && call.way[0] === way[0]));
  const own = cached.filter((call) => causesOf(call).length > 0);
  const causes = new Set(own.flatMap(causesOf).map(({ at }) => `\`${at}\``));
  if (own.length > 0)
    note(
      `CloudFront caches the responses of ${flowsOf(own)} for each client, because of the \`authentication\` of ${listed([...causes])}. To share public responses, serve them from \`object_storage\`, or through another \`cdn\` from a server without \`authentication\`.`,
      'action',
    );
  if (own.length < cached.length)
    note(`The cache key for \`${origin}\` has the query, the cookies and \`Authorization\`, so clients with a session share no responses.`);
  return [...new Set(own.map(({ flow }) => flow))];
}

/** The headers in the cache key of services. */
export function keyHeadersOf(logins: readonly Login[], note: Note): string[] {
  const login = logins.find(({ method }) => method === 'api_key');
  if (!login) return ['Authorization'];
  note(
    `The cache key has \`X-Api-Key\`. If \`${login.at}\` reads its API keys from another header, it must send \`Cache-Control: private\`.`,
  );
  return ['Authorization', 'X-Api-Key'];
}
