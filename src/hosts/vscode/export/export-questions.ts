/** The dialogs of an export, before it writes. */
import * as vscode from 'vscode';
import { counted } from '../../../base/index.js';
import type { Comparison } from '../../../features/export/folder.js';
import type { Decisions, Exported } from '../../../features/export/index.js';
import { isMergeable, type Conflict } from '../../../features/export/reconcile.js';
import { blockingOf } from '../../../features/export/differences/consequence.js';
import { rankedDifferences, type Difference } from '../../../features/export/differences/ranking.js';
import { showWarning } from '../notifications.js';

export function lossText({ component, message, protection, migration }: Exported['losses'][number]): string {
  return `Data loss in ${component}: ${message} ${protection} ${migration}`;
}

/** A dialog cannot scroll. */
const SHOWN = 4;

const KEEP = 'Do Not Export';

/** Shows the losses, consequences and warnings of a draft. Returns `continue`, a decision that needs another export, or undefined when the user cancels. */
export async function askAboutDeployment(exported: Exported): Promise<Decisions | 'continue' | undefined> {
  const { losses } = exported;
  const warnings = exported.warnings.filter(({ warning }) => warning !== 'broken');
  const blocking = blockingOf(exported);
  const differs = blocking.some(({ about }) => about !== 'unknown');
  // No edit clears a manual step, so a dialog would return with each export. The README opens with the steps.
  if (losses.length === 0 && warnings.every(({ warning }) => warning === 'step') && !differs) return 'continue';
  const lost = componentsOf(losses);
  const affected = componentsOf([...losses, ...warnings.filter(({ warning }) => warning === 'kept' || warning === 'inherited')]);
  const headlines = [
    ...(blocking.some(({ about }) => about === 'protection') ? ['This export lacks protections that the design states.'] : []),
    ...(lost.length > 0 ? [`A deployment of this export loses the data of ${lost.join(', ')}.`] : []),
  ];
  const question =
    headlines.join(' ') ||
    (differs
      ? 'The deployed system differs from the design.'
      : `The deployment of ${componentsOf(warnings).join(', ')} needs your attention.`);
  const upgraded = componentsOf(warnings.filter(({ isUpgrade }) => isUpgrade));
  const shown = { ...exported, warnings: warnings.filter(({ isUpgrade }) => !isUpgrade), consequences: blocking.slice(0, SHOWN) };
  const detail = [
    ...rankedDifferences(shown).map((each) => (headlines.length > 0 && !isInHeadline(each) ? 'Also: ' : '') + dialogText(each)),
    ...(upgraded.length > 0
      ? [`Settings of ${upgraded.join(', ')} change. The README of the export lists the old and the new values.`]
      : []),
    ...(blocking.length > SHOWN ? [`The README of the export has ${blocking.length - SHOWN} more.`] : []),
    ...(lost.length > 0 ? ['Each export reports a loss until you accept it.'] : []),
  ].join('\n\n');
  const buttons = [
    // The first button is the default. VS Code moves a button that replaces Cancel, so the safe one is an ordinary button.
    ...(lost.length > 0 ? [KEEP, 'Export Anyway', 'Accept Loss…'] : ['Continue']),
    ...(affected.length > 0 ? ['Not Deployed…'] : []),
  ];
  const answer = await showWarning(question, { modal: true, detail: detail.replaceAll('`', '') }, ...buttons);
  if (answer === undefined || answer === KEEP) return undefined;
  if (answer === 'Continue' || answer === 'Export Anyway') return 'continue';
  const isAccepted = answer === 'Accept Loss…';
  const chosen = await vscode.window.showQuickPick(isAccepted ? lost : affected, {
    canPickMany: true,
    ignoreFocusOut: true,
    title: isAccepted ? 'Accept Loss' : 'Not Deployed',
    placeHolder: isAccepted
      ? 'Select the components that may lose their data'
      : 'Select the components whose earlier state was exported but never deployed',
  });
  return chosen && (isAccepted ? { acceptLoss: chosen } : { notDeployed: chosen });
}

function isInHeadline(difference: Difference): boolean {
  return difference.is === 'loss' || (difference.is === 'consequence' && difference.about === 'protection');
}

function dialogText(difference: Difference): string {
  if (difference.is === 'consequence') return difference.message;
  const text = `${difference.component}: ${difference.message}`;
  return difference.is === 'loss' ? `${text}\n${difference.protection}\n${difference.migration}` : text;
}

function componentsOf(all: readonly { readonly component: string }[]): string[] {
  return [...new Set(all.map(({ component }) => component))];
}

const BUTTONS = { write: 'Write', merge: 'Merge', overwrite: 'Overwrite', 'another folder': 'Choose Another Folder' } as const;
export type FileAnswer = keyof typeof BUTTONS;

interface Question {
  readonly text: string;
  readonly detail: readonly string[];
  /** The safest is first. */
  readonly answers: readonly FileAnswer[];
}

/** Asks before existing files change. New files need no confirmation. `showChanges` opens the differences of some files. */
export async function askAboutFiles(
  folder: string,
  comparison: Comparison,
  showChanges: (paths: readonly string[]) => Promise<void>,
): Promise<FileAnswer | undefined> {
  const { write, conflicts, current } = comparison;
  const changed = [...conflicts, ...write].map(({ path }) => path).filter((path) => current.has(path));
  if (changed.length === 0) return 'write';
  const { text, detail, answers } = questionFor(folder, comparison);
  const buttons = answers.map((each) => BUTTONS[each]);
  const options = { modal: true, detail: detail.filter((line) => line !== '').join('\n\n') };
  // The merge editor saves an unresolved conflict without the user's edit, so a merge is not the default.
  const offered = answers.includes('merge') ? ['Show Changes', ...buttons] : [...buttons, 'Show Changes'];
  let answer = await showWarning(text, options, ...offered);
  if (answer === 'Show Changes') {
    await showChanges(changed);
    answer = await showWarning(text, ...buttons);
  }
  return answers.find((each) => BUTTONS[each] === answer);
}

function questionFor(folder: string, { write, merged, conflicts, current }: Comparison): Question {
  const list = (heading: string, paths: readonly string[]): string => (paths.length === 0 ? '' : `${heading}: ${paths.join(', ')}`);
  const withCause = (...causes: Conflict['cause'][]): string[] =>
    conflicts.filter(({ cause }) => causes.includes(cause)).map(({ path }) => path);
  if (!conflicts.every(isMergeable)) {
    const isForeign = withCause('foreign', 'unknown').length > 0;
    return {
      text: `Nothing was written to ${folder}.`,
      detail: [
        list('These files are not from Spandrel', withCause('foreign')),
        list('.spandrel.json cannot be read, and these files differ from the export', withCause('unknown')),
        list('Resolve the conflicts of the last export first', withCause('markers')),
        isForeign ? 'The export would be incomplete without its own versions of them.' : '',
        isForeign ? 'Overwrite replaces them, and discards your edits of exported files.' : '',
      ],
      answers: isForeign ? ['another folder', 'overwrite'] : [],
    };
  }
  const paths = write.map(({ path }) => path);
  return {
    text:
      conflicts.length > 0
        ? `Your edits conflict with the export in ${counted(conflicts.length, 'file')} of ${folder}.`
        : `Write ${counted(write.length, 'file')} to ${folder}?`,
    detail: [
      list('Both have changed the same lines', withCause('overlap')),
      list('Edited after an export that did not store its text, so each difference is a conflict', withCause('no base')),
      list('Merged with your edits', merged),
      list(
        'Replaced',
        paths.filter((path) => current.has(path) && !merged.includes(path)),
      ),
      list(
        'New',
        paths.filter((path) => !current.has(path)),
      ),
      conflicts.length > 0 ? 'Merge writes all files, and opens the conflicts in the merge editor.' : '',
    ],
    answers: [conflicts.length > 0 ? 'merge' : 'write'],
  };
}
