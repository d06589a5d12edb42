import { defineEngines } from '../../../define-engine.js';
import type { WideColumnEngine } from '../engine.js';
import { cassandra } from './cassandra.js';
import { keyspaces } from './keyspaces.js';
import { scylladb } from './scylladb.js';

export const engineOf = defineEngines<'wide_column_database', WideColumnEngine>({ cassandra, scylladb, keyspaces });
