import { Stack, type StackProps } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import type { Construct } from 'constructs';
import type { Network } from './constructs/network';

interface Side extends StackProps {
  readonly network: Network;
  /** CIDR block of the other network. */
  readonly peerCidr: string;
  /** Subnet groups with connections to or from the other network. */
  readonly subnets: string[];
}

function addRoutes(scope: Construct, { network, peerCidr, subnets }: Side, vpcPeeringConnectionId: string): void {
  for (const subnetGroupName of subnets) {
    network.vpc.selectSubnets({ subnetGroupName }).subnets.forEach(({ routeTable }, index) => {
      new ec2.CfnRoute(scope, subnetGroupName + String(index + 1), {
        routeTableId: routeTable.routeTableId,
        destinationCidrBlock: peerCidr,
        vpcPeeringConnectionId,
      });
    });
  }
}

export interface PeeringStackProps extends Side {
  readonly peer: Network;
  readonly peerRegion: string;
}

/** Requests a peering connection to the network of another region. CloudFormation accepts it, because both belong to the same account. */
export class PeeringStack extends Stack {
  readonly connectionId: string;

  constructor(scope: Construct, id: string, props: PeeringStackProps) {
    super(scope, id, props);
    const connection = new ec2.CfnVPCPeeringConnection(this, 'Connection', {
      vpcId: props.network.vpc.vpcId,
      peerVpcId: props.peer.vpc.vpcId,
      peerRegion: props.peerRegion,
    });
    this.connectionId = connection.ref;
    addRoutes(this, props, connection.ref);
  }
}

export interface PeerRoutesStackProps extends Side {
  readonly connectionId: string;
}

/** Routes in the network that accepts the peering connection. */
export class PeerRoutesStack extends Stack {
  constructor(scope: Construct, id: string, props: PeerRoutesStackProps) {
    super(scope, id, props);
    addRoutes(this, props, props.connectionId);
  }
}
