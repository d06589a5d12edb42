import * as vscode from 'vscode';
import { titleOf } from '../../../ui/controllers/names.js';
import { MAX_RUNS, runFileText } from '../../../ui/controllers/results-client.js';
import { decodeText } from '../../../platform/files/encoding.js';
import { readRunFile } from '../../../features/report/index.js';
import type { StoredRun } from '../../../protocol/designs.js';
import type { PanelServices } from '../connection/client-services.js';
import { fileName } from '../documents/documents.js';
import { pickTarget } from '../panels/panel-support.js';
import { inputsOf, save } from '../documents/save.js';
import { saveSharedPage } from '../sharing/share.js';
import { showError, showWarning } from '../notifications.js';

/** Asks for a results file, and reads its runs. Undefined when the user cancels, or the file cannot be shown. */
export async function pickRuns(): Promise<{ readonly file: vscode.Uri; readonly runs: readonly StoredRun[] } | undefined> {
  const chosen = await vscode.window.showOpenDialog({ filters: { 'Simulation results': ['json'] }, title: 'Open Simulation Results' });
  const file = chosen?.[0];
  if (!file) return undefined;
  const decoded = decodeText(await vscode.workspace.fs.readFile(file));
  const read = 'error' in decoded ? `The file ${decoded.error}.` : readRunFile(decoded.text);
  if (typeof read === 'string') {
    void showError(`${fileName(file)} cannot be shown: ${read}`);
    return undefined;
  }
  if (read.length > MAX_RUNS) {
    void showWarning(`${fileName(file)} has ${read.length} runs. The panel shows only ${MAX_RUNS} of them.`);
  }
  const runs = read.map((results) => ({
    id: `${file.toString()}#${results.scenario ?? ''}`,
    title: `${titleOf(results)} (${fileName(file)})`,
    origin: `${results.architecture} · ${fileName(file)}`,
    uri: '',
    results,
  }));
  return { file, runs };
}

export async function saveRun(run: StoredRun, services: PanelServices): Promise<void> {
  const target = await pickTarget(run.title, 'json', { 'Simulation results': ['json'] }, 'Save Simulation Results');
  if (target) await save(target, runFileText(run), await inputsOfRun(run, services));
}

export async function shareRun(run: StoredRun, services: PanelServices): Promise<void> {
  const { results, title } = run;
  const target = await pickTarget(title, 'html', { 'Web page': ['html'] }, 'Share Simulation Results');
  if (target) await saveSharedPage(services.extension, target, { title, data: results }, await inputsOfRun(run, services));
}

/** The files of the design of a run, or the file from which the run was opened. */
async function inputsOfRun({ id, uri }: StoredRun, { connection }: PanelServices): Promise<vscode.Uri[]> {
  return uri === '' ? [vscode.Uri.parse(id).with({ fragment: '' })] : inputsOf(vscode.Uri.parse(uri), connection);
}
