import { exportArchitecture, reconcile, type Exported, type ExportTarget } from '../../../../src/features/export/index.js';
import type { Architecture } from '../../../../src/model/index.js';
import { design } from '../design.js';

export function sharded(shards: number, more = ''): Promise<Architecture> {
  return design(`
    region eu "eu-west-1" { zones: 2 }
    app_server api { in: eu }
    sql_database orders { in: eu  shards: ${shards}  replicas: 1  read_from: replicas  logins: master }
    api -> orders
    ${more}`);
}

/** The manifest of an export, without some fields. */
export function manifestOf({ kept }: Exported, without: readonly string[] = []): string {
  const { text } = reconcile([], null, new Map(), { kept }).manifest;
  return JSON.stringify(JSON.parse(text), (name, value: unknown) => (without.includes(name) ? undefined : value));
}

/** A manifest as version 0.2 wrote it. */
export async function releasedManifest(shards: number, target: ExportTarget = 'terraform'): Promise<string> {
  return manifestOf(exportArchitecture(await sharded(shards), target), ['sortedAsText']);
}
