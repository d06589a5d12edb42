import { Machine } from '../../machine.js';
import { withTimeout } from '../../time.js';

/** A machine with the `timeout` of its server. */
export class RehearsedMachine extends Machine {
  /** The work of a request goes on after it. */
  timeout: number | undefined;

  override serve(seconds: number, rest: () => Promise<void>, isCancelled?: () => boolean): Promise<void> {
    return withTimeout(this.timeout, () => super.serve(seconds, rest, isCancelled));
  }
}
