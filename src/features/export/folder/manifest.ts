import * as v from 'valibot';
import { memoise } from '../../../base/index.js';
import { NO_PREVIOUS_EXPORT, type PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { newerFormat } from '../../../model/index.js';
import type { Choices } from './choices.js';
import { ManifestRefused } from './export-lock.js';
import { StoredManifest, type StoredExport, type StoredFile } from './manifest-schema.js';
import { sha256 } from '../output/sha256.js';

/**
 * The manifest in an export folder. It lists the generated files with their texts or line digests, which tells them from files that a user wrote, and is the base
 * of a merge with files that a user edited.
 */
export const MANIFEST = '.spandrel.json';

/** The version of the manifest's format. */
const VERSION = 2;

/** An exported file in a manifest. */
export interface WrittenFile {
  readonly sha256: string;
  /** The exported text. A file of the library has `lineDigests` instead. */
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
  /** The path of that file from the folder. Undefined for a design without a file. */
  readonly design: string | undefined;
  /** The environment of the design. Undefined for the base design. */
  readonly environment: string | undefined;
  readonly choices?: Choices | undefined;
  /** Names that the next export uses again. */
  readonly kept: PreviousExport | null;
  readonly files: ReadonlyMap<string, WrittenFile>;
}

export interface Manifest extends Written {
  readonly version: number;
  /** An export that was interrupted. */
  readonly next: Written | null;
}

/** The text of a manifest. `next` is the export that is about to be written: until it is complete, the digests of both exports count. */
export function manifestText(written: Written, next: Written | null = null, version = VERSION): string {
  return `${JSON.stringify({ version, ...valueOf(written, false), ...(next && { next: valueOf(next, true) }) }, null, 2)}\n`;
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

const EMPTY: Manifest = {
  version: VERSION,
  source: '',
  design: undefined,
  environment: undefined,
  kept: null,
  files: new Map(),
  next: null,
};

/** Throws `ManifestRefused` for a manifest that is damaged, or of a newer version. An export reads the same text many times, so callers share the result. */
export function readManifest(text: string | null): Manifest {
  return text === null ? EMPTY : parseOnce(text);
}

const parseOnce = memoise((text: string) => text, parseManifest, 4);

function parseManifest(text: string): Manifest {
  if (/^(?:<{7}|={7}|>{7})/m.test(text)) throw describeDamage('has conflict markers');
  if (text.trim() === '') throw describeDamage('is empty');
  const value = parseJson(text);
  if (!v.is(v.object({ version: v.number() }), value)) throw describeDamage('is not a manifest of Spandrel');
  const newer = newerFormat(MANIFEST, value.version, VERSION);
  if (newer !== null) throw new ManifestRefused(`${newer}. Upgrade Spandrel`);
  const stored = requireValid(StoredManifest, value);
  return { ...readExport(stored), version: stored.version, next: stored.next ? readExport(stored.next) : null };
}

/** A user who deletes a line can leave a comma before a bracket. No string of JSON has a line break. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^\uFEFF|,(?=\r?\n\s*[\]}])/g, ''));
  } catch {
    throw describeDamage('is incomplete, or is not JSON');
  }
}

/** Validates fields of a manifest. The refusal names the first invalid one. */
export function requireValid<S extends v.GenericSchema>(schema: S, value: unknown): v.InferOutput<S> {
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (result.success) return result.output;
  const path = v.getDotPath(result.issues[0]) ?? '';
  throw describeDamage(`has an invalid value in \`${/kept\.\w+|kept|files/.exec(path)?.[0] ?? path}\``);
}

export const UNKNOWN_STORES = `so the export cannot tell which data a deployment would destroy. Restore it from version control. Without a copy, export the deployed design into an empty folder with the version of Spandrel that wrote this one, and take the ${MANIFEST} from there`;

function describeDamage(damage: string): ManifestRefused {
  return new ManifestRefused(`${MANIFEST} ${damage}, ${UNKNOWN_STORES}`);
}

function readExport({ source, design, environment, choices, kept, files }: StoredExport): Written {
  const entries = files
    .filter(({ path }) => path !== MANIFEST)
    .map(
      ({ path, beforeMarkers, ...file }) =>
        [path, { ...readFile(file), ...(beforeMarkers && { beforeMarkers: readFile(beforeMarkers) }) }] as const,
    );
  return { source, design, environment, choices, kept: kept ?? null, files: new Map(entries) };
}

function readFile({ lines, ...digests }: StoredFile): WrittenFile {
  return { ...digests, text: lines?.join('\n') ?? null };
}

/** True for a manifest that needs the migration before an export can read it. */
export function isOutdated(manifest: string | null): boolean {
  return readManifest(manifest).version < VERSION;
}

/** The exports of a manifest that have files. */
function listExports(text: string | null): Written[] {
  const manifest = readManifest(text);
  return [manifest, manifest.next ?? EMPTY].filter(({ files }) => files.size > 0);
}

/** The message for the folder of another environment, whose deployment the export would change; null for any other folder. */
export function otherEnvironment(manifest: string | null, environment: string | undefined): string | null {
  const owner = listExports(manifest).find((each) => each.environment !== environment);
  if (owner === undefined) return null;
  const named = (name: string | undefined): string => (name === undefined ? 'the base design' : `the environment ${name}`);
  return `the folder has the export of ${named(owner.environment)}; choose another folder for ${named(environment)}`;
}

/** The message for the folder of another system, whose resources the export would remove; null for any other folder. */
export function otherSystem(manifest: string | null, system: string | undefined): string | null {
  const owner = listExports(manifest).find(({ kept }) => kept?.system !== system);
  if (owner === undefined) return null;
  const named = (name: string | undefined): string => (name === undefined ? 'the whole design' : `the system ${name}`);
  return `the folder has the export of ${named(owner.kept?.system)}; choose another folder for ${named(system)}`;
}

/** The file of the design that was exported last, also by an interrupted export. */
export function designIn(text: string | null): Pick<Written, 'source' | 'design'> {
  const manifest = readManifest(text);
  return manifest.next ?? manifest;
}

/** The choices of the last export, also of an interrupted one. */
export function choicesIn(text: string | null): Choices | undefined {
  const manifest = readManifest(text);
  return (manifest.next ?? manifest).choices;
}

/** The names that an export used, from its manifest. */
export function keptIn(manifest: string | null): PreviousExport {
  return readManifest(manifest).kept ?? NO_PREVIOUS_EXPORT;
}

/**
 * The last complete export, plus the files that an interrupted one has written since. `current` has the texts in the folder. If a file has two
 * digests, the one of its current text is used.
 */
export function writtenBy(text: string | null, current: ReadonlyMap<string, string>): Written {
  const manifest = readManifest(text);
  const files = new Map(manifest.files);
  for (const [path, next] of manifest.next?.files ?? []) if (!files.has(path) || isWritten(next, current.get(path))) files.set(path, next);
  for (const [path, { beforeMarkers }] of files)
    if (beforeMarkers && isRestored(beforeMarkers, current.get(path))) files.set(path, beforeMarkers);
  // A text that was changed in the manifest would be a wrong base for a merge.
  for (const [path, file] of files) if (file.text !== null && digest(file.text) !== file.sha256) files.set(path, { ...file, text: null });
  return { ...(isEmpty(manifest) ? (manifest.next ?? manifest) : manifest), files };
}

function isEmpty({ kept, files }: Written): boolean {
  return kept === null && files.size === 0;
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
  return [...new Set(listExports(manifest).flatMap(({ files }) => [...files.keys()]))];
}

/** The files of the last complete export. */
export function writtenFilesIn(manifest: string | null): ReadonlyMap<string, WrittenFile> {
  return readManifest(manifest).files;
}

/** The exported texts in a manifest, by path. */
export function textsIn(manifest: string | null): Map<string, string> {
  return new Map([...writtenFilesIn(manifest)].flatMap(([path, { text }]) => (text === null ? [] : [[path, text] as const])));
}

/** Gives each file without a stored text that of the folder, which can have edits of a user. */
export function withTexts(text: string | null, current: ReadonlyMap<string, string>): string | null {
  const manifest = readManifest(text);
  const entries = [...manifest.files];
  if (entries.every(([, file]) => file.text !== null)) return text;
  const files = new Map(
    entries.map(([path, file]) => [path, { ...file, text: file.text ?? current.get(path)?.replaceAll('\r\n', '\n') ?? null }]),
  );
  return manifestText({ ...manifest, files }, manifest.next, manifest.version);
}

/**
 * Completes the manifest of an interrupted export that had written all its files, because a user can have applied them. An interrupted first export
 * is always completed: it has chosen the names of the folder. Any other manifest is returned unchanged.
 */
export function completed(text: string | null, current: ReadonlyMap<string, string>): string | null {
  const manifest = readManifest(text);
  const { next, files, version } = manifest;
  if (next === null) return text;
  const isComplete = [...next.files].every(([path, file]) => file.sha256 === files.get(path)?.sha256 || isWritten(file, current.get(path)));
  return isComplete || isEmpty(manifest) ? manifestText(next, null, version) : text;
}
