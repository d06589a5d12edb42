import { fileStorageOnAws } from './aws.js';
import { defineKind, inherited } from '../../define-kind.js';

export const fileStorageKind = defineKind('file_storage', {
  behaviour: inherited,
  rules: [],
  clouds: { aws: { plan: fileStorageOnAws, bill: inherited } },
  partition: inherited,
  container: inherited,
});
