// Marks the files that nobody has to review, so that GitHub and GitLab fold them in a pull request.
import { README, type ExportFile, type ExportFolder } from '../output/files.js';
import { MANIFEST, pathsIn } from './manifest.js';

export const GIT_ATTRIBUTES = '.gitattributes';

const HEADER = '# Pull requests fold these generated files. Delete the line of a file that you edit.';
const ATTRIBUTES = ['linguist-generated', 'gitlab-generated'];

/** Files without a decision of the design, beside those of the library. */
const MECHANICAL = /^(?:moved_from_0\.2\.tf|unexposed\.tf|lib\/(?:copies|peering)-stack\.ts)$/;

/** Adds `.gitattributes` before the README. Its last line never changes, so the lines that an owner appends cause no conflict. */
export function withGeneratedMarks(files: readonly ExportFile[]): readonly ExportFile[] {
  const patterns = [...new Set(files.flatMap(patternOf))].sort();
  const lines = [...patterns, MANIFEST].map((pattern) => `/${pattern} ${ATTRIBUTES.join(' ')}`);
  const marks = { path: GIT_ATTRIBUTES, text: `${[HEADER, ...lines].join('\n')}\n` };
  return files.flatMap((file) => (file.path === README ? [marks, file] : file));
}

/** An owner keeps own modules beside the exported ones, and own constructs among them. */
function patternOf({ path, isLibrary }: ExportFile): string[] {
  if (!isLibrary) return MECHANICAL.test(path) ? [path] : [];
  const [folder] = /^(?:modules\/\w+|stand-in)\//.exec(path) ?? [];
  return [folder === undefined ? path : `${folder}**`];
}

/** The text of the owner's `.gitattributes`, or null. */
export async function readOwnMarks(folder: ExportFolder, manifest: string | null): Promise<string | null> {
  if (pathsIn(manifest).includes(GIT_ATTRIBUTES)) return null;
  const text = await folder.read(GIT_ATTRIBUTES);
  return text?.includes(HEADER) ? null : text;
}

/** Git reads no other name, so an export writes no marks beside those of the owner. */
export function besideOwnMarks<E extends { readonly files: readonly ExportFile[]; readonly notes: readonly string[] }>(
  exported: E,
  own: string | null,
): E {
  const files = exported.files.filter(({ path }) => path !== GIT_ATTRIBUTES);
  if (own === null || files.length === exported.files.length) return exported;
  return { ...exported, files, notes: [...exported.notes, ...ownMarksNotes(own, files)] };
}

/** An owner who marks generated files needs no note. */
function ownMarksNotes(own: string, files: readonly ExportFile[]): string[] {
  if (ATTRIBUTES.some((attribute) => own.includes(attribute))) return [];
  const library = files.some(({ path }) => path.endsWith('.tf')) ? 'modules' : 'lib/constructs';
  return [
    `${GIT_ATTRIBUTES}: This file is yours, so the export marks nothing as generated. To fold the library in pull requests, add \`/${library}/** linguist-generated\` and \`/${MANIFEST} linguist-generated\`.`,
  ];
}
