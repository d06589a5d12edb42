// The old settings of gateways, load balancers, CDNs and user pools.
import type { CdnPlan, GatewayPlan } from '../../../catalogue/aws-resources/managed-services.js';
import type { BalancerPlan } from '../../../catalogue/aws-resources/plan.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import { inferredTargetsOf } from '../../../catalogue/kinds/edge/load_balancer/targets.js';
import { kebab } from '../../../catalogue/plan-parts/names.js';
import type { RequestMatch } from '../../../catalogue/plan-parts/request-match.js';
import { trafficOf } from '../../../catalogue/plan/traffic.js';
import { offerFirewall, offerProperty } from './offers.js';
import { CLOSED_FUNCTIONS, MOVED_DEFAULT, needsDefaultRoute, SHARED_TARGETS } from './routes.js';
import { asking, BEFORE_0_3, closing, IN_0_1, ONLY_LISTED, row, UP_TO_0_2, upTo, type Dropped, type Row, type Site } from './row.js';

type Proxy = GatewayPlan | BalancerPlan | CdnPlan;

const PROXIES = ['gateway', 'balancer', 'cdn'] as const;

/** The targets of a proxy by their keys. The first one is the default, if there is any. */
function listTargets(proxy: Proxy): readonly { readonly to: string; readonly matches: readonly RequestMatch[] }[] {
  if ('targets' in proxy)
    return proxy.targets
      .filter(({ weight }, index) => weight === null || index === 0)
      .map(({ service, matches }) => ({ to: service, matches }));
  return proxy.is === 'gateway' ? proxy.routes : proxy.origins;
}

function reviewDefault(proxy: Proxy, { component, design, listed }: Site): Dropped | false {
  const targets = listTargets(proxy);
  const isClosed = 'routes' in proxy && !proxy.routes.some(({ isDefault }) => isDefault);
  if (isClosed || targets.length < 2 || targets[0]?.to === listed) return false;
  const calls = trafficOf(design).edges.flatMap(({ from, calls: own }) => (from === component.id ? own : []));
  return needsDefaultRoute(calls) && asking(listed === undefined ? MOVED_DEFAULT : `${MOVED_DEFAULT} They went to \`${listed}\`.`);
}

/** Each target except the first got `/NAME/*`, whatever its routes said. */
function reviewPaths(proxy: Proxy, { listed }: Site): Dropped[] {
  return listTargets(proxy)
    .slice(1)
    .map(({ to, matches }) => ({ name: kebab(to), matches }))
    .filter(({ name }) => listed?.split(',').includes(name) ?? true)
    .filter(
      ({ name, matches }) => !matches.some(({ method, segments, hasRest }) => method === null && hasRest && segments.join('/') === name),
    )
    .map(({ name }) =>
      closing(
        `Requests under \`/${name}/*\` no longer go to the target of that name. If clients use that path, write a flow with \`route: "/${name}/*"\`.`,
      ),
    );
}

/** The limit for each client applied to all clients together. */
function reviewThrottle({ throttle }: GatewayPlan, { component }: Site): Dropped | false {
  const limit = viewOf<'api_gateway'>(component).rate_limit;
  if (typeof limit !== 'object' || limit.amount >= throttle.rate) return false;
  const rate = `${Number(limit.amount.toPrecision(6))}/s`;
  return asking(
    `Its throttle for all clients together rises from ${rate} to ${throttle.rate}/s.`,
    offerProperty(component, 'rate_limit', rate),
  );
}

function hasAuthorizer({ component }: Site): boolean {
  return viewOf<'api_gateway'>(component).authentication !== 'none';
}

export const EDGE_ROWS: readonly Row[] = [
  row(
    'sign_up',
    ['users'],
    (old, tool) => tool === 'terraform' && old.isUpTo('0.3.0'),
    ({ signed }, { component }) =>
      !signed &&
      !isSet(component, 'sign_up') &&
      closing(
        'Visitors can no longer register. In the last export, anyone could register and get a token, so review the accounts. If users register themselves, write `sign_up: open`.',
      ),
  ),
  row(
    'service_ttl',
    ['cdn'],
    upTo('0.4.0'),
    ({ isOptIn }) =>
      isOptIn &&
      closing(
        'CloudFront now caches only the public routes of a service for the `ttl`, and removes `Set-Cookie` there, so that visitors cannot get the same session. Invalidate `/*` after the deployment. To cache a response, write `read` on its call to the CDN. A sign-in page needs a flow of its own with a `route`.',
      ),
  ),
  row(
    'cached_paths',
    ['cdn'],
    upTo('0.3.0'),
    ({ origins }) =>
      origins.some(({ cachedPaths }) => cachedPaths !== null) &&
      closing(
        'CloudFront no longer caches the paths of a service that no flow names, because such a page can be personal. To cache every path, write `route: "GET /*"` in a flow that reads.',
      ),
  ),
  row(
    'unmatched',
    ['gateway'],
    upTo('0.5.0'),
    ({ routes }, { old }) =>
      routes.some(({ on, isDefault }) => on === 'function' && !isDefault) &&
      // Only in the first releases could a function be the default beside a server.
      (old.isUpTo('0.3.0') || !routes.some(({ on }) => on === 'balancer')) &&
      closing(CLOSED_FUNCTIONS),
  ),
  row('paths', PROXIES, UP_TO_0_2, reviewPaths),

  row('default_target', PROXIES, upTo('0.3.0'), reviewDefault),
  row(
    'targets',
    ['balancer'],
    () => true,
    ({ targets }, { component, design, listed }) =>
      listed !== 'shared' &&
      targets.some(({ weight }) => weight !== null) &&
      inferredTargetsOf(viewOf<'load_balancer'>(component), design).length > 0 &&
      asking(SHARED_TARGETS),
  ),
  row('throttle', ['gateway'], UP_TO_0_2, reviewThrottle),
  row(
    'payload_format',
    ['gateway'],
    upTo('0.5.0'),
    ({ payloadFormat }, { component }) =>
      payloadFormat === '1.0' &&
      !isSet(component, 'payload_format') &&
      asking(
        'Its functions get the event of a REST API in place of the payload format 2.0.',
        offerProperty(component, 'payload_format', 'v2'),
      ),
  ),
  row(
    'preflights',
    ['gateway'],
    upTo('0.5.0'),
    ({ answersPreflights }, site) =>
      answersPreflights &&
      !hasAuthorizer(site) &&
      asking(
        'It now lets pages of any origin read its responses, and replaces the CORS headers of your code. To answer preflights yourself, write a flow with `route: "OPTIONS /*"`.',
      ),
  ),
  row(
    'preflights',
    ['balancer'],
    upTo('0.5.0'),
    ({ targets }) =>
      targets.some(({ matches }) => matches.some(({ method }) => method === 'OPTIONS')) && {
        message: 'It now sends the CORS preflights of a `route` to the target of that route. Check that this target answers them.',
      },
  ),
  row(
    'wiring',
    ['gateway'],
    BEFORE_0_3,
    ({ answersPreflights }, site) =>
      answersPreflights &&
      hasAuthorizer(site) &&
      asking('It now answers CORS preflights without its authorizer. Remove the routes and CORS rules that you have added for them.'),
  ),
  row(
    'wiring',
    ['balancer'],
    BEFORE_0_3,
    ({ certificate }) =>
      certificate?.from === 'domains' &&
      certificate.subdomain !== undefined &&
      asking(
        'It now gets a certificate and a DNS record for CloudFront, in place of those that you gave it. Remove yours after the deployment.',
      ),
  ),
  row(
    'address',
    ['balancer'],
    upTo('0.5.0'),
    ({ host }) =>
      host?.from === 'given' &&
      asking(
        'Programs now call it by a name that its certificate covers, in place of its DNS name on AWS. Set that name as an input, or give it a `dns`.',
      ),
  ),
  row(
    'host',
    ['cdn'],
    upTo('0.3.0'),
    ({ origins }) =>
      origins.some(({ on }) => on === 'balancer') &&
      asking(
        'Its applications now get the public name in the `Host` header, in place of that of the load balancer. Add it to their allowed hosts.',
      ),
  ),

  row(
    'firewall',
    ['balancer', 'cdn'],
    IN_0_1,
    (entry, { component, design }) =>
      !entry.firewall?.managedRules &&
      ('is' in entry || (entry.type === 'application' && (entry.public || entry.firewall !== null))) &&
      asking('It loses the managed rules of AWS WAF against common attacks.', offerFirewall(design, component)),
  ),
  row(
    'large_bodies',
    ['balancer', 'cdn'],
    UP_TO_0_2,
    ({ firewall }) =>
      firewall?.uploads === true &&
      asking(
        'Its WAF lets bodies above 8 KiB pass, because a flow uploads. The last export can have blocked them, so limit their size in your application.',
      ),
  ),
  row('threat_protection', ['users'], IN_0_1, () =>
    asking(
      'It moves from the Plus plan of Cognito to Essentials, and loses the threat protection. To keep that, set `threat_protection` in the call of its Terraform module. In the CDK, edit `featurePlan` in `lib/constructs/user-pool.ts`, and add `standardThreatProtectionMode`.',
    ),
  ),
  row('false_alarms', [...PROXIES, 'service', 'function'], ONLY_LISTED, () => ({
    message: 'Its alarms that fire without a fault are deleted. To watch all its flows together, write an `alert`.',
  })),
];
