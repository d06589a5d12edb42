import { defineEngines } from '../../../define-engine.js';
import type { SqlEngine } from '../engine.js';
import { mysql } from './mysql.js';
import { postgres } from './postgres.js';
import { sqlserver } from './sqlserver.js';

export const engineOf = defineEngines<'sql_database', SqlEngine>({ postgres, mysql, sqlserver });
