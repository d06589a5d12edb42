import type { TestedRule } from '../monitoring/rules.js';
import { metadata, type KubernetesObject, type Metadata, type Named, type Running } from './objects.js';

export const MONITORING_API = 'monitoring.coreos.com/v1';

/** Makes each pod a target, with the labels that the alert rules select. The series of a pod that `forwards` keep the labels of their senders. */
export function podMonitor(
  running: Named & Pick<Running, 'id' | 'pods' | 'metricsPorts' | 'metricsPortName'>,
  forwards = false,
): KubernetesObject {
  const regex = running.metricsPortName;
  const relabelings = [
    ...['job', 'component'].map((targetLabel) => ({ targetLabel, replacement: running.id })),
    ...(regex === undefined ? [] : [{ action: 'keep', sourceLabels: ['__meta_kubernetes_pod_container_port_name'], regex }]),
  ];
  return {
    apiVersion: MONITORING_API,
    kind: 'PodMonitor',
    metadata: metadata(running),
    spec: {
      selector: { matchLabels: running.pods },
      podMetricsEndpoints: running.metricsPorts.map((portNumber) => ({ portNumber, relabelings, ...(forwards && { honorLabels: true }) })),
    },
  };
}

/** A PrometheusRule, unless there are no rules. */
export function ruleObjects(of: Metadata, all: readonly (readonly [name: string, rules: readonly TestedRule[]])[]): KubernetesObject[] {
  const groups = all.filter(([, rules]) => rules.length > 0).map(([name, rules]) => ({ name, rules: rules.map(({ rule }) => rule) }));
  return groups.length > 0 ? [{ apiVersion: MONITORING_API, kind: 'PrometheusRule', metadata: of, spec: { groups } }] : [];
}
