import { defineEngines } from '../../../define-engine.js';
import type { DocumentEngine } from '../engine.js';
import { documentdb } from './documentdb.js';
import { mongodb } from './mongodb.js';

export const engineOf = defineEngines<'document_database', DocumentEngine>({ mongodb, documentdb });
