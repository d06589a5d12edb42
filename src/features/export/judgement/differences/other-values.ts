import { copyTable, mapTable, type Fields, type Value } from '../../../../model/index.js';

/** Factors that are large enough to leave the step of a size, or a limit of the target. */
const FACTORS = [3, 1 / 3, 40];

const ENCRYPTIONS = 'none | at_rest | in_transit | both';

/** Other values of a property of a declared type. */
export function otherValues(value: Value, type: string): Value[] {
  if (typeof value === 'boolean') return [!value];
  if (typeof value === 'string') {
    const words = (type === 'encryption' ? ENCRYPTIONS : type).split(' | ');
    return words.includes(value) ? words.filter((word) => word !== value && /^\w+$/.test(word)) : [`${value}x`];
  }
  return Array.isArray(value) ? [[]] : FACTORS.map((factor) => scaled(value, factor));
}

function scaled(value: Value, factor: number): Value {
  if (typeof value === 'number') return Number.isInteger(value) ? Math.max(1, Math.round(value * factor)) : value * factor;
  if (typeof value !== 'object' || Array.isArray(value)) return value;
  return copyTable(mapTable(value as Fields, (each) => each && scaled(each, factor)));
}
