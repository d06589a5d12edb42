import type { DomainPlan, RecordPlan } from '../aws-resources/plan.js';

/** Removes health checks without effect from domains, because AWS charges for each one. Simple routing has only one answer. */
export function withoutUnusedHealthChecks(
  domains: readonly DomainPlan[],
  note: (about: string, message: string) => void,
): readonly DomainPlan[] {
  const isUnused = ({ routing, health }: RecordPlan): boolean => routing.policy === 'simple' && health !== null;
  return domains.map((domain) => {
    if (!domain.records.some(isUnused)) return domain;
    note(domain.origin.component, 'Simple routing has only one answer, so no health check is exported.');
    return { ...domain, records: domain.records.map((record) => (isUnused(record) ? { ...record, health: null } : record)) };
  });
}
