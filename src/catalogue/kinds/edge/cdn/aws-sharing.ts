// The notes on the responses that CloudFront shares.
import { listed } from '../../../../base/index.js';
import { allBehaviours, unsharedFlows, type CacheBehaviour } from '../../../aws-resources/cache-behaviours.js';
import type { CdnPlan } from '../../../aws-resources/managed-services.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import type { Note } from '../../../plan-parts/routing.js';

type Cdn = ComponentView<'cdn'>;

const quoted = (names: readonly string[]): string => listed([...new Set(names)].map((name) => `\`${name}\``));

export function noteSharing(cdn: Cdn, plan: Pick<CdnPlan, 'origins' | 'isOptIn'>, note: Note): void {
  const { perClient, uncached } = unsharedFlows(plan);
  if (perClient.length > 0)
    note(
      `CloudFront caches the responses of ${quoted(perClient)} for each client, because the cache key has the credentials. To share them, serve them from \`object_storage\`, or on a \`route\` of their own that needs no token.`,
      'action',
    );
  const behaviours = allBehaviours(plan);
  const hasTtl = ({ target, isCached, shared }: CacheBehaviour): boolean =>
    plan.isOptIn ? shared !== null : isCached && target.requests.length > 0;
  if (behaviours.some((each) => each.isWide && hasTtl(each)))
    note(
      'CloudFront also caches paths that no flow names, because a cached flow has no `route` with a fixed part. Personal pages must send `Cache-Control: no-store`.',
    );
  if (!plan.isOptIn) return;
  if (uncached.length > 0)
    note(
      `CloudFront does not cache ${quoted(uncached)}, because personal responses have the same path pattern. Give each flow a \`route\` of its own.`,
      'action',
    );
  const personal = plan.origins.flatMap(({ requests }) => requests.flatMap(({ flow, response }) => (response === 'personal' ? flow : [])));
  if (personal.length > 0)
    note(
      `CloudFront caches a response of ${quoted(personal)} only if its \`Cache-Control\` allows it${cdn.hit_ratio === undefined ? '' : ', as `hit_ratio` assumes'}. Such a response must set no cookie. Write \`${cdn.id}: read\` in each flow whose response is the same for all users.`,
    );
  noteCookies(behaviours, note);
}

function noteCookies(behaviours: readonly CacheBehaviour[], note: Note): void {
  const pathsOf = (some: readonly CacheBehaviour[]): string => quoted(some.map(({ path }) => path));
  const anonymous = behaviours.filter(({ shared }) => shared === 'anonymous');
  if (anonymous.length > 0)
    note(
      `All visitors share the responses at ${pathsOf(anonymous)}. The origin gets no cookies there, sets none, and gets only the headers of the cache key.`,
    );
  const others = behaviours.filter(({ shared }) => shared === 'public');
  // A service with writes probably has a sign-in, also when the design does not say so.
  const coversSignIn = others.some(
    ({ isWide, target }) =>
      isWide && target.requests.some(({ credentials, response }) => credentials === 'session' || response === 'uncacheable'),
  );
  if (others.length > 0)
    note(
      `CloudFront removes \`Set-Cookie\` from all responses at ${pathsOf(others)}, because visitors share them. A path that sets cookies, such as a sign-in form, needs a flow of its own with a \`route\` like "POST /login".`,
      coversSignIn ? 'action' : undefined,
    );
}
