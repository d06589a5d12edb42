import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { EXAMPLE_VPC, exampleSubnets, usedLayers } from '../../../../catalogue/aws-plan/subnet-layers.js';
import { isCreated } from './existing.js';
import { binary, call, forEach, list, object, ref, type Expression } from './syntax/hcl.js';
import { matches, unlessNull, type Input, type Validation } from './input.js';
import type { Scope } from './scope.js';
import { zonesVariable } from '../aws-parts/account-zones.js';

const STRING = ref('string');
const STRINGS = call('list', STRING);

/** The variables for the zones, the VPC, the cluster and the key that a region has already. */
export function existingInputs(scope: Scope, region: RegionPlan): Input[] {
  if (region.vpc === 'own') return zonesInputs(region);
  return [
    ...zonesInputs(region),
    ...(region.vpc === 'none' ? [] : [vpcInput(scope, region)]),
    ...(region.services.length > 0 ? [clusterInput(scope, region)] : []),
    keyInput(scope, region),
  ];
}

function zonesInputs(region: RegionPlan): Input[] {
  const name = zonesVariable(region);
  if (name === null) return [];
  const { zones } = region.network;
  const given = ref(`var.${name}`);
  const conditions = [
    ...[given, call('distinct', given)].map((all) => binary(call('length', all), '==', zones.length)),
    call('alltrue', forEach(['zone'], given, matches(`^${region.code}[a-z]$`, ref('zone')))),
  ];
  return [
    {
      name,
      description: `Zones of the account for a new VPC in ${region.code}. A later change replaces the subnets.`,
      type: STRINGS,
      default: list(zones),
      condition: call('alltrue', list(conditions, true)),
      message: `The design needs ${zones.length} different zones of ${region.code}.`,
    },
  ];
}

function vpcInput(scope: Scope, region: RegionPlan): Input {
  const name = scope.label(region, 'vpc');
  const { zones, cidr } = region.network;
  const field = (of: string): Expression => ref(`var.${name}.${of}`);
  const hasEnough = (all: Expression): Expression => binary(call('length', call('distinct', all)), '>=', zones.length);
  const validations: Validation[] = [
    { condition: matches('^vpc-[0-9a-f]+$', field('id')), message: `Set ${name}.id to the ID of a VPC, which starts with vpc-.` },
    {
      condition: call('can', call('cidrnetmask', field('cidr'))),
      message: `Set ${name}.cidr to the CIDR block of the VPC, such as 10.0.0.0/16.`,
    },
    {
      condition: binary(
        hasEnough(field('zones')),
        '&&',
        call('alltrue', forEach(['zone'], field('zones'), call('startswith', ref('zone'), region.code))),
      ),
      message: `The design needs ${zones.length} different zones of ${region.code} in ${name}.zones.`,
    },
    ...usedLayers(region).map((layer) => {
      const subnets = field(`${layer}_subnet_ids`);
      return {
        condition: layer === 'isolated' ? binary(binary(call('length', subnets), '==', 0), '||', hasEnough(subnets)) : hasEnough(subnets),
        message: `The design needs ${zones.length} different subnets in ${name}.${layer}_subnet_ids, one for each zone.`,
      };
    }),
  ];
  const type = call(
    'object',
    object([
      ['id', STRING],
      ['cidr', STRING],
      ['zones', call('optional', STRINGS, zones)],
      ['public_subnet_ids', call('optional', STRINGS, [])],
      ['private_subnet_ids', STRINGS],
      ['isolated_subnet_ids', call('optional', STRINGS, [])],
    ]),
  );
  const description = `An existing VPC in ${region.code}. Each list has one subnet for each of the zones, in their order. Private subnets need a route to the APIs of AWS. Without isolated subnets, stores use the private ones. A later change replaces the stores.`;
  if (region.vpc === 'given') {
    const subnets = usedLayers(region).map((layer) => [`${layer}_subnet_ids`, exampleSubnets(region, layer)] as const);
    return { name, description, type, validations, example: object([['id', EXAMPLE_VPC], ['cidr', cidr], ...subnets]) };
  }
  return {
    name,
    description: `${description} With null, a VPC is created.`,
    type,
    default: null,
    validations: [...unlessNull(name, validations), ...peerValidations(scope, region)],
  };
}

/** The module peers only its own VPCs. Of two variables, only the later one checks that, because validations must not refer to each other. */
function peerValidations(scope: Scope, region: RegionPlan): Validation[] {
  const { regions, peerings } = scope.plan;
  return regions
    .filter((peer, index) => peer.vpc === 'own' || index < regions.indexOf(region))
    .filter((peer) => peerings.some(({ from, to }) => [from, to].includes(peer.key) && [from, to].includes(region.key)))
    .map((peer) => ({
      condition: binary(
        call('length', call('distinct', list([isCreated(scope, region, 'vpc'), peer.vpc === 'own' || isCreated(scope, peer, 'vpc')]))),
        '==',
        1,
      ),
      message: `Calls cross between ${peer.code} and ${region.code}. Use existing VPCs that are connected in both regions, or in neither.`,
    }));
}

function clusterInput(scope: Scope, region: RegionPlan): Input {
  const name = scope.label(region, 'ecs_cluster');
  return {
    name,
    description: `An existing ECS cluster in ${region.code}, with Container Insights. With null, a cluster is created.`,
    type: call('object', object([['name', STRING]])),
    default: null,
    validations: unlessNull(name, [
      {
        condition: matches('^[\\w-]{1,255}$', ref(`var.${name}.name`)),
        message: `Set ${name}.name to the name of the cluster, not its ARN.`,
      },
    ]),
  };
}

function keyInput(scope: Scope, region: RegionPlan): Input {
  const name = scope.label(region, 'kms_key');
  const arns = call('concat', [ref(`var.${name}.arn`)], call('compact', [ref(`var.${name}.logs_arn`)]));
  return {
    name,
    description: `An existing KMS key in ${region.code}, and optionally another one for log groups. Their policies need the statements of the exported keys. A later change replaces the stores. With null, keys are created.`,
    type: call(
      'object',
      object([
        ['arn', STRING],
        ['logs_arn', call('optional', STRING)],
      ]),
    ),
    default: null,
    validations: unlessNull(name, [
      {
        condition: call('alltrue', forEach(['arn'], arns, matches(`^arn:aws:kms:${region.code}:\\d{12}:key/`, ref('arn')))),
        message: `Use the ARN of a KMS key in ${region.code}, not its ID or an alias.`,
      },
    ]),
  };
}
