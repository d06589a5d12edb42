// The settings that every export gives the callers of an external service.
import type { Service } from './units.js';

/** The ends of the names of their environment variables: `PSP_URL`, `PSP_API_KEY`. */
export const EXTERNAL_VARIABLES = { url: 'URL', secret: 'API_KEY' } as const;

const HTTPS = 443;

/** Default ports by scheme. Clients submit mail on 587 (RFC 6409), or on 465 with TLS from the start (RFC 8314). */
const PORTS: ReadonlyMap<string, number> = new Map([
  ['https', HTTPS],
  ['wss', HTTPS],
  ['http', 80],
  ['ws', 80],
  ['smtp', 587],
  ['smtps', 465],
]);

/** A URL without a login and a query, which can be secrets, and without characters that have a meaning in an exported file. */
const PLAIN_URL = /^([a-z][a-z\d+]*):\/\/[a-z\d][\w.-]*(?::(\d{1,5}))?(?:\/[\w.~%/-]*)?$/i;

export interface ExternalAddress {
  /** Null when the user of the export has to set it. */
  readonly url: string | null;
  /** The port to which its callers may connect. */
  readonly port: number;
  /** The note for a `url` that is not exported. */
  readonly notes: readonly string[];
}

export function addressOf({ url }: Service): ExternalAddress {
  if (url === undefined) return { url: null, port: HTTPS, notes: [] };
  const [, scheme = '', written] = PLAIN_URL.exec(url) ?? [];
  const port = written === undefined ? PORTS.get(scheme.toLowerCase()) : Number(written);
  if (port !== undefined && port > 0 && port < 65_536) return { url, port, notes: [] };
  const note = 'Its `url` is not exported. Write it without a login and a query, and with a port unless it is for HTTP or SMTP.';
  return { url: null, port: HTTPS, notes: [note] };
}
