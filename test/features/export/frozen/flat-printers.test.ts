/** The flat printers get corrections only. The test reads their source, so it also finds an argument that no design of the tests prints. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CORRECTIONS } from './corrections.js';

const FOLDER = 'src/features/export/targets/terraform';
/** The modules and their calls, the syntax, and the variables and tests of the root. */
const NOT_FROZEN = /^(?:generated|roles)\/|^(?:hcl|print|index|folder-export|root|input|[\w-]+-inputs|test-file)\.ts$/;

/** Each line has a printer, and the names in its source in version 0.3.0. */
const RELEASED = new Map(
  readFileSync(new URL('released.txt', import.meta.url), 'utf8')
    .split(/\r?\n/)
    .map((line) => [line.split(' ')[0], line.split(' ').slice(1)]),
);

const sourceOf = (printer: string): string => readFileSync(`${FOLDER}/${printer}`, 'utf8');

/** The resource types, blocks and arguments that a source has more often than the release and the corrections allow. */
function additionsIn(printer: string, source: string): string[] {
  const allowed = [...(RELEASED.get(printer) ?? []), ...CORRECTIONS.flatMap(({ adds }) => adds[printer] ?? [])];
  const added: string[] = [];
  for (const [, type, name = type!] of source.matchAll(/'(aws_\w+)'|(?:\[|\bnested\()\s*'([a-z]\w*)',/g)) {
    if (allowed.includes(name)) allowed.splice(allowed.indexOf(name), 1);
    else added.push(name);
  }
  return added;
}

test('the flat printers have no new resource type, block or argument', () => {
  const additions = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.ts') && !NOT_FROZEN.test(path))
    .map((printer) => [printer, additionsIn(printer, sourceOf(printer))] as const)
    .filter(([, names]) => names.length > 0);
  const adds = Object.fromEntries(additions);
  expect(
    adds,
    'The flat printers are frozen. Put a new setting into its module, and pass it from the plan in its role (docs/internals/recipes.md). ' +
      `If flat folders are wrong without it, add this to test/features/export/frozen/corrections.ts: { fault: '…', adds: ${JSON.stringify(adds)} }`,
  ).toEqual({});
});

test('an addition is found, also one with a name that the printer has for another resource', () => {
  const addition = "scope.resource('data.tf', 'aws_db_proxy', key, [['engine', plan.engine], nested('auth', [])]);";
  expect(additionsIn('database.ts', sourceOf('database.ts') + addition)).toEqual(['aws_db_proxy', 'engine', 'auth']);
});
