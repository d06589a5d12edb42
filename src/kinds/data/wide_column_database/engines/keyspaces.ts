import type { Engine } from '../../../define-engine.js';
import { cassandra } from './cassandra.js';

export const keyspaces: Engine<'wide_column_database'> = {
  hasElasticStorage: true,
  container: cassandra.container,
  aws: {},
};
