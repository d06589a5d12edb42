import { isShown, noteContent, noteLine, type NoteText, type PlanNote } from '../../../catalogue/plan-parts/note.js';

/** Collects the notes of an export, each once. */
export class Notes {
  readonly notes: string[] = [];
  /** The same notes as data. */
  readonly noted: PlanNote[] = [];
  /** The notes that are also warnings. */
  readonly warnings: PlanNote[] = [];
  private readonly seen = new Set<string>();

  readonly note = (component: string, text: NoteText, warning?: PlanNote['warning'], harm?: PlanNote['harm']): void => {
    const note: PlanNote = { ...noteContent(text), component, ...(warning && { warning }), ...(harm && { harm }) };
    const line = noteLine(note);
    if (this.seen.has(line)) return;
    this.seen.add(line);
    this.noted.push(note);
    if (!isShown(note)) return;
    this.notes.push(line);
    if (warning) this.warnings.push(note);
  };
}
