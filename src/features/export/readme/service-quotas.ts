import { cacheBehaviours, sharedPolicies } from '../../../catalogue/aws-resources/cache-behaviours.js';
import { sum } from '../../../base/index.js';
import { UNRESERVED_INSTANCES } from '../../../catalogue/kinds/compute/function/limits.js';
import type { Plan, RegionPlan, ServicePlan } from '../../../catalogue/aws-resources/plan.js';
import { table } from '../output/markdown.js';
import { quotasToRaise } from '../../../catalogue/aws-plan/resource-quotas.js';

/** Factor for the tasks of a service during a deployment: new tasks start before the old ones stop. */
const WHILE_DEPLOYED = 2;

/** The quotas that a region needs, by their names in Service Quotas. */
function quotasOf({
  services,
  balancers,
  caches,
  managed,
  databases,
  network,
  hasNat,
  functionQuota,
}: RegionPlan): (readonly [string, number])[] {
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
  const cdns = managed.filter((each) => each.is === 'cdn');
  const reserved = sum(functions.map((each) => each ?? 0)) + UNRESERVED_INSTANCES;
  return (
    [
      ['EC2: EC2-VPC Elastic IPs', hasNat ? network.zones.length : 0],
      ['EC2: Running On-Demand Standard (A, C, D, H, I, M, R, T, Z) instances', vcpus(services.filter(({ machine }) => machine !== null))],
      ['Fargate: On-Demand vCPU resource count', vcpus(services.filter(({ machine }) => machine === null))],
      ['EMR Serverless: Max concurrent vCPUs per account', sum(managed.map((each) => (each.is === 'spark' ? each.cpu : 0)))],
      [
        'Lambda: Concurrent executions',
        functions.length === 0 ? 0 : functions.includes(null) ? Math.max(functionQuota, reserved) : reserved,
      ],
      ['ELB: Application Load Balancers per Region', balancers.filter(({ type }) => type === 'application').length],
      ['ELB: Network Load Balancers per Region', balancers.filter(({ type }) => type === 'network').length],
      [
        'CloudFront: Cache policies per AWS account',
        sum(cdns.map((cdn) => new Set(cdn.origins.map(({ on }) => on)).size + sharedPolicies(cdn).size)),
      ],
      ['CloudFront: Cache behaviors per distribution', Math.max(0, ...cdns.map((cdn) => 1 + cacheBehaviours(cdn).length))],
      ['ElastiCache: Nodes per Region', sum(caches.map(({ shards, replicas }) => shards * (1 + replicas)))],
      ['MSK: Brokers per account', sum(managed.map((each) => (each.is === 'kafka' ? each.brokers : 0)))],
      ['RDS: DB instances', sum(databases.map(({ shards, replicas }) => shards.length * (1 + replicas)))],
    ] as const
  ).filter(([, needed]) => needed > 0);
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
        [...quotasOf(region), ...quotasToRaise(region)].map(([name, needed]) => [region.code, name, String(needed)]),
      ),
    ),
    ...(settings.length > 0 ? [settings.join('\n')] : []),
  ].join('\n\n');
}
