import { taggedOffers, tagOffers } from './tags.js';
import type { LangiumDocument, MaybePromise } from 'langium';
import type { CompletionProvider } from 'langium/lsp';
import {
  CompletionItemKind,
  InsertTextFormat,
  type Command,
  type CompletionItem,
  type CompletionList,
  type Position,
  type Range,
  type CompletionParams,
  type InitializeParams,
} from 'vscode-languageserver';
import type { ArchLanguageServices } from '../all-services.js';
import type { FieldType } from '../../generated/ast.js';
import { entryFlows } from '../../references/composites.js';
import type { VisibleSymbols } from '../../references/visible-symbols.js';
import { BUILTIN_TYPES, fieldsOf, perWordsOf, type QuantityShape } from '../../types/shape.js';
import type { ArchDocument } from '../../workspace/imports.js';
import { FAULT_WORDS } from '../../vocabulary/keywords.js';
import { markOffers } from './assumptions.js';
import { changeableOffers, removalOffers } from './environments.js';
import { constantOffers } from './constants.js';
import { COMPARISON_OFFERS, ExpectationOffers } from './expectations.js';
import { faultOffers, indicesOf, targetOffers } from './faults.js';
import { callerBefore } from './flow-candidates.js';
import { importDetails, ImportOffers } from './imports.js';
import { keywordWords, MIN_TYPED, otherWordOffers } from './other-words.js';
import { asksForValue } from './proposals.js';
import { afterRelation, keyword, componentOffer, StatementOffers } from './statements.js';
import { isBeforeProperty, replacedRange, withGap } from './replaced-range.js';
import { plainText } from './snippet-text.js';
import { suppressionOffers } from './suppressions.js';
import { quantitiesOf, quantityOffer, ValueOffers, withUnits, type Offer } from './values.js';
import { CursorReader, withLaterKeys, type Cursor } from '../cursor.js';
import { effectiveOffers, withoutRepeats } from './effective-offers.js';
import { textOffers } from '../known-texts.js';
import { doc } from '../markdown.js';
import { anyQuantity, quantitiesAround } from '../quantity-suggestions.js';
import { Samples } from '../samples.js';
import { isArrow } from '../../parser/arrows.js';
import { isNumber, type PrecedingValue, type Site, type Slot } from './site.js';
import { SlotResolver } from '../slot-resolver.js';
import { endpointOffers, queryOperationOffers } from './endpoints.js';
import { originalsFor } from '../../references/standbys.js';
import { attributeOffers, referenceOffers } from './attributes.js';

/** Sites at which a space opens the list. At other sites, a list that opens by itself would disturb. */
const OPENED_BY_SPACE: ReadonlySet<Site['at']> = new Set([
  'value',
  'operand',
  'callee',
  'database',
  'omitted',
  'removed',
  'operation',
  'metric',
  'comparison',
  'limit',
  'fault',
  'target',
  'quantity',
  'per',
  'kind',
  'type',
  'import',
  'suppression',
]);

/** Enter accepts an item of an open list, so a typed character opens none where a line can end. */
function opensList(character: string | undefined, { site, quantity }: Cursor): boolean {
  const isInText = site.at === 'path' || site.at === 'file' || site.at === 'title';
  if (character === '"') return isInText;
  if (character === '/') return isInText || quantity !== null || site.at === 'suppression';
  const isInList = site.at === 'value' && site.slot.into.at(-1)?.step === 'item';
  return character !== ' ' || (OPENED_BY_SPACE.has(site.at) && !isInList);
}

/** Offers what is valid at the cursor. That depends on the words before it and on the declarations that the file can use. */
export class ArchCompletion implements CompletionProvider {
  readonly completionOptions = { triggerCharacters: ['.', ':', '(', '>', ' ', '"', '/'] };
  readonly #summaries = new WeakMap<object, string>();
  readonly #services: ArchLanguageServices;
  readonly #cursors = new CursorReader();
  readonly #slots: SlotResolver;
  readonly #values: ValueOffers;
  readonly #statements: StatementOffers;
  readonly #imports: ImportOffers;
  readonly #expectations: ExpectationOffers;
  /** The most recent list. The client can request the documentation of its items. */
  #shown: { readonly list: number; readonly offers: readonly Offer[] } = { list: 0, offers: [] };
  /** A client without declared capabilities, such as a test or a script, supports snippets. */
  #supportsSnippets = true;
  /** The command of the client that opens its list of completions. */
  #suggest: Command | undefined;

  constructor(services: ArchLanguageServices) {
    const { kinds, types } = services.arch;
    this.#services = services;
    this.#slots = new SlotResolver(kinds, types);
    const samples = new Samples(types);
    this.#values = new ValueOffers(this.#slots, types, samples);
    this.#statements = new StatementOffers(this.#slots, types, this.#values, samples, kinds.vocabulary);
    this.#expectations = new ExpectationOffers(this.#slots, types, services.arch.kinds);
    this.#imports = new ImportOffers(this.#slots, services.shared.workspace, (kind, symbols) => this.#statements.component(kind, symbols));
    services.shared.lsp.LanguageServer.onInitialize(({ capabilities, initializationOptions }: InitializeParams) => {
      const { suggestCommand } = Object(initializationOptions) as { readonly suggestCommand?: unknown };
      if (typeof suggestCommand === 'string') this.#suggest = { title: 'List the values', command: suggestCommand };
      this.#supportsSnippets = capabilities.textDocument?.completion?.completionItem?.snippetSupport === true;
    });
  }

  getCompletion(document: LangiumDocument, { position, context }: CompletionParams): MaybePromise<CompletionList> {
    const text = document.textDocument;
    const before = text.getText({ start: { line: 0, character: 0 }, end: position });
    const cursor = withLaterKeys(this.#cursors.at(before), text.getText().slice(before.length).replace(/^\w*/, ''));
    const nothing = { isIncomplete: false, items: [] };
    if (!opensList(context?.triggerCharacter, cursor)) return nothing;
    const line = text.getText({ start: position, end: { line: position.line + 1, character: 0 } });
    const symbols = this.#services.arch.symbolProvider.of(document as ArchDocument);
    const list = (offers: readonly Offer[]): CompletionList => this.#list(offers, position, cursor, line, document as ArchDocument);
    const texts = this.#texts(cursor.site, symbols, document);
    if (texts.length > 0 && cursor.site.at !== 'value') return list(texts);
    if (cursor.site.at === 'file') {
      if (cursor.site.slot.property === 'icon') return this.#imports.dataFiles(document, true).then(list);
      const shape = this.#slots.shape(cursor.site.slot, symbols);
      const takesFile = quantitiesOf(shape && this.#services.arch.types.items(shape)).length > 0;
      return takesFile ? this.#imports.dataFiles(document).then(list) : nothing;
    }
    if (cursor.quantity !== null) return list(withUnits(cursor.quantity, this.#quantities(cursor.site, symbols)));
    const offers = effectiveOffers(this.#offers(cursor.site, symbols, position, before), cursor.site, before, document, this.#services);
    const marks = markOffers(cursor.site, offers, before);
    const others = this.#otherWords(cursor, offers, symbols);
    return list([
      ...offers,
      ...others,
      ...this.#constants(cursor.site, symbols),
      ...this.#imports.of(cursor.site, symbols),
      ...texts,
      ...marks,
    ]);
  }

  #otherWords({ site, prefix }: Cursor, offers: readonly Offer[], symbols: VisibleSymbols): Offer[] {
    if (prefix.length < MIN_TYPED) return [];
    if (site.at === 'fault') return otherWordOffers(prefix, keywordWords(FAULT_WORDS), offers);
    return site.at === 'statement' ? this.#statements.otherWords(prefix, site.body, offers, symbols) : [];
  }

  /** The known texts for the title or the property at a site. */
  #texts(site: Site, symbols: VisibleSymbols, document: LangiumDocument): Offer[] {
    const slot = (site.at === 'value' || site.at === 'file') && site.slot.into.length === 0 ? site.slot : null;
    const body = site.at === 'title' ? ({ ...site, of: 'component' } as const) : slot?.body;
    if (body?.of !== 'component') return [];
    const text = { name: body.name, kind: this.#slots.table(body, symbols), property: slot?.property ?? null };
    return textOffers(text, site.at !== 'value', document, this.#services);
  }

  #list(offers: readonly Offer[], position: Position, cursor: Cursor, line: string, document: ArchDocument): CompletionList {
    const isBefore = isBeforeProperty(cursor.prefix, line, offers);
    const range = replacedRange(position, cursor, isBefore ? '' : line);
    // If the rest of the text is there already, only the name is inserted.
    const rest = isBefore ? '' : line.replace(/^\w*/, '');
    const ordered = withoutRepeats((isBefore ? offers.map(withGap) : offers).toSorted((a, b) => a.rank - b.rank));
    const items = ordered.map((offer, index) => this.#item(offer, index, range, rest, document));
    this.#shown = { list: this.#shown.list + 1, offers: ordered };
    // With more digits, other quantities are possible, and with more letters, other words.
    return { isIncomplete: cursor.quantity !== null || cursor.site.at === 'statement' || cursor.site.at === 'fault', items };
  }

  #offers(site: Site, symbols: VisibleSymbols, position: Position, before: string): Offer[] {
    switch (site.at) {
      case 'nothing':
      case 'operand':
      case 'file':
      case 'title':
        return [];
      case 'quantity':
        return quantitiesAround(anyQuantity(site.dimension), site.sample).map(quantityOffer);
      case 'statement':
        return [...this.#statements.of(site.body, site.written, symbols), ...this.#continuations(site, symbols)];
      case 'value': {
        const expected = this.#slots.expected(site.slot, symbols);
        if (!expected) return [];
        const offers = this.#values.of(expected, symbols, site.slot, site.written);
        offers.push(...taggedOffers(site.slot, this.#slots.property(site.slot, symbols), symbols, site.written));
        offers.push(...referenceOffers(site.slot, this.#slots, symbols));
        if (!site.written) offers.push(...queryOperationOffers(site.slot, this.#slots.table(site.slot.body, symbols)));
        return expected.shape.condition ? [...this.#expectations.metrics(symbols), ...offers] : offers;
      }
      case 'per':
        return perWordsOf(this.#slots.shape(site.slot, symbols)).map((per) => keyword(per, per, '', 0));
      case 'key':
        return this.#keys(site, symbols);
      case 'callee':
        return site.isInFlow ? this.#statements.calls(symbols, callerBefore(before)) : this.#statements.callees(symbols);
      case 'related':
        return [...symbols.components()].map((component) => componentOffer(component, 0));
      case 'omitted':
        return changeableOffers(symbols, site.written);
      case 'removed': {
        const members = this.#slots.component(site.body.path, symbols)?.members ?? [];
        const written = members.flatMap((each) => (each.$type === 'Property' ? (each.declaration?.$refText ?? []) : []));
        return removalOffers(this.#slots.table(site.body, symbols), written);
      }
      case 'database':
        return this.#statements.databases(symbols);
      case 'start':
        return this.#statements.arrows(site.path, symbols);
      case 'hop':
        return site.isRelation ? afterRelation(site.hasOptions) : this.#statements.afterCall(site.callee, site.hasOptions, symbols);
      case 'index':
        return this.#indices(site.path, symbols);
      case 'operation': {
        const callee = this.#slots.component(site.callee, symbols);
        const table = callee && this.#slots.of(callee);
        const flows = table ? entryFlows(table).map((flow) => [flow.name ?? '', flow] as const) : [];
        const declared = [...flows, ...(table?.operations ?? [])].map(([label, node]): Offer => ({
          label,
          kind: CompletionItemKind.Method,
          snippet: label,
          node,
          rank: 0,
        }));
        return [...endpointOffers(callee, table ?? null, 0), ...declared];
      }
      case 'attribute':
        return attributeOffers(site.path, this.#slots, symbols);
      case 'member':
        return this.#members(site, symbols);
      case 'metric':
        return this.#expectations.metrics(symbols);
      case 'subject':
        return this.#expectations.subjects(site.metric, symbols);
      case 'comparison':
        return COMPARISON_OFFERS;
      case 'limit':
        return this.#expectations.limits(site.metric, symbols);
      case 'fault':
        return faultOffers(this.#slots, symbols);
      case 'target':
        return isArrow(site.written.at(-1) ?? '') ? this.#statements.callees(symbols) : targetOffers(site, before, this.#slots, symbols);
      case 'import':
      case 'path':
        return this.#imports.paths(symbols, site.at === 'import');
      case 'suppression':
        return suppressionOffers(this.#services.arch.context.insight?.rules ?? [], symbols.documents[0], position);
      case 'body':
        return [keyword('{ … }', '{\n  $0\n}', '', 0)];
      case 'words':
        return site.words.map((word) => keyword(word, `${word} `, '', 0));
      case 'tag':
        return tagOffers(symbols, site.written);
      case 'kind':
        return this.#statements.kindNames(symbols, site);
      case 'type':
        return [
          ...BUILTIN_TYPES.map((word) => keyword(word, word, 'type', 0)),
          ...[...symbols.types()].map((type) => ({
            label: type.name ?? '',
            kind: CompletionItemKind.Enum,
            snippet: type.name ?? '',
            node: type,
            rank: 1,
          })),
          ...this.#statements.kindNames(symbols, {}).map((offer) => ({ ...offer, rank: offer.rank + 2 })),
        ];
    }
  }

  #constants(site: Site, symbols: VisibleSymbols): Offer[] {
    const isValue = site.at === 'value' || (site.at === 'key' && site.slot.into.at(-1)?.step === 'argument' && site.written.length === 0);
    if (site.at === 'key' && !isValue) return [];
    const allowed = () => ({ shape: isValue ? this.#slots.shape(site.slot, symbols) : null, quantities: this.#quantities(site, symbols) });
    return constantOffers(site, symbols, allowed, this.#services);
  }

  /** Fields of a record, keys of a map, arguments of a call, and options of a hop. */
  #keys({ slot, written, passed = 0 }: Extract<Site, { at: 'key' }>, symbols: VisibleSymbols): Offer[] {
    if ((slot.body.of === 'hop' || slot.body.of === 'relation') && slot.property === '')
      return this.#statements.properties(this.#slots.table(slot.body, symbols), written, symbols, slot.body);
    const last = slot.into.at(-1);
    if (last?.step === 'argument') {
      const outer = this.#slots.shape({ ...slot, into: slot.into.slice(0, -1) }, symbols);
      if (outer?.condition) return this.#expectations.subjects(last.call, symbols);
      const call = outer?.calls.get(last.call);
      const positional = this.#slots.expected(slot, symbols);
      const byName = fieldOffers(call ? fieldsOf(call).slice(passed) : [], written, this.#values);
      const byPlace = positional && written.length === 0 ? this.#values.of(positional, symbols, slot) : [];
      return [...byName, ...byPlace.map((offer) => ({ ...offer, rank: offer.rank + 2 }))];
    }
    const shape = this.#slots.shape(slot, symbols);
    if (!shape) return [];
    const offers = fieldOffers(shape.records.flatMap(fieldsOf), written, this.#values);
    for (const { key, value } of shape.maps) {
      const stop = this.#values.stopOf(value, 1);
      const names = [
        ...key.members.keys(),
        ...this.#values.components(key, symbols, slot).flatMap(({ name }) => name ?? []),
        ...(key.operation ? this.#slots.endpoints(slot.body, symbols).keys() : []),
        ...(key.operation ? (this.#slots.table(slot.body, symbols)?.operations.keys() ?? []) : []),
      ];
      for (const name of names) {
        if (!written.includes(name)) offers.push({ label: name, kind: CompletionItemKind.Field, snippet: `${name}: ${stop}`, rank: 0 });
      }
    }
    return offers;
  }

  #members({ path, isSubject }: Extract<Site, { at: 'member' }>, symbols: VisibleSymbols): Offer[] {
    const component = this.#slots.component(path, symbols);
    const table = component && this.#slots.of(component);
    if (!table) return [];
    const parts = [...table.parts].map(([label, node]): Offer => {
      const snippet = node.count ? `${label}(\${1:1})` : label;
      return { label, kind: CompletionItemKind.Field, snippet, detail: `part of ${table.kind.name ?? ''}`, node, rank: 0 };
    });
    return [
      ...(isSubject ? endpointOffers(component, table, -1) : []),
      ...parts,
      ...[...table.components.values(), ...originalsFor(component, symbols, this.#services.arch.kinds)].map((each) =>
        componentOffer(each, 1),
      ),
    ];
  }

  /** The first indices of a part: `zone(1)`, `zone(2)`, … */
  #indices(path: readonly string[], symbols: VisibleSymbols): Offer[] {
    const component = this.#slots.component(path.slice(0, -1), symbols);
    return component ? indicesOf(component, path.at(-1) ?? '', this.#slots).map(quantityOffer) : [];
  }

  /** The quantities that are valid at a site. */
  #quantities(site: Site, symbols: VisibleSymbols): QuantityShape[] {
    switch (site.at) {
      case 'quantity':
        return [anyQuantity(site.dimension)];
      case 'value':
      case 'key':
        return quantitiesOf(this.#slots.shape(site.slot, symbols));
      case 'limit':
        return this.#expectations.dimensions(site.metric, symbols).map(anyQuantity);
      case 'statement':
        if (site.preceding) return quantitiesOf(this.#slots.shape(firstArgumentOf(site.preceding), symbols));
        return site.body.of === 'flow' || site.body.of === 'steps' ? [anyQuantity('percent')] : [];
      default:
        return [];
    }
  }

  /** Continuations of a word that is a complete value already: the argument of `head`, the comparison of a condition. */
  #continuations({ preceding }: Extract<Site, { at: 'statement' }>, symbols: VisibleSymbols): Offer[] {
    if (!preceding) return [];
    const shape = this.#slots.shape(preceding.slot, symbols);
    if (preceding.isCall) return shape?.condition === true ? COMPARISON_OFFERS : [];
    if (isNumber(preceding.word)) return perWordsOf(shape).map((per) => keyword(`per ${per}`, `per ${per}`, '', -1));
    if (preceding.slot.body.of === 'scenario' && symbols.component(preceding.word))
      return [keyword('* 2', '* ${1:2}', 'twice the load', -1)];
    const argument = this.#slots.expected(firstArgumentOf(preceding), symbols);
    return argument ? this.#values.of(argument, symbols, null).map((offer) => ({ ...offer, rank: -1 })) : [];
  }

  /** Adds the documentation to an item of the most recent list. A client requests it only for the selected item. */
  resolve(item: CompletionItem): CompletionItem {
    const { list, index } = (item.data ?? {}) as Partial<ItemData>;
    const offer = list === this.#shown.list && index !== undefined ? this.#shown.offers[index] : undefined;
    const { DocumentationProvider } = this.#services.documentation;
    const comments = [offer?.setting, offer?.node].flatMap((node) => (node && DocumentationProvider.getDocumentation(node)) ?? []);
    const value = comments.filter(Boolean).map(doc).join('\n\n');
    return value === '' ? item : { ...item, documentation: { kind: 'markdown', value } };
  }

  /** The first sentence about a kind, or else the detail of the offer. */
  #detail({ node, detail = '' }: Offer): string {
    if (node?.$type !== 'KindDeclaration') return detail;
    let summary = this.#summaries.get(node);
    if (summary === undefined) {
      const comment = this.#services.documentation.DocumentationProvider.getDocumentation(node) ?? '';
      this.#summaries.set(node, (summary = comment.replace(/[.:](?:\s[\s\S]*)?$/, '').replace(/\s+/g, ' ')));
    }
    return summary === '' ? detail : summary;
  }

  #item(offer: Offer, index: number, range: Range, rest: string, document: ArchDocument): CompletionItem {
    const data: ItemData = { list: this.#shown.list + 1, index };
    const named = (rest.startsWith(':') && / *:/.test(offer.snippet)) || (rest.startsWith('(') && offer.snippet.includes('('));
    const snippet = named ? (/^\w+/.exec(offer.snippet)?.[0] ?? offer.snippet) : offer.snippet;
    const plain = plainText(snippet);
    const detail = this.#detail(offer);
    const asSnippet = this.#supportsSnippets && snippet !== plain;
    return {
      label: offer.label,
      kind: offer.kind,
      ...(detail !== '' && { detail }),
      // An editor shows the detail only for the selected item, and the description for every item. A name alone does not tell a cache from
      // a server.
      ...(offer.description !== undefined && { labelDetails: { description: offer.description } }),
      ...(offer.from && importDetails(document, offer.from)),
      ...(offer.filterText !== undefined && { filterText: offer.filterText }),
      ...(this.#suggest && asSnippet && asksForValue(snippet) && { command: this.#suggest }),
      sortText: String(index).padStart(5, '0'),
      insertTextFormat: asSnippet ? InsertTextFormat.Snippet : InsertTextFormat.PlainText,
      textEdit: { range, newText: asSnippet ? snippet : plain },
      data,
    };
  }
}

/** The slot of the first argument of a call without parentheses: `head 10%`. */
function firstArgumentOf({ slot, word }: PrecedingValue): Slot {
  return { ...slot, into: [...slot.into, { step: 'argument', call: word, name: 0 }] };
}

interface ItemData {
  readonly list: number;
  readonly index: number;
}

function fieldOffers(fields: readonly FieldType[], written: readonly string[], values: ValueOffers): Offer[] {
  return fields
    .filter((field) => field.name !== undefined && !written.includes(field.name))
    .map((field) => ({
      label: field.name ?? '',
      kind: CompletionItemKind.Field,
      snippet: `${field.name ?? ''}: ${values.stopOf(field.type, 1)}`,
      detail: [field.type?.$cstNode?.text, field.default?.$cstNode?.text].filter((text) => text !== undefined).join(' = '),
      node: field,
      rank: 0,
    }));
}
