import { parseAllDocuments } from 'yaml';
import { exportArchitecture, type Exported } from '../../../../../src/features/export/index.js';
import type { KubernetesObject } from '../../../../../src/features/export/targets/kubernetes/objects.js';
import { design } from '../../design.js';

interface Cluster extends Pick<Exported, 'warnings' | 'kept'> {
  readonly objects: readonly KubernetesObject[];
  readonly files: ReadonlyMap<string, string>;
  readonly notes: string;
}

export async function exported(text: string, manifest: string | null = null): Promise<Cluster> {
  const { files, notes, warnings, kept } = exportArchitecture(await design(text), 'kubernetes', manifest);
  const objects = files
    .filter(({ path }) => path.endsWith('.yaml') && !path.endsWith('kustomization.yaml'))
    .flatMap((file) => parseAllDocuments(file.text).map((document) => document.toJS() as KubernetesObject));
  return { objects, warnings, kept, files: new Map(files.map(({ path, text: written }) => [path, written])), notes: notes.join('\n') };
}

/** The value at a path in an object, such as `spec.ports.0.port`. */
export function at(value: unknown, path: string): unknown {
  return path.split('.').reduce((of: unknown, step) => (of as Record<string, unknown> | undefined)?.[step], value);
}

export const find = ({ objects }: Cluster, kind: string, name: string, path: string): unknown =>
  at(
    objects.find((each) => each.kind === kind && each.metadata.name === name),
    path,
  );
