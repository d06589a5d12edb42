// A lint row with a misspelt or renamed name reports nothing, so each of its names and paths must exist.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import picomatch from 'picomatch';
import { expect, test } from 'vitest';
import { filesBelow } from '../../.config/scripts/fresh.mjs';
import { ENGINE_DECISIONS, OWNED_EXPORTS, OWNED_FIELDS, OWNED_LITERALS } from '../../.config/scripts/lint/owners.mjs';
import { exportedDeclarations } from '../../.config/scripts/lint/unique-exports.mjs';
import { root } from '../../.config/scripts/say.mjs';

const files = filesBelow(['src', 'language']).map((file) => path.relative(root, file).replaceAll(path.sep, '/'));
const exported = new Set(exportedDeclarations(['src', 'language']).map(({ name }) => name));

/** The globs that the braces of a glob stand for. */
function alternativesOf(glob: string): string[] {
  const [braces, list] = /\{([^{}]*)\}/.exec(glob) ?? [];
  return braces ? list.split(',').flatMap((each) => alternativesOf(glob.replace(braces, each))) : [glob];
}

test('each restricted name is exported', () => {
  const ofOwners = OWNED_EXPORTS.flatMap(({ names = [], from = '' }) => (from.includes('node:') ? [] : names));
  const lists = readFileSync(path.join(root, '.oxlintrc.json'), 'utf8').matchAll(/"importNames": (\[[^\]]*\])/g);
  const ofHosts = [...lists].flatMap(([, list]) => JSON.parse(list));
  expect(ofHosts.length).toBeGreaterThan(0);
  expect([...ofOwners, ...ofHosts].filter((name) => !exported.has(name))).toEqual([]);
});

test('each restricted module exists', () => {
  const modules = files.map((file) => file.replace(/\.ts$/, '.js'));
  const patterns = OWNED_EXPORTS.flatMap(({ from }) => (from === undefined || from.includes('node:') ? [] : from));
  expect(patterns.filter((from) => !modules.some((each) => new RegExp(from).test(each)))).toEqual([]);
});

test('each path of a row matches a file', () => {
  const rows = [...OWNED_EXPORTS, ...OWNED_FIELDS, ...OWNED_LITERALS, ...ENGINE_DECISIONS];
  const matchesFile = (isMatch) => files.some((file) => isMatch(file));
  const globs = new Set(rows.flatMap(({ within = [], except = [] }) => [...within, ...except]).flatMap(alternativesOf));
  expect([...globs].filter((glob) => !matchesFile(picomatch(glob)))).toEqual([]);
});
