import { jaegerContainer } from './container.js';
import { telemetryStoreBill } from '../bill.js';
import { defineKind, inherited } from '../../define-kind.js';

export const jaegerKind = defineKind('jaeger', {
  behaviour: inherited,
  rules: [],
  clouds: { aws: { plan: inherited, bill: telemetryStoreBill } },
  partition: inherited,
  container: jaegerContainer,
});
