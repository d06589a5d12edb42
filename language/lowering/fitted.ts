import { FITTED_NAMES, oneLine, type Fields, type Fitted, type Value } from '../../src/model/index.js';

/** Reads the property `fitted`. */
export function fittedOf(record: Fields): Fitted {
  const { source, load, utilisation } = record;
  const values = FITTED_NAMES.flatMap((name): Fitted['values'] => {
    const written = record[name];
    if (typeof written !== 'object') return [];
    if (Array.isArray(written)) return [{ name, factors: factorsOf(written) }];
    return Object.entries(written as Fields).map(([operation, list]) => ({ name, operation, factors: factorsOf(list) }));
  });
  return {
    source: typeof source === 'string' ? oneLine(source) : '',
    ...(typeof load === 'number' && { load }),
    ...(typeof utilisation === 'number' && { utilisation }),
    values,
  };
}

function factorsOf(list: Value | undefined): number[] {
  return Array.isArray(list) ? list.map(Number) : [];
}
