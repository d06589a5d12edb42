import { defineEngines } from '../../../define-engine.js';
import { influxdb } from './influxdb.js';
import { timescaledb } from './timescaledb.js';
import { victoriametrics } from './victoriametrics.js';

export const engineOf = defineEngines<'time_series_database'>({ influxdb, timescaledb, victoriametrics });
