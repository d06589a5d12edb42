import type { BurstRules } from '../../../contracts/primitives/rate-limit.js';
import type { EngineFacts } from '../../define-engine.js';

/** The defaults of a web server. */
export interface WebServerEngine extends EngineFacts {
  /** Seconds that it waits for the answer to a call without a `timeout`. */
  readonly timeout?: number;
  readonly burst?: BurstRules;
}
