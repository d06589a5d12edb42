import type { View } from '../contracts/behaviour.js';
import type { DesignContext } from './context.js';

const GIB = 2 ** 30;

/** Size of the volume in GiB: `disk_size`, but at least the size of the dataset. Without `disk_size`, the size of the dataset. */
export function volumeGibibytes(view: View<'storage'>, context: Pick<DesignContext, 'find' | 'note'>): number {
  const datasetSize = context.find(view.holds)?.properties.size;
  if (typeof datasetSize !== 'number') return Math.ceil(view.disk_size / GIB);
  if (!view.component.written.some(({ name }) => name === 'disk_size')) return Math.ceil(datasetSize / GIB);
  const [disk, data] = [Math.ceil(view.disk_size / GIB), Math.ceil(datasetSize / GIB)];
  if (data > disk) context.note(view.component, `The volume has ${data} GiB instead of ${disk} GiB, because its dataset has that size.`);
  return Math.max(disk, data);
}
