// The connections of a region. Both rules of a connection are in the module of its caller, through its input `calls`. The others are in the root.
import { securityGroupMembers } from '../../../../../catalogue/aws-plan/security-group-members.js';
import { connectedAt, resourcesOf } from '../../../../../catalogue/aws-resources/connected.js';
import { describedAs, type Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { AccessRule, Party, RegionPlan, RegionResource } from '../../../../../catalogue/aws-resources/plan.js';
import { descriptionText } from '../../../../../catalogue/aws-resources/texts.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { GROUP } from '../../../programs/application/connection-fields.js';
import { leftOutCalls } from '../../aws-parts/connections/inputs.js';
import { groupId, isGroupInRoot } from '../references/network.js';
import type { Root } from '../root/root.js';
import { mapOf, record } from '../syntax/blocks.js';
import { binary, call, choice, nested, template, type Body, type Expression } from '../syntax/hcl.js';
import { connectedOr, connectionField } from '../variables/connections.js';
import { addPrefixList } from './closed-origins.js';

const FILE = 'security.tf';
const ANYWHERE = '0.0.0.0/0';
const TYPES = { from: 'aws_vpc_security_group_ingress_rule', to: 'aws_vpc_security_group_egress_rule' } as const;

/** One side of a connection: a rule in the group `at`. `origin` is the component that it belongs to. */
interface Side {
  readonly direction: keyof typeof TYPES;
  readonly at: string;
  readonly peer: Party;
  readonly origin: Origin;
  /** The end of its label, which tells the rules of a group apart. */
  readonly name: string;
}

/** The inputs of a module for its security group. */
interface Group {
  readonly origin: Origin;
  readonly plan: RegionResource | undefined;
  readonly calls: [string, Expression][];
  readonly publicPorts: number[];
}

export function addSecurityGroups(root: Root, region: RegionPlan): void {
  const plans = new Map(resourcesOf(region).map((each) => [each.plan.origin.key, each]));
  const groups = new Map<string, Group>();
  for (const origin of securityGroupMembers(region)) {
    const isInRoot = isGroupInRoot(region, origin.key);
    if (isInRoot) addGroup(root, region, origin);
    else root.list(origin, `module.${root.callLabel(origin.key)}`);
    groups.set(origin.key, { origin, plan: isInRoot ? undefined : plans.get(origin.key), calls: [], publicPorts: [] });
  }
  const rules = new Rules(root, region, groups);
  for (const rule of region.access) rules.add(rule);
  for (const [key, { calls, publicPorts }] of groups) root.groups.set(key, { public_ports: publicPorts, calls: mapOf(calls) });
  for (const { caller, callee } of leftOutCalls(region)) addLeftOutRule(root, region, caller, callee);
}

function addGroup(root: Root, region: RegionPlan, origin: Origin): void {
  root.heading(FILE, origin, 'Security group');
  root.resource({ file: FILE, region, origin }, 'aws_security_group', origin.key, [
    ['name_prefix', template(root.named(origin.key), '-')],
    ['description', `Connections of ${describedAs(origin)}`],
    ['vpc_id', root.network(region, 'vpc_id')],
    ['tags', root.tags(origin, root.named(origin.key))],
    nested('lifecycle', [['create_before_destroy', true]]),
  ]);
}

/** Sorts the rules of a region into the inputs of the groups, and the root. */
class Rules {
  private readonly labels = new Set<string>();

  constructor(
    private readonly root: Root,
    private readonly region: RegionPlan,
    private readonly groups: ReadonlyMap<string, Group>,
  ) {}

  add(rule: AccessRule): void {
    const ingress = this.sideOf('from', rule.to, rule.from, rule.port);
    const egress = this.sideOf('to', rule.from, rule.to, rule.port);
    const owner = (egress && this.passCall(egress, ingress, rule.port)) ?? (ingress && this.passEntry(ingress, rule.port));
    for (const side of [ingress, egress]) {
      if (!side) continue;
      if (owner === undefined) this.addRule(side, rule);
      else this.root.list(side.origin, `module.${this.root.callLabel(owner)}`);
    }
  }

  /** Undefined for the internet and other networks. A rule in a given group belongs to the component at its other end. */
  private sideOf(direction: Side['direction'], at: Party, peer: Party, port: number): Side | undefined {
    if (at.party !== 'component') return undefined;
    const origin = this.groups.get(connectedAt(this.region, at.key) && peer.party === 'component' ? peer.key : at.key)?.origin;
    if (!origin) return undefined;
    const base = 'key' in peer ? peer.key : `${peer.party}_${port}`;
    let name = base;
    for (let number = 2; this.labels.has(`${at.key}_${direction}_${name}`); number++) name = `${base}_${number}`;
    this.labels.add(`${at.key}_${direction}_${name}`);
    return { direction, at: at.key, peer, origin, name };
  }

  /** Passes a connection to the module of its caller, and returns the key of that one. */
  private passCall({ at, peer, name }: Side, ingress: Side | undefined, port: number): string | undefined {
    const caller = this.groups.get(at);
    if (!caller?.plan || !opensConnections(caller.plan)) return undefined;
    if (ingress) {
      const isEndpoint = name === ingress.at && portOf(this.groups.get(name)?.plan) === port;
      const callee = isEndpoint
        ? this.root.module(name, 'endpoint')
        : record({ port, security_group_id: this.idOf(ingress.at), tags: this.root.tags(ingress.origin) });
      caller.calls.push([name, callee]);
      return at;
    }
    // The module tells a group from a CIDR block during the plan, so a computed block stays in the root.
    if (peer.party !== 'internet') return undefined;
    const isBuiltIn = caller.plan.as === 'service' && name === 'internet_443';
    if (!isBuiltIn) caller.calls.push([kebab(name), record({ port, cidr: ANYWHERE })]);
    return at;
  }

  /** Passes a rule for the internet or for CloudFront to the module of a load balancer, and returns the key of that one. */
  private passEntry({ at, peer }: Side, port: number): string | undefined {
    const group = this.groups.get(at);
    if (group?.plan?.as !== 'balancer') return undefined;
    if (peer.party === 'internet') group.publicPorts.push(port);
    // The input `cdn` has the rule for CloudFront.
    else if (peer.party === 'cloudfront') addPrefixList(this.root, this.region);
    else return undefined;
    return at;
  }

  private addRule({ direction, at, peer, origin, name }: Side, { port, reason }: AccessRule): void {
    const { root, region } = this;
    root.resource({ file: FILE, region, origin }, TYPES[direction], `${at}_${direction}_${name}`, [
      ['security_group_id', this.idOf(at)],
      ['description', reason],
      ['ip_protocol', 'tcp'],
      ['from_port', port],
      ['to_port', port],
      this.peerArgument(peer),
      ['tags', root.tags(origin)],
    ]);
  }

  private peerArgument(peer: Party): Body[number] {
    if (peer.party === 'component') return ['referenced_security_group_id', this.idOf(peer.key)];
    const network = this.root.plan.regions.find(({ key }) => peer.party === 'region' && key === peer.key);
    return ['cidr_ipv4', network ? this.root.network(network, 'cidr') : ANYWHERE];
  }

  private idOf(key: string): Expression {
    return connectedOr(this.region, key, GROUP, groupId(this.root, this.region, key));
  }
}

/** True if the module of a component has the input `calls`. */
function opensConnections({ as, plan }: RegionResource): boolean {
  return as === 'managed' ? ['function', 'gateway', 'kafka', 'broker'].includes(plan.is) : as === 'service' || as === 'balancer';
}

/** The port in the output `endpoint` of a module. */
function portOf(resource: RegionResource | undefined): number | null | undefined {
  return resource?.as === 'balancer' ? resource.plan.listener.port : resource?.plan.port;
}

/** Lets a caller reach a component without a counterpart on AWS, once its variable has a CIDR block. */
function addLeftOutRule(root: Root, region: RegionPlan, caller: Origin, callee: Origin): void {
  const cidr = connectionField(callee.key, 'cidr');
  const port = call('regex', '[0-9]+$', connectionField(callee.key, 'address'));
  root.resource({ file: FILE, region, origin: caller }, TYPES.to, `${caller.key}_to__${callee.key}`, [
    ['count', choice(binary(cidr, '==', ''), 0, 1)],
    null,
    ['security_group_id', groupId(root, region, caller.key)],
    ['description', descriptionText(`${caller.component} calls ${callee.component}`)],
    ['ip_protocol', 'tcp'],
    ['from_port', port],
    ['to_port', port],
    ['cidr_ipv4', cidr],
    ['tags', root.tags(caller)],
  ]);
}
