/** The local modules of the flat layout. */
import { describe, expect, test } from 'vitest';
import { exportArchitecture, type Exported } from '../../../../../src/features/export/index.js';
import { block, nested, ref, type Body } from '../../../../../src/features/export/targets/terraform/syntax/hcl.js';
import { LocalModule } from '../../../../../src/features/export/targets/terraform/modules/local-module.js';
import { printFile } from '../../../../../src/features/export/targets/terraform/syntax/print.js';
import { importFiles } from '../../../import/imported.js';
import { design, FLAT, FLAT_LAYOUT } from '../../design.js';
import { manifestOf, VARIED } from './layout.js';

const textOf = ({ files }: Pick<Exported, 'files'>, name: string): string =>
  (files.find(({ path }) => path === name)?.text ?? '').replace(/\s+/g, ' ');

/** Exports designs with these services into one folder. Returns the addresses of the task definitions, and their moves. */
async function after(steps: readonly string[], first: string | null = null): Promise<{ addresses: string[]; moves: string[] }> {
  let last: Exported | undefined;
  for (const names of steps) {
    const text = names.split(' ').map((name, index) => `app_server ${name} { replicas: ${index + 2} }`);
    last = exportArchitecture(await design(text.join('\n')), 'terraform', last ? manifestOf(last) : first, FLAT_LAYOUT);
  }
  const found = (file: string, pattern: RegExp): string[] =>
    textOf(last!, file).replaceAll('aws_ecs_task_definition', 'TASK').match(pattern) ?? [];
  return { addresses: found('README.md', /[\w.]*TASK\.\w+/g), moves: found('moved.tf', /\S*TASK\S+ to = \S+/g) };
}

describe('The addresses of services', () => {
  const [A, B, C] = ['a', 'b', 'c'].map((name) => `module.${name}.TASK.this`);

  test.each([
    ['one is in the root', ['a'], ['TASK.a'], []],
    ['two are in a module', ['a b'], [A, B], []],
    ['the second moves the first, also in later exports', ['a', 'a b', 'a b c'], [A, B, C], [`TASK.a to = ${A}`]],
    ['the last stays in its module', ['a b', 'a'], [A], []],
    ['a rename moves them', ['a b', 'c b'], [C, B], [`${A} to = ${C}`]],
    ['a rename can be undone', ['a b', 'c b', 'a b'], [A, B], [`${C} to = ${A}`]],
    ['an earlier rename starts the chain', ['a', 'c', 'c b'], [C, B], ['TASK.a to = TASK.c', `TASK.c to = ${C}`]],
  ])('%s', async (_, steps, addresses, moves) => {
    expect(await after(steps)).toEqual({ addresses, moves });
  });

  test('a flat folder stays flat', async () => {
    expect(await after(['a', 'a b'], FLAT)).toEqual({ addresses: ['TASK.a', 'TASK.b'], moves: [] });
  });
});

test('all services and functions call a module, with maps of their variables', async () => {
  const compute = textOf(exportArchitecture(await design(VARIED), 'terraform', null, FLAT_LAYOUT), 'compute.tf');
  expect(compute).not.toMatch(/aws_ecs_task_definition|aws_lambda_function/);
  expect(compute).toContain('module "far" { source = "./modules/service" providers = { aws = aws.west }');
  expect(compute).toContain('ORDERS_PORT = "5432"');
  expect(compute).toContain('ORDERS_PASSWORD = "${aws_secretsmanager_secret.orders__user_api.arn}:password::"');
});

test('both layouts are imported as the same design', { tags: 'release' }, async () => {
  const architecture = await design(VARIED);
  const [flat, modular] = [FLAT, null].map((previous) => {
    const { files } = exportArchitecture(architecture, 'terraform', previous, FLAT_LAYOUT);
    const imported = importFiles(Object.fromEntries(files.map(({ path, text }) => [path, text])));
    return imported.text
      .replace(/ *\/\/.*/g, '')
      .split('\n')
      .filter(Boolean)
      .sort();
  });
  expect(modular).toEqual(flat);
});

test('arguments and blocks that no module names become typed inputs', () => {
  const members = [{ name: 'thing', type: 'aws_thing', suffix: '', label: 'this' }];
  const bodies: Body[] = [
    [
      ['same', 1],
      ['version', 1],
      ['key', ref('aws_kms_key.data.arn')],
    ],
    [['same', 1], ['version', 2], ['key', ref('aws_kms_key.data.arn')], ['fast', true], nested('rule', [['port', 80]])],
  ];
  const callers = bodies.map((body, index) => ({ key: `c${index}`, label: `c${index}`, blocks: [block('resource', [], body)] }));
  const module = new LocalModule({ name: 'thing', summary: '', callersIn: () => [], members, inputs: {} }, callers);
  const files = module.files();
  expect(textOf({ files }, 'modules/thing/main.tf')).toContain(
    '{ same = 1 version = var.thing_version key = var.key fast = var.fast dynamic "rule" { for_each = var.rule content { port = rule.value.port } } }',
  );
  expect(textOf({ files }, 'modules/thing/variables.tf').match(/(?<=type = ).*?(?= \} )/g)).toEqual([
    'number',
    'string',
    'bool default = null',
    'list(object({ port = number })) default = []',
  ]);
  expect(printFile(module.callOf(callers[1]!)).replace(/\s+/g, ' ')).toContain(
    'thing_version = 2 key = aws_kms_key.data.arn fast = true rule = [{ port = 80 }]',
  );
});
