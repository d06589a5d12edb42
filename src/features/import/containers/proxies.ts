import type { Setting } from '../addresses.js';
import { only, unique } from '../data.js';
import { assumed, set, type Component } from '../system.js';
import { duration } from '../words.js';

/** The algorithms of HAProxy, nginx and Caddy. */
const ALGORITHMS: readonly (readonly [RegExp, string])[] = [
  [/^balance leastconn|\bleast_conn\b/m, 'least_connections'],
  [/^balance source\b|\b(?:client_)?ip_hash\b|^hash \$(?:binary_)?remote_addr/m, 'ip_hash'],
  [/^least_time /m, 'least_response_time'],
  [/^random two\b|^balance random\b|^lb_policy random_choose\b/m, 'power_of_two'],
  [/^random *$|^lb_policy random\b/m, 'random'],
];
const RESPONSE_TIMEOUTS = 'proxy_read_timeout|grpc_read_timeout|response_header_timeout';
const SECONDS: Readonly<Record<string, number>> = { us: 1e-6, ms: 0.001, s: 1, m: 60, h: 3600, d: 86_400 };

/** The different times that the matches state. A pattern captures a number and a unit; `unit` is the default. */
function timesIn(lines: string, pattern: string, unit = 's'): string[] {
  const all = [...lines.matchAll(new RegExp(`${pattern}([1-9]\\d{0,7})([um]s|[smhd])?\\b`, 'gm'))];
  return unique(all.map(([, amount, own = unit]) => duration(Number(amount) * (SECONDS[own] ?? 1))));
}

/** The time that all matches state, if they agree. */
function timeIn(lines: string, pattern: string, unit?: string): string | undefined {
  return only(timesIn(lines, pattern, unit));
}

/** The algorithm, the checks, the limits and the timeout of HAProxy, nginx and Caddy. */
export function readProxy(component: Component, settings: readonly Setting[]): void {
  const lines = settings.map(({ key, value }) => `${key} ${value}`).join('\n');
  if (/^(?:bind|listen) .*\bssl\b/m.test(lines)) set(component, 'tls', 'terminate');
  set(component, 'algorithm', ALGORITHMS.find(([pattern]) => pattern.test(lines))?.[1]);
  set(component, 'connection_limit', /^maxconn ([1-9]\d{0,8})\b/m.exec(lines)?.[1]);
  component.timeout = timeIn(lines, '^timeout server +', 'ms') ?? timeIn(lines, `^(?:${RESPONSE_TIMEOUTS}) +`);
  const [, variable, rate, per] = /^limit_req_zone (\S+) .*rate=([1-9]\d*)r\/([sm])/m.exec(lines) ?? [];
  const limit = /^limit_req .*/m.exec(lines)?.[0];
  if (rate !== undefined && limit !== undefined) {
    set(component, 'rate_limit', `${rate}/${per === 's' ? 's' : 'min'}${variable?.includes('remote_addr') ? ' per client' : ''}`);
    set(component, 'burst', /\bburst=([1-9]\d{0,8})\b/.exec(limit)?.[1]);
    if (/\bnodelay\b/.test(limit)) set(component, 'burst_delay', 'off');
  }
  const times = /^(?:lb_)?retries (\d\d?)\b/m.exec(lines)?.[1] ?? (/^proxy_next_upstream off\b/m.test(lines) ? '0' : undefined);
  set(component, 'retry', recordOf({ times, replica: /^option redispatch\b/m.test(lines) ? 'next' : undefined }));
  const [failures, pause] = [/\bmax_fails[= ](\d{1,3})\b/.exec(lines)?.[1], timeIn(lines, '\\b(?:fail_timeout=|fail_duration )')];
  set(component, 'passive_check', recordOf({ failures, duration: pause }));
  // Caddy checks every 30 seconds, and removes a target at the first failure.
  if (/^health_(?:uri|port) /m.test(lines))
    setHealthCheck(component, {
      intervals: timesIn(lines, '^health_interval +'),
      usualInterval: '30s',
      failures: /^health_fails +([1-9]\d*)\b/m.exec(lines)?.[1] ?? '1',
      protocol: 'http',
    });
  if (/^(?:default-)?server.* check\b/m.test(lines))
    setHealthCheck(component, {
      intervals: timesIn(lines, '\\sinter\\s+', 'ms'),
      usualInterval: '2s',
      failures: /\sfall\s+([1-9]\d*)\b/.exec(lines)?.[1] ?? '3',
      successes: /\srise\s+([1-9]\d*)\b/.exec(lines)?.[1],
      protocol: /^option httpchk\b/m.test(lines) ? 'http' : undefined,
    });
}

/** The directives of a proxy about timeouts that `readProxy` has not imported, as the keys of an object. */
export function proxyTimeouts({ kind, timeout, settings = [] }: Component): unknown {
  const directives = settings.flatMap(({ key, value, file }) =>
    kind === 'load_balancer' && file !== undefined ? (/^(?:timeout [a-z-]+|[a-z_]+_timeout)(?= +\d)/.exec(`${key} ${value}`) ?? []) : [],
  );
  const imported = new RegExp(`^(?:timeout server|${RESPONSE_TIMEOUTS})$`);
  return Object.fromEntries(directives.filter((each) => timeout === undefined || !imported.test(each)).map((each) => [each, true]));
}

interface HealthCheck {
  readonly intervals: readonly string[];
  readonly usualInterval: string;
  readonly failures: string;
  readonly successes?: string | undefined;
  readonly protocol: string | undefined;
}

/** The limits of the type `health_check`. */
const MAX_FAILURES = 10;
const MAX_SUCCESSES = 100;

/** A check that the language cannot state exactly is assumed. */
function setHealthCheck(component: Component, { intervals, usualInterval, failures, successes, protocol }: HealthCheck): void {
  const reasons = intervals.length > 1 ? ['the first of several intervals'] : [];
  const limited = (count: string | undefined, limit: number, name: string): string | undefined => {
    if (count === undefined || Number(count) <= limit) return count;
    reasons.push(`${limit} ${name} instead of ${Number(count)}`);
    return String(limit);
  };
  const check = recordOf({
    interval: intervals[0] ?? usualInterval,
    failures: limited(failures, MAX_FAILURES, 'failures'),
    successes: limited(successes, MAX_SUCCESSES, 'successes'),
    protocol,
  });
  set(component, 'health_check', check, reasons.length > 0 ? assumed(reasons.join(', ')) : undefined);
}

/** The text of a record with the fields that have a value. Undefined without any. */
function recordOf(fields: Readonly<Record<string, string | undefined>>): string | undefined {
  const stated = Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : `${name}: ${value}`));
  return stated.length > 0 ? `{ ${stated.join(', ')} }` : undefined;
}

/** The size of the pool of PgBouncer, from its file or from the variables of its images. */
export function readPooler(component: Component, settings: readonly Setting[]): void {
  const size = settings.find(({ key, value }) => /(?:^|_)default_pool_size$/i.test(key) && /^[1-9]\d{0,5}$/.test(value));
  if (size) set(component, 'connections', size.value, `${size.key} of ${component.name}`);
  else if ((component.name + component.origin).includes('bouncer'))
    set(component, 'connections', 20, assumed('the default_pool_size of PgBouncer'));
}
