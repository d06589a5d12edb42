import type { AccessRule, Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { crossesBorder, keysIn } from '../../../../catalogue/aws-resources/connected.js';
import type { ExportFile } from '../../output/files.js';
import { securityGroupMembers } from '../../../../catalogue/aws-plan/security-group-members.js';
import { assign, call, comment, constant, GAP, inline, create, object, path, perform, unpack, type Code, type Statement } from './code.js';
import { createOriginToken } from './closed-origins.js';
import { networkParts, partName } from './stack-parts.js';
import { WIDTH } from './print.js';
import { acknowledge, printStack, tagged, sourceLocation, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { describedAs } from '../../../../catalogue/aws-resources/plan-parts.js';
import { usedLayers } from '../../../../catalogue/aws-plan/subnet-layers.js';

/** The stacks with the network, its KMS keys and its security groups. They change least often. */
export function networkStacks(scope: Scope, region: RegionPlan): ExportFile[] {
  const parts = networkParts(scope, region);
  return parts.map((_, index) => networkStack(scope, region, parts, index));
}

/** The stack at an index. The previous stack passes on the network and the security groups of all earlier ones. */
function networkStack(scope: Scope, region: RegionPlan, parts: readonly number[], index: number): ExportFile {
  const part = parts[index] ?? 1;
  const available = securityGroupMembers(region).filter(({ key }) => scope.partOf(key) <= part);
  const origins = available.filter(({ key }) => scope.partOf(key) === part);
  const rules = region.access.filter((rule) => !crossesBorder(region, rule) && stackOfRule(scope, rule) === part);
  const previous = parts[index - 1];
  const earlier = previous === undefined ? null : partName('network', previous);
  const called = new Set(rules.flatMap(keysIn));
  const { className, stack } = partName('network', part);
  const body: Statement[] = [
    ...(earlier ? [unpack(['network'], 'props.network')] : [...networkStatements(region), ...createOriginToken(scope, region)]),
    GAP,
    constant(
      'groups',
      object(
        origins.map(
          (origin) =>
            [
              camel(origin.key),
              create(
                'ComponentGroup',
                path('this'),
                `${pascal(origin.key)}Group`,
                inline([
                  ['vpc', path('network.vpc')],
                  ['component', describedAs(origin)],
                ]),
              ),
            ] as const,
        ),
      ),
    ),
    ...origins.map((origin) => tagged(`groups.${camel(origin.key)}`, origin)),
    ...(origins.length > 0 ? [perform(call('outputGroups', path('this'), path('groups')))] : []),
    ...(earlier ? earlierGroups(available.filter(({ key }) => called.has(key) && !origins.some((origin) => origin.key === key))) : []),
    GAP,
    ...rules.map((rule) =>
      ruleStatement(region, rule, (key) => path(`${scope.partOf(key) === part ? 'groups' : 'earlier'}.${camel(key)}`)),
    ),
    GAP,
    ...region.balancers
      .filter((balancer) => balancer.public && !balancer.isCdnOnly && scope.partOf(balancer.origin.key) === part)
      .map(({ origin }) => acknowledge(`groups.${camel(origin.key)}`, 'AwsSolutions-EC23', 'Users connect to it from the internet.')),
    ...(parts.length > 1 ? [GAP, perform(call('close', path('groups')))] : []),
    GAP,
    assign('this.network', path('network')),
    assign('this.groups', earlier ? object([{ spread: path('props.network.groups') }, { spread: path('groups') }]) : path('groups')),
  ];
  if (!earlier) scope.recordConstruct(region.origin, 'Network');
  for (const origin of origins) scope.recordConstruct(origin, `${pascal(origin.key)}Group`);
  return printStack({
    path: `${scope.folder(region)}/${stack}-stack.ts`,
    name: className,
    description: `${earlier ? 'Further security groups' : 'Network and security groups'} of ${region.origin ? sourceLocation(region.origin) : region.code}. They allow only the connections of the design.`,
    props: [['config', 'Config'], ...(earlier ? ([['network', earlier.className]] as const) : [])],
    fields: [
      ['network', 'Network'],
      ['groups', groupsType(available.map(({ key }) => `'${camel(key)}'`))],
    ],
    types: ['Config', ...(earlier ? [earlier.className] : []), 'Network', 'ec2'],
    modules: new Map([
      ['Config', `${scope.pathToLib(region)}config`],
      ...(earlier ? [[earlier.className, earlier.module] as const] : []),
      ['ComponentGroup', `${scope.pathToLib(region)}constructs/network`],
      ['Network', `${scope.pathToLib(region)}constructs/network`],
      ...['allow', 'allowFromInternet', 'allowFromNetwork', 'allowToInternet', 'allowToNetwork', 'close', 'outputGroups'].map(
        (name) => [name, `${scope.pathToLib(region)}constructs/network`] as const,
      ),
      ...['allowFromCloudFront', 'OriginToken'].map((name) => [name, `${scope.pathToLib(region)}constructs/closed-origin`] as const),
      ['TAGS', `${scope.pathToLib(region)}tags`],
      ['tag', `${scope.pathToLib(region)}tags`],
    ]),
    body,
  });
}

/** The type of the security groups by name, on one line if it fits. */
function groupsType(names: readonly string[]): string {
  if (names.length === 0) return 'Record<never, ec2.SecurityGroup>';
  const line = `Record<${names.join(' | ')}, ec2.SecurityGroup>`;
  const taken = '  readonly groups: ;'.length;
  return line.length + taken <= WIDTH ? line : `Record<\n    | ${names.join('\n    | ')},\n    ec2.SecurityGroup\n  >`;
}

function networkStatements(region: RegionPlan): Statement[] {
  const { key, origin, network, managed, hasNat, vpc } = region;
  const props = object([
    ['existing', path(`props.config.existing.${camel(key)}`)],
    ['cidr', vpc === 'none' || vpc === 'given' ? undefined : path(`props.config.cidrs.${camel(key)}`)],
    ['isPublic', usedLayers(region).includes('public') || undefined],
    ['availabilityZones', network.zones],
    ['subnetBits', network.subnetBits],
    ['dynamoDb', managed.some(({ is }) => is === 'table') || undefined],
    ['withoutNat', !hasNat || undefined],
    ['logRetention', path('props.config.logRetention')],
  ]);
  return [constant('network', create('Network', path('this'), 'Network', props)), ...(origin ? [tagged('network', origin)] : [])];
}

/** Number of the stack with both sides of a rule: the later stack of its two security groups, because a stack refers only to earlier ones. */
function stackOfRule(scope: Scope, rule: AccessRule): number {
  return Math.max(...keysIn(rule).map((key) => scope.partOf(key)));
}

/** Imports security groups of earlier stacks by their IDs, so that this stack has the rules for them. */
function earlierGroups(origins: readonly Origin[]): Statement[] {
  if (origins.length === 0) return [];
  const available = ({ key }: Origin): Code =>
    call(
      'ec2.SecurityGroup.fromSecurityGroupId',
      path('this'),
      `${pascal(key)}Group`,
      path(`props.network.groups.${camel(key)}.securityGroupId`),
      inline([['allowAllOutbound', false]]),
    );
  return [
    GAP,
    comment('Imported by their IDs, so that this stack has the rules for them.'),
    constant('earlier', object(origins.map((origin) => [camel(origin.key), available(origin)] as const))),
  ];
}

function ruleStatement(region: RegionPlan, { from, to, port, reason }: AccessRule, group: (key: string) => Code): Statement {
  const addresses = (key: string): Code =>
    path(region.vpc === 'given' && key === region.key ? 'network.vpc.vpcCidrBlock' : `props.config.cidrs.${camel(key)}`);
  if (to.party === 'component') {
    if (from.party === 'internet') return perform(call('allowFromInternet', group(to.key), port, reason));
    if (from.party === 'cloudfront') return perform(call('allowFromCloudFront', group(to.key), port, reason));
    if (from.party === 'region') return perform(call('allowFromNetwork', group(to.key), addresses(from.key), port, reason));
    return perform(call('allow', group(from.key), group(to.key), port, reason));
  }
  if (from.party !== 'component') throw new Error(`rule without a component of this network: ${reason}`);
  if (to.party === 'region') return perform(call('allowToNetwork', group(from.key), addresses(to.key), port, reason));
  return perform(call('allowToInternet', group(from.key), port, reason));
}
