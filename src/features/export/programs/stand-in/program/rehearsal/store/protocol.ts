// The HTTP between a stand-in and an imitated store. Other callers need none of it.
import type { Key } from '../../keys.js';
import type { Call } from '../../service.js';

/** The header with a `Statement` in JSON. */
export const STATEMENT = 'x-stand-in-statement';
/** The header of a request that begins the transaction with this ID. The transaction lasts as long as that request. */
export const BEGIN = 'x-stand-in-begin';
/** The status of a cache miss. */
export const MISS = 204;

export interface Statement extends Pick<Call, 'action' | 'isFill'> {
  readonly key: Key | undefined;
  /** Between 0 and 1. It decides a lookup with a stated hit ratio. */
  readonly draw: number;
  readonly transaction: string | undefined;
}
