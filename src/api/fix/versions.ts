import { applyEdits, type Disk, type EditsOf, type Source } from '../../../language/index.js';
import { open, whileOpen } from '../open.js';
import type { Configuration } from '../../features/checks/index.js';
import type { Architecture, Fix } from '../../model/index.js';
import { check, type Checked } from '../check.js';
import { loadVariants, type InEnvironment } from '../variants.js';
import { solveArchitecture } from '../../analysis/solve.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { regressionsOfFixes, type ReportedRegression } from './regressions.js';
import type { Budget } from '../../base/budget.js';
import { withSizingFix } from '../sized-findings.js';
import { SkippedCandidates } from '../../base/skipped-candidates.js';

/** The base design and all environments of a text. */
export type Variants = readonly InEnvironment<Checked>[];

export function variantIn(variants: Variants, environment: string | null): Checked | undefined {
  return variants.find((each) => each.environment === environment)?.loaded;
}

/** The texts that a file has on the way through its fixes. Each is checked once. */
export class Versions {
  readonly skipped = new SkippedCandidates();
  private readonly checked = new Map<string, Variants>();
  private readonly compared = new Map<string, readonly ReportedRegression[]>();

  constructor(
    readonly uri: string,
    private readonly disk: Disk,
    private readonly configuration: Configuration | undefined,
    private readonly budget: Budget,
    /** True when an overloaded version gets the fix "Size for this load". */
    private readonly sizes: boolean,
  ) {}

  async variantsOf(text: string): Promise<Variants> {
    const { uri, disk, configuration } = this;
    const known = this.checked.get(text);
    if (known) return known;
    const options = configuration && { configuration };
    const { variants } = await loadVariants({}, async (variant) =>
      this.sizes
        ? whileOpen({ uri, text, variant }, disk, (loaded, editsOf) => withSizingFix(check(loaded, options), editsOf))
        : check(await open({ uri, text, variant }, disk), options),
    );
    for (const { loaded } of variants) this.skipped.include(loaded.skipped);
    this.checked.set(text, variants);
    return variants;
  }

  /** The design before the fixes of rules: the first text without errors. */
  firstValid(): string | undefined {
    return [...this.checked].find(([, [base]]) => base?.loaded.architecture)?.[0];
  }

  /** Calls `use` while changes can be translated into text edits. */
  withEdits<T>(text: string, environment: string | null, use: (design: Architecture | null, editsOf: EditsOf) => T): Promise<T> {
    return whileOpen(this.sourceOf(text, environment), this.disk, ({ architecture }, editsOf) => use(architecture, editsOf));
  }

  async edited(text: string, environment: string | null, fixes: readonly Fix[]): Promise<string> {
    const edits = await this.withEdits(text, environment, (_, editsOf) => editsOf(fixes.flatMap(({ changes }) => changes)));
    return applyEdits(text, edits?.get(this.uri) ?? []);
  }

  /** Null when the text has errors after the fixes. */
  async solvedWith(text: string, environment: string | null, fixes: readonly Fix[]): Promise<Results | null> {
    const { architecture } = await open(this.sourceOf(await this.edited(text, environment, fixes), environment), this.disk);
    return architecture && solveArchitecture(architecture);
  }

  /** The regressions of all variants between two texts. */
  async regressionsOf(before: string, after: string): Promise<readonly ReportedRegression[]> {
    const key = JSON.stringify([before, after]);
    const known = before === after ? [] : this.compared.get(key);
    if (known) return known;
    const regressions: ReportedRegression[] = [];
    for (const { environment, loaded } of await this.variantsOf(after)) {
      const old = variantIn(await this.variantsOf(before), environment)?.architecture;
      if (old && loaded.architecture) regressions.push(...(await regressionsOfFixes(old, loaded.architecture, this.budget)));
    }
    this.compared.set(key, regressions);
    return regressions;
  }

  private sourceOf(text: string, environment: string | null): Source {
    return { uri: this.uri, text, variant: environment === null ? {} : { environment } };
  }
}
