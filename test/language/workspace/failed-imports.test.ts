import { describe, expect, test } from 'vitest';
import { read } from '../reading.js';

// Alone, these lines have three errors with a fix. An imported file can make all of them right.
const USES = `service shop
sql_database order_db
users buyers { rate: peak_rat }
let peak_rate = 5/s
flow buy { buyers -> shop -> orders_db: write }
`;

const findingsOf = async (text, files = {}) =>
  (await read(text, files)).findings.map(({ code, source, fixes }) => [code, source.start.line, fixes.length]);

describe('a text with a failed import', () => {
  test('has fixes of names without that import', async () => {
    expect((await findingsOf(USES)).filter(([, , fixes]) => fixes !== 0)).toHaveLength(3);
  });

  test.each([
    ['a missing file', 'import "./platform.arch"', 'missing-import'],
    ['a missing folder', 'import "./platform"', 'missing-import'],
    ['an absolute path', 'import "c:/platform.arch"', 'import-path'],
    ['a path without quotes', 'import platform', 'syntax'],
    ['the keyword of another language', 'include "./platform.arch"', 'syntax'],
  ])('has only that error: %s', async (_, line, code) => {
    const findings = await findingsOf(`${line}\n${USES}`);
    expect(findings.map((each) => each.slice(0, 2))).toEqual([[code, 0]]);
  });

  test('has only that error when the import of an import fails', async () => {
    const findings = await findingsOf(`import "./team.arch"\n${USES}`, { 'team.arch': 'import "./platform.arch"' });
    expect(findings).toEqual([['missing-import', 0, 0]]);
  });

  test('keeps its syntax errors, without fixes', async () => {
    const wrong = 'cache pages { ttl = 5m }';
    expect(await findingsOf(`\n${wrong}`)).toEqual([['syntax', 1, 1]]);
    expect(await findingsOf(`import "./platform.arch"\n${wrong}`)).toEqual([
      ['missing-import', 0, 0],
      ['syntax', 1, 0],
    ]);
  });
});
