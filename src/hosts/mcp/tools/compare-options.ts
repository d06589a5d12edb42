import { compareOptions } from '../../../api/options/index.js';
import type { OptionFile } from '../../../api/options/request.js';
import { configurationOf } from '../../../features/checks/index.js';
import { optionsDocument, SHARED_FACTS_TITLE } from '../../../features/options/print/document.js';
import type { Variant } from '../../../model/index.js';
import { uriOfPath } from '../../../platform/files/uri.js';
import { fitted, rows, section } from '../answer/budget.js';
import type { Input, Output } from '../schemas.js';
import type { Workspace } from '../workspace.js';

/** Characters of a name in the summary, so that the most options fit the smallest answer. */
const LONGEST_NAME = 40;

/** The schema requires the lists of a change. */
const NO_CHANGE = { not_judged: [], effects: [], changes: [], expectations: [], metrics: [], new_findings: [], resolved_findings: [] };

/** The tool `compare` with `options`. It has the table of `spandrel compare`. */
export async function optionsTable(
  input: Input<'compare'>,
  workspace: Workspace,
  onProgress?: (ratio: number) => void,
): Promise<Output<'compare'>> {
  const { options = [], environments, constants, size } = input;
  const files: OptionFile[] = [];
  let set: Variant['set'];
  for (const [index, { file, text, name }] of options.entries()) {
    const draft = await workspace.open({ file, text, constants });
    const uri = file === undefined ? uriOfPath(workspace.resolve(`option-${index + 1}.arch`)) : draft.uri;
    const { severities } = await configurationOf(uri, workspace.disk.configuration);
    files.push({ uri, text: draft.texts.get(draft.uri) ?? '', name, severities });
    set = draft.variant.set;
  }
  const { comparison } = await compareOptions(
    files,
    workspace.disk,
    { environments, set, size },
    { onProgress: (_, ratio) => onProgress?.(ratio) },
  );
  const document = optionsDocument(comparison, (uri) => workspace.label(uri));
  const { names, notes, legend } = document;
  const columns = names.map((name) => (name.length > LONGEST_NAME ? `…${name.slice(-LONGEST_NAME)}` : name)).join(', ');
  const loads = comparison.loadDifferences.length > 0 ? 'The options have different loads. ' : '';
  return fitted(
    { summary: `${loads}The values are in this order: ${columns}. ${legend}`.trimEnd(), ...NO_CHANGE },
    {
      notes: rows(4, [...document.preface, ...(document.cost?.sentences ?? [])]),
      criteria: section(12, document.rows, ({ criterion, detail, cells, note }) => ({
        criterion: detail === null ? criterion : `${criterion}, ${detail}`,
        values: cells.map(({ text, details }) => [text, ...details].join('; ')),
        ...(note !== null && { note: notes[note - 1] ?? '' }),
      })),
      findings: rows(1, [
        ...document.facts.flatMap((own, option) => own.map((fact) => `${names[option] ?? ''}: ${fact}`)),
        ...document.sharedFacts.map((fact) => `${SHARED_FACTS_TITLE}: ${fact}`),
      ]),
      assumed: rows(1, document.assumptions),
    },
    input.max_tokens,
  );
}
