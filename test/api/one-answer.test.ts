import { beforeAll, describe, expect, test } from 'vitest';
import { check } from '../../src/api/check.js';
import { compare, versionOf } from '../../src/api/compare/index.js';
import { wholeGraph } from '../../src/api/draw/graph.js';
import { exportArchitecture } from '../../src/features/export/index.js';
import { open } from '../../src/api/open.js';
import { optimize } from '../../src/api/optimize.js';
import { scorecard } from '../../src/api/scorecard.js';
import { simulateInProcess } from '../../src/api/simulate-in-process.js';
import { solve, type Solved } from '../../src/api/solve.js';
import { sweep } from '../../src/api/sweep.js';
import { verdicts } from '../../src/api/verdicts.js';
import { tryChanges } from '../../src/api/what-if/try.js';
import { bottleneckOf, resourcesOf } from '../../src/analysis/measure/capacity/index.js';
import type { Scorecard } from '../../src/features/risks/scorecard/card.js';
import { sliderLimit } from '../../src/features/what-if/load-limit.js';
import { FACTORS } from '../../src/features/what-if/values.js';
import { runs } from '../support/campaign.js';
import { withResolvedDeployment } from '../support/resolved-deployment.js';
import { CORES, LOADS, planted } from './planted-designs.js';
import { shareRuns } from '../support/shared-runs.js';
import { sampled } from '../support/sample.js';

shareRuns();

const HOURS_PER_MONTH = 730;
const uri = 'file:///planted.arch';
const disk = { read: () => undefined, list: () => [] };

async function solved(text: string): Promise<Solved> {
  const { architecture, findings } = await open({ uri, text });
  expect(
    findings.filter(({ severity }) => severity === 'error'),
    text,
  ).toEqual([]);
  return solve(architecture!);
}

/** The design after a what-if with a factor on the load. */
async function atLoad(text: string, load: number): Promise<Solved> {
  const draft = { uri, variant: {}, texts: new Map([[uri, text]]) };
  return (await tryChanges(draft, disk, { load, simulate: 'never' }, ({ texts }) => solved(texts.get(uri)!))).changed;
}

const cases = Array.from({ length: runs(1, 5) })
  .flatMap(() => (Object.keys(CORES) as (keyof typeof CORES)[]).flatMap((name) => LOADS.map((load) => ({ name, load }))))
  .map((each, seed) => ({ ...each, seed }));

// This part needs no search, so CI runs all its cases.
test.each(cases)('the solver finds the bottleneck of $name at a load of $load, seed $seed', async ({ name, load, seed }) => {
  const { text, resource, peak } = await planted(name, load, seed);
  const design = await solved(text);
  expect(bottleneckOf(resourcesOf(design.results)), text).toMatchObject({ component: 'it', type: resource });
  const { saturation } = wholeGraph(design, {}).nodes.find(({ id }) => id === 'it')!.measured;
  // An autoscaler keeps the saturation near its target.
  if (name !== 'autoscaling') expect((saturation!.ratio * peak) / load).toBeCloseTo(1, 1);
});

const casesAt = (load: number) => cases.filter((each) => each.load === load);
const chosen = LOADS.flatMap((load) => sampled(`one answer at ${load}`, casesAt(load), 1, ({ name }) => name));

/** CI has the load at which the design holds, and loses its reserve with a machine. */
const tagsOf = (load: number): string[] => (load === LOADS[1] ? [] : ['release']);

for (const { name, load, seed } of chosen)
  describe(`${name} at a load of ${load}, seed ${seed}`, { tags: tagsOf(load) }, async () => {
    const { text, resource, machines, left } = await planted(name, load, seed);
    let design: Solved;
    let card: Scorecard;
    let run: ReturnType<typeof simulateInProcess>;
    let cheapest: Awaited<ReturnType<typeof optimize>>;
    let swept: Awaited<ReturnType<typeof sweep>>;
    /** The change from a tenth of the load to the design. */
    let change: NonNullable<Awaited<ReturnType<typeof compare>>['review']['comparison']>;
    const node = () => wholeGraph(design, {}).nodes.find(({ id }) => id === 'it')!;
    const scalability = () => card.lines.find(({ aspect }) => aspect === 'scalability')!;

    beforeAll(async () => {
      design = await solved(text);
      card = await scorecard(design, { seed });
      run = simulateInProcess(design.architecture, { seed, duration: 600 });
      cheapest = await optimize({ uri, text }, disk, { headroom: 1, seed });
      swept = await sweep({ uri, text }, disk, { vary: ['eu.zones=3'], metric: ['cost()'] });
      const versions = [await atLoad(text, 0.1), design].map(({ architecture }) => versionOf({ architecture, findings: [] }));
      change = (await compare(versions[0]!, versions[1]!)).review.comparison!;
    });

    test('verdict', () => {
      const found = {
        solve: verdicts(design.architecture, { seed }).expectations[0]!.passed,
        simulate: run.expectations[0]!.passed,
        report: card.expectations[0]!.passed,
        scalability: scalability().verdict.grade !== 'bad',
        check: !check({ architecture: design.architecture, findings: [] }).findings.some(({ message }) =>
          message.includes('saturation(it)'),
        ),
        diff: !change.consequences.some(({ isBreaking }) => isBreaking),
        optimize: !cheapest.answer.obstacles.some(({ type }) => type === 'overload' || type === 'objective'),
      };
      expect(found, text).toEqual(everywhere(found, load < 1));
    });

    test('bottleneck', () => {
      const nameOf = (results) => {
        const { component, type } = bottleneckOf(resourcesOf(results))!;
        return `${component} ${type}`;
      };
      const found = {
        solve: nameOf(design.results),
        simulate: nameOf(run),
        card: `it ${node().measured.saturation?.resource}`,
        diff: `${change.capacity?.bottleneck} ${change.capacity?.resource}`,
      };
      expect(found, text).toEqual(everywhere(found, `it ${resource}`));
      expect(scalability().heldBackBy[0]?.component).toBe('it');
    });

    test('load limit', async () => {
      // The search is precise to 5 %, and a review states 10 %.
      const { value, atLeast } = scalability().figures[0]!.figure;
      for (const limit of [value ?? atLeast, change.capacity?.after]) expect(Math.abs(limit! * load - 1), text).toBeLessThan(0.1);
      const mark = sliderLimit(design.architecture, { aborted: false }).load!;
      expect(mark * load).toBeGreaterThan(0.9);
      expect(FACTORS[FACTORS.indexOf(mark) - 1]! * load).toBeLessThan(1.1);
      const holdsAt = async (share: number) => verdicts((await atLoad(text, share / load)).architecture, { seed }).expectations[0]!.passed;
      expect([await holdsAt(0.85), await holdsAt(1.15)]).toEqual([true, false]);
    });

    if (left !== undefined && load < 1)
      test('survival', async () => {
        const trial = card.faults.find(({ component }) => component === 'it')!;
        const pasted = (await solved(`${text}\n${trial.scenario}`)).architecture;
        const { expectations } = verdicts(pasted, { scenario: pasted.scenarios[0]!.name, seed });
        const warns = ({ findings }: Solved) =>
          findings.some(({ code, component }) => component === 'it' && code === 'reliability/no-reserve');
        const found = {
          report: trial.objectives.every(({ holds }) => holds),
          scenario: expectations.every(({ passed }) => passed !== false),
          // One machine survives at no load, and has another rule.
          ...(left > 0 && { check: !warns(design), diff: !change.faults.some(({ component }) => component === 'it') }),
        };
        expect(found, `${text}\n${trial.scenario}`).toEqual(everywhere(found, load < left));
        if (load < left) expect(warns(solve(cheapest.proposal))).toBe(false);
      });

    if (machines !== null)
      test('machines', () => {
        const files = (target) =>
          exportArchitecture(design.architecture, target)
            .files.map((file) => file.text)
            .join('\n');
        const terraform = files('terraform');
        const lines = design.results.bill!.filter(({ component }) => component === 'it');
        const hours = lines.reduce(
          (sum, { unit, what, quantity }) =>
            sum + (unit === 'hour' ? quantity! : unit === 'vCPU-hour' ? quantity! / Number(/(\d+) vCPU each/.exec(what)![1]) : 0),
          0,
        );
        const found = {
          card: node().machines,
          terraform: text.includes('sql_database it')
            ? 1 + Number(/multi_az == true/.test(terraform))
            : Number(/desired_count == (\d+)/.exec(terraform)![1]),
        };
        expect(found).toEqual(everywhere(found, machines));
        expect(hours / HOURS_PER_MONTH).toBeCloseTo(node().measured.replicas ?? machines);
        for (const type of lines.flatMap(({ what }) => /db\.\w+\.\w+/.exec(what) ?? [])) expect(terraform).toContain(`"${type}"`);
      });

    test('cost', () => {
      const cost = design.results.whole.cost!.value!;
      expect(cost).toBeGreaterThan(0);
      const reported = card.lines.flatMap(({ figures }) => figures).find((each) => each.name === 'total cost')!.figure.value;
      const found = {
        diff: change.cost.after,
        optimize: cheapest.answer.cost.before,
        sweep: swept.points[0]!.metrics[0]!.value,
        report: reported,
      };
      expect(found, text).toEqual(everywhere(found, expect.closeTo(cost, 1)));
      // A run measures the requests and the replicas that it bills.
      expect(Math.abs(run.whole.cost!.value! / cost - 1), text).toBeLessThan(0.05);
    });

    test('the resolved deployment in the text changes no metric, bill or export', async () => {
      const written = await solved(withResolvedDeployment(text, design.architecture));
      const outputs = (each: Solved) => ({
        metrics: Object.values(each.results.components).map(({ metrics }) => Object.values(metrics).map(({ value }) => value)),
        flows: each.results.flows,
        cost: each.results.whole.cost?.value,
        // The README has notes on written properties.
        files: (['terraform', 'cdk', 'kubernetes', 'compose'] as const).flatMap((target) =>
          exportArchitecture(each.architecture, target).files.filter(({ path }) => !path.endsWith('README.md')),
        ),
      });
      expect(outputs(written)).toEqual(outputs(design));
    });
  });

function everywhere<T>(found: object, answer: T): Record<string, T> {
  return Object.fromEntries(Object.keys(found).map((feature) => [feature, answer]));
}
