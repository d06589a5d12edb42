import { Annotations, Stack, Token } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as kms from 'aws-cdk-lib/aws-kms';
import { type Construct, DependencyGroup } from 'constructs';

/** An existing VPC. Each list has one subnet for each of the zones, in their order. */
export interface VpcIds {
  readonly id: string;
  readonly cidr: string;
  /** Default: the zones of the design. */
  readonly zones?: string[];
  /** For public load balancers. */
  readonly publicSubnetIds?: string[];
  /** They need a route to the APIs of AWS. */
  readonly privateSubnetIds: string[];
  /** For stores. Default: the private subnets. */
  readonly isolatedSubnetIds?: string[];
}

/** Existing resources of a region, in place of new ones. A later change of the VPC or the key replaces the stores. */
export interface Existing {
  readonly vpc?: ec2.IVpc | VpcIds;
  /** Zones of the account for a new VPC. Default: those of the design. A later change replaces the subnets. */
  readonly zones?: string[];
  /** An ECS cluster with Container Insights. */
  readonly clusterName?: string;
  /** A KMS key. The CDK cannot add statements to its policy. */
  readonly keyArn?: string;
  /** The KMS key of log groups. Default: `keyArn`. */
  readonly logsKeyArn?: string;
}

/** The settings of a region in the context `existing`, which is JSON text when it comes from the command line. */
export function readExisting<T extends string>(scope: Construct, regions: readonly T[]): Record<T, Existing & { readonly vpc?: VpcIds }> {
  const context: unknown = scope.node.tryGetContext('existing');
  const all = fieldsOf(typeof context === 'string' ? JSON.parse(context) : context, 'existing', regions);
  const entries = regions.map((region) => {
    const where = 'existing.' + region;
    const fields = fieldsOf(all.get(region), where, ['vpc', 'clusterName', 'keyArn', 'logsKeyArn', 'zones']);
    if (fields.has('clusterName')) check(fields.get('clusterName'), where + '.clusterName', /^[\w-]{1,255}$/);
    if (fields.has('logsKeyArn')) check(fields.get('keyArn'), where + '.keyArn', /^arn:/);
    checkList(fields.get('zones'), where + '.zones', /\d[a-z]$/);
    if (fields.has('vpc')) checkVpc(fields.get('vpc'), where + '.vpc');
    return [region, Object.fromEntries(fields)];
  });
  return Object.fromEntries(entries) as Record<T, Existing & { readonly vpc?: VpcIds }>;
}

function checkVpc(vpc: unknown, where: string): void {
  const lists = ['zones', 'publicSubnetIds', 'privateSubnetIds', 'isolatedSubnetIds'];
  const fields = fieldsOf(vpc, where, ['id', 'cidr', ...lists]);
  check(fields.get('id'), where + '.id', /^vpc-[0-9a-f]+$/);
  check(fields.get('cidr'), where + '.cidr', /^\d+\.\d+\.\d+\.\d+\/\d+$/);
  for (const name of lists) {
    checkList(fields.get(name), where + '.' + name, name === 'zones' ? /\d[a-z]$/ : /^subnet-[0-9a-f]+$/);
  }
}

function checkList(value: unknown, where: string, pattern: RegExp): void {
  const list = value ?? [];
  if (!Array.isArray(list)) throw new Error('Set "' + where + '" to a list');
  for (const each of list) check(each, where, pattern);
}

/** Rejects unknown fields, because a mistyped name would create the resource that it should replace. */
function fieldsOf(value: unknown, where: string, known: readonly string[]): Map<string, unknown> {
  const fields = new Map<string, unknown>(Object.entries(value ?? {}));
  if ([...fields.keys()].some((name) => !known.includes(name))) {
    throw new Error('Set "' + where + '" to an object with no other fields than ' + known.join(', '));
  }
  return fields;
}

function check(value: unknown, where: string, pattern: RegExp): void {
  if (typeof value !== 'string' || !pattern.test(value)) {
    throw new Error('Set "' + where + '" in the context of cdk.json: it must match ' + String(pattern));
  }
}

export function importKey(scope: Construct, id: string, arn: string): kms.IKey {
  const { region } = Stack.of(scope);
  if (!Token.isUnresolved(arn + region) && !new RegExp('^arn:aws:kms:' + region + ':\\d{12}:key/').test(arn)) {
    throw new Error('Use the ARN of a KMS key in ' + region + ', not ' + arn);
  }
  return kms.Key.fromKeyArn(scope, id, arn);
}

/**
 * An existing VPC in the form of a created one, so that constructs select subnets in one way: it has the groups `public`, `private` and `isolated`,
 * and its first zones have the names of the design's zones. `zones` has their real names.
 */
export function importVpc(
  scope: Construct,
  given: ec2.IVpc | VpcIds,
  designZones: string[],
  isPublic: boolean,
): { readonly vpc: ec2.IVpc; readonly zones: string[] } {
  const count = designZones.length;
  const ids = 'vpcId' in given ? idsOf(given, designZones) : given;
  const first = (what: string, all: string[] = []): string[] => {
    if (new Set(all.slice(0, count)).size === count) return all.slice(0, count);
    throw new Error('The design needs ' + String(count) + ' different ' + what + ' in the existing VPC');
  };
  const zones = first('zones with private subnets', ids.zones ?? designZones);
  const privateSubnetIds = first('private subnets', ids.privateSubnetIds);
  const vpc = ec2.Vpc.fromVpcAttributes(scope, 'Vpc', {
    vpcId: ids.id,
    vpcCidrBlock: ids.cidr,
    availabilityZones: designZones,
    ...(isPublic && { publicSubnetNames: ['public'], publicSubnetIds: first('public subnets', ids.publicSubnetIds) }),
    privateSubnetNames: ['private'],
    privateSubnetIds,
    isolatedSubnetNames: ['isolated'],
    isolatedSubnetIds: ids.isolatedSubnetIds?.length ? first('isolated subnets', ids.isolatedSubnetIds) : privateSubnetIds,
  });
  Annotations.of(vpc).acknowledgeWarning('@aws-cdk/aws-ec2:noSubnetRouteTableId', 'No route is added.');
  if ('vpcId' in given) {
    // Load balancers and functions wait for the routes of a VPC that the same app creates.
    const routes = [...given.publicSubnets, ...given.privateSubnets].map((each) => each.internetConnectivityEstablished);
    for (const { internetConnectivityEstablished: group } of [...vpc.publicSubnets, ...vpc.privateSubnets]) {
      if (group instanceof DependencyGroup) group.add(...routes);
    }
  }
  return { vpc, zones };
}

function idsOf(vpc: ec2.IVpc, designZones: string[]): VpcIds {
  const whole = { id: vpc.vpcId, cidr: vpc.vpcCidrBlock };
  if (vpc.selectSubnets().isPendingLookup) {
    // The CLI synthesises again after the look-up.
    const placeholders = designZones.map((_, index) => 'subnet-0000000' + String(index));
    return { ...whole, publicSubnetIds: placeholders, privateSubnetIds: placeholders };
  }
  const inner = vpc.privateSubnets.length > 0 ? vpc.privateSubnets : vpc.isolatedSubnets;
  const zones = [...new Set(inner.map((each) => each.availabilityZone))].slice(0, designZones.length);
  const byZone = (subnets: ec2.ISubnet[]): string[] =>
    zones.flatMap((zone) => subnets.find((each) => each.availabilityZone === zone)?.subnetId ?? []);
  return {
    ...whole,
    zones,
    publicSubnetIds: byZone(vpc.publicSubnets),
    privateSubnetIds: byZone(inner),
    isolatedSubnetIds: byZone(vpc.isolatedSubnets),
  };
}
