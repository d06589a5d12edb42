/**
 * Converts a name from the design into one for code, paths and AWS resources. The result has only `a-z`, `0-9` and `_`, starts with a letter and does
 * not end with an underscore, so that it needs no escaping.
 */
export function slug(name: string): string {
  const plain = name
    .normalize('NFKD')
    .replace(/([a-z0-9])([A-Z])/g, '$1_$2')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '_')
    .replace(/^_|_$/g, '');
  if (plain === '') return 'x';
  return /^[a-z]/.test(plain) ? plain : `x_${plain}`;
}

/** Truncates a name to `length` characters. A truncated name ends with four characters of its hash, so that two long names stay different. */
export function shorten(name: string, length: number): string {
  if (name.length <= length) return name;
  const suffix = hash(name).slice(0, 4);
  return `${name.slice(0, length - 5).replace(/[_-]+$/, '')}${name.includes('-') ? '-' : '_'}${suffix}`;
}

/** FNV-1a with 32 bits, as seven characters. It distinguishes names and is not cryptographic. */
export function hash(text: string): string {
  let state = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) state = Math.imul(state ^ text.charCodeAt(i), 0x01000193);
  return (state >>> 0).toString(36).padStart(7, '0');
}

/** Length limit of an environment name. Resource names leave room for it. */
export const ENVIRONMENT_LENGTH = 8;

/** Maximum length of a key. AWS resources with a lower limit truncate it further. */
export const MAX_KEY_LENGTH = 40;

/**
 * Names that the exporters use themselves, and names that are invalid in code or as a folder, such as the device names of Windows. A component with
 * such a name gets a number.
 */
export const RESERVED: ReadonlySet<string> = new Set(
  (
    'main data logs flow_logs public private isolated services firewall tasks default app bin lib test network edge compute security constructs ' +
    'con prn aux nul com0 com1 com2 com3 com4 com5 com6 com7 com8 com9 lpt0 lpt1 lpt2 lpt3 lpt4 lpt5 lpt6 lpt7 lpt8 lpt9 ' +
    'constructor prototype proto'
  ).split(' '),
);

/** Creates unique keys. They stay unique without underscores, as in class names (`a_1` and `a1`). */
export class Keys {
  private readonly used = new Set([...RESERVED].map(withoutUnderscores));

  /** Reserves a key; returns false if it is already in use. */
  reserve(key: string): boolean {
    if (this.used.has(withoutUnderscores(key))) return false;
    this.used.add(withoutUnderscores(key));
    return true;
  }

  take(name: string): string {
    const wanted = shorten(slug(name), MAX_KEY_LENGTH);
    let key = wanted;
    for (let i = 2; this.used.has(withoutUnderscores(key)); i++) key = `${wanted}_${i}`;
    this.used.add(withoutUnderscores(key));
    return key;
  }
}

function withoutUnderscores(key: string): string {
  return key.replaceAll('_', '');
}

/** `order_items` → `order-items`. */
export function kebab(key: string): string {
  return key.replaceAll('_', '-');
}

/** Length limits of the project prefix and its short form. The name of a load balancer has 32 characters, for prefix, environment and component. */
export const PROJECT_LENGTH = { full: 24, short: 12 };

/** The file name of a URI or path, without characters that would break a line or leave a folder. */
export function fileName(uri: string): string {
  const last = uri.split(/[/\\]/).pop() ?? '';
  let plain = last;
  try {
    plain = decodeURIComponent(last);
  } catch {
    // The name contains a `%` that starts no escape.
  }
  const safe = plain.replace(/[^\p{L}\p{N} ._@()+-]+/gu, '_').slice(0, 100);
  return safe === '' ? 'design.arch' : safe;
}
