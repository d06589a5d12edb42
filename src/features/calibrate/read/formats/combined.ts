// The log format `combined`, to which nginx, Apache and Traefik append their own fields.

/** From the timestamp to the user agent. nginx escapes a quote in a value as `\x22`, and Apache as `\"`. Traefik does not escape it. */
const COMBINED = /\[(\d[^\]]{18,34})\] "([^\s"]*)(?: ([^\s"]\S*))?(?: [^"]*)?" (\d{3}|0) \S+(?: "([^"\\]*(?:\\.[^"\\]*)*)"){0,2}/;

export interface Combined {
  readonly time: string;
  readonly method: string;
  readonly target: string;
  readonly status: number;
  readonly agent: string;
  /** The appended fields. */
  readonly rest: string;
}

export function combinedOf(line: unknown): Combined | undefined {
  const match = typeof line === 'string' && COMBINED.exec(line);
  if (!match) return undefined;
  const [all, time = '', method = '', target = '', status, agent = ''] = match;
  return { time, method, target, status: Number(status), agent, rest: match.input.slice(match.index + all.length) };
}
