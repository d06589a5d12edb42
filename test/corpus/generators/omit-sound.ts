// Deletes a fact from a sound design. An error or a failure that then appears must name the fact.
import { withSimulatedRemarks } from '../../../src/analysis/probe/guesses/simulated-remarks.js';
import { check } from '../../../src/api/check.js';
import { memoiseByObject } from '../../../src/base/index.js';
import type { ExpectationResult } from '../../../src/catalogue/contracts/metrics/results.js';
import type { Architecture, Finding } from '../../../src/model/index.js';
import type { CaseOutcome, CorpusSuite } from '../case.js';
import type { CorpusDesign } from '../designs.js';
import { factName } from '../outcomes.js';
import { drawn } from './choice.js';
import { changed, editable, textOf, writtenArchitecture } from './edits.js';
import { factsOf, isAboutFact, type Fact, type NamedFact } from './facts.js';
import { generatedCase, NoAnswer } from './outcomes.js';
import { failsClearly, judgedRuns, limitedRun, limitedVerdicts, runName, verdictText } from './runs.js';

/** The facts that are tried: of each class in the steady state, and of all classes in a scenario. */
const CHOSEN_FACTS = { steady: 2, scenario: 1 };

const errorsOf = memoiseByObject((architecture: Architecture): Finding[] =>
  check({ architecture, findings: [] }, { triesOmissions: false }).findings.filter(({ severity }) => severity === 'error'),
);

/** True when an answer writes the fact, or when the message has its component, and its property as code. */
function namesFact({ message, question }: Finding, fact: NamedFact): boolean {
  const words = message.split(/[^\w.-]+|\.\B/);
  const changes = question?.answers.flatMap((answer) => answer.changes) ?? [];
  return (
    changes.some((change) => change.change === 'set' && isAboutFact(change, fact)) ||
    (fact.components.some((id) => words.includes(id)) && fact.answers.some((property) => message.includes(`\`${property}\``)))
  );
}

/** `errors` and `failures` are those that the deletion adds. */
export function judgeAlarms(fact: NamedFact, errors: readonly Finding[], failures: readonly ExpectationResult[]): CaseOutcome {
  const silent = [
    ...errors.filter((each) => !namesFact(each, fact)).map(({ code, message }) => `${code}: ${message}`),
    ...failures
      .filter(({ conditions = [] }) => !conditions.some((each) => isAboutFact(each, fact)))
      .map((each) => [verdictText(each), ...(each.conditions ?? []).map((condition) => `names ${factName(condition)}`)].join(', ')),
  ];
  if (silent.length > 0) return { subject: 'alarm', kind: 'not named', isMiss: true, detail: silent.join('; ') };
  return { subject: 'alarm', kind: errors.length + failures.length > 0 ? 'named' : 'no alarm', isMiss: false, detail: '' };
}

function newFailures(written: Architecture, omitted: Architecture, scenario: string | null): ExpectationResult[] {
  if (!judgedRuns(written).includes(scenario)) return [];
  const run = limitedRun(omitted, scenario);
  const ofNew = (all: readonly ExpectationResult[]): ExpectationResult[] =>
    all.filter((each, index) => failsClearly(each) && limitedVerdicts(written, scenario)[index]?.passed !== false);
  return ofNew(run.expectations).length > 0 ? ofNew(withSimulatedRemarks(omitted, run, { seed: 1 }).expectations) : [];
}

async function omit(design: CorpusDesign, written: Architecture, fact: Fact, scenario: string | null): Promise<CaseOutcome[]> {
  if (errorsOf(written).length > 0) throw new NoAnswer('not sound');
  const edited = await changed(await editable(design), fact.changes);
  const errors = scenario === null ? errorsOf(edited.architecture) : [];
  return [{ ...judgeAlarms(fact, errors, newFailures(written, edited.architecture, scenario)), text: textOf(edited) }];
}

export const OMIT_SOUND: CorpusSuite = {
  name: 'omit-sound',
  summaryOf(outcomes) {
    const deletions = outcomes.filter(({ subject }) => subject === 'alarm');
    return [`Deletions: ${deletions.length}. Misses: ${deletions.filter(({ isMiss }) => isMiss).length}. The target is at most 1 of 20.`];
  },
  async casesOf(design, isWhole) {
    const idle = (kind: 'not sound' | 'no place') => [generatedCase({ design: design.name, name: 'design', group: 'design' }, kind)];
    if (design.answers.some((each) => each.type === 'verdict' && each.verdict !== 'holds')) return idle('not sound');
    const written = await writtenArchitecture(design);
    const facts = written ? factsOf(written).filter(({ isAdded }) => !isAdded) : [];
    if (!written || facts.length === 0) return idle('no place');
    return [...new Set([null, ...judgedRuns(written)])].flatMap((scenario) => {
      const run = scenario === null ? 'steady' : 'scenario';
      const lists = scenario === null ? [...Map.groupBy(facts, (fact) => fact.class).values()] : [facts];
      const chosen = isWhole ? facts : lists.flatMap((own) => drawn(`${design.name} ${runName(scenario)}`, own, CHOSEN_FACTS[run]));
      return facts.map((fact) =>
        generatedCase(
          { design: design.name, name: `${fact.name}, ${runName(scenario)}`, group: `${fact.class}: ${fact.property}, ${run}` },
          chosen.includes(fact) ? () => omit(design, written, fact, scenario) : 'not chosen',
        ),
      );
    });
  },
};
