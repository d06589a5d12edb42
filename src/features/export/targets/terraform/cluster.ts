import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { isCreated, printShared, shared, unlessGiven } from './existing.js';
import { choice, list, nested, type Expression } from './syntax/hcl.js';
import type { Scope } from './scope.js';
import { usesFargateSpot } from '../../../../catalogue/aws-resources/spot-capacity.js';
import { ignoreChanges } from './final-snapshot.js';

const FILE = 'compute.tf';

export function printCluster(scope: Scope, region: RegionPlan): void {
  const main = scope.label(region);
  scope.resource(
    FILE,
    'aws_ecs_cluster',
    main,
    [
      ...unlessGiven(scope, region, 'ecs_cluster'),
      ['name', scope.namedMain(region)],
      null,
      ['tags', scope.regionTags(region, scope.named(main))],
      nested('setting', [
        ['name', 'containerInsights'],
        ['value', 'enabled'],
      ]),
    ],
    region,
  );
  printShared(scope, region, FILE, ['cluster_name', 'cluster_arn']);
  if (!region.services.some(usesFargateSpot)) return;
  scope.resource(
    FILE,
    'aws_ecs_cluster_capacity_providers',
    main,
    [
      ...unlessGiven(scope, region, 'ecs_cluster'),
      ['cluster_name', shared(scope, region, 'cluster_name')],
      ['capacity_providers', list(['FARGATE', 'FARGATE_SPOT'])],
      // ECS adds the providers of Managed Instances itself (github.com/hashicorp/terraform-provider-aws/issues/44783).
      ignoreChanges('capacity_providers'),
    ],
    region,
  );
}

/** The name of an ECS service. It has the prefix in an existing cluster, which other environments can share. */
export function serviceName(scope: Scope, region: RegionPlan, key: string): Expression | string {
  return region.vpc === 'own' ? kebab(key) : choice(isCreated(scope, region, 'ecs_cluster'), kebab(key), scope.named(key));
}
