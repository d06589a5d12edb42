import * as vscode from 'vscode';
import { REPAIRS, type Repair } from '../../../protocol/repairs.js';
import type { Services } from '../../../ui/controllers/services.js';
import { showInformation, showWarning } from '../notifications.js';

interface Item extends vscode.QuickPickItem {
  /** Absent for advice. */
  readonly repair?: Repair;
}

let searches = 0;

/** Lists the repairs of the expectation at `{ uri, position }` as they are found, and applies the chosen one. Closing the list ends the search. */
export async function suggestEdits(argument: unknown, { connection, editor }: Services): Promise<void> {
  const { uri, position } = Object(argument) as { uri?: unknown; position?: unknown };
  const { line, character } = Object(position) as { line?: unknown; character?: unknown };
  if (typeof uri !== 'string' || typeof line !== 'number' || typeof character !== 'number') return;
  const run = `suggest-edits-${++searches}`;
  const version = editor.version();
  const closed = new AbortController();
  const list = vscode.window.createQuickPick<Item>();
  const chosen = new Promise<Item | undefined>((resolve) => {
    list.onDidAccept(() => {
      if (list.selectedItems[0]) resolve(list.selectedItems[0]);
    });
    list.onDidHide(() => {
      resolve(undefined);
    });
  });
  const progress = connection.onProgress((found) => {
    if (found.run === run) show(list, found.repairs ?? [], found.advice ?? null);
  });
  list.title = 'Fix';
  list.placeholder = 'Trying fixes; better ones appear as they are found';
  list.busy = true;
  list.show();

  const search = async (): Promise<Item | undefined> => {
    const result = await connection.request(REPAIRS, { uri, run, expectation: { position: { line, character } } }, closed.signal);
    if (closed.signal.aborted) return undefined;
    // A message has room for the whole advice.
    if (!result.ok || result.repairs.length === 0) return adviceItem(result.ok ? (result.advice ?? '') : result.error);
    list.busy = false;
    list.placeholder = 'Select a fix to apply';
    show(list, result.repairs, result.advice);
    return chosen;
  };
  const item = await Promise.race([chosen, search()]).finally(() => {
    closed.abort();
    progress.dispose();
    list.dispose();
  });
  if (!item) return;
  if (!item.repair) void showInformation(item.detail ?? '');
  else if (editor.version() !== version || !(await editor.apply(item.repair.edit)))
    void showWarning('The fix was not applied, because the text has changed.');
}

/** The highlight stays on its repair when others arrive. */
function show(list: vscode.QuickPick<Item>, repairs: readonly Repair[], advice: string | null): void {
  const items = repairs.map((repair): Item => ({
    label: plain(repair.title),
    detail: plain([repair.outcome, ...repair.remarks].join('; ')),
    repair,
  }));
  if (advice !== null) items.push(adviceItem(advice));
  if (JSON.stringify(items) === JSON.stringify(list.items)) return;
  const active = items.filter(({ label, repair }) => repair && label === list.activeItems[0]?.label);
  list.items = items;
  if (active.length > 0) list.activeItems = active;
}

function adviceItem(advice: string): Item {
  return { label: '$(info) Advice', detail: plain(advice) };
}

function plain(text: string): string {
  return text.replaceAll('`', '');
}
