import { objectivesText } from '../diagram/graph/objectives.js';
import { computed, effect, signal, useSignalEffect } from '@preact/signals';
import { render, type JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import './panel.css';
import { pointAt, type Box, type Objective } from '../diagram/index.js';
import type { ErrorLine, Titled, ToPanel } from '../server/protocol.js';
import { ContextBar } from './context-bar.js';
import { Details } from './details.js';
import { Editing } from './editing.js';
import { Engine } from './engine.js';
import { Filters } from './filters.js';
import { FlowList } from './flow-list.js';
import type { Step } from './following.js';
import { HoverCard, type Hovered } from './hover-card.js';
import { connect } from './host.js';
import { historyCommand } from './keys.js';
import { LevelChoice } from './levels.js';
import { Menu, type OpenMenu } from './menu.js';
import { contextMenu, moreMenu } from './menus.js';
import { Pinning } from './pinning.js';
import { Minimap } from './minimap.js';
import { FrameThrottle } from './frame-throttle.js';
import { Empty, Note } from './notes.js';
import { Palette } from './palette.js';
import { pictureActions } from './picture-actions.js';
import { PresenterBar } from './presenter-bar.js';
import { Presenter } from './presenter.js';
import { isPresenting, quietWhilePresenting } from './presenting.js';
import { Scrubber } from './scrubber.js';
import { Review, shownReview } from './review.js';
import { Search } from './search.js';
import { Sequence, sequenceZoom, zoomSequence } from './sequence.js';
import { Session, type Comparison } from './session.js';
import { Shortcuts } from './shortcuts.js';
import { Stage } from './stage.js';
import { ErrorLink, errorsText, Objectives } from './status.js';
import { TitleInput } from './title-input.js';
import { Toolbar } from './toolbar.js';
import { connectWhatIf } from './what-if/connect.js';
import { WhatIfButtons, WhatIfChip, WhatIfDock } from './what-if/dock.js';
import { faultItems, zoneAt } from './what-if/fault-menu.js';

const root = document.getElementById('panel');
if (!root) throw new Error('the page has no element #panel');

const host = quietWhilePresenting(connect());
// Stored before anything is drawn, because the window can be closed at any time.
const { uri } = root.dataset;
if (uri && host.loadState()?.uri !== uri) host.saveState({ version: 1, uri, view: null });
const savedState = host.loadState();
const engine = new Engine(root.dataset.worker ?? '');
const session = new Session(engine, (document) => (savedState?.uri === document ? savedState : null));
const search = new Search(session);
const { following } = session;
const editing = new Editing(host, () => session.part.value?.expanded ?? null);
let pinning: Pinning | null = null;
const whatIf = connectWhatIf(host, session, editing);
const isDocked = computed(() => (editing.showsDetails.value && !isPresenting.value) || whatIf.page.value !== null);
const zoom = signal(1);
const contextHeight = signal(0);
const visiblePart = signal<Box>({ x: 0, y: 0, width: 0, height: 0 });
const hoveredElement = signal<Hovered | null>(null);
const menu = signal<OpenMenu | null>(null);
/** Requests per second that a moving dot stands for. `trafficSpeed` is the speed of the animation; null hides it. */
const requestsPerDot = signal<number | null>(null);
const trafficSpeed = signal<number | null>(null);
const views = signal<{ readonly all: readonly Titled[]; readonly shown: string | null }>({ all: [], shown: null });
const presenter = new Presenter(session, host, views);
const errorMessage = signal<string | null>(null);
const { copy, save } = pictureActions(session, host, editing, errorMessage);
const showsShortcuts = signal(false);
/** Milliseconds after the last change of the panel's size before the direction of the diagram is checked. */
const RESIZE_DELAY = 250;
const errors = signal<readonly ErrorLine[]>([]);
const objectives = signal<readonly Objective[]>([]);
/** The effect of errors in the text on the diagram; null without errors. */
const errorEffect = computed(() => {
  if (session.stale.value) return 'This is the last valid diagram.';
  return errors.value.length > 0 ? 'This is the valid part.' : null;
});
const title = computed(() => {
  const written = session.laidOut.value?.graph.title ?? '';
  return written === '' ? 'Architecture' : written;
});

function Panel(): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const stage = useRef<Stage | null>(null);
  useEffect(() => {
    if (!element.current) return;
    const newStage = new Stage(element.current, session, host, editing, {
      zoomed: (k, seen) => {
        zoom.value = k;
        visiblePart.value = seen;
      },
      hovered: (value) => (hoveredElement.value = value),
      menuRequested: (at, node, target, clicked) => {
        const sections = contextMenu(target, (key) => {
          // The node may have been removed from the source in the meantime.
          if (node === null || node === newStage.current) newStage.handleKey(key);
        });
        menu.value = {
          at,
          sections: [
            ...sections.slice(0, 2),
            faultItems(whatIf, session.part.value?.expanded, node, zoneAt(clicked)),
            ...(pinning?.menu(node) ?? []),
            ...sections.slice(2),
          ],
          restoreFocus: newStage.focus.bind(newStage),
        };
      },
      shortcutsRequested: () => (showsShortcuts.value = true),
      requestsPerDot: (requests) => (requestsPerDot.value = requests),
    });
    stage.current = newStage;
    pinning = new Pinning(element.current, newStage, zoom, session, editing);
    watchPage(newStage);
    const diagrams = new FrameThrottle((message: ToPanel & { type: 'diagram' }) => {
      views.value = { all: message.views, shown: message.view };
      session.setHash(message.hash);
      session.show(message.graph, message.uri, message.view, message.stale);
      presenter.received(message.graph, message.view);
    });
    host.listen((message) => {
      if (message.type !== 'diagram') diagrams.flush();
      whatIf.receive(message);
      switch (message.type) {
        case 'whatIf':
        case 'whatIfWritten':
        case 'whatIfRestored':
          return;
        case 'diagram':
          diagrams.push(message);
          return;
        case 'course':
          session.setPlayback(message.course, message.isNew === true);
          return;
        case 'outdated':
          session.isRunOutdated.value = message.isOutdated;
          return;
        case 'differences':
          // The picture of a change is replaced a moment later.
          if (message.differences) shownReview.value = null;
          session.setComparison(message.differences && { ...message, differences: message.differences, runs: message.runs ?? null });
          return;
        case 'review':
          shownReview.value = message.shown;
          return;
        case 'status':
          errors.value = message.errors;
          objectives.value = message.objectives;
          return;
        case 'flow':
          following.received.value = message.detail;
          return;
        case 'edges':
          session.edges.value = message.edges;
          return;
        case 'empty':
          session.clear(message.message);
          return;
        case 'select':
          newStage.select(message.component);
          editing.inspect(message.component);
          return;
        case 'made':
          newStage.focusWhenDrawn(message.component);
          return;
        case 'said':
          editing.lastResult.value = message;
          return;
        case 'details':
          editing.details.value = message.details;
          return;
        case 'palette':
          editing.kinds.value = message.kinds;
      }
    });
    host.send({ type: 'ready' });
    if (savedState?.shown != null) host.send({ type: 'view', view: savedState.shown });
    const subscriptions = [
      following.requestWith((flow) => {
        host.send({ type: 'flow', flow });
      }),
      // The selection of the user is stored before it is drawn.
      ...[session.outline.inside, session.outline.collapsed, session.outline.hidden].map((each) =>
        each.subscribe(() => {
          newStage.saveState();
        }),
      ),
      effect(() => {
        newStage.highlight(search.highlight.value);
      }),
      effect(() => {
        newStage.setTrafficSpeed(trafficSpeed.value);
      }),
      effect(() => {
        newStage.setDocked(isDocked.value);
      }),
      effect(() => {
        // New metrics must not scroll to the call again.
        const { edge } = following.at.value === 0 ? {} : (following.step.peek() ?? {});
        if (edge) newStage.bringIntoView(edge.from, edge.to);
      }),
    ];
    return () => {
      for (const stop of subscriptions) stop();
    };
  }, []);

  const endedRun = endedRunOf(session.comparison.value, session.point.value);
  const errorLink = <ErrorLink errors={errors.value} goTo={showLine} />;
  const shown = session.laidOut.value !== null && session.empty.value === null;
  return (
    <main class={`${isDocked.value ? 'detailed' : ''}${following.asSequence.value ? ' in-sequence' : ''}`}>
      <h1 class="unseen">{title.value}</h1>
      <div
        ref={element}
        class={`stage${session.stale.value ? ' stale' : ''}`}
        role="application"
        aria-roledescription="architecture diagram"
        aria-label={`${title.value}. Arrow keys follow connections, Enter goes to the source, the question mark lists all keys.`}
        hidden={!shown}
      />
      {shown ? null : <Empty message={session.empty.value ?? ''}>{errorLink}</Empty>}
      {/* The details follow the diagram in the tab order. */}
      {shown && editing.showsDetails.value && !isPresenting.value ? (
        <Details editing={editing} host={host} onClose={() => stage.current?.focus()} />
      ) : null}
      {shown && whatIf.page.value ? (
        <WhatIfDock whatIf={whatIf} selected={editing.inspected.value} onClose={() => stage.current?.focus()} />
      ) : null}
      {shown ? <Controls stage={stage} /> : null}
      {shown && following.asSequence.value ? (
        <Sequence following={following} top={contextHeight.value} isStale={session.stale.value} goTo={showLine} />
      ) : null}
      {shown ? <Editors stage={stage} /> : null}
      {shown && session.laidOut.value ? (
        <Minimap laidOut={session.laidOut.value} part={visiblePart} lookAt={(point) => stage.current?.lookAt(point)} />
      ) : null}
      <div class="notices">
        {shown && errorEffect.value !== null ? (
          <Note kind="stale">
            {errorLink}
            {errorEffect.value}
          </Note>
        ) : null}
        {session.notice.value === null ? null : <Note kind="notice">{session.notice.value}</Note>}
        {errorMessage.value === null ? null : <Note kind="notice">{errorMessage.value}</Note>}
        {editing.connectionSource.value === null ? null : (
          <Note kind="working">{`Connect ${titleOf(editing.connectionSource.value)} to…: select a component and press Enter, or press Escape to cancel.`}</Note>
        )}
        {endedRun === null ? null : <Note kind="working">{`${endedRun} had ended at this time.`}</Note>}
        {editing.lastResult.value?.failed ? <Note kind="notice">{editing.lastResult.value.text}</Note> : null}
        {following.step.value === null ? null : <Note kind="working">{describeStep(following.step.value)}</Note>}
        {session.working.value ? <Note kind="working">Drawing…</Note> : null}
      </div>
      {shown && session.shownRun.value && (!isPresenting.value || session.point.value !== null) ? (
        <Scrubber session={session} playback={session.shownRun.value} endComparison={endComparison} />
      ) : null}
      {hoveredElement.value === null ? null : (
        <HoverCard hovered={hoveredElement.value} titleOf={titleOf} playback={session.shownRun.value} />
      )}
      {menu.value === null ? null : <Menu menu={menu.value} onChange={(next) => (menu.value = next)} />}
      <Announcer />
    </main>
  );
}

/** Listens to the events of the whole page: Escape, undo keys, the focus and the size. */
function watchPage(stage: Stage): void {
  document.addEventListener('keydown', ({ key }) => {
    if (key === 'Escape' && (session.comparison.value ?? shownReview.value)) endComparison();
  });
  document.addEventListener('keydown', (event) => {
    const command = historyCommand(event);
    const { target } = event;
    // A field with typed text has its own history.
    if (command === null || (target instanceof HTMLInputElement && target.type !== 'range' && target.value !== target.dataset.written))
      return;
    event.preventDefault();
    // VS Code would run its own command too, in the editor that has the focus by then.
    event.stopPropagation();
    host.send({ type: command });
  });
  window.addEventListener('focus', () => {
    if (document.activeElement === document.body) stage.focus();
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  window.addEventListener('resize', () => {
    clearTimeout(timer);
    timer = setTimeout(session.resized.bind(session), RESIZE_DELAY);
  });
}

/** The toolbar, and the bar that names the active filters. */
function Controls({ stage }: { readonly stage: { readonly current: Stage | null } }): JSX.Element {
  const press = (key: string): void => {
    if (following.asSequence.value && zoomSequence(key)) return;
    stage.current?.handleKey(key);
  };
  const setView = (view: string | null): void => {
    host.send({ type: 'view', view });
  };
  // A run and a change have verdicts of their own.
  const showsCalculated = session.point.value === null && !session.comparison.value && !shownReview.value;
  const hasWhatIf = whatIf.isActive.value || whatIf.page.value === 'controls';
  const showObjective = (objective: Objective): void => {
    session.chooseFlow(objective.flow);
    if (objective.component !== null) stage.current?.bringIntoView(objective.component);
    showLine(objective);
  };
  const filters = { search, views: views.value.all, view: views.value.shown, heat: session.heat, setView };
  const openMenu = (button: HTMLElement): void => {
    const sections = moreMenu({
      session,
      press,
      pins: pinning?.menu(null) ?? [],
      showsDetails: editing.showsDetails.value,
      trafficSpeed: requestsPerDot.value === null ? null : trafficSpeed,
      setEdges: (edges) => {
        session.edges.value = edges;
        host.send({ type: 'edges', edges });
      },
      simulate: host.send.bind(host, { type: 'simulate' }),
      explain: host.send.bind(host, { type: 'explain', flow: following.name.value }),
      present: presenter.start.bind(presenter),
      copy,
      save,
    });
    const { right, bottom } = button.getBoundingClientRect();
    menu.value = { at: { x: right, y: bottom + 2 }, sections, restoreFocus: button.focus.bind(button) };
  };
  return (
    <div class="bars">
      {isPresenting.value ? (
        <PresenterBar
          presenter={presenter}
          outline={session.outline}
          copy={copy}
          leave={() => {
            press('0');
            stage.current?.focus();
          }}
        />
      ) : (
        <Toolbar
          search={search}
          goTo={(component) => {
            following.asSequence.value = false;
            stage.current?.focusWhenDrawn(component);
          }}
          leave={() => stage.current?.focus()}
          zoom={following.asSequence.value ? sequenceZoom : zoom}
          press={press}
          openMenu={openMenu}
        >
          <Filters {...filters} />
          <LevelChoice outline={session.outline} />
          <FlowList
            session={session}
            explain={(flow) => {
              host.send({ type: 'explain', flow });
            }}
          />
          <WhatIfButtons whatIf={whatIf} />
        </Toolbar>
      )}
      <ContextBar
        {...filters}
        session={session}
        outline={session.outline}
        requestsPerDot={requestsPerDot.value}
        trafficSpeed={trafficSpeed}
        comparedRun={session.comparison.value?.against ?? null}
        endComparison={endComparison}
        explanations={session.laidOut.value?.geometry.sharesLanes ? ['Select a card to see its calls.'] : []}
        onResize={(height) => {
          contextHeight.value = height;
          stage.current?.setContextHeight(height);
        }}
      >
        {showsCalculated && hasWhatIf ? <WhatIfChip whatIf={whatIf} /> : null}
        {showsCalculated && !hasWhatIf && !session.outline.hidden.value.findings ? (
          <Objectives objectives={objectives.value} goTo={showObjective} />
        ) : null}
      </ContextBar>
    </div>
  );
}

/** Editing controls above the diagram: palette, list of keys and title field. */
function Editors({ stage }: { readonly stage: { readonly current: Stage | null } }): JSX.Element {
  const focusStage = (): void => {
    stage.current?.focus();
  };
  const editedId = editing.titleTarget.value;
  const box = editedId === null ? null : (stage.current?.screenBox(editedId) ?? null);
  const title = session.laidOut.value?.graph.nodes.find(({ id }) => id === editedId)?.title ?? '';
  return (
    <>
      {editing.palette.value === null ? null : <Palette editing={editing} onClose={focusStage} />}
      {showsShortcuts.value ? (
        <Shortcuts
          onClose={() => {
            showsShortcuts.value = false;
            if (document.activeElement?.matches('.shortcuts')) focusStage();
          }}
        />
      ) : null}
      {box === null ? null : <TitleInput editing={editing} title={title} box={box} onClose={focusStage} />}
    </>
  );
}

/** Announces changes to screen readers, at most once per second. */
function Announcer(): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const announced = useRef<{ result: typeof editing.lastResult.value; state: string }>({ result: null, state: '' });
  useSignalEffect(() => {
    const { nodes = [], edges = [] } = session.laidOut.value?.graph ?? {};
    const problems = nodes.filter((node) => node.problem !== null).length;
    const drawn = `${title.value}: ${nodes.filter(({ system }) => !system).length} components, ${edges.length} connections${problems > 0 ? `, ${problems} with problems` : ''}`;
    const result = editing.lastResult.value;
    const step = following.step.value;
    const counted = errorsText(errors.value);
    const warnings = [counted && `${counted}.`, session.empty.value ?? errorEffect.value, session.notice.value].filter(
      (each) => each !== null,
    );
    const summary = [drawn, objectivesText(objectives.value)].filter((each) => each !== null).join('. ');
    const state = warnings.length > 0 ? warnings.join(' ') : step ? describeStep(step) : summary;
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      // The result of an edit is announced once; later changes are announced without it.
      const words = [result === announced.current.result ? null : result?.text, state === announced.current.state ? null : state].filter(
        (each) => each != null,
      );
      announced.current = { result, state };
      if (element.current && words.length > 0) element.current.textContent = words.join(' ');
    }, 1000);
  });
  return <div ref={element} class="announcer" role="status" aria-live="polite" />;
}

function titleOf(id: string): string {
  const node = session.laidOut.value?.graph.nodes.find((each) => each.id === id);
  return node?.title ?? node?.name ?? id;
}

/** Description of a call: `3. Shop API → Orders: read on miss`. */
function describeStep({ at, edge, label }: Step): string {
  return `${at}. ${titleOf(edge.from)} → ${titleOf(edge.to)}${label === null ? '' : `: ${label}`}`;
}

/** Name of the compared run when it is shorter than the shown time; otherwise null. */
function endedRunOf(comparison: Comparison | null, point: number | null): string | null {
  const { runs, against = null } = comparison ?? {};
  return runs && point !== null && pointAt(runs[0], point * runs[1].step) === null ? against : null;
}

function showLine({ file, line }: Pick<ErrorLine, 'file' | 'line'>): void {
  host.send({ type: 'line', file, line });
}

function endComparison(): void {
  host.send({ type: 'endComparison' });
}

render(
  <>
    <Review onEnd={endComparison} />
    <Panel />
  </>,
  root,
);
engine.warmUp().catch((error: unknown) => {
  errorMessage.value = `Diagrams are shown in plain rows: ${error instanceof Error ? error.message : String(error)}.`;
});
