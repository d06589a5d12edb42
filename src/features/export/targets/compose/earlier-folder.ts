import { isKind } from '../../../../model/index.js';
import { componentsOf } from '../../../../catalogue/contracts/view.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { KeptContract } from '../../../../catalogue/plan/kept-contract.js';
import type { Part } from '../../../../catalogue/plan/types.js';
import { keptIn, pathsIn, textsIn } from '../../folder/manifest.js';
import { PROJECT_FILE, volumesIn } from './kept-names.js';
import type { Project } from './project.js';

/** True for a folder of version 0.2 or earlier, which listed no `contract`, and for one whose manifest has kept the entry since. */
export function keepsEarlier(manifest: string | null, entry: string): boolean {
  const { contract, extras = [] } = keptIn(manifest);
  return (contract === undefined && pathsIn(manifest).length > 0) || extras.includes(entry);
}

/**
 * The Lokis and Jaegers whose data stays on their volume, by ID, each with its entry for the next manifest. Version 0.2 and earlier exported
 * neither `store` nor `retention`, and listed no `extras`.
 */
export function keptOnVolumes({ architecture, hostOf, note }: Project, manifest: string | null): ReadonlyMap<string, string> {
  const { extras } = keptIn(manifest);
  const isEarlier = extras === undefined && pathsIn(manifest).length > 0;
  const kept = new Map<string, string>();
  for (const component of architecture.components) {
    if (!['loki', 'jaeger', 'prometheus'].some((kind) => isKind(component, kind))) continue;
    const { id, properties } = component;
    if (isEarlier) note(id, 'It deletes data that is older than its `retention`, which earlier exports did not set.', 'action', 'data');
    const entry = `${slug(hostOf(id))}=volume`;
    if (properties.store === undefined || !(isEarlier || extras?.includes(entry))) continue;
    kept.set(id, entry);
    note(
      id,
      `Its data stays on its volume, as in earlier exports. To start without data in its \`store\`, delete \`${entry}\` from .spandrel.json and export again.`,
      'kept',
    );
  }
  return kept;
}

/** Version 0.1 ran object storage with MinIO, whose files no other software reads. */
export function keepMinio({ architecture, services, hostOf, note }: Project, manifest: string | null): void {
  const stores = componentsOf(architecture, 'object_storage');
  const earlier = stores.length === 0 ? [] : volumesIn(textsIn(manifest).get(PROJECT_FILE) ?? '');
  for (const { id } of stores) {
    const host = hostOf(id);
    const service = services[host];
    if (!service || !earlier.some(({ name, type }) => name === host && type === 'minio/minio')) continue;
    const { ROOT_ACCESS_KEY: user = '', ROOT_SECRET_KEY: password = '' } = service.environment ?? {};
    const environment = { MINIO_ROOT_USER: user, MINIO_ROOT_PASSWORD: password };
    services[host] = { ...service, image: 'minio/minio:latest', command: ['server', '/data'], environment };
    note(id, 'It stays MinIO, which has the data of earlier exports. A new folder gets the Versity S3 Gateway.');
  }
}

export function contractIn(manifest: string | null, note: Project['note']): KeptContract {
  const texts = textsIn(manifest);
  const text = texts.get(PROJECT_FILE);
  const hadProject = pathsIn(manifest).includes(PROJECT_FILE);
  const lines = new Set(text?.replaceAll('"', '').split(/\r?\n/));
  const wasSingle = ({ name }: Part): boolean => {
    const services = text?.replaceAll('"', '').split(/^ {2}(?=\S)/m);
    const start = texts.get(`schedules/${name}.sh`) ?? services?.find((each) => each.startsWith(`${name}:`));
    return start !== undefined && !/\bwhile\s+sleep\b/.test(start);
  };
  return new KeptContract(keptIn(manifest), ({ name }) => (text === undefined ? hadProject : lines.has(`  ${name}:`)), note, wasSingle);
}
