// Calls every tool of the MCP server with the official inspector. It installs the inspector into .vscode-test/ at its first run.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { ensureBuilt } from '../../.config/scripts/fresh.mjs';
import { main, root, run, Stop } from '../../.config/scripts/say.mjs';
import { PROJECT } from '../compatibility/project.mjs';
import { writeFiles } from '../compatibility/stored.ts';
import { sized } from './size.mjs';

const VERSION = '2.12.0';
const folder = path.join(root, '.vscode-test', `inspector-${VERSION}`);
const installed = path.join(folder, 'node_modules/@modelcontextprotocol/inspector');
const FILE = 'examples/first.arch';
const MEASURED = 'out/bench/measured';
fs.rmSync(path.join(root, MEASURED), { recursive: true, force: true });
writeFiles(path.join(root, MEASURED), { 'measured.arch': PROJECT['measured.arch'], 'access.log': PROJECT['access.log'] });

/** The arguments of each tool, and a text that its answer must contain. */
const CALLS = {
  check: [{ file: FILE }, 'lb/no-health-check'],
  what_if: [{ file: FILE, load: 2 }, 'breaking'],
  simulate: [{ file: FILE, duration: '30s' }, 'holds'],
  explain: [{ file: FILE }, 'web'],
  calibrate: [{ file: `${MEASURED}/measured.arch`, from: [`${MEASURED}/access.log`] }, 'comparisons'],
  compare: [{ before: { file: FILE }, after: { file: 'examples/failover.arch' } }, 'cost()'],
  export: [{ file: FILE, target: 'terraform' }, 'main.tf'],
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

/** Sends each request with the inspector. An answer is JSON text. */
async function startInspector() {
  await install();
  const [program] = Object.values(JSON.parse(fs.readFileSync(path.join(installed, 'package.json'), 'utf8')).bin);
  // The inspector stores settings in the home folder.
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'spandrel-inspector-'));
  const inspect = (...args) =>
    execFileSync(process.execPath, [path.join(installed, program), '--cli', process.execPath, 'dist/cli.js', 'mcp', '--method', ...args], {
      cwd: root,
      encoding: 'utf8',
      env: { ...process.env, HOME: home, USERPROFILE: home },
    });
  const toArguments = ([key, value]) => ['--tool-arg', `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`];
  return {
    list: () => inspect('tools/list'),
    call: (name, input) => inspect('tools/call', '--tool-name', name, ...Object.entries(input).flatMap(toArguments)),
    read: (uri) => inspect('resources/read', '--uri', uri),
    close: () => fs.rmSync(home, { recursive: true, force: true }),
  };
}

/** Sends the same requests with the client of the SDK, which needs no installation. */
async function startClient() {
  const client = new Client({ name: 'bench', version: '1.0.0' });
  await client.connect(new StdioClientTransport({ command: process.execPath, args: ['dist/cli.js', 'mcp'], cwd: root, env: process.env }));
  return {
    list: async () => JSON.stringify(await client.listTools()),
    call: async (name, input) => JSON.stringify(await client.callTool({ name, arguments: input })),
    read: async (uri) => JSON.stringify(await client.readResource({ uri })),
    close: () => client.close(),
  };
}

function verify(name, answer, text) {
  if (JSON.parse(answer).isError === true || !answer.includes(text)) throw new Stop(`${name} did not answer with ${text}:\n${answer}`);
  console.log(`✓ ${name}`);
}

await main(async () => {
  await ensureBuilt();
  const client = await sized(startInspector, startClient)();
  try {
    for (const { name } of JSON.parse(await client.list()).tools) {
      if (!(name in CALLS)) throw new Stop(`This script has no call of the tool ${name}.`);
      const [input, text] = CALLS[name];
      verify(name, await client.call(name, input), text);
    }
    verify('spandrel://guide', await client.read('spandrel://guide'), 'Common mistakes');
  } finally {
    await client.close();
  }
});
