/** Applies fixes to a file, so that a fix for one variant of its design does not change another one unasked. */
import type { EditsOf } from '../../../language/index.js';
import { unusedSuppression } from '../../features/checks/suppressions.js';
import { isBefore, type Architecture, type Finding, type Fix, type Span, type Variant } from '../../model/index.js';
import { canonical } from './canonical.js';
import { regressionsOfFixes, type ReportedRegression } from './fix-regressions.js';
import { applyFixes, type AppliedFix } from './fix.js';
import type { Host } from './host.js';
import { readInput, type Input } from './input.js';
import { checkInput, labelOf, uriOf, withEdits, type CheckedDesign } from './load.js';
import { skipReason, type SkippedFix } from './skipped-fixes.js';
import { isNeededElsewhere, loadVariants, type InEnvironment } from '../../api/variants.js';

export interface FixedFile {
  readonly input: Input;
  readonly text: string;
  readonly appliedFixes: readonly (AppliedFix & { readonly environment: string | null })[];
  readonly regressions: readonly ReportedRegression[];
  readonly skippedFixes: readonly SkippedFix[];
}

/** The base design and all environments of a text. */
type Variants = readonly InEnvironment<CheckedDesign>[];

/** Fixes the base design and then each environment, and compares the verdicts before and after. `choose` selects the fix of each finding. */
export async function loadAndFix(file: string, host: Host, choose: (finding: Finding) => Fix | null): Promise<FixedFile> {
  const input = await readInput(file, host);
  const { environment: chosen } = host.variant ?? {};
  const checkAs = (text: string, variant: Variant): Promise<CheckedDesign> =>
    checkInput({ ...input, text }, variant, host, (design) => design);
  const known = new Map<string, Variants>();
  const variantsOf = async (text: string): Promise<Variants> => {
    const variants = known.get(text) ?? (await loadVariants({}, (variant) => checkAs(text, variant))).variants;
    known.set(text, variants);
    return variants;
  };
  const appliedFixes: FixedFile['appliedFixes'][number][] = [];
  const fixIn = async (environment: string | null, start: string): Promise<string> => {
    const check: Parameters<typeof applyFixes>[2] = async (text, use) => {
      const variants = await variantsOf(text);
      const isValid = variants.every(({ loaded }) => loaded.isValid);
      const { findings = [] } = variants.find((each) => each.environment === environment)?.loaded ?? {};
      return withEdits({ ...input, text }, environment === null ? {} : { environment }, host, (architecture, editsOf) => {
        const allowed = findings.flatMap((finding) =>
          environment === null ? inBase(finding, variants, chosen) : inEnvironment(finding, variants, architecture, editsOf),
        );
        return use({ findings: allowed, isValid }, editsOf);
      });
    };
    const done = await applyFixes(uriOf(input), start, check, choose);
    appliedFixes.push(...done.appliedFixes.map((each) => ({ ...each, environment })));
    return done.text;
  };
  let fixed = await fixIn(null, input.text);
  const isCovered = (environment: string | null): boolean => chosen === undefined || environment === chosen;
  for (const { environment } of await variantsOf(fixed))
    if (environment !== null && isCovered(environment)) fixed = await fixIn(environment, fixed);
  // A file in canonical form is formatted again after the fixes. Any other file keeps its format.
  const isCanonical = canonical(input) === input.text;
  const text = (isCanonical ? canonical({ text: fixed, form: input.form }) : null) ?? fixed;
  // The first text without errors is the design before the fixes.
  const before = [...known.values()].find(([base]) => base?.loaded.isValid === true) ?? [];
  const regressions: ReportedRegression[] = [];
  for (const { environment, loaded } of text === input.text ? [] : await variantsOf(text)) {
    const old = before.find((each) => each.environment === environment)?.loaded.architecture;
    if (old && loaded.architecture) regressions.push(...(await regressionsOfFixes(old, loaded.architecture, labelOf([input], host))));
  }
  const skippedFixes: SkippedFix[] = [];
  const remaining = await variantsOf(text);
  for (const { environment, loaded } of remaining) {
    const wanted = loaded.findings.flatMap((finding) => {
      const isReported =
        environment === null ? inBase(finding, remaining, chosen).length > 0 : isCovered(environment) && !isInBase(finding, remaining);
      const fix = isReported && finding.source.file === uriOf(input) ? choose(finding) : null;
      return fix && !fix.interactive ? [{ finding, fix }] : [];
    });
    if (wanted.length === 0) continue;
    await withEdits({ ...input, text }, environment === null ? {} : { environment }, host, (design, editsOf) => {
      if (!design) return;
      for (const { finding, fix } of wanted) {
        const isOutside = environment !== null && inEnvironment(finding, remaining, design, editsOf).length === 0;
        const reason =
          skipReason(fix, design, text, editsOf) ?? (isOutside && editsOf(fix.changes) ? 'it would change the base design' : null);
        if (reason !== null) skippedFixes.push({ finding, fix, environment, reason });
      }
    });
  }
  return { input, text, appliedFixes, regressions, skippedFixes };
}

/** A finding of the base design with the fixes that it may get. A fix is not safe when it changes an environment that lacks the finding. */
function inBase(finding: Finding, variants: Variants, chosen: string | undefined): Finding[] {
  const having = variants.filter(({ loaded }) => loaded.findings.some((each) => identityOf(each) === identityOf(finding)));
  const others = variants.filter((each) => !having.includes(each));
  if (others.length === 0) return [finding];
  if (others.some(({ environment }) => environment === chosen) || isNeededElsewhere(finding, variants)) return [];
  // Only the base design reports that one of its comments is unused.
  if (finding.code === unusedSuppression.code) return [finding];
  const fixes = finding.fixes.map(({ safe, ...fix }) =>
    safe && others.every(({ loaded }) => isUnchangedBy(fix, loaded.architecture)) ? { ...fix, safe } : fix,
  );
  return [{ ...finding, fixes }];
}

function identityOf({ code, component, source }: Finding): string {
  return JSON.stringify([code, component, source]);
}

/** True when an environment leaves out the components of a fix, or overrides the properties that it changes. */
function isUnchangedBy({ changes }: Fix, design: Architecture | null): boolean {
  return changes.every((change) => {
    if (!design || (change.change !== 'set' && change.change !== 'remove')) return false;
    const component = design.components.find(({ id }) => id === change.component);
    return !component || component.written.some(({ name, environment }) => name === change.property && environment !== undefined);
  });
}

function isInBase(finding: Finding, [base]: Variants): boolean {
  return base?.loaded.findings.some((each) => each.message === finding.message && identityOf(each) === identityOf(finding)) === true;
}

/** A finding that the base design lacks, if its fix edits only the block of its environment. */
function inEnvironment(finding: Finding, variants: Variants, design: Architecture | null, editsOf: EditsOf): Finding[] {
  if (isInBase(finding, variants)) return [];
  const [fix] = finding.fixes;
  const edits = design && fix && editsOf(fix.changes);
  if (!edits) return [];
  // An environment reports only its own comments as unused. One of them can stand before its block.
  if (finding.code === unusedSuppression.code) return [finding];
  return [...edits].every(([file, own]) => own.every(({ range }) => isInEnvironment({ file, ...range }, design))) ? [finding] : [];
}

function isInEnvironment({ file, start, end }: Span, { environment, environments = [] }: Architecture): boolean {
  return environments.some(
    ({ name, source }) => name === environment && source.file === file && !isBefore(start, source.start) && !isBefore(source.end, end),
  );
}
