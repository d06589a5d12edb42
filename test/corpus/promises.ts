// Applies each offered fix, and compares the result with its promise. README.md has the method.
import { applyEdits } from '../../language/index.js';
import { solve } from '../../src/api/solve.js';
import { withRunConditions } from '../../src/analysis/probe/index.js';
import { suggest, suggestFor } from '../../src/api/suggest.js';
import type { ExpectationResult } from '../../src/catalogue/contracts/metrics/results.js';
import type { DesignText } from '../../src/features/edits/design-text.js';
import { costOf } from '../../src/features/edits/price.js';
import { failedRunsOf, type ProblemRecord } from '../../src/features/fixes/record/problem.js';
import type { PublicSuggestion } from '../../src/features/fixes/record/public-suggestions.js';
import { verdictChangesOf, type TestedFix } from '../../src/features/fixes/record/tested-fix.js';
import { fixSummaryOf } from '../../src/features/fixes/record/wording.js';
import type { RankedRisk } from '../../src/features/risks/scorecard/rows/ranked-risk.js';
import type { WeaknessReport } from '../../src/features/risks/weaknesses/weakness.js';
import { scenarioOfSection, STEADY } from './answers.js';
import type { CaseOutcome, CorpusSuite } from './case.js';
import type { CommandRunner } from './command.js';
import type { CorpusDesign } from './designs.js';
import { editable, sourceAndDisk, textOf } from './generators/edits.js';
import { generatedCase, NoAnswer } from './generators/outcomes.js';
import { isWithinNoise, judgedRuns, limitedRun, limitedVerdicts, runName, verdictText } from './generators/runs.js';

/** A fix is judged with other random numbers than those with which it was found. */
const OTHER_SEED = 2;
/** The factor within which a second run must repeat a promised value that has no confidence interval. */
const ROUGHLY = 2;

/** The runs that the answers of a design expect to fail. */
function failingRuns({ answers }: CorpusDesign): (string | null)[] {
  const failing = answers.filter((each) => each.type === 'verdict' && each.verdict === 'fails');
  return [...Map.groupBy(failing, ({ section }) => section).keys()].flatMap((section) =>
    section === STEADY ? [null] : (scenarioOfSection(section) ?? []),
  );
}

export const PROMISES: CorpusSuite = {
  name: 'promises',
  casesOf: (design) =>
    failingRuns(design).map((scenario) =>
      generatedCase({ design: design.name, name: runName(scenario), group: design.name.split('/')[0] }, async () => {
        const text = await editable(design);
        if (!limitedVerdicts(text.architecture, scenario).some(({ passed }) => passed === false)) throw new NoAnswer('no failure');
        const { problems } = await suggest(...sourceAndDisk(design), { scenario });
        const outcomes: CaseOutcome[] = [];
        for (const problem of problems) for (const fix of problem.fixes) outcomes.push(await promiseOutcome(design, text, problem, fix));
        return outcomes.length > 0 ? outcomes : [{ subject: 'case', kind: 'no fix', isMiss: false, detail: '' }];
      }),
    ),
};

/** The fix is applied by its replacements, as an editor or an agent does. */
export async function promiseOutcome(
  design: CorpusDesign,
  written: DesignText,
  problem: ProblemRecord,
  fix: TestedFix,
): Promise<CaseOutcome> {
  const fixed = await editable({ ...design, text: applyEdits(textOf(written), fix.replacements) });
  const breaches = [...brokenPromises(fixed, problem, fix), ...brokenExpectations(written, fixed), ...otherBreaches(written, fixed, fix)];
  const detail = `${breaches.join('; ')}. Promised: ${fixSummaryOf(fix)}`;
  return { subject: fix.title, kind: breaches.length > 0 ? 'broken promise' : 'kept promise', isMiss: breaches.length > 0, detail };
}

function brokenPromises({ architecture }: DesignText, { scenario }: ProblemRecord, fix: TestedFix): string[] {
  const verdicts = limitedVerdicts(architecture, scenario, OTHER_SEED);
  return verdictChangesOf(fix).flatMap(({ after: promised }) => {
    const found = verdicts.find(({ text }) => text === promised.text)!;
    const isOpposite = promised.passed !== null && found.passed === !promised.passed && ![found, promised].some(isWithinNoise);
    return isOpposite || isApart(promised, found) ? `${verdictText(found)}, and not at ${promised.value}` : [];
  });
}

/** True for two values whose ranges do not meet, and that differ by more than a tenth of the limit. */
function isApart(...pair: [ExpectationResult, ExpectationResult]): boolean {
  if (pair.some(({ value }) => value === null)) return false;
  const [one, other] = pair.map(({ value, ci }) => {
    // An interval of 95% with its width on each side is missed about once in a thousand times.
    const width = ci ? ci[1] - ci[0] : 0;
    return ci ? [ci[0] - width, ci[1] + width] : [value! / ROUGHLY, value! * ROUGHLY];
  });
  const { limit, metric } = pair[0];
  return Math.max(one[0] - other[1], other[0] - one[1]) > 0.1 * (metric === 'availability' ? 1 - limit : limit);
}

function brokenExpectations(written: DesignText, fixed: DesignText): string[] {
  return judgedRuns(written.architecture).flatMap((scenario) => {
    const [before, after] = [written, fixed].map(({ architecture }) => limitedVerdicts(architecture, scenario, OTHER_SEED));
    const isBroken = (each: ExpectationResult, at: number): boolean =>
      before[at].passed === true && each.passed === false && each.unit !== 'USD/mo' && ![each, before[at]].some(isWithinNoise);
    return after.filter(isBroken).map((each) => `${verdictText(each)} in the ${runName(scenario)} run`);
  });
}

function otherBreaches(written: DesignText, fixed: DesignText, { price }: TestedFix): string[] {
  const [before, after] = [written, fixed].map(({ architecture }) => solve(architecture, { showsVerdicts: true }));
  const errorsOf = ({ findings }: typeof before): string[] =>
    findings.flatMap(({ severity, code, component = '' }) => (severity === 'error' ? `${code} ${component}` : []));
  const billed = costOf(after.results) - costOf(before.results);
  return [
    ...errorsOf(after).flatMap((each) => (errorsOf(before).includes(each) ? [] : `the new error ${each}`)),
    ...(price !== null && Math.abs(billed - price) > 0.01 ? [`the bill changes by $${billed}`] : []),
  ];
}

/** Compares the first fix of `explain` with those of `report` and of the editor. */
export function firstFixSuite(command: CommandRunner): CorpusSuite {
  const run = async (design: CorpusDesign): Promise<CaseOutcome[]> => {
    const { architecture } = await editable(design);
    const runs = failingRuns(design).filter((each) => limitedVerdicts(architecture, each).some(({ passed }) => passed === false));
    if (runs.length === 0) throw new NoAnswer('no failure');
    const report = (await command(['report'], design.text)).json as WeaknessReport & { risks: RankedRisk[] };
    const outcomes: CaseOutcome[] = [];
    for (const scenario of runs) {
      const { json } = await command(['explain', '--replications', '1', ...(scenario ? ['--scenario', scenario] : [])], design.text);
      const [explained] = (json as { suggestions: PublicSuggestion[] }).suggestions;
      // The verdicts of the editor have their causes and conditions, and a fix at the cause comes first.
      const judged = withRunConditions(architecture, limitedRun(architecture, scenario, 1, { explains: true }), { seed: 1 });
      const [failed] = failedRunsOf(scenario, judged.expectations);
      // Outside of scenarios, each failing expectation is a problem of its own.
      const searched = [...(report.expectationFixes ?? []), ...(report.unfixed ?? [])].find(
        (each) => each.scenario === scenario && (scenario !== null || each.expectation === failed.verdicts[failed.failing[0]].text),
      );
      const row = report.risks.find(({ scenarios }) => scenario !== null && scenarios.length === 1 && scenarios[0] === scenario);
      const titles = {
        explain: explained?.edits[0]?.title,
        editor: (await suggestFor(...sourceAndDisk(design), { failed }))?.fixes[0]?.title,
        // A report searches its first three problems.
        ...(searched && { report: 'title' in searched ? searched.title : undefined }),
        ...(searched && 'title' in searched && row && { row: row.fix?.title }),
      };
      const isSame = new Set(Object.values(titles)).size === 1;
      outcomes.push({
        subject: runName(scenario),
        kind: isSame ? 'same fix' : 'other fix',
        isMiss: !isSame,
        detail: JSON.stringify(titles),
      });
    }
    return outcomes;
  };
  return {
    name: 'first-fix',
    casesOf: (design) =>
      failingRuns(design).length > 0
        ? [generatedCase({ design: design.name, name: 'all runs', group: design.name.split('/')[0] }, () => run(design))]
        : [],
  };
}
