import { expect, test } from 'vitest';
import { mergeHcl } from '../../../../src/features/export/folder/merge/merge-hcl.js';
import { reconcile } from '../../../../src/features/export/folder/reconcile.js';
import { exportOver } from '../../../compatibility/upgrades/folders.js';
import { design } from '../design.js';

function aligned(pairs: readonly string[][]): string {
  const width = Math.max(...pairs.map(([name]) => name!.length));
  return pairs.map(([name, value = '1']) => `    ${name!.padEnd(width)} = ${value}\n`).join('');
}

/** A map in the format of `terraform fmt`, from words such as `NAME` or `NAME=VALUE`. */
const file = (words: string) => `module "web" {\n  environment = {\n${aligned(words.split(' ').map((word) => word.split('=')))}  }\n}\n`;
const BASE = file('A B C');

test.each([
  ['additions at both ends', 'A B C MY_OWN', 'CACHE_ADDRESS A B C', 'CACHE_ADDRESS A B C MY_OWN'],
  ['additions at one place', 'A B C MY_LONG_NAME', 'A B C CACHE', 'A B C CACHE MY_LONG_NAME'],
  ['an edit beside an addition', 'A B C=2', 'A B C CACHE', 'A B C=2 CACHE'],
  ['an addition beside a removal', 'A B C MY_OWN', 'A B', 'A B MY_OWN'],
])('merges and aligns %s', (_, edited, exported, expected) => {
  expect(mergeHcl(BASE, file(edited), file(exported))).toEqual({ text: file(expected), overlaps: [] });
  const windows = (words: string) => file(words).replaceAll('\n', '\r\n');
  expect(mergeHcl(BASE, windows(edited), file(exported)).text).toBe(windows(expected));
});

test.each([
  ['two values of one attribute', 'A=2 B C MY_OWN', 'A=3 B C'],
  ['one new name with two values', 'A B C NEW=2', 'A B C NEW=3'],
  ['one new name at two places', '"NEW"=2 A B C', 'A B C NEW=3'],
])('%s stay a conflict', (_, edited, exported) => {
  expect(mergeHcl(BASE, file(edited), file(exported)).overlaps).toHaveLength(1);
});

test('a heredoc and an unformatted block of the user keep their spaces', () => {
  const own = '\nlocals {\n  a   = 1\n  bb = 2\n\n  text = <<-EOT\n    x   = 1\n    long = 2\n  EOT\n}\n';
  expect(mergeHcl(BASE, file('A B C MY_OWN') + own, file('CACHE A B C')).text).toBe(file('CACHE A B C MY_OWN') + own);
});

test('a file of a module merges although neither side has its stored lines', () => {
  const module = (text: string) => [{ path: 'modules/service/main.tf', text, isLibrary: true as const }];
  const { manifest } = reconcile(module(BASE), null, new Map());
  const { write } = reconcile(module(file('CACHE A B C')), manifest.text, new Map([['modules/service/main.tf', file('A B C MY_OWN')]]));
  expect(write).toMatchObject([{ text: file('CACHE A B C MY_OWN') }]);
});

test('a formatted variable of the owner survives a new cache', async () => {
  const blog = (cache: string) =>
    design(`users u { rate: 1/s } load_balancer entry  app_server wordpress  sql_database db
      flow page { u -> entry -> wordpress -> db: read ${cache && `wordpress -> ${cache}: read`} } ${cache && `cache ${cache}`}`);
  const files = new Map<string, string>();
  await exportOver(files, await blog(''), 'terraform');
  const edited = files.get('main.tf')!.replace(/(?: {4}[A-Z_]+ += .*\n)+/, (run) => {
    const pairs = run.split(/(?<=\n)/).map((line) => line.trim().split(/ += /));
    return aligned([...pairs, ['WORDPRESS_CONFIG_EXTRA_OF_THE_OWNER']]);
  });
  const { comparison } = await exportOver(files.set('main.tf', edited), await blog('pages'), 'terraform');
  expect([comparison.conflicts, comparison.merged]).toEqual([[], ['main.tf']]);
  expect(files.get('main.tf')).toMatch(/PAGES_ADDRESS {23}= [\s\S]*WORDPRESS_CONFIG_EXTRA_OF_THE_OWNER = 1/);
});

test('blocks that both sides append are merged, unless they have the same labels', () => {
  const topic = (label: string, name: string): string => `\nresource "aws_sns_topic" "${label}" {\n  name = "${name}"\n}\n`;
  const base = topic('alerts', 'alerts').trimStart();
  expect(mergeHcl(base, base + topic('audit', 'mine'), base + topic('orders', 'new'))).toEqual({
    text: base + topic('orders', 'new') + topic('audit', 'mine'),
    overlaps: [],
  });
  expect(mergeHcl(base, base + topic('audit', 'mine'), base + topic('audit', 'new')).overlaps).toHaveLength(1);
});
