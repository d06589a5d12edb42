// JSON loses typed arrays, infinities, NaN and the sign of zero. These values become strings that start with a mark.

const MARK = '\u0000';
const ARRAYS = { Uint32Array, Float64Array } as const;

/** Writes data as JSON from which `decode` restores every bit. */
export function encode(data: unknown): string {
  return JSON.stringify(data, (_, value: unknown) => {
    if (typeof value === 'string') return value.startsWith(MARK) ? `${MARK}text ${value}` : value;
    if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0) ? value : `${MARK}number ${numberText(value)}`;
    for (const [name, type] of Object.entries(ARRAYS))
      if (value instanceof type) return `${MARK}${name} ${Array.from(value, numberText).join()}`;
    if (ArrayBuffer.isView(value) || value instanceof Map || value instanceof Set)
      throw new Error(`A ${value.constructor.name} cannot be stored`);
    return value;
  });
}

function numberText(value: number): string {
  return Object.is(value, -0) ? '-0' : String(value);
}

export function decode(text: string): unknown {
  return JSON.parse(text, (_, value: unknown) => {
    if (typeof value !== 'string' || !value.startsWith(MARK)) return value;
    const [name, rest] = [value.slice(1, value.indexOf(' ')), value.slice(value.indexOf(' ') + 1)];
    if (name === 'number') return Number(rest);
    if (name !== 'Uint32Array' && name !== 'Float64Array') return rest;
    return new ARRAYS[name](rest === '' ? [] : rest.split(',').map(Number));
  });
}
