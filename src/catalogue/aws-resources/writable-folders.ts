// The folders that a container on ECS can write to. An empty volume of Fargate belongs to root, and only a tmpfs takes a mode.
import type { TaskSize } from '../plan-parts/container-sizes.js';
import type { ServicePlan } from './plan.js';

/** Every user can write. Without `exec`, the JVM and others cannot load the libraries that they unpack there. */
export const TMPFS_OPTIONS = ['exec', 'mode=1777'];

/** Half of the memory, as in Linux. A full folder then fails a write before the task is killed. */
export function tmpfsSizeOf({ memory }: TaskSize): number {
  return Math.floor(memory / 2);
}

interface WritableFolders {
  readonly volumes: readonly { readonly name: string; readonly path: string }[];
  readonly inMemory: readonly string[];
}

/** With a writable root, the `/tmp` of the image has the whole disk of the task. */
export function writableFoldersOf({ tmpfs, program: { writable, hasWritableRoot } }: ServicePlan): WritableFolders {
  if (tmpfs !== undefined) return { volumes: [], inMemory: hasWritableRoot ? writable : ['/tmp', ...writable] };
  const volumes = [{ name: 'tmp', path: '/tmp' }, ...writable.map((path, index) => ({ name: `writable-${index + 1}`, path }))];
  return { volumes, inMemory: [] };
}
