/** Settings of resources without data that one deployment cannot change, or only with an outage. The manifest lists them as `KEY=SETTING_VALUE`. */
import type { ManagedPlan } from '../../../catalogue/aws-resources/managed-services.js';
import type { BalancerPlan, Origin, Plan } from '../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';

/** The warning for a change, by the setting. */
const CHANGES = {
  balancer:
    'Another layer or visibility replaces the load balancer, with an outage and a new address. Its deletion protection stops that, and Terraform cannot plan the change from layer 7 to 4. Add a second load balancer instead, and then remove this one.',
  service:
    'A change between Fargate and `instance` can replace the ECS service, with an outage. To avoid it, add a second component, and then remove this one.',
  connect:
    'ECS rejects another protocol for a name in Service Connect. Delete the ECS service before you deploy, or add a second component and then remove this one.',
  task: 'Its ECS service is deleted, and each run of its schedule starts a task. Its image must exit after one run, or the tasks accumulate.',
  routing:
    'Route 53 rejects records of one name with different routing policies. Replace all its records in one change batch of Route 53 before you deploy.',
  zones:
    'Terraform replaces a load balancer of layer 4 that loses a zone, and its deletion protection stops that. Remove the subnet in AWS before you deploy.',
  listener:
    'CloudFormation creates its new listener before it deletes the one on the same port, which ELB rejects. Delete the listener in AWS before you deploy.',
  alias:
    'A function that gets or loses `provisioned` is called at another address, and the permission of the gateway is replaced. Requests can fail until the deployment ends. Deploy at a quiet time.',
} as const;

const REMOVAL = 'Its load balancer has deletion protection. Deploy the earlier export without it first.';

interface FixedSetting {
  readonly origin: Origin;
  readonly of: keyof typeof CHANGES;
  readonly value: string;
}

function settingsOf({ regions, domains }: Plan, tool: Tool): FixedSetting[] {
  return [
    ...regions.flatMap(({ balancers, services, managed }): FixedSetting[] => [
      ...balancers.map(({ origin, type, public: open }) => ({
        origin,
        of: 'balancer' as const,
        value: `${type}_${open ? 'public' : 'internal'}`,
      })),
      ...balancers.flatMap((balancer) => networkSettings(balancer, tool)),
      ...services.map(({ origin, discoverable, connect }) => ({
        origin,
        of: 'connect' as const,
        value: discoverable ? connect.protocol : 'none',
      })),
      ...services.map(({ origin, machine, scheduled }): FixedSetting => ({
        origin,
        of: scheduled ? 'task' : 'service',
        value: machine && !scheduled ? 'instances' : 'fargate',
      })),
      ...aliasSettings(managed),
    ]),
    ...domains.flatMap(({ origin, records: [first] }): FixedSetting[] =>
      first ? [{ origin, of: 'routing', value: first.routing.policy }] : [],
    ),
  ];
}

/** The settings of a load balancer of layer 4 that only one tool cannot change. */
function networkSettings({ origin, type, zones, listener }: BalancerPlan, tool: Tool): FixedSetting[] {
  if (type !== 'network') return [];
  if (tool === 'terraform') return [{ origin, of: 'zones', value: zones.map((zone) => zone.slice(-1)).join('') }];
  return listener.port === 443 ? [{ origin, of: 'listener', value: listener.protocol }] : [];
}

/** For each gateway with functions, the keys of those that it calls through the alias of their provisioned instances. */
function aliasSettings(managed: readonly ManagedPlan[]): FixedSetting[] {
  const provisioned = new Set(managed.flatMap((each) => (each.is === 'function' && each.provisioned > 0 ? [each.origin.key] : [])));
  return managed.flatMap((each): FixedSetting[] => {
    const functions = each.is === 'gateway' ? each.routes.filter(({ on }) => on === 'function').map(({ to }) => to) : [];
    const value = functions
      .filter((key) => provisioned.has(key))
      .sort()
      .join('_');
    return functions.length > 0 ? [{ origin: each.origin, of: 'alias', value: value === '' ? 'none' : value }] : [];
  });
}

/** The fixed settings of a plan for its manifest, and warnings on those that differ from the last export. */
export function fixedSettings(
  plan: Plan,
  tool: Tool,
  { fixed = [], components }: PreviousExport,
): { readonly fixed: string[]; readonly notes: PlanNote[] } {
  const after = settingsOf(plan, tool);
  const notes = fixed.flatMap((entry): PlanNote[] => {
    const [, key, of, value = ''] = /^(\w+)=([a-z]+)_(\w+)$/.exec(entry) ?? [];
    const now = after.find((each) => each.origin.key === key && each.of === of);
    if (!now) {
      const component = components.find((each) => each.key === key)?.id ?? key ?? '';
      if (of === 'service' && after.some((each) => each.origin.key === key && each.of === 'task'))
        return [{ component, message: CHANGES.task, warning: 'action' }];
      return of === 'balancer' ? [{ component, message: REMOVAL, warning: 'action' }] : [];
    }
    if (of === 'connect' && [value, now.value].includes('none')) return [];
    const isSame = now.of === 'zones' ? Array.from(value).every((zone) => now.value.includes(zone)) : now.value === value;
    return isSame ? [] : [{ component: now.origin.component, message: CHANGES[now.of], warning: 'action' }];
  });
  return { fixed: after.map(({ origin, of, value }) => `${origin.key}=${of}_${value}`), notes };
}
