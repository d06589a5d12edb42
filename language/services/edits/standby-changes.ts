// Changes of a design with a derived standby. Its components and calls share the text of their originals.
import { URI, type LangiumDocuments } from 'langium';
import { isDeepEqual } from '../../../src/base/index.js';
import { declarationAt, encloses, isInherited, STANDBY_SIZES, type Architecture, type Change } from '../../../src/model/index.js';
import { isOverride } from '../../generated/ast.js';
import type { ArchDocument } from '../../workspace/imports.js';
import { addToBody, componentAt } from './changes.js';
import { intoOverrides } from './environment-changes.js';

/** Makes a change that both regions need once, with the names of the primary region. */
export function forBothRegions(changes: readonly Change[], architecture: Architecture): readonly Change[] {
  const copies = new Map(architecture.components.flatMap((each) => (each.standby ? [[each.id, each] as const] : [])));
  if (copies.size === 0) return changes;
  const original = (id: string): string => copies.get(id)?.standby?.of ?? id;
  const inPrimary = (text: string): string => text.replaceAll(/"(?:\\.|[^"\\])*"|[\w.]+/g, original);
  const placeOf = (id: string): string | undefined => declarationAt(architecture, id)?.container ?? undefined;
  const shared = changes.map((change): Change => {
    if (change.change === 'replace')
      return architecture.flows.some(({ source }) => encloses(source, change.source))
        ? { ...change, text: inPrimary(change.text) }
        : change;
    if (change.change === 'add') {
      const neighbour = change.after ?? change.near ?? '';
      if (!copies.has(neighbour)) return change;
      // A new component in the secondary region would turn the derived standby into a written one.
      const text = change.text.replace(`in: ${placeOf(neighbour) ?? ''}`, `in: ${placeOf(original(neighbour)) ?? ''}`);
      return { ...change, after: change.after && original(change.after), near: original(neighbour), text: inPrimary(text) };
    }
    const copy = copies.get(change.component);
    if (!copy) return change;
    const own = change.change === 'set' ? { ...change, value: inPrimary(change.value) } : change;
    const same = { ...own, component: original(copy.id) };
    const follows = isInherited(copy, change.property) && (copy.standby?.share === 1 || !STANDBY_SIZES.includes(change.property));
    return follows && changes.some((each) => isDeepEqual(each, same)) ? same : own;
  });
  return shared.filter((change, index) => shared.findIndex((each) => isDeepEqual(each, change)) === index);
}

/** Turns changes of derived components into overrides in their plans. Null when the text has no place for one. */
export function intoPlans(changes: readonly Change[], architecture: Architecture, documents: LangiumDocuments): readonly Change[] | null {
  const planOf = (change: Change): string | undefined =>
    'component' in change ? declarationAt(architecture, change.component)?.standby?.plan : undefined;
  const result: Change[] = [];
  for (const [id, own] of Map.groupBy(changes, planOf)) {
    if (id === undefined) {
      result.push(...own);
      continue;
    }
    const plan = declarationAt(architecture, id);
    const document = plan && (documents.getDocument(URI.parse(plan.source.file)) as ArchDocument | undefined);
    const statement = document && plan.parent === null && componentAt(document, plan);
    const placed = statement && intoOverrides(own, statement.members.filter(isOverride), architecture, document);
    if (!placed) return null;
    result.push(...placed.changes);
    if (placed.statements.length === 0) continue;
    const { range, newText } = addToBody(document, statement, statement.members, placed.statements);
    result.push({ change: 'replace', source: { file: plan.source.file, ...range }, text: newText });
  }
  return result;
}
