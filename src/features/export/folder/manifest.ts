import { memoise } from '../../../base/index.js';
import { readPreviousExport, type PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { newerFormat } from '../../../model/index.js';
import { readChoices, type Choices } from './choices.js';
import { isSafePath } from '../output/paths.js';
import { sha256 } from '../output/sha256.js';

/**
 * The manifest in an export folder. It lists the generated files with their texts or line digests, which tells them from files that a user wrote, and is the base
 * of a merge with files that a user edited.
 */
export const MANIFEST = '.spandrel.json';

/** The version of the manifest's format. */
const VERSION = 1;

/** An exported file in a manifest. */
export interface WrittenFile {
  readonly sha256: string;
  /** The exported text. Version 0.1 did not store it, and a file of the library has `lineDigests` instead. */
  readonly text: string | null;
  readonly lineDigests?: string;
  /** The digest of the file with the edits of a user. It is stored only while the export is being written. */
  readonly merged?: string;
  /**
   * The entry before an export that wrote conflict markers. It applies again if the user undoes the merge, or restores the file from version
   * control. Its `merged` is the digest of the file before the merge.
   */
  readonly beforeMarkers?: WrittenFile;
}

/** One export in a manifest. */
export interface Written {
  /** The name of the architecture's file. */
  readonly source: string;
  /** The path of that file from the folder. Version 0.2 did not store it. */
  readonly design: string | undefined;
  /** The environment of the design. Undefined for the base design. */
  readonly environment: string | undefined;
  readonly choices?: Choices | undefined;
  /** Names that the next export uses again. */
  readonly kept: PreviousExport | null;
  readonly files: ReadonlyMap<string, WrittenFile>;
}

/** The text of a manifest. `next` is the export that is about to be written: until it is complete, the digests of both exports count. */
export function manifestText(written: Written, next: Written | null = null): string {
  return `${JSON.stringify({ version: VERSION, ...valueOf(written, false), ...(next && { next: valueOf(next, true) }) }, null, 2)}\n`;
}

/** Texts are stored as lines, so that version control shows and merges their changes. */
function valueOf({ source, design, environment, choices, kept, files }: Written, isNext: boolean): object {
  const entries = [...files].sort(([a], [b]) => (a < b ? -1 : 1));
  return {
    source,
    design,
    environment,
    choices,
    ...(kept ? { kept } : {}),
    files: entries.map(([path, file]) => ({ path, ...fileValueOf(file, isNext) })),
  };
}

function fileValueOf({ sha256: hash, text, lineDigests, merged, beforeMarkers }: WrittenFile, hasMerged: boolean): object {
  return {
    sha256: hash,
    merged: hasMerged ? merged : undefined,
    lines: text?.split('\n'),
    lineDigests,
    beforeMarkers: beforeMarkers && fileValueOf(beforeMarkers, true),
  };
}

/** The digest of a text. Line ends do not count, because a checkout can change them. An export asks several times for each file. */
export const digest = memoise(
  (text: string) => text,
  (text) => sha256(text.replaceAll('\r\n', '\n')),
  512,
);

/** The message for a manifest that a newer version wrote; null for one that can be read. */
export function newerManifest(manifest: string | null): string | null {
  return newerFormat(MANIFEST, field(parseManifest(manifest), 'version'), VERSION);
}

/** The message for the folder of another environment, whose deployment the export would change; null for any other folder. */
export function otherEnvironment(manifest: string | null, environment: string | undefined): string | null {
  const value = parseManifest(manifest);
  const owner = [value, field(value, 'next')].find((each) => filesIn(each).size > 0 && environmentIn(each) !== environment);
  if (owner === undefined) return null;
  const named = (name: string | undefined): string => (name === undefined ? 'the base design' : `the environment ${name}`);
  return `the folder has the export of ${named(environmentIn(owner))}; choose another folder for ${named(environment)}`;
}

/** The message for the folder of another system, whose resources the export would remove; null for any other folder. */
export function otherSystem(manifest: string | null, system: string | undefined): string | null {
  const value = parseManifest(manifest);
  const owner = [value, field(value, 'next')].find((each) => filesIn(each).size > 0 && keptOf(each)?.system !== system);
  if (owner === undefined) return null;
  const named = (name: string | undefined): string => (name === undefined ? 'the whole design' : `the system ${name}`);
  return `the folder has the export of ${named(keptOf(owner)?.system)}; choose another folder for ${named(system)}`;
}

/** The file of the design that was exported last, also by an interrupted export. */
export function designIn(manifest: string | null): Pick<Written, 'source' | 'design'> {
  const value = parseManifest(manifest);
  return sourceIn(field(value, 'next') ?? value);
}

/** The names that an export used, from its manifest. */
export function keptIn(manifest: string | null): PreviousExport {
  return readPreviousExport(field(parseManifest(manifest), 'kept'));
}

/**
 * The last complete export, plus the files that an interrupted one has written since. `current` has the texts in the folder. If a file has two
 * digests, the one of its current text is used.
 */
export function writtenBy(manifest: string | null, current: ReadonlyMap<string, string>): Written {
  const value = parseManifest(manifest);
  const files = filesIn(value);
  for (const [path, next] of filesIn(field(value, 'next')))
    if (!files.has(path) || isWritten(next, current.get(path))) files.set(path, next);
  for (const [path, { beforeMarkers }] of files)
    if (beforeMarkers && isRestored(beforeMarkers, current.get(path))) files.set(path, beforeMarkers);
  // A text that was changed in the manifest would be a wrong base for a merge.
  for (const [path, file] of files) if (file.text !== null && digest(file.text) !== file.sha256) files.set(path, { ...file, text: null });
  return { ...headOf(isFirstExport(value) ? field(value, 'next') : value), files };
}

/** True for the manifest of an interrupted export into a folder without an earlier one. */
function isFirstExport(value: unknown): boolean {
  return field(value, 'next') !== undefined && field(value, 'kept') === undefined && filesIn(value).size === 0;
}

function isWritten({ sha256: hash, merged }: WrittenFile, present: string | undefined): boolean {
  return present !== undefined && digest(present) === (merged ?? hash);
}

/** True if a file has the text of an earlier export again, with or without the edits that it had. */
function isRestored({ sha256: hash, merged }: WrittenFile, present: string | undefined): boolean {
  return present !== undefined && [hash, merged].includes(digest(present));
}

/** The paths of all files in a manifest. */
export function pathsIn(manifest: string | null): string[] {
  const value = parseManifest(manifest);
  return [...new Set([...filesIn(value).keys(), ...filesIn(field(value, 'next')).keys()])];
}

/** The exported texts in a manifest, by path. */
export function textsIn(manifest: string | null): Map<string, string> {
  return new Map([...filesIn(parseManifest(manifest))].flatMap(([path, { text }]) => (text === null ? [] : [[path, text] as const])));
}

/** Gives each file without a stored text that of the folder, which can have edits of a user. */
export function withTexts(manifest: string | null, current: ReadonlyMap<string, string>): string | null {
  const value = parseManifest(manifest);
  const entries = [...filesIn(value)];
  if (entries.every(([, { text }]) => text !== null)) return manifest;
  const files = entries.map(([path, { sha256: hash, text, lineDigests }]) => ({
    path,
    sha256: hash,
    lineDigests,
    lines: (text ?? current.get(path))?.split(/\r?\n/),
  }));
  return withFiles(manifest, files);
}

/** A manifest with other entries for its files. */
export function withFiles(manifest: string | null, files: readonly object[]): string {
  return JSON.stringify({ ...(parseManifest(manifest) as object), files });
}

/**
 * Completes the manifest of an interrupted export that had written all its files, because a user can have applied them. An interrupted first export
 * is always completed: it has chosen the layout and the names of the folder. Any other manifest is returned unchanged.
 */
export function completed(manifest: string | null, current: ReadonlyMap<string, string>): string | null {
  const value = parseManifest(manifest);
  const next = field(value, 'next');
  if (next === undefined) return manifest;
  const [before, after] = [filesIn(value), filesIn(next)];
  const isComplete = [...after].every(([path, file]) => file.sha256 === before.get(path)?.sha256 || isWritten(file, current.get(path)));
  return isComplete || isFirstExport(value) ? manifestText({ ...headOf(next), files: after }) : manifest;
}

/** The files of the last complete export. */
export function writtenFilesIn(manifest: string | null): ReadonlyMap<string, WrittenFile> {
  return filesIn(parseManifest(manifest));
}

/** The choices of the last export, also of an interrupted one. */
export function choicesIn(manifest: string | null): Choices | undefined {
  const value = parseManifest(manifest);
  return readChoices(field(field(value, 'next') ?? value, 'choices'));
}

function headOf(value: unknown): Omit<Written, 'files'> {
  return { ...sourceIn(value), environment: environmentIn(value), choices: readChoices(field(value, 'choices')), kept: keptOf(value) };
}

function keptOf(value: unknown): PreviousExport | null {
  const kept = field(value, 'kept');
  return kept === undefined ? null : readPreviousExport(kept);
}

function sourceIn(value: unknown): Pick<Written, 'source' | 'design'> {
  const source = field(value, 'source');
  const design = field(value, 'design');
  return { source: typeof source === 'string' ? source : '', design: typeof design === 'string' ? design : undefined };
}

function environmentIn(value: unknown): string | undefined {
  const environment = field(value, 'environment');
  return typeof environment === 'string' ? environment : undefined;
}

/**
 * The value of a manifest, or null if it is not JSON. Notes ask users to delete a line, which can leave a comma before a bracket. No string of JSON
 * has a line break. An export reads the same text many times, so callers share the value and must not change it.
 */
export const parseManifest = memoise((text: string | null) => text ?? 'null', parsed, 4);

function parsed(text: string | null): unknown {
  try {
    return JSON.parse(text?.replace(/^\uFEFF|,(?=\r?\n\s*[\]}])/g, '') ?? 'null');
  } catch {
    return null;
  }
}

function field(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name) ? (value as Record<string, unknown>)[name] : undefined;
}

/** The files by path. The manifest is untrusted: paths outside the folder are dropped. */
function filesIn(value: unknown): Map<string, WrittenFile> {
  const found = new Map<string, WrittenFile>();
  const files = field(value, 'files');
  if (!Array.isArray(files)) return found;
  for (const entry of files as unknown[]) {
    const path = field(entry, 'path');
    const file = readEntry(entry);
    if (typeof path !== 'string' || !file || !isSafePath(path) || path === MANIFEST) continue;
    const beforeMarkers = readEntry(field(entry, 'beforeMarkers'));
    found.set(path, { ...file, ...(beforeMarkers && { beforeMarkers }) });
  }
  return found;
}

function readEntry(entry: unknown): WrittenFile | null {
  const [hash, merged, lines, lineDigests] = ['sha256', 'merged', 'lines', 'lineDigests'].map((name) => field(entry, name));
  if (typeof hash !== 'string') return null;
  return {
    sha256: hash,
    text: Array.isArray(lines) && lines.every((line) => typeof line === 'string') ? lines.join('\n') : null,
    ...(typeof lineDigests === 'string' && { lineDigests }),
    ...(typeof merged === 'string' && { merged }),
  };
}
