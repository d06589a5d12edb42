import { memoiseByObject } from '../../../src/base/index.js';
import type { Component, Flow, Path, Step } from '../../generated/ast.js';
import { entryFlows, isComposite } from '../../references/composites.js';
import type { KindTable } from '../../references/kinds.js';
import { symbolTableOf } from '../../references/symbol-table.js';
import type { VisibleSymbols } from '../../references/visible-symbols.js';
import type { SlotResolver } from '../slot-resolver.js';
import { isMonitor } from '../../vocabulary/technologies.js';
import { callsOfChain } from '../../references/drawn.js';

/** The position of each kind on the path of a request. A kind that is not listed has that of its base. */
const ROLES = {
  users: 'users',
  source: 'timer',
  dns: 'dns',
  cdn: 'cdn',
  waf: 'waf',
  api_gateway: 'gateway',
  load_balancer: 'balancer',
  web_server: 'web',
  app_server: 'service',
  function: 'function',
  worker: 'consumer',
  cache: 'cache',
  data_store: 'database',
  search_engine: 'search',
  storage: 'files',
  block_storage: 'disk',
  message_queue: 'queue',
  external_service: 'external',
} as const;

export type Role = (typeof ROLES)[keyof typeof ROLES];

export interface Candidate {
  readonly name: string;
  readonly role: Role;
  readonly node: Component;
  /** True when no flow reaches it yet. */
  readonly isNew: boolean;
  /** The entry flow of a composite. */
  readonly entry: string | undefined;
}

/** Properties that name a component which requests do not pass: a dead-letter queue, or a store of telemetry. */
const SIDE_USES = ['dead_letter', 'store', 'exports_to'];

type Call = readonly [from: string, to: string];

const roleOf = memoiseByObject((table: KindTable): { readonly role: Role | undefined; readonly entry?: string | undefined } => {
  if (isComposite(table)) {
    const entry = entryFlows(table)[0]?.name;
    return { role: entry === undefined ? undefined : 'service', entry };
  }
  const listed = table.standardKinds.find((name) => Object.hasOwn(ROLES, name));
  return { role: listed === undefined ? undefined : ROLES[listed as keyof typeof ROLES] };
});

/** The rank of a callee that a caller seldom has. */
export const LEAST_LIKELY = 3;

/** The usual order of the components in front of a service. */
export const FRONT: readonly Role[] = ['dns', 'cdn', 'waf', 'gateway', 'balancer', 'web'];
export const SERVERS: readonly Role[] = ['service', 'function'];
const BACK: readonly Role[] = ['database', 'cache', 'queue', 'search', 'files', 'external'];

/** Ranks the callees of a caller by their kinds, from 0 for the usual ones. */
export function calleeRanks(caller: KindTable | null): (callee: KindTable | null) => number {
  const role = caller ? roleOf(caller).role : undefined;
  if (role === undefined) return () => 0;
  let groups: readonly (readonly Role[])[] = [BACK, SERVERS];
  if (role === 'users' || FRONT.includes(role)) groups = [FRONT.slice(FRONT.indexOf(role) + 1), [...SERVERS, 'files']];
  else if (role === 'timer') groups = [['consumer', 'queue', ...SERVERS]];
  else if (BACK.includes(role)) groups = [['consumer', 'function'], role === 'cache' ? BACK : SERVERS];
  return (callee) => {
    const own = callee ? roleOf(callee).role : undefined;
    const index = groups.findIndex((group) => own !== undefined && group.includes(own));
    return index < 0 ? LEAST_LIKELY - 1 : index;
  };
}

/** The name before the last arrow of a text. Its operation and its options are skipped. */
export function callerBefore(before: string): string {
  const line = before.slice(before.lastIndexOf('\n') + 1).replace(/\{[^{}]*\}|:\s*\w+/g, '');
  return line.split(/[-~]>/).at(-2)?.match(/\w+/g)?.at(-1) ?? '';
}

function nameOf(path: Path | undefined): string {
  return path?.target?.$refText ?? '';
}

const callsIn: (node: Flow | Step) => readonly Call[] = memoiseByObject((node: Flow | Step): readonly Call[] => {
  if (node.$type !== 'Connection') return node.steps.flatMap((step) => callsIn(step));
  const caller = node.hops.at(-2)?.to ?? node.from;
  return [node, ...node.handlers].flatMap(({ hops }, chain) =>
    callsOfChain(hops).map(({ to }, index): Call => [nameOf(hops[index - 1]?.to ?? (chain === 0 ? node.from : caller)), nameOf(to)]),
  );
});

/** The components that a new flow can pass. Each is taken once. */
export class Candidates {
  readonly #byRole = new Map<Role, Candidate[]>();
  readonly #calls: readonly Call[];
  readonly #called = new Set<string>();
  readonly #taken = new Set<Candidate>();

  constructor(symbols: VisibleSymbols, slots: SlotResolver) {
    const inFlows = [...symbols.flows()].flatMap((flow) => callsIn(flow));
    const connections = symbols.documents.flatMap(({ parseResult }) => symbolTableOf(parseResult.value).connections);
    this.#calls = inFlows.concat(connections.flatMap((each) => callsIn(each)));
    const reached = new Set<string>();
    for (const [from, to] of inFlows) reached.add(from).add(to);
    for (const [, to] of this.#calls) this.#called.add(to);
    const components = [...symbols.components()];
    const aside = new Set(components.flatMap((node) => namesIn(node, SIDE_USES)).filter((name) => !this.#called.has(name)));
    for (const node of components) {
      const table = slots.of(node);
      const { role, entry } = table ? roleOf(table) : {};
      if (role === undefined || node.name === undefined || aside.has(node.name)) continue;
      if (role === 'external' && isMonitor(namesIn(node, ['technology']).join(' '))) continue;
      if (!this.#byRole.has(role)) this.#byRole.set(role, []);
      this.#byRole.get(role)?.push({ name: node.name, role, node, entry, isNew: !reached.has(node.name) });
    }
  }

  /** The components of some roles that are not taken. */
  of(...roles: readonly Role[]): Candidate[] {
    return roles.flatMap((role) => this.#byRole.get(role) ?? []).filter((each) => !this.#taken.has(each));
  }

  /** The components that one calls already, or names as its targets. */
  calleesOf(caller: Candidate): ReadonlySet<string> {
    const called = this.#calls.filter(([from]) => from === caller.name).map(([, to]) => to);
    return new Set([...called, ...namesIn(caller.node, ['targets', 'origin'])]);
  }

  /** The likeliest callee: a new one that is connected to the caller, a new one that nothing calls, a connected one, then any. */
  best(among: readonly Candidate[], caller?: Candidate): Candidate | undefined {
    if (among.length < 2) return among[0];
    const connected = caller && this.calleesOf(caller);
    return (
      among.find(({ name, isNew }) => isNew && connected?.has(name)) ??
      among.find(({ name, isNew }) => isNew && !this.#called.has(name)) ??
      among.find(({ name }) => connected?.has(name)) ??
      among.find(({ isNew }) => isNew) ??
      among[0]
    );
  }

  take(among: readonly Candidate[], caller?: Candidate): Candidate | undefined {
    const best = this.best(among, caller);
    if (best) this.#taken.add(best);
    return best;
  }
}

/** The names in the values of some properties. */
function namesIn({ members }: Component, properties: readonly string[]): string[] {
  const names: string[] = [];
  for (const member of members) {
    if (member.$type === 'Property' && properties.includes(member.declaration?.$refText ?? ''))
      names.push(...(member.value?.$cstNode?.text.match(/\w+/g) ?? []));
  }
  return names;
}
