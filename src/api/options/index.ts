import type { Disk } from '../../../language/index.js';
import type { Runtime } from '../runtime.js';
import type { ComparedOptions, OptionFile, OptionsRequest } from './request.js';

/**
 * Compares 2 to `MAX_OPTIONS` options, and throws a `Refusal` for another number and for unknown names. Each option has the budget of the
 * runtime. `pause` of the runtime can throw to cancel.
 */
export declare function compareOptions(
  files: readonly OptionFile[],
  disk: Disk,
  request?: OptionsRequest,
  runtime?: Runtime,
): Promise<ComparedOptions>;
