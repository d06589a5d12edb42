import { exportArchitecture, reconcile, type Exported, type ExportTarget } from '../../../../src/features/export/index.js';
import type { Architecture } from '../../../../src/model/index.js';
import { design } from '../design.js';
import { writeOldManifest } from '../migration/old-folder.js';

export function sharded(shards: number, more = ''): Promise<Architecture> {
  return design(`
    region eu "eu-west-1" { zones: 2 }
    app_server api { in: eu }
    sql_database orders { in: eu  shards: ${shards}  replicas: 1  read_from: replicas  logins: master }
    api -> orders
    ${more}`);
}

/** The manifest of an export. Without some fields, it has version 1. */
export function manifestOf({ kept }: Exported, without: readonly string[] = []): string {
  if (without.length === 0) return reconcile([], null, new Map(), { kept }).manifest.text;
  const old = JSON.parse(writeOldManifest({ files: [], kept }));
  return JSON.stringify(old, (name, value: unknown) => (without.includes(name) ? undefined : value));
}

/** A manifest as version 0.2 wrote it. */
export async function releasedManifest(shards: number, target: ExportTarget = 'terraform'): Promise<string> {
  return manifestOf(exportArchitecture(await sharded(shards), target), ['sortedAsText']);
}
