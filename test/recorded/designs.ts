// The designs that have records.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Disk, Source } from '../../language/index.js';
import { open } from '../../src/api/open.js';
import type { Architecture } from '../../src/model/index.js';

export interface RecordedDesign {
  /** The path of its records below their folders, without the extension. */
  readonly name: string;
  /** Relative to the repository. */
  readonly file: string;
}

const ROOT = path.resolve(import.meta.dirname, '../..');

function designsBelow(folder: string, prefix: string): RecordedDesign[] {
  return globSync('**/*.arch', { cwd: path.join(ROOT, folder) })
    .map((file) => file.replaceAll(path.sep, '/'))
    .toSorted()
    .map((file) => ({ name: `${prefix}/${file.slice(0, -'.arch'.length)}`, file: `${folder}/${file}` }));
}

/** The designs whose findings, verdicts and bills are recorded. */
export const ANSWERED = [...designsBelow('examples', 'examples'), ...designsBelow('test/corpus/designs', 'corpus')];

/** The designs whose exports and reports are recorded. Together they have every kind. */
export const COVERING: readonly RecordedDesign[] = [
  'examples/analytics.arch',
  'examples/continents.arch',
  'examples/data.arch',
  'examples/edge.arch',
  'examples/observability.arch',
  'examples/recovery.arch',
  'examples/serverless.arch',
  'test/fixtures/designs/clicks.arch',
  'test/fixtures/designs/invitations.arch',
  'test/fixtures/designs/search.arch',
  'test/fixtures/designs/sensors.arch',
  'test/fixtures/designs/storage.arch',
  'test/recorded/forum.arch',
].map((file) => ({ name: path.basename(file, '.arch'), file }));

export const DISK: Disk = { read: (uri) => readFileSync(new URL(uri), 'utf8'), list: () => [] };

export function sourceOf({ file }: RecordedDesign): Source {
  const uri = pathToFileURL(path.join(ROOT, file)).href;
  return { uri, text: readFileSync(new URL(uri), 'utf8') };
}

export async function architectureOf(design: RecordedDesign): Promise<Architecture> {
  const { architecture, findings } = await open(sourceOf(design), DISK);
  if (!architecture) throw new Error(`${design.file} has errors: ${findings[0]?.message}`);
  return architecture;
}

/** The name of a file in a record, which is the same in every clone. */
export const labelOf = (uri: string): string => path.posix.basename(uri);
