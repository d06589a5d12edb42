import { stat } from 'node:fs/promises';
import { calibrate as calibrateDesign } from '../../../api/calibrate.js';
import type { Measurements } from '../../../features/calibrate/measurements.js';
import { accountText } from '../../../features/calibrate/print/account.js';
import { byImportance, designedText, headline, loadText, measuredText, sourceLines } from '../../../features/calibrate/print/sections.js';
import type { Scope } from '../../../features/calibrate/read/index.js';
import { readMeasurementFiles } from '../../../platform/files/measurement-files.js';
import { CommandError } from '../../cli/host.js';
import { fitted, rows, section } from '../answer/budget.js';
import { lineEdits } from '../answer/edits.js';
import { solveDraft } from '../design.js';
import type { Input, Output } from '../schemas.js';
import type { Workspace } from '../workspace.js';

/** The tool `calibrate`: compares a design with measurements, and returns the edits that fit it to them. */
export async function calibrate(
  input: Input<'calibrate'>,
  workspace: Workspace,
  onProgress?: (ratio: number) => void,
): Promise<Output<'calibrate'>> {
  const draft = await workspace.open(input);
  const { architecture } = await solveDraft(draft, workspace);
  const { keep, ignore, shrink, load_test: isLoadTest } = input;
  const measurements = async (scope: Scope): Promise<Measurements[]> => {
    const paths = await Promise.all(input.from.map((name) => sourcePath(name, workspace)));
    const read = await readMeasurementFiles(paths, { scope, onProgress: (share) => onProgress?.(Math.floor(50 * share) / 100) });
    if ('error' in read) throw new CommandError(read.error);
    return read;
  };
  const before = draft.texts.get(draft.uri) ?? '';
  const options = { measurements, keep, ignore, shrink, isLoadTest, today: new Date() };
  const { calibration, text } = await calibrateDesign({ uri: draft.uri, text: before, variant: draft.variant }, workspace.disk, options);
  const obstacles = calibration.edits.flatMap((edit) =>
    edit.obstacle === null || edit.after === '' ? [] : `Set ${edit.subject}.${edit.property} to ${edit.after} yourself: ${edit.obstacle}.`,
  );
  // The edits of a fit belong together, so they are never cut.
  const edits = architecture.set ? [] : lineEdits(before, text);
  const withSet = architecture.set && text !== before ? ['There are no edits, because they would be for the values of `constants`.'] : [];
  return fitted(
    { summary: headline(calibration).text.slice(2), verdict: calibration.verdict, edits },
    {
      comparisons: section(3, byImportance(calibration.comparisons), (each) => ({
        value: [each.metric, 'of', each.subject, ...(each.load ? ['at', loadText(each)] : [])].join(' '),
        measured: measuredText(each),
        designed: designedText(each),
        verdict: each.reason === null ? each.verdict : `${each.verdict}: ${each.reason}`,
      })),
      requests: rows(
        3,
        calibration.sources.flatMap(({ source, account }) => (account ? `${source}: ${accountText(account)}` : [])),
      ),
      unmatched: section(2, calibration.unmatched, ({ name, advice }) => `${name}: ${advice}`),
      notes: rows(3, [
        ...calibration.gaps,
        ...withSet,
        ...obstacles,
        ...(calibration.fit?.notes ?? []),
        ...calibration.sources.flatMap((source) => sourceLines({ ...source, account: null })),
        ...calibration.notes,
      ]),
    },
    input.max_tokens,
  );
}

/** Only files are read: a folder can have links that lead out of the workspace, and a pipe may never end. */
async function sourcePath(name: string, workspace: Workspace): Promise<string> {
  const real = await workspace.inside(workspace.resolve(name), name);
  const stats = await stat(real).catch(() => null);
  if (!stats?.isFile()) throw new CommandError(`${name} ${stats ? 'is not a file' : 'does not exist'}`);
  return real;
}
