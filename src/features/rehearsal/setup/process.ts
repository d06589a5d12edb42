import type { DerivedVariable } from '../../../catalogue/contracts/program.js';
import type { LocalProcess } from '../../export/targets/compose/local/processes.js';

export interface RehearsedProcess extends LocalProcess {
  /** The entries of `env`. The runner fills them in, because it moves the ports. */
  readonly derived?: readonly DerivedVariable[] | undefined;
}
