import { defineKind, inherited } from '../../define-kind.js';

export const fluentdKind = defineKind('fluentd', {
  behaviour: inherited,
  rules: [],
  clouds: inherited,
  partition: inherited,
  container: inherited,
});
