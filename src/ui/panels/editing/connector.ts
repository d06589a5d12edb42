import { SVG_NAMESPACE, type Box } from '../../../features/diagram/index.js';

/** Finds the nodes of the diagram below the connector. */
export interface NodeLocator {
  /** Node that contains an element of the page. */
  nodeAt(target: EventTarget | null): string | null;
  /** Box of a node relative to the stage; null when no connection can start at it. */
  boxOf(node: string): Box | null;
}

/** Milliseconds before the handle disappears after the mouse left its card. The gap between card and handle takes a moment to cross. */
const HIDE_DELAY = 400;
/** Minimum width of a card on the screen. On a smaller card the handle would cover it. */
const MIN_CARD_WIDTH = 60;

/** Shows a handle at the card under the mouse. Dragging it onto another card creates a connection. */
export class Connector {
  readonly #handle = document.createElement('div');
  readonly #overlay = document.createElementNS(SVG_NAMESPACE, 'svg');
  readonly #line = document.createElementNS(SVG_NAMESPACE, 'path');
  #node: string | null = null;
  #isDragging = false;
  #hideTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly stage: HTMLElement,
    private readonly locator: NodeLocator,
    private readonly connect: (from: string, to: string) => void,
  ) {
    this.#handle.className = 'handle';
    this.#handle.title = 'Drag onto another component to connect them';
    this.#handle.hidden = true;
    this.#overlay.setAttribute('class', 'rubber');
    this.#overlay.setAttribute('aria-hidden', 'true');
    this.#overlay.append(this.#line);
    stage.append(this.#overlay, this.#handle);
    stage.addEventListener('pointerover', ({ target }) => {
      clearTimeout(this.#hideTimer);
      if (this.#isDragging || target === this.#handle) return;
      const node = this.locator.nodeAt(target);
      if (node !== null) this.#show(node);
      else
        this.#hideTimer = setTimeout(() => {
          this.hide();
        }, HIDE_DELAY);
    });
    stage.addEventListener('pointerleave', () => {
      if (!this.#isDragging) this.hide();
    });
    // Events at the handle must not pan the diagram.
    for (const type of ['mousedown', 'touchstart', 'dblclick', 'click']) {
      this.#handle.addEventListener(type, (event) => {
        event.stopPropagation();
      });
    }
    this.#handle.addEventListener('pointerdown', (event) => {
      this.#startDrag(event);
    });
    this.#handle.addEventListener('pointermove', (event) => {
      if (this.#isDragging) this.#draw(event);
    });
    this.#handle.addEventListener('pointerup', (event) => {
      this.#release(event);
    });
    this.#handle.addEventListener('pointercancel', () => {
      this.#reset();
    });
  }

  /** Hides the handle, for example when the diagram moves. */
  hide(): void {
    this.#handle.hidden = true;
    this.#node = null;
  }

  #show(node: string): void {
    const box = this.locator.boxOf(node);
    if (!box || box.width < MIN_CARD_WIDTH) {
      this.hide();
      return;
    }
    this.#node = node;
    this.#handle.hidden = false;
    this.#handle.style.left = `${box.x + box.width}px`;
    this.#handle.style.top = `${box.y + box.height / 2}px`;
  }

  #startDrag(event: PointerEvent): void {
    event.preventDefault();
    event.stopPropagation();
    this.#handle.setPointerCapture(event.pointerId);
    this.#isDragging = true;
    this.#draw(event);
  }

  #draw(event: PointerEvent): void {
    const { left, top } = this.stage.getBoundingClientRect();
    const from = { x: parseFloat(this.#handle.style.left), y: parseFloat(this.#handle.style.top) };
    const to = { x: event.clientX - left, y: event.clientY - top };
    const bend = Math.max(30, Math.abs(to.x - from.x) / 2);
    this.#line.setAttribute('d', `M${from.x},${from.y}C${from.x + bend},${from.y} ${to.x - bend},${to.y} ${to.x},${to.y}`);
  }

  #release(event: PointerEvent): void {
    if (!this.#isDragging) return;
    const from = this.#node;
    // The handle has captured the pointer, so the elements below it are looked up by position.
    const under = document.elementsFromPoint(event.clientX, event.clientY).filter((element) => element !== this.#handle);
    const to = under.map((element) => this.locator.nodeAt(element)).find((node) => node !== null) ?? null;
    this.#reset();
    if (from !== null && to !== null && from !== to) this.connect(from, to);
  }

  #reset(): void {
    this.#isDragging = false;
    this.#line.removeAttribute('d');
    this.hide();
  }
}
