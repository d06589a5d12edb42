import { analyticsCluster } from './behaviour.js';
import { clusterBill } from './bill.js';
import { analyticsClusterRules } from './checks.js';
import { defineKind, inherited } from '../define-kind.js';

export const analyticsClusterKind = defineKind('analytics_cluster', {
  behaviour: analyticsCluster,
  rules: analyticsClusterRules,
  clouds: { aws: { plan: inherited, bill: clusterBill } },
  partition: inherited,
  container: inherited,
});
