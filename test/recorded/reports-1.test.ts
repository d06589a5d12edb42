import { REPORTS, halfOf, testRecords } from './records.js';

testRecords(halfOf(REPORTS, 0));
