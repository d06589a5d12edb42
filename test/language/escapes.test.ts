import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { quoteText } from '../../src/model/index.js';
import { workspace } from '../hosts/cli/run.js';
import { architecture, messages, problems, repaired } from './reading.js';

const { raw } = String;
const PATTERN = raw`^\d+\.\w$`;
const DESIGN = raw`users people { rate: 5/s }
app_server api { image: "shop/api:1"  env: { ID_PATTERN: "${PATTERN}", FOLDER: "C:\temp\new" } }
people -> api
`;
const titled = (typed: string) => `architecture a "${typed}"`;
const valueOf = async (text: string) => (await architecture(text)).title;

test.each([
  [PATTERN, PATTERN],
  [raw`C:\Users\me`, raw`C:\Users\me`],
  [raw`C:\\temp\\new`, raw`C:\temp\new`],
  [raw`\\d+\\.`, raw`\d+\.`],
  [raw`\"\d\"`, raw`"\d"`],
  [raw`Usage:\none\ttwo\r\nthree`, 'Usage:\none\ttwo\r\nthree'],
])('"%s" has no finding', async (typed, value) => {
  expect([await valueOf(titled(typed)), await problems(titled(typed))]).toEqual([value, []]);
});

test.each([
  [raw`C:\temp\new`, 'C:\temp\new'],
  [raw`--out=.\target`, '--out=.\target'],
  [raw`\\nas\temp`, '\\nas\temp'],
  [raw`CORP\robert`, 'CORP\robert'],
  [raw`\bid\b`, '\bid\b'],
  [raw`\w+\\\w+`, raw`\w+\\w+`],
  [raw`s/\/\'/\0\f\v/`, "s//'/\0\f\v/"],
])('"%s" keeps its escapes, and its fix gives the typed text', async (typed, value) => {
  expect([await valueOf(titled(typed)), await problems(titled(typed))]).toEqual([value, [`escape at "${typed}"`]]);
  const fixed = (await repaired(titled(typed)))!;
  expect([await valueOf(fixed), await problems(fixed)]).toEqual([typed, []]);
});

test('the warning names the escapes, skips comments, and can be suppressed', async () => {
  expect(await messages(DESIGN)).toEqual(['In this text, `\\t` is a tab and `\\n` is a line break; write `\\\\` for each backslash']);
  expect(await problems(`// "C:\\temp"\n// arch-ignore escape: intended\n${titled(raw`\b`)}`)).toEqual([]);
});

test('a written text and a value of --set are read back unchanged', async () => {
  const text = `${String.fromCharCode(...Array(256).keys())}\\n\\d\\\u2028\\`;
  expect(await valueOf(`architecture a ${quoteText(text)}`)).toBe(text);
  const { components } = await architecture('let x = ""  app_server a { command: [x] }', {}, { set: [{ name: 'x', text }] });
  expect(components[0]?.properties.command).toEqual([text]);
});

test.each(['format', 'check --fix-all'])('%s changes no text', async (command) => {
  const { spandrel, cwd } = workspace({ 'a.arch': DESIGN.replace('{ image', '{image') });
  await spandrel(`${command} a.arch`);
  expect(readFileSync(path.join(cwd, 'a.arch'), 'utf8').match(/".*?"/g)).toEqual(DESIGN.match(/".*?"/g));
});

test('import keeps the backslashes of a name', async () => {
  const { spandrel, cwd } = workspace({ 'a.mmd': 'flowchart LR\n  users --> api["api C:\\temp\\data"]\n' });
  await spandrel('import a.mmd -o a.arch');
  const { components } = await architecture(readFileSync(path.join(cwd, 'a.arch'), 'utf8'));
  expect(components.map(({ title }) => title)).toContain(raw`api C:\temp\data`);
});

test.each([
  ['terraform', raw`"^\\d+\\.\\w$"`],
  ['cdk', raw`'^\\d+\\.\\w$'`],
  ['kubernetes', `ID_PATTERN: ${PATTERN}\n`],
  ['compose', `ID_PATTERN: ${PATTERN}$\n`],
])('a pattern arrives in %s', async (target, written) => {
  const { spandrel, cwd } = workspace({ 'a.arch': DESIGN });
  await spandrel(`export ${target} a.arch -o out`);
  const files = readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter((name) => /\.(?:tf|ts|ya?ml)$/.test(name));
  expect(files.flatMap((name) => readFileSync(path.join(cwd, name), 'utf8').match(/ID_PATTERN.*\n.*/g) ?? []).join()).toContain(written);
});
