import { marksIn } from '../aws/references.js';
import { at, entries, isFields, list, mapFields, text } from '../data.js';
import { parseYaml } from '../input/yaml.js';
import { checkLimit, LimitError, replaced } from '../limits.js';
import { withoutSecrets } from '../secrets/index.js';
import { ImportError } from '../system.js';

export const MARK = /(⟦[^⟦⟧]*⟧)/g;

/** An installation of a Helm chart. Its templates are not read. */
export interface Release {
  readonly name: string;
  readonly namespace: string;
  /** The name of the chart, without its repository. */
  readonly chart: string;
  /** The name or the address of the repository. It is only compared, never shown. */
  readonly repository: string;
  readonly values: unknown;
  /** The texts of `values` that come from secrets. */
  readonly secrets: ReadonlySet<string>;
  readonly path: string;
}

/** The last part of a path or an address, without a version. */
export function chartName(written: string): string {
  return (
    /([a-z][\w-]*?)(?:-v?\d+\.\d[\w.+-]*|\.tgz|:[\w.-]+)?\/?$/i.exec(
      withoutSecrets(written)
        .slice(-200)
        .replace(/^.*\/(?=.)/, ''),
    )?.[1] ?? ''
  );
}

/** Helm merges maps, and replaces all other values. */
export function merged(base: unknown, over: unknown): unknown {
  if (!isFields(base) || !isFields(over)) return over === undefined ? base : over;
  return { ...base, ...mapFields(over, (inner, key) => merged(at(base, key), inner)) };
}

/** The effect of `--set`, whose path is like `a.b[0].c\.d`. */
export function withValue(values: unknown, path: string, written: unknown): unknown {
  const keys = path.match(/\[\d{1,3}\]|(?:\\.|[^.[\\])+/g) ?? [];
  checkLimit('nesting', keys.length);
  const value = written === 'true' || written === 'false' ? written === 'true' : written;
  const put = (base: unknown, [key, ...rest]: readonly string[]): unknown => {
    if (key === undefined) return value;
    const name = key.replaceAll('\\', '');
    if (!key.startsWith('[')) return { ...Object.fromEntries(entries(base)), [name]: put(at(base, name), rest) };
    const [items, index] = [list(base), Number(key.slice(1, -1))];
    return Array.from({ length: Math.max(items.length, index + 1) }, (_, each) => (each === index ? put(items[each], rest) : items[each]));
  };
  return put(values, keys);
}

/** The switch of a feature or a subchart. Undefined when the values have none. */
export function switchOf(values: unknown): boolean | undefined {
  const written = ['enabled', 'deploy', 'install', 'create'].map((key) => text(values, key)).find((each) => /^(?:true|false)$/.test(each));
  return written === undefined ? undefined : written === 'true';
}

/** Null for an empty text, and undefined for an invalid one. A mark can have any character, so a number stands for it while it is parsed. */
export function parseValues(written: string): unknown {
  const marks = marksIn(written);
  const numbers = new Map(marks.map((mark, index) => [mark, `⟦${index}⟧`]));
  const restored = (value: unknown): unknown => {
    if (typeof value === 'string') return replaced(value, /⟦(\d+)⟧/g, (index) => marks[Number(index)] ?? '');
    return Array.isArray(value) ? value.map(restored) : isFields(value) ? mapFields(value, restored) : value;
  };
  // Helm evaluates templates in some values, and the parser refuses them.
  const plain = written.replace(MARK, (mark) => numbers.get(mark) ?? '').replace(/\{\{[^{}\n]*\}\}/g, '');
  try {
    return restored(parseYaml(plain, 'values')[0] ?? null);
  } catch (error) {
    if (error instanceof ImportError && !(error instanceof LimitError)) return undefined;
    throw error;
  }
}
