// The files of the root that follow from the calls, and from the locals that they use.
import { originsOf } from '../../../../../catalogue/aws-plan/security-group-members.js';
import { homeOf, type Plan } from '../../../../../catalogue/aws-resources/plan.js';
import { TERRAFORM_ROLES } from '../../../../../model/terraform-settings.js';
import { dependencies, GAP, merged, topBlock } from '../syntax/blocks.js';
import { block, call, comment, nested, object, ref, template, type Body, type Expression, type Item } from '../syntax/hcl.js';
import { describeOrigin, withProjectTags, type FileName, type ModuleCall, type Root } from './root.js';

/** An example backend: an S3 bucket with a lock file. */
export function backendFile(plan: Plan): Item[] {
  return [
    comment('Copy this file to backend.tf, set your bucket, and run terraform init again.'),
    topBlock(
      'terraform',
      [],
      [
        {
          is: 'block',
          block: block(
            'backend',
            ['s3'],
            [
              ['bucket', 'your-state-bucket'],
              ['key', `${plan.projectTag}/terraform.tfstate`],
              ['region', homeOf(plan)?.code ?? ''],
              ['encrypt', true],
              ['use_lockfile', true],
            ],
          ),
        },
      ],
    ),
  ];
}

/** The calls of each region, in the order of their roles. The firewall of a CDN comes before that of a load balancer, as in a request. */
export function sortCalls({ calls, plan }: Root): ModuleCall[] {
  const regionOf = ({ region }: ModuleCall): number => plan.regions.indexOf(region);
  const roleOf = ({ role }: ModuleCall): number => TERRAFORM_ROLES.indexOf(role);
  const guardsBalancer = ({ role, region, origin }: ModuleCall): number =>
    Number(role === 'firewall' && region.balancers.some((balancer) => balancer.origin === origin));
  return calls.toSorted((a, b) => regionOf(a) - regionOf(b) || roleOf(a) - roleOf(b) || guardsBalancer(a) - guardsBalancer(b));
}

export function mainFile(root: Root, calls: readonly ModuleCall[]): Item[] {
  return calls.flatMap((each) => [
    GAP,
    ...(each.origin ? [comment(describeOrigin(each.origin))] : []),
    each.print(),
    ...chosenNetwork(root, each),
  ]);
}

/** The local with the outputs of the network that a variable has chosen. */
function chosenNetwork(root: Root, { region, role, count }: ModuleCall): Item[] {
  if (role !== 'existing_network' || !count) return [];
  const chosen = call('one', call('flatten', [root.regional(region, 'network'), root.regional(region, role)]));
  return [GAP, nested('locals', [[root.regionalLabel(region, 'network'), chosen]])];
}

/** With `*`, all tags and the zones exist for the owner's files. */
export function localsFile(root: Root): Item[] {
  const { plan } = root;
  const hasAll = root.folder.exposes('*');
  const prefix = (name: string): Expression => template(call('coalesce', ref('var.name_prefix'), name), '-', ref('var.environment'));
  const local = (text: string, name: string, value: Expression): Body => [comment(text), [name, value]];
  const projectTags = object([
    ['Project', plan.projectTag],
    ['Environment', ref('var.environment')],
    ['ManagedBy', 'terraform'],
  ]);
  const tags = originsOf(plan)
    .filter(({ key }) => hasAll || root.tagged.has(key))
    .map(({ key, tags: own }) => [key, withProjectTags(plan, object(own.map((tag) => [tag.key, tag.value])))] as const);
  const hasZones = root.usesZones || (hasAll && plan.regions.some(({ vpc }) => vpc !== 'none'));
  const body: Body = [
    ...local('Prefix of resource names. It keeps environments in one account apart.', 'name', prefix(plan.project)),
    ...(root.hasShortNames ? local('Shorter prefix, for resources with a low length limit.', 'short_name', prefix(plan.short)) : []),
    null,
    ...local(
      `Tags on all resources.${plan.system === undefined ? ' The provider adds them.' : ''}`,
      'default_tags',
      merged(root.option('tags'), projectTags),
    ),
    null,
    ...(hasAll || tags.length > 0 ? local('Tags by component.', 'tags', object(tags)) : []),
    null,
    ...(hasZones
      ? local('Availability zones with their subnet numbers. Do not change the number of an existing subnet.', 'zones', numberZones(plan))
      : []),
  ];
  return [nested('locals', body)];
}

function numberZones({ regions }: Plan): Expression {
  const byRegion = regions.map(({ key, network }) => [key, object(network.zones.map((zone, index) => [zone, index]))] as const);
  return byRegion.length === 1 && byRegion[0] ? byRegion[0][1] : object(byRegion);
}

export function resourceFile(root: Root, file: FileName): readonly Item[] {
  const items = root.files.get(file) ?? [];
  const hasAccount = file === 'security.tf' && (root.usesAccount || root.folder.exposes('*'));
  return hasAccount ? [topBlock('data', ['aws_caller_identity', 'current'], []), GAP, ...items] : items;
}

export function outputsFile({ outputs }: Root): Item[] {
  return outputs.flatMap(({ name, description, value, after }) => [
    GAP,
    topBlock(
      'output',
      [name],
      [['description', description], ['value', value], null, after.length > 0 && ['depends_on', dependencies(after)]],
    ),
  ]);
}
