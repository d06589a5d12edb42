/** The layout of a new Terraform folder. Only the user knows whether an earlier export of the design is deployed. */
import * as vscode from 'vscode';
import type { Decisions } from '../../../features/export/index.js';
import { MANIFEST } from '../../../features/export/folder/manifest.js';
import type { ChosenFolder, Destination } from './export-destination.js';
import { exportFolder } from './export-folder.js';

const SHORT: Decisions = { terraform: { layout: 'modules' } };

/** Returns the short layout for a new deployment, and undefined when the user cancels. */
export async function chooseLayout(
  { folder, isForNewDeployment }: ChosenFolder,
  { title, needsLayout }: Destination,
): Promise<Decisions | undefined> {
  if (!needsLayout || (await exportFolder(folder).read(MANIFEST)) !== null) return {};
  if (isForNewDeployment) return SHORT;
  const answers = [
    { label: 'A new deployment', description: 'a short root module', decisions: SHORT },
    { label: 'An existing state', description: 'adds the moves and variables of version 0.2', decisions: {} },
  ];
  return (await vscode.window.showQuickPick(answers, { title, placeHolder: 'Select the use of this folder' }))?.decisions;
}
