// The one owner of the question whether an export is written. The extension imports it, so it imports no exporter.
import { joinNotes } from '../output/joined-notes.js';
import { blockingOf } from './differences/consequence.js';
import type { Exported } from './draft.js';
import type { ExportRefusal } from './refusals.js';

export interface GateOptions {
  /** Also refuses an export with a blocking consequence. */
  readonly strict?: boolean | undefined;
  /** False writes an export that loses data, for a throwaway environment. */
  readonly keepData?: boolean | undefined;
}

/** A reason why nothing is written. The message names the step. */
export interface RefusalReason {
  readonly type: ExportRefusal['type'] | 'loss' | 'strict';
  /** Null for `strict`. */
  readonly component: string | null;
  readonly message: string;
}

export interface ExportDecision {
  /** A `partial` export is written, and leaves out a part of the design. */
  readonly outcome: 'whole' | 'partial' | 'refused';
  /** Empty unless the export is refused. */
  readonly reasons: readonly RefusalReason[];
}

/** The decision that accepts a reason by the name of its component. The other reasons need an edit of the design. */
export const ACCEPTED_BY = { loss: 'acceptLoss', exposure: 'acceptMissing', change: 'acceptChange' } as const;

export type AcceptableType = keyof typeof ACCEPTED_BY;

const STRICT: RefusalReason = { type: 'strict', component: null, message: 'The deployment is not known to match the design.' };

/** Only `strict` needs the judgement, so a draft and its finished export get the same decision without it. */
export function decideExport(exported: Exported, { strict = false, keepData = true }: GateOptions = {}): ExportDecision {
  const losses = exported.losses.map(({ component, message, migration }): RefusalReason => ({
    type: 'loss',
    component,
    message: `${message} ${migration}`,
  }));
  const reasons = [...(keepData ? losses : []), ...exported.refusals];
  if (reasons.length > 0) return { outcome: 'refused', reasons };
  if (strict && blockingOf(exported).length > 0) return { outcome: 'refused', reasons: [STRICT] };
  return { outcome: exported.omissions?.length ? 'partial' : 'whole', reasons: [] };
}

/** The names that accept the reasons, for each type that has some. */
export function listAcceptable(
  reasons: readonly Omit<RefusalReason, 'message'>[],
): (readonly [type: AcceptableType, components: string[]])[] {
  return (Object.keys(ACCEPTED_BY) as AcceptableType[]).flatMap((type) => {
    const components = new Set(reasons.flatMap((each) => (each.type === type && each.component !== null ? each.component : [])));
    return components.size > 0 ? [[type, [...components]] as const] : [];
  });
}

/** Joins the reasons of one type that have the same message. */
export function joinReasons<R extends RefusalReason>(reasons: readonly R[]): R[] {
  const named = reasons.filter((each): each is R & { component: string } => each.component !== null);
  return [...joinNotes(named, ({ type, message }) => `${type} ${message}`), ...reasons.filter(({ component }) => component === null)];
}

export function describeReason({ component, message }: Pick<RefusalReason, 'component' | 'message'>): string {
  return component === null ? message : `${component}: ${message}`;
}
