import type { Architecture } from '../../model/index.js';
import type { Label } from './design.js';
import type { Matching } from './matching.js';

/** Two architectures with their matching. */
export interface Sides {
  readonly before: Architecture;
  readonly after: Architecture;
  readonly matching: Matching;
  readonly label: Label;
}
