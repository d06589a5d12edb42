import type { Expression, Given } from './hcl.js';

/** A variable of the module. */
export interface Input {
  readonly name: string;
  readonly description: string;
  readonly type: string;
  readonly default?: Given;
  readonly sensitive?: boolean;
  readonly condition?: Expression;
  readonly message?: string;
  /** The value in the example file. Only inputs without a default are in it. */
  readonly example?: Given;
}
