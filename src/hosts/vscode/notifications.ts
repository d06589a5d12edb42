// All notifications of the extension. VS Code runs the command of a link in their text, and a text can quote a design or the name of a file.
import * as vscode from 'vscode';
import { withoutLinks } from '../../base/index.js';

/** Shows a message with buttons, and resolves to the chosen one. */
interface Show {
  <Button extends string>(message: string, ...buttons: Button[]): Thenable<Button | undefined>;
  <Button extends string>(message: string, options: vscode.MessageOptions, ...buttons: Button[]): Thenable<Button | undefined>;
}

function asText(method: 'showInformationMessage' | 'showWarningMessage' | 'showErrorMessage'): Show {
  return ((message: string, ...rest: string[]) => vscode.window[method](withoutLinks(message), ...rest)) as Show;
}

export const showInformation: Show = asText('showInformationMessage');
export const showWarning: Show = asText('showWarningMessage');
export const showError: Show = asText('showErrorMessage');

export const showProgress: typeof vscode.window.withProgress = (options, task) =>
  vscode.window.withProgress({ ...options, title: withoutLinks(options.title ?? '') }, (progress, token) => {
    const report: typeof progress.report = (step) => {
      progress.report(step.message === undefined ? step : { ...step, message: withoutLinks(step.message) });
    };
    return task({ report }, token);
  });
