import type { DesignEdit } from '../../model/index.js';
import { EDIT, LOCATE, PALETTE, type EditResult } from '../../protocol/designs.js';
import type { Editor, Services } from './services.js';

/** Result of an edit: a message, and the component that was added or changed. */
export interface Outcome {
  readonly text: string;
  readonly failed: boolean;
  readonly component: string | null;
}

/** Applies an edit from the diagram to the source. Returns undefined when the user cancels. */
export async function editDesign(uri: string, change: DesignEdit, services: Services): Promise<Outcome | undefined> {
  const edit = change.edit === 'connect' ? await withFlow(uri, change, services) : change;
  if (!edit) return undefined;
  const result = await applyRequested(services.editor, () => services.connection.request(EDIT, { uri, change: edit }));
  if (!result.ok) return { text: result.error, failed: true, component: null };
  return { text: `${describeEdit(edit, result)}${result.effects?.replaceAll('`', '') ?? ''}.`, failed: false, component: result.component };
}

/** Maximum attempts when the user keeps typing while the server computes the edit. */
const MAX_ATTEMPTS = 5;

/** Requests the text edits for the current source, and applies them as one step of the history. */
export async function applyRequested(editor: Editor, request: () => Promise<EditResult>): Promise<EditResult> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const before = editor.version();
    const result = await request();
    if (editor.version() !== before) continue;
    return !result.ok || (await editor.apply(result.edit)) ? result : { ok: false, error: 'The edit could not be applied.' };
  }
  return { ok: false, error: 'The edit was not applied: the text kept changing.' };
}

/** Asks for the flow of a new connection when the architecture has flows. A connection without a flow is structure only. */
async function withFlow(
  uri: string,
  change: DesignEdit & { edit: 'connect' },
  { connection, dialogs }: Services,
): Promise<DesignEdit | undefined> {
  const { flows } = await connection.request(PALETTE, { uri });
  if (flows.length === 0) return change;
  const items = [
    ...flows.map((flow) => ({ label: flow, description: 'add a step to this flow', flow })),
    { label: 'No flow', description: 'structure only, without requests', flow: null },
  ];
  const title = `Connect ${change.from} to ${change.to}`;
  const picked = await dialogs.pick(items, { title, placeHolder: 'Select a flow for the connection' });
  return picked && { ...change, flow: picked.flow };
}

function describeEdit(change: DesignEdit, { component }: EditResult & { ok: true }): string {
  switch (change.edit) {
    case 'add':
      return `Added ${component ?? change.kind}`;
    case 'connect':
      return `Connected ${change.from} to ${change.to}`;
    case 'delete':
      return `Deleted ${change.component} and its references`;
    case 'pin':
      return `Pinned ${change.pins.length === 1 ? (change.pins[0]?.card ?? '') : `${change.pins.length} cards`}`;
    case 'unpin':
      return `Unpinned ${change.card ?? 'all cards'}`;
    case 'title':
      return `Changed the title of ${change.component}`;
    case 'fix':
      return 'Applied the fix';
    case 'set':
      return change.value.trim() === ''
        ? `Removed ${change.property} from ${change.component}`
        : `Set ${change.property} of ${change.component}`;
  }
}

/** Asks for a new name, and renames the component everywhere. */
export async function renameComponent(
  uri: string,
  component: string,
  { connection, editor, dialogs }: Services,
): Promise<Outcome | undefined> {
  const location = await connection.request(LOCATE, { uri, component });
  if (!location) return { text: `${component} is no longer in the text.`, failed: true, component: null };
  const old = await editor.textAt(location);
  const name = await dialogs.ask({
    title: `Rename ${component}`,
    value: old,
    prompt: 'Name of the component in the text. The diagram shows its title.',
    validateInput: (text) => (/^[_a-z]\w*$/i.test(text) ? undefined : 'Use letters, digits and underscores, and no digit at the start.'),
  });
  if (name === undefined || name === old) return undefined;
  if (!(await editor.rename(location, name))) return { text: `${component} could not be renamed.`, failed: true, component: null };
  const id = component.endsWith(old) ? component.slice(0, -old.length) + name : component;
  return { text: `Renamed ${component} to ${name}.`, failed: false, component: id };
}
