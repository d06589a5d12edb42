/** Resources that are only settings of another one. The tools divide a system into resources in different ways. */
import { mapTexts, printed, textsAt, type BuiltResource, type Setting } from './settings.js';

/** By the type of a part: the argument that names its owner, the type of the owner, and the path of its settings there. */
const PARTS: Readonly<Record<string, readonly [argument: string, owner: string, path?: string]>> = {
  'AWS::Lambda::Version': ['function_name', 'aws_lambda_function'],
  'AWS::SecretsManager::SecretTargetAttachment': ['secret_id', 'aws_secretsmanager_secret'],
  aws_backup_vault_lock_configuration: ['backup_vault_name', 'aws_backup_vault', 'lock_configuration'],
  aws_cloudwatch_event_target: ['rule', 'aws_cloudwatch_event_rule', 'targets'],
  aws_efs_backup_policy: ['file_system_id', 'aws_efs_file_system'],
  aws_efs_file_system_policy: ['file_system_id', 'aws_efs_file_system'],
  aws_efs_replication_configuration: ['source_file_system_id', 'aws_efs_file_system', 'replication_configuration'],
  aws_iam_role_policy: ['role', 'aws_iam_role'],
  aws_iam_role_policy_attachment: ['role', 'aws_iam_role'],
  aws_internet_gateway_attachment: ['internet_gateway_id', 'aws_internet_gateway'],
  aws_prometheus_workspace_configuration: ['workspace_id', 'aws_prometheus_workspace', 'workspace_configuration'],
  aws_s3_bucket_cors_configuration: ['bucket', 'aws_s3_bucket', 'cors_configuration'],
  aws_s3_bucket_lifecycle_configuration: ['bucket', 'aws_s3_bucket', 'lifecycle_configuration'],
  aws_s3_bucket_logging: ['bucket', 'aws_s3_bucket', 'logging_configuration'],
  aws_s3_bucket_notification: ['bucket', 'aws_s3_bucket', 'notification_configuration'],
  aws_s3_bucket_object_lock_configuration: ['bucket', 'aws_s3_bucket', 'object_lock_configuration'],
  aws_s3_bucket_ownership_controls: ['bucket', 'aws_s3_bucket', 'ownership_controls'],
  aws_s3_bucket_policy: ['bucket', 'aws_s3_bucket'],
  aws_s3_bucket_public_access_block: ['bucket', 'aws_s3_bucket', 'public_access_block_configuration'],
  aws_s3_bucket_replication_configuration: ['bucket', 'aws_s3_bucket', 'replication_configuration'],
  aws_s3_bucket_server_side_encryption_configuration: ['bucket', 'aws_s3_bucket', 'bucket_encryption'],
  aws_s3_bucket_versioning: ['bucket', 'aws_s3_bucket'],
  aws_secretsmanager_secret_version: ['secret_id', 'aws_secretsmanager_secret'],
  aws_sns_topic_policy: ['arn', 'aws_sns_topic'],
  aws_sqs_queue_policy: ['queue_url', 'aws_sqs_queue'],
  aws_vpc_peering_connection_accepter: ['vpc_peering_connection_id', 'aws_vpc_peering_connection'],
};

/** Moves the settings of each part into its owner. A part without an owner stays a resource. */
export function withMergedParts(resources: readonly BuiltResource[]): BuiltResource[] {
  const merged = new Map(resources.map((each) => [each.id, { ...each, settings: [...each.settings] }]));
  const successors = new Map<string, string>();
  for (const part of resources) {
    const [argument, ownerType, prefix] = PARTS[part.type] ?? [];
    if (!argument) continue;
    const named = textsAt(part, argument);
    const owners = resources.filter(({ id, type, name = '' }) => type === ownerType && (named.includes(`«${id}»`) || named.includes(name)));
    const settings = part.settings.filter(({ path }) => path !== argument);
    for (const { id } of owners) merged.get(id)!.settings.push(...(prefix ? below(prefix, settings) : settings));
    if (owners[0]) successors.set(part.id, owners[0].id);
  }
  return withTablePerSubnet(withMergedCopies(replaced([...merged.values()], successors))).map((each) => withResolvedIds(each, resources));
}

/** Replaces the ID of a scaling target by its contents, and the IDs of the origins of a CDN by their hosts. */
function withResolvedIds(resource: BuiltResource, all: readonly BuiltResource[]): BuiltResource {
  const { type, settings } = resource;
  const [targetId] = textsAt(resource, 'scaling_target_id');
  const target = targetId && all.find(({ id }) => `«${id}»` === targetId);
  if (target) {
    const identity = target.settings.filter(({ path }) => ['resource_id', 'scalable_dimension', 'service_namespace'].includes(path));
    return { ...resource, settings: [...settings.filter(({ value }) => value !== targetId), ...identity] };
  }
  if (type !== 'aws_cloudfront_distribution') return resource;
  const blocks = [resource, ...settings.flatMap(({ value }) => (typeof value === 'string' ? [] : [{ settings: value }]))];
  const hosts = new Map(blocks.map((each) => [textsAt(each, 'origin.origin_id')[0], textsAt(each, 'origin.domain_name')[0]]));
  for (const each of blocks) hosts.set(textsAt(each, 'origin_group.origin_id')[0], 'origin group');
  return { ...resource, settings: mapTexts(settings, (text) => hosts.get(text) ?? text) };
}

/** Resources that one tool shares and the other repeats, with the path in which the copies may differ. */
const COPIES: readonly (readonly [id: RegExp, except?: string])[] = [
  // The CDK has a bucket for access logs in each stack.
  [/\/AccessLogs[\dA-F]{8}$/, 'policy'],
  // Terraform has a cache policy for each type of origin, and a key for the copies of each backup.
  [/\.aws_cloudfront_cache_policy\./],
  [/\.aws_kms_key\.copies\b/, 'tags'],
  [/(?:Files|Services)Policy[\dA-F]{8}$/],
];

function withMergedCopies(resources: readonly BuiltResource[]): BuiltResource[] {
  const all = resources.map((each) => ({ ...each, settings: [...each.settings] }));
  const successors = new Map<string, string>();
  for (const [pattern, except] of COPIES) {
    const copies = all.filter(({ id }) => pattern.test(id));
    for (const [first, ...others] of Map.groupBy(copies, ({ settings }) =>
      printed(settings.filter(({ path }) => path !== except)),
    ).values()) {
      for (const { id, settings } of others) {
        first!.settings.push(...settings.filter(({ path }) => path === except));
        successors.set(id, first!.id);
      }
    }
  }
  return replaced(all, successors);
}

/** Removes the resources that have a successor, and redirects the references to them. */
function replaced(resources: readonly BuiltResource[], successors: ReadonlyMap<string, string>): BuiltResource[] {
  const redirected = (text: string): string => text.replace(/(?<=«)[^»#]+/g, (id) => successors.get(id) ?? id);
  return resources.filter(({ id }) => !successors.has(id)).map((each) => ({ ...each, settings: mapTexts(each.settings, redirected) }));
}

function below(prefix: string, settings: readonly Setting[]): Setting[] {
  return settings.map(({ path, value }) => ({
    path: path === 'region' ? path : `${prefix}.${path}`,
    value: typeof value === 'string' ? value : below(prefix, value),
  }));
}

/** Gives each subnet a copy of its route table and routes: Terraform shares a table between subnets with the same routes. */
function withTablePerSubnet(resources: readonly BuiltResource[]): BuiltResource[] {
  const associations = resources.filter(({ type }) => type === 'aws_route_table_association');
  const subnetsOf = (table: unknown): string[] =>
    associations.filter((each) => textsAt(each, 'route_table_id')[0] === table).flatMap((each) => textsAt(each, 'subnet_id'));
  return resources.flatMap((resource) => {
    const { id, type, settings } = resource;
    if (associations.includes(resource)) return [];
    const subnets = subnetsOf(type === 'aws_route_table' ? `«${id}»` : textsAt(resource, 'route_table_id')[0]);
    if (subnets.length > 0) {
      const others = settings.filter(({ path }) => path !== 'route_table_id');
      return subnets.map((value) => ({ type, id: `${id} for ${value}`, settings: [...others, { path: 'subnet', value }] }));
    }
    const routed = (each: Setting): Setting[] => subnetsOf(each.value).map((value) => ({ path: 'routed_subnets', value }));
    return [{ ...resource, settings: settings.flatMap((each) => (each.path === 'route_table_ids' ? routed(each) : [each])) }];
  });
}
