import { objectStorageOnAws } from './aws.js';
import { objectContainer } from './container.js';
import { objectSizing } from './sizing.js';
import { defineKind, inherited } from '../../define-kind.js';

export const objectStorageKind = defineKind('object_storage', {
  behaviour: inherited,
  rules: [],
  clouds: { aws: { plan: objectStorageOnAws, bill: inherited } },
  sizing: objectSizing,
  partition: inherited,
  container: objectContainer,
});
