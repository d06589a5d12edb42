import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { canBeCopied, renamed } from '../../features/checks/copies.js';
import { CASES } from '../../features/checks/cases.js';
import { sampled } from '../../support/sample.js';
import { workspace } from './run.js';

const SCHEMA = 'test/fixtures/sarif/sarif-2.1.0-rtm.5.json';

/** The violations of the SARIF schema in a log. Empty for a valid log. */
const wrongWith = ((): ((log: unknown) => readonly string[]) => {
  const { id: $id, ...schema } = JSON.parse(readFileSync(SCHEMA, 'utf8')) as Record<string, unknown>;
  const ajv = new Ajv({
    allErrors: true,
    // The schema omits the types of some keywords.
    strict: false,
    // One of its patterns contains an unescaped bracket.
    unicodeRegExp: false,
    formats: {
      uri: (text: string) => URL.canParse(text),
      'uri-reference': (text: string) => URL.canParse(text, 'file:///') && !/[\s\\]/.test(text),
      'date-time': (text: string) => !Number.isNaN(Date.parse(text)),
    },
  });
  // The schema is written in draft 4. Apart from the name of the schema itself, its keywords have the same meaning in draft 7.
  const validate = ajv.compile({ ...schema, $id: String($id), $schema: 'http://json-schema.org/draft-07/schema#' });
  return (log) => {
    validate(log);
    return (validate.errors ?? []).map(({ instancePath, message }) => `${instancePath} ${message ?? ''}`);
  };
})();

test('the schema accepts a valid log and rejects an invalid one', async () => {
  const { spandrel } = workspace({ 'main.arch': 'cache c\n' });
  const log = (await spandrel('check main.arch --format sarif')).json as { runs: { results: { locations: unknown }[] }[] };
  expect(wrongWith(log)).toEqual([]);
  const [run] = log.runs;
  expect(wrongWith({ ...log, runs: [{ ...run, results: [{ message: 'text' }] }] })).toContain('/runs/0/results/0/message must be object');
  const region = { startLine: 0 };
  const locations = [{ physicalLocation: { artifactLocation: { uri: 'a b' }, region } }];
  const wrong = wrongWith({ ...log, runs: [{ ...run, results: [{ ...run?.results[0], locations }] }] });
  expect(wrong).toEqual([
    '/runs/0/results/0/locations/0/physicalLocation/artifactLocation/uri must match format "uri-reference"',
    '/runs/0/results/0/locations/0/physicalLocation/region/startLine must be >= 1',
  ]);
});

test('the findings of the rules give a valid log, with fixes, suppressions and a baseline', async () => {
  const designs = CASES.map(([, , wrong]) => wrong);
  const copyable = sampled('SARIF of one file', [...new Set(designs.filter(canBeCopied))], 30);
  const texts = await Promise.all(copyable.map((text, index) => renamed(text, `_${index}`)));
  // One file with all cases takes minutes to check.
  const groups = Map.groupBy(texts, (_, index) => `all-${Math.floor(index / 30)}.arch`);
  // Cases that cannot share a file with others get their own.
  const others = sampled('SARIF of many files', [...new Set(designs.filter((text) => !canBeCopied(text)))], 5);
  const files = Object.fromEntries(others.map((wrong, index) => [`ordner/ü#${index}%.arch`, wrong]));
  const { spandrel } = workspace({
    ...files,
    ...Object.fromEntries([...groups].map(([name, group]) => [name, group.join('\n')])),
    'ignored.arch': '// arch-ignore cache/no-ttl: it "never" changes\ncache c\n// arch-ignore cache/no-ttl: nothing\ncache d { ttl: 5m }\n',
    'broken.arch': 'cache c { ttl: 250mz }\n',
    'empty.arch': '',
  });
  await spandrel('check ignored.arch --baseline b.json --update-baseline');
  const withBaseline = `${[...groups.keys()].join(' ')} ignored.arch --baseline b.json`;
  const asked = ['ignored.arch', 'broken.arch', 'empty.arch', withBaseline, Object.keys(files).join(' ')];
  for (const what of asked) {
    const { json } = await spandrel(`check ${what} --format sarif`);
    expect(wrongWith(json), what).toEqual([]);
  }
});
