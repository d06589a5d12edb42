import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as cassandra from 'aws-cdk-lib/aws-cassandra';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import type { Construct } from 'constructs';
import { Managed } from './managed';

export interface KeyspaceProps {
  readonly name: string;
  readonly vpc: ec2.IVpc;
  readonly securityGroup: ec2.ISecurityGroup;
  readonly port: number;
  /** Creates the endpoint, which all keyspaces of the network share. */
  readonly endpoint: boolean;
  /** Second region of the keyspace. */
  readonly replicaRegion?: string;
  /** The keyspace of another region that includes this region. No keyspace is created then. */
  readonly source?: Keyspace;
}

/** A keyspace of Amazon Keyspaces, with a VPC endpoint. The CDK has no L2 construct for Keyspaces. */
export class Keyspace extends Managed {
  readonly keyspaceName: string;

  constructor(scope: Construct, id: string, props: KeyspaceProps) {
    super(scope, id);
    const { source, replicaRegion } = props;
    const name = source?.keyspaceName ?? (Stack.of(this).stackName + '_' + props.name).replaceAll('-', '_').slice(-48).replace(/^_+/, '');
    this.keyspaceName = name;
    if (!source) {
      const keyspace = new cassandra.CfnKeyspace(this, 'Keyspace', {
        keyspaceName: name,
        ...(replicaRegion !== undefined && {
          replicationSpecification: { replicationStrategy: 'MULTI_REGION', regionList: [Stack.of(this).region, replicaRegion] },
        }),
      });
      keyspace.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
    }
    if (props.endpoint) {
      new ec2.InterfaceVpcEndpoint(this, 'Endpoint', {
        vpc: props.vpc,
        service: new ec2.InterfaceVpcEndpointAwsService('cassandra', undefined, props.port),
        subnets: { subnetGroupName: 'isolated' },
        securityGroups: [props.securityGroup],
        privateDnsEnabled: true,
        open: false,
      });
    }
    this.links.KEYSPACE = name;
    this.links.PORT = String(props.port);
    this.grantNamed('cassandra', '/keyspace/' + name + '/*', 'The application chooses the names of tables.');
    const other = source ? Stack.of(source).region : replicaRegion;
    if (other !== undefined) this.grantNamed('cassandra', '/keyspace/' + name + '/*', 'Each table is in both regions.', other);
    this.grantNamed('cassandra', '/keyspace/system*', 'Drivers read the nodes and tables from the system keyspaces.');
  }
}
