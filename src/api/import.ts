import { unquoteText } from '../model/index.js';
import { oneLine, shortList } from '../base/index.js';
import { commandWords, importSystem, NothingFound, summaryOf, type Imported, type ImportOptions } from '../features/import/index.js';
import { hasDrawnWords } from '../features/import/design/print.js';
import { noContents } from '../features/import/input/contents.js';
import type { Disk } from '../features/import/input/disk.js';
import { ImportError, type Contents } from '../features/import/system.js';
import { isIn, lostSource, usedFiles, type LostSource } from '../features/import/update/lost-sources.js';
import { unanswered, withQuestions } from '../features/import/update/questions.js';
import { readRecord, recordText, type ImportRecord } from '../features/import/update/record.js';
import { listRemovals, type Removal } from '../features/import/update/removals.js';
import { updateDesign, type Updated } from '../features/import/update/update.js';
import { valuesOf } from '../features/import/variables/given.js';

export interface ImportSources {
  /** The sources; `-` is standard input. An update without paths reads the recorded sources. */
  readonly paths: readonly string[];
  /** The path of the design. */
  readonly design: string;
  /** The text of the design, for an update. */
  readonly existing?: string | undefined;
  /** Values for the variables of the sources, each as `NAME=VALUE`. An update adds them to the recorded ones. */
  readonly variables?: readonly string[] | undefined;
}

/** The files of an import. The defaults fit one folder without links. Paths have `/` between their names. */
export interface ImportFiles {
  readonly disk: Disk;
  /** The name of standard input on the disk. */
  readonly stdin?: string;
  /** True after `render` of the disk has run a program. */
  readonly hasRendered?: () => boolean;
  /** One spelling for each file, by which paths are compared. */
  readonly plain?: (path: string) => string;
  /** The paths in a record are relative to its design. */
  readonly fromRecord?: (path: string) => string;
  readonly toRecord?: (path: string) => string;
  readonly absolute?: (path: string) => string;
  /** The names of the folders from the root to a source. */
  readonly foldersOf?: (source: string) => readonly string[];
  readonly isLink?: (path: string) => boolean;
}

const MAX_NAMED_REMOVALS = 12;

const same = (path: string): string => path;

/** The new text of a design, with `\n` as line end. */
export interface ImportProposal extends Updated {
  readonly imported: Imported;
  readonly summary: readonly string[];
  /** The parts of the design that an update takes out. A host needs the user's consent before it writes such a text. */
  readonly removals: readonly Removal[];
  /** True when a request with `render` can give more. */
  readonly canRender: boolean;
  /** The file beside the design that the next update needs. It has the sources and the unedited result. */
  readonly record: { readonly path: string; readonly text: string; readonly inputs: readonly string[] };
}

export interface ImportRefusal {
  readonly error: string;
  /** True when the update works once the user names its sources. */
  readonly needsSources?: boolean;
  readonly canRender?: boolean;
}

/** The command that updates a design from some sources. */
export function updateCommand(design: string, sources: readonly string[]): string {
  const words = [design, ...(sources.length > 0 ? sources : ['SOURCE...'])];
  return `spandrel import --update ${commandWords(words)}`;
}

/** `cache pages, api -> db and api.replicas`. */
export function describeRemovals(removals: readonly Removal[]): string {
  return shortList(
    removals.map(({ name }) => name),
    MAX_NAMED_REMOVALS,
  );
}

/** Imports or updates a design, and writes nothing. */
export function importDesign(
  { paths, design, existing, variables = [] }: ImportSources,
  place: ImportFiles,
): ImportProposal | ImportRefusal {
  const { disk, stdin = '-', plain = same, fromRecord = same, toRecord = same, absolute = same, foldersOf = () => [] } = place;
  const contents = noContents();
  const recordPath = `${design.replace(/\.arch$/i, '')}.import.json`;
  try {
    const record =
      existing === undefined ? undefined : readRecord(recordPath, disk, (source) => (source === '-' ? stdin : fromRecord(source)));
    const given = paths.map((source) => (source === '-' ? stdin : source));
    const sources = given.length > 0 ? given : (record?.sources ?? []);
    if (given.length === 0 && (sources.length === 0 || sources.includes(stdin))) {
      const cause = sources.length === 0 ? `${recordPath} does not exist` : `${design} was imported from standard input`;
      return { error: `${cause}; name the sources: ${updateCommand(design, [])}`, needsSources: true };
    }
    const isRecorded = sources.map(plain).join() === record?.sources.join();
    if (record?.rendered === true && isRecorded && !disk.render)
      return { error: `${design} was imported with Helm or Kustomize; add --render to run them again`, canRender: true };
    const options = {
      // The name of a design is a part of the names in its exports, so an update keeps it.
      title: record === undefined ? titleOf(sources.map(foldersOf)) : recordedTitle(record),
      keepsTitle: record !== undefined,
      reading: existing !== undefined && hasInferredDrawing(record, existing) ? ('inferred' as const) : ('literal' as const),
      deployments: record?.deployments,
      variables: valuesOf(variables, record?.variables),
    };
    const { imported: found, files, referenced } = importAgain(sources, place, design, record, options, contents);
    const openQuestions = unanswered(found.openQuestions, record?.design ?? '', existing ?? '');
    const imported = {
      ...asking(found, toRecord, record?.design ?? '', existing ?? ''),
      openQuestions,
      questions: openQuestions.map(({ text }) => text),
    };
    const updated =
      existing === undefined
        ? { text: imported.text, conflicts: [] }
        : updateDesign(record?.design ?? '', existing.replaceAll('\r\n', '\n'), imported.text);
    const stored = {
      sources,
      files,
      referenced,
      unreadable: imported.unreadable.map((file) => file.path),
      deployments: imported.deployments,
      rendered: place.hasRendered?.() === true,
      variables: new Map(Object.entries(imported.variables)),
      design: imported.text,
    };
    const conflicts = updated.conflicts.length > 0 ? ['', 'Not applied', ...updated.conflicts.map((line) => `  ${line}`)] : [];
    return {
      ...updated,
      removals: existing === undefined ? [] : listRemovals(existing.replaceAll('\r\n', '\n'), updated.text),
      imported,
      canRender: contents.canRender === true,
      summary: [...summaryOf(imported, updated.text === imported.text ? design : undefined), ...conflicts],
      record: {
        path: recordPath,
        text: recordText(stored, (source) => (source === stdin ? '-' : toRecord(source))),
        inputs: [design, ...files, ...referenced].map(absolute),
      },
    };
  } catch (error) {
    if (error instanceof ImportError) return { error: error.message, canRender: contents.canRender === true };
    throw error;
  }
}

/** Writes the questions of an import into its design, with paths that are relative to it. */
function asking(imported: Imported, relative: (path: string) => string, previous: string, existing: string): Imported {
  const moved = (file: string): string => file.replace(/^.*?(?=(?::\d+|\/)?$)/, (path) => oneLine(relative(path)));
  const text = withQuestions(
    imported.text,
    imported.openQuestions.map((each) => ({ ...each, files: each.files.map(moved) })),
    previous,
    existing,
  );
  const added = text.split('\n').length - imported.text.split('\n').length;
  return { ...imported, text, assumptions: imported.assumptions.map((each) => ({ ...each, line: each.line + added })) };
}

/** Folders whose name says nothing about the system. */
const GENERAL_FOLDER =
  /^(?:\..*|k8s|kube(?:rnetes)?(?:-manifests)?|manifests?|deploy(?:ments?)?|docker|compose|infra(?:structure)?|terraform|tf|iac|ops|kustomize|helm|charts?|overlays|bases?|envs?|environments|cdk\.out|src|ha|install|prod(?:uction)?|staging|dev(?:elopment)?)$/i;

/** The name of the nearest folder that contains all sources, and that is named after the system. */
function titleOf([first = [], ...others]: readonly (readonly string[])[]): string | undefined {
  const end = first.findIndex((name, index) => others.some((other) => other[index] !== name));
  return first.slice(1, end < 0 ? undefined : end).findLast((name) => name !== '' && !GENERAL_FOLDER.test(name));
}

/** True for a design that may have servers and flows in place of the boxes of a drawing. Its edits refer to these, so an update guesses them too. */
function hasInferredDrawing(record: ImportRecord | undefined, existing: string): boolean {
  const files = record?.files ?? [];
  const hasNoDrawing = files.length > 0 && files.every((file) => /\.(?:ya?ml|tf|tfvars|hcl)$/i.test(file));
  return !hasNoDrawing && !hasDrawnWords(record?.design ?? existing);
}

function recordedTitle(record: ImportRecord): string | undefined {
  const quoted = /^architecture \w+ (".*")$/m.exec(record.design)?.[1];
  return quoted && unquoteText(quoted);
}

const PROBLEMS: Readonly<Record<LostSource['content'], string>> = {
  empty: 'is empty',
  text: 'is in no supported format',
  other: 'is in no supported format',
  unreadable: 'cannot be read',
  none: 'contains no source',
};

/** Imports the sources. With a record, refuses those whose components would vanish from the design by accident. */
function importAgain(
  sources: readonly string[],
  { disk, stdin, plain = same, isLink }: ImportFiles,
  design: string,
  record: ImportRecord | undefined,
  options: ImportOptions,
  contents: Contents,
): { imported: Imported; files: string[]; referenced: string[] } {
  const refusal = (problem: string, lost: string, named: boolean): ImportError => {
    const others = sources.filter((source) => plain(source) !== lost).map((source) => (source === stdin ? '-' : source));
    const drop = named ? `name the other sources: ${updateCommand(design, others)}` : 'delete it';
    return new ImportError(`${problem}. ${design} was not changed. To drop this source on purpose, ${drop}`);
  };
  const missing = record?.sources.find((source) => sources === record.sources && disk.kind(source) === null);
  if (missing !== undefined) throw refusal(`${missing} does not exist`, missing, true);

  let result: Imported | NothingFound;
  try {
    result = importSystem(sources, disk, contents, options);
  } catch (error) {
    if (!(error instanceof NothingFound)) throw error;
    result = error;
  }
  const respelled = <T>(map: ReadonlyMap<string, T>): Map<string, T> => new Map([...map].map(([file, value]) => [plain(file), value]));
  const [files, referenced] = [respelled(contents.files), respelled(contents.referenced)];
  if (record) {
    // The message of the parser has the line.
    const broken = result.unreadable.find((file) => !record.unreadable.includes(plain(file.path)));
    if (broken) throw refusal(broken.message, broken.path, false);
    // The list of a folder leaves out a link without a target, as if it had been deleted.
    const isListed = (file: string): boolean => sources.some((source) => isIn(plain(source))(file));
    const link = record.files.find((file) => isListed(file) && disk.kind(file) === null && isLink?.(file));
    if (link !== undefined) throw refusal(`${link} is a link to a file that does not exist`, link, false);
    const lost = lostSource(record, sources.map(plain), { files, referenced });
    if (lost) throw refusal(`${lost.path} ${PROBLEMS[lost.content]}`, lost.path, lost.named);
  }
  if (result instanceof NothingFound) throw result;
  return { imported: result, files: usedFiles(files), referenced: usedFiles(referenced).filter((file) => files.get(file) !== 'used') };
}
