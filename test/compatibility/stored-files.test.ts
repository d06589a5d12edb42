// Each stored file of a release opens whole. `edited-exports.test.ts` and `upgrades/` have more tests of exported folders.
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { RunResults } from '../../src/catalogue/contracts/metrics/results.js';
import { checkUnsolved } from '../../src/features/checks/index.js';
import { readRunFile } from '../../src/features/report/index.js';
import { partText, readPart, type Part } from '../../src/features/shards/part.js';
import { withoutThreads } from '../features/optimize/threads.js';
import { workspace } from '../hosts/cli/run.js';
import { read as load } from '../language/reading.js';
import { shareRuns } from '../support/shared-runs.js';
import { samplesOf } from './stored.js';
import { EXPORT_TARGETS } from './surface.mjs';

shareRuns();

interface Checked {
  readonly findings: readonly { code: string; severity: string }[];
}

describe.each(samplesOf('design'))('The designs of $release', ({ files }) => {
  // The other files of a folder are parts of the design that has its name.
  const designs = Object.keys(files).filter((file) => /^(\w+)(?:\/\1)?\.arch$/.test(file));

  test.each(designs)('%s loads without an error', async (file) => {
    const beside = Object.entries(files).map(([name, text]) => [path.posix.relative(path.posix.dirname(file), name), text]);
    const { architecture, findings } = await load(files[file], Object.fromEntries(beside));
    expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    expect(checkUnsolved(architecture!).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test('pass `check`, apart from a failing expectation', { tags: 'release' }, async () => {
    const { json } = await withoutThreads(() => workspace(files).spandrel(['check', ...designs, '--format', 'json']));
    expect((json as Checked).findings.filter(({ code, severity }) => severity === 'error' && code !== 'expectation/fails')).toEqual([]);
  });
});

test.each(samplesOf('configuration'))('A configuration of $release has its effect', async ({ files }) => {
  const { findings } = (await workspace(files).spandrel('check first.arch --format json')).json as Checked;
  expect(findings.map(({ code }) => code)).not.toContain('sql/no-backup');
  expect(findings.filter(({ code }) => code.startsWith('web/')).every(({ severity }) => severity === 'hint')).toBe(true);
  expect(findings.map(({ code }) => code)).toContain('sql/no-replica');
});

test.each(samplesOf('baseline'))('A baseline of $release knows every finding that it has', async ({ release, files }) => {
  const { exit, err } = await workspace(files).spandrel('check *.arch --baseline known.json --max-warnings 0');
  // Since 0.4.0, a balancer in a region of AWS has the health check of its service.
  const corrected = release === '0.3' ? ['lb/no-health-check'] : [];
  expect([exit, [...err.matchAll(/^gone: .* (\S+)$/gm)].map(([, code]) => code)]).toEqual([0, corrected]);
});

test.each(samplesOf('run'))('A saved run of $release opens with its metrics', ({ files }) => {
  const runs = readRunFile(files['run.json']);
  if (typeof runs === 'string') throw new Error(runs);
  const [run] = runs;
  const saved = JSON.parse(files['run.json']) as NonNullable<typeof run>;
  expect(run?.flows).toEqual(saved.flows);
  expect(run?.components).toEqual(saved.components);
  expect(run?.expectations).toEqual(saved.expectations);
  expect(run?.timeline).toEqual(saved.timeline);
});

test.each(samplesOf('picture'))('A picture of $release gives its design back', async ({ files }) => {
  const { exit, out } = await workspace({ 'site.svg': files['site.svg'] }).spandrel('new site.svg -o -');
  expect([exit, out]).toEqual([0, files['site.arch']]);
});

/** On AWS, programs get database users of their own. Kubernetes lacks the rate limit, and its earliest folders keep unencrypted volumes. */
const ACCEPTED: Readonly<Partial<Record<string, string>>> = {
  terraform: ' --accept-change store',
  cdk: ' --accept-change store',
  kubernetes: ' --accept-missing entry,store',
};

describe.each(EXPORT_TARGETS)('An export to %s', (target) => {
  test.each(samplesOf(target))('of $release is updated, and no file of it is taken for one that a person changed', async ({ files }) => {
    // Kubernetes lacks the rate limit of the design, and Compose has no TLS.
    const isPartial = target === 'kubernetes' || target === 'compose';
    const command = `export ${target} site.arch -o ${target} --no-simulate${ACCEPTED[target] ?? ''}`;
    const { exit, err } = await withoutThreads(() => workspace(files).spandrel(command));
    expect([exit, err]).toEqual([isPartial ? 4 : 0, expect.not.stringMatching(/changed|edited/)]);
  });
});

test.each(samplesOf('import'))('An import record of $release tells edits from changes of the sources', async ({ files }) => {
  const { cwd, spandrel } = workspace({
    ...files,
    'imported.arch': files['imported.arch'].replace(/rate: (?:assumed )?10\/s/, 'rate: 75/s'),
    'compose.yaml': files['compose.yaml'].replace('image: example/api', '$&\n    deploy: { replicas: 3 }'),
  });
  expect((await spandrel('import --update imported.arch')).exit).toBe(0);
  // Without the record, an update would leave `replicas: 1` as the user's value.
  expect(readFileSync(path.join(cwd, 'imported.arch'), 'utf8')).toMatch(/rate: 75\/s.*app_server api \{ replicas: 3 \}/s);
});

const [SWEEPS, SIMULATIONS] = [samplesOf('sweep-parts'), samplesOf('simulation-parts')];

test.each(SWEEPS)('The parts of a sweep of $release give its table', async ({ files }) => {
  const { exit, json } = await workspace(files).spandrel('merge sweep-1.json sweep-2.json --format json');
  expect(exit).toBe(0);
  expect(json).toMatchObject(JSON.parse(files['sweep-merged.json']) as object);
});

test.each(SIMULATIONS)('The parts of a simulation of $release give its measurements', async ({ files }) => {
  const measured = ({ flows, components, expectations }: RunResults) => ({
    flow: ['throughput', 'p99', 'availability'].map((metric) => flows['visit']?.[metric]?.value),
    // The first release had the mean over all roles as the value.
    utilisation: ['api', 'db'].map((id) => components[id]?.metrics['utilisation']).map((each) => each?.allRoles ?? each?.value),
    verdicts: expectations.map(({ text, passed }) => [text, passed]),
  });
  const { json } = await workspace(files).spandrel('merge simulation-1.json simulation-2.json --format json');
  const saved = measured(JSON.parse(files['simulation-merged.json']) as RunResults);
  expect([...saved.flow, ...saved.utilisation].map((value) => typeof value)).toEqual(Array(5).fill('number'));
  expect(measured(json as RunResults)).toEqual(saved);
});

describe('Parts with another version number', () => {
  const files = { ...SWEEPS[0].files, ...SIMULATIONS[0].files };
  const { cwd, spandrel } = workspace(files);
  const digest = (text: string) => createHash('sha256').update(text).digest('hex');
  const older = (name: string, change: (part: Part) => Partial<Part> = () => ({})) => {
    const part = readPart(name, files[name], digest) as Part;
    writeFileSync(path.join(cwd, `old-${name}`), partText({ ...part, spandrel: '0.0.1', ...change(part) }, digest));
    return `old-${name}`;
  };

  test.each(['sweep', 'simulation'])('of a %s give the same output, with a note', async (run) => {
    const same = await spandrel(`merge ${run}-1.json ${run}-2.json --format json`);
    const { out, err } = await spandrel(`merge ${older(`${run}-1.json`)} ${older(`${run}-2.json`)} --format json`);
    expect([out, err]).toEqual([same.out, expect.stringContaining('The parts were computed by Spandrel 0.0.1')]);
  });

  test('are not mixed with others', async () => {
    const { spandrel: version } = readPart('sweep-1.json', files['sweep-1.json'], digest) as Part;
    const { exit, err } = await spandrel(`merge sweep-1.json ${older('sweep-2.json')}`);
    expect([exit, err]).toEqual([64, expect.stringContaining(`one was written by Spandrel 0.0.1, the other by ${version}`)]);
  });

  test('are refused when they measured another network', async () => {
    const withoutStation = ({ result }: Part) => {
      for (const { samples } of (result as { samples: [number, { stations: unknown[] }][] }[][]).flat())
        for (const [, sample] of samples) sample.stations.pop();
      return { result };
    };
    const { exit, err } = await spandrel(`merge ${older('simulation-1.json')} ${older('simulation-2.json', withoutStation)}`);
    expect([exit, err]).toEqual([64, expect.stringContaining('simulated another queueing network')]);
  });
});
