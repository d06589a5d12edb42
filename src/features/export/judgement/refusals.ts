// Finds what a draft would expose, misroute or change without consent, and records what the user has accepted.
import { componentAt } from '../../../catalogue/contracts/view.js';
import { noteLine, type Hazard, type PlanNote, type SensitiveSetting } from '../../../catalogue/plan-parts/note.js';
import { NO_PREVIOUS_EXPORT, type PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Architecture } from '../../../model/index.js';
import type { DataLoss } from '../edits/data-loss.js';
import type { Decisions } from '../edits/decisions.js';
import { ExportRefused } from '../folder/export-lock.js';
import type { ExportFile } from '../output/files.js';
import { keptIn, writtenFilesIn } from '../folder/manifest.js';
import type { MigrationStep } from '../migration/contract.js';
import type { CoveredProtection } from '../protections/stated.js';

/** A reason to write nothing, other than a loss of data. */
export interface ExportRefusal {
  /** A `change` is a sensitive setting without consent. */
  readonly type: Hazard['type'] | 'change';
  readonly component: string;
  /** Whole sentences, with the step. */
  readonly message: string;
  /** The edit of the design that the message names. */
  readonly edit?: MigrationStep['edit'];
}

/** The fields of an export that the review reads or completes. */
interface Reviewed {
  readonly files: readonly ExportFile[];
  readonly notes: readonly string[];
  readonly losses: readonly DataLoss[];
  readonly refusals: readonly ExportRefusal[];
  readonly accepted?: readonly PlanNote[];
  readonly kept: PreviousExport | null;
}

/** The facts of a draft that can refuse it. */
interface Facts {
  readonly design: Architecture;
  readonly notes: readonly PlanNote[];
  readonly protections: readonly CoveredProtection[];
  /** The manifest of the last export. */
  readonly previous: string | null;
  readonly decisions: Decisions;
  readonly steps: readonly MigrationStep[];
}

interface Review extends Facts {
  readonly last: PreviousExport;
  /** The key of a component in the manifest, which a rename does not change. */
  readonly keyOf: (id: string) => string;
  /** True if a list has the name of a component, or that of the original of a standby. */
  readonly isNamed: (id: string, names: readonly string[] | undefined) => boolean;
}

/** Adds the refusals and the deletions to an export, and the records of consent and acceptance to its next manifest. */
export function withRefusals<E extends Reviewed>(exported: E, facts: Facts): E {
  if (exported.files.length === 0) return exported;
  const { design, decisions } = facts;
  const keys = new Map(exported.kept?.components.map(({ id, key }) => [id, key]));
  const originalOf = (id: string): string => componentAt(design, id)?.standby?.of ?? id;
  const review: Review = {
    ...facts,
    notes: [...new Map(facts.notes.map((note) => [noteLine(note), note])).values()],
    last: keptIn(facts.previous),
    keyOf: (id) => (keys.get(id) ?? keys.get(originalOf(id)) ?? id).replaceAll(/\W/g, '_'),
    isNamed: (id, names = []) => names.includes(id) || names.includes(originalOf(id)),
  };
  requireComponents([...(decisions.acceptMissing ?? []), ...(decisions.acceptChange ?? [])], review);
  const hazards = reviewHazards(review);
  const settings = reviewSettings(review);
  return {
    ...exported,
    refusals: [...hazards.refusals, ...settings.refusals],
    accepted: hazards.accepted,
    losses: [...exported.losses, ...settings.losses],
    notes: [...exported.notes, ...settings.notes],
    kept: withRecords(exported.kept, settings.entries, hazards.entries),
  };
}

function requireComponents(names: readonly string[], { design, notes, steps }: Review): void {
  const unknown = names.find((name) => !componentAt(design, name) && ![...notes, ...steps].some(({ component }) => component === name));
  if (unknown !== undefined) throw new ExportRefused(`the design has no component ${unknown}`);
}

/** An acceptance covers the protections that a component lacks now, and no later one. */
function reviewHazards({ notes, protections, decisions, last, keyOf, isNamed }: Review): {
  refusals: ExportRefusal[];
  accepted: PlanNote[];
  entries: string[];
} {
  const missing = protections.flatMap(({ component, name, coverage }): PlanNote | [] =>
    typeof coverage === 'string' || coverage.isHarmless
      ? []
      : { component: component.id, message: coverage.refusal, hazard: { type: 'exposure', protection: name } },
  );
  const refusals = new Map<string, ExportRefusal>();
  const accepted: PlanNote[] = [];
  const entries: string[] = [];
  for (const note of [...missing, ...notes]) {
    const { component, message, hazard } = note;
    if (!hazard) continue;
    const entry = hazard.type === 'exposure' ? `${keyOf(component)}.${hazard.protection}` : null;
    if (entry !== null && (last.accepted?.includes(entry) || isNamed(component, decisions.acceptMissing))) {
      accepted.push({ component, message });
      entries.push(entry);
    } else refusals.set(noteLine(note), { type: hazard.type, component, message });
  }
  return { refusals: [...refusals.values()], accepted, entries };
}

function reviewSettings(review: Review): { refusals: ExportRefusal[]; losses: DataLoss[]; notes: string[]; entries: string[] } {
  const { decisions, last, keyOf, isNamed } = review;
  const result: ReturnType<typeof reviewSettings> = { refusals: [], losses: [], notes: [], entries: [] };
  for (const { component, message, sensitive, isDisruptive } of review.notes) {
    if (isDisruptive && !isNamed(component, decisions.notDeployed)) {
      if (isNamed(component, decisions.acceptChange)) result.notes.push(`${component}: ${message} This change is accepted.`);
      else result.refusals.push({ type: 'change', component, message });
    }
    if (!sensitive) continue;
    const start = `${keyOf(component)}.${sensitive.name}=`;
    const recorded = last.sensitive?.find((entry) => entry.startsWith(start));
    const isLoss = sensitive.effect === 'deletion';
    const isAsked = needsConsent(sensitive, recorded?.slice(start.length)) && mayBeDeployed(component, review);
    if (!isAsked || isNamed(component, isLoss ? decisions.acceptLoss : decisions.acceptChange)) {
      result.entries.push(`${start}${sensitive.value}`);
      if (isAsked) result.notes.push(`${component}: ${message} This ${isLoss ? 'loss' : 'change'} is accepted.`);
      continue;
    }
    // A loss that is written without consent stays open.
    if (recorded !== undefined) result.entries.push(recorded);
    if (isLoss) result.losses.push({ component, message, ...DELETION });
    else result.refusals.push({ type: 'change', component, message });
  }
  return result;
}

const DELETION = {
  protection: 'Nothing stops this deletion after the deployment.',
  migration: 'To keep the data, copy it or change the design before you deploy.',
};

export function needsConsent({ value, harmlessIf, unrecorded }: SensitiveSetting, recorded: string | undefined): boolean {
  const before = recorded ?? unrecorded;
  if (before === undefined) return true;
  if (String(before) === String(value)) return false;
  if (harmlessIf === 'raised') return !(Number(value) > Number(before));
  if (harmlessIf === 'lowered') return !(Number(value) < Number(before));
  return harmlessIf !== 'changed' || recorded === undefined;
}

/** A manifest that lists files and no components can have any component. */
function mayBeDeployed(id: string, { last, previous, decisions, keyOf, isNamed }: Review): boolean {
  if (isNamed(id, decisions.notDeployed)) return false;
  if (last.components.length === 0) return writtenFilesIn(previous).size > 0;
  const key = keyOf(id);
  return last.components.some((each) => each.key === key) && !last.unbuilt?.includes(key);
}

function withRecords(kept: PreviousExport | null, sensitive: readonly string[], accepted: readonly string[]): PreviousExport | null {
  if (kept === null && sensitive.length + accepted.length === 0) return null;
  const { sensitive: _sensitive, accepted: _accepted, ...rest } = kept ?? NO_PREVIOUS_EXPORT;
  return {
    ...rest,
    ...(sensitive.length > 0 && { sensitive: [...new Set(sensitive)].sort() }),
    ...(accepted.length > 0 && { accepted: [...new Set(accepted)].sort() }),
  };
}
