import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { verdictKey } from '../../../src/analysis/judge/verdict/verdict-key.js';
import { EXPORT_TARGETS } from '../../../src/features/export/output/target-names.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { architecture } from '../../language/reading.js';
import { undocumentedFields } from './json-page.js';
import { workspace } from './run.js';

/** A design with tags or without. All other text has the same position in both. */
function design(hasTags: boolean): string {
  const only = (text: string): string => (hasTags ? text : ' '.repeat(text.length));
  const tags = only('tagged: [planned, pci]');
  return `${only('tag planned "Planned" { color: orange }')}
${only('tag pci')}
kind service extends app_server { time: 5ms  ${tags} }
users buyers { rate: 5/s  ${tags} }
region home "eu-west-1" {
  ${tags}
  system shop {
    ${tags}
    load_balancer entry { ${tags} }
    service api { replicas: 2  tags: { team: "shop" } }
    sql_database orders { ${tags} }
    message_queue jobs { ${tags} }
    worker mailer { ${tags} }
  }
}
flow buy {
  ${tags}
  buyers -> entry -> api -> orders: write { timeout: 1s${only(', tagged: [pci]')} }
  api ~> jobs ~> mailer ${only('{ tagged: [pci] }')}
}
expect p99(buy) < 1s
${only('view today { exclude: tag(planned) }')}
`;
}

const folders = (): ReturnType<typeof workspace>[] => [false, true].map((hasTags) => workspace({ 'main.arch': design(hasTags) }));

/** The tags move the ends of the statements. */
const withoutColumns = (json: string): string => json.replace(/"(?:character|endColumn)": \d+/g, '');

test.each(['solve', 'check'])('tags change nothing in the answer of %s', async (verb) => {
  const outputs: string[] = [];
  for (const { spandrel, cwd } of folders()) outputs.push((await spandrel(`${verb} main.arch --format json`)).out.replaceAll(cwd, ''));
  expect(outputs[0]).toContain('entry');
  expect(withoutColumns(outputs[1] ?? '')).toBe(withoutColumns(outputs[0] ?? ''));
});

test.each(EXPORT_TARGETS)('tags change no byte of the export to %s', async (target) => {
  const exports: Record<string, string>[] = [];
  for (const { spandrel, cwd } of folders()) {
    await spandrel(`export ${target} main.arch -o out`);
    const files = readdirSync(path.join(cwd, 'out'), { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
    const paths = files.map(({ parentPath, name }) => path.join(parentPath, name));
    exports.push(Object.fromEntries(paths.map((file) => [path.relative(cwd, file), readFileSync(file, 'utf8')])));
  }
  expect(Object.keys(exports[0] ?? {}).length).toBeGreaterThan(0);
  expect(exports[1]).toEqual(exports[0]);
});

test('an edit of tags keeps the stored verdicts', async () => {
  const keyOf = async (tags: string): Promise<string> =>
    verdictKey(
      await architecture(`tag a\nusers u { rate: 1/s }\ncache c { ${tags} }\nflow f {\n${tags}\nu -> c ${tags && `{ ${tags} }`} }`),
      null,
    );
  expect(await keyOf('tagged: [a]')).toBe(await keyOf(''));
});

test('the JSON of a report has each tag with its elements', { tags: 'release' }, async () => {
  const text =
    'tag a "A" { color: red }\nusers u { rate: 1/s }\ncache c { tagged: [a] }\nbox b { tagged: [a] }\nu -> c { tagged: [a] }\nb ..> c { tagged: [a] }';
  const { spandrel } = workspace({ 'main.arch': text }, 200_000);
  const { json } = await withoutThreads(() => spandrel('report main.arch --format json --no-search'));
  const elements = [
    { subject: 'component', name: 'c' },
    { subject: 'box', name: 'b' },
    { subject: 'call', name: 'u -> c' },
    { subject: 'relation', name: 'b ..> c' },
  ];
  expect(json).toMatchObject({ documentation: { tags: [{ name: 'a', title: 'A', color: 'red', elements }] } });
  expect(undocumentedFields('report', json)).toEqual([]);
});
