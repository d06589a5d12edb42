// Runs the files of the guide on a real PostgreSQL. A busy computer can withhold a verdict, so the tests read values that it cannot improve.
import { chmodSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Rehearsal } from '../../../src/features/rehearsal/rehearsal.js';
import { thisComputer } from '../../../src/hosts/local-run/rehearsal/computer.js';
import { build } from '../../support/built.js';
import { has } from '../../support/platform.js';
import { workspace } from './run.js';

const guide = readFileSync(new URL('../../../docs/guides/rehearse-an-application.md', import.meta.url), 'utf8');
const blocks = (language: string) => [...guide.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'gms'))].map(([, text]) => text);
const [program, fix] = blocks('js');
const code = `process.env.PASSWORD = 'open-sesame';\n${program}`.replace(
  "'pg'",
  `'${pathToFileURL(createRequire(import.meta.url).resolve('pg'))}'`,
);

const { spandrel } = workspace({
  'notes.mjs': code,
  'fixed.mjs': code.replace('await db.query', `${fix}await db.query`),
  'notes.http': blocks('http')[0].replace('{{$processEnv PASSWORD}}', 'open-sesame'),
  'notes.arch': `${blocks('arch')[0].replace('time: 5ms }', 'time: constant(5ms) }')}
    scenario down { duration: 9s  at 3s: fail db for 3s  expect availability(list) > 90% }
    scenario slowed { duration: 6s  at 0s: slow db by 20x  expect p50(list) < 100ms }`,
  'mirror.arch': `users builds { rate: 5/s }
    app_server mirror { env: { REGISTRY_HOST: upstream.url } }
    external_service upstream { time: constant(200ms) }
    flow resolve { builds -> mirror -> upstream }`,
  'mirror.mjs': `import { createServer } from 'node:http';
    const { REGISTRY_HOST, PORT, HOST } = process.env;
    createServer(async (_, response) => {
      if (!REGISTRY_HOST) return response.end('{"name":"left-pad"}');
      const { name } = await (await fetch(REGISTRY_HOST)).json();
      response.writeHead(name ? 200 : 502).end();
    }).listen(PORT, HOST);`,
});

async function rehearsed(options: string, commands: Record<string, string>) {
  const runs = Object.entries(commands).flatMap(([id, file]) => ['--run', `${id}="${process.execPath}" ${file}`]);
  const outcome = await spandrel([...`rehearse ${options} --json`.split(' '), ...runs]);
  expect(outcome.out, outcome.err).not.toBe('');
  return { exit: outcome.exit, ...(outcome.json as Rehearsal) };
}

const SLOW = { timeout: 180_000 };
beforeAll(async () => {
  // Under root, PostgreSQL runs as another user, who must pass the temporary folder of the tests.
  if (process.getuid?.() === 0) chmodSync(tmpdir(), statSync(tmpdir()).mode | 0o011);
  await build();
}, 600_000);

describe('the application of the guide', SLOW, () => {
  if (!has({ what: 'PostgreSQL', isMet: thisComputer().installed.includes('postgres') })) return;

  test('does not pass with a redirect to its login', async () => {
    expect(await rehearsed('notes.arch --scenario db_restart', { web: 'notes.mjs' })).toMatchObject({
      exit: 2,
      elapsed: 0,
      failedProbe: { request: 'GET /notes', answer: { status: 302, location: '/login' } },
    });
  });

  test('crashes when its database restarts', { tags: 'release' }, async () => {
    const { exit, crashes } = await rehearsed('notes.arch --scenario down --requests notes.http', { web: 'notes.mjs' });
    expect(exit).toBe(2);
    expect(crashes[0].log).toMatch(/^error: .*terminat/i);
  });

  test('fails only during the outage after its fix, with the calls of the design', { tags: 'release' }, async () => {
    const { crashes, verdicts, differences, measured } = await rehearsed('notes.arch --scenario down --requests notes.http', {
      web: 'fixed.mjs',
    });
    expect([crashes, differences]).toEqual([[], []]);
    expect(verdicts[0].measured.value).toBeLessThan(0.9);
    expect(measured.timeline.series['flows.list.throughput'].slice(0, 3).some((answers) => answers > 0)).toBe(true);
  });

  test('gets the slowed time for both of its statements', { tags: 'release' }, async () => {
    const { unplayedFaults, verdicts } = await rehearsed('notes.arch --scenario slowed --requests notes.http', { web: 'fixed.mjs' });
    expect(unplayedFaults).toEqual([]);
    // A histogram has the values within 2%.
    expect(verdicts[0].measured.value).toBeGreaterThan(0.98 * 2 * 20 * 0.005);
  });
});

test('a command answers for a provider, in the time of the design', { tags: 'release' }, async () => {
  const { exit, measured } = await rehearsed('mirror.arch --duration 3s', { upstream: 'mirror.mjs', mirror: 'mirror.mjs' });
  expect([exit, measured.flows.resolve.errors.value]).toEqual([0, 0]);
  expect(measured.flows.resolve.p50.value).toBeGreaterThan(0.98 * 0.2);
});
