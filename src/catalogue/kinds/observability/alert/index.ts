import { alertOnAws } from './aws.js';
import { alert } from './behaviour.js';
import { alertRules } from './checks.js';
import { defineKind } from '../../define-kind.js';

export const alertKind = defineKind('alert', {
  behaviour: alert,
  rules: alertRules,
  descriptive: ['runbook'],
  clouds: { aws: { plan: alertOnAws } },
});
