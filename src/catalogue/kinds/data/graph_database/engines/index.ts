import { defineEngines } from '../../../define-engine.js';
import type { GraphEngine } from '../engine.js';
import { neo4j } from './neo4j.js';
import { neptune } from './neptune.js';

export const engineOf = defineEngines<'graph_database', GraphEngine>({ neo4j, neptune });
