/** Compares a design with an earlier version, in a worker thread. */
import type { Disk } from '../../../../language/index.js';
import { alertAbout, compare, versionOf } from '../../../api/compare/index.js';
import { openOldVersion } from '../../../api/open.js';
import { configurationOf } from '../../../features/checks/index.js';
import { loadOldVersion, type OldVersion } from '../../../platform/files/unread-files.js';
import { contentHash } from '../../../base/index.js';
import { removePrototypes } from '../../../model/index.js';
import { textOf } from '../../../features/report/text.js';
import { sectionsOf, summaryOf, UNREADABLE } from '../../../features/review/index.js';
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

export async function runComparison(job: ComparisonJob, files: ComparisonFiles): Promise<ComparisonAnswer> {
  const architecture = removePrototypes(job.architecture);
  const disk = files.diskOf(job.folders);
  try {
    const old = await loadBase(job, disk, files);
    if (job.wanted === 'alert') return { alert: old && alertAbout(old, architecture) };
    // As in CI, the severities are those of the project and not those of the editor.
    const { severities } = await configurationOf(job.uri, async (uri) => disk.read(uri));
    const [before, after] = [old && versionOf(old, severities), versionOf({ architecture, findings: [] }, severities)];
    const options = { file: fileName(job.uri), label: fileName, simulate: job.simulate ? 'undecided' : 'never' } as const;
    const { review, ...compared } = await compare(before, after, options);
    const graph = compared.graph(job.view);
    if (!graph) return { error: 'The designs cannot be compared.' };
    const sections = sectionsOf(review);
    const tables = [...sections.verdicts, ...sections.details].map(({ rows, ...table }) => ({
      ...table,
      rows: rows.map((row) => row.map(textOf)),
    }));
    const needsSimulation = !job.simulate && compared.needsSimulation;
    return { graph, hash: contentHash(graph), review: { ...summaryOf(review), tables }, needsSimulation };
  } catch (error) {
    if (!(error instanceof Unavailable)) throw error;
    return job.wanted === 'alert' ? { alert: UNREADABLE } : { error: error.message };
  }
}

function fileName(uri: string): string {
  return decodeURIComponent(uri.split('/').at(-1) ?? uri);
}

/** Null when the commit does not have the file. */
async function loadBase(job: ComparisonJob, disk: Disk, files: ComparisonFiles): Promise<OldVersion | null> {
  const { base, folders, architecture } = job;
  if ('file' in base) {
    // The user chose this file, so it can import from its own folder.
    const own = files.diskOf([...folders, base.file.slice(0, base.file.lastIndexOf('/'))]);
    const read = await own.read(base.file);
    if (typeof read !== 'string') throw new Unavailable(`${fileName(base.file)} ${read?.error ?? 'does not exist'}.`);
    return loadOldVersion((watched) => openOldVersion(base.file, read, watched, architecture.environment), own);
  }
  return files.loadCommit(job, base.commit, disk);
}
