import type { LangiumDocuments } from 'langium';
import type { WorkspaceEdit } from 'vscode-languageserver';
import { listed, oneLine } from '../../../src/base/index.js';
import { declarationAt, isBefore, type Architecture, type Change } from '../../../src/model/index.js';
import { spanOf } from '../../validation/report.js';
import { workspaceEdit } from './changes.js';
import { throughConstants } from './constant-changes.js';
import { blockOf, intoEnvironment, outOfEnvironments } from './environment-changes.js';
import { lostExpressions } from './expressions.js';
import { forBothRegions, intoPlans } from './standby-changes.js';

/** The text edits for changes, with the effects that the changes themselves do not name. */
export interface PlannedEdit {
  readonly edit: WorkspaceEdit;
  /** The constants that are edited in place of their use. */
  readonly constants: readonly string[];
  /** The calculations and constants that the edit takes out of the text. Only a person who is told so applies such an edit. */
  readonly lostExpressions: readonly string[];
  /** The environment of the architecture, and whether the edit also changes the base design. Null in the base design. */
  readonly scope: { readonly environment: string; readonly changesBase: boolean } | null;
}

/**
 * Chooses the place of each change: a constant, the block of an environment, a recovery plan, or the statement itself. Null as for `workspaceEdit`.
 * `assignments` are new statements for the block of the environment, such as `peak = 2x`.
 */
export function planEdit(
  changes: readonly Change[],
  architecture: Architecture | null,
  documents: LangiumDocuments,
  assignments: readonly string[] = [],
): PlannedEdit | null {
  if (architecture && changes.some((change) => setsHiddenProperty(change, architecture))) return null;
  const redirected = (architecture ? forBothRegions(changes, architecture) : changes).map((change) =>
    architecture ? throughConstants(change, architecture, documents) : { changes: [change], constants: [] },
  );
  const direct = redirected.flatMap((each) => each.changes);
  const placed = architecture
    ? architecture.environment === undefined
      ? intoPlans([...direct, ...outOfEnvironments(direct, architecture, documents)], architecture, documents)
      : intoEnvironment(direct, architecture, documents, assignments)
    : direct;
  const edit = placed && workspaceEdit(placed, architecture, documents);
  if (!edit) return null;
  const lost = Object.entries(edit.changes ?? {}).flatMap(([file, edits]) =>
    edits.flatMap(({ range, newText }) => lostExpressions({ file, ...range }, newText, documents)),
  );
  return {
    edit,
    constants: redirected.flatMap(({ constants }) => constants),
    lostExpressions: [...new Set(lost.map(({ $cstNode }) => oneLine($cstNode?.text ?? '')))],
    scope: architecture && scopeOf(direct, architecture, documents),
  };
}

/** True for a change of a standard property whose name means the design's own property in the text. */
function setsHiddenProperty(change: Change, architecture: Architecture): boolean {
  return change.change === 'set' && declarationAt(architecture, change.component)?.redeclared?.includes(change.property) === true;
}

function scopeOf(changes: readonly Change[], architecture: Architecture, documents: LangiumDocuments): PlannedEdit['scope'] {
  const { environment } = architecture;
  if (environment === undefined) return null;
  const node = blockOf(architecture, documents);
  const block = node && spanOf(node);
  const changesBase = changes.some((change) => {
    if (change.change !== 'replace') return change.change === 'add';
    const { file, start, end } = change.source;
    return block?.file !== file || isBefore(start, block.start) || isBefore(block.end, end);
  });
  return { environment, changesBase };
}

/** The effects of an edit, for the end of a title: ` (in staging; changes the constant `n`)`. Empty when there are none. */
export function effectsText({ constants, lostExpressions: lost, scope }: Omit<PlannedEdit, 'edit'>): string {
  const quoted = (texts: readonly string[]): string => listed(texts.map((text) => `\`${text}\``));
  const effects = [
    ...(scope ? [scope.changesBase ? 'in the base design' : `in \`${scope.environment}\``] : []),
    ...(constants.length > 0 ? [`changes the constant${constants.length > 1 ? 's' : ''} ${quoted(constants)}`] : []),
    ...(lost.length > 0 ? [`removes ${quoted(lost)}`] : []),
  ];
  return effects.length > 0 ? ` (${effects.join('; ')})` : '';
}
