import { imageParts } from '../../../../catalogue/contracts/program.js';
import type { Named } from './objects.js';
import type { Workload } from './workload.js';

/** The `images` of a kustomization. All stand-ins have one. */
export function imageEntries(workloads: readonly Workload[], others: readonly Pick<Named, 'name'>[]): object[] {
  const images = new Map(workloads.filter(({ own }) => own).map(({ image, designedImage }) => [image, designedImage]));
  return [...images.keys(), ...others.map(({ name }) => name)].map((name) => {
    const { name: newName, tag, digest } = imageParts(images.get(name) ?? `registry.example.com/${name}:1.0.0`);
    return { name, newName, ...(digest === undefined ? { newTag: tag } : { digest }) };
  });
}
