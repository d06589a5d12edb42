// The folders that a container on ECS can write to. An empty volume of Fargate belongs to root, and only a tmpfs takes a mode.
import type { TaskSize } from '../plan-parts/container-sizes.js';

/** Every user can write. Without `exec`, the JVM and others cannot load the libraries that they unpack there. */
export const TMPFS_OPTIONS = ['exec', 'mode=1777'];

/** Half of the memory, as in Linux. A full folder then fails a write before the task is killed. */
export function tmpfsSizeOf({ memory }: TaskSize): number {
  return Math.floor(memory / 2);
}
