import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { build, CLI } from '../../../support/built.js';

const DESIGN = `users people { rate: 30/s }
app_server api { time: 1ms }
external_service cards { time: 1ms  availability: 0% }
flow pay { people -> api -> cards }
`;

const SERVER = `require('node:http').createServer(async (_, response) => {
  for (let attempt = 0; attempt < 2; attempt++) await fetch(process.env.CARDS_URL).then((answer) => answer.text());
  response.end();
}).listen(process.env.PORT, process.env.HOST);
`;

it('fails --strict for a service with a retry that the design lacks', { timeout: 180_000 }, async () => {
  await build();
  const cwd = mkdtempSync(path.join(tmpdir(), 'spandrel-own-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(path.join(cwd, 'a.arch'), DESIGN);
  writeFileSync(path.join(cwd, 'server.cjs'), SERVER);
  const args = [...'rehearse a.arch --duration 2s --shrink 1 --json --strict --run'.split(' '), `api="${process.execPath}" server.cjs`];
  const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, ...args], { cwd, encoding: 'utf8', timeout: 120_000 });
  expect(stderr).toContain('1 difference between the code and the design');
  expect(JSON.parse(stdout).differences).toEqual([{ component: 'api', callee: 'cards', type: 'attempts', seen: 2, written: 1 }]);
  expect(status).toBe(2);
});
