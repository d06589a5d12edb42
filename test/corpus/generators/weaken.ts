// Gives a design a fault that it survives, and removes the protection. The first offered fix must repair it at a similar price.
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { suggestFor } from '../../../src/api/suggest.js';
import { plannedEvents } from '../../../src/api/verdicts.js';
import type { ExpectationResult } from '../../../src/catalogue/contracts/metrics/results.js';
import type { DesignText } from '../../../src/features/edits/design-text.js';
import { priceOfChanges, priceText } from '../../../src/features/edits/price.js';
import { failedRunsOf } from '../../../src/features/fixes/record/problem.js';
import type { TestedFix } from '../../../src/features/fixes/record/tested-fix.js';
import type { Change } from '../../../src/model/index.js';
import type { CaseOutcome, CorpusSuite } from '../case.js';
import type { CorpusDesign } from '../designs.js';
import { drawn, lotOf } from './choice.js';
import { changed, editable, sourceAndDisk, textOf, withStatements, writtenArchitecture, writtenCalls } from './edits.js';
import { BACKLOG } from './faults/backlog.js';
import type { FaultScenario, FaultSite, Weakening } from './faults/fault.js';
import { withPlainLoad } from './faults/load.js';
import { LOST_CACHE } from './faults/lost-cache.js';
import { LOST_STORE } from './faults/lost-store.js';
import { SLOW_DEPENDENCY } from './faults/slow-dependency.js';
import { SURGE } from './faults/surge.js';
import { generatedCase, NoAnswer } from './outcomes.js';
import { isWithinNoise, lacksEvents, limitedVerdicts, verdictText } from './runs.js';

export const FAULT_CLASSES = [SLOW_DEPENDENCY, LOST_STORE, LOST_CACHE, SURGE, BACKLOG];

const SCENARIO = 'generated_fault';
/** The planned events of a scenario. The search for its fixes has the budget that a user gets. */
const MOST_SCENARIO_EVENTS = 1_000_000;
/** The calls of a design. The search reads and solves the design for each edit, which no event counts. */
const MOST_CALLS = 20;
/** A fix is judged with other random numbers than those with which it was found. */
const OTHER_SEED = 2;

/** In US dollars a month. */
const allowedPrice = (protection: number): number => 2 * Math.max(0, protection) + 50;

/** A design that survives its scenario with the protection, and fails without. */
interface VerifiedWeakening {
  readonly failing: DesignText;
  readonly surviving: DesignText;
  readonly verdicts: readonly ExpectationResult[];
  readonly protectionPrice: number | null;
  readonly longer: Weakening['longer'];
}

async function withScenario(design: DesignText, { duration, fault, expectations }: FaultScenario, hasFault = true): Promise<DesignText> {
  const lines = [`duration: ${duration}`, ...(hasFault ? [`at 20s: ${fault}`] : []), ...expectations.map((each) => `expect ${each}`)];
  const text = [`scenario ${SCENARIO} {`, ...lines.map((line) => `  ${line}`), '}'].join('\n');
  const earlier = design.architecture.scenarios.find(({ name }) => name === SCENARIO);
  return earlier ? changed(design, [{ change: 'replace', source: earlier.source, text }]) : withStatements(design, text);
}

const verdictsOf = ({ architecture }: DesignText, seed?: number) => limitedVerdicts(architecture, SCENARIO, seed);
const survives = (design: DesignText): boolean => verdictsOf(design).every((each) => each.passed === true && !isWithinNoise(each));
const fails = (design: DesignText): boolean => verdictsOf(design).some((each) => each.passed === false && !isWithinNoise(each));

function priceOf(changes: readonly Change[], before: DesignText, after: DesignText): number | null {
  return priceOfChanges(changes, solveArchitecture(before.architecture), solveArchitecture(after.architecture));
}

/** Ends the case unless the fault and the lack of the protection are both needed for the failure. */
export async function verifiedWeakening({ weakened, protection, scenario, longer }: Weakening): Promise<VerifiedWeakening> {
  const refusal = (kind: NoAnswer['kind'], design: DesignText): NoAnswer => {
    const verdicts = verdictsOf(design);
    const isOpen = !fails(design) && verdicts.some(({ passed }) => passed === null);
    return new NoAnswer(isOpen ? 'not known' : kind, verdicts.map(verdictText).join('; '), textOf(design));
  };
  const failing = await withScenario(weakened, scenario);
  if (plannedEvents(failing.architecture, SCENARIO) > MOST_SCENARIO_EVENTS) throw new NoAnswer('beyond the limit');
  if (!fails(failing)) throw refusal('no failure', failing);
  const surviving = await withScenario(await changed(weakened, protection), scenario);
  if (!survives(surviving)) throw refusal('not protected', surviving);
  const faultless = await withScenario(weakened, scenario, false);
  if (!survives(faultless)) throw refusal('no place', faultless);
  return { failing, surviving, verdicts: verdictsOf(failing), protectionPrice: priceOf(protection, failing, surviving), longer };
}

/** Applies a fix, and measures its verdicts and its price. All misses have one kind, so that a fix may get better and remain a known miss. */
export async function judgeFix(
  { failing, surviving, protectionPrice, longer }: VerifiedWeakening,
  fix: Pick<TestedFix, 'title' | 'changes'> | undefined,
): Promise<CaseOutcome> {
  const outcome = (kind: string, reason: string): CaseOutcome => ({
    subject: 'first fix',
    kind,
    isMiss: kind === 'missed',
    detail: fix ? `${reason}; ${fix.title}` : reason,
    text: textOf(failing),
  });
  if (!fix) return outcome('missed', 'no fix');
  const fixed = await failing.after(fix.changes);
  if (!fixed) return outcome('missed', 'invalid text');
  const unmet = verdictsOf(fixed, OTHER_SEED).filter(({ passed }) => passed !== true);
  const unmetText = unmet.map(verdictText).join(', ');
  if (unmet.some((each) => !isWithinNoise(each) && !lacksEvents(each))) return outcome('missed', `not repaired: ${unmetText}`);
  const price = priceOf(fix.changes, failing, fixed);
  const prices = `${priceText({ price })} against ${priceText({ price: protectionPrice })}`;
  const isCheap = price !== null && price <= allowedPrice(protectionPrice ?? 0);
  if (!isCheap && price !== null && protectionPrice !== null) return outcome('missed', `too expensive: ${prices}`);
  if (unmet.length > 0) return outcome(unmet.some(isWithinNoise) ? 'noise' : 'beyond the limit', unmetText);
  if (!isCheap) return outcome('no price', prices);
  const isOutlasted = longer && fails(await withScenario(fixed, longer)) && survives(await withScenario(surviving, longer));
  return outcome(isOutlasted ? 'outlasted' : 'repaired', prices);
}

async function weaken(design: CorpusDesign, site: FaultSite): Promise<CaseOutcome[]> {
  const weakening = await verifiedWeakening(await site.weaken(await withPlainLoad(await editable(design))));
  const [failed] = failedRunsOf(SCENARIO, weakening.verdicts);
  const problem = await suggestFor(...sourceAndDisk({ ...design, text: textOf(weakening.failing) }), { failed, isFirstOnly: true });
  return [await judgeFix(weakening, problem?.fixes[0])];
}

export const WEAKEN: CorpusSuite = {
  name: 'weaken',
  async casesOf(design, isWhole) {
    const written = await writtenArchitecture(design);
    return FAULT_CLASSES.flatMap(({ name: group, share, sitesOf }) => {
      // Of the flows through one site, the busiest is the first.
      const sites = [...Map.groupBy(written ? sitesOf(written) : [], ({ name }) => name).values()].map(([first]) => first);
      if (sites.length === 0) return generatedCase({ design: design.name, name: group, group }, 'no place');
      if (!isWhole && written && writtenCalls(written).length > MOST_CALLS)
        return generatedCase({ design: design.name, name: group, group }, 'beyond the limit');
      const isChosen = isWhole === true || lotOf(design.name, group) < share;
      return (isWhole ? sites : drawn(design.name, sites, 1)).map((site) =>
        generatedCase({ design: design.name, name: `${group}: ${site.name}`, group }, isChosen ? () => weaken(design, site) : 'not chosen'),
      );
    });
  },
};
