// Stores that a deployment shows only by the name of a variable, because their address is a secret.
import { shortList } from '../../../base/index.js';
import { activeSettings, addressesIn, type Setting } from '../addresses.js';
import { ensure, only, sorted, unique } from '../data.js';
import { cacheEngineOf } from '../engines.js';
import { classified, isQueue, isStore, softwareOf, type Software } from '../kinds.js';
import { withoutSecrets } from '../secrets/index.js';
import { assumed, type Call, type Component, type Notes, type System } from '../system.js';
import { snakeCase } from '../words.js';
import { DEVELOPMENT, valueOf, type Line } from './lines.js';
import type { Program, Programs } from './programs.js';

const ADDRESS = /^(\w+?)_?(?:url|uri|host|hostname|dsn|endpoint|connection_string|brokers|bootstrap_servers)$/;
const DATABASE = /(?:^|_)(?:databases?|db|datasource|jdbc|rds)$/;
/** Rails and the libraries of Django read `DATABASE_URL` without naming it. */
const IMPLIED_URL = /^adapter: *(?:postg|mysql|trilogy)|\bdj_database_url\.config\((?!["']|env=)|\benv\.db(?:_url)?\(\)/;
const BUCKETS = /\bstorages\.backends\.(?:s3|azure|gcloud)|active_storage\.service = :(?!local|test)/;

interface Hidden {
  readonly key: string;
  readonly software: Software;
  readonly line: Line | undefined;
  /** Equal for variables with the same hidden value. It is only compared, never shown. */
  readonly source: string | undefined;
  /** True when the program may run without the store. Such a variable adds no component. */
  readonly isOptional: boolean;
}

/** `written` is the value or the default of the variable. Its scheme tells the software of a broker. */
function storeOf(key: string, written = ''): Software | undefined {
  const [, words = ''] = ADDRESS.exec(snakeCase(key)) ?? [];
  if (words === '' || DEVELOPMENT.test(words)) return undefined;
  const scheme = words.endsWith('broker') ? /\b(amqp|redis)s?:\/\//.exec(written)?.[1] : undefined;
  const software = softwareOf((scheme ?? words).replace(/^pg$/, 'postgres').replace('amqp', 'rabbitmq').replace(/^app_/, ''));
  if (software) return (isStore(software) && software.kind !== 'object_storage') || isQueue(software) ? software : undefined;
  return DATABASE.test(words) ? { kind: 'sql_database' } : undefined;
}

function fits(store: Component, software: Software): boolean {
  const { kind, properties } = store;
  const engine = properties.get('engine')?.value;
  if (software.kind === 'sql_database' && software.engine === undefined) return kind.endsWith('_database');
  if (engine !== undefined && engine === software.engine) return true;
  return kind === software.kind && cacheEngineOf(store) === cacheEngineOf(classified('', '', software));
}

/** The variables of a program that name a store and hide its address. */
function hiddenOf({ component, variables, lines }: Program, files: Programs): Hidden[] {
  const isHidden = (setting: Setting): boolean =>
    setting.isHidden === true ||
    /^(?:⟦|\$[{(]|\{\{|ENC\[|arn:|@Microsoft\.KeyVault)/.test(setting.value) ||
    (setting.secret === true && /^[A-Z]/.test(setting.key) && addressesIn(setting).some(({ host }) => /\.[a-z]+$/.test(host))) ||
    (setting.value === '' && /\$\{?\w+(?::?\?.*)?\}?["']?$/.test(files.locate(component, setting)?.text ?? ''));
  const driver = only(
    unique(lines.flatMap(({ key, value }) => (/adapter$|dialect$|engine$|driver/.test(key) ? (/postg|mysql/.exec(value)?.[0] ?? []) : []))),
  );
  const isOpen = variables.has('*');
  // A whole Secret can have any variable. Configurations also read optional ones, but a database and the store of jobs are needed.
  const read = (isOpen ? lines : []).flatMap((line) =>
    [
      ...valueOf(line.value, variables).unset,
      ...(IMPLIED_URL.test(line.text) && !variables.has('DATABASE_URL') ? ['DATABASE_URL'] : []),
    ].map((key) => {
      const isNeeded =
        storeOf(key)?.kind === 'sql_database' ||
        /sidekiq|celery|broker/.test(line.key + line.path) ||
        (line.profile === 'production' && line.key === 'url');
      return { key, value: line.value, line, source: undefined, isOptional: !isNeeded };
    }),
  );
  return [
    ...activeSettings([...variables.values()])
      // A missing Secret can also replace a value that leads to no component.
      .filter((each) => storeOf(each.key, each.value) && (isHidden(each) || isOpen))
      .map((each) => ({ ...each, isOptional: !isHidden(each), line: files.locate(component, each) }))
      .map((each) => ({ ...each, source: each.entry ?? (each.value || /\$\{?\w+/.exec(each.line?.text ?? '')?.[0]) })),
    ...sorted(read, ({ isOptional, key, value }) => [isOptional, !value.includes(key)]),
  ].flatMap(({ key, value, line, source, isOptional }) => {
    const software = storeOf(key, value);
    const product = /^(?:jdbc:)?(postg|mysql|mariadb|mongodb)/.exec(value)?.[1] ?? driver ?? '';
    const known = software?.kind === 'sql_database' && !software.engine ? softwareOf(product.replace('postg', 'postgres')) : undefined;
    return software
      ? { key: withoutSecrets(key), software: known ?? software, line, isOptional, source: source && `${software.kind} ${source}` }
      : [];
  });
}

/** The assumed calls to such stores, and the stores that the system lacks. The programs of one application share them. */
export function hiddenStores(programs: readonly Program[], { components, calls }: System, files: Programs, notes: Notes): System {
  const [outgoing, incoming] = [Map.groupBy(calls, ({ from }) => from), Map.groupBy(calls, ({ to }) => to)];
  const stores = components.filter((each) => isStore(each) || isQueue(each));
  const applicationOf = ({ code, image = '' }: Component): string => code ?? image;
  const added = new Map<string, Component>();
  const bySource = new Map<string | undefined, Component>();
  const found: Call[] = [];
  const open: { from: Component; key: string; lead: string | Component }[] = [];
  for (const program of programs) {
    const from = program.component;
    const used = [...(outgoing.get(from) ?? []), ...(incoming.get(from) ?? [])];
    for (const { key, software, line, source, isOptional } of hiddenOf(program, files)) {
      if (used.some((call) => call.note === key || fits(call.to, software) || fits(call.from, software))) continue;
      const known = stores.filter((each) => fits(each, software));
      // A scheduler shares the settings of its application, and needs few of them.
      const isAuxiliary = from.duty !== undefined && from.duty.role !== 'consumer';
      if (isOptional && (known.length === 0 || (isAuxiliary && !isQueue(software)))) continue;
      const name = software.engine ?? software.kind.replace('sql_', '');
      const isFree = (store: Component): boolean =>
        incoming.get(store)?.some((call) => applicationOf(call.from) === applicationOf(from)) ??
        (!store.system || store.system === from.system);
      const to =
        known.length > 0
          ? only(known.filter(isFree))
          : (bySource.get(source) ??
            ensure(added, `${applicationOf(from)} ${name}`, () => ({
              ...classified(name, `known only by ${key}`, software),
              knownBy: 'variable' as const,
              guessed: software.engine === undefined,
              scope: from.name,
              region: from.region,
              provider: from.provider,
              system: from.system,
            })));
      open.push({ from, key, lead: line ? `${line.path}:${line.number}` : from });
      if (!to) continue;
      if (source) bySource.set(source, to);
      const call = {
        from,
        to,
        undirected: isQueue(to),
        ...assumed(`${key} ${isOptional ? 'may have' : 'has'} a hidden value${line ? `, ${files.cite(line)}` : ''}`),
      };
      found.push(call);
      used.push(call);
    }
  }
  // A scheduled job reaches the store of a program through the same secret.
  for (const from of components.filter(({ kind }) => kind === 'schedule'))
    for (const { key, entry = '' } of from.settings ?? []) {
      const to = bySource.get(`${storeOf(key)?.kind ?? ''} ${entry}`);
      if (to) found.push({ from, to, ...assumed(`${withoutSecrets(key)} has a hidden value`) });
    }
  if (open.length > 0)
    notes.questions.add(
      added.size > 0 ? 'component' : 'call',
      `Which store is behind ${shortList(unique(open.map(({ key }) => key)), 4)} of ${shortList(unique(open.map(({ from }) => from.name)), 4)}? The sources do not show its address${added.size > 0 ? ', replicas or backups' : ''}.`,
      open.map(({ lead }) => lead),
    );
  askAboutBuckets(programs, stores, notes);
  return { components: [...added.values()], calls: found };
}

function askAboutBuckets(programs: readonly Program[], stores: readonly Component[], notes: Notes): void {
  const leads = programs
    .flatMap(({ lines }) => lines.filter(({ text }) => BUCKETS.test(text)))
    .map(({ path, number }) => `${path}:${number}`);
  if (leads.length > 0 && !stores.some(({ kind }) => kind === 'object_storage'))
    notes.questions.add('component', 'Does production keep files in object storage? Only a configuration names one.', leads);
}
