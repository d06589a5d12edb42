// Repairs that give a call a second way: the store behind a cache, a standby, a second provider, a stored answer or a queue.
import { providerTimeout } from '../../../catalogue/contracts/advised-values.js';
import { callPathTo, rowsAfter, type CallRow } from '../../../catalogue/contracts/call-table.js';
import { isWrite } from '../../../catalogue/contracts/data-calls.js';
import { unusedName } from '../../../catalogue/contracts/design-index.js';
import { componentAt, viewAt, viewsOf } from '../../../catalogue/contracts/view.js';
import { isKind, providerOf, quantityLiteral, type Change, type Component, type FlowStep } from '../../../model/index.js';
import { fittingBreaker } from './caller-guards.js';
import { textInsertion, editsOnCalls, type FixLever, type CandidateEdit } from './candidate-edit.js';
import {
  choiceLevers,
  hasKind,
  hasApplicationCode,
  joinedEdit,
  solvedMetricOrZero,
  editableSyncCalls,
  callRowsTo,
  type FixContext,
} from './fix-context.js';
import { componentCopyChange, lineBreak, nextHop, renamedCallsText, statementBeside, textInSpan } from './statement-text.js';

/** A second way. Its `changes` add the components. */
interface Way extends CandidateEdit {
  /** The calls after `on failure`. */
  readonly hops: string;
}

/** The requirement for a second provider when the first states no availability. Without one, its errors get no verdict. */
const SECOND_PROVIDER = { availability: '99.9%' };

export function fallbackLevers(site: FixContext): FixLever[] {
  const options = fallbacksOf(coveredRows(site), site);
  return options.length > 0 ? choiceLevers(site.component, 'calls', [joinedEdit(options)]) : [];
}

/** A slow call reaches its fallback only with a timeout. */
export function timeoutWithFallbackLevers(site: FixContext): FixLever[] {
  const rows = coveredRows(site);
  const calls = [
    ...rows.map(({ call }) => call),
    ...editableSyncCalls(site).filter(({ to, onFailure }) => to === site.component && onFailure),
  ];
  if (calls.length === 0) return [];
  const usual = Math.max(0.04, ...calls.map(({ to }) => solvedMetricOrZero(site, to, 'p99')));
  const longest = Math.min(2 * usual, (site.deadline ?? Infinity) / 2, ...calls.map(({ options }) => options.timeout ?? Infinity));
  const options = [longest, longest / 2].map((seconds) =>
    joinedEdit([
      ...editsOnCalls(calls, { timeout: quantityLiteral(seconds, 'duration', 2), ...fittingBreaker(calls, site.context, seconds) }),
      ...fallbacksOf(rows, site),
    ]),
  );
  return choiceLevers(site.component, 'calls', options);
}

/** The request only publishes a message, and a worker makes the call. */
export function queueInFrontLevers(site: FixContext): FixLever[] {
  const { architecture, component: id } = site;
  const own = new Set(editableSyncCalls(site));
  const calls = callRowsTo(id, site)
    .filter((row) => own.has(row.call) && row.isNeeded && isPlain(row, site) && !hasKind(id, site, 'cache', 'message_queue'))
    .filter((row) => changesData(row, site) || (row.call.operation === null && hasKind(id, site, 'external_service')))
    .map(({ call }) => call);
  const caller = componentAt(architecture, calls[0]?.from ?? '');
  const callee = componentAt(architecture, id);
  if (!caller || !callee) return [];
  const { hops, changes, condition } = queueFor(caller, callee, site);
  const edits = calls.map(({ source }) => textInsertion(source.start, source, `${hops} `));
  return choiceLevers(id, 'calls', [
    { title: `Put a queue before ${id}`, changes: [...edits, ...changes], condition, serviceChange: 'no-result' },
  ]);
}

function changesData(row: CallRow, { architecture }: FixContext): boolean {
  return [row, ...rowsAfter(row)].some(({ call }) => isWrite(call, architecture));
}

/** True for a call that a service makes outside of transactions. */
function isPlain({ call, blocks }: CallRow, site: FixContext): boolean {
  return hasApplicationCode(call.from, site) && !blocks.some((block) => block.step === 'transaction' && block.database === call.to);
}

/** For each needed call of the component, the nearest call on its path that can take a fallback. */
function coveredRows(site: FixContext): CallRow[] {
  const own = new Set(editableSyncCalls(site));
  const canTake = (row: CallRow): boolean =>
    own.has(row.call) &&
    !row.call.onFailure &&
    !isInFaultyRegion(row.call.from, site) &&
    isPlain(row, site) &&
    !isInHandler(row, site) &&
    wayOf(row, site) !== null;
  const open = callRowsTo(site.component, site).filter(({ call }) => own.has(call) && !call.onFailure);
  return [...new Set(open.flatMap((row) => callPathTo(row, 'parent').findLast(canTake) ?? []))];
}

function isInFaultyRegion(id: string, { architecture, faulty }: FixContext): boolean {
  return faulty.includes(componentAt(architecture, id)?.container ?? '');
}

/** The calls after `on miss` and `on failure` can have no handlers. */
function isInHandler({ part, outer, call }: CallRow, site: FixContext): boolean {
  return part !== 'handler' || (outer !== null && nextHop(outer.call, site) === call && isInHandler(outer, site));
}

/** Steps as statements, of which the first continues a chain. Null for blocks and handlers. */
function statementsOf(steps: readonly FlowStep[], site: FixContext): string[] | null {
  const statements: string[] = [];
  for (const step of steps) {
    if (step.step !== 'call' || (step.onMiss ?? step.onFailure) || step.source.file !== site.architecture.file) return null;
    const inner = statementsOf(step.then, site);
    if (!inner) return null;
    const start = statements.length > 0 ? [step.from] : [];
    statements.push([...start, textInSpan(step.source, site), ...inner.slice(0, 1)].join(' '), ...inner.slice(1));
  }
  return statements;
}

function fallbacksOf(rows: readonly CallRow[], site: FixContext): CandidateEdit[] {
  const ways = rows.flatMap((row) => {
    const way = wayOf(row, site);
    const { source, to } = row.call;
    // A handler ends its chain, so the rest becomes a statement of the callee.
    const rest = nextHop(row.call, site) ? lineBreak(source, site.text) + to : '';
    return way ? [{ way, edit: textInsertion(source.end, source, ` on failure ${way.hops}${rest}`) }] : [];
  });
  return [...Map.groupBy(ways, ({ way }) => way.title).values()].flatMap((same) =>
    same.slice(0, 1).map(({ way }) => ({ ...way, changes: [...same.map(({ edit }) => edit), ...way.changes] })),
  );
}

function wayOf(row: CallRow, site: FixContext): Way | null {
  const { architecture } = site;
  const { call } = row;
  const caller = componentAt(architecture, call.from);
  const callee = componentAt(architecture, call.to);
  if (!caller || callee?.parent !== null) return null;
  const { id } = callee;
  const to = (name: string): string => renamedCallsText(textInSpan(call.source, site), new Map([[id, name]]));
  const added = (suffix: string, noun: string, condition: string, statement: (name: string) => Change, hops = to): Way => {
    const name = unusedName(architecture, `${id}_${suffix}`);
    return {
      title: `Fall back from ${id} to ${noun} ${name}`,
      hops: hops(name),
      changes: [statement(name)],
      condition,
      serviceChange: 'substitute',
    };
  };
  const copy = (name: string): Change => componentCopyChange(callee, name);
  const [behind] = call.onMiss ?? call.then;
  const further = statementsOf(call.onMiss ?? call.then, site);
  if (isKind(callee, 'cache') && !behind) return added('standby', 'the standby', `the standby gets all writes of ${id}`, copy);
  if (isKind(callee, 'cache'))
    return behind?.step === 'call' && further?.length === 1
      ? { title: `Fall back from ${id} to ${behind.to}`, hops: further.join(''), changes: [] }
      : null;
  const provider = viewAt(architecture, id, 'external_service');
  if (provider) {
    const isStated = callee.properties.availability !== undefined;
    const condition = `another provider offers what ${id} does${isStated ? '' : `, with an availability of ${SECOND_PROVIDER.availability}`}`;
    const second = (name: string): ReturnType<typeof componentCopyChange> =>
      componentCopyChange(callee, name, isStated ? {} : SECOND_PROVIDER);
    const timeout = `timeout: ${quantityLiteral(providerTimeout(provider, site.results), 'duration')}`;
    const hop = (name: string): string => (call.options.timeout === undefined ? withOption(to(name), timeout) : to(name));
    return behind ? null : added('second', 'the second provider', condition, second, hop);
  }
  if (isKind(callee, 'message_queue'))
    return (
      further &&
      added('standby', 'the new queue', 'the messages need no order', copy, (name) =>
        `${to(name)} ${further.join(lineBreak(call.source, site.text))}`.trim(),
      )
    );
  if (changesData(row, site)) {
    // Later statements of the callee would belong to the fallback. A consumer has its queue already.
    if (behind ?? !row.isAwaited) return null;
    const queue = queueFor(caller, callee, site);
    return { ...queue, hops: `${queue.hops} ${to(id)}` };
  }
  if (isKind(callee, 'sql_database')) {
    const condition = 'readers accept the lag of a replica';
    const leader = typeof callee.properties.follows === 'string' ? callee.properties.follows : id;
    const other = viewsOf(architecture, 'sql_database').find(
      (each) => (each.follows ?? each.id) === leader && each.id !== id && !site.faulty.includes(each.id),
    );
    if (other)
      return { title: `Fall back from ${id} to ${other.id}`, hops: to(other.id), changes: [], condition, serviceChange: 'stale-data' };
    return added('standby', 'the new follower', condition, (name) =>
      componentCopyChange(callee, name, { follows: leader, replication_factor: '1' }),
    );
  }
  if (!hasApplicationCode(id, site)) return behind ? null : added('standby', 'the standby', `the standby gets all writes of ${id}`, copy);
  const store = (name: string): Change => statementBeside(caller, 'key_value_store', name, { engine: 'redis', replication_factor: '2' });
  return added('defaults', 'stored answers in', `a stored answer may replace that of ${id}`, store, (name) => `-> ${name}: read`);
}

function withOption(hop: string, option: string): string {
  return hop.endsWith('}') ? `${hop.slice(0, -1).replace(/ $/, '')}  ${option} }` : `${hop} { ${option} }`;
}

/** Seconds of a processor in which a worker passes a message on. */
const RELAY_TIME = 0.001;
/** Factor on the usual load that new workers can process. */
const CATCHING_UP = 4;

function queueFor(caller: Component, { id, name }: Component, site: FixContext): Way {
  const queue = unusedName(site.architecture, `${name}_pending`);
  const worker = unusedName(site.architecture, `${name}_relay`);
  const rate = CATCHING_UP * solvedMetricOrZero(site, id, 'throughput');
  const replicas = Math.max(2, Math.ceil(rate * RELAY_TIME));
  const threads = Math.ceil((rate * (RELAY_TIME + solvedMetricOrZero(site, id, 'mean'))) / replicas) + 4;
  return {
    title: `Queue the failed writes to ${id} in ${queue}`,
    hops: `-> ${queue} ~> ${worker}`,
    changes: [
      statementBeside(caller, 'message_queue', queue, { engine: providerOf(caller) === 'aws' ? 'sqs' : 'rabbitmq' }),
      statementBeside(caller, 'worker', worker, {
        replicas: String(replicas),
        threads: String(threads),
        time: quantityLiteral(RELAY_TIME, 'duration'),
      }),
    ],
    condition: `${caller.id} may answer before ${id} has processed the call`,
    serviceChange: 'substitute',
  };
}
