import { AstUtils, CstUtils, URI, type LangiumDocuments } from 'langium';
import type { Architecture, Change } from '../../../src/model/index.js';
import { isAssignment, isConstant, type Value } from '../../generated/ast.js';
import { spanOf } from '../../validation/report.js';
import type { EditResult } from './design-edits.js';
import { blockOf } from './environment-changes.js';
import { effectsText, planEdit } from './plan.js';

/** Changes of a design, with new values of its constants as the language writes them. */
export interface ValueChanges {
  readonly changes: readonly Change[];
  readonly constants: readonly (readonly [name: string, text: string])[];
}

/** One edit for several changes. In an environment, a constant gets its value in the block of that environment. */
export function editValues({ changes, constants }: ValueChanges, architecture: Architecture, documents: LangiumDocuments): EditResult {
  const block = blockOf(architecture, documents);
  const replaced: Change[] = [];
  const assigned: string[] = [];
  for (const [name, text] of constants) {
    const value = valueOf(name, architecture, documents);
    if (!value) return { ok: false, error: `The constant ${name} is no longer in the text.` };
    if (architecture.environment !== undefined && !AstUtils.hasContainerOfType(value, (node) => node === block))
      assigned.push(`${name} = ${text}`);
    else replaced.push({ change: 'replace', source: spanOf(value), text });
  }
  const planned = planEdit([...replaced, ...changes], architecture, documents, assigned);
  if (!planned) return { ok: false, error: 'A component is no longer in the text.' };
  return { ok: true, edit: planned.edit, component: null, effects: effectsText(planned) };
}

/** The value that a constant has in the architecture: that of its `let`, or of its assignment in the environment. */
function valueOf(name: string, { constants = [] }: Architecture, documents: LangiumDocuments): Value | undefined {
  const source = constants.find((each) => each.name === name)?.source;
  if (!source) return undefined;
  const document = documents.getDocument(URI.parse(source.file));
  const root = document?.parseResult.value.$cstNode;
  const leaf = root && CstUtils.findLeafNodeAtOffset(root, document.textDocument.offsetAt(source.start));
  return AstUtils.getContainerOfType(leaf?.astNode, (node) => isConstant(node) || isAssignment(node))?.value;
}
