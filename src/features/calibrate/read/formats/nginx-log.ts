import { at, text } from '../../../import/data.js';
import type { SourceNote } from '../../measurements.js';
import { instantReader } from '../instant.js';
import { isFailure } from '../notes.js';
import { accessLog, type LineParser, type LogLine } from './access-log.js';

/** The format `combined`, from its timestamp to its user agent. nginx escapes a quote in a value as `\x22`, and Apache as `\"`. */
const COMBINED = /\[(\d[^\]]{18,34})\] "([^\s"]*)(?: ([^\s"]+))?(?: [^"]*)?" (\d{3}) \S+(?: "[^"\\]*(?:\\.[^"\\]*)*"){0,2}/;
/** The fields that ingress-nginx appends: size, duration, [upstream] [alternative], addresses, sizes, durations. */
const INGRESS = /^ \d+ (\d+\.\d{3}) \[([^\]]*)\] \[[^\]]*\] (\S+(?:, \S+)*) \S+(?:, \S+)* (\S+(?:, \S+)*)/;
const DURATION = /\b(?:rt|request_time|req_time|duration)[=:] ?"?(\d+\.\d+)/;
const UPSTREAM_DURATION = /\b(?:urt|upstream_response_time|upstream_time)[=:] ?"?([\d.-]+(?:(?:,| :) [\d.-]+)*)/;
/** An address with a port, and those of further attempts. The address of a client has no port. */
const ADDRESS = /(?:^|[\s"=])((?:[\d.]{7,15}|\[[\da-f:]+\]):\d+(?:(?:,| :) [^\s",]+)*|unix:[^\s"]+)/;
const BARE_DURATIONS = /[ "](\d+\.\d{3})(?=[ "]|$)(?:"? "?(\d+\.\d{3}(?:(?:,| :) [\d.]+)*))?/;

const BARE: SourceNote = {
  code: 'assumed-field',
  message: 'The durations in the log have no names. The first is read as `$request_time`, and the second as `$upstream_response_time`.',
};

interface Fields {
  readonly duration: string | undefined;
  readonly upstreamDuration: string | undefined;
  readonly address: string | undefined;
  readonly name?: string | undefined;
  readonly note?: SourceNote | undefined;
}

function fieldsOf(rest: string): Fields {
  const ingress = INGRESS.exec(rest);
  if (ingress) return { duration: ingress[1], name: ingress[2], address: ingress[3], upstreamDuration: ingress[4] };
  const address = ADDRESS.exec(rest)?.[1];
  const duration = DURATION.exec(rest)?.[1];
  if (duration !== undefined) return { duration, upstreamDuration: UPSTREAM_DURATION.exec(rest)?.[1], address };
  const bare = BARE_DURATIONS.exec(rest);
  return { duration: bare?.[1], upstreamDuration: bare?.[2], address, note: bare ? BARE : undefined };
}

/** The sum of the durations of all attempts. NaN without one. */
function totalOf(durations: string | undefined): number {
  const single = Number(durations === '' ? undefined : durations);
  if (durations === undefined || single >= 0) return single;
  const parts = durations.match(/\d+(?:\.\d+)?/g);
  return parts ? parts.reduce((sum, each) => sum + Number(each), 0) : NaN;
}

function parser(): LineParser {
  const instantAt = instantReader();
  const lineOf = (time: string, method: string, target: string, status: number, fields: Fields): LogLine | undefined => {
    const instant = instantAt(time);
    if (!instant) return undefined;
    const failed = isFailure(status);
    // The line of a WebSocket has the duration of the connection.
    const latency = status === 101 ? -1 : totalOf(fields.duration);
    const upstreamLatency = status === 101 ? NaN : totalOf(fields.upstreamDuration);
    const last = fields.address?.slice(fields.address.lastIndexOf(' ') + 1);
    const server = last === '-' || last === '' ? undefined : last;
    const name = fields.name === undefined || fields.name === '' || fields.name === '-' ? 'upstream' : fields.name;
    const upstream = server !== undefined || upstreamLatency >= 0 ? { name, latency: upstreamLatency, failed, server } : undefined;
    return { instant, isEnd: true, method, target, status, latency, failed, server, upstream, note: fields.note };
  };
  const parseJson = (line: string): LogLine | undefined => {
    let record: unknown;
    try {
      record = JSON.parse(line);
    } catch {
      return undefined;
    }
    // The log driver of Docker wraps each line.
    const wrapped = at(record, 'log');
    if (typeof wrapped === 'string') return parse(wrapped.trimEnd());
    const first = (...keys: string[]): string => keys.map((key) => text(record, key)).find(Boolean) ?? '';
    const [method = '', target = ''] = first('request').split(' ');
    const status = first('status');
    if (!/^\d{3}$/.test(status)) return undefined;
    return lineOf(
      first('msec', 'time_iso8601', 'time_local', 'time', 'timestamp', '@timestamp'),
      first('request_method', 'method') || method,
      first('request_uri', 'uri', 'path') || target,
      Number(status),
      {
        duration: first('request_time'),
        upstreamDuration: first('upstream_response_time'),
        address: first('upstream_addr'),
        name: first('proxy_upstream_name', 'proxy_host'),
      },
    );
  };
  const parse = (line: string): LogLine | undefined => {
    if (line.startsWith('{')) return parseJson(line);
    const match = COMBINED.exec(line);
    if (!match) return undefined;
    return lineOf(match[1] ?? '', match[2] ?? '', match[3] ?? '', Number(match[4]), fieldsOf(line.slice(match.index + match[0].length)));
  };
  return parse;
}

export const NGINX_LOG = accessLog('nginx log', parser);
