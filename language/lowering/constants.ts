import { memoiseByObject } from '../../src/base/index.js';
import type { Constant as Lowered } from '../../src/model/index.js';
import type { Constant, Value } from '../generated/ast.js';
import { namesIn } from '../references/constants.js';
import { symbolTableOf } from '../references/symbol-table.js';
import { dimensionOf, hasSameUnit } from '../types/amounts.js';
import { describeConstant } from '../types/describe.js';
import type { Evaluation } from '../types/evaluate.js';
import { NO_COMPONENTS, type ConstantValue, type ConstantValues } from '../types/evaluation-context.js';
import { showConstant } from '../types/expression-results.js';
import { spanOf, type Report } from '../validation/report.js';
import type { ArchDocument } from '../workspace/imports.js';

/** Another value for a constant. In it, the name of the constant stands for the value that it replaces. */
export interface Override {
  readonly constant: Constant;
  readonly value: Value;
  /** Receives the errors in the value. Without it they go to the report of the design. */
  readonly report?: Report;
}

/** The value in a `let`, or an override. */
interface Definition extends Required<Override> {
  readonly replaced: Definition | null;
  /** The definitions that were visited so far: one for each name in the value, and then the replaced one. */
  readonly inputs: (Definition | null)[];
  state: 'new' | 'open' | 'done';
  result: ConstantValue | undefined;
}

/** The results of earlier loads. A value keeps its tree when the text around it changes; see parser/reparse.ts. */
const earlierResults = new WeakMap<Value, { readonly result: ConstantValue; readonly inputs: readonly (ConstantValue | undefined)[] }>();

const textOf = memoiseByObject((value: Value) => value.$cstNode?.text ?? '');

/** Maximum number of names in the message about a cycle. */
const MAX_CYCLE_NAMES = 12;

/** The values of the constants of a design. Each is evaluated once, after those that it uses. A later override wins. */
export class Constants implements ConstantValues {
  private readonly current = new Map<Constant, Definition>();

  constructor(
    documents: readonly ArchDocument[],
    overrides: readonly Override[],
    private readonly evaluation: Evaluation,
    private readonly report: Report,
  ) {
    const definitions: Definition[] = [];
    const define = (constant: Constant, value: Value, own: Report = report): void => {
      const replaced = this.current.get(constant) ?? null;
      const definition: Definition = { constant, value, report: own, replaced, inputs: [], state: 'new', result: undefined };
      this.current.set(constant, definition);
      definitions.push(definition);
    };
    for (const { parseResult } of documents)
      for (const constant of symbolTableOf(parseResult.value).constants.values()) if (constant.value) define(constant, constant.value);
    for (const each of overrides) define(each.constant, each.value, each.report);
    for (const definition of definitions) if (definition.state === 'new') this.resolve(definition);
  }

  valueOf(constant: Constant): ConstantValue | undefined {
    return this.current.get(constant)?.result;
  }

  names(): string[] {
    return [...this.current.keys()].flatMap(({ name }) => name ?? []);
  }

  /** A constant, and those whose values are calculated from its value. */
  dependentsOf(constant: Constant): Set<Constant> {
    const users = new Map<Definition | null, Definition[]>();
    for (const current of this.current.values())
      for (let each: Definition | null = current; each; each = each.replaced)
        // The last input is the replaced value, which only the constant's own name reads.
        for (const input of each.inputs.slice(0, -1)) users.set(input, [...(users.get(input) ?? []), each]);
    const start = this.current.get(constant);
    const reached = new Set(start ? [start] : []);
    for (const each of reached) for (const user of users.get(each) ?? []) reached.add(user);
    return new Set([...reached].flatMap((each) => (this.current.get(each.constant) === each ? [each.constant] : [])));
  }

  /** The constants without errors. Those of imported files come first. */
  lower(): Lowered[] {
    const lowered: Lowered[] = [];
    for (const { constant, value, result } of this.current.values()) {
      if (!result) continue;
      const { amount, data } = result;
      lowered.push({
        name: constant.name ?? '',
        value: data,
        dimension: amount ? dimensionOf(amount) : null,
        text: textOf(value),
        shown: showConstant(result),
        calculated: amount?.isCalculated === true && value.$type !== 'NameValue',
        source: spanOf(value.$container.$type === 'Assignment' ? value.$container : constant),
      });
    }
    return lowered;
  }

  /** Evaluates a definition after those that it needs. There is no recursion, because a chain of constants can be as long as the file. */
  private resolve(start: Definition): void {
    const path = [start];
    for (let top = path.at(-1); top; top = path.at(-1)) {
      top.state = 'open';
      const names = namesIn(top.value);
      if (top.inputs.length > names.length) {
        path.pop();
        top.result = this.resultOf(top);
        top.state = 'done';
        continue;
      }
      const name = names[top.inputs.length];
      const next = name ? (name.ref?.$type === 'Constant' ? this.seenFrom(top, name.ref) : undefined) : top.replaced;
      top.inputs.push(next ?? null);
      if (next?.state === 'new') path.push(next);
      else if (next?.state === 'open' && !this.report.isFull) this.reportCycle(path.slice(path.lastIndexOf(next)));
    }
  }

  /** The earlier result of a value that has not changed, while its inputs have the same results. Otherwise a new one. */
  private resultOf(definition: Definition): ConstantValue | undefined {
    const { value, inputs } = definition;
    const known = earlierResults.get(value);
    if (known?.inputs.every((input, index) => input === inputs[index]?.result)) return known.result;
    const result = this.evaluate(definition);
    // A distribution can read a file, which changes without the text.
    if (result && (result.amount ?? result.written.$type !== 'Call'))
      earlierResults.set(value, { result, inputs: inputs.map((each) => each?.result) });
    return result;
  }

  private seenFrom(definition: Definition, constant: Constant): Definition | undefined {
    return (constant === definition.constant ? definition.replaced : null) ?? this.current.get(constant);
  }

  /** The error is at an override if the cycle has one, because the design has no cycle without it. */
  private reportCycle(cycle: readonly Definition[]): void {
    const start = Math.max(
      0,
      cycle.findIndex(({ replaced }) => replaced),
    );
    const ordered = [...cycle.slice(start), ...cycle.slice(0, start)];
    const [first] = ordered;
    if (!first) return;
    const names = ordered.slice(0, MAX_CYCLE_NAMES).map(({ constant }) => `\`${constant.name ?? ''}\``);
    const path = [...names, ...(ordered.length > names.length ? ['…'] : []), names[0]].join(' → ');
    first.report.error('constant-cycle', `The constant ${names[0] ?? ''} depends on itself: ${path}`, first.value);
  }

  private evaluate(definition: Definition): ConstantValue | undefined {
    const { constant, value, replaced, report } = definition;
    const constants = replaced ? { valueOf: (each: Constant) => this.seenFrom(definition, each)?.result, names: () => this.names() } : this;
    const result = this.evaluation.constant(value, { ...NO_COMPONENTS, constants, report });
    const before = replaced?.result;
    if (!result || !before) return result;
    if (!canReplace(result, before)) {
      const message = `\`${constant.name ?? ''}\` is ${describeConstant(before)}, and cannot become ${describeConstant(result)}`;
      report.error('wrong-dimension', message, value);
      return undefined;
    }
    const per = before.amount?.per ?? null;
    return result.amount?.per === null && per !== null ? { ...result, amount: { ...result.amount, per, counted: null } } : result;
  }
}

/** A plain number does not replace a percentage, because 20 would mean 2000%. A distribution and a duration replace each other. */
function canReplace(value: ConstantValue, before: ConstantValue): boolean {
  const [amount, old] = [value.amount, before.amount];
  if (amount && old)
    return hasSameUnit(amount, old) && (amount.isCalculated || dimensionOf(amount) !== 'number' || dimensionOf(old) !== 'percent');
  const typeOf = (each: ConstantValue): string => (each.amount && dimensionOf(each.amount) === 'duration' ? 'Call' : each.written.$type);
  return typeOf(value) === typeOf(before);
}
