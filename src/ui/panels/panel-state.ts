import { computed, signal } from '@preact/signals';
import type { FirstFinding } from '../../features/checks/first-findings.js';
import type { Box, Objective } from '../../features/diagram/index.js';
import type { ErrorLine, Titled } from '../../protocol/designs.js';
import { Editing } from './editing/editing.js';
import { Engine } from './layout/engine.js';
import type { Step } from './flows/following.js';
import type { Hovered } from './details/hover-card.js';
import { connect } from './host.js';
import type { OpenMenu } from './controls/menu.js';
import { pictureActions } from './saving/picture-actions.js';
import { Presenter } from './presenting/presenter.js';
import { isPresenting, quietWhilePresenting } from './presenting/presenting.js';
import { Search } from './navigation/search.js';
import { Session } from './session.js';
import { connectWhatIf } from './what-if/connect.js';

// The state that the parts of the diagram panel share. A page has one panel.

const element = document.getElementById('panel');
if (!element) throw new Error('the page has no element #panel');
export const root = element;

export const host = quietWhilePresenting(connect());
// Stored before anything is drawn, because the window can be closed at any time.
const { uri } = root.dataset;
if (uri && host.loadState()?.uri !== uri) host.saveState({ version: 1, uri, view: null });
export const savedState = host.loadState();
export const engine = new Engine(root.dataset.worker ?? '');
export const session = new Session(engine, (document) => (savedState?.uri === document ? savedState : null));
export const search = new Search(session);
export const { following } = session;
export const editing = new Editing(host, () => session.part.value?.expanded ?? null);
export const whatIf = connectWhatIf(host, session, editing);
export const isDocked = computed(() => (editing.showsDetails.value && !isPresenting.value) || whatIf.page.value !== null);
export const zoom = signal(1);
export const contextHeight = signal(0);
export const visiblePart = signal<Box>({ x: 0, y: 0, width: 0, height: 0 });
export const hoveredElement = signal<Hovered | null>(null);
export const menu = signal<OpenMenu | null>(null);
/** Requests per second that a moving dot stands for. `trafficSpeed` is the speed of the animation; null hides it. */
export const requestsPerDot = signal<number | null>(null);
export const trafficSpeed = signal<number | null>(null);
export const views = signal<{ readonly all: readonly Titled[]; readonly shown: string | null }>({ all: [], shown: null });
export const presenter = new Presenter(session, host, views);
export const errorMessage = signal<string | null>(null);
export const { copy, save, share } = pictureActions(session, host, editing, errorMessage);
export const showsShortcuts = signal(false);
export const errors = signal<readonly ErrorLine[]>([]);
export const objectives = signal<readonly Objective[]>([]);
export const firstFindings = signal<readonly FirstFinding[]>([]);
/** The effect of errors in the text on the diagram; null without errors. */
export const errorEffect = computed(() => {
  if (session.stale.value) return 'This is the last valid diagram.';
  return errors.value.length > 0 ? 'This is the valid part.' : null;
});
export const title = computed(() => {
  const written = session.laidOut.value?.graph.title ?? '';
  return written === '' ? 'Architecture' : written;
});

export function titleOf(id: string): string {
  const node = session.laidOut.value?.graph.nodes.find((each) => each.id === id);
  return node?.title ?? node?.name ?? id;
}

/** Description of a call: `3. Shop API → Orders: read on miss`. */
export function describeStep({ at, edge, label }: Step): string {
  return `${at}. ${titleOf(edge.from)} → ${titleOf(edge.to)}${label === null ? '' : `: ${label}`}`;
}

export function showLine({ file, line }: Pick<ErrorLine, 'file' | 'line'>): void {
  host.send({ type: 'line', file, line });
}

export function endComparison(): void {
  host.send({ type: 'endComparison' });
}
