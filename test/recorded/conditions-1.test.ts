import { CONDITIONS, halfOf, testRecords } from './records.js';

testRecords(halfOf(CONDITIONS, 0));
