import { isKind, type Component } from '../../../../model/index.js';
import { isExisting } from '../../../../catalogue/contracts/existing.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { exportedGibibytes } from '../../../../catalogue/plan-parts/volume-size.js';
import { isVolume } from '../../programs/software.js';
import { metadata, protectedFromPruning, variablesOf, type KubernetesObject, type Mounts, type Named } from './objects.js';
import { volumeClaim } from './stores/store.js';
import type { Surroundings } from './surroundings.js';
import { ENCRYPTED_CLASS } from './storage-class.js';
import { keptBytes } from './kept-fields.js';
import { mountPathOf } from '../../../../catalogue/contracts/program.js';

/** The storage class of volumes that pods on several nodes mount. Default classes seldom allow that. */
export const SHARED_CLASS = 'shared-files';

/** Block or file storage as a PersistentVolumeClaim. */
export interface Volume extends Named {
  readonly id: string;
  readonly isShared: boolean;
  /** Its folder in the containers. */
  readonly path: string;
  /** IDs of the components that mount it. */
  readonly users: readonly string[];
  /** Null for an existing one. */
  readonly claim: KubernetesObject | null;
}

/** A program that can mount volumes. */
export interface VolumeUser {
  readonly id: string;
  readonly maxPods: number;
  /** IDs of the components that it uses. */
  readonly targets: readonly string[];
}

/** The volumes of a cluster, with those of its programs that call them or have them attached. */
export function volumesOf(programs: readonly VolumeUser[], around: Surroundings): Volume[] {
  return around.architecture.components.filter(isVolume).flatMap((component) => {
    const { note } = around.contextOf(component);
    const attached = viewOf<'block_storage'>(component).attached_to ?? [];
    const users = programs.filter(({ id, targets }) => targets.includes(component.id) || attached.includes(id));
    if (!around.isHere(component.id)) {
      for (const { id } of users) note(`\`${id}\` cannot mount it from another region, which is another cluster.`, 'broken');
      return [];
    }
    if (users.length > 0) return [volume(component, users, around)];
    note('It is not exported, because no program in its cluster mounts it. Stores have their own volumes.');
    return [];
  });
}

function volume(component: Component, users: readonly VolumeUser[], { architecture, contextOf }: Surroundings): Volume {
  const context = contextOf(component);
  const { named, note } = context;
  const view = viewOf<'storage'>(component);
  const path = mountPathOf(named.name, viewOf<'block_storage'>(component).mount_path);
  const pods = users.reduce((sum, { maxPods }) => sum + maxPods, 0);
  const isDisk = isKind(component, 'block_storage');
  // The access mode of a claim cannot change.
  const deployed = context.earlier.find(({ type }) => type === 'persistentvolumeclaim');
  const isShared = deployed ? deployed.text.includes('ReadWriteMany') : !isDisk || pods > 1;
  if (isExisting(architecture, component)) {
    note(`It exists already. Its pods mount the PersistentVolumeClaim \`${named.name}\` of their namespace.`);
    return { ...named, path, isShared, users: users.map(({ id }) => id), claim: null };
  }
  if (!isShared) note('Only one node can mount it, so an update stops its pod before it starts the next.');
  else if (isDisk && pods > 1) note(`Up to ${pods} pods mount it, but a disk serves one node. It is a shared file system here.`, 'action');
  if (!isShared && pods > 1)
    note(
      `It stays the disk of the last export, so of up to ${pods} pods only those on one node start. Add a \`file_storage\`, and copy the data.`,
      'broken',
    );
  const size = exportedGibibytes(view, architecture, note);
  const storageClassName = context.encrypts ? `${SHARED_CLASS}-${ENCRYPTED_CLASS}` : SHARED_CLASS;
  const spec = {
    ...volumeClaim(keptBytes(context, 'PersistentVolumeClaim', 'volume', size * 2 ** 30), context),
    ...(isShared && { accessModes: ['ReadWriteMany'], storageClassName }),
  };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: protectedFromPruning(metadata(named)), spec };
  return { ...named, path, isShared, users: users.map(({ id }) => id), claim };
}

/** Undefined for a program without volumes. */
export function mountsOf(id: string, all: readonly Volume[]): Mounts | undefined {
  const own = all.filter(({ users }) => users.includes(id)).map((each) => ({ ...each, key: `mnt-${each.name}` }));
  if (own.length === 0) return undefined;
  return {
    volumes: own.map(({ key, name }) => ({ name: key, persistentVolumeClaim: { claimName: name } })),
    volumeMounts: own.map(({ key, path }) => ({ name: key, mountPath: path })),
    variables: Object.fromEntries(own.flatMap((each) => Object.entries(variablesOf(each, { PATH: each.path })))),
    isExclusive: own.some(({ isShared }) => !isShared),
  };
}
