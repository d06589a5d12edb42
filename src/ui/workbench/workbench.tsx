import { render, type JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Position } from '../../model/index.js';
import type { StoredRun } from '../../protocol/designs.js';
import { Panels, TABS, type Tab, type WorkbenchOptions } from './panels.js';
import './workbench.css';

export interface Workbench {
  /** Selects the component at a position of the text. */
  selectAt(position: Position): void;
  /** Runs a scenario, or the steady state for null, and shows its results. */
  run(scenario: string | null): Promise<void>;
  /** Starts again for another design in the same document. */
  reset(): void;
  dispose(): void;
}

/** Fills an element with the diagram, the results and the latency of a design. */
export function mountWorkbench(parent: HTMLElement, options: WorkbenchOptions): Workbench {
  const root = parent.appendChild(Object.assign(document.createElement('div'), { className: 'workbench' }));
  const start = (): Panels => {
    const created = new Panels(root, options);
    render(null, root);
    render(<View panels={created} />, root);
    return created;
  };
  let panels = start();
  return {
    selectAt: (position) => {
      panels.diagram.selectAt(position);
    },
    run: (scenario) => panels.run(scenario),
    reset: () => {
      panels.dispose();
      panels = start();
    },
    dispose: () => {
      panels.dispose();
      render(null, root);
      root.remove();
    },
  };
}

interface Props {
  readonly panels: Panels;
}

const TAB_NAMES = Object.keys(TABS) as readonly Tab[];

function View({ panels }: Props): JSX.Element {
  return (
    <>
      <div class="bar" hidden={panels.isPresenting.value}>
        <Tabs panels={panels} />
        <RunChoice panels={panels} />
        <RunButton panels={panels} />
      </div>
      {panels.error.value === null ? null : (
        <p class="error" role="alert">
          {panels.error.value}
          <button type="button" class="close" aria-label="Close the Message" onClick={() => (panels.error.value = null)}>
            ×
          </button>
        </p>
      )}
      <div class="frames">
        {TAB_NAMES.map((tab) => (
          <TabPanel key={tab} panels={panels} tab={tab} />
        ))}
      </div>
    </>
  );
}

/** The arrow keys only move the focus, because the latency starts a simulation. */
function Tabs({ panels }: Props): JSX.Element {
  const move = (event: KeyboardEvent, index: number): void => {
    const next = { ArrowLeft: index - 1, ArrowRight: (index + 1) % TAB_NAMES.length, Home: 0, End: -1 }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    document.getElementById(`workbench-${TAB_NAMES.at(next) ?? ''}-tab`)?.focus();
  };
  return (
    <div role="tablist" aria-label="Panels">
      {TAB_NAMES.map((tab, index) => (
        <button
          key={tab}
          type="button"
          role="tab"
          id={`workbench-${tab}-tab`}
          aria-controls={`workbench-${tab}`}
          aria-selected={tab === panels.tab.value}
          tabIndex={tab === panels.tab.value ? 0 : -1}
          onKeyDown={(event) => {
            move(event, index);
          }}
          onClick={() => {
            if (tab === 'latency') panels.explain();
            else panels.show(tab);
          }}
        >
          {TABS[tab].label}
        </button>
      ))}
    </div>
  );
}

/** Chooses the run of the results and of the diagram's slider. */
function RunChoice({ panels }: Props): JSX.Element | null {
  const { all, shown } = panels.runs.value;
  return all.length < 2 ? null : (
    <select
      aria-label="Shown run"
      value={shown}
      onChange={({ currentTarget }) => {
        panels.results.select(currentTarget.value);
      }}
    >
      {all.map((run) => (
        <option key={run.id} value={run.id}>
          {labelOf(run)}
        </option>
      ))}
    </select>
  );
}

function labelOf({ number, results: { scenario, titles } }: StoredRun): string {
  const name = scenario === null ? 'Steady state' : (titles?.scenarios.find(([id]) => id === scenario)?.[1] ?? scenario);
  return number === undefined ? name : `Run ${number}: ${name}`;
}

function RunButton({ panels }: Props): JSX.Element {
  const percent = panels.percent.value;
  return (
    <button
      type="button"
      class="run"
      title={percent === null ? 'Simulate a scenario' : 'Stop the simulation'}
      onClick={() => {
        if (percent === null) void panels.run();
        else panels.simulations.stop();
      }}
    >
      {percent === null ? 'Simulate…' : `Stop (${percent} %)`}
    </button>
  );
}

function TabPanel({ panels, tab }: Props & { readonly tab: Tab }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const frame = panels.frames.value[tab];
  useLayoutEffect(() => {
    if (frame) element.current?.append(frame.element);
  }, [frame]);
  return (
    <div
      ref={element}
      role="tabpanel"
      id={`workbench-${tab}`}
      aria-labelledby={`workbench-${tab}-tab`}
      class={tab === panels.tab.value ? undefined : 'behind'}
    />
  );
}
