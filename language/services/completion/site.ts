import { ENDPOINT_OPERATIONS, hasWindows, type Dimension } from '../../../src/model/index.js';
import { needsOperand, opensCalculation, withoutCalculations } from './calculation-sites.js';
import { isArrow, isRelationArrow } from '../../parser/arrows.js';

/**
 * The syntactic position of a cursor. The brackets around it and the words before it determine it. Nothing is resolved: a site contains
 * kinds and properties as text.
 */
export type Site =
  /** A statement can begin in this body. `written` are the keys that the body contains already. */
  | { readonly at: 'statement'; readonly body: Body; readonly written: readonly string[]; readonly preceding?: PrecedingValue }
  /** A value is expected. `written` are the words that the same list contains already. */
  | { readonly at: 'value'; readonly slot: Slot; readonly written?: readonly string[] }
  /**
   * A key of a record, of a map, or of the arguments of a call. Positional arguments are possible as well, and there are `passed` of them.
   */
  | { readonly at: 'key'; readonly slot: Slot; readonly written: readonly string[]; readonly passed?: number }
  /** After `50/s per`. */
  | { readonly at: 'per'; readonly slot: Slot }
  /** After an arrow: a component that can be called. */
  | { readonly at: 'callee'; readonly isInFlow?: true }
  /** After the arrow of a relation: any component, box or system. */
  | { readonly at: 'related' }
  /** After `without` in an environment. `written` are the words of the statement so far. */
  | { readonly at: 'omitted'; readonly written: readonly string[] }
  /** After `without` in an override: a property. */
  | { readonly at: 'removed'; readonly body: Body & { readonly of: 'override' } }
  /** After `transaction`: a database. */
  | { readonly at: 'database' }
  /** After a name that can begin a chain of calls. */
  | { readonly at: 'start'; readonly path: readonly string[] }
  /** After a call, on its line. The chain can continue, or the call can have options. */
  | { readonly at: 'hop'; readonly callee: readonly string[]; readonly hasOptions: boolean; readonly isRelation?: true }
  /** After `callee:` in a flow. */
  | { readonly at: 'operation'; readonly callee: readonly string[] }
  /** After `name.`: a part of the component that the path names. */
  | { readonly at: 'member'; readonly path: readonly string[]; readonly isSubject?: true }
  /** After `name.` in a value of `env`. */
  | { readonly at: 'attribute'; readonly path: readonly string[] }
  | { readonly at: 'metric' }
  | { readonly at: 'subject'; readonly metric: string }
  | { readonly at: 'comparison' }
  | { readonly at: 'limit'; readonly metric: string }
  | { readonly at: 'fault' }
  /** The target of a fault. `written` are the words of the fault so far. */
  | { readonly at: 'target'; readonly fault: string; readonly written: readonly string[] }
  /** A quantity without a declaration, such as the time of an event or the factor of a fault. `sample` is an example. */
  | { readonly at: 'quantity'; readonly dimension: Dimension; readonly sample: string }
  /** An operand of a calculation, or the value of a constant. `constant` is the name that the statement declares. */
  | { readonly at: 'operand'; readonly constant?: string }
  /** The index of a part, as in `zone(`. */
  | { readonly at: 'index'; readonly path: readonly string[] }
  /** After `import`, and inside its quotation marks. */
  | { readonly at: 'import' | 'path' }
  /** Inside the quotation marks of a value: the path of a file, if the value can be one. */
  | { readonly at: 'file'; readonly slot: Slot }
  /** Inside the quotation marks of the title of a component. */
  | { readonly at: 'title'; readonly kind: string; readonly name: string }
  /** After `arch-ignore` in a comment: the code of a rule. */
  | { readonly at: 'suppression' }
  /** A body in braces must follow. */
  | { readonly at: 'body' }
  | { readonly at: 'words'; readonly words: readonly string[] }
  /** The name of a kind that is not `written` yet. A kind `extending` another cannot extend itself or its own descendants. */
  | { readonly at: 'kind'; readonly written?: readonly string[]; readonly extending?: string }
  /** The name of a tag that is not `written` yet. */
  | { readonly at: 'tag'; readonly written: readonly string[] }
  | { readonly at: 'type' }
  /** A new name, a text or a comment: there is nothing to offer. */
  | { readonly at: 'nothing' };

/**
 * The value before the cursor on the same line. It can be complete, or continue: `trace_sampling: head`, `when: p99(checkout)`,
 * `rate_limit: 50/s`.
 */
export interface PrecedingValue {
  readonly slot: Slot;
  /** The first word of the value. */
  readonly word: string;
  /** True when parentheses follow the word. */
  readonly isCall: boolean;
}

/** The statement that the innermost braces belong to. */
export type Body =
  | { readonly of: 'file' }
  | { readonly of: 'component'; readonly kind: string; readonly name: string }
  | { readonly of: 'kind'; readonly name: string }
  | { readonly of: 'environment'; readonly name: string }
  | { readonly of: 'override'; readonly path: readonly string[] }
  | { readonly of: 'flow' | 'steps' | 'scenario' | 'view' };

/** The position of a value: a property of a body, and the steps from there into a list, a field or an argument. */
export interface Slot {
  readonly body: Body | { readonly of: 'hop'; readonly callee?: readonly string[] } | { readonly of: 'relation' };
  readonly property: string;
  readonly into: readonly Step[];
}

export type Step =
  | { readonly step: 'item' }
  | { readonly step: 'field'; readonly name: string }
  | { readonly step: 'argument'; readonly call: string; readonly name: string | number };

export interface Word {
  readonly text: string;
  readonly line: number;
}

/** An open bracket, with the statement inside it that is being written. The outermost frame is the file. */
export interface Frame {
  /** The words before the bracket, in the statement that it belongs to. */
  readonly head: readonly string[];
  readonly bracket: '' | '{' | '[' | '(';
  /** The words of the statement that is being written. */
  words: Word[];
  /** The keys so far: properties, fields and named arguments. */
  readonly keys: string[];
  /** The number of commas. It identifies positional arguments. */
  commas: number;
  /** The items before the commas that consist of one word. */
  readonly items: string[];
}

export function isNumber(text: string): boolean {
  return /^[$\d]/.test(text);
}

/** The site at the end of the innermost frame. `isComplete` is true when its statement is complete. */
export function siteIn(frames: readonly Frame[], frame: Frame, isComplete: boolean): Site {
  const written = isComplete ? [] : frame.words.map((each) => each.text);
  const isInCalculation = frame.bracket === '(' && opensCalculation(frame.head);
  const isLoad = written.length === 4 && written[0] === 'load' && written[3] === '*';
  if (
    !isLoad &&
    (needsOperand(written) ||
      ((isEnvironment(frame) || frame.head[0] === 'scenario') && written.at(-1) === '=') ||
      (isInCalculation && (written.length === 0 || written.at(-1) === ':')))
  ) {
    const [keyword, name] = frames[0]?.words ?? [];
    return keyword?.text === 'let' && name ? { at: 'operand', constant: name.text } : { at: 'operand' };
  }
  if (written.at(-1) === '.' && frame.bracket === '{' && isEntries(frame) && slotOf(frames.slice(0, -1))?.property === 'env')
    return { at: 'attribute', path: pathBefore(written, written.length - 1) };
  const words = withoutCalculations(written);
  if (words.at(-1) === '.')
    return { at: 'member', path: pathBefore(words, words.length - 1), ...(frame.head[0] === 'expect' && { isSubject: true }) };
  if (frame.bracket === '(') return inParentheses(frames, frame, words);
  if (frame.bracket === '[') {
    const slot = slotOf(frames.slice(0, -1));
    return slot ? { at: 'value', slot: { ...slot, into: [...slot.into, { step: 'item' }] }, written: frame.items } : { at: 'nothing' };
  }
  const entries = frame.bracket === '{' && isEntries(frame);
  if (entries) {
    const slot = slotOf(frames.slice(0, -1));
    if (!slot) return { at: 'nothing' };
    if (words.at(-1) === ':') return { at: 'value', slot: { ...slot, into: [...slot.into, { step: 'field', name: words.at(-2) ?? '' }] } };
    const [name = '', , operation = ''] = words;
    if (words.length === 3 && ENDPOINT_OPERATIONS.includes(operation))
      return { at: 'value', slot: { ...slot, into: [...slot.into, { step: 'field', name }] }, written: [operation] };
    return { at: 'key', slot, written: frame.keys };
  }
  if (isRelation(frame.head)) {
    const slot = { body: { of: 'relation' }, property: words.at(-1) === ':' ? (words.at(-2) ?? '') : '', into: [] } as const;
    return words.at(-1) === ':' ? { at: 'value', slot } : { at: 'key', slot, written: frame.keys };
  }
  if (isHop(frame.head)) {
    if (words.at(-1) === ':') return { at: 'value', slot: { body: { of: 'hop' }, property: words.at(-2) ?? '', into: [] } };
    const call = inChain(frame.head);
    return {
      at: 'key',
      slot: { body: { of: 'hop', ...(call.at === 'hop' && { callee: call.callee }) }, property: '', into: [] },
      written: frame.keys,
    };
  }
  return inBody(bodyOf(frames), words, frame.keys);
}

function inBody(body: Body, words: readonly string[], written: readonly string[]): Site {
  const [first = ''] = words;
  const last = words.at(-1) ?? '';
  const begin = { at: 'statement', body, written } as const;
  if (words.length === 0) return begin;
  if (first === 'assumed' && (body.of === 'flow' || body.of === 'steps') && /^(?:\w|$)/.test(words[1] ?? ''))
    return inBody(body, words.slice(1), written);
  if (body.of === 'override' && last === 'without') return { at: 'removed', body };
  if (body.of === 'override' && first === 'without') return begin;
  if (body.of === 'environment' && words[1] !== ':' && !words.some(isArrow)) {
    if (last === 'without' || last === ',') return { at: 'omitted', written: words };
    if (words.includes('without') || words.includes('{}')) return begin;
  }
  if (first === 'at' && isNumber(words[1] ?? '')) return inEvent(words);
  if (isRelationArrow(last)) return { at: 'related' };
  if (isArrow(last)) return { at: 'callee', ...((body.of === 'flow' || body.of === 'steps') && { isInFlow: true }) };
  if (first === 'at' && words.length === 1) return { at: 'quantity', dimension: 'duration', sample: '60s' };
  if (words.some(isArrow)) return inChain(words);
  if (first === 'transaction' && (body.of === 'flow' || body.of === 'steps'))
    return words.length === 1 ? { at: 'database' } : { at: 'body' };
  switch (first) {
    case 'expect':
      return inExpectation(words, body);
    case 'on':
      if (words.length === 1) return { at: 'words', words: ['miss', 'failure'] };
      return words.length === 2 ? { at: 'words', words: ['->', '~>'] } : { at: 'nothing' };
    case 'parallel':
      return words.length === 1 ? { at: 'body' } : { at: 'nothing' };
    case 'repeat':
      if (words.length === 1) return { at: 'quantity', dimension: 'number', sample: '3' };
      return words.length === 2 ? { at: 'body' } : { at: 'nothing' };
    case 'import':
      return words.length === 1 ? { at: 'import' } : { at: 'nothing' };
    case 'kind':
    case 'abstract':
      if (last === 'extends') return { at: 'kind', extending: words.at(-2) ?? '' };
      if (last === 'abstract') return { at: 'words', words: ['kind'] };
      return words.at(-2) === 'kind' ? { at: 'words', words: ['extends'] } : { at: 'nothing' };
    case 'property':
    case 'metric':
    case 'type':
      if (last === ':' || last === '|' || (first === 'type' && last === '=')) return { at: 'type' };
      if (last === '=' && first !== 'metric')
        return { at: 'value', slot: { body, property: words[words.indexOf('property') + 1] ?? '', into: [] } };
      return { at: 'nothing' };
    case 'architecture':
    case 'flow':
    case 'scenario':
    case 'view':
    case 'environment':
    case 'operation':
    case 'part':
      return { at: 'nothing' };
  }
  if (last === ':') return { at: 'value', slot: { body, property: first, into: [] } };
  // After a complete value, the next property can follow on the same line.
  if (words[1] === ':') return afterValue(begin, { body, property: first, into: [] }, words);
  if (isNumber(first)) return words.length === 1 ? { at: 'body' } : { at: 'nothing' };
  // In `kind name`, the name is new. Any other word is the start of a chain.
  const path = pathBefore(words, words.length);
  return path.length * 2 - 1 === words.length ? { at: 'start', path } : { at: 'nothing' };
}

/** `a -> b`, `a -> b: read`, `a -> b "Label" { timeout: 1s }`. */
function inChain(words: readonly string[]): Site {
  if (words.at(-1) === ':') return isRelation(words) ? { at: 'nothing' } : { at: 'operation', callee: pathBefore(words, words.length - 1) };
  const hasOptions = words.at(-1) === '{}';
  const labelled = hasOptions ? words.slice(0, -1) : words;
  const rest = labelled.at(-1)?.startsWith('"') ? labelled.slice(0, -1) : labelled;
  const end = rest.at(-2) === ':' ? rest.length - 2 : rest.length;
  return { at: 'hop', callee: pathBefore(rest, end), hasOptions, ...(isRelation(words) && { isRelation: true }) };
}

/** After a value: the next property, or a continuation of the value. */
function afterValue(begin: Site & { readonly at: 'statement' }, slot: Slot, [, , word = '', ...rest]: readonly string[]): Site {
  const isComparison = /^(?:[<>]=?|==)$/.test(rest[1] ?? '');
  if (rest[0] === '()' && rest.length === 2 && isComparison) return { at: 'limit', metric: word };
  if (rest.length === 1 && rest[0] === '*') return { at: 'quantity', dimension: 'number', sample: '2' };
  if (rest.length === 1 && rest[0] === 'per') return { at: 'per', slot };
  const isCall = rest[0] === '()';
  const isOpen = rest.length === (isCall ? 1 : 0) && /^\w/.test(word);
  return isOpen ? { ...begin, preceding: { slot, word, isCall } } : begin;
}

function inExpectation(words: readonly string[], body: Body): Site {
  const [, metric = '', subject] = words;
  if (words.length === 1) return { at: 'metric' };
  if (subject !== '()') return { at: 'nothing' };
  if (words.length === 3) return { at: 'comparison' };
  if (words.length === 4) return { at: 'limit', metric };
  const last = words.at(-1);
  if (words.length === 6 && last === 'in') return { at: 'words', words: ['any'] };
  if (words.length === 7 && last === 'any') return { at: 'quantity', dimension: 'duration', sample: '5m' };
  const window = words.length === 5 && hasWindows(metric) ? ['in any'] : [];
  if (body.of !== 'scenario' || metric === 'recovery_time') return window.length > 0 ? { at: 'words', words: window } : { at: 'nothing' };
  if (last === 'after' || last === 'until') return { at: 'quantity', dimension: 'duration', sample: last === 'after' ? '60s' : '2m' };
  const period = words.slice(words[5] === 'in' ? 8 : 5);
  if (period.length === 0) return { at: 'words', words: ['after', 'until', ...window] };
  return period.length === 2 && period[0] === 'after' ? { at: 'words', words: ['until'] } : { at: 'nothing' };
}

function inEvent(words: readonly string[]): Site {
  const rest = words.slice(3);
  const share = { dimension: 'percent', sample: '2%' } as const;
  if (words[2] !== ':') return { at: 'nothing' };
  const [fault = ''] = rest;
  if (rest.length === 0) return { at: 'fault' };
  const last = rest.at(-1) ?? '';
  const hasShare = fault === 'lose' || isNumber(rest[1] ?? '');
  if (rest.length === 1) return fault === 'lose' ? { at: 'quantity', ...share } : { at: 'target', fault, written: [] };
  if (last === 'of' || last === 'from' || isArrow(last)) return { at: 'target', fault, written: rest };
  if (isNumber(last)) return hasShare && rest.length === 2 ? { at: 'words', words: ['of'] } : { at: 'words', words: ['for'] };
  if (last === 'for') return { at: 'quantity', dimension: 'duration', sample: '60s' };
  if (fault === 'poison' && rest.length === 2) return { at: 'words', words: ['for', 'crashing'] };
  if (fault === 'poison' && last === 'crashing') return { at: 'target', fault: last, written: [] };
  if (fault === 'deploy' && rest.length === 2) return { at: 'words', words: ['for', 'slower', 'failing'] };
  if (fault === 'deploy' && last === 'slower') return { at: 'quantity', dimension: 'factor', sample: '3x' };
  if (fault === 'deploy' && last === 'failing') return { at: 'quantity', ...share };
  if (fault === 'slow' && last === 'to') return { at: 'quantity', dimension: 'duration', sample: '5s' };
  if (last === 'by' || last === 'to') return { at: 'quantity', ...(AMOUNTS.get(fault) ?? { dimension: 'number', sample: '1' }) };
  if ((fault === 'lose' || fault === 'delay') && !rest.some(isArrow)) return { at: 'words', words: ['->', '~>'] };
  const joins: Readonly<Record<string, readonly string[]>> = {
    slow: ['by', 'to'],
    skew: ['by'],
    delay: ['by'],
    surge: ['to'],
    fill: ['to'],
    throttle: ['to'],
    stress: ['to'],
    partition: ['from'],
  };
  const isComplete = hasShare || rest.some((word) => word === 'by' || word === 'to' || word === 'from');
  return { at: 'words', words: isComplete || !Object.hasOwn(joins, fault) ? ['for'] : (joins[fault] ?? []) };
}

/** The quantity of each fault, with a typical value. */
const AMOUNTS: ReadonlyMap<string, { readonly dimension: Dimension; readonly sample: string }> = new Map([
  ['slow', { dimension: 'factor', sample: '10x' }],
  ['surge', { dimension: 'factor', sample: '5x' }],
  ['delay', { dimension: 'duration', sample: '50ms' }],
  ['fill', { dimension: 'percent', sample: '95%' }],
  ['throttle', { dimension: 'rate', sample: '10/s' }],
  ['stress', { dimension: 'percent', sample: '80%' }],
  ['skew', { dimension: 'duration', sample: '5s' }],
]);

function inParentheses(frames: readonly Frame[], frame: Frame, words: readonly string[]): Site {
  const { head } = frame;
  if (head[0] === 'expect') return words.length === 0 ? { at: 'subject', metric: head[1] ?? '' } : { at: 'nothing' };
  const call = head.at(-1) ?? '';
  if (call === 'kind') return { at: 'kind', written: frame.items };
  if (call === 'tag' && frames.some((each) => each.head[0] === 'view')) return { at: 'tag', written: frame.items };
  if (head.at(-2) === '.') return words.length === 0 ? { at: 'index', path: pathBefore(head, head.length) } : { at: 'nothing' };
  const slot = slotOf(frames.slice(0, -1));
  if (!slot) return { at: 'nothing' };
  const argument = (name: string | number): Site => ({
    at: 'value',
    slot: { ...slot, into: [...slot.into, { step: 'argument', call, name }] },
  });
  if (words.at(-1) === ':') return argument(words.at(-2) ?? '');
  if (words.length > 0) return { at: 'nothing' };
  const into = [...slot.into, { step: 'argument', call, name: frame.commas } as const];
  return { at: 'key', slot: { ...slot, into }, written: frame.keys, passed: frame.commas - frame.keys.length };
}

/** The slot of the value that contains the innermost bracket of these frames. */
function slotOf(frames: readonly Frame[]): Slot | null {
  const frame = frames.at(-1);
  if (!frame) return null;
  const words = frame.words.map((each) => each.text);
  const outer = frames.slice(0, -1);
  if (frame.bracket === '[') {
    const slot = slotOf(outer);
    return slot && { ...slot, into: [...slot.into, { step: 'item' }] };
  }
  if (frame.bracket === '(') {
    const slot = slotOf(outer);
    const colon = words.indexOf(':');
    const name = colon > 0 ? (words[colon - 1] ?? '') : frame.commas;
    return slot && { ...slot, into: [...slot.into, { step: 'argument', call: frame.head.at(-1) ?? '', name }] };
  }
  const declared = words.indexOf('property');
  if (declared >= 0 && words.includes('=')) return { body: bodyOf(frames), property: words[declared + 1] ?? '', into: [] };
  const [key] = words;
  if (key === undefined || words[1] !== ':') return null;
  if (frame.bracket === '{' && isEntries(frame)) {
    const slot = slotOf(outer);
    return slot && { ...slot, into: [...slot.into, { step: 'field', name: key }] };
  }
  return { body: isHop(frame.head) ? { of: isRelation(frame.head) ? 'relation' : 'hop' } : bodyOf(frames), property: key, into: [] };
}

/** `key: {`: a record or a map. */
function isEntries(frame: Frame): boolean {
  return frame.head[1] === ':' || (frame.head.length === 0 && frame.bracket === '{');
}

/** `a -> b {` or `a -> b: read {`: the options of a hop. */
function isHop(head: readonly string[]): boolean {
  return head.some(isArrow);
}

/** True when the last arrow of a chain is that of a relation. */
function isRelation(words: readonly string[]): boolean {
  return isRelationArrow(words.findLast(isArrow));
}

/** `environment name {`. */
export function isEnvironment(frame: Frame | undefined): boolean {
  return frame?.head[0] === 'environment' && /^\w/.test(frame.head[1] ?? '');
}

/** The body of the innermost frame. */
function bodyOf(frames: readonly Frame[]): Body {
  const frame = frames.at(-1);
  if (!frame || frame.bracket === '') return { of: 'file' };
  const [first = '', second = ''] = frame.head;
  if (isEnvironment(frame)) return { of: 'environment', name: second };
  // Two words begin a component, in a kind with the name `environment`.
  const isComponent = /^\w+ \w+(?: ")?$/.test(frame.head.join(' '));
  const isOfStandby = frames.length > 1 && second === '.' && !frame.head.some(isArrow);
  if ((isEnvironment(frames.at(-2)) && !isComponent) || isOfStandby)
    return { of: 'override', path: pathBefore(frame.head, frame.head.length) };
  if (first === 'flow' || first === 'scenario' || first === 'view') return { of: first };
  if (first === 'kind') return { of: 'kind', name: second };
  if (first === 'abstract') return { of: 'kind', name: frame.head[2] ?? '' };
  if (first === 'parallel' || first === 'repeat' || isNumber(first)) return { of: 'steps' };
  // A transaction, or a chance with a constant.
  if (frames.some(({ head }) => head[0] === 'flow')) return { of: 'steps' };
  return { of: 'component', kind: first, name: second };
}

/** The words of the path that ends before an index: `us.web` is `['us', 'web']`. */
function pathBefore(words: readonly string[], end: number): string[] {
  const path: string[] = [];
  for (let index = end - 1; index >= 0; index -= 2) {
    const word = words[index] ?? '';
    if (!/^\w/.test(word)) break;
    path.unshift(word);
    if (words[index - 1] !== '.') break;
  }
  return path;
}
