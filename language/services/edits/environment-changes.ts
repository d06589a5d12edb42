import { AstUtils, CstUtils, URI, type AstNode, type LangiumDocuments } from 'langium';
import type { TextEdit } from 'vscode-languageserver';
import {
  withoutKind,
  typedName,
  declarationAt,
  modelName,
  writtenAs,
  ownName,
  type Architecture,
  type Change,
} from '../../../src/model/index.js';
import { isConnection, isOverride, isProperty, type Override } from '../../generated/ast.js';
import { changesIn, environmentsIn, type EnvironmentBlock } from '../../references/environments.js';
import { spanOf } from '../../validation/report.js';
import type { ArchDocument } from '../../workspace/imports.js';
import { componentIdOf } from '../subjects.js';
import { addToBody, componentAt } from './changes.js';
import { statement } from './deletion.js';

type PropertyChange = Change & { readonly change: 'set' | 'remove' };

/** The block of the architecture's environment in its own file. */
export function blockOf({ file, environment }: Architecture, documents: LangiumDocuments): EnvironmentBlock | undefined {
  const root = (documents.getDocument(URI.parse(file)) as ArchDocument | undefined)?.parseResult.value;
  return root && environment !== undefined ? environmentsIn(root).find(({ name }) => name === environment) : undefined;
}

/**
 * Turns changes of properties into changes of the environment's block in the architecture's own file, so that other environments stay as
 * they are. Null when a change refers to something that the design does not have.
 */
export function intoEnvironment(
  changes: readonly Change[],
  architecture: Architecture,
  documents: LangiumDocuments,
  assignments: readonly string[],
): readonly Change[] | null {
  const { environment, file } = architecture;
  const document = documents.getDocument(URI.parse(file)) as ArchDocument | undefined;
  if (environment === undefined || !document) return changes;
  if (changes.some((change) => addsSecondHandler(change, documents))) return null;
  const block = blockOf(architecture, documents);
  const placed = intoOverrides(changes, block ? changesIn(block).filter(isOverride) : [], architecture, document);
  if (!placed) return null;
  const statements = [...assignments, ...placed.statements];
  if (statements.length === 0) return placed.changes;
  if (!block)
    return [...placed.changes, { change: 'add', after: null, text: `\nenvironment ${environment} {\n  ${statements.join('\n  ')}\n}` }];
  const { range, newText } = addToBody(document, block, changesIn(block), statements);
  return [...placed.changes, { change: 'replace', source: { file, ...range }, text: newText }];
}

/** Turns changes of properties into changes of overrides. `statements` are the overrides to add. */
export function intoOverrides(
  changes: readonly Change[],
  overrides: readonly Override[],
  architecture: Architecture,
  document: ArchDocument,
): { readonly changes: readonly Change[]; readonly statements: readonly string[] } | null {
  const file = document.uri.toString();
  const result: Change[] = changes.filter((change) => !isPropertyChange(change));
  const add = ({ range, newText }: TextEdit): number => result.push({ change: 'replace', source: { file, ...range }, text: newText });
  const statements: string[] = [];
  for (const [id, own] of Map.groupBy(changes.filter(isPropertyChange), ({ component }) => component)) {
    const part = declarationAt(architecture, id);
    if (!part || own.some(({ change, property }) => change === 'remove' && !writtenAs(part, property))) return null;
    const bodies = overrides.filter(({ target }) => componentIdOf(target) === id);
    const added: string[] = [];
    for (const change of own) {
      const { property } = change;
      const isSame = (name = ''): boolean => modelName(part.lineage, typedName(part, name)) === modelName(part.lineage, property);
      const setting = bodies.flatMap(settingsOf).find(({ declaration }) => isSame(declaration?.$refText));
      const text =
        change.change === 'set' ? `${withoutKind(property)}: ${change.value}` : `without ${withoutKind(ownName(part, property))}`;
      const base = part.source.file === file ? componentAt(document, part) : null;
      // A property that the base design lacks needs no `without`. The environment of an imported file could set it.
      const isOnlyHere =
        (!part.standby || architecture.environment === undefined) &&
        document.parseResult.value.imports.length === 0 &&
        base?.members.every((each) => !isProperty(each) || !isSame(each.declaration?.$refText));
      if (!setting) added.push(text);
      else if (change.change === 'set' && isProperty(setting)) result.push(change);
      else if (change.change === 'set' || own.length > 1 || !isOnlyHere) result.push({ change: 'replace', source: spanOf(setting), text });
      else add(removalOf(settingsOf(setting.$container as Override).length === 1 ? setting.$container : setting, document));
    }
    const body = bodies.at(-1);
    if (added.length > 0 && body) add(addToBody(document, body, settingsOf(body), added));
    else if (added.length > 0) statements.push(`${id} { ${added.join('  ')} }`);
  }
  return { changes: result, statements };
}

/** The changes that keep a new property of the base design out of the environments that change a property which it replaces. */
export function outOfEnvironments(changes: readonly Change[], architecture: Architecture, documents: LangiumDocuments): Change[] {
  return changes.flatMap((change) => {
    const part = change.change === 'set' && change.replaces ? declarationAt(architecture, change.component) : null;
    if (change.change !== 'set' || !part || writtenAs(part, change.property)) return [];
    const text = `without ${change.property}`;
    const files = new Set([architecture.file, part.source.file, ...(architecture.environments ?? []).map(({ source }) => source.file)]);
    return [...files].flatMap((file) => {
      const document = documents.getDocument(URI.parse(file)) as ArchDocument | undefined;
      if (!document) return [];
      return environmentsIn(document.parseResult.value).flatMap((block): Change | [] => {
        const bodies = changesIn(block)
          .filter(isOverride)
          .filter(({ target }) => componentIdOf(target) === part.id);
        const settings = bodies.flatMap(settingsOf);
        const replaced = settings.find(({ declaration }) => change.replaces?.includes(declaration?.$refText ?? ''));
        if (!replaced || settings.some(({ declaration }) => declaration?.$refText === change.property)) return [];
        if (!isProperty(replaced)) return { change: 'replace', source: spanOf(replaced), text };
        const body = replaced.$container as Override;
        const { range, newText } = addToBody(document, body, settingsOf(body), [text]);
        return { change: 'replace', source: { file, ...range }, text: newText };
      });
    });
  });
}

/** True for a handler of a call that has one in the text. The environment has left out the calls of that handler. */
function addsSecondHandler(change: Change, documents: LangiumDocuments): boolean {
  const event = change.change === 'replace' ? /^\s*on (\w+)/.exec(change.text)?.[1] : undefined;
  if (change.change !== 'replace' || event === undefined) return false;
  const document = documents.getDocument(URI.parse(change.source.file));
  const root = document?.parseResult.value.$cstNode;
  const leaf = root && CstUtils.findLeafNodeAtOffset(root, document.textDocument.offsetAt(change.source.start) - 1);
  return AstUtils.getContainerOfType(leaf?.astNode, isConnection)?.handlers.some((handler) => handler.event === event) === true;
}

function isPropertyChange(change: Change): change is PropertyChange {
  return change.change === 'set' || change.change === 'remove';
}

/** The statements of an override, in the order of the text. */
function settingsOf({ properties, removals }: Override): Override['properties' | 'removals'][number][] {
  return [...properties, ...removals].sort((a, b) => (a.$cstNode?.offset ?? 0) - (b.$cstNode?.offset ?? 0));
}

function removalOf(node: AstNode, { textDocument }: ArchDocument): TextEdit {
  const { start, end } = statement(node);
  return { range: { start: textDocument.positionAt(start), end: textDocument.positionAt(end) }, newText: '' };
}
