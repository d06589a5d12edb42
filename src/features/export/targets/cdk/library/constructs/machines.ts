import { Names, Size, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';

export interface MachinesProps {
  readonly cluster: ecs.ICluster;
  readonly instanceType: string;
  readonly spot?: boolean;
  readonly cpus: number;
  /** Memory in MiB. */
  readonly memory: number;
  readonly vpc: ec2.IVpc;
  readonly availabilityZones: string[];
  readonly securityGroup: ec2.ISecurityGroup;
}

/** ECS Managed Instances for the tasks of a service. ECS starts, patches and replaces them. They allow no logins. */
export class Machines extends Construct {
  /** Name of the capacity provider, for the service. */
  readonly capacityProvider: string;

  constructor(scope: Construct, id: string, props: MachinesProps) {
    super(scope, id);
    const role = (name: string, service: string, policy: string, roleName?: string): iam.Role => {
      const made = new iam.Role(this, name, {
        roleName,
        assumedBy: new iam.ServicePrincipal(service),
        managedPolicies: [iam.ManagedPolicy.fromAwsManagedPolicyName(policy)],
      });
      Validations.of(made).acknowledge({
        id: 'AwsSolutions-IAM4[Policy::arn:<AWS::Partition>:iam::aws:policy/' + policy + ']',
        reason: 'AWS maintains this managed policy for this purpose.',
      });
      return made;
    };
    // ECS may pass only roles with this name prefix to its instances.
    const prefix = 'ecsInstanceRole-';
    const instanceProfileName = prefix + Names.uniqueResourceName(this, { maxLength: 64 - prefix.length });
    const provider = new ecs.ManagedInstancesCapacityProvider(this, 'Provider', {
      infrastructureRole: role('InfrastructureRole', 'ecs.amazonaws.com', 'AmazonECSInfrastructureRolePolicyForManagedInstances'),
      ec2InstanceProfile: new iam.InstanceProfile(this, 'Profile', {
        instanceProfileName,
        role: role('InstanceRole', 'ec2.amazonaws.com', 'AmazonECSInstanceRolePolicyForManagedInstances', instanceProfileName),
      }),
      subnets: props.vpc.selectSubnets({ subnetGroupName: 'private', availabilityZones: props.availabilityZones }).subnets,
      securityGroups: [props.securityGroup],
      capacityOptionType: props.spot ? ecs.CapacityOptionType.SPOT : undefined,
      monitoring: ecs.InstanceMonitoring.DETAILED,
      propagateTags: ecs.PropagateManagedInstancesTags.CAPACITY_PROVIDER,
      instanceRequirements: {
        allowedInstanceTypes: [props.instanceType],
        vCpuCountMin: props.cpus,
        memoryMin: Size.mebibytes(props.memory),
      },
    });
    provider.bind(props.cluster);
    this.capacityProvider = provider.capacityProviderName;
  }
}
