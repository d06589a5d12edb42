// The quotas of single resources that only an export has, such as the rules of a security group.
import { sum } from '../../base/index.js';
import { CLOUDFRONT_PREFIX_LIST } from '../aws-resources/closed-origins.js';
import type { UsePlan } from '../aws-resources/managed-services.js';
import { RULES_PER_GROUP, type AccessRule, type Plan, type RegionPlan } from '../aws-resources/plan.js';
import type { FixedLimitRecord, MeasureFacts } from '../contracts/limits/limit-record.js';
import type { PlanNote } from '../plan-parts/note.js';
import { cacheBehaviours } from '../aws-resources/cache-behaviours.js';
import type { Tool } from './tool.js';
import { listenerRules } from './listener-rules.js';
import { securityGroupMembers } from './security-group-members.js';

/** A demand that follows from the resources of an export. */
interface PlanMeasure extends MeasureFacts {
  /** True if the need is an estimate, because it includes values that AWS generates. */
  readonly isEstimate?: boolean;
  /** The only tool whose export has this need. */
  readonly tool?: Tool;
  needs(region: RegionPlan): (readonly [component: string, needed: number])[];
}

type Quota = FixedLimitRecord<PlanMeasure>;

interface QuotaFields extends Omit<PlanMeasure, keyof MeasureFacts> {
  /** The product and the limited thing, as in Service Quotas. */
  readonly name: `${keyof typeof PAGES}: ${string}`;
  readonly limit: number;
  /** The remedy for a quota that AWS does not raise. */
  readonly remedy?: string;
}

/** The page on the quotas of each service, at docs.aws.amazon.com. */
const PAGES = {
  VPC: 'vpc/latest/userguide/amazon-vpc-limits',
  ElastiCache: 'AmazonElastiCache/latest/dg/quota-limits',
  MSK: 'msk/latest/developerguide/limits',
  'API Gateway': 'apigateway/latest/developerguide/http-api-quotas',
  CloudFront: 'AmazonCloudFront/latest/DeveloperGuide/cloudfront-limits',
  ELB: 'elasticloadbalancing/latest/application/load-balancer-limits',
  ECS: 'general/latest/gr/ecs-service',
  Lambda: 'lambda/latest/dg/configuration-envvars',
  IAM: 'IAM/latest/UserGuide/reference_iam-quotas',
} as const;

function quotaOf({ name, limit, remedy, ...measure }: QuotaFields): Quota {
  const [product, label] = name.split(': ') as [keyof typeof PAGES, string];
  return {
    product,
    label,
    measure: { name: 'resources of an export', unit: '1', type: 'quota', ...measure },
    scope: 'component',
    formula: limit,
    source: { text: `Quotas of ${product}`, url: `https://docs.aws.amazon.com/${PAGES[product]}.html` },
    excess: 'fails',
    ...(remedy === undefined ? { isRaisedOnRequest: true } : { advice: remedy }),
  };
}

/** Estimated length of an ARN, a URL or a host name, and of the text around it in a policy or an environment. */
export const LINK_LENGTH = 110;

export const LAMBDA_VARIABLE_BYTES = 4096;

const DIVIDE = 'Divide it into components with fewer dependencies.';

const FIELDS: readonly QuotaFields[] = [
  { name: 'VPC: Inbound or outbound rules per security group', limit: RULES_PER_GROUP, needs: rulesOf },
  {
    name: 'ElastiCache: Nodes per cluster (cluster mode enabled)',
    limit: 90,
    needs: ({ caches }) => caches.map(({ origin, shards, replicas }) => [origin.component, shards * (1 + replicas)]),
  },
  {
    // The quota for clusters with ZooKeeper, which the exported version has.
    name: 'MSK: Brokers per cluster',
    limit: 30,
    needs: ({ managed }) => managed.filter((each) => each.is === 'kafka').map(({ origin, brokers }) => [origin.component, brokers]),
  },
  {
    name: 'API Gateway: Routes per HTTP API',
    limit: 300,
    needs: ({ managed }) =>
      managed
        .filter((each) => each.is === 'gateway')
        .map(({ origin, routes }) => [origin.component, 1 + routes.flatMap(({ matches }) => matches).length]),
  },
  {
    name: 'CloudFront: Cache behaviors per distribution',
    limit: 75,
    needs: ({ managed }) =>
      managed.filter((each) => each.is === 'cdn').map((cdn) => [cdn.origin.component, 1 + cacheBehaviours(cdn).length]),
  },
  {
    name: 'ELB: Rules per Application Load Balancer',
    limit: 100,
    needs: ({ balancers }) => balancers.map((balancer) => [balancer.origin.component, listenerRules(balancer).length]),
  },
  {
    name: 'ELB: Target Groups per Application Load Balancer',
    limit: 100,
    remedy: 'Divide its services between several load balancers.',
    needs: ({ balancers }) => balancers.map(({ origin, targets }) => [origin.component, targets.length]),
  },
  {
    name: 'ECS: Target groups per service',
    limit: 5,
    remedy: 'Put it behind fewer load balancers.',
    needs: ({ services, balancers }) => {
      const targets = Map.groupBy(
        balancers.flatMap((each) => each.targets),
        ({ service }) => service,
      );
      return services.map(({ origin }) => [origin.component, targets.get(origin.key)?.length ?? 0]);
    },
  },
  {
    name: 'ECS: Capacity providers per cluster',
    limit: 20,
    remedy: 'Each service with an `instance` in its region has one. Run some of them on Fargate.',
    needs: ({ services }) => services.filter(({ machine }) => machine).map(({ origin }, index) => [origin.component, index + 1]),
  },
  {
    name: 'Lambda: Bytes of environment variables',
    limit: LAMBDA_VARIABLE_BYTES,
    remedy: DIVIDE,
    isEstimate: true,
    needs: ({ managed }) =>
      managed
        .filter((each) => each.is === 'function')
        .map(({ origin, calls, uses, program: { env, secrets } }) => [
          origin.component,
          (calls.length + uses.length + secrets.length) * LINK_LENGTH + new TextEncoder().encode(env.join()).length,
        ]),
  },
  {
    // The CDK moves the excess to managed policies.
    name: 'IAM: Characters of the inline policies of a role',
    limit: 10_240,
    remedy: DIVIDE,
    isEstimate: true,
    tool: 'terraform',
    needs: ({ services, managed }) =>
      [...services, ...managed.filter((each) => each.is === 'function')].map(({ origin, uses }) => [origin.component, policyLength(uses)]),
  },
];

export const RESOURCE_QUOTAS: readonly Quota[] = FIELDS.map(quotaOf);

function nameOf({ product, label }: Quota): string {
  return `${product}: ${label}`;
}

function rulesOf(region: RegionPlan): (readonly [string, number])[] {
  const sides = (['from', 'to'] as const).map((side) =>
    Map.groupBy(region.access, ({ [side]: party }) => (party.party === 'component' ? party.key : '')),
  );
  return securityGroupMembers(region).map(({ component, key }) => [
    component,
    Math.max(...sides.map((rules) => sum((rules.get(key) ?? []).map(weighRule)))),
  ]);
}

function weighRule({ from }: AccessRule): number {
  return from.party === 'cloudfront' ? CLOUDFRONT_PREFIX_LIST.weight : 1;
}

function policyLength(uses: readonly UsePlan[]): number {
  return uses.reduce((total, { actions }) => total + (actions.length > 0 ? JSON.stringify(actions).length + LINK_LENGTH : 0), 0);
}

function exceededIn(region: RegionPlan): { readonly quota: Quota; readonly component: string; readonly needed: number }[] {
  return RESOURCE_QUOTAS.flatMap((quota) =>
    quota.measure.needs(region).flatMap(([component, needed]) => (needed > quota.formula ? [{ quota, component, needed }] : [])),
  );
}

/** The adjustable quotas that a region exceeds, each with its highest need. */
export function quotasToRaise(region: RegionPlan): (readonly [quota: string, needed: number])[] {
  const adjustable = exceededIn(region).filter(({ quota }) => quota.isRaisedOnRequest);
  return [...Map.groupBy(adjustable, ({ quota }) => nameOf(quota))].map(([name, all]) => [
    name,
    Math.max(...all.map(({ needed }) => needed)),
  ]);
}

/** Warnings on components that cannot be deployed with the default quotas of an account. */
export function quotaNotes({ regions }: Plan, tool: Tool): PlanNote[] {
  return regions
    .flatMap(exceededIn)
    .filter(({ quota }) => (quota.measure.tool ?? tool) === tool)
    .map(({ quota, component, needed }) => {
      const [name, { formula: limit, advice: remedy, measure }] = [nameOf(quota), quota];
      const advice =
        remedy === undefined ? `whose default is ${limit}. Raise the quota before you deploy.` : `which is fixed at ${limit}. ${remedy}`;
      return {
        component,
        message: `It needs ${measure.isEstimate ? 'about ' : ''}${needed} of the quota “${name}”, ${advice}`,
        warning: 'action',
      };
    });
}
