// docs/internals/releasing.md gives the reasons for these rules.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { EXPORT_TARGETS, exportArchitecture } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';

const ROOT = path.resolve(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');
const OURS = `(?:spandrel|${JSON.parse(read('package.json')).config.publishedName})(?![\\w-]|\\.\\w)`;
const INSTALL = String.raw`\b(?:npm|pnpm|yarn|bun|pip3?|brew)(?: global| -g)? (?:i|install|add|update|link)(?: [^\s\x60#&;|]+)*? `;

const FETCHING = [
  String.raw`\bnpx +(?!--no-install (?!-|${OURS}))\S+`,
  // A program or an MCP setting has the command apart from its arguments.
  String.raw`["']npx(?:\.cmd)?["']|command: npx$`,
  String.raw`\b(?:npm (?:exec|x|create)|(?:pnpm|yarn) dlx|pnpx|bunx|uvx|pipx run) \S+`,
  String.raw`${INSTALL}["']?(?:\S+@npm:)?${OURS}`,
  // npm reads `folder/file.tgz` as a repository on GitHub.
  String.raw`${INSTALL}[\w-]+/\S+\.tgz`,
  String.raw`"${OURS}": "(?:[\d^~*>]|latest|npm:)`,
  String.raw`(?:unpkg\.com|esm\.sh|jsdelivr\.net/npm)/${OURS}`,
  String.raw`uses: (?:[\w-]+/spandrel@|\S+@(?:main|master)\b)`,
].map((pattern) => new RegExp(pattern, 'gm'));

const fetches = (text: string): string[] => FETCHING.flatMap((pattern) => text.match(pattern) ?? []);

/** This file has examples, and the others are binary. */
const EXEMPT = /^test\/package\/fetching\.test\.ts|\.(?:png|br)$/;

test.each([
  'npx spandrel ci',
  'npx tsc',
  'npx --no cdk deploy --all',
  'npx --no-install spandrel ci',
  '{ "command": "npx", "args": ["spandrel", "mcp"] }',
  'npm exec spandrel',
  'Run npm install spandrel.',
  'npm i -g tsx spandrel@latest',
  'npm install vendor/spandrel.tgz',
  '"spandrel": "^0.2.0"',
  'https://esm.sh/spandrel',
  'uses: OWNER/spandrel@v1',
])('%s is found', (command) => {
  expect(fetches(command)).not.toEqual([]);
});

test("no tracked file has a command that can fetch a stranger's package", () => {
  const tracked = execFileSync('git', ['ls-files', '-z'], { cwd: ROOT, encoding: 'utf8' }).split('\0');
  const files = tracked.filter((file) => file !== '' && !EXEMPT.test(file) && existsSync(path.join(ROOT, file)));
  expect(files).toContain('README.md');
  expect(files.flatMap((file) => fetches(read(file)).map((command) => `${file}: ${command}`))).toEqual([]);
});

test.each(EXPORT_TARGETS)('the export to %s has no such command', async (target) => {
  const { files, notes } = exportArchitecture(await design(read('examples/shop.arch')), target);
  expect([...files.map(({ text }) => text), ...notes].flatMap(fetches)).toEqual([]);
});
