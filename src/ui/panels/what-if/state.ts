import { batch, computed, signal } from '@preact/signals';
import { withFailedZones } from '../../../features/diagram/graph/failed-zones.js';
import { withWhatIf } from '../../../features/diagram/graph/what-if.js';
import type { DiagramGraph } from '../../../features/diagram/index.js';
import {
  countChanges,
  NO_CHANGES,
  type Controls,
  type NamedText,
  type Outcome,
  type WhatIf,
  type WhatIfAnswer,
  type WhatIfFault,
} from '../../../features/what-if/values.js';
import type { FromPanel, ToPanel } from '../../../protocol/designs.js';

/** Milliseconds without a change before the slow work starts: the limit of the load, and simulations. */
export const REST = 250;

const FILE_CHANGED = 'The file has changed. The what-if now starts from the new text.';

type Target = (FromPanel & { readonly type: 'writeWhatIf' })['target'];

/**
 * The what-if of a panel. One request is on its way at a time, and the next one has the latest values, so a drag skips the positions that
 * the solver has no time for.
 */
export class WhatIfState {
  /** The page beside the diagram. The what-if stays when it is closed. */
  readonly page = signal<'controls' | 'bill' | null>(null);
  readonly values = signal(NO_CHANGES);
  readonly controls = signal<Controls | null>(null);
  /** The latest outcome, with the values that it is for. */
  readonly shown = signal<(Outcome & { readonly values: WhatIf }) | null>(null);
  readonly error = signal<string | null>(null);
  /** The latest event that the user has not caused with a control. */
  readonly note = signal<string | null>(null);
  /** The monthly cost of the file. */
  readonly fileCost = signal<string | null>(null);
  /** True while the diagram shows a flow, a run or a comparison of the file. */
  readonly isHidden = signal(false);
  readonly isActive = computed(() => countChanges(this.values.value) > 0);
  /** Puts the what-if on the graph of the file. Null while the diagram shows the file. */
  readonly overlay = computed(() => {
    const { graph, values = NO_CHANGES } = this.shown.value ?? {};
    const captions = captionsOf(values, this.controls.value);
    const failed = values.faults.flatMap(({ component, zone, slowdown }) =>
      zone === null || slowdown !== null ? [] : { component, failedZone: zone },
    );
    return graph && this.isActive.value && !this.isHidden.value
      ? (file: DiagramGraph) => withFailedZones(withWhatIf(file, graph, captions), failed)
      : null;
  });
  #revision: string | null = null;
  #count = 0;
  /** The request whose answer is awaited. The answers of all others are dropped. */
  #awaited: { readonly id: number; readonly values: WhatIf; readonly refines: boolean } | null = null;
  /** True when the file or its verdicts have changed since that request. */
  #isOutdated = false;
  #writing: Target | null = null;
  /** True when the next revision comes from Apply or Save as Scenario. */
  #hasWritten = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly send: (message: FromPanel) => void,
    /** Called when the user changes a value. */
    private readonly onChange: () => void,
  ) {}

  open(page: 'controls' | 'bill'): void {
    this.page.value = page;
    this.#refresh();
  }

  setLoad(load: number): void {
    this.#change({ load });
  }

  /** Sets a constant or a size. Null gives it the value of the file. */
  setValue(list: 'constants' | 'sizes', name: string, text: string | null): void {
    const others = this.values.value[list].filter(([each]) => each !== name);
    this.#change({ [list]: text === null ? others : [...others, [name, text] satisfies NamedText] });
  }

  /** Adds faults, which replace those of the same targets. */
  addFaults(added: readonly WhatIfFault[]): void {
    const others = this.values.value.faults.filter(
      (old) => !added.some((each) => each.component === old.component && each.zone === old.zone),
    );
    this.page.value = 'controls';
    this.#change({ faults: [...others, ...added] });
  }

  /** Replaces a fault, or removes it with null. */
  setFault(index: number, fault: WhatIfFault | null): void {
    this.#change({ faults: this.values.value.faults.flatMap((each, at) => (at === index ? (fault ?? []) : each)) });
  }

  reset(): void {
    // The answer on its way has the old values.
    this.#awaited = null;
    this.#change(NO_CHANGES);
  }

  write(target: Target): void {
    if (this.#writing !== null) return;
    // Until the values are cleared, they would count twice: in the file and in the what-if.
    this.#writing = target;
    this.#awaited = null;
    clearTimeout(this.#timer);
    this.send({ type: 'writeWhatIf', target, values: this.values.value });
  }

  receive(message: ToPanel): void {
    if (message.type === 'whatIf') this.#accept(message.id, message.answer);
    else if (message.type === 'whatIfWritten') this.#written(message);
    else if (message.type === 'whatIfRestored') {
      this.values.value = message.values;
      this.#refresh();
    } else if (message.type === 'status') {
      this.fileCost.value = message.cost ?? null;
      this.#refresh();
    }
  }

  #change(changes: Partial<WhatIf>): void {
    if (this.#writing !== null) return;
    batch(() => {
      this.values.value = { ...this.values.value, ...changes };
      this.note.value = null;
      this.onChange();
    });
    if (!this.#awaited || this.#awaited.refines) this.#request(false);
  }

  #refresh(): void {
    if (this.#awaited) this.#isOutdated = true;
    else if (this.#writing === null && (this.page.value !== null || this.isActive.value)) this.#request(false);
  }

  #request(refines: boolean): void {
    clearTimeout(this.#timer);
    const values = this.values.value;
    this.#awaited = { id: ++this.#count, values, refines };
    this.#isOutdated = false;
    this.send({ type: 'whatIf', id: this.#count, request: { values, revision: this.#revision, refines } });
  }

  #accept(id: number, { revision, controls, values, dropped, error, outcome }: WhatIfAnswer): void {
    if (id !== this.#awaited?.id) return;
    const isLatest = this.#awaited.values === this.values.value;
    this.#awaited = null;
    const isEdited = revision !== null && this.#revision !== null && revision !== this.#revision;
    const notes = [...(isEdited && !this.#hasWritten && this.isActive.value ? [FILE_CHANGED] : []), ...dropped];
    if (isEdited) this.#hasWritten = false;
    this.#revision = revision ?? this.#revision;
    batch(() => {
      if (controls) this.controls.value = controls;
      if (isLatest) this.values.value = values;
      if (notes.length > 0) this.note.value = notes.join(' ');
      this.error.value = error;
      this.shown.value = outcome && { ...outcome, values };
    });
    if (!isLatest || this.#isOutdated) this.#request(false);
    else if (outcome?.pending && (this.page.value === 'controls' || this.isActive.value))
      this.#timer = setTimeout(this.#request.bind(this, true), REST);
  }

  #written({ failed, text }: ToPanel & { readonly type: 'whatIfWritten' }): void {
    const { constants, sizes, faults } = this.values.value;
    batch(() => {
      if (!failed) this.values.value = this.#writing === 'design' ? { ...NO_CHANGES, faults } : { ...NO_CHANGES, constants, sizes };
      this.note.value = text;
    });
    this.#hasWritten = !failed;
    this.#writing = null;
    this.#request(false);
  }
}

/** The changed sizes and the faults of each card. */
function captionsOf({ sizes, faults }: WhatIf, controls: Controls | null): ReadonlyMap<string, string> {
  const captions = new Map<string, string>();
  const add = (component: string, text: string): void => {
    const others = captions.get(component);
    captions.set(component, others === undefined ? text : `${others}, ${text}`);
  };
  for (const { component, zone, slowdown } of faults)
    add(component, `${zone === null ? '' : `zone ${zone} `}${slowdown === null ? 'fails' : `${slowdown}x slower`}`);
  for (const [id, text] of sizes) {
    const { components = [], name = '', written = '' } = controls?.sizes.find((each) => each.id === id) ?? {};
    for (const component of components) add(component, `${name} ${written} → ${text}`.replaceAll('"', ''));
  }
  return captions;
}
