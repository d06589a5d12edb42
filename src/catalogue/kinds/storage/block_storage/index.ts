import { blockStorageOnAws } from './aws.js';
import { defineKind, inherited } from '../../define-kind.js';

export const blockStorageKind = defineKind('block_storage', {
  behaviour: inherited,
  rules: [],
  clouds: { aws: { plan: blockStorageOnAws, bill: inherited } },
  partition: inherited,
  container: inherited,
});
