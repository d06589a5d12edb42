import { isKind, type Architecture, type Component } from '../../../model/index.js';
import type { View } from '../../contracts/behaviour.js';
import { viewAt, viewOf } from '../../contracts/view.js';

type Storage = View<'storage'>;

/** Default size of an operation, in bytes: see `operation_size`. */
const OPERATION = 16 * 1024;

/** Size of an operation without a `size` in its call, in bytes. Objects are always read and written completely. */
export function operationSize(storage: Component, architecture: Architecture): number {
  const { operation_size: declared, holds } = viewOf<'storage'>(storage);
  const objectSize = isKind(storage, 'object_storage') ? viewAt(architecture, holds, 'dataset')?.object_size : undefined;
  return declared ?? objectSize ?? OPERATION;
}

/** Physical size divided by logical size: the number of replicas, or the overhead of the erasure code. */
export function copiesOf(view: Storage): number {
  const code = codeOf(view);
  return code ? (code.data + code.parity) / code.data : Math.max(1, Math.round(view.replication_factor));
}

export function codeOf(view: Storage): View<'object_storage'>['erasure_code'] | undefined {
  return isKind(view.component, 'object_storage') ? (view as View<'object_storage'>).erasure_code : undefined;
}

/** Stored bytes per byte of data, after deduplication and compression. They do not reduce data that clients have encrypted. */
export function compressedShare(view: Storage): number {
  if (view.client_side_encryption) return 1;
  return (1 - view.deduplication) * (1 - view.compression);
}
