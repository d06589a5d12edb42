import type { LangiumDocument } from 'langium';
import { CompletionItemKind } from 'vscode-languageserver';
import { modelName, type Component } from '../../../src/model/index.js';
import type { ArchLanguageServices } from '../all-services.js';
import { componentNamed } from '../shown-design.js';
import type { Site } from './site.js';
import type { Offer } from './values.js';

/** The options of a call that only some kinds of callees use. */
const CALLEES: ReadonlyMap<string, readonly string[]> = new Map([
  ['fan_out', ['users']],
  ['personal', ['cdn']],
  ['await', ['message_queue']],
  ['priority', ['message_queue']],
  ['delay', ['message_queue']],
  ['units', ['external_service']],
  ['insert', ['data_store']],
  ['read_from', ['data_store']],
  ['lock', ['sql_database', 'key_value_store', 'cache']],
  ['pending', ['data_store']],
  ['form', ['data_store']],
  ['conditional', ['data_store', 'cache']],
  ['atomic', ['data_store', 'cache']],
]);

/** The offers without the properties, operations and options that would have no effect on the component at the cursor. */
export function effectiveOffers(offers: Offer[], site: Site, document: LangiumDocument, { arch }: ArchLanguageServices): Offer[] {
  const named = (...path: string[]): Component | null => componentNamed(path.join('.'), document, arch.architectures);
  const foreignTo = (component: Component | null): readonly string[] =>
    (component && arch.context.insight?.foreignProperties?.(component)) ?? [];
  if (site.at === 'operation') {
    const foreign = foreignTo(named(...site.callee));
    return offers.filter(({ label }) => !foreign.includes(label));
  }
  if (site.at === 'key' && site.slot.body.of === 'hop' && site.slot.body.callee) {
    const callee = named(...site.slot.body.callee);
    return callee ? offers.filter(({ label }) => CALLEES.get(label)?.some((kind) => callee.lineage.includes(kind)) ?? true) : offers;
  }
  if (site.at !== 'statement' || site.body.of !== 'component') return offers;
  const component = named(site.body.name);
  // The shown design can be that of an earlier text.
  if (component?.kind !== site.body.kind) return offers;
  const foreign = foreignTo(component);
  return offers.filter(({ kind, label }) => kind !== CompletionItemKind.Property || !foreign.includes(modelName(component.lineage, label)));
}
