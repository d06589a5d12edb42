/** Compares a design with an earlier version, in a worker thread. */
import { createArchServices, loadArchitecture, type ArchServices, type Disk, type LoadResult } from '../../../../language/index.js';
import { solve } from '../../../api/solve.js';
import { verdicts as judge } from '../../../api/verdicts.js';
import { verdictKey, wantsSimulation, type SimulationMode } from '../../../analysis/index.js';
import { configurationOf } from '../../../features/checks/index.js';
import { loadOldVersion, type OldVersion } from '../../../platform/files/unread-files.js';
import { contentHash } from '../../../base/index.js';
import { removePrototypes } from '../../../model/index.js';
import { LIBRARY } from '../../../catalogue/contracts/generated/library.js';
import type { Results } from '../../../catalogue/contracts/metrics/results.js';
import { textOf } from '../../../features/report/text.js';
import type { Solved } from '../../../features/review/design.js';
import {
  alertOf,
  comparedDesigns,
  designOf,
  pictureOf,
  reviewOf,
  sectionsOf,
  summaryOf,
  UNREADABLE,
  versionOf,
} from '../../../features/review/index.js';
import type { ComparisonAnswer, ComparisonJob } from './comparisons.js';

/** The old design cannot be read. The message is for the user. */
export class Unavailable extends Error {}

/** The sources of old designs on a platform. */
export interface ComparisonFiles {
  /** The files in some folders. */
  readonly diskOf: (folders: readonly string[]) => Disk;
  /** Null when the commit does not have the file. */
  readonly loadCommit: (job: ComparisonJob, commit: string, workingTree: Disk) => Promise<OldVersion | null>;
}

let services: ArchServices | undefined;

export async function runComparison(job: ComparisonJob, files: ComparisonFiles): Promise<ComparisonAnswer> {
  const architecture = removePrototypes(job.architecture);
  const disk = files.diskOf(job.folders);
  try {
    const old = await loadBase(job, disk, files);
    if (job.wanted === 'alert') {
      const before = old?.architecture
        ? { architecture: old.architecture, results: solve(old.architecture).results }
        : old && versionOf(old);
      return { alert: before ? alertOf(before, { architecture, results: solve(architecture).results }) : null };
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
    if (!(error instanceof Unavailable)) throw error;
    return job.wanted === 'alert' ? { alert: UNREADABLE } : { error: error.message };
  }
}

/** The verdicts of the last designs, the most recent last. The old design stays the same while the user types. */
const lastVerdicts = new Map<string, Results>();
const CACHED_VERDICTS = 4;

function cachedVerdicts({ architecture, results: solved }: Solved, simulate: SimulationMode): Results {
  const key = simulate + verdictKey(architecture, null);
  const results = lastVerdicts.get(key) ?? judge(architecture, { simulate, explains: false, solved });
  lastVerdicts.delete(key);
  lastVerdicts.set(key, results);
  for (const old of [...lastVerdicts.keys()].slice(0, -CACHED_VERDICTS)) lastVerdicts.delete(old);
  return results;
}

function fileName(uri: string): string {
  return decodeURIComponent(uri.split('/').at(-1) ?? uri);
}

/** Loads an old version in an environment. A version from before that environment is its base design. */
export async function loadInEnvironment(uri: string, text: string, disk: Disk, environment: string | undefined): Promise<LoadResult> {
  services ??= createArchServices({ library: LIBRARY });
  const chosen = environment === undefined ? null : await loadArchitecture(services, { uri, text, variant: { environment } }, disk);
  const exists = chosen?.findings.every(({ code }) => code !== 'unknown-environment');
  return chosen && exists ? chosen : loadArchitecture(services, { uri, text }, disk);
}

/** Null when the commit does not have the file. */
async function loadBase(job: ComparisonJob, disk: Disk, files: ComparisonFiles): Promise<OldVersion | null> {
  const { base, folders, architecture } = job;
  if ('file' in base) {
    // The user chose this file, so it can import from its own folder.
    const own = files.diskOf([...folders, base.file.slice(0, base.file.lastIndexOf('/'))]);
    const read = await own.read(base.file);
    if (typeof read !== 'string') throw new Unavailable(`${fileName(base.file)} ${read?.error ?? 'does not exist'}.`);
    return loadOldVersion((watched) => loadInEnvironment(base.file, read, watched, architecture.environment), own);
  }
  return files.loadCommit(job, base.commit, disk);
}
