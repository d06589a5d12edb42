// Places the resources of which a component can have any number. Each becomes an instance of one resource of its module.
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { TerraformRole } from '../../../../model/terraform-settings.js';
import { COMPONENT_ADDRESSES } from './addresses.js';
import { readArgument, readStrings, readTagged, type Move, type OldResource } from './old-root.js';
import type { NewCall, Placement } from './placement.js';

interface Member extends OldResource {
  /** The key of its component. */
  readonly key: string;
  /** Its label after that key. */
  readonly rest: string;
  /** The key of the program or the load balancer to which it sends requests. */
  readonly callee: string | undefined;
}

/** The role, the label in its module, and the key of the instance. A resource without a key stays in the root. */
type Family = readonly [role: TerraformRole, label: string, keyOf: (member: Member) => string | undefined];

const INGRESS = 'aws_vpc_security_group_ingress_rule';
const EGRESS = 'aws_vpc_security_group_egress_rule';

const DATABASE_USER: Family = ['database_users', 'user', ({ rest }) => /^_(\w+)/.exec(rest)?.[1]];

export const FAMILIES: Readonly<Record<string, Family>> = {
  aws_route53_record: ['dns', 'this', ({ label, body }) => (body.includes('evaluate_target_health') ? label : undefined)],
  aws_route53_health_check: ['dns', 'this', ({ label }) => label],
  aws_cloudfront_cache_policy: ['cdn', 'shared', ({ rest }) => rest],
  aws_apigatewayv2_route: ['gateway', 'this', ({ label }) => label],
  aws_apigatewayv2_integration: ['gateway', 'this', ({ callee }) => callee],
  aws_lambda_permission: ['gateway', 'target', ({ callee }) => callee],
  // A service that exists already is not in the folder.
  aws_lb_target_group: ['load_balancer', 'this', ({ callee, rest }) => callee ?? rest],
  aws_lb_listener_rule: ['load_balancer', 'this', ({ label }) => label],
  aws_lambda_event_source_mapping: ['function', 'this', ({ rest }) => /^from_(\w+)/.exec(rest)?.[1]],
  aws_secretsmanager_secret: DATABASE_USER,
  aws_secretsmanager_secret_version: DATABASE_USER,
  aws_sns_topic_subscription: ['topic', 'this', ({ rest }) => /^to_(\w+)/.exec(rest)?.[1]],
  aws_msk_topic: ['kafka', 'this', ({ body }) => readArgument(body, 'name')],
  aws_cognito_user_pool_client: ['user_pool', 'sign_in', ({ label }) => label],
  aws_backup_restore_testing_selection: ['backup', 'this', ({ body }) => readArgument(body, 'protected_resource_type')],
};

export function placeInstances(placement: Placement): void {
  numberReplicas(placement);
  for (const resource of placement.root.resources) placeMember(placement, resource);
  for (const call of placement.calls) placeRules(placement, call);
  for (const resource of placement.root.resources) if (resource.type === 'aws_cloudwatch_metric_alarm') placeAlarm(placement, resource);
}

/** In the module, the key of a read replica always starts with its shard. */
function numberReplicas({ places, root }: Placement): void {
  for (const [resource, place] of places) {
    const key = place.call.key ?? '';
    if (!place.inner.endsWith('.replica') || readStrings(root.locals, `${key}_shards`).length > 0) continue;
    const instances = readStrings(root.locals, `${key}_replicas`).map((number): Move => [`["${number}"]`, `["1-${number}"]`]);
    places.set(resource, { ...place, instances });
  }
}

function placeMember(placement: Placement, resource: OldResource): void {
  const family = FAMILIES[resource.type];
  if (!family) return;
  const [role, label, keyOf] = family;
  const call = findOwner(placement, resource, (each) => each.role === role);
  if (call?.key === undefined) return;
  const { key } = call;
  const rest = resource.label.startsWith(`${key}_`) ? resource.label.slice(key.length + 1) : '';
  const instance = keyOf({ ...resource, key, rest, callee: findCallee(placement, resource) });
  if (instance !== undefined) placement.place(resource, call, `${label}["${instance}"]`);
}

/** The call of the first resource that a block refers to, or else that of the component that it names. */
function findOwner(placement: Placement, resource: OldResource, isWanted: (call: NewCall) => boolean): NewCall | undefined {
  const named = readNamedKey(resource);
  // The calls with the longest keys come first.
  const isNamed = ({ key = '' }: NewCall): boolean => (named === undefined ? resource.label.startsWith(`${key}_`) : key === named);
  return findReferenced(placement, resource, isWanted) ?? placement.calls.filter(isWanted).find(isNamed);
}

function findReferenced({ places }: Placement, { body }: OldResource, isWanted: (call: NewCall) => boolean): NewCall | undefined {
  const owned = [...places].filter(([, { call }]) => isWanted(call));
  for (const reference of body.match(/\b(?:module|aws_\w+)\.[\w-]+/g) ?? []) {
    const found = owned.find(([{ address }]) => address === reference || address.startsWith(`${reference}.`));
    if (found) return found[1].call;
  }
  return undefined;
}

/** The key of the service that an alarm watches, or the key in the tags or the zone of a resource. */
function readNamedKey(resource: OldResource): string | undefined {
  const service = /\bServiceName *=[^"]*"([\w-]+)"/.exec(resource.body)?.[1]?.replaceAll('-', '_');
  return service ?? readTagged(resource) ?? /\blocal\.(\w+)_zone_id\b/.exec(resource.body)?.[1];
}

/** A service refers to its target group, and a gateway to its targets. */
function findCallee(placement: Placement, resource: OldResource): string | undefined {
  if (resource.type !== 'aws_lb_target_group')
    return findReferenced(placement, resource, ({ role }) => role === 'function' || role === 'load_balancer')?.key;
  const isMember = ({ type, body }: OldResource): boolean => type === 'aws_ecs_service' && body.includes(` ${resource.address}.arn`);
  return placement.root.resources.find(isMember)?.label;
}

/** Both rules of a connection go into the module of its caller. A rule with a computed block of addresses stays in the root. */
function placeRules(placement: Placement, call: NewCall): void {
  const { hasRules, group } = COMPONENT_ADDRESSES[call.role] ?? {};
  const own = [...placement.places].find(([{ type }, place]) => type === 'aws_security_group' && place.call === call);
  if (!hasRules || !own) return;
  const groupId = `${own[0].address}.id`;
  const listRules = (type: string, id: string | undefined): OldResource[] =>
    placement.root.resources.filter(
      (each) => each.type === type && readArgument(each.body, 'security_group_id') === id && readArgument(each.body, 'count') === undefined,
    );
  const peerOf = ({ body }: OldResource): string | undefined => readArgument(body, 'referenced_security_group_id');
  const portOf = ({ body }: OldResource): string => readArgument(body, 'from_port') ?? '';
  const cidrOf = ({ body }: OldResource): string => readArgument(body, 'cidr_ipv4') ?? '';
  for (const rule of listRules(EGRESS, groupId)) {
    const callee = rule.label.slice(`${call.id}_to_`.length);
    const opposite = listRules(INGRESS, peerOf(rule)).find((each) => peerOf(each) === groupId && portOf(each) === portOf(rule));
    if (opposite) for (const side of [rule, opposite]) placement.place(side, call, `call["${callee}"]`, group);
    else if (/^[\d./]+$/.test(cidrOf(rule))) placement.place(rule, call, `call["${kebab(callee)}"]`, group);
  }
  if (call.role !== 'load_balancer') return;
  for (const rule of listRules(INGRESS, groupId)) {
    if (cidrOf(rule) === '0.0.0.0/0') placement.place(rule, call, `public["${portOf(rule)}"]`, group);
    else if (rule.label.startsWith(`${call.id}_from_cloudfront_`)) placement.place(rule, call, 'cloudfront[0]');
  }
}

/** AWS identifies an alarm by its name, so the deletion of one that does not move would also delete its successor. Queries stay in the root. */
function placeAlarm(placement: Placement, alarm: OldResource): void {
  const call = findOwner(placement, alarm, ({ role }) => COMPONENT_ADDRESSES[role]?.alarms !== undefined);
  if (!call || /\bid *= "query"/.test(alarm.body)) return;
  const name = nameAlarm(placement, alarm, call);
  const instances = listParts(placement, alarm, call.id)?.map((part): Move => [`["${part}"]`, `["${name}-${part}"]`]);
  placement.place(alarm, call, `this["${name}"]`, 'alarms', instances);
}

/** The key of an alarm in its module: the name of a default alarm, or else its label. */
function nameAlarm({ places }: Placement, { label, body }: OldResource, call: NewCall): string {
  const targets = [...places.values()].filter((each) => each.call === call && each.inner === 'aws_lb_target_group.this');
  const unhealthy = targets.flatMap(({ instances }) => instances.map(([, key]) => `${key.slice(2, -2)}_unhealthy`));
  const defaults = new Map([
    ...Object.entries(COMPONENT_ADDRESSES[call.role]?.alarms ?? {}),
    ...unhealthy.map((name) => [name, 'UnHealthyHostCount Maximum'] as const),
  ]);
  const measure = `${readArgument(body, 'metric_name') ?? ''} ${readArgument(body, 'statistic') ?? ''}`;
  // A queue that receives the dead letters of others has an alarm with the same name on itself.
  const watchesItsSubject = (name: string): boolean => name !== 'dead_letters' || /_dead_letters\.name\b/.test(body);
  for (const [name, usual] of defaults)
    if (usual === measure && wordsOf(label) === wordsOf(`${call.id}_${name}`) && watchesItsSubject(name)) return name;
  return defaults.has(label) ? `${label}-alert` : label;
}

/** The label of an alarm in a standby region has the region at its end. */
function wordsOf(label: string): string {
  return [...new Set(label.split('_'))].sort().join();
}

/** The nodes, shards or read replicas of which each has an instance of an alarm. Undefined for a single alarm. */
function listParts({ root }: Placement, { body }: OldResource, key: string): string[] | undefined {
  const each = readArgument(body, 'for_each');
  if (each === undefined) return undefined;
  const shards = readStrings(root.locals, `${key}_shards`);
  if (each.endsWith('_primary')) return shards;
  if (!each.endsWith('_replica')) return readStrings(body, 'for_each');
  const numbers = readStrings(root.locals, `${key}_replicas`);
  return shards.length === 0 ? numbers : shards.flatMap((shard) => numbers.map((number) => `${shard}-${number}`));
}
