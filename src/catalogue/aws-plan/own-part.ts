// Cuts the components of an export out of the regions of the whole design. Their neighbours become inputs and outputs.
import { keysIn, resourcesOf } from '../aws-resources/connected.js';
import type { ManagedPlan } from '../aws-resources/managed-services.js';
import type { Keys } from '../plan-parts/names.js';
import type {
  AccessRule,
  BalancerPlan,
  ConnectedPlan,
  OfferedPlan,
  Origin,
  RegionPlan,
  RegionResource,
  ServicePlan,
  Unbuilt,
} from '../aws-resources/plan.js';
import type { PlanNote } from '../plan-parts/note.js';
import { detachedText, reasonText, type Border } from './border.js';

type Note = (component: string, message: string, warning?: PlanNote['warning']) => void;

/** The regions with only the resources that the export builds. A system has only the regions that it needs. */
export function ownPart(regions: readonly RegionPlan[], border: Border, keys: Keys, note: Note): RegionPlan[] {
  const all = new Map(regions.flatMap(resourcesOf).map((each) => [each.plan.origin.key, each]));
  const cut = new Cut(all, border, note);
  const parts = regions.map((region) => cut.of(region, keys));
  if (border.system === undefined) return parts;
  const peers = parts.flatMap(({ access }) => access.flatMap(({ from, to }) => [from, to]));
  const needed = parts.filter(
    (part) => resourcesOf(part).length > 0 || peers.some((each) => each.party === 'region' && each.key === part.key),
  );
  return needed.length > 0 ? needed : parts.slice(0, 1);
}

/** The programs that call a resource, and the gateways that accept its tokens. */
function callersOf(resources: readonly RegionResource[], { key }: Origin): RegionResource['plan'][] {
  return resources
    .map(({ plan }) => plan)
    .filter((plan) => {
      if ('calls' in plan) return [...plan.calls, ...plan.uses].some((each) => each.key === key);
      return 'authorization' in plan && plan.authorization?.by === 'tokens' && plan.authorization.users === key;
    });
}

class Cut {
  private readonly outside = new Map<string, Unbuilt>();

  constructor(
    private readonly all: ReadonlyMap<string, RegionResource>,
    border: Border,
    private readonly note: Note,
  ) {
    for (const [key, { plan }] of all) {
      const other = border.outside(plan.origin);
      if (other) this.outside.set(key, other);
    }
  }

  of(region: RegionPlan, keys: Keys): RegionPlan {
    if (this.outside.size === 0) return region;
    const own: RegionPlan = {
      ...region,
      services: region.services.filter(this.isOwn),
      balancers: region.balancers.filter(this.isOwn).map((each) => this.balancer(each)),
      caches: region.caches.filter(this.isOwn),
      databases: region.databases.filter(this.isOwn),
      managed: region.managed.filter(this.isOwn).map((each) => this.managed(each)),
      alarms: region.alarms.filter(({ watches }) => !this.outside.has(watches)),
      access: region.access.filter((rule) => this.creates(rule)),
    };
    const built = resourcesOf(own);
    const sharesNames = region.access.some((rule) => {
      const ends = keysIn(rule).filter((key) => this.all.get(key)?.as === 'service');
      return ends.some((key) => !this.outside.has(key)) && ends.some((key) => this.outside.get(key)?.reason === 'system');
    });
    for (const each of region.managed) if (!this.isOwn(each)) this.noteForwarder(each);
    return {
      ...own,
      services: own.services.map((each) => this.service(each)),
      distant: region.distant.filter(
        ({ database }) =>
          this.isOwn(database) &&
          (callersOf(built, database.origin).length > 0 || own.databases.some(({ follows }) => follows?.key === database.origin.key)),
      ),
      connected: [...this.all.values()].flatMap((each) => this.connected(each, built, own.access)),
      offered: built.flatMap((each) => this.offered(each, region.access)),
      ...(sharesNames && { namespace: keys.take('namespace') }),
    };
  }

  private readonly isOwn = ({ origin }: { readonly origin: Origin }): boolean => !this.outside.has(origin.key);

  /** Between two systems, the one that joins the other creates both sides of a rule: the caller, or the target of a load balancer. */
  private creates(rule: AccessRule): boolean {
    const keys = keysIn(rule);
    const [first = '', last = first] = keys;
    if (keys.every((key) => this.outside.has(key))) return false;
    return this.outside.get(this.all.get(first)?.as === 'balancer' ? last : first)?.reason !== 'system';
  }

  private connected(resource: RegionResource, built: readonly RegionResource[], access: readonly AccessRule[]): ConnectedPlan | [] {
    const { origin } = resource.plan;
    const unbuilt = this.outside.get(origin.key);
    if (!unbuilt) return [];
    const callers = callersOf(built, origin).map((each) => each.origin.key);
    const hasRules = access.some((rule) => keysIn(rule).includes(origin.key));
    return callers.length > 0 || hasRules ? { origin, unbuilt, resource: this.withoutOwnParts(resource), callers, hasRules } : [];
  }

  /** A resource beyond the border, without the parts that only its own export can use. */
  private withoutOwnParts(resource: RegionResource): RegionResource {
    const { as, plan } = resource;
    if (as === 'balancer')
      return {
        as,
        plan: {
          ...plan,
          targets: plan.targets.filter(({ service }) => this.all.get(service)?.as === 'service' && !this.outside.has(service)),
        },
      };
    if (as === 'managed' && (plan.is === 'stream' || plan.is === 'kafka')) return { as, plan: { ...plan, deadLetters: false } };
    return resource;
  }

  private offered(resource: RegionResource, access: readonly AccessRule[]): OfferedPlan | [] {
    const { origin } = resource.plan;
    const callers = callersOf([...this.all.values()], origin).filter((each) => !this.isOwn(each));
    const joined = access.flatMap((rule) => (keysIn(rule).includes(origin.key) && !this.creates(rule) ? keysIn(rule) : []));
    const targets = resource.as === 'balancer' ? resource.plan.targets.filter(({ service }) => this.outside.has(service)) : [];
    const keys = new Set([...callers.map((each) => each.origin.key), ...joined, ...targets.map(({ service }) => service)]);
    const users = [...keys].flatMap((key) => this.outside.get(key) ?? []);
    if (users.length === 0) return [];
    for (const caller of callers.flatMap((each) => this.outside.get(each.origin.key) ?? []))
      if (caller.reason === 'existing')
        this.note(
          origin.component,
          `Give the existing \`${caller.component}\` the address in its output, and the login or IAM permissions.`,
          'step',
        );
    return {
      resource: resource.as === 'balancer' ? { as: 'balancer', plan: { ...resource.plan, targets } } : resource,
      users,
      startsFirst: callers.length > 0 && callers.every((each) => 'after' in each && each.after.includes(origin.key)),
    };
  }

  /** Service Connect does not reach an existing service, whose namespace is unknown. */
  private service(plan: ServicePlan): ServicePlan {
    return {
      ...plan,
      calls: plan.calls.filter(({ on, key }) => on !== 'service' || this.outside.get(key)?.reason !== 'existing'),
      after: plan.after.filter((key) => !this.outside.has(key)),
    };
  }

  private balancer(plan: BalancerPlan): BalancerPlan {
    for (const { service } of plan.targets) {
      const target = this.outside.get(service);
      if (target?.reason === 'existing')
        this.note(
          plan.origin.component,
          `Register the existing \`${target.component}\` with its target group, which is an output.`,
          'step',
        );
    }
    const pool = this.outside.get(plan.signIn?.users ?? '');
    if (!pool) return plan;
    this.note(plan.origin.component, `\`${pool.component}\` ${reasonText(pool)}, so the deployment needs its OIDC endpoints and a client.`);
    return { ...plan, signIn: { users: null } };
  }

  private managed(plan: ManagedPlan): ManagedPlan {
    const { component } = plan.origin;
    for (const { key, stream, topic, queue } of plan.is === 'function' ? plan.sources : []) {
      const source = this.outside.get(key);
      if (source?.reason === 'existing' && (topic ?? queue) !== undefined)
        this.note(component, `Let the security group of \`${source.component}\` admit itself, because Lambda polls from it.`, 'step');
      if (source && stream)
        this.note(
          component,
          `It has no dead letters for \`${source.component}\`, which ${reasonText(source)}. A record that always fails is skipped after ${stream.retries} retries.`,
          'action',
        );
    }
    if (plan.is !== 'spark') return plan;
    for (const other of plan.uses.flatMap(({ key }) => this.outside.get(key) ?? [])) this.note(component, detachedText(other), 'action');
    return { ...plan, uses: plan.uses.filter(({ key }) => !this.outside.has(key)) };
  }

  /** Warns the targets of a gateway, a CDN or a schedule beyond the border. */
  private noteForwarder(plan: ManagedPlan): void {
    const other = this.outside.get(plan.origin.key);
    for (const key of targetsOf(plan)) {
      const target = this.all.get(key)?.plan;
      if (other && target && this.isOwn(target)) this.note(target.origin.component, detachedText(other), 'broken');
    }
  }
}

function targetsOf(plan: ManagedPlan): string[] {
  if (plan.is === 'gateway') return plan.routes.map(({ to }) => to);
  if (plan.is === 'cdn') return plan.origins.map(({ to }) => to);
  return plan.is === 'schedule' ? [plan.target] : [];
}
