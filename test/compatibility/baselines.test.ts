import { describe, expect, test } from 'vitest';
import { CURRENT_RULES } from '../../src/hosts/cli/baseline-rules.js';
import { repository } from '../features/review/repository.js';
import { workspace } from '../hosts/cli/run.js';
import { storedFiles } from './stored.js';

const GATE = 'check main.arch --baseline known.json --max-warnings 0';
const SOUND = 'users u { rate: 5/s }\napp_server a { time: 10ms  replicas: 2 }\nu -> a\n';
const TIGHT = SOUND.replace('5/s', '120/s');
const OVERLOADED = SOUND.replace('5/s', '500/s');

const without = (...codes: string[]) =>
  JSON.stringify({ version: 1, findings: [], rules: CURRENT_RULES.filter((each) => !codes.includes(each)) });

test('a baseline without a list of rules counts all rules, until it is updated', async () => {
  const files = storedFiles('baseline', '0.2');
  const { spandrel } = workspace({ 'main.arch': files['busy_api.arch'], 'known.json': files['known.json'].replaceAll('busy_api', 'main') });
  expect(await spandrel(`${GATE} --quiet`)).toMatchObject({ exit: 1, out: expect.stringContaining('reliability/no-reserve') });
  await spandrel(`${GATE} --update-baseline`);
  expect(await spandrel(`${GATE} --quiet`)).toMatchObject({ exit: 0, out: '', err: '' });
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
    expect([await exitWith(without('escape')), await exitWith(without())]).toEqual([0, 1]);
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
