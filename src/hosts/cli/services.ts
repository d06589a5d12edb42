import { createArchServices, type ArchServices } from '../../../language/index.js';
import { LIBRARY } from '../../catalogue/contracts/generated/library.js';

let services: ArchServices | undefined;

/**
 * The language services of this thread. Building the parser and linking the library take ten times as long as loading a small design, so all
 * loads share them. Loads run one after another: a load must not wait for a later one.
 */
export function languageServices(): ArchServices {
  return (services ??= createArchServices({ library: LIBRARY }));
}
