/** The dialogs of an export, before it writes. */
import * as vscode from 'vscode';
import { counted } from '../../../base/index.js';
import type { Comparison } from '../../../features/export/folder/folder.js';
import {
  ACCEPTED_BY,
  describeReason,
  joinReasons,
  listAcceptable,
  type AcceptableType,
  type RefusalReason,
} from '../../../features/export/judgement/gate.js';
import { joinLosses } from '../../../features/export/judgement/differences/ranking.js';
import type { Decisions, Exported } from '../../../features/export/index.js';
import { isMergeable, type Conflict } from '../../../features/export/folder/reconcile.js';
import type { Change } from '../../../model/index.js';
import { showWarning } from '../notifications.js';

const KEEP = 'Do Not Export';
const EDIT_DESIGN = 'Keep the Settings in the Design';
const NOT_DEPLOYED = 'Not Deployed…';

const ACCEPTING: Readonly<Record<AcceptableType, { readonly title: string; readonly placeHolder: string }>> = {
  loss: { title: 'Accept Loss', placeHolder: 'Select the components that may lose their data' },
  exposure: { title: 'Accept Missing Protection', placeHolder: 'Select the components that may lack these protections' },
  change: { title: 'Accept Change', placeHolder: 'Select the components that may get these changes' },
};

/** Shows why an export is refused. Returns a decision or changes of the design, which need another export, or undefined when the user cancels. */
export async function askAboutRefusal(
  { losses, refusals, warnings }: Exported,
  reasons: readonly RefusalReason[],
): Promise<Decisions | { readonly changes: readonly Change[] } | undefined> {
  const detail = [
    ...joinLosses(losses).map(({ component, message, protection, migration }) => `${component}: ${message}\n${protection}\n${migration}`),
    ...joinReasons(refusals).map(describeReason),
  ].join('\n\n');
  const needsEdit = reasons.some(({ type }) => !Object.hasOwn(ACCEPTED_BY, type));
  const acceptable = needsEdit ? [] : listAcceptable(reasons);
  const undeployed = needsEdit ? [] : [...losses, ...refusals.filter(({ type }) => type === 'change')];
  const changes = refusals.flatMap(({ edit }) => edit?.changes ?? []);
  const buttonOf = (type: AcceptableType): string => `${ACCEPTING[type].title}…`;
  // The first button is the default. VS Code moves a button that replaces Cancel, so the safe one is an ordinary button.
  const buttons = [
    KEEP,
    ...(changes.length > 0 ? [EDIT_DESIGN] : []),
    ...acceptable.map(([type]) => buttonOf(type)),
    ...(undeployed.length > 0 ? [NOT_DEPLOYED] : []),
  ];
  const text =
    losses.length > 0
      ? `A deployment of this export loses the data of ${componentsOf(losses).join(', ')}.`
      : `The export is refused because of ${componentsOf(refusals).join(', ')}.`;
  const answer = await showWarning(text, { modal: true, detail: detail.replaceAll('`', '') }, ...buttons);
  if (answer === EDIT_DESIGN) return { changes };
  if (answer === NOT_DEPLOYED) return pickNotDeployed([...undeployed, ...keptIn(warnings)]);
  const accepted = acceptable.find(([type]) => buttonOf(type) === answer);
  if (!accepted) return undefined;
  const [type, components] = accepted;
  const chosen = await pickComponents(components, ACCEPTING[type].title, ACCEPTING[type].placeHolder);
  return chosen && { [ACCEPTED_BY[type]]: chosen };
}

/** Names the settings that a written export keeps from an earlier one. Returns a decision that needs another export. */
export async function askAboutKeptSettings({ warnings }: Exported): Promise<Decisions | undefined> {
  const kept = keptIn(warnings);
  if (kept.length === 0) return undefined;
  const text = `The export keeps earlier settings of ${componentsOf(kept).join(', ')}. Its README lists them.`;
  return (await showWarning(text, NOT_DEPLOYED)) && pickNotDeployed(kept);
}

function keptIn(warnings: Exported['warnings']): Exported['warnings'] {
  return warnings.filter(({ warning }) => warning === 'kept');
}

async function pickNotDeployed(all: readonly { readonly component: string }[]): Promise<Decisions | undefined> {
  const chosen = await pickComponents(
    componentsOf(all),
    'Not Deployed',
    'Select the components whose earlier state was exported but never deployed',
  );
  return chosen && { notDeployed: chosen };
}

function pickComponents(components: string[], title: string, placeHolder: string): Thenable<string[] | undefined> {
  return vscode.window.showQuickPick(components, { canPickMany: true, ignoreFocusOut: true, title, placeHolder });
}

function componentsOf(all: readonly { readonly component: string }[]): string[] {
  return [...new Set(all.map(({ component }) => component))];
}

const BUTTONS = {
  write: 'Write',
  merge: 'Merge',
  resolve: 'Open Conflicts',
  overwrite: 'Overwrite',
  'another folder': 'Choose Another Folder',
} as const;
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
  let answer = await showWarning(text, options, ...buttons, 'Show Changes');
  if (answer === 'Show Changes') {
    await showChanges(changed);
    answer = await showWarning(text, ...buttons);
  }
  return answers.find((each) => BUTTONS[each] === answer);
}

function questionFor(folder: string, { write, merged, conflicts, current }: Comparison): Question {
  const list = (heading: string, paths: readonly string[]): string => (paths.length === 0 ? '' : `${heading}: ${paths.join(', ')}`);
  const withCause = (wanted: Conflict['cause']): string[] => conflicts.filter(({ cause }) => cause === wanted).map(({ path }) => path);
  if (!conflicts.every(isMergeable)) {
    const isForeign = withCause('foreign').length > 0;
    return {
      text: `Nothing was written to ${folder}.`,
      detail: [
        list('These files are not from Spandrel', withCause('foreign')),
        list('Resolve the conflicts of the last export first', withCause('markers')),
        isForeign ? 'The export would be incomplete without its own versions of them.' : '',
        isForeign ? 'Overwrite replaces them, and discards your edits of exported files.' : '',
      ],
      answers: isForeign ? ['another folder', 'overwrite'] : ['resolve'],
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
      conflicts.length > 0 ? 'Merge writes all files. A conflict keeps both versions of its lines until you choose one.' : '',
    ],
    answers: [conflicts.length > 0 ? 'merge' : 'write'],
  };
}
