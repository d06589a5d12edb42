import { compatibleFixes } from '../../../language/index.js';
import type { Finding, Fix } from '../../model/index.js';
import { expenseOf } from './expense.js';
import { harmOf, newErrors, problemOf } from './harm.js';
import { inBase, inEnvironment } from './scope.js';
import { withSizesKept } from './small-environments.js';
import { variantIn, type Versions } from './versions.js';
import { INTERNAL_ERROR } from '../../base/skipped-candidates.js';

/** Maximum number of rounds. A round applies all compatible fixes, so few are needed. */
const MAX_ROUNDS = 50;
/** Further edits of a round, for the errors that its fixes uncover: more replicas can need more connections. */
const MAX_FOLLOW_UPS = 3;

const CHANGES_STRUCTURE =
  'it changes the structure, and sizes alone cost much more; to accept it, make the listed edits or use its quick fix in the editor';

export interface ChosenFix {
  readonly finding: Finding;
  readonly fix: Fix;
}

/** Fixes that are applied together. Their positions refer to the text `from`. */
export interface Step {
  readonly environment: string | null;
  readonly from: string;
  readonly to: string;
  readonly fixes: readonly ChosenFix[];
}

export interface Selection {
  readonly choose: (finding: Finding) => Fix | null;
  /** The only environment whose findings are fixed. */
  readonly environment: string | undefined;
}

/** Applies the harmless fixes of one variant, round after round, until none is left. */
export class Rounds {
  private readonly rejected = new Map<string, string>();
  /** True after the fix of an error was left for its price. */
  private awaitsCapacity = false;

  constructor(
    private readonly versions: Versions,
    private readonly environment: string | null,
    private readonly selection: Selection,
  ) {}

  /** The reason why a fix was tried and taken back. */
  reasonAgainst(chosen: ChosenFix): string | undefined {
    return this.rejected.get(keyOf(chosen));
  }

  async stepsFrom(start: string): Promise<Step[]> {
    const steps: Step[] = [];
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const text = steps.at(-1)?.to ?? start;
      const fixes = await this.candidates(text);
      if (fixes.length === 0) break;
      // Errors come first, so that the other fixes are priced on a design that serves its load.
      const errors = fixes.filter(isError);
      steps.push(...(await this.harmless(text, errors.length > 0 ? errors : fixes)));
      const repeated = steps.findIndex(({ from }) => from === steps.at(-1)?.to);
      if (repeated < 0) continue;
      for (const each of steps.splice(repeated).flatMap((step) => step.fixes))
        this.rejected.set(keyOf(each), 'the finding would come back');
    }
    return steps;
  }

  /** The compatible fixes that change only this file: those of `findings`, or else of all. */
  private async candidates(text: string, findings?: readonly Finding[]): Promise<ChosenFix[]> {
    const { versions, environment, selection } = this;
    const variants = await versions.variantsOf(text);
    return versions.withEdits(text, environment, (design, editsOf) => {
      const chosen = (findings ?? variantIn(variants, environment)?.findings ?? [])
        .filter(({ source }) => source.file === versions.uri)
        .flatMap((each) =>
          environment === null ? inBase(each, variants, selection.environment) : inEnvironment(each, variants, design, editsOf),
        )
        .flatMap((finding) => {
          const fix = selection.choose(finding);
          if (fix?.interactive && fix.sizesDesign) {
            this.rejected.set(keyOf({ finding, fix }), CHANGES_STRUCTURE);
            this.awaitsCapacity = true;
          }
          if (!fix || fix.interactive || this.rejected.has(keyOf({ finding, fix }))) return [];
          const edits = editsOf(fix.changes);
          return edits && [...edits.keys()].every((file) => file === versions.uri) ? [{ finding, fix }] : [];
        });
      const compatible = new Set(
        compatibleFixes(
          chosen.map(({ fix }) => fix),
          editsOf,
        ),
      );
      return chosen.filter(({ fix }) => compatible.has(fix));
    });
  }

  /** Applies all fixes, or else the first part of them that does no harm. A fix that does harm on its own is rejected. */
  private async harmless(text: string, fixes: readonly ChosenFix[]): Promise<Step[]> {
    const name = fixes.map(({ fix }) => fix.title).join(' with ');
    const outcome = (await this.versions.skipped.attemptAsync(name, () => this.tried(text, fixes))) ?? INTERNAL_ERROR;
    if (typeof outcome !== 'string') return outcome;
    if (fixes.length === 1) {
      for (const each of fixes) this.rejected.set(keyOf(each), outcome);
      return [];
    }
    const half = Math.ceil(fixes.length / 2);
    const first = await this.harmless(text, fixes.slice(0, half));
    return first.length > 0 ? first : this.harmless(text, fixes.slice(half));
  }

  /** The steps that apply the fixes together, or the reason against them. */
  private async tried(text: string, fixes: readonly ChosenFix[]): Promise<Step[] | string> {
    const { versions, environment } = this;
    let last = await this.applied(text, fixes);
    const steps = [last];
    while (steps.length <= MAX_FOLLOW_UPS) {
      const variants = await versions.variantsOf(last.to);
      const errors = variantIn(variants, environment)?.architecture
        ? newErrors(await versions.variantsOf(text), variants, environment)
        : [];
      const further = errors.length > 0 ? await this.candidates(last.to, errors) : [];
      if (further.length === 0) break;
      last = await this.applied(last.to, further);
      steps.push(last);
    }
    const areErrors = fixes.every(isError);
    const expense = await expenseOf(versions, { environment, from: text, to: last.to }, fixes, this.awaitsCapacity && !areErrors);
    const harm = expense ?? (await harmOf(versions, text, last.to, areErrors));
    this.awaitsCapacity ||= fixes.length === 1 && areErrors && expense !== null;
    return harm ?? steps;
  }

  private async applied(from: string, fixes: readonly ChosenFix[]): Promise<Step> {
    const { versions, environment } = this;
    const own = fixes.map(({ fix }) => fix);
    const edited = await versions.edited(from, environment, own);
    return { environment, from, to: environment === null ? await withSizesKept(versions, from, edited, own) : edited, fixes };
  }
}

function isError({ finding }: ChosenFix): boolean {
  return finding.severity === 'error';
}

function keyOf({ finding, fix }: ChosenFix): string {
  return `${problemOf(finding)} ${fix.title}`;
}
