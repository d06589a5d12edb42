import { CstUtils, GrammarUtils, URI, AstUtils, type LangiumDocument, type LangiumDocuments } from 'langium';
import { USERS_KIND } from '../../references/well-known-kinds.js';
import type { TextEdit, WorkspaceEdit } from 'vscode-languageserver';
import {
  typedName,
  quoteText,
  declarationAt,
  declaredId,
  isBefore,
  systemAt,
  type Architecture,
  type Change,
  type Component as Part,
  type DesignEdit,
  type Span,
} from '../../../src/model/index.js';
import { isComponent, isConnection, isFlow, type Component } from '../../generated/ast.js';
import type { ArchLanguageServices } from '../all-services.js';
import { workspaceEdit } from './changes.js';
import { deletion } from './deletion.js';
import { editPins } from './pins.js';
import { effectsText, planEdit } from './plan.js';
import { spanOf } from '../../validation/report.js';
import type { ArchDocument } from '../../workspace/imports.js';

/** The text edits for a change in the diagram, or the reason why the change is not possible. */
export type EditResult =
  | {
      readonly ok: true;
      readonly edit: WorkspaceEdit;
      /** The component that was added or changed, if it still exists afterwards. */
      readonly component: string | null;
      /** The effects that the change does not name, for the end of a message. See `effectsText`. */
      readonly effects?: string;
    }
  | { readonly ok: false; readonly error: string };

/** Converts a change in the diagram to text edits. The architecture must match the current text. */
export function editDesign(change: DesignEdit, architecture: Architecture, services: ArchLanguageServices): EditResult {
  const result = editOfChange(change, architecture, services);
  const { environment } = architecture;
  // An environment has only properties of its own.
  if (!result.ok || environment === undefined || change.edit === 'set') return result;
  return { ...result, effects: effectsText({ scope: { environment, changesBase: true }, constants: [], lostExpressions: [] }) };
}

function editOfChange(change: DesignEdit, architecture: Architecture, services: ArchLanguageServices): EditResult {
  const documents = services.shared.workspace.LangiumDocuments;
  switch (change.edit) {
    case 'add':
      return addComponent(change, architecture, documents);
    case 'connect':
      return addConnection(change, architecture, documents);
    case 'pin':
    case 'unpin': {
      const edit = editPins(change, architecture, documents);
      return typeof edit === 'string' ? { ok: false, error: edit } : { ok: true, edit, component: null };
    }
    case 'delete': {
      const part = editableComponent(change.component, architecture);
      if ('error' in part) return { ok: false, error: part.error };
      const statement = statementOf(part, documents);
      return statement ? { ok: true, edit: deletion(statement, services), component: null } : NOT_IN_TEXT;
    }
    case 'title': {
      const part = editableComponent(change.component, architecture);
      if ('error' in part) return { ok: false, error: part.error };
      const edit = setTitle(part, change.title, documents);
      return edit ? { ok: true, edit, component: part.id } : NOT_IN_TEXT;
    }
    case 'fix': {
      const planned = planEdit(change.changes, architecture, documents);
      return planned ? { ok: true, edit: planned.edit, component: null } : NOT_IN_TEXT;
    }
    case 'set': {
      const { component } = change;
      const part = declarationAt(architecture, component);
      const property = part ? typedName(part, change.property) : change.property;
      const value = change.value.trim();
      if (/[\r\n]/.test(value)) return { ok: false, error: 'The value of a property must be on one line.' };
      const step: Change = value === '' ? { change: 'remove', component, property } : { change: 'set', component, property, value };
      const planned = planEdit([step], architecture, documents);
      const effects = planned ? effectsText(planned) : '';
      return planned ? { ok: true, edit: planned.edit, component, ...(effects !== '' && { effects }) } : NOT_IN_TEXT;
    }
  }
}

const NOT_IN_TEXT: EditResult = { ok: false, error: 'The component is no longer in the text.' };

/** The component with an id, if it has a statement of its own. */
function editableComponent(id: string, architecture: Architecture): Part | { readonly error: string } {
  const { components } = architecture;
  const part = declarationAt(architecture, id);
  if (!part) return { error: `${id} is no longer in the text.` };
  if (part.standby) return { error: derivedText(id, part.standby) };
  if (part.parent === null) return part;
  const kind = components.find((each) => each.id === part.parent)?.kind ?? part.parent;
  return { error: `${id} belongs to the kind ${kind}: edit the kind in the text.` };
}

function derivedText(id: string, { of, plan }: NonNullable<Part['standby']>): string {
  return `${plan} derives ${id} from ${of}: edit ${of}, and both regions change.`;
}

function addComponent(
  { kind, place, after }: DesignEdit & { edit: 'add' },
  architecture: Architecture,
  documents: LangiumDocuments,
): EditResult {
  const declared = architecture.catalogue.kinds.find((each) => each.name === kind && !each.abstract);
  if (!declared) return { ok: false, error: `Unknown kind ${kind}.` };
  const derived = architecture.components.find(
    ({ id, container, standby }) => standby && (id === after || id === place || (place !== null && container === place)),
  );
  if (derived?.standby)
    return { ok: false, error: `${derived.standby.plan} derives this region: add the component to the primary region.` };
  const usedNames = new Set([
    ...architecture.components.map(({ name }) => name),
    ...(architecture.systems ?? []).map(({ name }) => name),
    ...(architecture.boxes ?? []).map(({ name }) => name),
    ...architecture.flows.map(({ name }) => name),
    ...architecture.catalogue.kinds.map(({ name }) => name),
  ]);
  let name = `new_${kind}`;
  for (let count = 2; usedNames.has(name); count++) name = `new_${kind}_${String(count)}`;

  // An inner component is written in its kind, so the new component is inserted after the composite.
  const byId = new Map(architecture.components.map((each) => [each.id, each]));
  let neighbour = (after === null ? null : declarationAt(architecture, after)) ?? undefined;
  while (neighbour && neighbour.parent !== null) neighbour = byId.get(neighbour.parent);
  neighbour ??= architecture.components.findLast(
    ({ parent, source, standby }) => !standby && parent === null && source.file === architecture.file,
  );

  const has = (property: string): boolean => declared.properties.some((each) => each.name === property);
  const isAround = (outer: Part): boolean => neighbour !== undefined && neighbour.id !== outer.id && within(neighbour.source, outer.source);
  // In the boundary of a system, the component gets the place of its neighbour.
  const system = systemAt(architecture, place && declaredId(place));
  const container =
    has('in') && !declared.lineage.includes(USERS_KIND) ? byId.get((system ? neighbour?.container : place) ?? '') : undefined;
  // Inside the braces of its container, the component needs no `in`.
  const properties = [
    ...(container && !isAround(container) ? [`in: ${container.id}`] : []),
    ...(system && has('system') && !isAround(system) ? [`system: ${system.id}`] : []),
  ];
  const text = `${kind} ${name}${properties.length > 0 ? ` { ${properties.join('  ')} }` : ''}`;
  const edit = workspaceEdit([{ change: 'add', after: neighbour?.id ?? null, text }], architecture, documents);
  return edit ? { ok: true, edit, component: name } : NOT_IN_TEXT;
}

function addConnection(
  { from, to, mode, flow: name }: DesignEdit & { edit: 'connect' },
  architecture: Architecture,
  documents: LangiumDocuments,
): EditResult {
  for (const id of [from, to]) if (!declarationAt(architecture, id)) return { ok: false, error: `${id} is no longer in the text.` };
  // No call starts or ends at a box or a system.
  const isRelation = [from, to].some((id) => !architecture.components.some((each) => each.id === id));
  const derived = architecture.components.find(({ id, standby }) => standby && (id === from || id === to));
  if (derived?.standby) return { ok: false, error: derivedText(derived.id, derived.standby) };
  if (isRelation) {
    const document = documents.getDocument(URI.parse(architecture.file)) as ArchDocument | undefined;
    const last = document?.parseResult.value.elements.findLast((each) => isConnection(each) || isComponent(each) || isFlow(each));
    if (!document || !last) return NOT_IN_TEXT;
    const line = `${isConnection(last) ? '' : '\n'}${declaredId(from)} ..> ${declaredId(to)}`;
    return { ok: true, edit: editOf(architecture.file, insertLineAfter(document, spanOf(last), line)), component: to };
  }
  const arrow = `${from} ${mode === 'async' ? '~>' : '->'} ${to}`;
  if (name === null) {
    const before = architecture.connections.findLast(({ source }) => source.file === architecture.file);
    const last = architecture.components.findLast(
      ({ parent, source, standby }) => !standby && parent === null && source.file === architecture.file,
    );
    const span = before?.source ?? last?.source;
    const document = span && documentOf(span, documents);
    if (!document) return NOT_IN_TEXT;
    return { ok: true, edit: editOf(span.file, insertLineAfter(document, span, before ? arrow : `\n${arrow}`)), component: to };
  }
  const flow = architecture.flows.find((each) => each.name === name);
  const document = flow && documentOf(flow.source, documents);
  if (!document) return { ok: false, error: `There is no flow ${name} in the text.` };
  const edit = insertStep(document, flow.source, arrow);
  return edit
    ? { ok: true, edit: editOf(flow.source.file, edit), component: to }
    : { ok: false, error: `The flow ${name} has no body for a new step.` };
}

/** Inserts a step before the closing brace of a flow, in the style of its body. */
function insertStep({ textDocument }: LangiumDocument, { start, end }: Span, step: string): TextEdit | null {
  const text = textDocument.getText();
  const close = text.lastIndexOf('}', textDocument.offsetAt(end) - 1);
  if (close <= textDocument.offsetAt(start)) return null;
  const before = text.slice(0, close).trimEnd();
  const isOneLine = start.line === end.line;
  const indent = /^[ \t]*/.exec(textDocument.getText({ start: { line: start.line, character: 0 }, end: start }))?.[0] ?? '';
  const newText = isOneLine ? `${before.endsWith('{') ? ' ' : '  '}${step} ` : `${eol(text)}${indent}  ${step}${eol(text)}${indent}`;
  return { range: { start: textDocument.positionAt(before.length), end: textDocument.positionAt(close) }, newText };
}

/** Inserts a statement on the line after another. */
function insertLineAfter({ textDocument }: LangiumDocument, { end }: Span, statement: string): TextEdit {
  const text = textDocument.getText();
  const rest = /^[^\r\n]*/.exec(text.slice(textDocument.offsetAt(end)))?.[0].length ?? 0;
  const at = textDocument.positionAt(textDocument.offsetAt(end) + rest);
  return { range: { start: at, end: at }, newText: `${eol(text)}${statement.replaceAll('\n', eol(text))}` };
}

function setTitle(part: Part, title: string, documents: LangiumDocuments): WorkspaceEdit | null {
  const document = documentOf(part.nameSource, documents);
  const statement = statementOf(part, documents);
  if (!document || !statement) return null;
  const old = GrammarUtils.findNodeForProperty(statement.$cstNode, 'title');
  const words = title.replace(/\s+/g, ' ').trim();
  const text = words === '' ? '' : ` ${quoteText(words)}`;
  const name = document.textDocument.offsetAt(part.nameSource.end);
  const range = { start: part.nameSource.end, end: document.textDocument.positionAt(old ? old.end : name) };
  return editOf(part.nameSource.file, { range, newText: text });
}

function statementOf(part: Part, documents: LangiumDocuments): Component | null {
  const document = documentOf(part.nameSource, documents);
  const root = document?.parseResult.value.$cstNode;
  if (!document || !root) return null;
  const leaf = CstUtils.findLeafNodeAtOffset(root, document.textDocument.offsetAt(part.nameSource.start));
  return AstUtils.getContainerOfType(leaf?.astNode, isComponent) ?? null;
}

function documentOf({ file }: Span, documents: LangiumDocuments): LangiumDocument | undefined {
  return documents.getDocument(URI.parse(file));
}

function within(inner: Span, outer: Span): boolean {
  return inner.file === outer.file && !isBefore(inner.start, outer.start) && !isBefore(outer.end, inner.end);
}

function editOf(file: string, edit: TextEdit): WorkspaceEdit {
  return { changes: Object.fromEntries([[file, [edit]]]) };
}

function eol(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}
