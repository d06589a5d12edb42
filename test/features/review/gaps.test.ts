import { describe, expect, it } from 'vitest';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { alertOf, reviewOf, summaryOf } from '../../../src/features/review/index.js';
import { workspace } from '../../hosts/cli/run.js';
import { withoutThreads } from '../optimize/threads.js';
import { fanOut, shortRun, UNSOLVABLE } from '../../support/gaps.js';
import { design, edited, pool, rejectedBy, review, simulated } from './designs.js';
import { repository, SHOP, SMALLER_SHOP } from './repository.js';
import { withStore } from '../../support/store.js';

it('an aborted run of the simulator opens an expectation that held', async () => {
  const { architecture: smaller } = await design(pool(5));
  const reviewed = await simulated(pool(6), pool(5), (architecture, scenario) =>
    Promise.resolve(shortRun(architecture, scenario, architecture === smaller)),
  );
  expect(reviewed.comparison?.objectives).toMatchObject([
    { change: 'uncertain', before: { passed: true }, after: { passed: null, measured: 'aborted' } },
  ]);
  expect(rejectedBy(reviewed)).toBe('breaking,objective');
});

describe('a scenario beyond the limit of the simulator', () => {
  const day = (outage: string): string => `users u { rate: 1M/s  arrivals: bursty(scv: 2) } // not a fluid
app_server web { replicas: 200  time: 3.1ms  concurrency: 16 } // too busy for samples
flow f { u -> web }
scenario day { duration: 24h  at 1h: fail web for ${outage}  expect availability(f) > 99% }
`;
  const { spandrel } = workspace({ 'old.arch': day('1m'), 'new.arch': day('12h') });

  it('is in the first line and in the JSON, and does not pass', { tags: 'release' }, () =>
    withStore(async () => {
      const diff = (options: string): ReturnType<typeof spandrel> =>
        withoutThreads(() => spandrel(`diff old.arch new.arch --no-search ${options}`));
      const { out, exit } = await diff('--simulate --fail-on breaking');
      expect([out, exit]).toEqual([expect.stringMatching(/^✗ new\.arch is not fully judged: scenario day could not be simulated/), 2]);
      expect(out).not.toContain('Simulated: day');
      expect(await diff('--simulate --format json --fail-on never')).toMatchObject({
        exit: 0,
        json: { files: [{ gaps: [{ cause: 'not-simulated', scenario: 'day', blocks: ['objective', 'metric'] }] }] },
      });
    }),
  );

  it('is named without --simulate, and passes then', async () => {
    const { out, exit } = await spandrel('diff old.arch new.arch --fail-on breaking');
    expect([out.split('\n')[0], exit]).toEqual(['! new.arch: the change relaxes 1 requirement; scenario day was not simulated', 0]);
  });
});

describe('a design beyond the limit of the solver', () => {
  const SOLVABLE = fanOut(1);

  it('meets every condition that needs the solver, also when the old design was beyond it', async () => {
    for (const before of [SOLVABLE, edited(UNSOLVABLE, '1ms', '2ms')]) {
      const reviewed = await review(before, UNSOLVABLE);
      expect(summaryOf(reviewed).verdict).toMatch(/^design\.arch is not fully judged: the design could not be solved/);
      expect(rejectedBy(reviewed)).toBe('breaking,objective,error,fault,cost=1000%');
      expect(alertOf(await design(before), await design(UNSOLVABLE))).toBe('the design could not be solved');
    }
  });

  it('resolves no finding about load', async () => {
    const overloaded = edited(SOLVABLE, '1ms', '10s');
    expect((await design(overloaded)).findings.map(({ code }) => code)).toContain('load/overload');
    expect((await review(overloaded, UNSOLVABLE)).comparison?.findings.resolved.map(({ code }) => code)).not.toContain('load/overload');
  });

  it('passes when only a comment changes, and when the change brings it within the limit', async () => {
    expect((await review(UNSOLVABLE, `// Search\n${UNSOLVABLE}`)).gaps).toEqual([]);
    expect(alertOf(await design(UNSOLVABLE), await design(`// Search\n${UNSOLVABLE}`))).toBeNull();
    const reviewed = await review(UNSOLVABLE, SOLVABLE);
    expect([reviewed.gaps, rejectedBy(reviewed)]).toMatchObject([[{ cause: 'unsolved', version: 'before' }], '']);
  });
});

describe('an expectation that held', () => {
  it('does not pass when it comes within the error of the solver, until a simulation decides it', async () => {
    const system = (rate: number): string =>
      `users u { rate: ${rate}/s }\napp_server s { replicas: 2  time: lognormal(median: 10ms, p99: 50ms) }\nflow f { u -> s }\n`;
    const limit = 1.001 * ((await design(system(50))).results.flows.f?.p99?.value ?? NaN);
    const text = (rate: number): string => `${system(rate)}expect p99(f) < ${(1000 * limit).toFixed(3)}ms\n`;
    const solved = await review(text(10), text(50));
    expect([solved.gaps, rejectedBy(solved)]).toMatchObject([[{ cause: 'undecided' }], 'breaking,objective']);
    expect(alertOf(await design(text(10)), await design(text(50)))).toMatch(/^p99\(f\) < \S+ is undecided/);
    const decided = await reviewOf(await design(text(10)), await design(text(50)), {
      file: 'design.arch',
      verdicts: {
        mode: 'undecided',
        of: ({ results }) => ({ ...results, expectations: results.expectations.map((each) => ({ ...each, passed: true })) }),
      },
    });
    expect([decided.gaps, rejectedBy(decided)]).toEqual([[], '']);
  });

  it('does not pass when its scenario no longer measures it', async () => {
    const before = `${SHOP}scenario crash { duration: 60s  at 5s: fail db.primary  expect mean(default) < 1m }\n`;
    const reviewed = await simulated(before, edited(before, '100/s', '0/s'), (architecture, scenario) =>
      Promise.resolve(simulateArchitecture(architecture, { scenario, seed: 1, replications: 1 })),
    );
    expect(reviewed.gaps).toMatchObject([{ cause: 'undecided', scenario: 'crash', blocks: ['objective'] }]);
  });
});

it('a cost that becomes unknown meets a limit on the cost, and is no saving', async () => {
  const reviewed = await review(SHOP, edited(SHOP, 'backup: on', 'backup: on  instance: "db.x99.huge"'));
  expect(summaryOf(reviewed)).toMatchObject({
    outcome: 'worse',
    verdict: 'design.arch is not fully judged: the cost is unknown; the change adds 1 finding',
  });
  expect(rejectedBy(reviewed)).toBe('cost=1000%');
});

describe('an old version', () => {
  const MAIN = 'import "parts/api.arch"\nusers visitors { rate: 100/s }\nvisitors -> api\n';
  const API = 'app_server api { replicas: 3  time: 10ms }\n';
  const GATE = '--fail-on breaking';
  const REFUSED = { exit: 2, out: expect.stringMatching(/^✗ main\.arch is not fully judged: the old version could not be read\n/) };

  it('that is a copy without its imports does not pass', async () => {
    const { spandrel } = workspace({ 'copy/main.arch': MAIN, 'main.arch': MAIN, 'parts/api.arch': API });
    const outcome = await spandrel(`diff copy/main.arch main.arch ${GATE}`);
    expect(outcome).toMatchObject(REFUSED);
    expect(outcome.out).toMatch(/it needs copy.parts.api\.arch\n/);
  });

  it('whose import Git ignores does not pass', async () => {
    const { spandrel } = repository({ '.gitignore': 'parts\n', 'main.arch': MAIN, 'parts/api.arch': API });
    expect(await spandrel(`diff --base HEAD main.arch ${GATE}`)).toMatchObject(REFUSED);
  });

  it('whose measured values are in Git LFS does not pass', async () => {
    const pointer = 'version https://git-lfs.github.com/spec/v1\noid sha256:00\nsize 10\n';
    const { spandrel, write } = repository({ 'main.arch': SMALLER_SHOP.replace('10ms', 'empirical("t.csv")'), 't.csv': pointer });
    write('t.csv', '1ms\n2ms\n');
    expect(await spandrel(`diff --base HEAD ${GATE}`)).toMatchObject(REFUSED);
  });

  it.each([
    ['a syntax error', { 'main.arch': `${MAIN}cache {`, 'parts/api.arch': API }],
    ['a misspelt import', { 'main.arch': MAIN.replace('api.arch', 'apo.arch'), 'parts/api.arch': API }],
    ['a forgotten file', { 'main.arch': MAIN }],
  ])('with %s can be repaired', async (_, files) => {
    const { spandrel, write, commit, first } = repository(files);
    write('main.arch', MAIN);
    write('parts/api.arch', API);
    commit();
    expect(await spandrel(`diff --base ${first} ${GATE} --format json`)).toMatchObject({
      exit: 0,
      json: { files: [{ status: 'repaired', gaps: [{ cause: 'errors', blocks: [] }] }] },
    });
  });
});

describe('a gain from a removed fact', () => {
  const shop = (server: string): string => `users u { rate: 30/s }
app_server app { replicas: 2  cores: 2  ${server} }
external_service bank { time: constant(400ms)  availability: 100% }
flow pay { u -> app -> bank { timeout: 5s } }
`;

  it.each([
    ['time: 20ms  threads: 8', 'time: 20ms', '`app` no longer states `threads`. How many threads does each replica of app have?'],
    ['time: 20ms  workers: 8', 'time: 20ms', '`app` no longer states `workers`. How many threads does each replica of app have?'],
    [
      'time: 120ms  event_loop: on  workers: 2',
      'event_loop: on  workers: 2',
      expect.stringMatching(/^`app` no longer states `time`\. How long/),
    ],
  ])('names the guess that replaces it: %s', async (before, after, reason) => {
    const reviewed = await review(shop(before), shop(after));
    expect(reviewed.gaps).toMatchObject([{ cause: 'guessed', reason, blocks: [] }]);
    expect(summaryOf(reviewed)).toMatchObject({ outcome: 'neutral', verdict: expect.stringMatching(/; a guess replaces a removed fact$/) });
  });

  it('is a gain when another property states the fact', async () => {
    const reviewed = await review(shop('time: 20ms  threads: 8'), shop('time: 20ms  event_loop: on  workers: 2'));
    expect(reviewed.gaps).toEqual([]);
    expect(reviewed.comparison?.consequences).toContainEqual(expect.objectContaining({ direction: 'better' }));
  });
});
