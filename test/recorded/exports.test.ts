import { EXPORTS, testRecords } from './records.js';

testRecords(EXPORTS);
