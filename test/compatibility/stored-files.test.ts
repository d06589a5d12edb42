// Each stored file of a release opens whole. `edited-exports.test.ts` and `upgrades/` have more tests of exported folders.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkUnsolved } from '../../src/features/checks/index.js';
import { readRunFile } from '../../src/features/report/index.js';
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
  const { err } = await workspace(files).spandrel('check *.arch --baseline known.json');
  // Since 0.4.0, a balancer in a region of AWS has the health check of its service.
  const corrected = release === '0.3' ? ['lb/no-health-check'] : [];
  expect(err).toMatch(/\d+ findings? known/);
  expect([...err.matchAll(/^gone: .* (\S+)$/gm)].map(([, code]) => code)).toEqual(corrected);
});

test.each(samplesOf('run'))('A saved run of $release opens with its metrics', ({ files }) => {
  const runs = readRunFile(files['run.json']);
  if (typeof runs === 'string') throw new Error(runs);
  const [run] = runs;
  const saved = JSON.parse(files['run.json']) as NonNullable<typeof run>;
  expect(run?.flows).toEqual(saved.flows);
  expect(run?.components).toEqual(saved.components);
  expect(run?.expectations).toMatchObject(saved.expectations);
  expect(run?.timeline).toEqual(saved.timeline);
});

test.each(samplesOf('picture'))('A picture of $release gives its design back', async ({ files }) => {
  const { exit, out } = await workspace({ 'site.svg': files['site.svg'] }).spandrel('new site.svg -o -');
  expect([exit, out]).toEqual([0, files['site.arch']]);
});

/**
 * On AWS, programs get database users of their own, and the earliest folders lose settings of `api` and `entry`. Kubernetes lacks the rate limit, and its
 * earliest folders keep unencrypted volumes.
 */
const ACCEPTED: Readonly<Partial<Record<string, string>>> = {
  terraform: ' --accept-change store,api,entry',
  cdk: ' --accept-change store,api,entry',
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
  expect(readFileSync(path.join(cwd, 'imported.arch'), 'utf8')).toMatch(/rate: 75\/s.*app_server api \{\s+replicas: 3\b/s);
});

test.each(['sweep', 'simulation'])('The parts of a %s of a release are refused with the step', async (run) => {
  const [{ files }] = samplesOf(`${run}-parts`);
  const { exit, out, err } = await workspace(files).spandrel(`merge ${run}-1.json ${run}-2.json`);
  expect([exit, out, err]).toEqual([64, '', expect.stringMatching(/-1\.json was written by .*Spandrel.*or run the shards again/)]);
});
