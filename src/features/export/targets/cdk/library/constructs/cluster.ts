import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as servicediscovery from 'aws-cdk-lib/aws-servicediscovery';
import type { Construct } from 'constructs';

export interface ClusterProps {
  readonly vpc: ec2.IVpc;
  /** Name of an existing cluster. Without it, a cluster is created. */
  readonly clusterName?: string;
  /** Name of a new namespace, in which services call each other with Service Connect. */
  readonly namespace?: string;
  /** Adds the capacity providers of Fargate Spot to a new cluster. */
  readonly spot?: boolean;
}

/** The ECS cluster of the services. */
export function clusterOf(scope: Construct, id: string, { vpc, clusterName, namespace: name, spot }: ClusterProps): ecs.ICluster {
  if (clusterName) {
    const defaultCloudMapNamespace = name ? new servicediscovery.HttpNamespace(scope, id + '-Namespace', { name }) : undefined;
    return ecs.Cluster.fromClusterAttributes(scope, id, { clusterName, vpc, defaultCloudMapNamespace });
  }
  const cluster = new ecs.Cluster(scope, id, {
    vpc,
    containerInsightsV2: ecs.ContainerInsights.ENABLED,
    enableFargateCapacityProviders: spot,
  });
  if (name) cluster.addDefaultCloudMapNamespace({ name, type: servicediscovery.NamespaceType.HTTP, useForServiceConnect: true });
  return cluster;
}
