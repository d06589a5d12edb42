import { spawnSync } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { workspace } from '../../hosts/cli/run.js';
import { build, CLI } from '../../support/built.js';
import { ROOT } from '../../support/bundle.js';
import { isCampaign } from '../../support/campaign.js';
import { needs, POSIX } from '../../support/platform.js';

// The commands of examples/shards run on a small design with the names of the shop.
// In CI, `cli/variants.test.ts` merges the shards of a simulation in one process.

const shop = (rate: string, load: number): string => `users shoppers { rate: ${rate} }
app_server api { replicas: 2  time: 5ms }
cache pages { keys: 1k }
sql_database orders { replicas: 1  failover: { detect: 1s, promote: 1s } }
flow browse {
  shoppers -> api
  api -> pages: read
    on miss -> orders: read
  api -> orders: write
}
scenario primary_lost {
  load: shoppers * ${load}
  duration: 5s
  at 1s: fail orders.primary
  expect availability(browse) >= 99%
}
expect p99(browse) < 200ms
`;

const FILES = {
  'node_modules/.bin/spandrel': `#!/bin/sh\nexec "${process.execPath}" "${CLI}" "$@"\n`,
  // Kills its process when the first thread has finished a simulation, which is in the middle of the work.
  'kill.cjs':
    "process.on('worker', (worker) => worker.on('message', (reply) => 'result' in reply && process.kill(process.pid, 'SIGKILL')));",
};

beforeAll(build);

const example = (name: string): string => readFileSync(path.join(ROOT, 'examples', 'shards', name), 'utf8');

function machine(files: Readonly<Record<string, string>>) {
  needs(POSIX);
  const { cwd } = workspace({ ...FILES, ...files });
  chmodSync(path.join(cwd, 'node_modules/.bin/spandrel'), 0o755);
  const sh = (script: string, env: Readonly<Record<string, string>> = {}) => {
    const options = {
      cwd,
      encoding: 'utf8',
      // Machines share no runs.
      env: { ...process.env, SPANDREL_STORE: 'off', PATH: `${cwd}/node_modules/.bin:${process.env.PATH ?? ''}`, ...env },
    } as const;
    const { status, signal, stdout, stderr } = spawnSync('sh', ['-c', script], options);
    return { exit: signal ?? status, out: stdout, err: stderr };
  };
  return { cwd, sh };
}

/** A command of a shard as the command for one machine. */
const unsharded = (script: string): string => script.replace(/[\s\\]+--shard \S+ -o \S+/, '').trimEnd();

interface Job {
  readonly spec: {
    readonly completions: number;
    readonly template: {
      readonly spec: { readonly containers: [{ command: [string, string, string]; env: { name: string; value: string }[] }] };
    };
  };
}

test('the Indexed Job gives the bytes of one machine, after a pod was killed and ran again', () => {
  const [, { spec }] = parseAllDocuments(example('sweep-job.yaml')).map((each) => each.toJS() as unknown) as [unknown, Job];
  const [{ command, env }] = spec.template.spec.containers;
  const merge = (parse(example('merge-job.yaml')) as Job).spec.template.spec.containers[0].command[2];
  const { cwd, sh } = machine({ 'design/shop.arch': shop('12k/s', isCampaign ? 0.005 : 0.0005), 'parts/.keep': '' });
  const pod = (index: number) => ({
    ...Object.fromEntries(env.map(({ name, value }) => [name, value])),
    JOB_COMPLETION_INDEX: String(index),
  });

  const exits = [];
  for (let index = 0; index < spec.completions; index++)
    exits.push(index === 1 ? sh(command[2], { ...pod(1), NODE_OPTIONS: '--require ./kill.cjs' }) : sh(command[2], pod(index)));
  expect(exits.map(({ exit }) => exit)).toEqual([0, 'SIGKILL', 0]);
  expect(readdirSync(path.join(cwd, 'parts')).sort()).toEqual(['.keep', 'part-1.json', 'part-3.json']);
  expect(sh(merge)).toEqual({ exit: 64, out: '', err: 'spandrel: shard 2/3 is missing; run it, and merge again\n' });

  expect(sh(command[2], pod(1)).exit).toBe(0);
  const merged = sh(merge);
  expect(merged.out.trimEnd().split('\n')).toHaveLength(9);
  expect(merged).toEqual(sh(`${unsharded(command[2])} --format csv --strict --quiet`, pod(0)));
});

interface Workflow {
  readonly jobs: Readonly<
    Record<
      'shard' | 'merge',
      { readonly strategy: { matrix: { shard: number[] } }; readonly steps: readonly { name?: string; run?: string }[] }
    >
  >;
}

test('the CI matrix gives the bytes and the exit code of one machine, from shards in different folders', () => {
  const { jobs } = parse(example('github-matrix.yml')) as Workflow;
  const [simulate = '', merge = ''] = [jobs.shard, jobs.merge].map(({ steps }) => steps.find(({ name }) => name !== undefined)?.run);
  const shards = jobs.shard.strategy.matrix.shard;
  const files = { 'shop.arch': shop(isCampaign ? '20/s' : '2/s', 1) };
  const parts: Record<string, string> = {};
  for (const shard of shards) {
    const { cwd, sh } = machine(files);
    const { exit } = sh(simulate, { SHARD: String(shard), SHARDS: String(shards.length) });
    expect(exit).toBe(0);
    parts[`part-${shard}.json`] = readFileSync(path.join(cwd, `part-${shard}.json`), 'utf8');
  }
  // The machine of the merge does not have the design.
  const merged = machine(parts).sh(`${merge} --format json`);
  expect(merged.exit).toBe(2);
  expect(merged).toEqual(machine(files).sh(`${unsharded(simulate)} --strict --format json`));
});
