import {
  createArchServices,
  withArchitecture,
  type ArchServices,
  type Disk,
  type EditsOf,
  type LoadResult,
  type Source,
} from '../../../language/index.js';
import { LIBRARY } from '../../catalogue/contracts/generated/library.js';

let services: ArchServices | undefined;

/**
 * The language services of this thread. Building the parser and linking the library take ten times as long as loading a small design, so all
 * loads share them. Loads run one after another: a load must not wait for a later one.
 */
export function languageServices(): ArchServices {
  return (services ??= createArchServices({ library: LIBRARY }));
}

export interface OpenedDesign extends LoadResult {
  readonly editsOf: EditsOf;
}

/** Reads a design for edits. The result holds its syntax trees, which are many times larger than its architecture. */
export function openForEdits(source: Source, disk: Disk): Promise<OpenedDesign> {
  return withArchitecture(languageServices(), source, disk, (loaded, editsOf) => ({ ...loaded, editsOf }));
}
