// The record of an export into an empty folder, before the design is judged as deployed.
import { startExport } from '../../src/api/export.js';
import { README, type ExportFile } from '../../src/features/export/output/files.js';
import { architectureOf, type RecordedDesign } from './designs.js';
import { recordText, withoutPriceDates } from './lines.js';

interface RecordedExport {
  readonly target: 'terraform' | 'cdk';
  /** Also records the files that are nearly the same for every design. */
  readonly isWhole: boolean;
}

const COMMON = /^(?:README\.md|\.gitignore|\.gitattributes|terraform\.tf|backend\.tf\.example|package\.json|tsconfig\.json)$/;
/** The files that pin tools and packages. */
const PINNING = /^(?:terraform\.tf|package\.json)$/;

export async function exportText(design: RecordedDesign, { target, isWhole }: RecordedExport): Promise<string> {
  const { draft } = await startExport({ architecture: await architectureOf(design) }, { target, previous: null });
  const isPrinted = ({ path, isLibrary }: ExportFile): boolean => !isLibrary && (isWhole || !COMMON.test(path));
  const others = draft.files.flatMap((file) => (isPrinted(file) ? [] : file.path.replace(/^(modules\/[^/]+\/).*/, '$1')));
  return recordText([
    listLines(
      'Refusals',
      draft.refusals.map(({ component, message }) => `${component}: ${message}`),
    ),
    listLines('Consequences', draft.consequences?.map(({ message }) => message) ?? []),
    listLines('Notes', draft.notes),
    listLines('Files whose text is not recorded', [...new Set(others)]),
    ...draft.files.filter(isPrinted).map((file) => [`==> ${file.path} <==`, stableText(file)]),
  ]);
}

function stableText({ path, text }: ExportFile): string {
  if (path === README) return withoutPriceDates(text);
  return PINNING.test(path) ? text.replaceAll(/\d+(?:\.\d+)+/g, 'VERSION') : text;
}

const listLines = (title: string, items: readonly string[]): string[] =>
  items.length > 0 ? [title, ...items.map((each) => `  ${each}`)] : [];
