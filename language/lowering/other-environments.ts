import { listed } from '../../src/base/index.js';
import type { Finding } from '../../src/model/index.js';

/** The errors of one environment. The name is undefined for the base design. */
export interface EnvironmentErrors {
  readonly environment: string | undefined;
  readonly errors: readonly Finding[];
}

/** The errors that the shown design does not have, each once, with the names of its environments. */
export function errorsElsewhere(shown: readonly Finding[], others: readonly EnvironmentErrors[]): Finding[] {
  const known = new Set(shown.map(keyOf));
  const all = others.flatMap(({ environment, errors }) => errors.map((error) => ({ environment, error, key: keyOf(error) })));
  const unknown = all.filter(({ key }) => !known.has(key));
  return [...Map.groupBy(unknown, ({ key }) => key).values()].flatMap((same) => {
    const error = same[0]?.error;
    const names = same.map(({ environment }) => (environment === undefined ? 'the base design' : `\`${environment}\``));
    // A fix for one environment can be wrong for the others.
    return error
      ? { ...error, message: `In ${listed(names)}: ${error.message}`, fixes: error.fixes.map((fix) => ({ ...fix, interactive: true })) }
      : [];
  });
}

function keyOf({ code, message, source: { file, start } }: Finding): string {
  return `${code} ${file} ${start.line}:${start.character} ${message}`;
}
