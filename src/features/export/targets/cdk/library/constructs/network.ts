import { CfnOutput, Duration, Fn, RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import { Construct } from 'constructs';
import { KEY_DELETION_DAYS, MAX_ZONES } from '../constants';
import { type Existing, importKey, importVpc } from './existing';

export interface NetworkProps {
  readonly existing?: Existing;
  /** CIDR block of a new VPC. Without it, no VPC is created. */
  readonly cidr?: string;
  /** True if an existing VPC needs public subnets. */
  readonly isPublic?: boolean;
  readonly availabilityZones: string[];
  /** Difference between the prefix lengths of a subnet and of the network, in bits. */
  readonly subnetBits: number;
  /** Adds a gateway endpoint for DynamoDB. It is free, while NAT gateways charge for each GB. */
  readonly dynamoDb?: boolean;
  /** Leaves out the NAT gateways, for a network without containers and functions. */
  readonly withoutNat?: boolean;
  readonly logRetention: logs.RetentionDays;
}

function keyProps(description: string): kms.KeyProps {
  return {
    description,
    enableKeyRotation: true,
    pendingWindow: Duration.days(KEY_DELETION_DAYS),
    removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
  };
}

/** KMS key for the log groups of a region. */
export class LogsKey extends kms.Key {
  constructor(scope: Construct, id: string) {
    super(scope, id, keyProps('Log groups'));
    const { region, account } = Stack.of(this);
    this.addToResourcePolicy(
      new iam.PolicyStatement({
        sid: 'LogGroups',
        principals: [new iam.ServicePrincipal('logs.' + region + '.amazonaws.com')],
        actions: ['kms:Encrypt*', 'kms:Decrypt*', 'kms:ReEncrypt*', 'kms:GenerateDataKey*', 'kms:Describe*'],
        resources: ['*'],
        conditions: {
          ArnLike: { 'kms:EncryptionContext:aws:logs:arn': 'arn:aws:logs:' + region + ':' + account + ':log-group:*' },
        },
      }),
    );
  }
}

/** The interface of the role `network`. */
export interface NetworkRole extends Construct {
  /** It has the subnet groups `public`, `private` and `isolated` in the zones of the design. */
  readonly vpc: ec2.IVpc;
  readonly isolatedSubnetIds: string[];
  readonly dataKey: kms.IKey;
  readonly logsKey: kms.IKey;
  /** The zone that stands for a zone of the design. */
  realZone(zone: string): string;
}

/** A VPC with public, private and isolated subnets in each zone, flow logs, and the KMS keys of its region. Existing ones take their place. */
export class Network extends Construct implements NetworkRole {
  readonly dataKey: kms.IKey;
  readonly logsKey: kms.IKey;
  private readonly place?: { readonly vpc: ec2.IVpc; readonly zones: string[] };
  private readonly designZones: string[];

  constructor(scope: Construct, id: string, props: NetworkProps) {
    super(scope, id);
    const { vpc, keyArn, logsKeyArn = keyArn } = props.existing ?? {};
    this.dataKey = keyArn ? importKey(this, 'DataKey', keyArn) : new kms.Key(this, 'DataKey', keyProps('Data at rest'));
    this.logsKey = logsKeyArn ? importKey(this, 'LogsKey', logsKeyArn) : new LogsKey(this, 'LogsKey');
    this.designZones = props.availabilityZones;
    const zones = props.existing?.zones ?? this.designZones;
    if (vpc) this.place = importVpc(this, vpc, this.designZones, props.isPublic ?? false);
    else if (props.cidr) this.place = { vpc: this.createVpc(props.cidr, zones, props), zones };
    else return;

    new CfnOutput(this, 'VpcId', { value: this.vpc.vpcId, description: 'ID of the VPC.' });
    const layers = { Public: this.vpc.publicSubnets, Private: this.vpc.privateSubnets, Isolated: this.vpc.isolatedSubnets };
    for (const [layer, subnets] of Object.entries(layers)) {
      const value = subnets.map(({ subnetId }) => subnetId).join(',');
      if (value) new CfnOutput(this, layer + 'SubnetIds', { value, description: layer + ' subnets.' });
    }
  }

  get vpc(): ec2.IVpc {
    if (!this.place) throw new Error(this.node.path + ' creates no VPC: set "vpc" in "existing"');
    return this.place.vpc;
  }

  /** The zone that stands for a zone of the design. An existing VPC can have other zones. */
  realZone(zone: string): string {
    return this.place?.zones[this.designZones.indexOf(zone)] ?? zone;
  }

  private createVpc(cidr: string, zones: string[], props: NetworkProps): ec2.Vpc {
    const count = this.designZones.length;
    if (zones.length !== count || new Set(zones).size !== count) {
      throw new Error(this.node.path + ' needs ' + String(count) + ' different "zones" in "existing"');
    }
    const cidrMask = Number(cidr.split('/')[1]) + props.subnetBits;
    const subnet = (name: string, subnetType: ec2.SubnetType): ec2.SubnetConfiguration => ({
      name,
      subnetType,
      cidrMask,
      ...(subnetType === ec2.SubnetType.PUBLIC && { mapPublicIpOnLaunch: false }),
    });
    const vpc = new ec2.Vpc(this, 'Vpc', {
      ipAddresses: ec2.IpAddresses.cidr(cidr),
      availabilityZones: zones,
      // Reserves addresses for further zones, so that adding one changes no existing subnet.
      reservedAzs: MAX_ZONES - props.availabilityZones.length,
      natGateways: props.withoutNat ? 0 : props.availabilityZones.length,
      subnetConfiguration: [
        subnet('public', ec2.SubnetType.PUBLIC),
        subnet('private', ec2.SubnetType.PRIVATE_WITH_EGRESS),
        subnet('isolated', ec2.SubnetType.PRIVATE_ISOLATED),
      ],
      restrictDefaultSecurityGroup: true,
      gatewayEndpoints: {
        S3: { service: ec2.GatewayVpcEndpointAwsService.S3 },
        ...(props.dynamoDb && { DynamoDb: { service: ec2.GatewayVpcEndpointAwsService.DYNAMODB } }),
      },
      flowLogs: {
        All: {
          trafficType: ec2.FlowLogTrafficType.ALL,
          destination: ec2.FlowLogDestination.toCloudWatchLogs(
            new logs.LogGroup(this, 'FlowLogs', {
              retention: props.logRetention,
              encryptionKey: this.logsKey,
              removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
            }),
          ),
        },
      },
    });
    // The stacks select subnets by the zones of the design, as in an existing VPC. The template has the real zones.
    for (const each of [...vpc.publicSubnets, ...vpc.privateSubnets, ...vpc.isolatedSubnets]) {
      Object.assign(each, { availabilityZone: this.designZones[zones.indexOf(each.availabilityZone)] });
    }
    if (props.withoutNat) return vpc;
    const addresses = vpc.publicSubnets.map(({ node }) => (node.findChild('EIP') as ec2.CfnEIP).attrPublicIp);
    new CfnOutput(this, 'OutboundAddresses', {
      value: Fn.join(', ', addresses),
      description: 'Public IP addresses of outgoing connections, for allowlists of other systems.',
    });
    return vpc;
  }

  get isolatedSubnetIds(): string[] {
    return this.vpc.selectSubnets({ subnetGroupName: 'isolated' }).subnetIds;
  }
}

export interface ComponentGroupProps {
  readonly vpc: ec2.IVpc;
  readonly component: string;
}

/** The security group of a component. Without rules it allows no connections. */
export class ComponentGroup extends ec2.SecurityGroup {
  private closed = false;

  constructor(scope: Construct, id: string, props: ComponentGroupProps) {
    super(scope, id, {
      vpc: props.vpc,
      description: 'Connections of ' + props.component,
      allowAllOutbound: false,
    });
  }

  override addIngressRule(...rule: Parameters<ec2.SecurityGroup['addIngressRule']>): void {
    if (!this.closed) super.addIngressRule(...rule);
  }

  override addEgressRule(...rule: Parameters<ec2.SecurityGroup['addEgressRule']>): void {
    if (!this.closed) super.addEgressRule(...rule);
  }

  /** Ignores rules that are added later. */
  close(): void {
    this.closed = true;
  }
}

/**
 * Closes groups for further rules. Load balancers add rules for their targets again. The CDK does not detect such duplicates when the groups are in
 * several stacks, and AWS rejects them.
 */
export function close(groups: Record<string, ComponentGroup>): void {
  for (const group of Object.values(groups)) group.close();
}

/** Adds one output for the security groups of a stack, as `name=ID`. */
export function outputGroups(scope: Construct, groups: Record<string, ec2.ISecurityGroup>): void {
  const value = Object.entries(groups)
    .map(([name, group]) => name + '=' + group.securityGroupId)
    .join(',');
  new CfnOutput(scope, 'SecurityGroupIds', { value, description: 'Security groups, by component.' });
}

/** Allows connections from one component to another, in both security groups. */
export function allow(from: ec2.ISecurityGroup, to: ec2.ISecurityGroup, port: number, reason: string): void {
  to.addIngressRule(from, ec2.Port.tcp(port), reason);
  from.addEgressRule(to, ec2.Port.tcp(port), reason);
}

/** Allows connections from all addresses of a network, for callers without a security group in this region. */
export function allowFromNetwork(to: ec2.SecurityGroup, cidr: string, port: number, reason: string): void {
  to.addIngressRule(ec2.Peer.ipv4(cidr), ec2.Port.tcp(port), reason);
}

/** Allows connections to the network of another region. */
export function allowToNetwork(from: ec2.SecurityGroup, cidr: string, port: number, reason: string): void {
  from.addEgressRule(ec2.Peer.ipv4(cidr), ec2.Port.tcp(port), reason);
}

/** Allows connections from the internet. */
export function allowFromInternet(to: ec2.SecurityGroup, port: number, reason: string): void {
  to.addIngressRule(ec2.Peer.anyIpv4(), ec2.Port.tcp(port), reason);
}

/** Allows connections to the internet. */
export function allowToInternet(from: ec2.SecurityGroup, port: number, reason: string): void {
  from.addEgressRule(ec2.Peer.anyIpv4(), ec2.Port.tcp(port), reason);
}
