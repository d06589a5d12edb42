import type { RegionPlan, ServicePlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { MachinePlan } from '../../../../../catalogue/plan-parts/container-sizes.js';
import { groupId, subnetIds } from '../references/network.js';
import { ROLE_LENGTH } from '../root/call.js';
import type { Place, Root } from '../root/root.js';
import { nested, template, type Expression } from '../syntax/hcl.js';
import { assumedBy } from '../syntax/policy.js';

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

export function capacityProviderName(root: Root, service: string): Expression {
  return root.ref(`aws_ecs_capacity_provider.${service}`, 'name');
}

/**
 * EC2 instances for the tasks of a service. ECS starts, patches and replaces them, and nobody can log in to them
 * (docs.aws.amazon.com/AmazonECS/latest/developerguide/managed-instances-security.html).
 */
export function addMachines(root: Root, region: RegionPlan, service: ServicePlan, machine: MachinePlan): void {
  const { origin } = service;
  const { key } = origin;
  const place: Place = { file: 'compute.tf', region, origin };
  const tags = ['tags', root.tags(origin)] as const;
  const addRole = (use: keyof typeof POLICIES, name: Expression, trusted: string): Expression => {
    const label = `${key}_${use}`;
    root.resource(place, 'aws_iam_role', label, [['name', name], ['assume_role_policy', assumedBy(trusted)], null, tags]);
    root.resource(place, 'aws_iam_role_policy_attachment', label, [
      ['role', root.ref(`aws_iam_role.${label}`, 'name')],
      ['policy_arn', `arn:aws:iam::aws:policy/${POLICIES[use]}`],
    ]);
    return root.ref(`aws_iam_role_policy_attachment.${label}`);
  };
  const attachments = [
    addRole('machines', root.named(`${key}_machines`, ROLE_LENGTH), 'ecs.amazonaws.com'),
    addRole('instances', template(INSTANCE_ROLE, root.named(key, ROLE_LENGTH - INSTANCE_ROLE.length)), 'ec2.amazonaws.com'),
  ];
  const instanceRole = root.ref(`aws_iam_role.${key}_instances`, 'name');
  root.resource(place, 'aws_iam_instance_profile', key, [['name', instanceRole], ['role', instanceRole], tags]);
  root.resource(place, 'aws_ecs_capacity_provider', key, [
    // Names of capacity providers must not start with aws, ecs or fargate.
    ['name', template('machines-', root.named(key))],
    ['cluster', root.regional(region, 'cluster', 'name')],
    null,
    tags,
    nested('managed_instances_provider', [
      ['infrastructure_role_arn', root.ref(`aws_iam_role.${key}_machines`, 'arn')],
      ['propagate_tags', 'CAPACITY_PROVIDER'],
      nested('instance_launch_template', [
        ['ec2_instance_profile_arn', root.ref(`aws_iam_instance_profile.${key}`, 'arn')],
        ['capacity_option_type', service.spot === undefined ? undefined : 'SPOT'],
        ['monitoring', 'DETAILED'],
        nested('instance_requirements', [
          ['allowed_instance_types', [machine.type]],
          nested('memory_mib', [['min', machine.memory]]),
          nested('vcpu_count', [['min', machine.cpus]]),
        ]),
        nested('network_configuration', [
          ['subnets', subnetIds(root, region, 'private', service.zones)],
          ['security_groups', [groupId(root, region, key)]],
        ]),
      ]),
    ]),
    ['depends_on', attachments],
  ]);
}
