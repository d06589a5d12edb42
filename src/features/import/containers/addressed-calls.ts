import { shortList } from '../../../base/index.js';
import { activeSettings, addressesIn, outsideHost, type Address, type Setting } from '../addresses.js';
import { ensure, only, unique } from '../data.js';
import {
  isBackground,
  isProgram,
  isQueue,
  isRouter,
  isSource,
  isStore,
  isTelemetry,
  doubtAboutMachines,
  machinesSetFor,
  setMachines,
  softwareAtPort,
  setSoftware,
  softwareOf,
  withNamedFork,
  type Software,
} from '../kinds.js';
import type { Call, Component, Notes } from '../system.js';
import { snakeCase } from '../words.js';
import type { ExternalStores } from './external-stores.js';
import type { Workload } from './workloads.js';
import { wireProtocolOf } from '../../../catalogue/kinds/wire-protocols.js';

/** An address in a setting of one component that leads to another one. */
interface Use extends Pick<Call, 'from' | 'to'> {
  readonly setting: Setting;
  readonly address: Address;
}

/** The share of the variables of a server from which another program counts as its copy. */
const SHARED_VARIABLES = 0.9;

const runsCode = (component: Component): boolean => isProgram(component) && component.duty?.role !== 'pooler';

const isProxy = (component: Component): boolean =>
  isRouter(component) || (component.kind === 'web_server' && component.properties.has('engine'));

/** The calls that the addresses in the settings of workloads show. */
export function addressedCalls<W extends Workload>(
  workloads: readonly W[],
  resolve: (host: string, from: W) => readonly Component[],
  external: ExternalStores,
  notes: Notes,
  outsideName?: (host: string, from: W) => string | undefined,
): Call[] {
  settleKinds(workloads, resolve);
  const unresolved = new Map<string, string[]>();
  const found = workloads.flatMap((workload) =>
    activeSettings(workload.settings).flatMap((setting) =>
      addressesIn(setting).flatMap((address) => {
        const own = resolve(address.host, workload);
        const isOutside = own.length === 0 && isProgram(workload.component);
        const alias = isOutside ? outsideName?.(address.host, workload) : undefined;
        const outside = isOutside ? (external.at(setting, address, alias) ?? external.services.at(setting, address, alias)) : undefined;
        const targets = outside ? [outside] : own;
        const note = targets.length === 0 && isProgram(workload.component) ? unresolvedNote(setting, address) : undefined;
        if (note !== undefined) ensure(unresolved, note, () => []).push(workload.component.name);
        return targets.map((to) => ({ from: workload.component, to, setting, address }));
      }),
    ),
  );
  for (const [note, callers] of unresolved) notes.leftOut.add(`${shortList(callers, 3)}: ${note}`);
  const uses = [...Map.groupBy(found, ({ setting }) => setting.file)].flatMap(([file, own]) =>
    file === undefined ? own : provenBy(file, own, notes),
  );
  const proven = new Set(withoutInherited(uses, workloads, notes));
  const logins = workloads.flatMap(({ component: from, settings }) =>
    (isProgram(from) ? activeSettings(settings) : []).flatMap((setting): Call[] => {
      const to = external.services.ofCredential(setting);
      return to ? [{ from, to, note: setting.key }] : [];
    }),
  );
  return found
    .filter((use) => proven.has(use))
    .flatMap(({ from, to, setting, address }): Call[] => {
      if (from === to || isQueue(from)) return [];
      if (isStore(from))
        return from.kind === to.kind && /master|primary|replicaof|slaveof/i.test(setting.key) ? [{ from, to, replicates: true }] : [];
      refineDatabase(to, address);
      const note = setting.key;
      const { file } = setting;
      // A proxy that shares the variables of the programs has their addresses too.
      if (isRouter(from) && file !== undefined && setting.secret !== true && !runsCode(to) && !isRouter(to)) return [];
      if (!isQueue(to) || isSource(from) || isTelemetry(from)) return [{ from, to, note, file }];
      const words = snakeCase(note);
      if (/consum|subscri/.test(words)) return [{ from: to, to: from, note }];
      return [{ from, to, note, file, undirected: !/produce|publish/.test(words) }];
    })
    .concat(logins);
}

/**
 * The calls that a file proves. With the addresses of several of its readers, it is an address book and does not say who calls whom. With
 * that of one reader, it proves the use of stores, and calls to programs only if there is just one other reader.
 */
function provenBy(file: string, uses: readonly Use[], notes: Notes): readonly Use[] {
  const readers = unique(uses.map(({ from }) => from).filter((each) => isProgram(each) && !isBackground(each)));
  const named = readers.filter((reader) => uses.some(({ to }) => to === reader));
  if (readers.length < 2 || named.length === 0) return uses;
  notes.questions.add('call', `Who calls the addresses in ${file}? ${shortList(readers.map(({ name }) => name))} share it.`, [
    file,
    ...readers,
  ]);
  const client = only(readers.filter((reader) => !named.includes(reader)));
  return named.length > 1 ? [] : uses.filter(({ from, to }) => from === client || !runsCode(to));
}

/**
 * A background program inherits the addresses of a server with a file of their image, or with nearly all variables of the server. Those show
 * its stores, and no calls to other programs. A proxy with the variables of a server does not use the stores in them.
 */
function withoutInherited(uses: readonly Use[], workloads: readonly Workload[], notes: Notes): Use[] {
  const keyOf = ({ key, value }: Setting): string => `${key}=${value}`;
  const variables = new Map(
    workloads.map(({ component, settings }) => [component, new Set(settings.filter(({ key }) => /^[A-Z]/.test(key)).map(keyOf))]),
  );
  const hasVariablesOf = (program: Component, server: Component): boolean => {
    const all = [...(variables.get(server) ?? [])];
    return all.length > 2 && all.filter((each) => variables.get(program)?.has(each)).length >= all.length * SHARED_VARIABLES;
  };
  const ofServers = Map.groupBy(
    uses.filter(({ from }) => runsCode(from) && !isBackground(from)),
    ({ setting }) => keyOf(setting),
  );
  const isInherited = ({ from, to, setting }: Use): boolean =>
    ofServers
      .get(keyOf(setting))
      // The address of the server itself is there for the others, unless it is in the configuration of the server.
      ?.filter((other) => other.from !== to || setting.secret === true)
      .some((other) => (setting.file !== undefined && other.from.image === from.image) || hasVariablesOf(from, other.from)) === true;
  const isOfServer = ({ from, to, setting }: Use): boolean =>
    isProxy(from) &&
    (isStore(to) || isQueue(to)) &&
    ofServers.get(keyOf(setting))?.some((other) => !isProxy(other.from) && hasVariablesOf(from, other.from)) === true;
  const inherited = new Set(uses.filter((use) => (isBackground(use.from) && runsCode(use.to) && isInherited(use)) || isOfServer(use)));
  const pairs = unique([...inherited].map(({ from, to }) => `${from.name} -> ${to.name}`));
  if (pairs.length > 0)
    notes.questions.add(
      'call',
      `Are these calls? The callers share their settings with a server: ${shortList(pairs, 6)}.`,
      [...inherited].map(({ from }) => from),
    );
  return uses.filter((use) => !inherited.has(use));
}

/** The schemes of its callers tell the kind of a component better than the name of its image: `postgres-meta` serves HTTP. */
function settleKinds<W extends Workload>(workloads: readonly W[], resolve: (host: string, from: W) => readonly Component[]): void {
  const schemes = new Map<Component, Set<string>>();
  const callers = new Set<Component>();
  for (const workload of workloads) {
    for (const { host, scheme = '' } of activeSettings(workload.settings).flatMap(addressesIn)) {
      for (const to of resolve(host, workload).filter((each) => each !== workload.component)) {
        ensure(schemes, to, () => new Set()).add(scheme);
        callers.add(workload.component);
      }
    }
  }
  for (const [component, used] of schemes) {
    const [scheme = ''] = used.size === 1 ? used : [];
    const engine = component.properties.get('engine')?.value;
    const software = softwareOf(scheme.replace(/^amqps?$/, 'rabbitmq').replace(/^rediss$/, 'redis'));
    if (/^https?$/.test(scheme) && wireProtocolOf(engine).hasNoHttp && callers.has(component))
      changeKind(component, { kind: 'app_server' });
    // A program that calls others with such an address of its own is a proxy.
    else if (software && (isStore(software) || isQueue(software)) && component.guessed && runsCode(component) && !callers.has(component))
      changeKind(component, software);
  }
}

function changeKind(component: Component, software: Software): void {
  const { kind } = software;
  const machines = machinesSetFor(component);
  const doubt = doubtAboutMachines([component]);
  component.properties.clear();
  Object.assign(component, { kind, guessed: kind === 'app_server', duty: undefined });
  setSoftware(component, software);
  setMachines(component, machines, doubt);
}

/** The scheme or the port of an address identifies a database that was known only by its name. */
function refineDatabase(database: Component, { scheme = '', port }: Address): void {
  const software = withNamedFork(softwareOf(scheme) ?? softwareAtPort(port), database.name);
  if (!database.guessed || database.kind !== 'sql_database' || !software || !/^(?:sql|document)_/.test(software.kind)) return;
  Object.assign(database, { kind: software.kind, guessed: false });
  setSoftware(database, software);
}

function unresolvedNote(setting: Setting, address: Address): string | undefined {
  if (setting.secret === true || /^(?:localhost|[\d.]+)$/.test(address.host)) return undefined;
  if (address.port === undefined && address.scheme === undefined) return undefined;
  return `${setting.key} names ${outsideHost(setting, address) ?? 'a host'}, which is not in the sources`;
}
