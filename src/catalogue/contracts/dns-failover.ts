/** Seconds until the last client has left a target that fails: the health check detects the failure, then the answers in resolvers expire. */
export function failoverTime(check: { readonly interval: number; readonly failures: number }, ttl: number): number {
  return check.interval * check.failures + ttl;
}
