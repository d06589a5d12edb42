import { oneLine } from '../../base/index.js';
import { formatQuantity, isKind, parseQuantity, property, type Architecture, type Constant } from '../../model/index.js';
import { kindDeclarationOf } from '../../catalogue/contracts/metrics/units.js';
import { countRange } from '../../catalogue/contracts/sizing.js';
import { expressionOf } from '../optimize/search/expressions.js';
import { nameOf, sizeOf, variablesOf, type Variable } from '../edits/variables.js';
import { FACTORS, type Controls } from './values.js';

/** The sizes with a stepper. A size that comes from a constant follows the slider of that constant. */
export function steppedSizes(architecture: Architecture): readonly Variable[] {
  return variablesOf(architecture, null)
    .filter((variable) => expressionOf(variable) === null)
    .map((variable) => widened(variable, architecture));
}

/** Multiples of a written amount, such as a capacity, that are offered below it. */
const SMALLER: readonly number[] = [0.125, 0.25, 0.5];

/** The search for the cheapest design leaves out sizes that are unsafe or only cost more. A what-if may try them. */
function widened(variable: Variable, architecture: Architecture): Variable {
  const { text: written } = sizeOf(variable, variable.written);
  const [name = '', field] = variable.name.split('.');
  const valueOf = (text: string): number => {
    const quantity = parseQuantity(text);
    return 'error' in quantity ? NaN : quantity.value;
  };
  if (Number.isNaN(valueOf(written))) return variable;
  const { properties = [] } = kindDeclarationOf(architecture, variable.statement) ?? {};
  const { type = '' } = properties.find((each) => each.name === (variable.parameter ?? name)) ?? {};
  const [, least = 1, most = Infinity] = /^integer (\d+)\.\.(\d+)?$/.exec(type) ?? [];
  const texts = /^\d+$/.test(written)
    ? countRange({
        name,
        written: Number(written),
        least: Number(least),
        most: Math.min(Number(most), Math.max(32, 10 * Number(written))),
        floor: '',
      }).sizes.map(({ text }) => text)
    : SMALLER.map((factor) => scaled(written, factor, false));
  const known = new Set(variable.sizes.map(({ text }) => valueOf(text)));
  const added = texts
    .filter((text) => !known.has(valueOf(text)))
    .map((text) => ({ text, settings: [{ property: name, ...(field !== undefined && { field }), value: valueOf(text), text }] }));
  const sizes = [...variable.sizes, ...added].sort((a, b) => valueOf(a.text) - valueOf(b.text));
  return { ...variable, sizes, written: sizes.findIndex(({ text }) => text === written) };
}

export function controlsOf({ components, constants = [] }: Architecture, sizes: readonly Variable[]): Controls {
  return {
    hasLoad: components.some((component) => isKind(component, 'users')),
    constants: constants.map((constant) => ({ name: constant.name, written: oneLine(constant.text), stops: stopsOf(constant) })),
    sizes: sizes.map((variable) => ({
      id: variable.id,
      name: nameOf(variable),
      title: variable.statement.title ?? variable.statement.id,
      components: variable.components,
      written: sizeOf(variable, variable.written).text,
      stops: variable.sizes.map(({ text }) => text),
    })),
    zones: components.flatMap((each) => (isKind(each, 'region') ? [[each.id, Number(property(each, 'zones'))] as const] : [])),
  };
}

/** A number with its unit: `$0.09 per GB`, `12k/s`. A time of day is none. */
const LITERAL = /^(\$?)(\d+(?:\.\d+)?)([a-z%]*(?:\/[a-z]+)?(?: per \w+)*)$/i;

/** The number of a plain value with a scale, such as 12,000 for `12k`. */
const SCALES: Readonly<Record<string, number>> = { '': 1, k: 1e3, M: 1e6, G: 1e9 };

/**
 * Multiplies a value in its text. A literal keeps its unit, and a calculation gets a factor, so that it still follows its constants.
 * `isWhole` rounds the result.
 */
export function scaled(text: string, factor: number, isWhole: boolean): string {
  if (factor === 1) return text;
  const [, before, figures, unit = ''] = LITERAL.exec(text) ?? [];
  if (figures === undefined) {
    const product = `${/^\w+$/.test(text) ? text : `(${text})`} * ${factor}`;
    return isWhole ? `ceil(${product})` : product;
  }
  const scale = SCALES[unit] ?? 1;
  const number = Number(figures) * factor;
  return `${before ?? ''}${plain(isWhole ? Math.max(1, Math.round(number * scale)) / scale : number)}${unit}`;
}

function plain(number: number): string {
  return number.toLocaleString('en-US', { useGrouping: false, maximumSignificantDigits: 12 });
}

/** Percentages from this one on are availabilities or hit ratios: the slider scales their distance from 100 %. */
const NEAR_ALL = 0.9;

function stopsOf({ text: written, value, dimension, calculated }: Constant): readonly string[] {
  const text = oneLine(written);
  const isLiteral = LITERAL.test(text);
  if (typeof value !== 'number' || value <= 0 || (!isLiteral && !calculated)) return [];
  const isShare = dimension === 'percent' && value <= 1;
  if (isShare && isLiteral && value >= NEAR_ALL && value < 1)
    return FACTORS.map((factor) => (factor === 1 ? text : `${plain(Number((100 - 100 * (1 - value) * factor).toFixed(9)))}%`)).reverse();
  const isWhole = dimension === 'number' && Number.isInteger(value) && !text.includes(' per ');
  const stops = FACTORS.filter((factor) => !isShare || factor * value <= 1).map((factor) => scaled(text, factor, isWhole));
  // `2.0` and `2` are one position.
  const same = isLiteral ? scaled(text, 1 + Number.EPSILON, isWhole) : text;
  return [...new Set(stops.map((stop) => (stop === same ? text : stop)))];
}

/** A factor of the load: `1.5x`. */
export function loadText(factor: number): string {
  return formatQuantity(factor, 'factor');
}
