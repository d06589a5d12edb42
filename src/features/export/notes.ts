import type { PlanNote } from '../../catalogue/plan-parts/note.js';

/** Collects the notes of an export, each once. */
export class Notes {
  readonly notes: string[] = [];
  /** The notes that are also warnings. */
  readonly warnings: PlanNote[] = [];
  private readonly seen = new Set<string>();

  readonly note = (component: string, message: string, warning?: PlanNote['warning'], harm?: PlanNote['harm']): void => {
    const text = `${component}: ${message}`;
    if (this.seen.has(text)) return;
    this.seen.add(text);
    this.notes.push(text);
    if (warning) this.warnings.push({ component, message, warning, ...(harm && { harm }) });
  };
}
