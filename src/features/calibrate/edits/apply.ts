// Writes calibrated values into the text of a design.
import { applyEdits, format } from '../../../../language/index.js';
import { isDeepEqual } from '../../../base/index.js';
import type { Architecture, CallStep, Change, Position, WrittenProperty } from '../../../model/index.js';
import { callRowsOf } from '../../../catalogue/contracts/call-table.js';
import type { DesignText } from '../../edits/design-text.js';
import { callOptionsEdit } from '../../fixes/candidates/candidate-edit.js';
import type { ValueEdit } from '../calibration.js';
import { commentsIn, withComments } from './comments.js';

/** A new value of a property. */
export interface NewValue {
  /** A call is a row of its flow. */
  readonly of:
    | { readonly type: 'flow' | 'component'; readonly name: string }
    | { readonly type: 'call'; readonly name: string; readonly flow: string; readonly index: number };
  readonly property: string;
  /** Empty removes the property. */
  readonly text: string;
  /** The source, the date and the accuracy, for the comment. Empty for a value without one. */
  readonly evidence: string;
  /** True for a value that is written with `assumed`. */
  readonly isAssumed?: boolean;
  /** Values of one group are written together or not at all, such as the shares of one origin. */
  readonly group?: string;
  /** True for a value without which the others of its group are still written. */
  readonly isOptional?: boolean;
}

export interface EditedText {
  readonly text: string;
  readonly edits: readonly ValueEdit[];
  readonly architecture: Architecture;
}

/** The text with the values that have a place in it, each with a comment. The others get the reason. */
export async function withValues(design: DesignText, values: readonly NewValue[]): Promise<EditedText> {
  const original = design.edited([]);
  const planned = values.map((value) => {
    const change = changeOf(value, design.architecture, original);
    return { value, change, obstacle: obstacleOf(value, change, design) };
  });
  const blocked = Map.groupBy(
    planned.filter(({ value, obstacle }) => obstacle !== null && value.isOptional !== true),
    ({ value }) => value.group,
  );
  const outcomes = planned.map((each) => {
    const [other] = each.value.group === undefined ? [] : (blocked.get(each.value.group) ?? []);
    return each.obstacle === null && other ? { ...each, obstacle: `it depends on ${idOf(other.value)}` } : each;
  });
  const applied = outcomes.filter(({ obstacle }) => obstacle === null);
  const written = applied.map(({ value }) => value);
  const changes = changesFor(written, design);
  const { architecture, findings } = await design.load(changes);
  const failure = architecture
    ? null
    : `the edited design has an error: ${findings.find(({ severity }) => severity === 'error')?.message ?? ''}`;
  const edits = outcomes.map(({ value, obstacle }) => ({
    subject: value.of.name,
    ...textsOf(value, design.architecture),
    evidence: value.evidence,
    obstacle: obstacle ?? failure,
  }));
  if (!architecture) return { text: original, edits, architecture: design.architecture };
  return { text: inFormOf(original, annotated(design.edited(changes), written, design.architecture, architecture)), edits, architecture };
}

function textsOf(value: NewValue, architecture: Architecture): Pick<ValueEdit, 'property' | 'before' | 'after'> {
  return { property: value.property, before: writtenOf(value, architecture)?.text ?? null, after: value.text };
}

/** The changes for the values that have a place in the text. The options of one call are written together. */
export function changesFor(values: readonly NewValue[], design: DesignText): Change[] {
  const text = design.edited([]);
  const placed = values.flatMap((value) => {
    const change = changeOf(value, design.architecture, text);
    return change && obstacleOf(value, change, design) === null ? { value, change, call: callOf(value, design.architecture) } : [];
  });
  return [...Map.groupBy(placed, ({ call }) => call)].flatMap(([call, own]) =>
    call
      ? callOptionsEdit(call, Object.fromEntries(own.map(({ value }) => [value.property, value.text]))).changes
      : own.map(({ change }) => change),
  );
}

function callOf({ of }: Pick<NewValue, 'of'>, { flows }: Architecture): CallStep | undefined {
  return of.type === 'call' ? flows.filter(({ name }) => name === of.flow).flatMap(callRowsOf)[of.index]?.call : undefined;
}

export function callObstacle(call: CallStep, { flows, environment }: Architecture): string | null {
  if (environment !== undefined) return 'an environment cannot set the options of a call';
  if (call.implied) return 'it has no arrow of its own';
  const uses = flows.flatMap(callRowsOf).filter((row) => isDeepEqual(row.call.source, call.source));
  return uses.length > 1 ? 'its text stands for several calls' : null;
}

/** A text that was in canonical form stays so. */
export function inFormOf(original: string, edited: string): string {
  return edited !== original && format(original) === original ? (format(edited) ?? edited) : edited;
}

export function idOf({ of, property }: Pick<NewValue, 'of' | 'property'>): string {
  return `${of.name}.${property}`;
}

export function writtenOf({ of, property }: Pick<NewValue, 'of' | 'property'>, architecture: Architecture): WrittenProperty | undefined {
  const owner =
    of.type === 'flow' ? architecture.flows.find(({ name }) => name === of.name) : architecture.components.find(({ id }) => id === of.name);
  return (callOf({ of }, architecture) ?? owner)?.written?.findLast(({ name }) => name === property);
}

function changeOf(value: NewValue, architecture: Architecture, text: string): Change | null {
  const { of, property } = value;
  const call = callOf(value, architecture);
  if (call) return callOptionsEdit(call, { [property]: value.text }).changes[0] ?? null;
  if (value.text === '') return { change: 'remove', component: of.name, property };
  if (of.type === 'component') return { change: 'set', component: of.name, property, value: value.text };
  const { environment, environments = [], flows, file } = architecture;
  const written = writtenOf(value, architecture);
  const flow = flows.find(({ name }) => name === of.name);
  // The flow of a composite is written once for all components of its kind.
  if (!flow || (of.name.includes('.') && environment === undefined)) return null;
  if (written && written.environment === environment) return { change: 'replace', source: written.valueSource, text: value.text };
  const statement = `${property}: ${value.text}`;
  const block = environment === undefined ? flow.source : environments.find(({ name }) => name === environment)?.source;
  if (!block) return null;
  if (block.file !== file) return { change: 'replace', source: block, text: statement };
  const place = firstInBody(text, block.start, environment === undefined ? statement : `${of.name} { ${statement} }`);
  return place && { change: 'replace', source: { file, start: place.at, end: place.at }, text: place.text };
}

/** The insertion of a statement at the beginning of the first body after a position. */
function firstInBody(text: string, { line, character }: Position, statement: string): { at: Position; text: string } | null {
  const lines = text.split(/(?<=\n)/).slice(line);
  const rest = lines.join('').slice(character);
  const brace = [...rest.matchAll(/"(?:\\.|[^"\\\n])*"|\/\*[\s\S]*?\*\/|\/\/.*|\{/g)].find(([token]) => token === '{');
  if (!brace) return null;
  // In a body of several lines, the statement follows the comment on the line of the brace.
  const [, comment = '', lineEnd, space = ''] = /^([ \t]*(?:\/\/.*)?)(\r?\n)(\s*)/.exec(rest.slice(brace.index + 1)) ?? [];
  const indent = space.slice(space.lastIndexOf('\n') + 1);
  const before = rest.slice(0, brace.index + 1 + comment.length).split('\n');
  const at = { line: line + before.length - 1, character: (before.length === 1 ? character : 0) + (before.at(-1)?.length ?? 0) };
  return { at, text: lineEnd === undefined ? ` ${statement} ` : `${lineEnd}${indent}${statement}` };
}

/** The reason why a value cannot be written. Null when it can. */
function obstacleOf(value: NewValue, change: Change | null, design: DesignText): string | null {
  const { architecture } = design;
  const { of } = value;
  const component = architecture.components.find(({ id }) => id === of.name);
  const call = callOf(value, architecture);
  const shared = call ? callObstacle(call, architecture) : null;
  if (shared !== null) return shared;
  const isPart = of.type !== 'component' ? change === null : component?.parent !== null && architecture.environment === undefined;
  if (isPart || !change) return 'it is written in a kind, for all components of that kind';
  const written = writtenOf(value, architecture);
  if (!design.canEdit([change])) {
    const file = (change.change === 'replace' ? change.source : (written ?? component)?.source)?.file ?? '';
    return `it is written in ${decodeURIComponent(file.slice(file.lastIndexOf('/') + 1))}`;
  }
  if (!design.losesExpression([change])) return null;
  return `it would replace \`${written?.aliasText ?? written?.text ?? ''}\`, a calculation or a constant with other uses`;
}

/** Adds the comments, and sets or removes `assumed`. A value that got its number through a constant still has its old mark. */
function annotated(text: string, values: readonly NewValue[], before: Architecture, architecture: Architecture): string {
  const { environment, constants = [], file } = architecture;
  const placed = values.flatMap((value) => {
    const written = writtenOf(value, architecture);
    return written ? { value, written } : [];
  });
  const marks = placed.flatMap(({ value: { isAssumed = false }, written: { assumed = false, name, alias, source, valueSource } }) =>
    assumed !== isAssumed && source.file === file && source.start.line === valueSource.start.line
      ? { range: { start: source.start, end: valueSource.start }, newText: `${alias ?? name}: ${isAssumed ? 'assumed ' : ''}` }
      : [],
  );
  const comments = placed.flatMap(({ value, written }) => {
    const source = constants.find(({ name }) => name === (written.aliasText ?? written.text))?.source ?? written.source;
    const id = idOf({ of: value.of, property: written.alias ?? written.name });
    const key = environment === undefined ? id : `${id} in ${environment}`;
    const old = writtenOf(value, before);
    const remaining = commentsIn(written.text);
    const displaced = commentsIn(old?.environment === environment ? (old?.text ?? '') : '').filter((each) => !remaining.includes(each));
    return source.file === file ? { key, text: value.evidence, displaced, line: source.start.line } : [];
  });
  return withComments(applyEdits(text, marks), comments);
}
