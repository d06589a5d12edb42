import * as vscode from 'vscode';
import { storeVariables } from '../store-setting.js';
import type { Calibrated } from '../../../features/calibrate/index.js';
import type { Measurements } from '../../../features/calibrate/measurements.js';
import { shortList } from '../../../base/index.js';
import { nodeThread } from '../../../platform/workers/node-thread.js';
import { WorkerPool } from '../../../platform/workers/worker-pool.js';
import type { CalibrateJob, JobProgress, ReadJob, Refusal } from './calibrate-thread.js';
import { showCalibration } from './calibration-panel.js';
import { fileName } from '../documents/documents.js';
import { shownDesign } from '../documents/shown-design.js';
import type { Activation } from '../main.js';
import { showProgress } from '../notifications.js';

const TITLE = 'Calibrate from Measurements';

type Pool = WorkerPool<ReadJob | CalibrateJob, JobProgress, Measurements[] | Calibrated | Refusal>;

/** Compares a design with files of measurements, and shows the result with its edits. An argument `{ from: Uri[] }` names the files. */
export async function calibrateDesign(document: vscode.TextDocument, argument: unknown, activation: Activation): Promise<void> {
  const files = givenFiles(argument) ?? (await askForFiles(document.uri));
  if (files.length === 0) return;
  if (files.some(({ scheme }) => scheme !== 'file')) throw new Error('Calibration reads only files on a disk.');
  const thread = activation.context.asAbsolutePath('dist/calibrate-thread.cjs');
  const pool: Pool = new WorkerPool(() => nodeThread(thread, { background: true, variables: storeVariables() }), { limit: 1, idle: 1 });
  try {
    const title = `Calibrating ${fileName(document.uri)}`;
    const measurements = await runJob(
      pool,
      { ...(await shownDesign(document, activation.server)), paths: files.map(({ fsPath }) => fsPath) },
      title,
    );
    if (!Array.isArray(measurements)) return;
    const isLoadTest = await askForOrigin(measurements);
    if (isLoadTest === undefined) return;
    const job = { ...(await shownDesign(document, activation.server)), measurements, isLoadTest };
    const result = await runJob(pool, job, title);
    if (result && !Array.isArray(result)) showCalibration({ ...result, uri: document.uri, before: job.source.text }, activation);
  } finally {
    pool.dispose();
  }
}

function givenFiles(argument: unknown): vscode.Uri[] | undefined {
  if (typeof argument !== 'object' || argument === null || !('from' in argument)) return undefined;
  return [argument.from].flat().filter((each) => each instanceof vscode.Uri);
}

async function askForFiles(design: vscode.Uri): Promise<readonly vscode.Uri[]> {
  const chosen = await vscode.window.showOpenDialog({
    title: 'Select Results of Load Tests, Logs or Metrics',
    openLabel: 'Calibrate',
    canSelectMany: true,
    ...(design.scheme === 'file' && { defaultUri: vscode.Uri.joinPath(design, '..') }),
  });
  return chosen ?? [];
}

/** True when the records of servers are from a load test. Undefined when the user cancels. */
async function askForOrigin(measurements: readonly Measurements[]): Promise<boolean | undefined> {
  const records = measurements.filter(({ load }) => load !== 'test').map(({ source }) => source);
  if (records.length === 0) return true;
  const chosen = await vscode.window.showQuickPick(
    [
      { label: 'Production', description: 'also compare and take rates, shares and replicas', isTest: false },
      { label: 'A Load Test', description: 'only compare and fit the times', isTest: true },
    ],
    { title: TITLE, placeHolder: `Origin of the load in ${shortList(records, 3)}`, ignoreFocusOut: true },
  );
  return chosen?.isTest;
}

/** Runs a job with a notification that can cancel it. Undefined when it was cancelled. */
async function runJob(pool: Pool, job: ReadJob | CalibrateJob, title: string): Promise<Measurements[] | Calibrated | undefined> {
  const outcome = await showProgress({ location: vscode.ProgressLocation.Notification, title, cancellable: true }, (progress, token) => {
    const cancel = new AbortController();
    token.onCancellationRequested(() => {
      cancel.abort();
    });
    const report = ({ step, ratio }: JobProgress): void => {
      progress.report({ message: ratio > 0 ? `${step}, ${Math.floor(ratio * 100)} %` : step });
    };
    return pool.run(job, report, cancel.signal);
  });
  if (outcome.type === 'cancelled') return undefined;
  if (outcome.type === 'failed') throw new Error(`The calibration failed: ${outcome.error}`);
  if ('error' in outcome.result) throw new Error(outcome.result.error);
  return outcome.result;
}
