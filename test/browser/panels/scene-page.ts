// Runs in a page: draws a sequence of diagrams into one scene, and each of them into a new scene.
import type { LaidOut } from '../../../src/features/diagram/index.js';
import { Scene } from '../../../src/ui/panels/scene/scene.js';

export interface SceneStep {
  readonly laidOut: LaidOut;
  readonly zoom: number;
  readonly selected: string | null;
  /** False when the next step arrives before this one is completely drawn. */
  readonly settles: boolean;
}

/** The first step after which both scenes differ, with the elements of each. */
export interface Mismatch {
  readonly step: number;
  readonly patched: readonly string[];
  readonly fresh: readonly string[];
}

// Frames, timers and the clock follow the test, so that a seed always interrupts the drawing at the same element.
const tasks = new Map<number, () => void>();
let ticks = 0;
const schedule = (task: () => void): number => {
  tasks.set(++ticks, task);
  return ticks;
};
const cancel = (id: number): boolean => tasks.delete(id);
Object.assign(window, { requestAnimationFrame: schedule, setTimeout: schedule, cancelAnimationFrame: cancel, clearTimeout: cancel });
performance.now = () => ++ticks / 10;

function settle(): void {
  for (const [id, task] of tasks) {
    tasks.delete(id);
    task();
  }
}

function show(scene: Scene, { laidOut, zoom, selected }: SceneStep): void {
  scene.draw(laidOut);
  scene.select(selected);
  scene.update({ x: 0, y: 0, ...scene.size }, zoom, { x: 0, y: 0 });
}

/** One line for each element. A scene does not update what its level of detail hides, so that is left out. */
function linesOf(element: Element, isMap: boolean, indent = ''): string[] {
  // The tab stop stays at the node that had the focus last.
  const isIgnored = (name: string): boolean => name === 'tabindex' || (isMap && name === 'font-size' && element.matches('.heading'));
  // The size of the large names, and with it the icon beside them, follows the zoom only while the cards are readable.
  if (isMap && element.matches('.afar, .icon, .busiest > .large, .short-legend, .supports')) return [];
  const attributes = [...element.attributes].flatMap(({ name, value }) => (isIgnored(name) ? [] : `${name}="${value}"`));
  if (isMap && element.matches('[data-covered]:not([aria-current])'))
    return [`${indent}covered ${element.getAttribute('data-node') ?? ''}`];

  const line = `${indent}${element.tagName} ${attributes.sort().join(' ')} ${element.childElementCount === 0 ? element.textContent : ''}`;
  if (!isMap && element.matches('.map')) return [`${indent}${element.getAttribute('class') ?? ''}`];
  const children = [...element.children].map((child) => linesOf(child, isMap, `${indent} `));
  // The edges of a selected node were moved to the top.
  return [line, ...(element.matches('.edges, .labels') ? children.sort() : children).flat()];
}

function firstMismatch(steps: readonly SceneStep[]): Mismatch | null {
  const scene = new Scene(document.createElement('div'));
  for (const [index, step] of steps.entries()) {
    show(scene, step);
    if (!step.settles) continue;
    const newScene = new Scene(document.createElement('div'));
    show(newScene, step);
    settle();
    const [patched = [], fresh = []] = [scene, newScene].map(({ svg }) => (svg ? linesOf(svg, svg.matches('[data-detail=map]')) : []));
    if (fresh.length === 0 || patched.join('\n') !== fresh.join('\n')) return { step: index, patched, fresh };
  }
  return null;
}

declare global {
  interface Window {
    firstMismatch: typeof firstMismatch;
  }
}
window.firstMismatch = firstMismatch;
