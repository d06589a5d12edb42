// The caches of a process must not change a result, so the records are the same in reverse order.
import { RECORDS, testRecords } from './records.js';

testRecords(RECORDS.toReversed());
