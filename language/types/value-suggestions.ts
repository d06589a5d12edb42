import { parseQuantity, type Dimension, type Fix } from '../../src/model/index.js';
import type { Calculation, Entry, Value } from '../generated/ast.js';
import type { Kinds } from '../references/kinds.js';
import { adviseDeadLetterSwitch } from '../validation/dead-letter-switch.js';
import { replacementFix, type Advice } from '../validation/report.js';
import { productsIn } from '../vocabulary/kinds.js';
import { guessName } from '../vocabulary/names.js';
import { convertValue } from '../vocabulary/values.js';
import { ANY_KIND, notModelledText, type Vocabulary } from '../vocabulary/vocabulary.js';
import { splitUnit, wordsOf } from '../vocabulary/words.js';
import { oneOf, withArticle } from './describe.js';
import type { Shape } from './shape.js';
import { adviseTagList } from './tag-values.js';
import type { EvaluationContext } from './evaluation-context.js';
import { SAME, sameIf, type Suggestion } from '../vocabulary/likeness.js';
import { adviceFor, notationFix } from '../validation/exact-fixes.js';

/** Other spellings of `on` and `off`. */
export const FLAG_WORDS: ReadonlyMap<string, string> = new Map([
  ['true', 'on'],
  ['yes', 'on'],
  ['enabled', 'on'],
  ['false', 'off'],
  ['no', 'off'],
  ['disabled', 'off'],
]);

/** Units of rates that are written as words: `5 per second`. */
const RATE_WORDS: ReadonlyMap<string, string> = new Map([
  ['s', '/s'],
  ['sec', '/s'],
  ['second', '/s'],
  ['min', '/min'],
  ['minute', '/min'],
  ['h', '/h'],
  ['hour', '/h'],
  ['d', '/d'],
  ['day', '/d'],
]);

/** True for the load of a scenario. Only there can a component be multiplied. */
export function isLoad({ $container: property }: Value): boolean {
  const owner = property.$type === 'Property' ? property.$container : undefined;
  return (owner?.$type === 'Override' ? owner.target?.target?.ref : owner)?.$type === 'Scenario';
}

/** The component that a load multiplies: `shoppers` in `shoppers * 2` and in `2 * shoppers`. Without one, the first operand. */
export function sourceOfLoad({ operands, operators }: Calculation): Value | undefined {
  const isSource = (operand: Value, index: number): boolean =>
    operand.$type === 'NameValue' && operand.path?.target?.ref?.$type === 'Component' && operators[index - 1] !== '/';
  return operands.find(isSource) ?? operands[0];
}

/** Fixes for a value of the wrong type: the item instead of the list, a word without quotes, `on` instead of 1. */
export function suggestValues(value: Value, shape: Shape, { ids }: EvaluationContext): Fix[] {
  const as = (title: string, text: string) => [notationFix(value, text, title)];
  const isOf = (dimension: Dimension): boolean => shape.quantities.some((each) => each.dimension === dimension);
  if (value.$type === 'Per' && value.amount?.$type === 'Quantity' && isOf('rate')) {
    const unit = RATE_WORDS.get(value.unit ?? '');
    return unit === undefined ? [] : [notationFix(value, `${value.amount.literal ?? ''}${unit}`)];
  }
  if (value.$type === 'List' && value.items.length === 1 && shape.lists.length + shape.maps.length === 0) {
    const text = value.items[0]?.$cstNode?.text;
    return text === undefined ? [] : as('Remove the brackets', text);
  }
  if (value.$type === 'Text' && value.text !== undefined) {
    const read = parseQuantity(value.text);
    const isFigure = !('error' in read) && shape.quantities.some(({ dimension }) => dimension === read.dimension);
    const isWord =
      shape.members.has(value.text) ||
      (shape.flag && /^(?:on|off)$/.test(value.text)) ||
      (shape.kinds.length > 0 && ids(shape.kinds).includes(value.text));
    return isFigure || isWord ? as('Remove the quotes', value.text) : [];
  }
  const literal = value.$type === 'Quantity' ? value.literal : undefined;
  if (literal?.startsWith('$') && !literal.includes('/') && shape.per.length > 0)
    return shape.per.flatMap(({ dimension, per }) => (dimension === 'money' ? replacementFix(value, `${literal} per ${per}`) : []));
  if (literal !== undefined && shape.timeOfDay) {
    const [, hour = '', half = ''] = /^(\d{1,2})(am|pm)$/i.exec(literal) ?? [];
    const hours = (Number(hour) % 12) + (half.toLowerCase() === 'pm' ? 12 : 0);
    return hour === '' ? [] : [notationFix(value, `${String(hours).padStart(2, '0')}:00`)];
  }
  // `load: 2x` needs the source whose load is doubled.
  if (literal !== undefined && isLoad(value)) {
    const sources = ids(shape.kinds);
    const factor = literal.replace(/x$/, '');
    return sources.slice(0, 3).map((id) => notationFix(value, `${id} * ${factor}`));
  }
  return shape.flag && (literal === '1' || literal === '0') ? [notationFix(value, literal === '1' ? 'on' : 'off')] : [];
}

/** Says what to write instead of a value of another tool. `similar` is a word of the shape with nearly the same spelling. */
export function adviseValue(value: Value, shape: Shape, kinds: Kinds, similar?: Suggestion): Advice {
  const ofTags = adviseTagList(value, shape);
  if (ofTags) return ofTags;
  const { $container: holder } = value;
  const switched = holder.$type === 'Property' && adviseDeadLetterSwitch(holder, holder.declaration?.$refText ?? '', kinds);
  if (switched) return switched;
  const { vocabulary } = kinds;
  const written = value.$cstNode?.text ?? '';
  const converted = convertValue(value, shape, vocabulary);
  const guess = converted?.text === written ? undefined : converted;
  const property = value.$container.$type === 'Property' ? (value.$container.declaration?.$refText ?? '') : '';
  // A misspelt `kafka_streams` contains the name of another product.
  const isMisspelt = written.includes('_') && similar?.text.startsWith(written.slice(0, written.indexOf('_') + 1)) === true;
  const [product] = property === 'engine' && guess === undefined && !isMisspelt ? productsIn(written, vocabulary) : [];
  const owner = value.$container.$container;
  if (product && owner.$type === 'Component' && owner.kind?.$refText !== product.kind)
    return { text: `; it is ${withArticle(product.kind)}`, fixes: [] };
  const suggestion = similar?.likeness.is === 'same' && similar.text === guess?.text ? similar : (guess ?? similar);
  const lineage = owner.$type === 'Component' && owner.kind?.ref ? kinds.of(owner.kind.ref).standardKinds : [];
  const notes = suggestion === undefined ? vocabulary.find(wordsOf(property), 'value-note') : [];
  const note = notes.find(({ kind }) => lineage.includes(kind)) ?? notes.find(({ kind }) => kind === ANY_KIND);
  if (note) return { text: `; ${note.target}`, fixes: [] };
  const shares = suggestion === undefined ? adviseShares(value, shape) : undefined;
  return shares ?? adviceFor(value, suggestion);
}

/** Advice for one word in the place of shares by word: `from: europe`. */
function adviseShares(value: Value, { maps: [map] }: Shape): Advice | undefined {
  if (map?.value?.$cstNode?.text !== 'percent' || map.key.members.size === 0) return undefined;
  const words = [...map.key.members.keys()];
  const written = (value.$cstNode?.text ?? '').replaceAll('"', '').toLowerCase();
  const [word, other] = words.filter((each) => each.startsWith(written));
  const text = `{ ${word ?? words[0] ?? ''}: 100% }`;
  if (word !== undefined && other === undefined) return adviceFor(value, { text, likeness: sameIf(word === written) });
  return { text: `; write shares such as \`${text}\`, for ${words.map((each) => `\`${each}\``).join(', ')}`, fixes: [] };
}

/** The field that an unknown one stands for. The fix moves a unit from the name to the value: `interval_ms: 500`. */
export function adviseField(entry: Entry, names: readonly string[], vocabulary: Vocabulary): Advice {
  const name = entry.key?.$refText ?? '';
  const { words, unit } = splitUnit(wordsOf(name)) ?? { words: wordsOf(name), unit: undefined };
  const owner = entry.$container.$container;
  const [absent] = owner.$type === 'Property' ? vocabulary.find([...wordsOf(owner.declaration?.$refText ?? ''), ...words], 'absent') : [];
  if (absent) return { text: `; ${notModelledText(absent.target)}`, fixes: [] };
  const field = guessName(name, names, 'field', vocabulary);
  const number = entry.value?.$cstNode?.text ?? '';
  const { text, fixes } =
    field && unit !== undefined && /^[\d.]+$/.test(number)
      ? adviceFor(entry, { text: `${field.text}: ${number}${unit}`, likeness: field.text === words.join('_') ? SAME : field.likeness })
      : adviceFor({ node: entry, property: 'key' }, field);
  return { text: `; expected ${oneOf(names)}${text}`, fixes };
}
