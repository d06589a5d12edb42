// Calls every tool of the MCP server with the official inspector. It installs the inspector into .vscode-test/ at its first run.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ensureBuilt } from '../../.config/fresh.mjs';
import { ensureHost, hostNode } from '../../.config/host/install.mjs';
import { main, root, run, Stop } from '../../.config/say.mjs';

const VERSION = '2.12.0';
const folder = path.join(root, '.vscode-test', `inspector-${VERSION}`);
const installed = path.join(folder, 'node_modules/@modelcontextprotocol/inspector');
const FILE = 'examples/first.arch';

/** The arguments of each tool, and a text that its answer must contain. */
const CALLS = {
  check: [{ file: FILE }, 'lb/no-health-check'],
  what_if: [{ file: FILE, load: 2 }, 'breaking'],
  simulate: [{ file: FILE, duration: '30s' }, 'holds'],
  compare: [{ before: { file: FILE }, after: { file: 'examples/failover.arch' } }, 'cost()'],
  export: [{ file: FILE, target: 'terraform' }, 'compute.tf'],
  describe: [{ topic: 'cache' }, 'hit_ratio'],
};

async function install() {
  if (fs.existsSync(path.join(folder, 'installed'))) return;
  fs.mkdirSync(folder, { recursive: true });
  const { code, output } = await run('npm', [
    'install',
    '--prefix',
    folder,
    '--ignore-scripts',
    `@modelcontextprotocol/inspector@${VERSION}`,
  ]);
  if (code !== 0) throw new Stop(`npm could not install the inspector:\n${output}`);
  fs.writeFileSync(path.join(folder, 'installed'), '');
}

await main(async () => {
  await ensureBuilt();
  await install();
  // The inspector needs Node 22.19. The VS Code of the tests brings a later one.
  await ensureHost();
  const [program] = Object.values(JSON.parse(fs.readFileSync(path.join(installed, 'package.json'), 'utf8')).bin);
  // The inspector stores settings in the home folder.
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'spandrel-inspector-'));
  const inspect = (...args) =>
    execFileSync(hostNode(), [path.join(installed, program), '--cli', process.execPath, 'dist/cli.js', 'mcp', '--method', ...args], {
      cwd: root,
      encoding: 'utf8',
      env: { ...process.env, HOME: home, USERPROFILE: home },
    });
  const verify = (name, answer, text) => {
    if (JSON.parse(answer).isError === true || !answer.includes(text)) throw new Stop(`${name} did not answer with ${text}:\n${answer}`);
    console.log(`✓ ${name}`);
  };
  try {
    for (const { name } of JSON.parse(inspect('tools/list')).tools) {
      if (!(name in CALLS)) throw new Stop(`This script has no call of the tool ${name}.`);
      const [input, text] = CALLS[name];
      const args = Object.entries(input).flatMap(([key, value]) => [
        '--tool-arg',
        `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
      ]);
      verify(name, inspect('tools/call', '--tool-name', name, ...args), text);
    }
    verify('spandrel://guide', inspect('resources/read', '--uri', 'spandrel://guide'), 'Common mistakes');
  } finally {
    fs.rmSync(home, { recursive: true, force: true });
  }
});
