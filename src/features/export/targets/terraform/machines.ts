import type { RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import type { MachinePlan } from '../../../../catalogue/plan-parts/container-sizes.js';
import { list, nested, ref, template, type Expression } from './syntax/hcl.js';
import { subnetIds } from './network.js';
import { assumedBy } from './policy.js';
import type { Scope } from './scope.js';
import { shared } from './existing.js';

const FILE = 'compute.tf';

/**
 * Required prefix of role names that ECS can pass to instances
 * (docs.aws.amazon.com/AmazonECS/latest/developerguide/managed-instances-instance-profile.html).
 */
const INSTANCE_ROLE = 'ecsInstanceRole-';

/** AWS managed policies: for ECS, which starts and stops instances, and for the instances, which report to ECS. */
const POLICIES = {
  machines: 'AmazonECSInfrastructureRolePolicyForManagedInstances',
  instances: 'AmazonECSInstanceRolePolicyForManagedInstances',
} as const;

/**
 * EC2 instances for the tasks of a service. ECS starts, patches and replaces them, and nobody can log in to them
 * (docs.aws.amazon.com/AmazonECS/latest/developerguide/managed-instances-security.html).
 */
export function printMachines(scope: Scope, region: RegionPlan, service: ServicePlan, machine: MachinePlan): void {
  const { origin } = service;
  const { key } = origin;
  const role = (what: keyof typeof POLICIES, name: Expression, trusted: string): void => {
    const label = `${key}_${what}`;
    scope.resource(FILE, 'aws_iam_role', label, [
      ['name', name],
      ['assume_role_policy', assumedBy(trusted)],
      null,
      ['tags', scope.tags(origin)],
    ]);
    scope.resource(FILE, 'aws_iam_role_policy_attachment', label, [
      ['role', ref(`aws_iam_role.${label}.name`)],
      ['policy_arn', `arn:aws:iam::aws:policy/${POLICIES[what]}`],
    ]);
  };
  role('machines', scope.named(`${key}_machines`, 64), 'ecs.amazonaws.com');
  role('instances', template(INSTANCE_ROLE, scope.named(key, 64 - INSTANCE_ROLE.length)), 'ec2.amazonaws.com');
  scope.resource(FILE, 'aws_iam_instance_profile', key, [
    ['name', ref(`aws_iam_role.${key}_instances.name`)],
    ['role', ref(`aws_iam_role.${key}_instances.name`)],
    null,
    ['tags', scope.tags(origin)],
  ]);
  scope.resource(
    FILE,
    'aws_ecs_capacity_provider',
    key,
    [
      // Names of capacity providers must not start with aws, ecs or fargate.
      ['name', template('machines-', scope.named(key))],
      ['cluster', shared(scope, region, 'cluster_name')],
      null,
      ['tags', scope.tags(origin)],
      nested('managed_instances_provider', [
        ['infrastructure_role_arn', ref(`aws_iam_role.${key}_machines.arn`)],
        ['propagate_tags', 'CAPACITY_PROVIDER'],
        nested('instance_launch_template', [
          ['ec2_instance_profile_arn', ref(`aws_iam_instance_profile.${key}.arn`)],
          ['capacity_option_type', service.spot === undefined ? undefined : 'SPOT'],
          ['monitoring', 'DETAILED'],
          nested('instance_requirements', [
            ['allowed_instance_types', list([machine.type])],
            nested('memory_mib', [['min', machine.memory]]),
            nested('vcpu_count', [['min', machine.cpus]]),
          ]),
          nested('network_configuration', [
            ['subnets', subnetIds(scope, region, 'private', service.zones)],
            ['security_groups', list([ref(`aws_security_group.${key}.id`)])],
          ]),
        ]),
      ]),
      ['depends_on', list([ref(`aws_iam_role_policy_attachment.${key}_machines`), ref(`aws_iam_role_policy_attachment.${key}_instances`)])],
    ],
    region,
  );
}
