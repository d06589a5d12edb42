// An export beside files of the user that have the names of exported ones. The exporters know only the usual names.
import type { Exported } from '../../judgement/draft.js';
import type { ExportFile, ExportFolder } from '../../output/files.js';
import type { Unfinished } from '../folder.js';
import { GIT_ATTRIBUTES, isExportedMarks, ownMarksNotes } from '../generated-marks.js';
import { digest, pathsIn, withFiles, writtenFilesIn } from '../manifest.js';
import { isAt, moved, movesIn, possibleMoves, type Move } from './movable.js';

type Made = Exported | Unfinished<Exported>;

/** Makes an export whose files avoid those of the user. A file keeps the name that the manifest lists. */
export async function besideOwnFiles(
  folder: ExportFolder,
  previous: string | null,
  make: (previous: string | null) => Made | Promise<Made>,
): Promise<Made> {
  const listed = pathsIn(previous);
  const made = await make(withUsualNames(previous, movesIn(listed)));
  const { files } = 'finish' in made ? made.draft : made;
  const possible = possibleMoves(files.map(({ path }) => path));
  const needed: Move[] = [];
  for (const move of possible) if (await isNeeded(move, files, listed, folder)) needed.push(move);
  const ownMarks = await ownAttributes(files, listed, folder);
  if (needed.length === 0 && ownMarks === null) return made;
  // A reference has only the name, so the files of that name in all clusters move together.
  const moves = possible.filter(({ from, references }) =>
    needed.some((each) => each.references === references && each.from.name === from.name),
  );
  const notes = needed.map(({ from, to }) => `${from.path}: This name is left to your own files. The export uses ${to.path} instead.`);
  if (ownMarks !== null) notes.push(...ownMarksNotes(ownMarks, files));
  const renamed = (exported: Exported): Exported => ({
    ...exported,
    files: exported.files.filter(({ path }) => ownMarks === null || path !== GIT_ATTRIBUTES).map((file) => moved(file, moves)),
    notes: [...exported.notes, ...notes],
  });
  return 'finish' in made
    ? { draft: renamed(made.draft), finish: async (isWritten) => renamed(await made.finish(isWritten)) }
    : renamed(made);
}

/** The text of the owner's `.gitattributes`, or null. Git reads no other name, so the export then writes none. */
async function ownAttributes(files: readonly ExportFile[], listed: readonly string[], folder: ExportFolder): Promise<string | null> {
  if (listed.includes(GIT_ATTRIBUTES) || !files.some(({ path }) => path === GIT_ATTRIBUTES)) return null;
  const text = await folder.read(GIT_ATTRIBUTES);
  return text === null || isExportedMarks(text) ? null : text;
}

async function isNeeded(move: Move, files: readonly ExportFile[], listed: readonly string[], folder: ExportFolder): Promise<boolean> {
  if (listed.some((path) => isAt(move.to, path))) return true;
  if (listed.some((path) => isAt(move.from, path))) return false;
  const present: string[] = [];
  const wanted: string[] = [];
  for (const { path, text } of files.filter((file) => isAt(move.from, file.path))) {
    const found = await folder.read(path);
    if (found === null) continue;
    present.push(found);
    wanted.push(text);
  }
  return present.length > 0 && !isEarlierExport(present.join('\n'), wanted.join('\n'));
}

/** The share of equal lines from which a text counts as a version of an exported one. */
const EXPORTED_SHARE = 1 / 3;

/** True for the text of an export that has lost its manifest. A second file beside it would declare its resources twice. */
function isEarlierExport(present: string, wanted: string): boolean {
  const linesOf = (text: string): Set<string> => new Set(text.replace(/[ \r]/g, '').match(/\w.*/g));
  const before = linesOf(present);
  const after = linesOf(wanted);
  return (
    wanted.startsWith(present) || [...before].filter((line) => after.has(line)).length >= EXPORTED_SHARE * Math.max(before.size, after.size)
  );
}

function withUsualNames(manifest: string | null, moves: readonly Move[]): string | null {
  if (manifest === null || moves.length === 0) return manifest;
  const back = moves.map((move) => ({ ...move, from: move.to, to: move.from }));
  const files = [...writtenFilesIn(manifest)].map(([path, { text, ...entry }]) => {
    const usual = moved({ path, text: text ?? '' }, back);
    if (text === null) return { ...entry, path: usual.path };
    return {
      ...entry,
      ...(digest(text) === entry.sha256 && { sha256: digest(usual.text) }),
      path: usual.path,
      lines: usual.text.split('\n'),
    };
  });
  return withFiles(manifest, files);
}
