/** Every engine of every kind passes through every verb that takes a design, and every export target. A verb gets a sample. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkText } from '../../../src/api/check-text.js';
import { planRehearsal } from '../../../src/api/rehearsal-plan.js';
import { NOTATIONS } from '../../../src/features/diagram/index.js';
import { EXPORT_TARGETS } from '../../../src/features/export/output/target-names.js';
import { design } from '../../features/export/design.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { repository } from '../../features/review/repository.js';
import { isCampaign } from '../../support/campaign.js';
import { designWith, SPECIMENS, type Specimen } from '../../support/engines.js';
import { sampled } from '../../support/sample.js';
import { workspace, type Outcome } from './run.js';

type Specimens = ReadonlyMap<string, Specimen>;

const WITHOUT_DESIGN = ['new', 'kinds', 'rules', 'lsp', 'mcp', 'completion', 'help'];
const NAMED = SPECIMENS.map((each) => [`${each.engine ?? 'my'}_${each.kind.name}`, each] as const);
const GROUPS = [0, 1, 2, 3];
const SHORT_RUN = '--duration 20s --warmup 0s --replications 2';

function expectSound({ exit, out, err }: Outcome, exits: readonly number[]): void {
  expect(exits, err).toContain(exit);
  expect(/(?:internal error|"skipped": *\[|\bNaN\b|\[object Object\]).{0,400}/s.exec(out + err)?.[0]).toBeUndefined();
}

/** A folder with `a.arch`. `run` returns the JSON of a verb that has neither crashed nor skipped a candidate. */
function folderWith(text: string, budget = 1e6, others: Readonly<Record<string, string>> = {}) {
  const { cwd, spandrel } = workspace({ 'a.arch': text, ...others }, budget);
  return {
    read: (file: string): string => readFileSync(path.join(cwd, file), 'utf8'),
    run: async (command: string, exits = [0]): Promise<any> => {
      const outcome = await withoutThreads(() => spandrel(`${command} --format json`));
      expectSound(outcome, exits);
      return outcome.out === '' ? null : outcome.json;
    },
  };
}

const textOf = (specimens: Specimens, rate = '30/s'): string => `${designWith(specimens, rate)}expect utilisation(api) < 80%\n`;
const flowsIn = (text: string): string[] => [...text.matchAll(/^flow (\w+) \{ people/gm)].map(([, name]) => name);
const enginesIn = (specimens: Specimens): string[] => [...specimens].flatMap(([id, { engine }]) => (engine === null ? [] : id));

function expectServed({ flows }: any, specimens: Specimens): void {
  for (const name of flowsIn(textOf(specimens))) expect(flows[name].mean.value, name).toBeGreaterThan(0);
}

/** These verbs treat all components in one pass, so a few large designs are the cheapest. Some specimens break a design rule. */
const FOR_GROUPS: Readonly<Record<string, (specimens: Specimens) => Promise<void>>> = {
  check: async (specimens) => {
    const { findings } = await folderWith(textOf(specimens)).run('check a.arch', [0, 1]);
    expect(findings).toContainEqual(expect.objectContaining({ code: 'backup/missing' }));
  },
  format: async (specimens) => {
    const { run, read } = folderWith(textOf(specimens));
    await run('format a.arch');
    expect(read('a.arch').replaceAll(/\s/g, '')).toEqual(textOf(specimens).replaceAll(/\s/g, ''));
  },
  solve: async (specimens) => expectServed(await folderWith(textOf(specimens)).run('solve a.arch --no-fail'), specimens),
  simulate: async (specimens) => expectServed(await folderWith(textOf(specimens)).run(`simulate a.arch ${SHORT_RUN} --no-fail`), specimens),
  merge: async (specimens) => {
    const { spandrel } = workspace({ 'a.arch': textOf(specimens) });
    expectSound(await withoutThreads(() => spandrel(`simulate a.arch ${SHORT_RUN} --shard 1/1 -o part`)), [0]);
    expectServed((await spandrel('merge part --format json')).json, specimens);
  },
  sweep: async (specimens) => {
    const { points } = await folderWith(textOf(specimens)).run('sweep a.arch --vary api.replicas=2,4 --metric utilisation(api)');
    expect(points[0].metrics[0].value / points[1].metrics[0].value).toBeCloseTo(2, 1);
  },
  calibrate: async (specimens) => {
    const flows = flowsIn(textOf(specimens));
    const table = `flow,rate,mean (ms)\n${flows.map((name) => `${name},2,9000\n`).join('')}`;
    const { run } = folderWith(textOf(specimens), 1e5, { 'load.csv': table });
    const { comparisons } = await run('calibrate a.arch load.csv --check --noise 5%', [2]);
    expect(comparisons.map(({ subject }: any) => subject)).toEqual(expect.arrayContaining(flows));
  },
  compare: async (group) => {
    // This verb searches the faults of each component.
    const specimens = new Map(sampled('compared engines', [...group], 3, ([id]) => id));
    const { rows } = await folderWith(textOf(new Map()), 1e4, { 'b.arch': textOf(specimens) }).run('compare a.arch b.arch');
    const [few, many] = rows.find(({ type }) => type === 'parts').cells;
    expect(many.value - few.value).toBeGreaterThanOrEqual(enginesIn(specimens).length);
  },
  // So many processes would take minutes, so only their plan is checked.
  rehearse: async (specimens) => {
    const computer = { cores: 8, freeBytes: 2 ** 34, installed: [], canPause: true };
    const { plan } = planRehearsal(await design(textOf(specimens)), {}, computer);
    expect(plan.roles.map(({ component }) => component)).toEqual(expect.arrayContaining(enginesIn(specimens)));
    expect(plan.load.sources.flatMap(({ flows }) => flows.map(({ name }) => name))).toEqual(
      expect.arrayContaining(flowsIn(textOf(specimens))),
    );
  },
  diff: async (specimens) => {
    const { files } = await folderWith(textOf(new Map()), 1e6, { 'b.arch': textOf(specimens) }).run('diff a.arch b.arch --fail-on never');
    expect(files).toMatchObject([{ status: 'compared' }]);
    for (const id of specimens.keys()) expect(JSON.stringify(files)).toContain(`"${id}"`);
  },
  ci: async (specimens) => {
    const { spandrel, write } = repository({ 'a.arch': textOf(specimens) });
    write('a.arch', textOf(new Map()));
    const outcome = await withoutThreads(() => spandrel('ci --base main --no-comment --no-simulate'));
    expectSound(outcome, [2]);
    expect(outcome.out).toMatch(/_sql_database/);
  },
  diagram: async (specimens) => {
    const { run, read } = folderWith(textOf(specimens));
    await run('diagram a.arch --no-source -o a.svg');
    for (const id of enginesIn(specimens)) expect(read('a.svg')).toContain(id);
  },
  import: async (specimens) => {
    const { run, read } = folderWith(textOf(specimens), 1e6, { 'compose.yaml': 'services:\n  added:\n    image: memcached:1.6\n' });
    await run('import compose.yaml --update a.arch --yes');
    for (const id of ['cache added', ...specimens.keys()]) expect(read('a.arch')).toContain(id);
  },
  ...Object.fromEntries(
    [...EXPORT_TARGETS, ...Object.keys(NOTATIONS)].map((target) => [
      `export ${target}`,
      async (specimens: Specimens): Promise<void> => {
        const { run, read } = folderWith(textOf(specimens));
        const { written, notes } = await run(`export ${target} a.arch -o out`, [0, 4]);
        const all = [...written.map((file: string) => read(`out/${file}`)), ...notes].join('\n').replaceAll(/-|#95;/g, '_');
        expect(
          enginesIn(specimens).filter((id) => !all.includes(id)),
          'neither exported nor noted',
        ).toEqual([]);
      },
    ]),
  ),
};

/** These have no machine to lose, and only forward requests. Their hang is that of the components behind them. */
const WITHOUT_TRIAL = ['alb_load_balancer', 'nlb_load_balancer', 'my_dns', 'my_waf'];

/** The cost of a search grows faster than its design, so these verbs get small designs. */
const SEARCHES: Readonly<Record<string, (specimens: Specimens) => Promise<void>>> = {
  report: async (specimens) => {
    const { budget, gaps, search } = await folderWith(textOf(specimens, `${specimens.size / 2}/s`), 2e7).run('report a.arch --no-fail');
    expect({ gaps, leftOut: budget.leftOut }).toEqual({ gaps: [], leftOut: [] });
    for (const id of specimens.keys()) expect(search.tried.join().includes(id), id).toBe(!WITHOUT_TRIAL.includes(id));
  },
  explain: async (specimens) => {
    // Some clients would wait for the end of the fault.
    const text = textOf(specimens, `${2 * specimens.size}/s`).replaceAll('people -> api', '$& { timeout: 3s }');
    const ids = [...specimens.keys()];
    const goals = ids.map((id) => {
      const [, queue] = new RegExp(`^message_queue (${id}\\w*)`, 'm').exec(text) ?? [];
      return queue ? `end_to_end(${queue}) < 1ms` : `availability(use_${id}) > 99.9%`;
    });
    const outage = `scenario outage { duration: 30s ${ids.map((id, at) => `\n at 5s: fail ${id} for 15s  expect ${goals[at]}`).join('')} }`;
    const { flows, suggestions } = await folderWith(text + outage, 1e5).run('explain a.arch --scenario outage --replications 1');
    for (const { answered } of flows) expect(answered).toBeGreaterThan(0);
    expect(suggestions).toMatchObject(goals.map((goal) => ({ text: goal, passed: false })));
  },
  optimize: async (specimens) => {
    const { verdict, cost } = await folderWith(textOf(specimens, '0.5/s')).run('optimize a.arch --keep api');
    expect(['cheaper', 'unchanged']).toContain(verdict);
    expect(cost.after).toBeLessThanOrEqual(cost.before);
  },
};

test('each verb has a test here, or takes no design', async () => {
  const { out } = await workspace().spandrel('--help');
  const tested = Object.keys({ ...FOR_GROUPS, ...SEARCHES }).map((each) => each.split(' ')[0]);
  expect(new Set([...out.matchAll(/^ {2}([a-z][\w-]*) /gm)].map(([, verb]) => verb))).toEqual(new Set([...tested, ...WITHOUT_DESIGN]));
});

/** `simulate` takes every engine from its text to its metrics, and `ci` guards its data. */
const NEVER_SAMPLED = ['simulate', 'ci'];

/** These verbs take seconds for a group. The recorded outputs have every kind in `check`, `solve`, Terraform and the CDK. */
const LONG = [
  'check',
  'solve',
  'merge',
  'calibrate',
  'compare',
  'import',
  'export terraform',
  'export cdk',
  'export compose',
  'diagram',
  'explain',
  'report',
];
/** CI simulates one group. */
const tagged = (verb: string, group?: number) => ({ tags: LONG.includes(verb) || (verb === 'simulate' && group !== 1) ? ['release'] : [] });

describe.each(GROUPS)('group %i of all kinds and engines', (group) => {
  const specimens = new Map(NAMED.filter((_, index) => index % GROUPS.length === group));
  const isChosen = (verb: string): boolean => NEVER_SAMPLED.includes(verb) || sampled(`engines of ${verb}`, GROUPS, 1).includes(group);
  for (const verb of Object.keys(FOR_GROUPS).filter(isChosen)) test(verb, tagged(verb, group), () => FOR_GROUPS[verb](specimens));

  if (isChosen('sizes'))
    test('the sizes for an overload', { tags: 'release' }, async () => {
      const source = { uri: 'file:///a.arch', text: textOf(specimens, '200k/s') };
      const { findings, skipped } = await checkText(
        source,
        { read: () => undefined, list: () => [] },
        { sizesUpTo: Infinity },
        (all) => all,
      );
      expect(skipped).toBeUndefined();
      expect(findings.flatMap(({ fixes }) => fixes.map(({ title }) => title))).toContain('Size for this load');
    });

  if (isCampaign)
    test('check --fix-all under overload', async () => {
      const { repairs, notFixed = [] } = await folderWith(textOf(specimens, '200k/s'), 1e4).run('check a.arch --fix-all', [0, 1]);
      expect([...repairs, ...notFixed]).toContainEqual(expect.objectContaining({ title: 'Size for this load' }));
    });
});

// The campaign adds the kinds without engines that serve requests.
const SEARCHED = NAMED.filter(
  ([, { kind, engine }]) => engine !== null || (isCampaign && kind.operations.length > 0 && !kind.lineage.includes('source')),
);
const PER_SEARCH = isCampaign ? 1 : 3;
const SMALL_DESIGNS = Array.from({ length: Math.ceil(SEARCHED.length / PER_SEARCH) }, (_, index) => {
  const specimens = new Map(SEARCHED.slice(index * PER_SEARCH, (index + 1) * PER_SEARCH));
  return [[...specimens.keys()].join(', '), specimens] as const;
});

describe.each(Object.keys(SEARCHES))('%s', (verb) => {
  test.each(sampled(`engines of ${verb}`, SMALL_DESIGNS, 1, ([name]) => name))('%s', tagged(verb), (_, specimens) =>
    SEARCHES[verb](specimens),
  );
});
