import type { DomainPlan, RecordPlan } from './plan.js';

/**
 * The path of a health check: visible ASCII, starting with a slash, within the length limit of Route 53. An invalid path becomes `/`, with a note.
 */
export function healthPath(path: string, note: (message: string) => void): string {
  if (/^\/[\x21-\x7e]{0,254}$/.test(path)) return path;
  note('The path of its health check is not a valid HTTP path, so `/` is checked.');
  return '/';
}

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
