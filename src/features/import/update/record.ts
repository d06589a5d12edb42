import { at, entries, fromJson, text, texts } from '../data.js';
import { readText, type Disk } from '../input/disk.js';
import { ImportError } from '../system.js';
import { newerFormat } from '../../../model/format-version.js';

const VERSION = 1;

/** The file beside a design that the next update needs. In the file, paths are relative to the design. `-` is standard input. */
export interface ImportRecord {
  readonly sources: readonly string[];
  /** The files among and below the sources that described a part of the system. */
  readonly files: readonly string[];
  /** The files with content that the sources refer to, such as `.env`. */
  readonly referenced: readonly string[];
  readonly unreadable: readonly string[];
  /** The paths that identify the imported deployments. */
  readonly deployments: readonly string[];
  /** True when Helm or Kustomize has rendered a source. It is no permission to run them again. */
  readonly rendered: boolean;
  /** The values of `--var`, without secrets. */
  readonly variables: ReadonlyMap<string, string>;
  /** The unedited result. */
  readonly design: string;
}

/** `moved` converts each path. Undefined when the file does not exist. */
export function readRecord(file: string, disk: Disk, moved: (path: string) => string): ImportRecord | undefined {
  if (disk.kind(file) === null) return undefined;
  const record = fromJson(readText(disk, file));
  const newer = newerFormat(file, at(record, 'version'), VERSION);
  if (newer !== null) throw new ImportError(newer);
  if (!Array.isArray(at(record, 'design'))) throw new ImportError(`${file} is damaged; restore it, or delete it and name the sources`);
  const paths = (key: string): string[] => texts(record, key).map(moved);
  return {
    sources: paths('sources'),
    files: paths('files'),
    referenced: paths('referenced'),
    unreadable: paths('unreadable'),
    deployments: paths('deployments'),
    rendered: at(record, 'rendered') === true,
    variables: new Map(entries(record, 'variables').map(([name, value]) => [name, text(value)])),
    design: texts(record, 'design').join('\n'),
  };
}

export function recordText(
  { sources, files, referenced, unreadable, deployments, rendered, variables, design }: ImportRecord,
  moved: (path: string) => string,
): string {
  const stored = {
    version: VERSION,
    sources: sources.map(moved),
    files: files.map(moved),
    referenced: referenced.map(moved),
    unreadable: unreadable.map(moved),
    deployments: deployments.map(moved),
    rendered: rendered || undefined,
    variables: variables.size > 0 ? Object.fromEntries(variables) : undefined,
    design: design.split('\n'),
  };
  return `${JSON.stringify(stored, null, 2)}\n`;
}
