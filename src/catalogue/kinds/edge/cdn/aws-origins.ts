import { isKind, type Component } from '../../../../model/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { listTargetsOfOrigin, VIEWER_ADDRESS_HEADER } from '../../../aws-resources/closed-origins.js';
import type { CdnOriginPlan, CdnPlan } from '../../../aws-resources/managed-services.js';
import { kebab, slug } from '../../../plan-parts/names.js';
import { flowsOf, noteShorterTimeouts, timeoutOf } from '../../../plan-parts/proxy-calls.js';
import { routed, warningFor, type Destination, type Note } from '../../../plan-parts/routing.js';
import type { EdgeCall } from '../../../plan-parts/traffic-edge.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { noteSharing } from './aws-sharing.js';
import { callsOfCdn, keyHeadersOf, requestsOf } from './aws-cache-key.js';
import { cachedPathsOf, uncachedPathsOf } from './aws-cached-paths.js';
import { isChangingCall } from '../../../contracts/data-calls.js';
import { lacking } from '../../../plan-parts/note.js';

type Cdn = ComponentView<'cdn'>;

interface Source extends Destination {
  readonly component: Component;
  readonly on: CdnOriginPlan['on'];
}

/** The default and the maximum of `OriginReadTimeout` in the API of CloudFront, in seconds. */
const TIMEOUT = { usual: 30, most: 120 };

/** The origins of a distribution. Null without any. */
export function originsOf(view: Cdn, context: PlanContext): Pick<CdnPlan, 'home' | 'origins' | 'isOptIn' | 'keyHeaders'> | null {
  const note: Note = (message, warning) => {
    context.note(view.component, message, warning);
  };
  // Gateways come last, so that the files of a site keep the region when it gets an API.
  const all = sourcesOf(view, context, note).sort((a, b) => Number(a.on === 'gateway') - Number(b.on === 'gateway'));
  const [home] = all;
  if (!home) return null;
  const isRemote = ({ component }: Source): boolean => context.placeOf(component).key !== context.placeOf(home.component).key;
  const remote = all.filter((each) => each.on === 'gateway' && isRemote(each));
  for (const { id, calls } of remote)
    note(
      `\`${id}\` is not an origin of CloudFront, because the export needs a gateway in the region of \`${home.id}\`.`,
      warningFor(calls),
    );
  const sources = all.filter((each) => !remote.includes(each));
  const ofCdn = callsOfCdn(view, context);
  const targets = routed(sources, 'wildcards', context.components, note);
  const service = targets.find(({ on }) => on !== 'bucket');
  if (service && targets[0]?.on === 'bucket')
    note(
      `Paths that no flow names go to \`${targets[0].id}\`. To send more of them to \`${service.id}\`, end the \`route\` of a flow with \`/*\`.`,
    );
  noteMissingPages(targets, note);
  const origins = targets.map((source): CdnOriginPlan => {
    const { id, component, on, matches, calls } = source;
    const { key } = context.originOf(component);
    const [domain] = context.domainsOf(id);
    const cached = cachedRequests(source, incoming(view, context), note);
    const cachedPaths = on === 'bucket' || calls.length === 0 || view.ttl === 0 ? null : cachedPathsOf(cached);
    return {
      key: context.newKey(`${context.originOf(view.component).key}_${key}`),
      to: key,
      on,
      ...(on === 'bucket' && isRemote(source) && { region: context.placeOf(component).key }),
      name: on !== 'balancer' ? null : domain === undefined ? { from: 'given' } : { from: 'domain', domain },
      matches,
      cachedPaths,
      uncachedPaths: uncachedPathsOf(calls, cachedPaths),
      ...(on !== 'bucket' && planAdmission(source, context, note)),
      timeout: on === 'bucket' ? null : readTimeout(source, note),
      grpc: on === 'balancer' && calls.some(({ protocol }) => protocol === 'grpc'),
      requests: on === 'bucket' || view.ttl === 0 ? [] : requestsOf(id, calls, ofCdn),
      spare: null,
    };
  });
  // With a service among its origins, CloudFront caches only the public routes for the TTL.
  const caching = { origins, isOptIn: origins.some(({ on }) => on !== 'bucket') };
  noteSharing(view, caching, note);
  return { home: context.originOf(home.component).key, ...caching, keyHeaders: keyHeadersOf(ofCdn, note) };
}

/** The headers that the load balancers behind the name of an origin need. */
function planAdmission({ id, on }: Source, context: PlanContext, note: Note): Pick<CdnOriginPlan, 'getsToken' | 'getsViewerAddress'> {
  if (on === 'gateway') {
    note(`Clients can also call \`${id}\` without CloudFront, because an HTTP API has no resource policy and no WAF.`);
    return {};
  }
  const targets = listTargetsOfOrigin(id, context).flatMap((each) => context.find(each) ?? []);
  const balancers = targets.flatMap((each) => context.balancer(each) ?? []);
  for (const { origin } of balancers.filter(({ isCdnOnly }) => !isCdnOnly))
    note(`\`${origin.component}\` admits all clients, because CloudFront is not its only caller in the design.`);
  return {
    ...(balancers.some(({ isCdnOnly }) => isCdnOnly) && { getsToken: true }),
    ...(balancers.some(({ firewall }) => firewall?.rate?.header === VIEWER_ADDRESS_HEADER) && { getsViewerAddress: true }),
  };
}

/** The bucket of a site has its index page only at the root. Without the right to list it, CloudFront gets 403 for a missing object. */
function noteMissingPages([first]: readonly Source[], note: Note): void {
  const pages = first?.on === 'bucket' ? first.calls.filter(({ route }) => /^\/[^.*]+$/.test(route?.path ?? '')) : [];
  const [page] = pages;
  if (first && page)
    note(
      `CloudFront reads \`${page.route?.path ?? ''}\` as the name of an object in \`${first.id}\`, and answers 403 if there is none. It serves \`index.html\` only at \`/\`. For a single-page application, add a CloudFront function that rewrites the paths of ${flowsOf(pages)}, or serve them from a \`web_server\`.`,
    );
}

function incoming({ id }: Cdn, context: PlanContext): EdgeCall[] {
  return context.callsTo(id).flatMap(({ calls }) => calls);
}

function sourcesOf(view: Cdn, context: PlanContext, note: Note): Source[] {
  const isWaf = (id: string): boolean => context.components.some((each) => each.id === id && isKind(each, 'waf'));
  const fetches = (to: string): EdgeCall[] =>
    context.callsTo(to).flatMap(({ calls }) => calls.filter(({ way }) => way.findLast((id) => !isWaf(id)) === view.id));
  const ids = context.originsOfCdn(view.id);
  return ids.flatMap((id): Source | [] => {
    const component = context.find(id);
    if (!component) return [];
    const calls = fetches(id);
    const source = { id, name: kebab(slug(component.name)), calls, component, isStatedDefault: id === view.origin };
    const refuse = (reason: string): [] => {
      note(lacking(id, `\`${id}\` is not an origin of CloudFront, because ${reason}.`), 'action');
      return [];
    };
    const balancer = context.balancer(component);
    const managed = context.managed(component);
    if (managed?.is === 'bucket') return { ...source, on: 'bucket' };
    if (managed?.is === 'gateway')
      return managed.authorization?.by === 'iam'
        ? refuse('it needs signed requests')
        : { ...source, on: 'gateway', onward: managed.routes };
    if (!balancer && isKind(component, 'load_balancer')) return refuse('it is not exported');
    if (!balancer) return refuse('it is not object storage, an API gateway or a load balancer');
    if (!balancer.public || balancer.listener.protocol !== 'HTTPS') return refuse('it is not a public load balancer of layer 7 with TLS');
    return { ...source, on: 'balancer', onward: balancer.targets };
  });
}

function readTimeout(source: Source, note: Note): number {
  const wanted = Math.max(1, Math.ceil(timeoutOf(source.calls, {}, TIMEOUT.usual)));
  const seconds = Math.min(TIMEOUT.most, wanted);
  if (seconds < wanted) note(`CloudFront waits at most ${seconds} s for \`${source.id}\`, although a call may take ${wanted} s.`, 'action');
  noteShorterTimeouts(source, seconds, note);
  return seconds;
}

/** The requests of a service that CloudFront may cache, with notes on those that it rejects. */
function cachedRequests({ id, on, calls }: Source, all: readonly EdgeCall[], note: Note): EdgeCall[] {
  const requests = all.filter(({ flow }) => calls.some((each) => each.flow === flow));
  const isUncached = ({ route, protocol }: EdgeCall): boolean =>
    !['GET', 'HEAD'].includes(route?.method ?? 'GET') || protocol === 'grpc' || protocol === 'websocket';
  if (on === 'bucket') {
    // A publisher writes to the bucket itself, and a purge is a call of the API of CloudFront.
    const writes = calls.filter((call) => isUncached(call) || (isChangingCall(call) && call.operation !== 'publish'));
    if (writes.length > 0) note(`The calls of ${flowsOf(writes)} fail, because the distribution only reads \`${id}\`.`, 'broken');
    return [];
  }
  // A request that only implies a change may still be a GET, so it keeps its private cache key.
  return requests.filter((call) => !isChangingCall(call) && call.operation !== 'purge' && !isUncached(call));
}
