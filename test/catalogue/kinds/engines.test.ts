import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { EXPORT_TARGETS, exportArchitecture } from '../../../src/features/export/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { design, solved, value } from './design.js';
import { folderOf } from './folders.js';

const { kinds } = await standardCatalogue(LIBRARY);
const declared = kinds.flatMap(({ name: kind, properties }) =>
  properties.filter(({ name }) => name === 'engine').map(({ type, default: usual }) => ({ kind, usual, engines: type.split(' | ') })),
);

test.each(declared)('each engine of $kind has a file', ({ kind, engines }) => {
  expect(readdirSync(`${folderOf(kind)}/engines`).sort()).toEqual([...engines, 'index'].map((name) => `${name}.ts`).sort());
});

test.each(declared)('an engine that a design adds to $kind has the record of the default', async ({ kind, usual }) => {
  const withEngine = (engine: string): string => `
    kind own extends ${kind} { property engine: other | ${usual} = ${engine} }
    region here "us-east-1" {}
    own x { in: here }
    ${kind === 'load_balancer' ? 'app_server behind { in: here }  x -> behind' : ''}`;
  expect(value(await solved(withEngine('other')), 'whole.cost')).toBe(value(await solved(withEngine(usual!)), 'whole.cost'));
  const [other, expected] = [await design(withEngine('other')), await design(withEngine(usual!))];
  const { files } = exportArchitecture(other, 'compose');
  expect(files.some(({ text }) => text.includes('image:'))).toBe(true);
  expect(files).toEqual(exportArchitecture(expected, 'compose').files);
  for (const target of EXPORT_TARGETS) expect(() => exportArchitecture(other, target), target).not.toThrow();
});

const NAME = `'(?:${declared.flatMap(({ engines }) => engines).join('|')})'`;

/** Code that decides by the name of an engine. The engine of a `plan` is a value of AWS. */
const COMPARISON = new RegExp(
  [
    String.raw`(?<!plan\.)\bengine\b(?:'\))?(?:\?\.value)? [!=]== ${NAME}`,
    String.raw`${NAME} [!=]== \S*\bengine\b`,
    String.raw`(?:switch |\.includes|\.has)\([\w.?]*(?<!plan\.)\bengine\)`,
    String.raw`\w\[[\w.?]+(?<!plan)\.engine\]`,
  ].join('|'),
);

/** Files that may name engines. */
const EXEMPT = [
  /^src\/catalogue\/kinds\/.*\/engines\//,
  // In these, `engine` is the field of an RDS instance or of an ElastiCache cluster in the plan.
  /^src\/catalogue\/aws-resources\/(?:database-cluster|price-rules)\.ts$/,
  /^src\/features\/export\/(?:terraform\/|cdk\/|edits\/|engine-version\.ts$)/,
  // Here it is the argument of a resource in Terraform or CloudFormation.
  /^src\/features\/import\/aws\/properties\.ts$/,
];

test.each([
  ["if (view.engine === 'sqs') return;", true],
  ["property(component, 'engine') !== 'dynamodb'", true],
  ["'redis' === cache.engine", true],
  ['switch (view.engine) {', true],
  ["['sqs', 'kinesis'].includes(engine)", true],
  ['PATIENCE[leader.engine]', true],
  ["built.plan.engine === 'memcached'", false],
  ["results.engine === 'solver'", false],
  ['source.engine !== database.engine', false],
])('`%s` decides by the name of an engine: %s', (line, expected) => {
  expect(COMPARISON.test(line)).toBe(expected);
});

test('no code outside the records decides by the name of an engine', () => {
  const files = ['src', 'language']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
    )
    .filter((file) => /\.tsx?$/.test(file) && !file.includes('/generated/') && !EXEMPT.some((exempt) => exempt.test(file)));
  const found = files.flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .flatMap((line, index) =>
        line.includes('engine') && COMPARISON.test(line)
          ? [`${file}:${index + 1}: add the fact to the records in engines/, and read it with \`engineOf\``]
          : [],
      ),
  );
  expect(found).toEqual([]);
});
