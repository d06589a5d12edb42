import { loadArchitecture, withArchitecture, type Disk, type EditsOf, type LoadResult, type Source } from '../../language/index.js';
import { languageServices } from '../features/edits/opened-design.js';

export { languageServices };

/** Reads a design and its imports, in the variant of the source. The architecture is null when the text has errors. */
export function open(source: Source, disk?: Disk): Promise<LoadResult> {
  return loadArchitecture(languageServices(), source, disk);
}

/** Like `open`, and calls `use` while changes can be translated into text edits. `use` must not open another design. */
export function whileOpen<T>(source: Source, disk: Disk, use: (loaded: LoadResult, editsOf: EditsOf) => T | Promise<T>): Promise<T> {
  return withArchitecture(languageServices(), source, disk, use);
}

/** Opens an old version in an environment. A version from before that environment is its base design. */
export async function openOldVersion(uri: string, text: string, disk: Disk, environment: string | undefined): Promise<LoadResult> {
  const chosen = environment === undefined ? null : await open({ uri, text, variant: { environment } }, disk);
  return chosen?.findings.every(({ code }) => code !== 'unknown-environment') ? chosen : open({ uri, text }, disk);
}

/** A disk on which the texts of an editor replace their files. */
export function withUnsaved(disk: Disk, unsaved: readonly Pick<Source, 'uri' | 'text'>[]): Disk {
  return { ...disk, read: (file) => unsaved.find(({ uri }) => uri === file)?.text ?? disk.read(file) };
}
