import { computed, effect, signal, useSignalEffect } from '@preact/signals';
import { render, type JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import './panel.css';
import { isLaidOut, type Box, type Format } from '../diagram/index.js';
import type { Titled, ToPanel } from '../server/protocol.js';
import { Details } from './details.js';
import { Editing } from './editing.js';
import { Engine } from './engine.js';
import { HoverCard, type Hovered } from './hover-card.js';
import { Explore, Search, type Step } from './explore.js';
import { connect } from './host.js';
import { Menu, type MenuRequest } from './menu.js';
import { Minimap } from './minimap.js';
import { FrameThrottle } from './frame-throttle.js';
import { Palette } from './palette.js';
import { copyPicture, pngPicture, textPicture } from './picture.js';
import { Scrubber } from './scrubber.js';
import { Review, shownReview } from './review.js';
import { Session } from './session.js';
import { Stage } from './stage.js';
import { TitleInput } from './title-input.js';
import { Toolbar } from './toolbar.js';

const root = document.getElementById('panel');
if (!root) throw new Error('the page has no element #panel');

const host = connect();
// Stored before anything is drawn, because the window can be closed at any time.
const { uri } = root.dataset;
if (uri && host.loadState()?.uri !== uri) host.saveState({ version: 1, uri, view: null });
const savedState = host.loadState();
const engine = new Engine(root.dataset.worker ?? '');
const session = new Session(engine, (document) => (savedState?.uri === document ? savedState : null));
const search = new Search(session);
const editing = new Editing(host, () => session.laidOut.value?.graph ?? null);
const zoom = signal(1);
const visiblePart = signal<Box>({ x: 0, y: 0, width: 0, height: 0 });
const hoveredElement = signal<Hovered | null>(null);
const menuRequest = signal<MenuRequest | null>(null);
/** Requests per second that a moving dot stands for. `trafficSpeed` is the speed of the animation; null hides it. */
const requestsPerDot = signal<number | null>(null);
const trafficSpeed = signal<number | null>(null);
const views = signal<{ readonly all: readonly Titled[]; readonly shown: string | null }>({ all: [], shown: null });
const errorMessage = signal<string | null>(null);
/** True when places are collapsed; null without places. */
const isCollapsed = computed(() => {
  if (session.collapsed.value.size > 0) return true;
  return session.laidOut.value?.graph.nodes.some(({ container }) => container) === true ? false : null;
});
const STALE = 'The file has errors. This is the last valid diagram.';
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
      menuRequested: (value) => (menuRequest.value = value),
      requestsPerDot: (requests) => (requestsPerDot.value = requests),
    });
    stage.current = newStage;
    const diagrams = new FrameThrottle((message: ToPanel & { type: 'diagram' }) => {
      views.value = { all: message.views, shown: message.view };
      session.view = message.view;
      session.show(message.graph, message.uri, message.stale);
    });
    host.listen((message) => {
      if (message.type !== 'diagram') diagrams.flush();
      switch (message.type) {
        case 'diagram':
          diagrams.push(message);
          return;
        case 'course':
          session.setPlayback(message.course);
          return;
        case 'differences':
          session.comparison.value = message.differences && { against: message.against, differences: message.differences };
          return;
        case 'review':
          shownReview.value = message.shown;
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
      // The selection of the user is stored before it is drawn.
      session.inside.subscribe(() => {
        newStage.saveState();
      }),
      session.collapsed.subscribe(() => {
        newStage.saveState();
      }),
      effect(() => {
        newStage.highlight(search.highlight.value);
      }),
      effect(() => {
        newStage.setTrafficSpeed(trafficSpeed.value);
      }),
      effect(() => {
        if (editing.showsDetails.value) newStage.keepInView();
      }),
      effect(() => {
        // New metrics must not scroll to the call again.
        const { edge } = search.stepIndex.value < 0 ? {} : (search.step.peek() ?? {});
        if (edge) newStage.bringIntoView(edge.from, edge.to);
      }),
    ];
    return () => {
      for (const stop of subscriptions) stop();
    };
  }, []);

  const shown = session.laidOut.value !== null && session.empty.value === null;
  return (
    <main class={editing.showsDetails.value ? 'detailed' : ''}>
      <h1 class="unseen">{title.value}</h1>
      <div
        ref={element}
        class={`stage${session.stale.value ? ' stale' : ''}`}
        role="application"
        aria-roledescription="architecture diagram"
        aria-label={`${title.value}. Arrow keys follow connections, Enter shows the source, C collapses or expands a place, Shift and C all places, D shows only this place, U shows the surrounding place, slash searches, plus, minus and 0 zoom. A adds a component, L connects, F2 edits the title, Delete deletes, I shows details.`}
        hidden={!shown}
      />
      {shown ? null : <Empty message={session.empty.value ?? ''} />}
      {shown ? (
        <Explore
          search={search}
          views={views.value.all}
          view={views.value.shown}
          setView={(view) => {
            host.send({ type: 'view', view });
          }}
          heat={session.heat}
          goTo={(component) => stage.current?.select(component)}
        />
      ) : null}
      {shown ? <Editors stage={stage} /> : null}
      {shown && session.inside.value.length > 0 ? <Crumbs /> : null}
      {shown && session.laidOut.value ? (
        <Minimap laidOut={session.laidOut.value} part={visiblePart} lookAt={(point) => stage.current?.lookAt(point)} />
      ) : null}
      <div class="notices">
        {session.stale.value ? <Note kind="stale">{STALE}</Note> : null}
        {session.notice.value === null ? null : <Note kind="notice">{session.notice.value}</Note>}
        {errorMessage.value === null ? null : <Note kind="notice">{errorMessage.value}</Note>}
        {editing.connectionSource.value === null ? null : (
          <Note kind="working">{`Connect ${editing.connectionSource.value} to…: select a component and press Enter, or press Escape to cancel.`}</Note>
        )}
        {session.comparison.value === null ? null : (
          <Note kind="working">{`Compared with ${session.comparison.value.against}: green is better, red is worse.`}</Note>
        )}
        {editing.lastResult.value?.failed ? <Note kind="notice">{editing.lastResult.value.text}</Note> : null}
        {search.step.value === null ? null : <Note kind="working">{describeStep(search.step.value)}</Note>}
        {session.working.value ? <Note kind="working">Drawing…</Note> : null}
      </div>
      <div class="foot">
        {shown && session.playback.value ? <Scrubber session={session} playback={session.playback.value} /> : null}
        {shown ? (
          <Toolbar
            zoom={zoom}
            zoomIn={() => stage.current?.zoomIn()}
            zoomOut={() => stage.current?.zoomOut()}
            fit={() => stage.current?.fit()}
            isCollapsed={isCollapsed.value}
            toggleAll={() => {
              session.toggleAll();
            }}
            copy={copy}
            save={save}
            add={() => {
              editing.openPalette(stage.current?.current ?? null);
            }}
            showsDetails={editing.showsDetails.value}
            details={() => {
              editing.toggleDetails(stage.current?.current ?? null);
            }}
            edges={session.edges}
            setEdges={(edges) => {
              session.edges.value = edges;
              host.send({ type: 'edges', edges });
            }}
            requestsPerDot={requestsPerDot.value}
            trafficSpeed={trafficSpeed}
            simulate={() => {
              host.send({ type: 'simulate' });
            }}
          />
        ) : null}
      </div>
      {hoveredElement.value === null ? null : (
        <HoverCard hovered={hoveredElement.value} titleOf={titleOf} playback={session.playback.value} />
      )}
      {menuRequest.value === null ? null : (
        <Menu
          request={menuRequest.value}
          onPress={(key) => {
            const nodeId = menuRequest.value?.node ?? null;
            stage.current?.focus();
            // The node may have been removed from the source in the meantime.
            if (key !== null && (nodeId === null || nodeId === stage.current?.current)) stage.current?.handleKey(key);
          }}
          onClose={() => (menuRequest.value = null)}
        />
      )}
      <Announcer />
    </main>
  );
}

/** Breadcrumbs from the whole diagram to the place that is shown on its own. */
function Crumbs(): JSX.Element {
  const places = session.inside.value;
  const crumbs = [{ id: null, words: 'Everything' }, ...places.map(({ id, title, name }) => ({ id, words: title ?? name }))];
  return (
    <nav class="crumbs" aria-label="Shown part">
      {crumbs.map(({ id, words }, index) => (
        <button
          key={id}
          type="button"
          aria-current={index === crumbs.length - 1 ? 'location' : undefined}
          onClick={() => {
            session.enter(id);
          }}
        >
          {words}
        </button>
      ))}
    </nav>
  );
}

/** Editing controls above the diagram: palette, details and title field. */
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
      {editing.showsDetails.value ? <Details editing={editing} host={host} onClose={focusStage} /> : null}
      {box === null ? null : <TitleInput editing={editing} title={title} box={box} onClose={focusStage} />}
    </>
  );
}

function Note({ kind, children }: { readonly kind: string; readonly children: string }): JSX.Element {
  return (
    <div class={`note ${kind}`}>
      {kind === 'working' ? null : (
        <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true">
          <path
            d="M8 2 14.5 13.5h-13zM8 6.5v3M8 11.5v.01"
            fill="none"
            stroke="currentColor"
            stroke-width="1.4"
            stroke-linejoin="round"
            stroke-linecap="round"
          />
        </svg>
      )}
      {children}
    </div>
  );
}

function Empty({ message }: { readonly message: string }): JSX.Element {
  return (
    <div class="empty">
      <svg viewBox="0 0 24 24" width="48" height="48" aria-hidden="true">
        <g fill="none" stroke="currentColor" stroke-width="1.2" stroke-linejoin="round" stroke-linecap="round">
          <rect x="2.5" y="9" width="6" height="6" rx="1.5" />
          <rect x="15.5" y="3.5" width="6" height="6" rx="1.5" />
          <rect x="15.5" y="14.5" width="6" height="6" rx="1.5" />
          <path d="M8.5 12h3.5M15.5 6.5H12v11h3.5" />
        </g>
      </svg>
      <p>{message}</p>
    </div>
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
    const drawn = `${title.value}: ${nodes.length} components, ${edges.length} connections${problems > 0 ? `, ${problems} with problems` : ''}`;
    const result = editing.lastResult.value;
    const step = search.step.value;
    const warnings = [session.stale.value ? STALE : null, session.notice.value].filter((each) => each !== null);
    const state = session.empty.value ?? (warnings.length > 0 ? warnings.join(' ') : step ? describeStep(step) : drawn);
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

/** Copies the diagram to the clipboard. */
function copy(): void {
  const laidOut = session.drawn.value;
  if (!laidOut) return;
  errorMessage.value = null;
  copyPicture(laidOut).then(
    () => {
      editing.lastResult.value = { text: 'The picture was copied to the clipboard.', failed: false };
    },
    (error: unknown) => {
      errorMessage.value = `The picture could not be copied: ${error instanceof Error ? error.message : String(error)}`;
    },
  );
}

function save(format: Format | 'png'): void {
  const laidOut = session.drawn.value;
  if (!laidOut) return;
  errorMessage.value = null;
  if (laidOut.notice?.kind === 'declined' && (format === 'png' || isLaidOut(format))) {
    errorMessage.value = `The picture was not saved: ${laidOut.notice.text}`;
    return;
  }
  if (format !== 'png') {
    host.send({ type: 'save', format, data: textPicture(laidOut, format) });
    return;
  }
  pngPicture(laidOut).then(
    (data) => {
      host.send({ type: 'save', format, data });
    },
    (error: unknown) => {
      errorMessage.value = `The picture could not be created: ${error instanceof Error ? error.message : String(error)}`;
    },
  );
}

render(
  <>
    <Review host={host} />
    <Panel />
  </>,
  root,
);
engine.warmUp().catch((error: unknown) => {
  errorMessage.value = `Diagrams are shown in plain rows: ${error instanceof Error ? error.message : String(error)}.`;
});
