import { defineKind, inherited } from '../../define-kind.js';

export const fluentBitKind = defineKind('fluent_bit', {
  behaviour: inherited,
  rules: [],
  clouds: inherited,
  partition: inherited,
  container: inherited,
});
