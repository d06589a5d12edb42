import { ANSWERS, halfOf, testRecords } from './records.js';

testRecords(halfOf(ANSWERS, 0));
