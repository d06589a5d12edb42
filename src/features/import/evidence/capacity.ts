// Workers, threads, connection pools and connection limits.
import type { Setting } from '../addresses.js';
import { imageName } from '../containers/workloads.js';
import { only, unique } from '../data.js';
import { baseName } from '../input/disk.js';
import { isBackground } from '../kinds.js';
import { withoutSecrets } from '../secrets/index.js';
import { assumed, set, type Component, type Notes, type Property } from '../system.js';
import { snakeCase } from '../words.js';
import { valueOf, type Line } from './lines.js';
import type { Program, Programs } from './programs.js';
import { runnersOf, runtimeDefault, runtimeOf } from './runtimes.js';

/** An option, a line or a variable. The key of an option begins with its program, and that of a line with the name of its file. */
interface Statement {
  readonly key: string;
  readonly value: string;
  readonly source: Line | Setting;
}

interface Count {
  /** Undefined when it is computed at run time, or when statements differ. */
  readonly count: number | undefined;
  readonly note: string;
  readonly lead: string | Component;
  /** The reason why the deployment may have another value. */
  readonly doubt: string | undefined;
}

const SERVERS = runnersOf('app_server');
const CONSUMERS = runnersOf('worker');
const RUNNER = new RegExp(`\\b(?:${SERVERS}|${CONSUMERS})(?=$|[\\s"'])`);
/** The worker classes of gunicorn that have an event loop. */
const LOOP_CLASS = /uvicorn|gevent|eventlet|asgi|aiohttp|tornado/i;
const POOL =
  /(?:^|_)(?:db|databases?|datasource|pg|postgres(?:ql)?|mysql|sqlalchemy|hikari|jdbc|knexfile|repo)_(?:\w+_)?(?:pool(?:_max)?(?:_?size)?|max(?:imum)?_?poolsize|max_(?:open_)?conn(?:ection)?s)$|_jdbc_max_size$|^pool_size$/;
const POOL_IN_ADDRESS = /[?&;](?:pool|connection_limit|pool_max_conns|max(?:imum)? ?pool ?size)=(\d+)/i;
const OTHER_POOL = /redis|cache|thread|bouncer|(?:^|_)(?:min|minimum|idle|initial)_/;
const MAX_COUNT = 10_000;
const MAX_POOL = 100_000;

/** The properties that the files state for a program, and the defaults of its runtime for the others. */
export function capacityOf(program: Program, usesDatabase: boolean, files: Programs, notes: Notes): Map<string, Property> {
  const { component, command, scripts, lines, variables } = program;
  const isConsumer = component.kind === 'worker';
  const family = isConsumer ? CONSUMERS : SERVERS;
  const own = command.map(({ value }) => RUNNER.exec(value)?.[0]).find(Boolean);
  const started = scriptOptions(scripts).filter(({ key }) => new RegExp(`^(?:${family})_`).test(key));
  const runner = own ?? only(unique(started.map(({ key }) => key.replace(/_(?!job).*/, ''))));
  // In the order of their precedence.
  const levels: Statement[][] = [
    command.map((source) => ({ key: `${own ?? 'command'}_${snakeCase(source.key)}`, value: source.value, source })),
    own === undefined ? started : [],
    lines.map((source) => ({
      key: `${snakeCase(baseName(source.path).replace(/(?:\.|_conf).*/, ''))}_${source.key}`,
      value: source.value,
      source,
    })),
    [...variables.values()].flatMap((source) => [
      ...(source.value === '' && !source.isHidden ? [] : [{ key: snakeCase(source.key), value: source.value, source }]),
      ...(source.key === 'GUNICORN_CMD_ARGS' ? optionsIn(source.value, 'gunicorn', source) : []),
    ]),
  ];
  const find = (test: (statement: Statement) => boolean): Count | undefined =>
    countOf(levels.map((level) => level.filter(test)).find((found) => found.length > 0) ?? [], program, files);
  const owners = `${runner ?? family}|^command|${isConsumer ? '^worker' : '^web|webserver|tomcat|jetty|pm'}`;
  const keyed = (words: string, more: string): Count | undefined => {
    const pattern = new RegExp(`(?:^|_)(?:${owners})d?_(?:(?:num|of|max|worker)_)*(?:${words})(?:_max)?$|${more}`);
    return isBackground(component) && !isConsumer
      ? undefined
      : find(({ key, value }) => pattern.test(key) && !/^$|\.(?:ya?ml|rb)$/.test(value));
  };
  const mode = levels
    .flat()
    .filter(({ key }) => (isConsumer ? /celery_(?:worker_)?p(?:ool)?$/ : /^gunicorn_k$|worker_class$/).test(key))
    .map(({ value }) => valueOf(value, variables).value)[0];
  let processes = isConsumer
    ? keyed('processes|workers', '^dramatiq_p$')
    : keyed('workers|processes|children', '^(?:gunicorn|puma|hypercorn)_w$|^uwsgi_p$|^web_concurrency$');
  let threads = keyed('threads', isConsumer ? '^dramatiq_t$' : '^puma_t$|^rails_max_threads$');
  const jobs = isConsumer && mode !== 'solo' ? keyed('concurrency', '^(?:celery|sidekiq)_c$') : undefined;
  // The default pool of Celery forks (its user guide, "Concurrency").
  if (runner === 'celery' && (mode ?? 'prefork') === 'prefork') processes = jobs;
  else threads = jobs ?? threads;
  const pool = usesDatabase
    ? (find(({ value }) => POOL_IN_ADDRESS.test(value) && !value.includes('redis')) ??
      find(({ key, value }) => POOL.test(key) && !OTHER_POOL.test(key) && !/^(?:\{|true|false)?,?$/i.test(value)))
    : undefined;

  const properties = new Map<string, Property>();
  const state = (name: string, found: Count | undefined, counts?: Property['counts']): void => {
    if (!found?.count) return;
    const { count, note, doubt } = found;
    properties.set(name, {
      value: String(Math.min(MAX_POOL, count)),
      counts,
      ...(doubt === undefined ? { note } : assumed(`${note}; ${doubt}`)),
    });
  };
  const isOpen = (found: Count | undefined): boolean => found !== undefined && found.count === undefined;
  const runtime = runtimeOf(runner, program);
  const isLoop = !isConsumer && ((runner !== undefined && runtime?.hasEventLoop === true) || LOOP_CLASS.test(mode ?? ''));
  // `workers` without `threads` says that a process serves one request at a time.
  const blocks = threads
    ? Boolean(threads.count)
    : isConsumer || (runtime?.workers !== undefined && !runtime.hasEventLoop) || keyed('children', '^$') !== undefined;
  const hasLoops = isLoop || runtime?.hasEventLoop === true;
  if (blocks && !isLoop) state('workers', processes);
  else state('concurrency', processes, hasLoops ? 'event_loops' : undefined);
  if (!isLoop && !isOpen(processes)) state('threads', threads);
  if (runtime && (isConsumer || !isBackground(component))) {
    const { workers, threads: usual } = runtime;
    // Beside `event_loop`, `threads` would count loops, and no longer limit the requests.
    const isLimited = properties.has('threads') || component.properties.has('threads');
    const name = !hasLoops || isConsumer ? 'workers' : isLimited ? 'concurrency' : 'event_loop';
    // Puma has `workers: 0` for its default.
    if (workers !== undefined && (!processes || processes.count === 0))
      properties.set(name, runtimeDefault(runtime, name === 'event_loop' ? 'on' : workers));
    if (typeof usual === 'number' && !threads && !isOpen(processes)) properties.set('threads', runtimeDefault(runtime, usual));
  }
  if (pool?.count) {
    const times = Math.max(1, processes?.count ?? 1);
    const doubts = [
      pool.doubt,
      isOpen(processes) ? 'for one process' : processes?.doubt,
      pool.count > (threads?.count ?? Infinity) ? 'its threads may use fewer' : undefined,
    ];
    const note = times > 1 ? `${pool.count} in each of ${times} processes, ${pool.note}` : pool.note;
    state('connection_pool', { ...pool, count: pool.count * times, note, doubt: doubts.find(Boolean) });
  }
  const open = Object.entries({ workers: processes, threads, connection_pool: pool }).filter(([, each]) => isOpen(each));
  if (open.length > 0)
    notes.questions.add(
      'value',
      `Which ${open.map(([name]) => `\`${name}\``).join(' and ')} has ${component.name}? Its files give no single number.`,
      open.flatMap(([, each]) => each?.lead ?? []),
    );
  return properties;
}

function optionsIn(text: string, runner: string, source: Statement['source']): Statement[] {
  return [...text.matchAll(/(?:^|\s)--?([\w-]+)[= ]([^\s-]\S*)/g)].map(([, key = '', value = '']) => ({
    key: `${runner}_${snakeCase(key)}`,
    value,
    source,
  }));
}

/** The options of the servers and consumers that a script starts. */
function scriptOptions(lines: readonly Line[]): Statement[] {
  let continued: string | undefined;
  return lines.flatMap((source) => {
    const runner = continued ?? (source.text.startsWith('echo') ? undefined : RUNNER.exec(source.text)?.[0]);
    continued = source.text.endsWith('\\') ? runner : undefined;
    return runner === undefined ? [] : [{ key: `${runner}_`, value: '', source }, ...optionsIn(source.text, runner, source)];
  });
}

function countOf(statements: readonly Statement[], { component, variables, lines, scripts }: Program, files: Programs): Count | undefined {
  const values = statements.slice(0, 20).map(({ value, source }) => {
    // The maximum counts where it follows a minimum. It can be a local variable.
    const last = value.replace(/ (?:if|unless) .*/, '').replace(/^\w+(?:, *|:)(?=\w+$)/, '');
    const name = /^"?\$?\{?([a-z_]+)\}?"?$/i.exec(last)?.[1];
    const assignment = name && new RegExp(`^(?:export )?${name} ?=`);
    const local =
      assignment && 'path' in source
        ? [...lines, ...scripts].filter(({ path, text }) => path === source.path && assignment.test(text))
        : [];
    return valueOf(POOL_IN_ADDRESS.exec(value)?.[1] ?? only(local)?.value ?? last, variables);
  });
  const source = statements[0]?.source;
  if (!source) return undefined;
  const written = only(unique(values.map(({ value }) => value))) ?? '';
  const line = 'path' in source ? source : files.locate(component, source);
  const [unset] = variables.has('*') ? values.flatMap((each) => each.unset) : [];
  const variable = values[0]?.variable;
  return {
    count: /^\d+$/.test(written) && Number(written) <= MAX_COUNT ? Number(written) : undefined,
    note: (line ? files.cite(line) : withoutSecrets(source.key)) + (variable === undefined ? '' : ` with ${withoutSecrets(variable)}`),
    lead: line ? `${line.path}:${line.number}` : component,
    doubt: unset && `${withoutSecrets(unset)} may be set outside of the sources`,
  };
}

/** Sets the limit that the container of a database states. `hasPools` adds the default of an unchanged image, which then matters. */
export function setConnections(database: Component, hasPools: boolean, files: Programs): void {
  const { settings = [], properties, image = '' } = database;
  if (properties.has('connections') || properties.has('pooler')) return;
  // A variable in a shared file is the pool of a program.
  const limitOf = ({ key, value }: Setting): string | undefined =>
    /(?:^|[\s-]|^(?:postgresql|mysql|mariadb)_)max[-_]?conn(?:ection)?s[ =]+([1-9]\d{0,5})\b/i.exec(`${key} ${value}`)?.[1];
  const all = settings.filter(limitOf);
  const stated = all.findLast(({ key }) => key.startsWith('-')) ?? all.at(-1);
  const line = stated && files.locate(database, stated);
  const isConfigured = settings.some(
    ({ key, value }) => /max.connections|config.file|^-N /i.test(`${key} ${value}`) || /^(?!command)[a-z]/.test(key),
  );
  if (stated) set(database, 'connections', limitOf(stated), line ? files.cite(line) : 'max_connections');
  else if (hasPools && !isConfigured && database.dockerfile === undefined && /^(?:library\/)?postgres$/.test(imageName(image)))
    set(database, 'connections', 100, 'the default max_connections of the image');
}
