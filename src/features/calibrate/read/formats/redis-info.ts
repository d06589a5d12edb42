import { sum } from '../../../../base/index.js';
import type { Period, Series, SourceNote } from '../../measurements.js';
import { figure, rateOf, shareOf } from '../figures.js';
import { present, ReadError, textSink, type Content, type Format, type Reader, type Tally } from '../format.js';
import { COUNTER_RESET, FILE_TIMES, ONE_READING } from '../notes.js';

/** Commands of monitoring, and of replication and connections. They are not the load of the application. */
const MONITORING = /^(?:info|ping|config|slowlog|latency|memory|dbsize)(?:\||$)/;
const SET_UP = /^(?:client|hello|auth|select|command|cluster|replconf|psync|multi|exec|quit)(?:\||$)/;
const READ =
  /^(?:[hm]{0,2}get(?:all|range|bit|ex)?|h?exists|[lzx]\w*range\w*|\w*(?:len|card|scan|members?|score|rank|count)|p?ttl|type|h?keys|hvals|lindex|xread|\w+_ro)$/;

interface Info {
  readonly id: string;
  readonly time: number | undefined;
  readonly hasClock: boolean;
  readonly uptime: number;
  readonly values: ReadonlyMap<string, number>;
}

/** The growth of the counters of one server. */
interface Growth {
  readonly start: number | undefined;
  readonly seconds: number | undefined;
  readonly of: (key: string) => number;
}

function infoOf(text: string, modified: number | undefined): Info {
  const values = new Map<string, number>();
  const add = (key: string, value: number): unknown => values.set(key, (values.get(key) ?? 0) + value);
  for (const [, key = '', value = ''] of text.matchAll(/^([\w|.-]+):(\S*)/gm)) {
    const [, calls, micros] = /^calls=(\d+),usec=(\d+)/.exec(value) ?? [];
    const command = key.slice('cmdstat_'.length);
    if (calls === undefined) {
      if (/^\d+(?:\.\d+)?$/.test(value)) values.set(key, Number(value));
    } else if (MONITORING.test(command)) add('monitoring', Number(calls));
    else if (SET_UP.test(command)) add('set-up', Number(calls));
    else {
      for (const operation of ['', READ.test(command) ? 'read' : 'write']) {
        add(`calls ${operation}`, Number(calls));
        add(`time ${operation}`, Number(micros) / 1e6);
      }
    }
  }
  if (!text.includes('cmdstat_')) add('calls ', values.get('total_commands_processed') ?? NaN);
  const clock = values.get('server_time_usec');
  return {
    id: /^run_id:(\w+)/m.exec(text)?.[1] ?? '',
    time: clock === undefined ? modified : clock / 1e6,
    hasClock: clock !== undefined,
    uptime: values.get('uptime_in_seconds') ?? NaN,
    values,
  };
}

function growthOf(before: Info | undefined, after: Info, notes: Set<SourceNote>): Growth {
  const at = (info: Info | undefined, key: string): number => info?.values.get(key) ?? 0;
  if (!before) {
    const seconds = after.uptime > 0 ? after.uptime : undefined;
    return { start: figure((after.time ?? NaN) - after.uptime)?.value, seconds, of: (key) => at(after, key) };
  }
  if (['total_commands_processed', 'calls '].some((key) => at(after, key) < at(before, key))) {
    // CONFIG RESETSTAT leaves no time.
    notes.add(COUNTER_RESET);
    return { start: undefined, seconds: undefined, of: (key) => at(after, key) };
  }
  const byUptime = !after.hasClock && after.uptime > before.uptime;
  const seconds = byUptime ? after.uptime - before.uptime : (after.time ?? NaN) - (before.time ?? NaN);
  if (!after.hasClock && !byUptime && seconds >= 1) notes.add(FILE_TIMES);
  return { start: before.time, seconds: seconds >= 1 ? seconds : undefined, of: (key) => at(after, key) - at(before, key) };
}

function periodOf(servers: readonly Growth[], operation: string, hasCpu: boolean): Period {
  const total = (key: string): number => sum(servers.map(({ of }) => of(key)));
  const perSecond = (...keys: string[]): number => sum(servers.map(({ of, seconds = NaN }) => sum(keys.map(of)) / seconds));
  const requests = total(`calls ${operation}`);
  const [hits, misses] = [total('keyspace_hits'), total('keyspace_misses')];
  const mean = total(`time ${operation}`) > 0 ? figure(total(`time ${operation}`) / requests) : undefined;
  const cpu = perSecond('used_cpu_user_main_thread', 'used_cpu_sys_main_thread');
  return present({
    start: servers[0]?.start,
    duration: servers[0]?.seconds,
    requests: figure(requests)?.value,
    rate: figure(perSecond(`calls ${operation}`), rateOf(requests, servers[0]?.seconds)?.noise ?? null),
    withoutQueue: mean && { mean },
    hitRatio: operation === '' ? shareOf(hits, hits + misses) : undefined,
    utilisation: operation === '' && hasCpu ? figure(cpu / servers.length) : undefined,
  });
}

function contentOf(infos: readonly Info[], tally: Tally): Content {
  const notes = new Set<SourceNote>();
  const sorted = infos.toSorted((a, b) => (a.time ?? 0) - (b.time ?? 0) || a.uptime - b.uptime);
  const all = [...Map.groupBy(sorted, ({ id }) => id).values()];
  // A server whose last reading is before the start of another one was restarted.
  const latestStart = Math.max(...sorted.map(({ time = 0, uptime }) => time - uptime || 0));
  const servers = all.filter((own) => own === all.at(-1) || (own.at(-1)?.time ?? Infinity) > latestStart + 1);
  if (servers.length < all.length) notes.add(COUNTER_RESET);
  else if (servers.some((own) => own.length === 1)) notes.add(ONE_READING);
  const [only = []] = servers;
  const intervals =
    servers.length === 1 && only.length > 1 && only.length <= 13
      ? only.slice(1).map((after, index) => [growthOf(only[index], after, notes)])
      : [servers.flatMap((own) => own.slice(-1).map((after) => growthOf(own.length > 1 ? own[0] : undefined, after, notes)))];
  for (const reason of ['monitoring', 'set-up'] as const) tally.exclude(reason, sum(intervals.flat().map(({ of }) => of(reason))));
  const has = (key: string): boolean => infos.some(({ values }) => (values.get(key) ?? 0) > 0);
  if (!has('calls ') && !has('keyspace_hits'))
    throw new ReadError('has no commands of an application; run `redis-cli INFO everything` under load');
  const series = ['', 'read', 'write']
    .filter((operation) => operation === '' || has(`calls ${operation}`))
    .map((operation): Series => ({
      subject: { type: 'component', software: 'redis', ...(operation !== '' && { operation }) },
      periods: intervals.map((growths) => periodOf(growths, operation, has('used_cpu_user_main_thread'))),
    }));
  const execution = { code: 'execution-time', message: 'The times are those of executing commands, without the network and the protocol.' };
  return {
    series: series.filter(({ periods }, index) => index === 0 || periods.some(({ requests }) => requests)),
    notes: [...notes, ...(has('time ') ? [execution] : [])],
  };
}

function reader(tally: Tally): Reader {
  const infos: Info[] = [];
  return {
    open: ({ modified }) =>
      textSink(8, (text) => {
        for (const part of text.split(/^(?=# Server\s)/m))
          if (/^(?:total_commands_processed|cmdstat_)/m.test(part)) infos.push(infoOf(part, modified));
      }),
    finish: () => contentOf(infos, tally),
  };
}

export const REDIS_INFO: Format = {
  name: 'Redis INFO',
  load: 'production',
  detects: ({ text }) => /^(?:redis_version:|total_commands_processed:|cmdstat_[\w|]+:calls=)/m.test(text),
  reader,
};
