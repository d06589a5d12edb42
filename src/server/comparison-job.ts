/** Compares a design with an earlier version, in a worker thread on Node. */
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { createArchServices, loadArchitecture, type ArchServices, type Disk, type LoadResult } from '../../language/index.js';
import { solveArchitecture, verdictKey, verdictsOf, wantsSimulation, type SimulationMode } from '../analysis/index.js';
import { configurationOf } from '../checks/index.js';
import { GitError } from '../files/git.js';
import { readReferencedFile } from '../files/read.js';
import { realPathInside } from '../files/real-path.js';
import { deletedDesigns, formerFile, loadCommitted } from '../files/revision-disk.js';
import { Revision } from '../files/revision.js';
import { loadOldVersion, type OldVersion } from '../files/unread-files.js';
import { pathOfUri, uriOfPath } from '../files/uri.js';
import { contentHash, removePrototypes } from '../model/index.js';
import { LIBRARY } from '../modelling/generated/library.js';
import type { Results } from '../modelling/metrics/results.js';
import { textOf } from '../report/text.js';
import type { Solved } from '../review/design.js';
import { alertOf, comparedDesigns, designOf, pictureOf, reviewOf, sectionsOf, summaryOf, UNREADABLE, versionOf } from '../review/index.js';
import type { ComparisonAnswer, ComparisonJob } from './comparisons.js';

/** The old design cannot be read. The message is for the user. */
class Unavailable extends Error {}

let services: ArchServices | undefined;
/** The last design that was read from a commit. Commits never change, and its results are cached with it. */
let cached: { readonly key: string; readonly loaded: OldVersion | null } | null = null;

export async function runComparison(job: ComparisonJob): Promise<ComparisonAnswer> {
  const architecture = removePrototypes(job.architecture);
  const disk = diskOf(job.folders);
  try {
    const old = await loadBase(job, disk);
    if (job.wanted === 'alert') {
      const before = old?.architecture
        ? { architecture: old.architecture, results: solveArchitecture(old.architecture) }
        : old && versionOf(old);
      return { alert: before ? alertOf(before, { architecture, results: solveArchitecture(architecture) }) : null };
    }
    // As in CI, the severities are those of the project and not those of the editor.
    const { severities } = await configurationOf(job.uri, async (uri) => disk.read(uri));
    const [before, after] = [old && versionOf(old, severities), designOf(architecture, severities)];
    const verdicts = { mode: job.simulate ? 'undecided' : 'never', of: cachedVerdicts } as const;
    const review = await reviewOf(before, after, { file: fileName(job.uri), label: fileName, verdicts });
    const designs = comparedDesigns(before, after);
    if (!designs || !review.comparison) return { error: 'The designs cannot be compared.' };
    const graph = pictureOf(...designs, review.comparison, job.view);
    const sections = sectionsOf(review);
    const tables = [...sections.verdicts, ...sections.details].map(({ rows, ...table }) => ({
      ...table,
      rows: rows.map((row) => row.map(textOf)),
    }));
    const needsSimulation =
      !job.simulate && designs.some(({ results }) => results.expectations.some((each) => wantsSimulation(each, 'undecided')));
    return { graph, hash: contentHash(graph), review: { ...summaryOf(review), tables }, needsSimulation };
  } catch (error) {
    if (error instanceof GitError) return { error: commitError(error) };
    if (!(error instanceof Unavailable)) throw error;
    return job.wanted === 'alert' ? { alert: UNREADABLE } : { error: error.message };
  }
}

/** The verdicts of the last designs, the most recent last. The old design stays the same while the user types. */
const lastVerdicts = new Map<string, Results>();
const CACHED_VERDICTS = 4;

function cachedVerdicts({ architecture, results: solved }: Solved, simulate: SimulationMode): Results {
  const key = simulate + verdictKey(architecture, null);
  const results = lastVerdicts.get(key) ?? verdictsOf(architecture, { simulate, solved });
  lastVerdicts.delete(key);
  lastVerdicts.set(key, results);
  for (const old of [...lastVerdicts.keys()].slice(0, -CACHED_VERDICTS)) lastVerdicts.delete(old);
  return results;
}

function commitError({ message }: GitError): string {
  return `The commit cannot be read: ${message}.`;
}

function fileName(uri: string): string {
  return decodeURIComponent(uri.split('/').at(-1) ?? uri);
}

/** Loads an old version in an environment. A version from before that environment is its base design. */
async function load(uri: string, text: string, disk: Disk, environment: string | undefined): Promise<LoadResult> {
  services ??= createArchServices({ library: LIBRARY });
  const chosen = environment === undefined ? null : await loadArchitecture(services, { uri, text, variant: { environment } }, disk);
  const exists = chosen?.findings.every(({ code }) => code !== 'unknown-environment');
  return chosen && exists ? chosen : loadArchitecture(services, { uri, text }, disk);
}

/** Null when the commit does not have the file. */
async function loadBase({ uri, text, base, folders, architecture }: ComparisonJob, disk: Disk): Promise<OldVersion | null> {
  if ('file' in base) {
    // The user chose this file, so it can import from its own folder.
    const own = diskOf([...folders, base.file.slice(0, base.file.lastIndexOf('/'))]);
    const read = await own.read(base.file);
    if (typeof read !== 'string') throw new Unavailable(`${fileName(base.file)} ${read?.error ?? 'does not exist'}.`);
    return loadOldVersion((watched) => load(base.file, read, watched, architecture.environment), own);
  }
  const file = pathOfUri(uri);
  if (file === null) throw new Unavailable('Only a file on the disk has commits.');
  const revision = await Revision.open(path.dirname(file), base.commit);
  // A repository without a commit has nothing to report, unlike a commit whose files cannot be read.
  return loadFrom(revision, file, { uri, text, folders, architecture }, disk).catch((error: unknown) => {
    throw error instanceof GitError ? new Unavailable(commitError(error)) : error;
  });
}

async function loadFrom(
  revision: Revision,
  file: string,
  { uri, text, folders, architecture: { environment } }: Pick<ComparisonJob, 'uri' | 'text' | 'folders' | 'architecture'>,
  disk: Disk,
): Promise<OldVersion | null> {
  const key = `${revision.commit} ${uri} ${environment ?? ''}`;
  if (cached?.key === key) return cached.loaded;
  const deleted = async (): Promise<string[]> => deletedDesigns(revision, await revision.find('.arch', () => false));
  const old = (await revision.read(file)) === null ? await formerFile(revision, await deleted(), file, text) : file;
  const place = { folders: folders.flatMap((folder) => pathOfUri(folder) ?? []), workingTree: disk };
  const loaded =
    old === null ? null : await loadCommitted(revision, old, place, (oldText, files) => load(uriOfPath(old), oldText, files, environment));
  // The unread files depend on the working tree as well.
  if (loaded?.architecture !== null) cached = { key, loaded };
  return loaded;
}

/** The files in some folders. Other files do not exist for a design. */
function diskOf(folders: readonly string[]): Disk {
  const roots = folders.flatMap((folder) => pathOfUri(folder) ?? []);
  const find = async (uri: string): Promise<string | null> => {
    const file = pathOfUri(uri);
    const real = file === null ? null : await realPathInside(file, roots);
    return typeof real === 'string' ? real : null;
  };
  return {
    read: async (uri) => {
      const real = await find(uri);
      const read = real === null ? undefined : await readReferencedFile(real);
      return read && ('text' in read ? read.text : read);
    },
    list: async (uri) => {
      const real = await find(uri);
      const entries = real === null ? [] : await readdir(real, { withFileTypes: true }).catch(() => []);
      return entries.flatMap((entry) => (entry.isDirectory() ? [] : uriOfPath(path.join(pathOfUri(uri) ?? '', entry.name))));
    },
  };
}
