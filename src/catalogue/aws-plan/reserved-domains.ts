/** Domains reserved for documentation and tests, which cannot be registered (RFC 2606, RFC 6761). */
const RESERVED = /(?:^|\.)(?:test|example|invalid|localhost|example\.(?:com|net|org))$/;

/** True if a domain is reserved, so that it cannot have a public hosted zone. */
export function isReserved(domain: string): boolean {
  return RESERVED.test(domain);
}
