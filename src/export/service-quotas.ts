import { UNRESERVED } from '../cloud/function-quota.js';
import type { Plan, PlanNote, RegionPlan, ServicePlan } from '../cloud/plan.js';
import { table } from './markdown.js';
import { securityGroupMembers } from './security-group-members.js';

/** Factor for the tasks of a service during a deployment: new tasks start before the old ones stop. */
const WHILE_DEPLOYED = 2;

/** The quotas that a region needs, by their names in Service Quotas. */
function quotasOf({ services, managed, databases, network, functionQuota }: RegionPlan): (readonly [string, number])[] {
  const sum = (all: readonly number[]): number => all.reduce((total, each) => total + each, 0);
  const vcpus = (all: readonly ServicePlan[]): number =>
    Math.ceil(
      sum(
        all.map(({ cpu, count, scaling, takeOver }) => {
          const maxTasks = Math.max(count, scaling?.max ?? 0, takeOver?.count ?? 0, takeOver?.scaling?.max ?? 0);
          return (maxTasks * cpu) / 1024;
        }),
      ) * WHILE_DEPLOYED,
    );
  const functions = managed.flatMap((each) => (each.is === 'function' ? [each.reserved] : []));
  const reserved = sum(functions.map((each) => each ?? 0)) + UNRESERVED;
  return (
    [
      ['EC2: EC2-VPC Elastic IPs', network.zones.length],
      ['EC2: Running On-Demand Standard (A, C, D, H, I, M, R, T, Z) instances', vcpus(services.filter(({ machine }) => machine !== null))],
      ['Fargate: On-Demand vCPU resource count', vcpus(services.filter(({ machine }) => machine === null))],
      ['EMR Serverless: Max concurrent vCPUs per account', sum(managed.map((each) => (each.is === 'spark' ? each.cpu : 0)))],
      [
        'Lambda: Concurrent executions',
        functions.length === 0 ? 0 : functions.includes(null) ? Math.max(functionQuota, reserved) : reserved,
      ],
      ['RDS: DB instances', sum(databases.map(({ shards, replicas }) => shards.length * (1 + replicas)))],
    ] as const
  ).filter(([, needed]) => needed > 0);
}

type Demand = readonly [component: string, quota: string, needed: number, byDefault: number];

/** The components that exceed a default quota for one resource. */
function exceededIn(region: RegionPlan): Demand[] {
  const rules = new Map<string, number>();
  for (const rule of region.access)
    for (const side of ['from', 'to'] as const) {
      const party = rule[side];
      if (party.party === 'component') rules.set(`${side} ${party.key}`, (rules.get(`${side} ${party.key}`) ?? 0) + 1);
    }
  const rulesOf = (key: string): number => Math.max(rules.get(`from ${key}`) ?? 0, rules.get(`to ${key}`) ?? 0);
  return [
    ...securityGroupMembers(region).map(({ component, key }): Demand => [
      component,
      'VPC: Inbound or outbound rules per security group',
      rulesOf(key),
      60,
    ]),
    ...region.caches.map(({ origin, shards, replicas }): Demand => [
      origin.component,
      'ElastiCache: Nodes per cluster',
      shards * (1 + replicas),
      90,
    ]),
    ...region.managed
      .filter((each) => each.is === 'kafka')
      .map(({ origin, brokers }): Demand => [origin.component, 'MSK: Brokers per cluster', brokers, 30]),
  ].filter(([, , needed, byDefault]) => needed > byDefault);
}

function highestOf(demands: readonly Demand[]): Map<string, number> {
  const highest = new Map<string, number>();
  for (const [, quota, needed] of demands) highest.set(quota, Math.max(needed, highest.get(quota) ?? 0));
  return highest;
}

/** Notes on components that cannot be deployed with the default quotas of an account. */
export function quotaNotes({ regions }: Plan): PlanNote[] {
  return regions.flatMap(exceededIn).map(([component, quota, needed, byDefault]) => ({
    component,
    message: `It needs ${needed} of the quota “${quota}”, whose default is ${byDefault}. Raise the quota before you deploy.`,
    warning: 'action',
  }));
}

/** The section on quotas and settings of the account. Without them, AWS rejects a deployment half way. */
export function accountNeeds(plan: Plan): string {
  const all = plan.regions.flatMap(({ managed }) => managed);
  const has = (is: string): boolean => all.some((each) => each.is === is);
  const backedUp = new Set(all.flatMap((each) => (each.is === 'backup' ? each.of : [])));
  // Both share the ARN format of Aurora, and are backed up only after an opt-in
  // (docs.aws.amazon.com/aws-backup/latest/devguide/assigning-resources-json.html).
  const optIns = (
    [
      ['documents', 'DocumentDB'],
      ['graph', 'Neptune'],
    ] as const
  ).filter(([is]) => all.some((each) => each.is === is && backedUp.has(each.origin.key)));
  const settings = [
    ...(has('search')
      ? [
          '- OpenSearch needs its service-linked role. Create it once per account: `aws iam create-service-linked-role --aws-service-name opensearchservice.amazonaws.com`.',
        ]
      : []),
    ...(optIns.length > 0
      ? [
          `- AWS Backup needs an opt-in for ${optIns.map(([, name]) => name).join(' and ')}: \`aws backup update-region-settings --resource-type-opt-in-preference ${optIns.map(([, name]) => `${name}=true`).join(',')}\`.`,
        ]
      : []),
    ...(has('boards') ? ['- Grafana needs IAM Identity Center for its users. Enable it first.'] : []),
  ];
  return [
    '## Account quotas and settings',
    'New accounts can have lower quotas. Check and raise them in Service Quotas. The table includes deployments, in which a service runs up to twice its tasks.',
    table(
      ['Region', 'Quota', 'Required'],
      plan.regions.flatMap((region) =>
        [...quotasOf(region), ...highestOf(exceededIn(region))].map(([name, needed]) => [region.code, name, String(needed)]),
      ),
    ),
    ...(settings.length > 0 ? [settings.join('\n')] : []),
  ].join('\n\n');
}
