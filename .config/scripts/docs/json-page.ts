// The fields of the JSON of each verb, as tables.
import { TypeFlags, type Type } from 'typescript/sync';
import { isObject, JsonTypes, membersOf, symbolOf, type Field } from './json-types.js';

const OPENING = `# JSON output

These are the fields that each verb prints with \`--format json\`. [Compatibility](../reference/upgrade.md#compatibility) says what later versions keep.

- Numbers have base units: seconds, requests per second, bytes, ratios from 0 to 1, and US dollars per month.
- A \`line\` beside a \`file\` counts from 1.
- A field with \`?\` can be absent. \`a[].b\` is the field \`b\` of each item of the list \`a\`.
- A map is an object whose keys are names, such as those of components or metrics.
- An object with several cases names its case in a field such as \`type\`. "For \`x\`" marks the fields of that case.
- A type is described once, below the first verb that prints it. A row with \`…\` adds the fields of another type.
`;

/** An object that has so many fields of an earlier type links to it. */
const MIN_SHARED = 5;

export function jsonPage(): string {
  const note =
    '<!-- Written by `npm run docs` from src/hosts/cli/output/json-formats.ts and the types of its fields. Change those, not this file. -->\n';
  return [note, OPENING, ...new Sections().all()].join('\n');
}

class Sections {
  private readonly types = new JsonTypes();
  /** The headings of the types that have a section. */
  private readonly headings = new Map<Type, string>();
  /** The types that the current verb is the first to print. */
  private pending: Type[] = [];
  /** The finished sections of plain objects. */
  private readonly printed: { readonly type: Type; readonly fields: readonly Field[] }[] = [];
  private heading = '';

  all(): string[] {
    return this.types.verbs.flatMap((verb) => {
      const [type, doc] = [this.types.checker.getTypeOfSymbol(verb), this.types.docOf(verb)];
      if (type.isUnionType()) return [`## ${verb.name}\n`, `${doc} See ${this.typeText(type.getTypes(), '', [])}.\n`];
      // The section of a verb also describes the last type of its intersection.
      for (const each of [type, ...(type.isIntersectionType() ? type.getTypes().slice(-1) : [])]) this.headings.set(each, verb.name);
      this.pending = [];
      const lines = this.section('##', doc, type);
      // The loop also visits the types that its sections add.
      for (const each of this.pending) lines.push(...this.section('###', this.types.docOf(symbolOf(each)), each));
      return lines;
    });
  }

  private section(level: string, doc: string, type: Type): string[] {
    this.heading = this.headings.get(type) ?? '';
    const fields = this.types.fieldsOf(membersOf(type));
    const table = ['| Field | Type | Meaning |', '| --- | --- | --- |', ...this.rows(fields, '')];
    if (!type.isUnionType()) this.printed.push({ type, fields });
    return [`${level} ${this.heading}`, doc, table.join('\n')].filter((text) => text !== '').map((text) => `${text}\n`);
  }

  /** Neighbours with the same type and meaning share a row. */
  private rows(fields: readonly Field[], prefix: string): string[] {
    const rows: { names: string[]; type: string; doc: string; nested: string[] }[] = [];
    const base = this.baseOf(fields);
    for (const { name, types, isOptional, doc } of fields.filter((field) => !base?.shared.includes(field))) {
      const nested: string[] = [];
      const type = this.typeText(types, prefix + name, nested);
      const label = `\`${prefix}${name}${isOptional ? '?' : ''}\``;
      const last = rows.at(-1);
      if (last?.type === type && last.doc === doc && last.nested.length + nested.length === 0) last.names.push(label);
      else rows.push({ names: [label], type, doc, nested });
    }
    if (base) {
      const doc = `All its fields${base.missing.map(({ name }) => ` except \`${name}\``).join('')}.`;
      rows.push({ names: [`\`${prefix}…\``], type: this.linkTo(base.type), doc, nested: [] });
    }
    return rows.flatMap(({ names, type, doc, nested }) => [`| ${names.join(', ')} | ${type} | ${doc.replaceAll('|', '\\|')} |`, ...nested]);
  }

  /** The largest finished type of which an object has all fields, or all but one. */
  private baseOf(fields: readonly Field[]): { type: Type; shared: Field[]; missing: Field[] } | undefined {
    const isIn = (all: readonly Field[], { declaration, isOptional }: Field): boolean =>
      declaration !== undefined && all.some((each) => each.declaration === declaration && each.isOptional === isOptional);
    return this.printed
      .map(({ type, fields: own }) => ({
        type,
        shared: fields.filter((field) => isIn(own, field)),
        missing: own.filter((field) => !isIn(fields, field)),
      }))
      .filter(({ shared, missing }) => shared.length >= MIN_SHARED && missing.length <= 1)
      .sort((a, b) => b.shared.length - a.shared.length || a.missing.length - b.missing.length)[0];
  }

  /** Describes the union of `types`. The fields of its objects without a name become rows of `nested`. */
  private typeText(types: readonly Type[], path: string, nested: string[]): string {
    const { checker, unions } = this.types;
    if (path.length > 200) throw new Error(`${this.heading} has a recursive type without a name: ${path}`);
    const words = new Set<string>();
    const [items, values, unnamed]: [Type[], Type[], Type[]] = [[], [], []];
    const union = unions.find((each) => each.getTypes().every((member) => types.includes(member)));
    if (union) words.add(this.linkTo(union));
    for (const type of types.filter((each) => !union?.getTypes().includes(each) && !(each.flags & TypeFlags.Undefined))) {
      if (type.flags & TypeFlags.Any) throw new Error(`The type of ${path} in ${this.heading} needs the import of a value`);
      if (type.flags & TypeFlags.Unknown) words.add('any');
      else if (type.isStringLiteralType()) words.add(`\`${type.value}\``);
      else if (!isObject(type)) words.add(type.flags & TypeFlags.StringLike ? 'string' : checker.typeToString(type));
      else if (checker.isArrayLikeType(type)) items.push(...membersOf(type.getNumberIndexType()));
      else if (type.getStringIndexType()) values.push(...membersOf(type.getStringIndexType()));
      else if (this.headings.has(type) || symbolOf(type)) words.add(this.linkTo(type));
      else unnamed.push(type);
    }
    const inner = (members: readonly Type[], step: string): string => {
      const text = this.typeText([...new Set(members)], path + step, nested);
      return / or [^)]*$/.test(text) ? `(${text})` : text;
    };
    if (items.length > 0) words.add(`${types.some((type) => checker.isTupleType(type)) ? 'pair' : 'list'} of ${inner(items, '[]')}`);
    if (values.length > 0) words.add(`map of ${inner(values, '.*')}`);
    if (unnamed.length > 0) {
      words.add('object');
      nested.push(...this.rows(this.types.fieldsOf(unnamed), `${path}.`));
    }
    if (words.has('true') && words.delete('false') && words.delete('true')) words.add('boolean');
    const sorted = [...words].sort((a, b) => Number(a === 'null') - Number(b === 'null') || (a < b ? -1 : 1));
    const last = sorted.pop() ?? '';
    return sorted.length === 0 ? last : `${sorted.join(', ')}${items.length + values.length > 0 ? ',' : ''} or ${last}`;
  }

  /** The first link to a type gives it a section. A second type with the same name also gets that of the section with the link. */
  private linkTo(type: Type): string {
    let heading = this.headings.get(type);
    if (heading === undefined) {
      // The manual has one word for a fix.
      const name = (symbolOf(type)?.name ?? '').replace(/^Public|Json$/, '');
      const taken = [...this.types.verbs.map((verb) => verb.name), ...this.headings.values()].map((each) => each.toLowerCase());
      heading = taken.includes(name.toLowerCase()) ? `${name} of ${this.heading.split(' ')[0]}` : name;
      if (taken.includes(heading.toLowerCase())) throw new Error(`${this.heading} has too many types with the name ${name}`);
      this.headings.set(type, heading);
      this.pending.push(type);
    }
    return `[${heading}](#${heading.toLowerCase().replaceAll(' ', '-')})`;
  }
}
