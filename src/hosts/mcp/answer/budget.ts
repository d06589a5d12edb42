import { DEFAULT_TOKENS } from '../schemas.js';

/** Characters of an answer per token. Answers about the examples have more than 3 with the tokenisers of OpenAI; this leaves a margin. */
const CHARACTERS_PER_TOKEN = 2.6;

/** Characters that the counts of omitted items take at most. */
const RESERVED = 130;

/** A list of an answer, the most important item first. */
export interface Section<Row> {
  readonly count: number;
  /** Makes an item. It is called only for items that may fit. */
  readonly row: (index: number) => Row;
  /** Share of the space, relative to the other lists. */
  readonly weight: number;
}

export function section<Item, Row>(weight: number, items: readonly Item[], row: (item: Item) => Row): Section<Row> {
  return { weight, count: items.length, row: (index) => row(items[index] as Item) };
}

export function rows<Row>(weight: number, items: readonly Row[]): Section<Row> {
  return section(weight, items, (item) => item);
}

export function maxCharacters(tokens = DEFAULT_TOKENS): number {
  return Math.floor(tokens * CHARACTERS_PER_TOKEN);
}

type Lists<Sections> = { [Name in keyof Sections]: NonNullable<Sections[Name]> extends Section<infer Row> ? Row[] : never };

/** Fills the lists of an answer until it has its maximum size. The next item goes to the list that has used the least of its share. */
export function fitted<Fixed extends object, Sections extends Record<string, Section<unknown>>>(
  fixed: Fixed,
  sections: Sections,
  tokens: number | undefined,
): Fixed & Lists<Sections> & { omitted?: Record<string, number> } {
  const lists = Object.entries(sections).map(([name, each]) => ({ name, ...each, items: [] as unknown[], used: 0 }));
  const filled = (): Lists<Sections> => Object.fromEntries(lists.map(({ name, items }) => [name, items])) as Lists<Sections>;
  let room = maxCharacters(tokens) - RESERVED - JSON.stringify({ ...fixed, ...filled() }).length;
  const open = new Set(lists.filter(({ count }) => count > 0));
  while (open.size > 0) {
    const list = [...open].reduce((least, each) => (each.used / each.weight < least.used / least.weight ? each : least));
    const item = list.row(list.items.length);
    const size = JSON.stringify(item).length + 1;
    if (size <= room) {
      list.items.push(item);
      list.used += size;
      room -= size;
    } else open.delete(list);
    if (list.items.length === list.count) open.delete(list);
  }
  const omitted = lists
    .filter(({ items, count }) => items.length < count)
    .map(({ name, items, count }) => [name, count - items.length] as const);
  return { ...fixed, ...filled(), ...(omitted.length > 0 && { omitted: Object.fromEntries(omitted) }) };
}
