// `npm run test:campaigns -- test/scripts/benchmarks` checks that each benchmark still runs. The tiers of tests run none of them.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { run } from '../../.config/scripts/say.mjs';
import { TYPESCRIPT } from '../../.config/scripts/test/test-workers.js';
import { build } from '../support/built.js';
import { ROOT } from '../support/bundle.js';
import { isCampaign } from '../support/campaign.js';
import { independentRuns } from '../support/independent-runs.js';

const FOLDER = path.join(ROOT, 'test/bench');

/** Scripts that only benchmarks use, and the checks that need the emulator or another server. Every other script is a benchmark. */
const PARTS = [
  ...['bare-server.ts', 'bundle.mjs', 'estate.mjs', 'models.mjs', 'peak-memory.mjs', 'server-client.mjs', 'size.mjs'],
  ...['processor-time.mjs', 'simulation-runs.ts', 'simulation-speed.ts', 'simulation-threads.ts'],
  ...['emulator/cases.mjs', 'emulator/deployment.mjs', 'emulator/run.mjs', 'emulator/terraform.mjs', 'emulator/upgrade.mjs'],
  ...['emulator/take-over.mjs', 'emulator/guide.mjs', 'editing-targets.mjs'],
  'stand-in-clients.ts',
  ...['control-plane/deployment.ts', 'control-plane/edits.ts', 'control-plane/harms.ts', 'control-plane/servers.ts'],
  ...['agents/judge.ts', 'agents/prompt.ts', 'agents/task.ts', 'agents/work.ts', 'telemetry/containers.ts'],
  'terraform-modules/wrapper.ts',
  ...['timed-command.mjs', 'import-score.ts', 'notation-tools.mjs', 'reverts/reverts.mjs'],
  'stand-ins/services/catalogue/server.js',
];

const scripts = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
  .filter((file) => /(?<!\.d)\.[cm]?[jt]s$/.test(file))
  .map((file) => file.replaceAll(path.sep, '/'));
const benchmarks = scripts.filter((file) => !PARTS.includes(file));

const commands = [...benchmarks, 'simulator.mjs --runs', 'simulator.mjs --threads'];

test('the list of parts names only existing scripts', () => {
  expect(PARTS.filter((file) => !scripts.includes(file))).toEqual([]);
});

// The tiers count a skipped test as a failure, so these tests exist only in a campaign.
if (isCampaign) describe('at its smallest size', smallestRuns);

function smallestRuns(): void {
  independentRuns();

  beforeAll(build);

  test.each(commands)('%s runs', async (command) => {
    const [file = '', ...args] = command.split(' ');
    // The first lines of a script tell whether it needs tsx.
    const needsTsx =
      file.endsWith('.ts') || readFileSync(path.join(FOLDER, file), 'utf8').includes(`npx --no-install tsx test/bench/${file}`);
    const node = [...(needsTsx ? TYPESCRIPT : []), path.join(FOLDER, file), ...args, '--smallest'];
    const { code, output } = await run(process.execPath, node, { timeout: 300_000 });
    expect(code, output).toBe(0);
    expect(output.trim()).not.toBe('');
    expect(output).not.toMatch(/\b(?:NaN|undefined|Infinity)\b/);
  });
}
