// The variables for the rules of an account, and for the zones, the VPC, the cluster and the key that a region has already.
import { EXAMPLE_VPC, exampleSubnets, usedLayers } from '../../../../../catalogue/aws-plan/subnet-layers.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { zonesVariable } from '../../aws-parts/account-zones.js';
import { createsVpc, hasNewVpc } from '../references/network.js';
import type { Root } from '../root/root.js';
import { binary, call, forEach, list, not, object, ref, template, type Expression } from '../syntax/hcl.js';
import { matches, optionalText, unlessNull, type Input, type Validation } from './input.js';

const STRING = ref('string');

const STRINGS = call('list', STRING);

export function accountInputs(root: Root): Input[] {
  const prefix = ref('var.name_prefix');
  const room = root.prefixRoom;
  return [
    {
      name: 'name_prefix',
      description: `Start of resource names, before the environment. With null, it is ${root.plan.project}. A later change replaces the resources.`,
      type: 'string',
      default: null,
      validations: unlessNull('name_prefix', [
        {
          condition: binary(matches('^[a-z](-?[a-z0-9])*$', prefix), '&&', not(matches('^internal(-|$)', prefix))),
          message: 'Use lower-case letters, digits and single dashes. Start with a letter, and not with the word internal.',
        },
        {
          condition: binary(call('length', template(prefix, '-', ref('var.environment'))), '<=', room),
          message: `AWS limits the length of names: name_prefix and environment can have ${room - 1} characters together.`,
        },
      ]),
    },
    optionalText(
      'permissions_boundary',
      'ARN of the IAM policy that is the permissions boundary of all roles.',
      '^arn:aws:iam::(\\d{12}|aws):policy/',
      'Use the ARN of an IAM policy.',
    ),
  ];
}

export function existingInputs(root: Root, region: RegionPlan): Input[] {
  return [
    ...zonesInputs(region),
    ...(region.vpc === 'none' ? [] : [vpcInput(root, region)]),
    ...(region.services.length > 0 ? [clusterInput(root, region)] : []),
    keyInput(root, region),
    ...(createsVpc(region) ? [cidrInput(root, region)] : []),
  ];
}

export function cidrVariable({ plan }: Root, region: RegionPlan): string {
  return region.key === plan.home ? 'vpc_cidr' : `${region.key}_vpc_cidr`;
}

function cidrInput(root: Root, region: RegionPlan): Input {
  const name = cidrVariable(root, region);
  return {
    name,
    description: `CIDR block of the VPC in ${region.code}.`,
    type: 'string',
    default: region.network.cidr,
    condition: call('can', call('cidrsubnet', ref(`var.${name}`), 12, 0)),
    message: 'Use a CIDR block such as 10.0.0.0/16. Its prefix can have at most 20 bits, so that the subnets fit.',
  };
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

function vpcInput(root: Root, region: RegionPlan): Input {
  const name = root.label(region, 'vpc');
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
    validations: [...unlessNull(name, validations), ...peerValidations(root, region)],
  };
}

/** The module peers only its own VPCs. Of two variables, only the later one checks that, because validations must not refer to each other. */
function peerValidations(root: Root, region: RegionPlan): Validation[] {
  const { regions, peerings } = root.plan;
  return regions
    .filter((_, index) => index < regions.indexOf(region))
    .filter((peer) => peerings.some(({ from, to }) => [from, to].includes(peer.key) && [from, to].includes(region.key)))
    .map((peer) => ({
      condition: binary(call('length', call('distinct', list([hasNewVpc(root, region), hasNewVpc(root, peer)]))), '==', 1),
      message: `Calls cross between ${peer.code} and ${region.code}. Use existing VPCs that are connected in both regions, or in neither.`,
    }));
}

function clusterInput(root: Root, region: RegionPlan): Input {
  const name = root.label(region, 'ecs_cluster');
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

function keyInput(root: Root, region: RegionPlan): Input {
  const name = root.label(region, 'kms_key');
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
