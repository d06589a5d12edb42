import { oneLine } from '../../src/base/index.js';
import { FITTED_NAMES, type Fields, type Fitted, type FittedFactors } from '../../src/model/index.js';

/** Reads the property `fitted`. */
export function fittedOf(record: Fields): Fitted {
  const { source, load, utilisation, operations = {} } = record;
  const byOperation = Object.entries(operations as Fields).flatMap(([operation, own]) =>
    factorsIn(own as Fields).map((each) => ({ ...each, operation })),
  );
  return {
    source: typeof source === 'string' ? oneLine(source) : '',
    ...(typeof load === 'number' && { load }),
    ...(typeof utilisation === 'number' && { utilisation }),
    values: [...factorsIn(record), ...byOperation],
  };
}

function factorsIn(record: Fields): FittedFactors[] {
  return FITTED_NAMES.flatMap((name) => {
    const written = record[name];
    return typeof written === 'object' ? [{ name, factors: Object.entries(written as Record<string, number>) }] : [];
  });
}
