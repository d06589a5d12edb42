import type { Source } from '../../../language/index.js';
import type { Severities } from '../../features/checks/index.js';
import type { OptionComparison } from '../../features/options/comparison.js';
import type { Architecture, Variant } from '../../model/index.js';

export interface OptionFile extends Pick<Source, 'uri' | 'text'> {
  /** The name of its column. Default: the name of the file, with as many folders as tell it from the others. */
  readonly name?: string | undefined;
  readonly severities?: Severities | undefined;
}

export interface OptionsRequest {
  /** Each file is an option in each of these that it has. Without any, a single file compares all of its environments. */
  readonly environments?: readonly string[] | undefined;
  /** Each design takes the constants that it has. */
  readonly set?: Variant['set'] | undefined;
  /** Sizes each option for its load, and adds the cost over load. */
  readonly size?: boolean | undefined;
  readonly seed?: number | undefined;
  /** Called with the solved rows first, and again whenever a column has more. */
  readonly onPartial?: ((partial: ComparedOptions) => void) | undefined;
}

export interface ComparedOptions {
  readonly comparison: OptionComparison;
  /** The design of each option for its diagram, after any sizing. Null for a text with errors. */
  readonly designs: readonly (Architecture | null)[];
}
