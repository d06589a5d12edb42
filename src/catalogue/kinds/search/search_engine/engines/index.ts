import { defineEngines } from '../../../define-engine.js';
import type { SearchEngine } from '../engine.js';
import { elasticsearch } from './elasticsearch.js';
import { opensearch } from './opensearch.js';
import { solr } from './solr.js';

export const engineOf = defineEngines<'search_engine', SearchEngine>({ elasticsearch, opensearch, solr });
