import { AstUtils } from 'langium';
import { encloses, type CallOptions, type CallStep, type FlowStep, type Span } from '../../src/model/index.js';
import { isFlow, type Chance, type Connection, type Flow, type Hop, type Path, type Step, type Transaction } from '../generated/ast.js';
import { entryFlows, firstStart, isComposite } from '../references/composites.js';
import { CANNOT_BE_CALLED, SERVER_KIND, TRANSACTIONAL_KIND, PUSH, QUEUE_KIND, USERS_KIND } from '../references/well-known-kinds.js';
import { withArticle, describeKind } from '../types/describe.js';
import { quantityShape } from '../types/quantities.js';
import { adviseConsumer } from '../validation/consumer-suggestion.js';
import { replacementFix, spanOf } from '../validation/report.js';
import { callTextsOf, isCallText, labelOf } from './about.js';
import { taggedOf } from './tags.js';
import type { Components } from './components.js';
import type { Owner, ComponentInstance } from './component-instance.js';
import { propertiesOf, writtenProperties } from './properties.js';
import { evaluationContext, type LoweringContext } from './lowering-context.js';
import { checkEndOfCall, hopAt } from './call-ends.js';
import { relationFixes } from '../validation/drawn-fixes.js';
import { markOf } from './assumptions.js';
import { calledBy } from './called.js';
import { sharesOfWays, withJoinedWays, type Ways } from './ways.js';
import { beginsWithCall, callsOfChain } from '../references/drawn.js';
import { AnswerArrows, type Arrow } from './answer-arrows.js';

/** Maximum depth of nested calls. Functions that visit a flow call themselves once per level. */
const MAX_CALLS_DEEP = 200;
/** Maximum number of written calls in a flow, and of implied ones. Composites within composites multiply, and so do targets. */
export const MAX_CALLS = 10_000;
/** The fallback of an optional call. */
const CAUGHT: readonly FlowStep[] = [];

/** The steps of a handler that is being built. */
type Steps = FlowStep[];

/** The handler of a component, and its depth in the tree. */
interface Handler {
  readonly steps: Steps;
  readonly depth: number;
}

/** A connection outside of flows, and the composite that contains it. */
export interface LooseConnection {
  readonly connection: Connection;
  readonly owner: Owner;
}

/** An entry into a composite that is called. */
interface Entry {
  readonly composite: ComponentInstance;
  /** The entry flow. Null when the composite has only connections. */
  readonly flow: Flow | null;
  /** The inner component at which the flow starts. It can be a composite itself. */
  readonly start: string;
}

/** Builds the call tree of a flow. Each statement is added to the handler of the component at which it starts. */
export class CallTreeBuilder {
  readonly root: Steps = [];
  /** The handler of the most recent call of each component. */
  private readonly handlers = new Map<string, Handler>();
  /** The inner component at which each composite was entered. It makes the calls of the composite. */
  private readonly entryComponents = new Map<string, string>();
  /** Composites that are being entered, each with its entry flow. One that is in the set already calls itself. */
  private readonly entering = new Set<string>();
  /** Connections that were followed already. Null when a connection can be followed several times. */
  private followed: Set<string> | null = null;
  private calls = 0;
  /** The ends of the synchronous calls so far. */
  private readonly waited = new Set<string>();
  /** The components of lines that nothing reaches. Further lines that start at them have the same cause. */
  private readonly unreached = new Set<string | undefined>();
  /** True after a wrong name. It may stand for a component that later statements start at. */
  private hasWrongName = false;
  /** The components that were called in the current block. Null outside of blocks. */
  private block: { readonly owner: string; readonly visited: Set<string> } | null = null;

  constructor(
    private readonly flow: string,
    origin: string,
    private owner: Owner,
    private readonly context: LoweringContext,
    private readonly components: Components,
  ) {
    this.handlers.set(origin, { steps: this.root, depth: 0 });
  }

  addStatements(steps: readonly Step[], owner: string): void {
    for (const step of withJoinedWays(steps, this.context.report)) {
      if (Array.isArray(step)) this.addWays(step, owner);
      else if (step.$type === 'Connection') this.addChain(step);
      else if (step.$type === 'Transaction')
        this.addBlock(step, owner, (inner, from) => this.transactionStep(step, from, inner, spanOf(step)));
      else this.addBlock(step, owner, (inner) => this.blockStep(step, inner, spanOf(step)));
    }
  }

  /** Adds a chain to the handler of the component at which it starts. Returns the components that it calls, in order. */
  private addChain(connection: Connection): string[] {
    const { from: start, hops, handlers } = connection;
    const startId = start && beginsWithCall(connection) ? this.componentAt(start) : undefined;
    if (start === undefined || startId === undefined) return [];
    const from = this.entryComponents.get(startId) ?? startId;
    const handler = this.handlers.get(from);
    if (!handler) {
      this.reportUnreachable(startId, 'line', start);
      return [];
    }
    if (this.block && from !== this.block.owner && !this.block.visited.has(from)) {
      this.context.report.error(
        'flow-block',
        `This block contains calls of \`${this.block.owner}\`, but \`${from}\` is called outside of it: move this line before or after the block`,
        start,
      );
      return [];
    }
    const called: string[] = [];
    const last = this.addHops(from, handler, hops, called);
    for (const each of handlers) this.addHandler(each, last, called);
    return called;
  }

  private reportUnreachable(id: string, statement: 'line' | 'block', path: Path): void {
    const { $container: chain } = path;
    const isKnown = this.unreached.has(id);
    const hops = chain.$type === 'Connection' ? chain.hops : [];
    const callees = hops.map(({ to }) => to && this.components.of(to, this.owner));
    for (const each of [id, ...callees]) this.unreached.add(each);
    if (this.hasWrongName || isKnown) return;
    const queues = [...this.handlers.keys()].filter((each) => this.isOfKind(each, QUEUE_KIND));
    const { text, fixes } = adviseConsumer(path, queues, this.isOfKind(id, 'worker') || this.isOfKind(id, 'function'));
    this.context.report.error(
      'unreachable',
      `Nothing in the flow \`${this.flow}\` calls \`${id}\` before this ${statement}${text}`,
      path,
      ...fixes,
    );
  }

  private addHandler(written: Connection['handlers'][number], last: LastCall | null, called: string[]): void {
    if (!last) return;
    const steps: Steps = [];
    const slot = written.event === 'miss' ? 'onMiss' : 'onFailure';
    const isCaught = slot === 'onFailure' && last.call.onFailure === CAUGHT;
    if (last.call[slot] && !isCaught) {
      this.context.report.error('duplicate-handler', `This call has two \`on ${written.event ?? ''}\` handlers`, {
        node: written,
        property: 'event',
      });
      return;
    }
    last.call[slot] = steps;
    this.addHops(last.from, { steps, depth: last.depth }, written.hops, called);
    // An optional call catches the failure of its fallback too.
    if (isCaught && steps[0]?.step === 'call' && steps[0].mode === 'sync') steps[0] = { ...steps[0], onFailure: CAUGHT };
  }

  private addHops(start: string, first: Handler, hops: readonly Hop[], called: string[]): LastCall | null {
    let from = start;
    let handler = first;
    let last: LastCall | null = null;
    const calls = callsOfChain(hops);
    for (const hop of calls) {
      const targetId = hop.to && this.componentAt(hop.to);
      if (hop.to === undefined || targetId === undefined) return null;
      if (this.isAnswer({ hop, owner: this.owner, from, to: targetId })) {
        // The rest of the chain is further work of the caller.
        const resumed = this.handlers.get(targetId);
        if (!resumed) return null;
        [from, handler] = [targetId, resumed];
        continue;
      }
      if (hop.arrow === '->') this.waited.add(`${from} ${targetId}`);
      const isPush = hop.operation?.$refText === PUSH && this.isOfKind(targetId, USERS_KIND);
      if (!isPush && !this.canBeCalled(hop.to, targetId)) return null;
      if (isPush && hop !== calls.at(-1)) {
        this.context.report.error('wrong-kind', `A push ends its chain: write the requests of \`${targetId}\` in a flow of their own`, hop);
        return null;
      }
      if (handler.depth >= MAX_CALLS_DEEP) {
        this.context.report.error('too-deep', `Calls are nested more than ${MAX_CALLS_DEEP} levels deep`, hop);
        return null;
      }
      if (++this.calls > MAX_CALLS) {
        // Each further call exceeds the limit as well, so only the first is reported.
        if (this.calls === MAX_CALLS + 1)
          this.context.report.error('too-many', `The flow \`${this.flow}\` has more than ${MAX_CALLS} calls`, hop);
        return null;
      }
      const entered = this.entriesAt(hop, targetId);
      if (!entered) return null;
      const to = entered[0]?.start ?? targetId;
      const then: Steps = [];
      const options = this.options(hop);
      const mode = this.components.modeOf(hop, from);
      const call: MutableCall = {
        step: 'call',
        from,
        to,
        // A relay makes a call with an outbox, so the caller does not wait for it.
        mode: options.outbox === undefined ? mode : 'async',
        ...(mode === 'async' && hop.arrow === '->' && { isWrittenSync: true }),
        ...calledBy(hop),
        ...(isPush && { isPush }),
        ...labelOf(hop),
        ...taggedOf(hop.options),
        ...this.description(hop),
        ...markOf(hop.$container.$type === 'Handler' ? hop.$container.$container : hop.$container),
        options,
        written: writtenProperties(hop.options, this.context, this.components, this.owner),
        ...(hop.options.length === 0 && hop.$cstNode?.text.endsWith('}') && { hasEmptyOptions: true }),
        then,
        onMiss: null,
        onFailure: options.optional && mode === 'sync' && options.outbox === undefined ? CAUGHT : null,
        source: spanOf(hop),
      };
      handler.steps.push(call);
      last = { call, from, depth: handler.depth };
      if (isPush) break;
      handler = { steps: then, depth: handler.depth + 1 };
      this.handlers.set(to, handler);
      this.block?.visited.add(to);
      called.push(to);
      from = to;
      for (const each of entered) this.enter(each, to, called);
    }
    return last;
  }

  private isOfKind(id: string, kind: string): boolean {
    return this.components.get(id)?.kind.standardKinds.includes(kind) === true;
  }

  /** Reports a component that cannot be called, and returns false for it. */
  private canBeCalled(path: Path, id: string): boolean {
    const kind = this.components.get(id)?.kind;
    if (!kind?.standardKinds.some((name) => CANNOT_BE_CALLED.includes(name))) return true;
    const advice = this.isOfKind(id, USERS_KIND)
      ? `. A response needs no call; a message over their open connections is \`${id}: ${PUSH}\``
      : '';
    this.context.report.error(
      'wrong-kind',
      `A call needs ${describeKind(SERVER_KIND)}, but \`${id}\` is ${withArticle(kind.kind.name ?? '')}${advice}`,
      path,
      ...relationFixes(hopAt(path)),
    );
    return false;
  }

  /** Builds the tree of an entry flow, as if it had been called. It can start at a composite itself. */
  addEntryFlow(start: string, flow: Flow, owner: ComponentInstance): void {
    const entered = this.withInnerEntries({ composite: owner, flow, start }, flow);
    if (!entered) return;
    const to = entered[0]?.start ?? start;
    this.handlers.set(to, { steps: this.root, depth: 0 });
    for (const each of entered) this.enter(each, to, []);
  }

  /**
   * The entries into composites that a hop causes, the innermost first. Empty when the target is not a composite, and null after an error.
   */
  private entriesAt(hop: Hop, id: string): Entry[] | null {
    const called = this.components.get(id);
    const requested = hop.operation?.ref?.$type === 'Flow' ? hop.operation.ref : null;
    if (!called || (!requested && !isComposite(called.kind))) return [];
    // An unknown operation is reported where it is named.
    if (hop.operation && !hop.operation.ref) return null;
    const entered = this.entryInto(called, requested, hop);
    return entered && this.withInnerEntries(entered, hop);
  }

  /** Adds the entries into the composites at which a composite starts. */
  private withInnerEntries(entered: Entry, at: Hop | Flow): Entry[] | null {
    const all = [entered];
    for (let [inner] = all; inner;) {
      const piece = this.components.get(inner.start);
      if (!piece || !isComposite(piece.kind)) break;
      const next = this.entryInto(piece, null, at);
      if (!next) return null;
      all.unshift((inner = next));
    }
    return all;
  }

  /** The entry into a composite: by the requested flow, by its only entry flow, or by its connections. Null after reporting an error. */
  private entryInto(composite: ComponentInstance, requested: Flow | null, at: Hop | Flow): Entry | null {
    const { kind, id } = composite;
    const flows = entryFlows(kind);
    const [flow = null, ...others] = requested ? [requested] : flows;
    const where = at.$type === 'Hop' && at.to ? at.to : at;
    if (others.length > 0) {
      const names = flows.flatMap(({ name }) => name ?? []);
      this.context.report.error(
        'which-entry',
        `\`${id}\` has several entry flows: write \`${names.map((name) => `${id}: ${name}`).join('`, or `')}\``,
        where,
        ...(at.$type === 'Hop' ? names.map((name) => replacementFix(where, `${where.$cstNode?.text ?? id}: ${name}`)) : []),
      );
      return null;
    }
    const path = flow ? firstStart(flow.steps) : kind.connections[0]?.from;
    if (path === undefined) {
      const piece = [...kind.components.keys()][0] ?? '';
      this.context.report.error(
        'no-entry',
        `\`${id}\` is a composite without an entry flow: call one of its components, such as \`${id}.${piece}\``,
        where,
      );
      return null;
    }
    const key = `${id} ${flow?.name ?? ''}`;
    if (this.entering.has(key)) {
      this.context.report.error('flow-cycle', `\`${id}\` calls itself through its own calls: this flow never ends`, where);
      return null;
    }
    const start = this.components.of(path, composite);
    return start === undefined ? null : { composite, flow, start };
  }

  /** Adds the statements of a composite after the call that enters it. */
  private enter({ composite, flow }: Entry, to: string, called: string[]): void {
    const { id, kind } = composite;
    const key = `${id} ${flow?.name ?? ''}`;
    const outerOwner = this.owner;
    this.entryComponents.set(id, to);
    this.entering.add(key);
    this.owner = composite;
    const [first] = flow ? [] : kind.connections;
    if (flow) this.addStatements(flow.steps, to);
    else if (first) {
      const loose = kind.connections.map((connection) => ({ connection, owner: composite }));
      called.push(...this.follow(to, loose));
    }
    this.owner = outerOwner;
    this.entering.delete(key);
  }

  /** Builds the flow that the connections form. No connection is followed twice. */
  addConnections(origin: string, loose: readonly LooseConnection[]): void {
    this.followed = new Set();
    this.follow(origin, loose);
  }

  /**
   * Follows connections from a component, each once and in order. A connection before the call of its start is followed at that call.
   * Returns the components that are called.
   */
  private follow(origin: string, loose: readonly LooseConnection[]): string[] {
    const outerOwner = this.owner;
    const called: string[] = [];
    const pending = new Map<string, readonly LooseConnection[]>();
    for (const each of loose) {
      const startId = each.connection.from && this.components.of(each.connection.from, each.owner);
      if (startId !== undefined) pending.set(startId, [...(pending.get(startId) ?? []), each]);
    }
    const next = (id: string): readonly LooseConnection[] => {
      const found = pending.get(id) ?? [];
      pending.delete(id);
      return found;
    };
    const queue = [
      ...next(origin),
      ...[...this.entryComponents].flatMap(([composite, piece]) => (piece === origin ? next(composite) : [])),
    ];
    // The loop also visits the connections that it adds.
    for (const { connection, owner } of queue) {
      const key = `${owner?.id ?? ''} ${connection.$cstNode?.offset ?? 0}`;
      if (this.followed?.has(key)) continue;
      this.followed?.add(key);
      this.owner = owner;
      for (const id of this.addChain(connection)) {
        called.push(id);
        queue.push(...next(id));
        for (const [composite, piece] of this.entryComponents) if (piece === id) queue.push(...next(composite));
      }
    }
    this.owner = outerOwner;
    return called;
  }

  /** Adds a percentage block. With `else`, the blocks become the ways of one choice. */
  private addWays(ways: Ways, outer: string): void {
    const { evaluation, report } = this.context;
    const context = evaluationContext(this.context, this.components, this.owner);
    const written = ways.map(
      ({ probability }) => probability && evaluation.quantity(probability, [SHARE], 'a percentage such as `30%`', context),
    );
    const shares = sharesOfWays(ways, written, report);
    let caller: string | undefined;
    for (const [index, way] of ways.entries()) {
      this.addBlock(way, outer, (steps, from) => {
        const [probability, start] = [shares[index], firstStart(way.steps)];
        if (probability === undefined || !start || from === undefined) return null;
        caller ??= from;
        if (from === caller) return { step: 'chance', probability, steps, source: spanOf(way) };
        report.error('flow-block', `\`${caller}\` chooses among these blocks, so each must begin with one of its calls`, start);
        return null;
      });
    }
    const source = { ...spanOf(ways[0]), end: spanOf(ways.at(-1) ?? ways[0]).end };
    const steps = ways.length > 1 && caller !== undefined ? (this.handlers.get(caller)?.steps ?? []) : [];
    const first = steps.findIndex((step) => step.step === 'chance' && encloses(source, step.source));
    if (first >= 0) steps.push({ step: 'choice', steps: steps.splice(first), source });
  }

  /** `lower` makes the step of the block, from the list that will get its steps and from the component that takes them. */
  private addBlock(
    step: Exclude<Step, Connection>,
    outer: string,
    lower: (steps: Steps, from: string | undefined) => FlowStep | null,
  ): void {
    const start = firstStart(step.steps);
    const startId = start ? this.componentAt(start) : outer;
    const owner = startId === undefined ? undefined : (this.entryComponents.get(startId) ?? startId);
    const steps: Steps = [];
    const written = lower(steps, owner);
    if (!start) {
      this.context.report.warning('empty-block', 'This block has no calls', step);
      return;
    }
    const handler = owner === undefined ? undefined : this.handlers.get(owner);
    if (owner === undefined) return;
    if (!handler || (this.block && owner !== this.block.owner && !this.block.visited.has(owner))) {
      this.reportUnreachable(owner, 'block', start);
      return;
    }
    if (written) handler.steps.push(written);
    const outerBlock = this.block;
    this.block = { owner, visited: new Set() };
    this.handlers.set(owner, { steps, depth: handler.depth });
    this.addStatements(step.steps, owner);
    if (written?.step === 'transaction' && !this.hasWrongName && !hasCall(steps, written.database))
      this.context.report.error(
        'empty-transaction',
        `This transaction has no synchronous call from \`${owner}\` to \`${written.database}\``,
        step.$type === 'Transaction' && step.database ? step.database : step,
      );
    for (const visited of this.block.visited) outerBlock?.visited.add(visited);
    this.block = outerBlock;
    // After the block, the calls of the owner go into the outer handler again.
    this.handlers.set(owner, handler);
  }

  private transactionStep({ database: path }: Transaction, from: string | undefined, steps: Steps, source: Span): FlowStep | null {
    const database = path && this.componentAt(path);
    if (path === undefined || database === undefined || from === undefined) return null;
    const kind = this.components.get(database)?.kind;
    if (!kind || kind.standardKinds.includes(TRANSACTIONAL_KIND)) return { step: 'transaction', from, database, steps, source };
    this.context.report.error(
      'wrong-kind',
      `A transaction needs ${withArticle(TRANSACTIONAL_KIND)}, but \`${database}\` is ${withArticle(kind.kind.name ?? '')}`,
      path,
    );
    return null;
  }

  private blockStep(step: Exclude<Step, Chance | Connection | Transaction>, steps: Steps, source: Span): FlowStep | null {
    const { evaluation } = this.context;
    const context = evaluationContext(this.context, this.components, this.owner);
    if (step.$type === 'Parallel') return { step: 'parallel', branches: steps, source };
    const times = step.times && evaluation.quantity(step.times, [TIMES], 'a whole number such as `3`', context);
    return times === undefined ? null : { step: 'repeat', times, steps, source };
  }

  private description({ options }: Hop): Pick<CallStep, 'description'> {
    const texts = options.filter(isCallText);
    const { description } = texts.length > 0 ? callTextsOf(propertiesOf('call', texts, this.context, this.components, this.owner)) : {};
    return description === undefined ? {} : { description };
  }

  private options(hop: Hop): CallOptions {
    const options = propertiesOf('call', hop.options, this.context, this.components, this.owner);
    delete options.tagged;
    delete options.description;
    return options;
  }

  /** The component that a path names. Reports a part, which can neither call nor be called. */
  private componentAt(path: Path): string | undefined {
    const target = path.target?.ref;
    this.hasWrongName ||= path.target?.error !== undefined;
    if (target?.$type === 'PartDeclaration') {
      this.context.report.error('part-called', `A part cannot call or be called: write \`${path.receiver?.$cstNode?.text ?? ''}\``, path);
      return undefined;
    }
    const id = this.components.of(path, this.owner);
    if (checkEndOfCall(path, this.components.get(id), this.context)) return id;
    this.hasWrongName = true;
    return undefined;
  }

  /** True for the arrow of an answer. Those outside of flows are known before the tree is built. */
  private isAnswer(arrow: Arrow): boolean {
    const answers = new AnswerArrows(this.context, this.components);
    if (answers.has(arrow.hop, arrow.owner)) return true;
    if (!this.waited.has(`${arrow.to} ${arrow.from}`) || !answers.canAnswer(arrow) || !AstUtils.hasContainerOfType(arrow.hop, isFlow))
      return false;
    answers.add(arrow, this.flow);
    return true;
  }
}

/** True when the component that takes these steps calls a database itself, and waits for it. */
function hasCall(steps: readonly FlowStep[], database: string): boolean {
  return steps.some((step) =>
    step.step === 'call'
      ? step.mode === 'sync' && (step.to === database || hasCall([...(step.onMiss ?? []), ...(step.onFailure ?? [])], database))
      : hasCall(step.step === 'parallel' ? step.branches : step.steps, database),
  );
}

const SHARE = quantityShape('percent', { min: '0%', max: '100%' });
const TIMES = quantityShape('number', { min: '1', max: '10000', whole: true });

/** A call whose handlers are added later. */
type MutableCall = { -readonly [K in keyof CallStep]: CallStep[K] };

interface LastCall {
  readonly call: MutableCall;
  readonly from: string;
  readonly depth: number;
}
