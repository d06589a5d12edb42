import { describe, expect, test } from 'vitest';
import { CURRENT_RULES, inferRules } from '../../src/hosts/cli/baseline-rules.js';
import { repository } from '../features/review/repository.js';
import { workspace } from '../hosts/cli/run.js';
import { storedFiles } from './stored.js';

const GATE = 'check main.arch --baseline known.json --max-warnings 0';
const SOUND = 'users u { rate: 5/s }\napp_server a { time: 10ms  replicas: 2 }\nu -> a\n';
const TIGHT = SOUND.replace('5/s', '120/s');
const OVERLOADED = SOUND.replace('5/s', '500/s');

const without = (...codes: string[]) =>
  JSON.stringify({ version: 1, findings: [], rules: CURRENT_RULES.filter((each) => !codes.includes(each)) });
const unlisted = (...findings: object[]) => JSON.stringify({ version: 1, findings });

describe('a baseline without a list of rules', () => {
  test('passes a design of 0.2, and shows a later rule with the step that adopts it', async () => {
    const code = 'reliability/no-reserve';
    const files = storedFiles('baseline', '0.2');
    const { spandrel } = workspace({
      'main.arch': files['busy_api.arch'],
      'known.json': files['known.json'].replaceAll('busy_api', 'main'),
    });
    const { exit, out, err } = await spandrel(`${GATE} --quiet`);
    expect([exit, out]).toEqual([0, expect.stringContaining(code)]);
    expect(err).toMatch(new RegExp(`0.2.0 are assumed.*${code}.*--update-baseline`));
    await spandrel(`${GATE} --update-baseline`);
    expect(await spandrel(`${GATE} --quiet`)).toMatchObject({ exit: 0, out: '', err: '' });
  });

  // The numbers are those of `spandrel rules` in each release.
  test.each([
    ['0.1', '0.1', 179],
    ['0.1-e3e60a75', '0.2', 248],
    ['0.2', '0.2', 248],
    ['0.2-2922a3a5', '0.2-2922a3a5', 276],
  ])('of %s has the rules of %s', (writer, _, count) => {
    const { known } = inferRules(JSON.parse(storedFiles('baseline', writer)['known.json']).findings);
    expect(new Set(known.filter((code) => code.includes('/') && CURRENT_RULES.includes(code))).size).toBe(count);
  });

  test('counts the rules of 0.2 when it is empty', async () => {
    const { spandrel } = workspace({ 'main.arch': `${SOUND}expect utilisation(a) < 1%`, 'known.json': unlisted() });
    expect(await spandrel(GATE)).toMatchObject({ exit: 1, out: expect.stringMatching(/warning.*expectation\/fails/) });
  });

  test.each([
    ['an entry of such a rule', { 'known.json': unlisted({ file: 'b.arch', code: 'load/batch', component: 'b', message: '', count: 1 }) }],
    ['an error', { 'known.json': unlisted(), '.archrc.json': '{ "checks": { "severity": { "reliability/no-reserve": "error" } } }' }],
  ])('counts a rule of 2922a3a5 with %s', async (_, files) => {
    const { exit, json } = await workspace({ 'main.arch': SOUND.replace('5/s', '120/s'), ...files }).spandrel(`${GATE} --format json`);
    expect([exit, json]).toMatchObject([1, { findings: [{ code: 'reliability/no-reserve' }], baseline: { newRules: [] } }]);
  });
});

describe('a rule that a baseline does not list', () => {
  test.each([
    ['json', /"severity": "info".*"newRules": \[\s*"reliability\/no-reserve"/s],
    ['github', /^::warning title=Spandrel::.*--update-baseline`\n::notice title=reliability\/no-reserve/],
    ['sarif', /"ruleId": "reliability\/no-reserve",[^}]*"level": "note"/],
  ])('has its warning as a note in the format %s', async (format, output) => {
    const { spandrel } = workspace({ 'main.arch': TIGHT, 'known.json': without('reliability/no-reserve') });
    expect(await spandrel(`${GATE} --format ${format}`)).toMatchObject({ exit: 0, out: expect.stringMatching(output) });
  });

  test('keeps its error', async () => {
    const { exit, json } = await workspace({ 'main.arch': OVERLOADED, 'known.json': without('load/overload') }).spandrel(
      `${GATE} --format json`,
    );
    expect([exit, json]).toMatchObject([1, { findings: [{ code: 'load/overload', severity: 'error' }], baseline: { newRules: [] } }]);
  });

  test('can be a warning of the language', async () => {
    const exitWith = async (baseline: string) =>
      (await workspace({ 'main.arch': `architecture x "C:\\temp"\n${SOUND}`, 'known.json': baseline }).spandrel(GATE)).exit;
    expect([await exitWith(unlisted()), await exitWith(without())]).toEqual([0, 1]);
  });

  test('rejects a change in `ci` for an error, and not for a warning', async () => {
    const baselines = { 'old.json': without('load/overload', 'reliability/no-reserve'), 'new.json': without() };
    const { spandrel, write } = repository({ 'main.arch': SOUND, ...baselines });
    const ci = (baseline: string) => spandrel(`ci --base HEAD --no-simulate --fail-on breaking,warning --baseline ${baseline}`);
    write('main.arch', TIGHT);
    expect([(await ci('old.json')).exit, (await ci('new.json')).exit]).toEqual([0, 2]);
    write('main.arch', OVERLOADED);
    const { exit, err } = await ci('old.json');
    expect([exit, err]).toEqual([1, expect.stringContaining('rejected by --fail-on breaking,warning')]);
  });
});
