import path from 'node:path';
import * as vscode from 'vscode';
import { counted } from '../../../base/index.js';
import { questionCommentsIn } from '../../../model/index.js';
import type { CheckedProposal } from '../../../platform/files/import-findings.js';
import { showLine } from '../panels/panel-support.js';
import { showInformation } from '../notifications.js';

type Entry = vscode.QuickPickItem & { readonly line?: number };

/** Reports the result of an import, and leads to its findings, questions and assumed values. */
export async function announce(
  file: vscode.Uri,
  { text, imported, summary, conflicts, findings = [] }: CheckedProposal,
  output: vscode.OutputChannel,
): Promise<void> {
  const questions = questionCommentsIn(text).map((each) => ({
    ...entry(each.text, text.slice(0, each.start).split('\n').length),
    detail: each.files.map(({ path: name }) => name).join(', '),
  }));
  // The lines are those of the unedited text.
  const values = (text === imported.text ? imported.assumptions : []).map((each) => entry(each.text, each.line));
  const facts = findings.map((each) => entry(each.message, each.line));
  const sentences = [
    `${path.basename(file.fsPath)}: ${summary[0]?.replace(/\.$/, '') ?? ''}.`,
    ...(conflicts.length > 0 ? ['Some changes conflict with your edits and were not applied.'] : []),
    ...(questions.length > 0 ? [`${counted(questions.length, 'open question')}.`] : []),
    ...values.slice(0, 1).map(({ label }) => `Fill in first: ${label}.`),
  ];
  const entries = [...group('Findings', facts), ...group('Open questions', questions), ...group('Assumed values', values)];
  const message = sentences.join(' ');
  const chosen = await showInformation(message, ...(entries.length > 0 ? ['Fill In…'] : []), 'Show Summary');
  if (chosen === 'Show Summary') output.show();
  const picked = chosen === 'Fill In…' ? await vscode.window.showQuickPick(entries, { title: 'Complete the Design' }) : undefined;
  if (picked?.line !== undefined) await showLine(file.toString(), picked.line);
}

function entry(text: string, line: number): Entry {
  return { label: text.replaceAll('`', ''), description: `line ${line}`, line };
}

function group(label: string, entries: readonly Entry[]): Entry[] {
  return entries.length === 0 ? [] : [{ label, kind: vscode.QuickPickItemKind.Separator }, ...entries];
}
