import { realpath } from 'node:fs/promises';
import path from 'node:path';
import { nameBelow, rootAround } from '../../../platform/files/git.js';
import type { Host } from '../host.js';
import type { ReportedFinding } from './json.js';

/**
 * Returns a function that names the files of these findings from the root of their repository, as annotations and code scanning need
 * it. A file outside of repositories keeps its name.
 */
export async function fromRepositoryRoot(
  findings: readonly ReportedFinding[],
  host: Host,
): Promise<(finding: ReportedFinding) => ReportedFinding> {
  const places = findings.flatMap((finding) => [finding, ...finding.related, ...finding.fixEdits.flatMap(({ edits }) => edits)]);
  const names = new Map<string, string | null>();
  for (const { file } of places) if (file !== '<stdin>' && !names.has(file)) names.set(file, await nameOf(file, host));
  const renamed = <T extends { readonly file: string }>(place: T): T => ({ ...place, file: names.get(place.file) ?? place.file });
  return (finding) => ({
    ...renamed(finding),
    related: finding.related.map(renamed),
    fixEdits: finding.fixEdits.map((fix) => ({ ...fix, edits: fix.edits.map(renamed) })),
  });
}

async function nameOf(label: string, { cwd, env }: Host): Promise<string | null> {
  const named = path.resolve(cwd, label);
  const file = await realpath(named).catch(() => named);
  // The repository of the working directory comes first, because the file can be in a submodule. A checkout without Git has no `.git`.
  const roots = [await rootAround(cwd), await rootAround(path.dirname(file)), env.GITHUB_WORKSPACE, env.CI_PROJECT_DIR];
  return roots.map((root) => (root ? nameBelow(root, file) : null)).find((name) => name !== null) ?? null;
}
