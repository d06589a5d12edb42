import { CstUtils, type AstNode, type CstNode, type LangiumDocument } from 'langium';
import type { InlayHintProvider } from 'langium/lsp';
import { type InlayHint, type Position, type InlayHintParams } from 'vscode-languageserver';
import type { Hint } from '../context.js';
import { isComponent, isExpectation, type Component } from '../generated/ast.js';
import type { ArchLanguageServices } from './all-services.js';
import type { ArchDocument } from '../workspace/imports.js';
import { PARTIAL_NOTE, shownDesignOf } from './shown-design.js';
import { subjectOf } from './subjects.js';
import { RUN_COMMAND } from './code-lens.js';

const NOT_JUDGED: Hint = { label: '? not known', tooltip: 'Expectations are judged when the file has no errors.' };

/**
 * Shows the metrics of a component at the end of its first line, and the result of an expectation at its end. They are updated while the user types,
 * without a simulation. While the text has errors, the metrics are those of `shownDesignOf`, and no expectation has a result.
 */
export class ArchInlayHints implements InlayHintProvider {
  constructor(private readonly services: ArchLanguageServices) {}

  async getInlayHints(document: LangiumDocument, { range }: InlayHintParams): Promise<InlayHint[]> {
    const { insight } = this.services.arch.context;
    const uri = document.uri.toString();
    const shown = shownDesignOf(document, this.services.arch.architectures);
    if (!insight || !shown || !(await insight.ready(shown.architecture))) return [];
    const { architecture, partial, stale } = shown;
    const hints: InlayHint[] = [];
    const add = (cst: CstNode | undefined, hint: Hint | null): void => {
      if (cst && hint && within(cst.range.end, range)) hints.push(toInlayHint(cst.range.end, hint, uri));
    };
    const visit = (node: AstNode): void => {
      if (!isComponent(node)) return;
      const id = subjectOf(node);
      const hint = id === null ? null : insight.hint(architecture, id);
      if (hint) add(hintAnchor(node), partial ? asPartial(hint) : hint);
      for (const member of node.members) visit(member);
    };
    for (const element of (document as ArchDocument).parseResult.value.elements) {
      visit(element);
      if (!isExpectation(element) || !element.$cstNode) continue;
      const { line, character } = element.$cstNode.range.start;
      const index = architecture.expectations.findIndex(({ source: { start } }) => start.line === line && start.character === character);
      if (!partial && !stale) add(element.$cstNode, insight.expectationHint(architecture, index));
      else if (element.limit) add(element.$cstNode, NOT_JUDGED);
    }
    return hints;
  }
}

function asPartial({ label, tooltip }: Hint): Hint {
  return { label: `partial: ${label}`, tooltip: `${PARTIAL_NOTE}\n\n${tooltip}` };
}

/**
 * The node after which the metrics of a component are shown: its last one on its first line, so that they never move the text that is edited.
 */
function hintAnchor({ $cstNode }: Component): CstNode | undefined {
  let last: CstNode | undefined;
  for (const leaf of $cstNode ? CstUtils.flattenCst($cstNode) : []) {
    if (last && leaf.range.end.line > last.range.end.line) break;
    if (!leaf.hidden) last = leaf;
  }
  return last;
}

function toInlayHint(position: Position, { label, tooltip, needsSimulation }: Hint, uri: string): InlayHint {
  const command = { title: 'Simulate the design', command: RUN_COMMAND, arguments: [{ uri, scenario: null }] };
  return {
    position,
    label: needsSimulation === true ? [{ value: `${label} · ` }, { value: 'simulate', command }] : label,
    tooltip: { kind: 'markdown', value: tooltip },
    paddingLeft: true,
  };
}

function within({ line }: Position, { start, end }: { start: Position; end: Position }): boolean {
  return line >= start.line && line <= end.line;
}
