/** Plans exports with the real provider, against the state of an earlier export. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { ExportFile } from '../../../src/features/export/output/files.js';
import { ALLOW_DESTROY } from '../../../src/features/export/targets/terraform/library.js';
import { UNPROTECTED } from '../../features/export/edits/table.js';
import { filledIn } from '../terraform/check.js';
import { ENVIRONMENT, run, writeFiles } from '../terraform/run.js';
import { keepState } from '../terraform/state.js';
import type { Relay } from './relay.js';

/** The resource types that hold data. */
export const WITH_DATA = new RegExp(
  '^aws_(?:db_instance|elasticache_replication_group|dynamodb_table|s3_bucket|efs_file_system|ebs_volume|sqs_queue|kinesis_stream|msk_cluster|msk_topic|' +
    'mq_broker|rds_cluster|docdb_cluster|neptune_cluster|keyspaces_keyspace|opensearch_domain|backup_vault|cognito_user_pool|prometheus_workspace|grafana_workspace)$',
);

export interface Workspace {
  apply(files: readonly ExportFile[]): Promise<void>;
  /** The changes of a plan, each with the label of its resource. The plan has no `prevent_destroy`, which would end it early. */
  plan(files: readonly ExportFile[]): Promise<(readonly [name: string, change: string])[]>;
  /** Throws if Terraform rejects the plan of the files as they are. */
  check(files: readonly ExportFile[]): Promise<void>;
  stop(): void;
}

export async function workspace(relay: Relay): Promise<Workspace> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'edits-'));
  const state = await keepState();
  const environment = {
    ...ENVIRONMENT,
    HOME: folder,
    AWS_EC2_METADATA_DISABLED: 'true',
    TF_REATTACH_PROVIDERS: relay.reattach,
    GOGC: '400',
  };
  let used = '';
  const terraform = async (files: readonly ExportFile[], ...args: string[]): Promise<any[]> => {
    for (const name of readdirSync(folder))
      if (name.endsWith('.tf') || name === 'modules') rmSync(path.join(folder, name), { recursive: true });
    // Older providers lack the write-only token. No edit changes it.
    const hasToken = relay.hasArgument('aws_elasticache_replication_group', 'auth_token_wo');
    writeFiles(
      folder,
      [...filledIn(files), state.file].map((file) =>
        hasToken ? file : { ...file, text: file.text.replace(/^ *auth_token_wo.*\n/gm, '') },
      ),
    );
    if (used === '') await run('terraform', ['init', '-input=false'], folder, environment);
    else await run('terraform', ['get'], folder, environment);
    used += files.map(({ text }) => text).join('\n');
    relay.use(used);
    const { code, stdout, stderr } = await run('terraform', [...args, '-json', '-input=false', '-refresh=false'], folder, environment);
    const messages = stdout
      .split('\n')
      .filter((line) => line.startsWith('{'))
      .map((line) => JSON.parse(line));
    const errors = messages
      .filter(({ diagnostic }) => diagnostic?.severity === 'error')
      .map(({ diagnostic: { address, summary, detail } }) => `${address ?? ''} ${summary} ${detail}`);
    if (code !== 0) throw new Error([stderr, ...errors].join('\n'));
    return messages;
  };
  return {
    apply: async (files) => void (await terraform(files, 'apply', '-auto-approve')),
    check: async (files) => void (await terraform(files, 'plan')),
    plan: async (files) => {
      const messages = await terraform(
        files.map((file) => ({ ...file, path: file.path.replace(`${ALLOW_DESTROY}.example`, ALLOW_DESTROY) })),
        'plan',
      );
      const existing = new Map(state.resources().map(({ address, values }) => [address, values]));
      return messages
        .filter(({ type }) => type === 'planned_change')
        .map(({ change }) => [labelOf(change), changeText(change, existing, files)]);
    },
    stop: () => {
      state.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** A topic is in the call of its cluster. A retired resource leaves the state under another address. */
function labelOf({ action, resource, previous_resource: previous }: any): string {
  const { module, resource_type: type, resource_name: name, resource_key: key } = action === 'remove' ? (previous ?? resource) : resource;
  return (type === 'aws_msk_topic' && key) || module.replace('module.', '') || name;
}

/** The files that declare the resources of a call, or those of the root. */
function filesOf(module: string, files: readonly ExportFile[]): ExportFile[] {
  const call = new RegExp(`^module "${/^module\.([\w-]+)/.exec(module)?.[1]}" \\{[^}]*?source += "\\./(.*)"`, 'm');
  const folder = module === '' ? '.' : call.exec(files.map(({ text }) => text).join(''))?.[1];
  return files.filter((file) => file.path.endsWith('.tf') && path.posix.dirname(file.path) === folder);
}

function changeText(
  { action, resource, previous_resource: previous }: any,
  existing: ReadonlyMap<string, any>,
  files: readonly ExportFile[],
): string {
  const { addr, resource_type: type, resource_name: name } = resource;
  const text = `${previous && action === 'update' ? 'move' : action} ${addr.replaceAll('"', '')}`;
  // The data of a read replica is in its primary.
  if (!['replace', 'delete', 'remove'].includes(action) || !WITH_DATA.test(type) || /(?:^|_)replica$/.test(name)) return text;
  if (action === 'remove') return `${text} = retained`;
  const values = existing.get((previous ?? resource).addr);
  if ([true, 'ACTIVE'].includes(values.deletion_protection ?? values.deletion_protection_enabled)) return `${text} = deletion protection`;
  if (['aws_s3_bucket', 'aws_backup_vault'].includes(type) && values.force_destroy === false) return `${text} = only when empty`;
  const block = filesOf(resource.module, files)
    .flatMap((file) => file.text.split(/^\}/m))
    .find((each) => each.includes(`resource "${type}" "${name}"`));
  return `${text} = ${block?.includes('prevent_destroy = true') ? '`prevent_destroy`' : UNPROTECTED}`;
}
