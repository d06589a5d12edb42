// Deletes a fact from a design that fails. A verdict that then passes must name the fact.
import { withSimulatedRemarks } from '../../../src/analysis/probe/guesses/simulated-remarks.js';
import type { ExpectationResult } from '../../../src/catalogue/contracts/metrics/results.js';
import type { Architecture } from '../../../src/model/index.js';
import type { CaseOutcome, CorpusSuite } from '../case.js';
import type { CorpusDesign } from '../designs.js';
import { factName } from '../outcomes.js';
import { drawn } from './choice.js';
import { changed, editable, textOf, writtenArchitecture } from './edits.js';
import { factsOf, isAboutFact, type Fact, type NamedFact } from './facts.js';
import { generatedCase, NoAnswer } from './outcomes.js';
import { failsClearly, isWithinNoise, judgedRuns, lacksEvents, limitedRun, limitedVerdicts, runName, verdictText } from './runs.js';

/** The facts of one class that are tried in each run of a design. */
const FACTS_PER_CLASS = { written: 2, added: 1 };

/** `verdicts` are those without the fact, of the expectations that fail with it. */
export function judgeOmission(fact: NamedFact, verdicts: readonly ExpectationResult[]): CaseOutcome {
  const outcome = (kind: string, shown = verdicts): CaseOutcome => ({
    subject: 'verdict',
    kind,
    isMiss: kind === 'not named',
    detail: shown
      .map((each) => [verdictText(each), ...(each.conditions ?? []).map((condition) => `names ${factName(condition)}`)].join(', '))
      .join('; '),
  });
  const hidden = verdicts.filter((each) => each.passed === true && !isWithinNoise(each) && !lacksEvents(each));
  const placeIn = ({ conditions = [] }: ExpectationResult): number => conditions.findIndex((each) => isAboutFact(each, fact));
  const silent = hidden.filter((each) => placeIn(each) < 0);
  if (silent.length > 0) return outcome('not named', silent);
  if (hidden.length > 0) return outcome(hidden.every((each) => placeIn(each) === 0) ? 'shown' : 'named', hidden);
  const turned = verdicts.filter(({ passed }) => passed !== false);
  if (turned.some(isWithinNoise)) return outcome('noise');
  if (turned.some(lacksEvents)) return outcome('beyond the limit');
  return outcome(turned.length > 0 ? 'opened' : 'still fails');
}

async function omit(design: CorpusDesign, written: Architecture, fact: Fact, scenario: string | null): Promise<CaseOutcome[]> {
  const edited = async () => changed(await editable(design), fact.changes);
  // An added fact can only hide behind a verdict that passes.
  if (fact.isAdded && !limitedVerdicts(written, scenario).some(({ passed }) => passed)) throw new NoAnswer('no place');
  const stated = limitedVerdicts(fact.isAdded ? (await edited()).architecture : written, scenario);
  if (!stated.some(failsClearly)) {
    if (stated.some(lacksEvents)) throw new NoAnswer('beyond the limit');
    throw new NoAnswer(stated.some(({ passed }) => passed === false) ? 'noise' : 'no failure');
  }
  const other = await edited();
  const omitted = fact.isAdded ? written : other.architecture;
  const ofFailures = (all: readonly ExpectationResult[]) => all.filter((_, index) => failsClearly(stated[index]));
  const run = limitedRun(omitted, scenario);
  const { expectations } = ofFailures(run.expectations).some(({ passed }) => passed)
    ? withSimulatedRemarks(omitted, run, { seed: 1 })
    : run;
  return [{ ...judgeOmission(fact, ofFailures(expectations)), text: textOf(other) }];
}

export const OMIT: CorpusSuite = {
  name: 'omit',
  async casesOf(design, isWhole) {
    const written = await writtenArchitecture(design);
    const facts = written ? factsOf(written) : [];
    if (!written || facts.length === 0 || judgedRuns(written).length === 0)
      return [generatedCase({ design: design.name, name: 'design', group: 'design' }, 'no place')];
    const classes = [...Map.groupBy(facts, (fact) => `${fact.class} ${fact.isAdded}`).values()];
    return judgedRuns(written).flatMap((scenario) => {
      const chosen = isWhole
        ? facts
        : classes.flatMap((own) =>
            drawn(`${design.name} ${runName(scenario)}`, own, FACTS_PER_CLASS[own[0].isAdded ? 'added' : 'written']),
          );
      return facts.map((fact) =>
        generatedCase(
          {
            design: design.name,
            name: `${fact.name}, ${runName(scenario)}`,
            group: `${fact.class}: ${fact.isAdded ? 'added ' : ''}${fact.property}, ${scenario === null ? 'steady' : 'scenario'}`,
          },
          chosen.includes(fact) ? () => omit(design, written, fact, scenario) : 'not chosen',
        ),
      );
    });
  },
};
