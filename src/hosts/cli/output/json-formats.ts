// The JSON that each verb prints. `npm run docs` makes docs/tables/json.md from these types, the types of their fields, and their comments.
import type { PublicExplanation } from '../../../analysis/judge/index.js';
import type { ReportedRegression } from '../../../api/fix/regressions.js';
import type { Outcome } from '../../../api/outcome.js';
import type { CapacityRow } from '../../../catalogue/contracts/capacity/capacity-row.js';
import type { RunResults, StrategyFigures, BaseUnit } from '../../../catalogue/contracts/metrics/results.js';
import type { Calibration } from '../../../features/calibrate/calibration.js';
import type { Consequence } from '../../../features/export/judgement/differences/consequence.js';
import type { Exported } from '../../../features/export/index.js';
import type { PublicSuggestion } from '../../../features/fixes/record/public-suggestions.js';
import type { Imported } from '../../../features/import/index.js';
import type { Answer } from '../../../features/optimize/answer.js';
import type { OptionsJson } from '../../../features/options/print/json.js';
import type { Rehearsal } from '../../../features/rehearsal/rehearsal.js';
import type { ReviewsJson } from '../../../features/review/print/json.js';
import type { Scorecard } from '../../../features/risks/scorecard/card.js';
import type { Sweep } from '../../../features/sweep/sweep.js';
import type { Constant, KindDeclaration, PropertyDeclaration, Range, Severity, Variant } from '../../../model/index.js';
import type { CheckedProposal } from '../../../platform/files/import-findings.js';
import type { BaselineEntry } from '../baseline-entry.js';
import type { NotRun } from './not-run.js';

export interface JsonFormats {
  readonly check: CheckJson;
  readonly format: {
    readonly files: readonly {
      readonly file: string;
      /** True when the file was not in canonical form. */
      readonly changed: boolean;
      /** The reason why the file was not formatted. */
      readonly error: string | null;
    }[];
  };
  /** With `--all`, the output is that of `simulate --all`. The metrics of flows and components are solved, unless their `accuracy` is `simulated`. */
  readonly solve: Versioned & Judged & Coverage & Constants & Capacity & Scenarios & RunResults;
  /** One run has the fields of `solve`. With `--all`, the output has these fields. */
  readonly simulate: Versioned & Judged & Coverage & Capacity & AllRunsJson;
  readonly report: Judged & Scorecard;
  readonly explain: PublicExplanation & {
    /** One item for each failing expectation. The items of a scenario have the same edits. */
    readonly suggestions?: readonly PublicSuggestion[];
  };
  readonly optimize: Versioned & Answer;
  readonly sweep: Versioned & Sweep;
  /** The output is that of the verb that wrote the parts. */
  readonly merge: JsonFormats['solve' | 'simulate' | 'sweep'];
  readonly calibrate: Versioned & Calibration;
  /** A number that names an option is an index of `options`. */
  readonly compare: OptionsJson;
  readonly rehearse: Versioned & Rehearsal;
  readonly diff: ReviewsJson;
  readonly diagram: Variant & {
    /** The written file. */
    readonly file: string;
    /** The number of components. */
    readonly nodes: number;
    /** The number of connections, or of calls in a sequence diagram. */
    readonly edges: number;
    /** A remark on the layout. */
    readonly notice: string | null;
    /** With `--all-views`, the file of each view. */
    readonly views?: readonly {
      readonly view: string;
      readonly file: string;
      readonly nodes: number;
      readonly edges: number;
      readonly notice: string | null;
    }[];
  };
  readonly export: ExportJson;
  readonly new: {
    readonly template: string;
    /** The written design. */
    readonly file: string;
  };
  readonly import: ImportJson;
  readonly kinds: { readonly kinds: readonly KindJson[] };
  readonly rules: { readonly rules: readonly RuleJson[] };
}

interface Versioned {
  /** The version of the format: 1. */
  readonly version: number;
}

interface CheckJson extends Variant {
  /** The findings, hints included. With a baseline, only the new ones. */
  readonly findings: readonly FindingJson[];
  /** The environments that were checked. */
  readonly environments?: readonly string[];
  /** The expectations that formulas do not decide. */
  readonly notKnown?: readonly {
    readonly text: string;
    readonly file: string;
    readonly line: number;
    readonly reason: string | null | undefined;
    /** Absent when the base design has the expectation open too. */
    readonly environments?: readonly string[];
  }[];
  /** The applied fixes. */
  readonly repairs?: readonly (Repair & {
    readonly file: string;
    /** The change of the monthly bill. Null when it is not known. */
    readonly price: number | null;
  })[];
  /** The expectations that fail or are not known after the fixes. */
  readonly regressions?: readonly ReportedRegression[];
  /** The fixes that were not applied. */
  readonly notFixed?: readonly (Repair & { readonly file: string; readonly reason: string })[];
  readonly baseline?: {
    /** The number of findings that the baseline has. */
    readonly known: number;
    /** The entries of the baseline without a finding. */
    readonly gone: readonly BaselineEntry[];
    /** The codes of the rules that are newer than the baseline, and have a warning. */
    readonly newRules: readonly string[];
  };
}

interface FindingJson {
  /** The code of the rule, or of the error in the text. */
  readonly code: string;
  readonly severity: Severity;
  readonly message: string;
  /** Set when the finding rests on an assumption. */
  readonly assumed?: true;
  /** The environments that have the finding. Absent when the base design has it. */
  readonly environments?: readonly string[];
  readonly file: string;
  readonly range: Range;
  /** The titles of the answers, for a finding that asks a question. */
  readonly answers?: readonly string[];
  /** The titles of the fixes. */
  readonly fixes: readonly string[];
  /** The change of the monthly bill for each fix. Null for a price that is not known. Absent when all are 0. */
  readonly fixPrices?: readonly (number | null)[];
  /** The description of the rule. Empty for an error in the text. */
  readonly docs: string;
  /** Other places that the finding is about. */
  readonly related: readonly { readonly message: string; readonly file: string; readonly range: Range }[];
}

export interface Repair {
  readonly code: string;
  readonly line: number;
  /** The title of the fix. */
  readonly title: string;
  /** The message of the finding. */
  readonly message: string;
  /** Lines that explain the values of the fix, such as the arithmetic of sizes. */
  readonly details?: readonly string[];
  /** The expectations that the solver's values still miss after the fix. */
  readonly unmetExpectations?: readonly string[];
  /** Absent for the base design. */
  readonly environment?: string;
}

interface Judged {
  /** The result that the exit code stands for. `--no-fail` does not change it. */
  readonly outcome: Outcome;
}

interface Scenarios {
  /** The runs of the scenarios that have an expectation, after `solve` without `--scenario` and `--all`. A run has no `version`. */
  readonly scenarios?: readonly RunResults[];
}

interface Coverage {
  /** The scenarios and the environments that the command left out. Absent when it ran all. */
  readonly notRun?: NotRun;
}

interface Capacity {
  /** The capacity table of the design and its environments, the fullest row first. Only `solve` prints it, and with `--all` once for all runs. */
  readonly capacity?: readonly CapacityRow[];
}

interface Constants {
  /** The constants of the design. Only `solve` prints them. */
  readonly constants?: readonly (Omit<Constant, 'source' | 'value'> & {
    /** In base units. */
    readonly value: unknown;
  })[];
}

interface AllRunsJson extends Variant {
  readonly architecture: string | null;
  /** The design without a scenario, then each scenario. A run has no `version`. */
  readonly runs: readonly RunResults[];
  /** The further environments of `solve --all`. One with errors in its text has no runs. */
  readonly environments?: readonly { readonly environment: string; readonly runs: readonly RunResults[] }[];
  /** The four recovery strategies, for a design with a `disaster_recovery` plan. */
  readonly strategies?: readonly StrategyFigures[];
}

interface ExportJson extends Variant, Pick<Exported, 'notes' | 'losses'> {
  readonly target: string;
  readonly folder: string;
  /** `partial` leaves out a part of the design. A `refused` export writes nothing, and so does one with `conflicts`. */
  readonly outcome: 'whole' | 'partial' | 'refused';
  /** The reasons of a refused export. */
  readonly refusals: readonly {
    readonly type: 'loss' | 'exposure' | 'misrouting' | 'region' | 'change' | 'strict';
    /** Null for `strict`. */
    readonly component: string | null;
    readonly message: string;
  }[];
  /** The parts of the design that the files lack. */
  readonly omissions: readonly { readonly component: string; readonly message: string }[];
  /** The differences between the design and its export, ranked by harm. */
  readonly consequences: readonly (Pick<Consequence, 'about' | 'harm' | 'message'> & {
    /** True when `--strict` refuses the export for it. */
    readonly blocking: boolean;
  })[];
  /** With terraform and cdk: the obstacles that keep the design from running as written, in the order in which to remove them. */
  readonly obstacles?: readonly ObstacleJson[];
  /** With `--fix`: the removed obstacles, each with its applied edit. Their places are those before that edit. */
  readonly fixed?: readonly ObstacleJson[];
  /** The paths of the written files. */
  readonly written: readonly string[];
  /** The written files that combine your edits with changes of the export. */
  readonly merged: readonly string[];
  /** The files that are up to date. They can have your edits. */
  readonly unchanged: readonly string[];
  /** The files with a conflict. */
  readonly conflicts: readonly string[];
  /** The files of `conflicts` that are not from Spandrel. */
  readonly foreign: readonly string[];
  /** The files of an earlier export that this one lacks. They are not deleted. */
  readonly stale: readonly { readonly path: string; readonly edited: boolean }[];
  /** The notes to read before a deployment. */
  readonly warnings: readonly Pick<Exported['warnings'][number], 'component' | 'message'>[];
}

export interface ObstacleJson {
  readonly title: string;
  readonly reason: string;
  readonly file: string;
  /** Null for an obstacle of the whole design. */
  readonly line: number | null;
  /** The tested edits. Empty without `--suggest` or `--fix`. */
  readonly edits: readonly ObstacleEditJson[];
  /** The text to write, for an obstacle without an edit. Null when `reason` has it. */
  readonly advice: string | null;
}

export interface ObstacleEditJson {
  readonly title: string;
  /** The change of the monthly bill. Null when it is not known. */
  readonly price: number | null;
  /** Its conditions and side effects. */
  readonly remarks: readonly string[];
  /** True when the design promises less with it, or states a fact that only a person knows. Only `--fix-all` applies it. */
  readonly needsDecision: boolean;
  /** The changes of the main file. Lines and columns count from 1, and the end is exclusive. */
  readonly replacements: readonly {
    readonly line: number;
    readonly column: number;
    readonly endLine: number;
    readonly endColumn: number;
    readonly text: string;
  }[];
}

interface ImportJson extends Omit<Imported, 'text'>, Pick<CheckedProposal, 'conflicts' | 'removals'> {
  /** The written design. Null when nothing was written. */
  readonly file: string | null;
  /** The text of the design. */
  readonly text: string;
  /** Up to three findings that rest on no assumption. Only for a new design in a file. */
  readonly findings?: CheckedProposal['findings'];
  /** The traced flows of a new design in a file, beside their solved values. */
  readonly reproduction?: CheckedProposal['reproduction'];
}

interface KindJson extends Pick<KindDeclaration, 'name' | 'extends' | 'abstract' | 'family' | 'doc' | 'operations' | 'parts'> {
  /** Own and inherited properties, and their other spellings. */
  readonly properties: readonly PropertyDeclaration[];
  readonly metrics: readonly { readonly name: string; readonly unit: BaseUnit; readonly doc: string; readonly declaredBy: string }[];
}

interface RuleJson {
  readonly code: string;
  readonly severity: Severity;
  readonly title: string;
  /** The kind that the rule checks. Empty for a rule about the whole design. */
  readonly kinds: readonly string[];
  readonly fixable: boolean;
  /** True when `check --fix` applies the fix. */
  readonly safe: boolean;
  /** The items of published lists that the rule follows, separated by semicolons. */
  readonly standard: string | null;
  readonly sources: readonly { readonly text: string; readonly url: string | null }[];
  /** The reason and the fix, in Markdown. */
  readonly doc: string;
}
