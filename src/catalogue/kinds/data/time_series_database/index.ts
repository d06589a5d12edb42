import { timeSeriesDatabaseOnAws } from './aws.js';
import { timeSeriesDatabase } from './behaviour.js';
import { timeSeriesBill } from './bill.js';
import { timeSeriesDatabaseRules } from './checks.js';
import { timeSeriesContainer } from './container.js';
import { defineKind, none } from '../../define-kind.js';

export const timeSeriesDatabaseKind = defineKind('time_series_database', {
  behaviour: timeSeriesDatabase,
  rules: timeSeriesDatabaseRules,
  clouds: { aws: { plan: timeSeriesDatabaseOnAws, bill: timeSeriesBill } },
  partition: none('stores each series on one node'),
  container: timeSeriesContainer,
});
