import type { Disk, Source } from '../../language/index.js';
import type { WeaknessReport } from '../features/weaknesses/weakness.js';
import type { Architecture } from '../model/index.js';
import { DEFAULT_SEED } from './defaults.js';
import { open } from './open.js';
import type { Runtime } from './runtime.js';
import type { WeaknessOptions } from './search-weaknesses.js';
import { storedAnswer } from './stored.js';

interface Options extends WeaknessOptions {
  /** The design of the source, when the caller has opened it. */
  readonly architecture?: Architecture;
}

/** Searches a design for the causes of outages, and tries remedies for the worst ones. Refuses a text with errors. */
export async function weaknesses(source: Source, disk: Disk, options: Options = {}, runtime: Runtime = {}): Promise<WeaknessReport> {
  const { seed = DEFAULT_SEED, spent = 0 } = options;
  const architecture = options.architecture ?? (await open(source, disk)).architecture;
  const search = async (): Promise<WeaknessReport> =>
    (await import('./search-weaknesses.js')).searchWithRemedies(source, disk, options, runtime);
  // A remedy is an edit of the text, so its layout counts.
  return architecture ? storedAnswer('weaknesses', [architecture], { source, seed, spent, budget: runtime.budget }, search) : search();
}
