import * as vscode from 'vscode';
import { SHRINK_TARGETS, STAND_IN_TARGETS, type Choices } from '../../../features/export/folder/choices.js';

/** The choices in the settings of a design. A setting without a value leaves the choice to the export folder. */
export function configuredChoices(design: vscode.Uri, target: string): Choices {
  const settings = vscode.workspace.getConfiguration('arch.export', design);
  return {
    ...(STAND_IN_TARGETS.includes(target) && { standIns: settings.get<boolean | null>('standIns') ?? undefined }),
    ...(SHRINK_TARGETS.includes(target) && { shrink: settings.get<number | null>('shrink') ?? undefined }),
  };
}
