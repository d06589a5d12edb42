/** The design that an export folder belongs to. The export of another design would replace its deployment. */
import { designIn } from './manifest.js';

/** The file of the design that is exported. Paths are relative to the export folder, with slashes. */
export interface DesignFile {
  /** Undefined for a design that is not saved in the file system of the folder. */
  readonly path: string | undefined;
  /** Tells which file a path leads to. */
  readonly identify: (path: string) => Promise<'same' | 'other' | 'missing'>;
}

export interface Owner {
  /** A `missing` design was renamed, moved or deleted, so the next export takes its folder over. */
  readonly is: 'same' | 'other' | 'missing';
  /** The name of its file, or its path if both designs have the same name. */
  readonly name: string;
}

/** The owner of the folder with a manifest. Null if the manifest names none. */
export async function ownerOf(manifest: string | null, { path = '', identify }: DesignFile): Promise<Owner | null> {
  const { source, design } = designIn(manifest);
  if (source === '') return null;
  // Up to version 0.2, a manifest has only the name. The path also leads nowhere after the folder was moved.
  const nearby = [path.slice(0, path.lastIndexOf('/') + 1), '', '../', '../../'].map((folder) => folder + source);
  for (const candidate of design === undefined ? nearby : [design, ...nearby]) {
    const is = await identify(candidate);
    if (is !== 'missing') return { is, name: nameOf(candidate) === nameOf(path) ? candidate : nameOf(candidate) };
  }
  return { is: 'missing', name: source };
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
