import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { workspace } from '../../hosts/cli/run.js';

describe('spandrel import', () => {
  const compose = 'services:\n  api:\n    image: api\n    scale: 2\n';
  const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le');

  test.each([compose, 'resource "aws_instance" "api" {\n  count = 2\n}\n', '{"services":\n{"api": {"image": "api", "scale": 2}}}'])(
    'reads standard input and UTF-16 alike: %j',
    async (text) => {
      const { spandrel } = workspace({ source: utf16(text) });
      const { out } = await spandrel('import -', text);
      expect(out).toContain('api { replicas: 2 }');
      expect((await spandrel('import source')).out).toBe(out);
    },
  );

  test.each([
    ['a.yaml', 'apiVersion: v1\nkind: Pod\nspec: {{ .Values.spec }}', /a.yaml:3: .*run `helm template` first/],
    ['a.yaml', 'apiVersion: v1\n{{- if .Values.on }}\nkind: Pod\n{{- end }}', /a.yaml:2: .*run `helm template` first/],
    ['a.yaml', 'services:\n  a: hunter2: x', /a.yaml:2: invalid YAML/],
    ['a.yaml', 'services: &a\n  b: *a', /a.yaml:2: the alias/],
    ['compose.yaml', '\ninclude: [compose.yaml]', /compose.yaml:2: the file includes itself/],
    ['compose.yaml', 'include:\n  - gone.yaml', /compose.yaml:2: gone.yaml does not exist/],
    ['a.json', '{"spans": [\n\nhunter2]}', /a.json:3: invalid JSON/],
    ['a.json', '{"spans": [\n{', /a.json:2: the JSON ends too early/],
    ['a.tf', 'locals {\n  a = "hunter2\n}', /a.tf:2: invalid HCL/],
    ['a.tf', `locals { a = ${'['.repeat(5000)}`, /a.tf:1: .*100 levels/],
    ['a.json', 'PK\0\0', /a.json is not text.*terraform show -json/],
    ['a.txt', 'istio_requests_total{code="200"} 1', /a.txt:1: the requests lack the labels/],
    ['a.yaml', '', /no components in/],
  ])('gives one message for bad input %#', async (name, text, message) => {
    const { spandrel } = workspace({ [name]: text });
    for (const source of [name, '.']) {
      const { exit, err, out } = await spandrel(`import ${source}`);
      expect([exit, out, err.trim().split('\n')]).toEqual([64, '', [expect.stringMatching(message)]]);
      expect(err).not.toContain('hunter2');
    }
  });

  test('writes a design once, and then updates it in its encoding', async () => {
    const { spandrel, cwd } = workspace({
      'app/compose.yaml': compose,
      'app/db/compose.yaml': 'services: { db: { image: mysql } }',
      'docs/.keep': '',
    });
    const file = path.join(cwd, 'docs/a.arch');
    expect((await spandrel('import app -o docs/a.arch')).exit).toBe(0);
    const edited = `${readFileSync(file, 'utf8')}// Mine.\n`;
    writeFileSync(file, utf16(edited));
    writeFileSync(path.join(cwd, 'app/compose.yaml'), compose.replace('2', '4'));
    expect((await spandrel('import app -o docs/a.arch')).exit).toBe(3);
    expect((await spandrel('import --update docs/a.arch --dry-run')).out).toContain('+app_server api { replicas: 4 }');
    expect(readFileSync(file)).toEqual(utf16(edited));
    for (const outcome of ['was updated', 'is up to date'])
      expect(await spandrel('import --update docs/a.arch')).toMatchObject({ exit: 0, err: expect.stringContaining(outcome) });
    // A source that has become invalid removes nothing.
    writeFileSync(path.join(cwd, 'app/db/compose.yaml'), 'services: {');
    expect((await spandrel('import --update docs/a.arch')).exit).toBe(64);
    expect(readFileSync(file)).toEqual(utf16(edited.replace('replicas: 2', 'replicas: 4')));
  });
});
