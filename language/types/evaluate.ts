import { nearest } from '../../src/base/index.js';
import { table, type Fields, type Value as Plain } from '../../src/model/index.js';
import {
  isComponent,
  isNamedType,
  type Calculation,
  type Component,
  type Constant,
  type Entries,
  type FieldType,
  type KindDeclaration,
  type List,
  type NameValue,
  type Per,
  type Text,
  type Value,
} from '../generated/ast.js';
import { isAssignable } from '../references/composites.js';
import type { Kinds } from '../references/kinds.js';
import type { ArchScopeProvider } from '../references/scope-provider.js';
import type { DataFiles } from '../workspace/data-files.js';
import { replacementFix, type Report } from '../validation/report.js';
import { guessName } from '../vocabulary/names.js';
import { defaultRecord } from '../vocabulary/values.js';
import { exactValue } from './amounts.js';
import { Arithmetic, isFunction } from './arithmetic.js';
import { evaluateCalculated, fitAmount } from './calculated-values.js';
import { evaluateCall, signature, wordBeforeKey } from './calls.js';
import {
  withArticle,
  describeValue,
  didYouMean,
  describeShape,
  describeQuantities,
  describeDimension,
  oneOf,
  describeConstant,
  quote,
} from './describe.js';
import { evaluateQuantity, quantityShape } from './quantities.js';
import { reportFractionalCores } from './fractional-cores.js';
import { adviseField, adviseValue, FLAG_WORDS, isLoad, sourceOfLoad, suggestValues } from './value-suggestions.js';
import { checkContradictions } from './contradictions.js';
import { needsDimension, withDimension } from './dimensioned.js';
import { evaluateIcon, isIconValue } from './icons.js';
import { perWordsOf, fieldsOf, type QuantityShape, type Shape } from './shape.js';
import { NO_COMPONENTS, type ConstantValue, type Evaluator, type EvaluationContext } from './evaluation-context.js';
import { expressionsIn, withResults } from './expression-results.js';
import { isTagged } from '../references/tags.js';
import { evaluateSelector, evaluateTagged } from './tag-values.js';
import type { Types } from './types.js';
import { checkedMountPath, evaluateVariable, isMountPath, isVariableValue } from './container-values.js';
import { likenessOfSpelling, nearestWord } from '../vocabulary/likeness.js';
import { adviceFor, notationFix, suggestionFix } from '../validation/exact-fixes.js';
import { HIDDEN_NAME } from '../validation/hidden-names.js';

/** Maximum number of components that are suggested in place of one of the wrong kind. */
const MAX_ALTERNATIVES = 3;

const CALCULABLE: ReadonlySet<Value['$type']> = new Set(['Calculation', 'Call', 'NameValue', 'Parenthesized', 'Per', 'Quantity']);

const LOAD_FACTORS = [quantityShape('number'), quantityShape('factor'), quantityShape('percent')];

/**
 * Checks values against their expected types, and converts them to plain data in base units. To check a value is to evaluate it with a
 * report.
 */
export class Evaluation implements Evaluator {
  /** Fields whose defaults are being evaluated. A field that is in the set already is part of a cycle. */
  private readonly evaluatedDefaults = new Set<FieldType>();

  constructor(
    readonly types: Types,
    private readonly kinds: Kinds,
    private readonly scopes: ArchScopeProvider,
    readonly files: DataFiles,
  ) {}

  /** The value as data. Undefined when it is wrong or incomplete. */
  evaluate(value: Value, shape: Shape, context: EvaluationContext): Plain | undefined {
    if (isIconValue(value)) return evaluateIcon(value, this.files, context.report);
    if (isTagged(value.$container)) return evaluateTagged(value.$container, value, context.report);
    if (isVariableValue(value)) return evaluateVariable(value, this.scopes, context, (each) => this.evaluateByType(each, shape, context));
    const data = this.evaluateByType(value, shape, context);
    if (data !== undefined && needsDimension(value, shape)) return withDimension(data, value, context, this.types);
    return isMountPath(value) ? checkedMountPath(data, value, context.report) : data;
  }

  private evaluateByType(value: Value, shape: Shape, context: EvaluationContext): Plain | undefined {
    const reportWrongType = (): Plain | undefined => {
      const fixes = suggestValues(value, shape, context);
      const advice = fixes.length > 0 || !context.report ? { text: '', fixes } : adviseValue(value, shape, this.kinds);
      const message = `Expected ${describeShape(shape)}, found ${describeValue(value)}${advice.text}`;
      context.report?.error('wrong-type', message, value, ...advice.fixes);
      return undefined;
    };
    switch (value.$type) {
      case 'Quantity':
        if (context.report && reportFractionalCores(value, shape, this.kinds, context.report)) return undefined;
        if (shape.quantities.length > 0 || shape.per.length === 0) {
          return shape.quantities.length > 0
            ? evaluateQuantity(value, shape.quantities, describeQuantities(shape), context.report, context.constants)
            : reportWrongType();
        }
        return reportWrongType();
      case 'Per':
        if (value.amount?.$type !== 'Quantity') return evaluateCalculated(value, shape, context, this.types);
        return this.evaluatePer(value, shape, context) ?? (shape.per.length > 0 ? undefined : reportWrongType());
      case 'Flag':
        return shape.flag ? value.value === 'on' : reportWrongType();
      case 'Text':
        if (shape.isText) return value.text;
        return listsQuantities(this.types.items(shape)) ? this.evaluateFile(value, shape, context) : reportWrongType();
      case 'TimeOfDay':
        return shape.timeOfDay ? evaluateTimeOfDay(value.literal, value, context.report) : reportWrongType();
      case 'List':
        return shape.lists.length > 0 ? this.evaluateList(value, shape, context) : reportWrongType();
      case 'Entries':
        if (shape.records.length > 0) return this.evaluateRecord(value, shape, context);
        return shape.maps.length > 0 ? this.evaluateMap(value, shape, context) : reportWrongType();
      case 'Call':
        if (isFunction(value)) return evaluateCalculated(value, shape, context, this.types);
        return (
          (shape.calls.size > 0 ? evaluateCall(value, shape, context, this) : reportWrongType()) ?? wordBeforeKey(value, shape, context)
        );
      case 'NameValue':
        return this.evaluateName(value, shape, context);
      case 'Everything':
        return this.listsComponents(shape) ? context.ids() : reportWrongType();
      case 'KindSelector': {
        const kinds = value.kinds.flatMap((kind) => kind.ref ?? []);
        return this.listsComponents(shape) ? context.ids(kinds) : reportWrongType();
      }
      case 'TagSelector':
        return evaluateSelector(value) ?? reportWrongType();
      case 'Calculation':
        return this.evaluateCalculation(value, shape, context);
      case 'Parenthesized':
        return evaluateCalculated(value, shape, context, this.types);
      case 'Condition':
        return shape.condition ? value.test && context.condition(value.test) : reportWrongType();
    }
  }

  /** A quantity without a declaration, such as the time of an event, in its base unit. */
  quantity(value: Value, allowed: readonly QuantityShape[], expected: string, context: EvaluationContext): number | undefined {
    if (value.$type === 'Quantity') return evaluateQuantity(value, allowed, expected, context.report, context.constants);
    const amount = new Arithmetic(this.types, context).of(value);
    return amount && fitAmount(value, amount, allowed, expected, context.report);
  }

  /** The value of a constant. No type is expected there. */
  constant(written: Value, context: EvaluationContext): ConstantValue | undefined {
    const plain = (data: Plain | undefined): ConstantValue | undefined => (data === undefined ? undefined : { data, written });
    const target = written.$type === 'NameValue' ? written.path?.target?.ref : undefined;
    if (target?.$type === 'Constant') return context.constants.valueOf(target);
    if (written.$type === 'Text') return plain(written.text);
    if (written.$type === 'Flag') return plain(written.value === 'on');
    if (written.$type === 'TimeOfDay') return plain(evaluateTimeOfDay(written.literal, written, context.report));
    const distribution = written.$type === 'Call' && written.function?.ref ? this.types.distribution(written) : null;
    if (distribution) {
      const result = plain(this.evaluate(written, distribution, context));
      return result && { ...result, resolved: withResults(written, expressionsIn(written, context, this.types)) };
    }
    if (target || !CALCULABLE.has(written.$type)) {
      const message = `A constant is a quantity, a distribution, a text, a flag or a time of day, found ${describeValue(written)}`;
      context.report?.error('wrong-type', message, written);
      return undefined;
    }
    const amount = new Arithmetic(this.types, context).of(written);
    return amount && { amount, data: exactValue(amount), written };
  }

  default(field: FieldType, { report, constants }: EvaluationContext): Plain | undefined {
    if (!field.default || !field.type) return undefined;
    if (this.evaluatedDefaults.has(field)) {
      report?.error('default-cycle', `The default of \`${field.name ?? ''}\` contains itself`, field.default);
      return undefined;
    }
    this.evaluatedDefaults.add(field);
    const value = this.evaluate(field.default, this.types.of(field.type), { ...NO_COMPONENTS, report, constants });
    this.evaluatedDefaults.delete(field);
    return value;
  }

  private evaluatePer(value: Per, shape: Shape, context: EvaluationContext): Plain | undefined {
    const { amount, unit } = value;
    const fitting = shape.per.filter(({ per }) => per === unit);
    if (amount?.$type !== 'Quantity' || shape.per.length === 0) return undefined;
    if (fitting.length === 0) {
      const units = perWordsOf(shape);
      // Among several units, the first one would change the meaning of the amount.
      const guess = nearest(unit ?? '', units) ?? (units.length === 1 ? units[0] : undefined);
      context.report?.error(
        'not-an-option',
        `Expected ${oneOf(units.map((each) => `per ${each}`))}, found \`per ${unit ?? ''}\``,
        { node: value, property: 'unit' },
        ...(guess === undefined
          ? suggestValues(value, shape, context)
          : [suggestionFix({ node: value, property: 'unit' }, { text: guess, likeness: likenessOfSpelling(unit ?? '', guess, units) })]),
      );
      return undefined;
    }
    const quantities = fitting.map(({ dimension }) => ({ dimension, whole: false, lower: null, upper: null }));
    const number = evaluateQuantity(amount, quantities, describeDimension(fitting[0]?.dimension ?? 'number'), context.report);
    return number === undefined || unit === undefined ? undefined : fields(['amount', number], ['per', unit]);
  }

  private evaluateList(value: List, shape: Shape, context: EvaluationContext): Plain | undefined {
    const items = this.types.items(shape);
    if (!items) return undefined;
    const all = value.items.map((item) => this.evaluate(item, items, context));
    return all.every((item) => item !== undefined) ? all : undefined;
  }

  private evaluateRecord(value: Entries, shape: Shape, context: EvaluationContext): Plain | undefined {
    const declared = shape.records.flatMap(fieldsOf);
    const result = table<Plain>();
    let isValid = true;
    for (const field of declared) {
      const given = field.name === undefined ? undefined : this.default(field, context);
      if (given !== undefined && field.name !== undefined) result[field.name] = given;
    }
    const seen = new Map<string, Value>();
    for (const entry of value.entries) {
      const name = entry.key?.$refText;
      if (name === undefined) continue;
      const field = declared.find((each) => each.name === name);
      if (!field?.type) {
        const names = declared.flatMap((each) => each.name ?? []);
        const { text, fixes } = adviseField(entry, names, this.kinds.vocabulary);
        const where = { node: entry, property: 'key' };
        context.report?.error('unknown-field', `Unknown field \`${name}\`${text}`, where, ...fixes);
        isValid = false;
        continue;
      }
      if (seen.has(name)) {
        context.report?.error('duplicate-name', `\`${name}\` is set twice`, entry);
        isValid = false;
      }
      if (entry.value) seen.set(name, entry.value);
      const data = entry.value && this.evaluate(entry.value, this.types.of(field.type), context);
      if (data === undefined) isValid = false;
      else result[name] = data;
    }
    return isValid && checkContradictions(result, seen, context.report) ? result : undefined;
  }

  private evaluateMap(value: Entries, shape: Shape, context: EvaluationContext): Plain | undefined {
    const [map] = shape.maps;
    if (!map?.value) return undefined;
    const values = this.types.of(map.value);
    const result = table<Plain>();
    let isValid = true;
    for (const entry of value.entries) {
      const key = entry.key;
      if (!key) continue;
      const name = key.$refText;
      if (!key.ref) {
        const scope = this.scopes.getScope({ container: entry, property: 'key', reference: key });
        const names = [...scope.names()];
        const where = { node: entry, property: 'key' };
        const { text, fixes } = adviceFor(where, guessName(name, names, 'field', this.kinds.vocabulary));
        context.report?.error(
          'unknown-name',
          `Unknown ${map.key.text} \`${name}\`${names.length > 0 && names.length < 13 ? `; expected ${oneOf(names)}` : ''}${text}`,
          where,
          ...fixes,
        );
        isValid = false;
        continue;
      }
      if (isComponent(key.ref) && !this.isOf(key.ref, map.key.kinds)) {
        context.report?.error(
          'wrong-kind',
          `Expected ${describeShape(map.key)}, but \`${name}\` is ${withArticle(key.ref.kind?.$refText ?? '')}`,
          {
            node: entry,
            property: 'key',
          },
        );
        isValid = false;
      }
      if (name in result) {
        context.report?.error('duplicate-name', `\`${name}\` is set twice`, entry);
        isValid = false;
      }
      const data = entry.value && this.evaluate(entry.value, values, context);
      if (data === undefined) isValid = false;
      else result[name] = data;
    }
    return isValid ? result : undefined;
  }

  private evaluateName(value: NameValue, shape: Shape, context: EvaluationContext): Plain | undefined {
    const path = value.path;
    const text = path?.target?.$refText;
    if (!path || text === undefined) return undefined;
    const target = path.target?.ref;
    const { report } = context;
    // A standard name is a word only in its own choice, and not where a composite passes it on as a component.
    if (isNamedType(target) && (target.word?.ref === target || shape.standardNames.has(text))) return text;
    if (target?.$type === 'Constant' && shape.members.has(text))
      report?.warning(HIDDEN_NAME, `\`${text}\` is the constant here, and not the word \`${text}\`: rename the constant`, value);
    if (target?.$type === 'Constant') return this.evaluateConstant(value, target, shape, context);
    if (target?.$type === 'PropertyDeclaration') {
      const own = target.type && this.types.of(target.type);
      if (own && this.kinds.covers(shape, own)) return context.propertyValue(target, shape);
      if (own)
        report?.error('wrong-type', `Expected ${describeShape(shape)}, but the property \`${text}\` is ${describeShape(own)}`, value);
      return undefined;
    }
    if (isComponent(target)) {
      // An unknown kind is reported where it is written.
      if (target.kind?.error && (this.types.items(shape) ?? shape).kinds.length > 0) return undefined;
      const kind = target.kind?.$refText ?? '';
      if (this.isOf(target, shape.kinds)) return context.id(path);
      const items = this.types.items(shape);
      if (items && this.isOf(target, items.kinds)) {
        report?.error('wrong-type', `Expected a list, found a single name`, value, notationFix(value, `[${value.$cstNode?.text ?? text}]`));
      } else if (shape.kinds.length > 0) {
        const fitting = report ? context.ids(shape.kinds) : [];
        const fixes = fitting.slice(0, MAX_ALTERNATIVES).map((id) => replacementFix(value, id));
        report?.error('wrong-kind', `Expected ${describeShape(shape)}, but \`${text}\` is ${withArticle(kind)}`, value, ...fixes);
      } else if (report) {
        const advice = adviseValue(value, shape, this.kinds);
        report.error('wrong-type', `Expected ${describeShape(shape)}, found the ${kind} \`${text}\`${advice.text}`, value, ...advice.fixes);
      }
      return undefined;
    }
    if (target) {
      report?.error('wrong-type', `Expected ${describeShape(shape)}, found \`${value.$cstNode?.text ?? text}\``, value);
      return undefined;
    }
    // The members of an unknown component are not reported: the component itself is.
    if (!path.receiver) this.reportUnknown(value, text, shape, context);
    return undefined;
  }

  private reportUnknown(value: NameValue, text: string, shape: Shape, { report, ids, constants }: EvaluationContext): void {
    const call = shape.calls.get(text);
    if (call) {
      report?.error('missing-argument', `\`${text}\` needs its arguments: ${signature(call)}`, value);
      return;
    }
    const kinds = [...shape.kinds, ...(this.types.items(shape)?.kinds ?? [])];
    if (FLAG_WORDS.get(text.toLowerCase()) === 'on' && shape.records.length > 0 && !shape.flag) {
      const defaults = defaultRecord(shape)?.text ?? '';
      report?.error(
        'not-an-option',
        `Expected ${describeShape(shape)}, found \`${text}\``,
        value,
        ...(defaults === '' ? [] : [replacementFix(value, defaults)]),
      );
      return;
    }
    const options = [
      ...shape.members.keys(),
      ...shape.calls.keys(),
      ...(shape.flag ? ['on', 'off'] : []),
      ...ids(kinds),
      ...(kinds.length > 0 ? [] : constants.names()),
    ];
    const advice = adviseValue(value, shape, this.kinds, nearestWord(text, options, this.kinds.vocabulary));
    if (kinds.length > 0 && shape.members.size === 0)
      report?.error('unknown-name', `Unknown name \`${text}\`${advice.text}`, value, ...advice.fixes);
    else report?.error('not-an-option', `Expected ${describeShape(shape)}, found \`${text}\`${advice.text}`, value, ...advice.fixes);
  }

  private evaluateConstant(value: NameValue, constant: Constant, shape: Shape, context: EvaluationContext): Plain | undefined {
    const known = context.constants.valueOf(constant);
    if (!known) return undefined;
    if (known.amount) return evaluateCalculated(value, shape, context, this.types);
    const { written, data } = known;
    if (written.$type === 'Text' && !shape.isText && listsQuantities(this.types.items(shape)))
      return this.evaluateFile(written, shape, context);
    const call = written.$type === 'Call' ? written.function : undefined;
    const fits = call
      ? shape.calls.get(call.$refText) === call.ref
      : this.evaluate(written, shape, { ...context, report: null }) !== undefined;
    if (fits) return data;
    context.report?.error('wrong-type', `Expected ${describeShape(shape)}, but ${quote(value)} is ${describeConstant(known)}`, value);
    return undefined;
  }

  private evaluateCalculation(value: Calculation, shape: Shape, context: EvaluationContext): Plain | undefined {
    if (shape.kinds.length > 0 && isLoad(value)) {
      const first = sourceOfLoad(value);
      const source = first && this.evaluate(first, shape, context);
      return source === undefined || this.loadFactor(value, context) === undefined ? undefined : source;
    }
    if (value.operators.join('') === '+' && this.sumFields(shape)) return this.evaluateSum(value, shape, context);
    if (shape.quantities.length + shape.per.length > 0) return evaluateCalculated(value, shape, context, this.types);
    const advice = shape.kinds.length > 0 && value.operators[0] === '*' ? '; only the load of a scenario can be multiplied' : '';
    context.report?.error('wrong-type', `Expected ${describeShape(shape)}, found ${describeValue(value)}${advice}`, value);
    return undefined;
  }

  /** The factor in `load: shoppers * 2`. */
  loadFactor(value: Calculation, context: EvaluationContext): number | undefined {
    const { operands, operators } = value;
    if (operators.some((each) => each === '+' || each === '-')) {
      context.report?.error('wrong-type', `A load is a source times a factor such as \`2\` or \`(1 + 20%)\`, found ${quote(value)}`, value);
      return undefined;
    }
    const source = sourceOfLoad(value);
    const [factor, third] = operands.filter((each) => each !== source);
    const expected = 'a factor such as `2`';
    if (factor && !third && operators[0] === '*') return this.quantity(factor, LOAD_FACTORS, expected, context);
    const amount = new Arithmetic(this.types, context).calculation(value, source);
    return amount && fitAmount(value, amount, LOAD_FACTORS, expected, context.report);
  }

  /** The two fields of a record that can be written as a sum. Null for any other shape. */
  private sumFields(shape: Shape): readonly FieldType[] | null {
    const declared = shape.records.map(fieldsOf).find((each) => each.length === 2);
    return declared?.every(({ type }) => type && this.types.of(type).quantities.length > 0) === true ? declared : null;
  }

  /** A sum such as `6+3`. */
  private evaluateSum(value: Calculation, shape: Shape, context: EvaluationContext): Plain | undefined {
    const result = table<Plain>();
    for (const [index, field] of (this.sumFields(shape) ?? []).entries()) {
      const part = value.operands[index];
      const data = part && field.type && this.evaluate(part, this.types.of(field.type), context);
      if (data === undefined || field.name === undefined) return undefined;
      result[field.name] = data;
    }
    return result;
  }

  /** Reads the values of a file, for a list of quantities. */
  private evaluateFile(value: Text, shape: Shape, { report }: EvaluationContext): Plain | undefined {
    const dimension = this.types.items(shape)?.quantities[0]?.dimension;
    if (value.text === undefined || dimension === undefined) return undefined;
    const read = this.files.valuesOf(value, value.text, dimension);
    if ('values' in read) return read.values;
    const { code, message, suggestion } = read;
    if (suggestion === undefined) report?.error(code, message, value);
    else report?.error(code, message + didYouMean(suggestion), value, replacementFix(value, JSON.stringify(suggestion)));
    return undefined;
  }

  private isOf(component: Component, kinds: readonly KindDeclaration[]): boolean {
    const kind = component.kind?.ref;
    return kind !== undefined && isAssignable(kind, kinds, this.kinds);
  }

  private listsComponents(shape: Shape): boolean {
    return (this.types.items(shape)?.kinds.length ?? 0) > 0;
  }
}

function fields(...entries: readonly (readonly [string, Plain])[]): Fields {
  const result = table<Plain>();
  for (const [name, value] of entries) result[name] = value;
  return result;
}

function listsQuantities(items: Shape | null): boolean {
  return (items?.quantities.length ?? 0) > 0;
}

function evaluateTimeOfDay(literal: string | undefined, value: Value, report: Report | null): number | undefined {
  const [hours = NaN, minutes = NaN] = (literal ?? '').split(':').map(Number);
  if (hours < 24) return hours * 3600 + minutes * 60;
  report?.error('out-of-range', `\`${literal ?? ''}\` is not a time of day: the latest is \`23:59\``, value);
  return undefined;
}
