import type { Disk, Source } from '../../language/index.js';
import type { Replacement } from '../features/edits/design-text.js';
import { propertyIds } from '../features/edits/property-names.js';
import { isNamedBy, variablesOf } from '../features/edits/variables.js';
import type { Answer } from '../features/optimize/answer.js';
import type { OptimizeHost, OptimizeSettings } from '../features/optimize/optimize.js';
import type { Architecture } from '../model/index.js';
import { DEFAULT_HEADROOM, DEFAULT_SEED, MAX_HEADROOM } from './defaults.js';
import { didYouMean } from './did-you-mean.js';
import { storedWithEditable } from './editable.js';
import { InvalidOption } from './refusal.js';
import { advance, type Runtime } from './runtime.js';
import { solve } from './solve.js';
import { isOverBudget, Scheduler } from './scheduler.js';

export type OptimizeOptions = Partial<OptimizeSettings>;

export interface Cheapest {
  readonly answer: Answer;
  /** The design as it is written. */
  readonly written: Architecture;
  /** The design with all edits, and its text. */
  readonly proposal: Architecture;
  readonly text: string;
  /** The replacements in the written text: for each edit alone, for each design of the chart, and those that keep the sizes of environments. */
  readonly edits: readonly (readonly Replacement[])[];
  readonly designs: readonly (readonly Replacement[])[];
  readonly overrides: readonly Replacement[];
}

/** Finds the cheapest design that passes the solver, the checks and all scenarios. */
export function optimize(source: Source, disk: Disk, options: OptimizeOptions = {}, runtime: Runtime = {}): Promise<Cheapest> {
  const { headroom = DEFAULT_HEADROOM, keep = [], seed = DEFAULT_SEED, severities = {} } = options;
  const settings = { headroom, keep, seed, severities };
  return storedWithEditable('optimize', source, disk, [settings, runtime.budget], async (design) => {
    const { architecture: written } = design;
    if (!(headroom >= 1 && headroom <= MAX_HEADROOM))
      throw new InvalidOption('headroom', `${headroom} is not a factor from 1 to ${MAX_HEADROOM}`);
    requireKept(keep, written);
    const { optimize: search } = await import('../features/optimize/optimize.js');
    const scheduler = new Scheduler(runtime, written, Infinity);
    const leftOut = new Set<string | null>();
    let runs = 0;
    const host: OptimizeHost = {
      onSearch: (ratio) => advance(runtime, 'searching', ratio),
      leftOut,
      simulate: async (architecture, scenario) => {
        const job = { architecture, settings: { scenario, seed, explains: false }, untilCertain: true };
        const results = await scheduler.run(job, scheduler.budget, `simulation ${++runs}, ${scenario ?? written.name}`);
        if (scheduler.budget.events < Infinity && isOverBudget(results)) leftOut.add(scenario);
        return results;
      },
    };
    const { answer, changes, editChanges, designChanges, overrides } = await search(design, settings, host);
    return {
      answer,
      written,
      proposal: (await design.load(changes)).architecture ?? written,
      text: design.edited(changes),
      edits: editChanges.map((each) => design.replacements(each)),
      designs: designChanges.map((each) => design.replacements(each)),
      overrides: design.replacements(overrides),
    };
  });
}

function requireKept(patterns: readonly string[], architecture: Architecture): void {
  const variables = patterns.length === 0 ? [] : variablesOf(architecture, solve(architecture).results);
  const ids = [...architecture.components, ...(architecture.systems ?? [])].map(({ id }) => id);
  // A property that the search leaves alone in any case may be named, so that a script does not depend on the values in the design.
  const unknown = patterns.find(
    (each) =>
      !ids.includes(each) && propertyIds(architecture, each).length === 0 && !variables.some((variable) => isNamedBy(variable, each)),
  );
  if (unknown !== undefined)
    throw new InvalidOption(
      'keep',
      `${unknown} names no component and no size${didYouMean(unknown, [...variables.map(({ id }) => id), ...ids])}`,
    );
}
