import type { NoteCause } from './note-cause.js';

/** The worst result of a difference between a design and its deployment. */
export type Harm = 'exposure' | 'data' | 'outage' | 'cost';

/** A reason to write nothing. Only an `exposure` can be accepted, by the name of its component. */
export type Hazard =
  /** `protection` identifies what the component lacks, such as the name of a property. An acceptance covers only that. */
  | { readonly type: 'exposure'; readonly protection: string }
  /** Messages would reach other consumers than in the design. */
  | { readonly type: 'misrouting' }
  /** A region has no code of the provider. */
  | { readonly type: 'region' };

/** A built setting that can harm a running deployment. A folder that has the component with another value needs consent once. */
export interface SensitiveSetting {
  /** Unique within the component, of letters, digits and `_`. */
  readonly name: string;
  readonly value: string | number;
  /** `deletion` is a loss of data. `stop` ends the runs of a schedule. */
  readonly effect: 'deletion' | 'lock' | 'replay' | 'login' | 'address' | 'stop';
  /** The change of a recorded value that needs no consent. `raised` and `lowered` compare numbers. */
  readonly harmlessIf?: 'raised' | 'lowered' | 'changed';
  /** The value that counts for an exported component without a record of the setting. Without it, such a component always needs consent. */
  readonly unrecorded?: string | number;
}

export interface PlanNote {
  readonly component: string;
  readonly message: string;
  /** The properties of the component whose fate the note explains. The list of settings that are not exported leaves them out. */
  readonly properties?: readonly string[];
  /** The id of another component, whose absence from the export is the reason for the note. */
  readonly lacks?: string;
  /** For a `step` that only the flows through one of these components need. */
  readonly via?: readonly string[];
  readonly cause?: NoteCause;
  /** Refuses the export. The message names the step. */
  readonly hazard?: Hazard;
  /** The message says what a deployment does, and is shown only when the setting needs consent. */
  readonly sensitive?: SensitiveSetting;
  /** Set for a change from the last export that needs consent. Like the message of a sensitive setting, it is shown only then. */
  readonly isDisruptive?: true;
  /** Set if the export leaves out a part of the design. */
  readonly isOmission?: true;
  /**
   * Set if the user must know it before the export is written: a store keeps a setting of an earlier export, a deployment needs an action, or the
   * export cannot carry a flow. `unjudged` is code of the user in place of exported code. A `step` is an action without which no flow passes the component.
   */
  readonly warning?: 'kept' | 'action' | 'step' | 'broken' | 'unjudged';
  /** Ranks a warning. Without it, a warning ranks as an outage. */
  readonly harm?: Harm;
  /** Set for a setting that the migration of a folder drops. Only that export has the note, and its manifest keeps it for the README. */
  readonly isMigration?: true;
  /** The message without the details of its component. The console prints it once for all components that share it. */
  readonly general?: string;
}

type NoteContent = Pick<
  PlanNote,
  'message' | 'properties' | 'lacks' | 'via' | 'cause' | 'hazard' | 'sensitive' | 'isOmission' | 'isDisruptive'
>;

/** The message of a note, with the facts that later steps need. */
export type NoteText = string | NoteContent;

/** A note on properties that the export ignores, or on a protection that it lacks. */
export function explaining(properties: readonly string[], message: string): NoteText {
  return { message, properties };
}

/** A note on the effect of a component that the export does not build. */
export function lacking(id: string, message: string): NoteText {
  return { message, lacks: id };
}

/** A warning that an edit of the design can remove. */
export function caused(cause: NoteCause, text: NoteText): NoteText {
  return { ...noteContent(text), cause };
}

/** A note that refuses the export. */
export function refusing(hazard: Hazard, text: NoteText): NoteText {
  return { ...noteContent(text), hazard };
}

/** A note that records a sensitive setting. */
export function recording(sensitive: SensitiveSetting, text: NoteText): NoteText {
  return { ...noteContent(text), sensitive };
}

/** A note on a part of the design that the export leaves out. */
export function omitting(text: NoteText): NoteText {
  return { ...noteContent(text), isOmission: true };
}

/** A note on a change that can break a running deployment. */
export function disrupting(text: NoteText): NoteText {
  return { ...noteContent(text), isDisruptive: true };
}

/** False for the record of a sensitive setting, and for a disruptive change. */
export function isShown({ sensitive, isDisruptive }: PlanNote): boolean {
  return sensitive === undefined && !isDisruptive;
}

export function noteContent(text: NoteText): NoteContent {
  return typeof text === 'string' ? { message: text } : text;
}

/** A note as a line of the output. */
export function noteLine({ component, message }: PlanNote): string {
  return `${component}: ${message}`;
}
