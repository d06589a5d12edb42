import { defineEngines } from '../../../define-engine.js';
import { cassandra } from './cassandra.js';
import { keyspaces } from './keyspaces.js';
import { scylladb } from './scylladb.js';

export const engineOf = defineEngines<'wide_column_database'>({ cassandra, scylladb, keyspaces });
