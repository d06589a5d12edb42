/** The apps and the own tests of CDK projects. The exports test synthesises every kind. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { draftOf } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { inAccount, ownTests, synthesise, writeProject } from './cdk/check.js';
import { sampled } from '../support/sample.js';

async function exported(text: string, system?: string) {
  const draft = draftOf(await design(text), 'cdk', null, {}, system);
  return { files: draft.exported.files, plan: draft.plan! };
}

const folder = path.join(import.meta.dirname, 'cdk/designs');
const designs = [
  ...readdirSync(folder).map((file) => ({ name: path.parse(file).name, file, system: undefined })),
  { name: 'risk', file: 'lending.arch', system: 'risk' },
];

for (const { name, file, system } of sampled('synthesised apps', designs, 1))
  test(`${name} is synthesised with all inputs of an account, and passes its own tests without them`, { tags: 'release' }, async () => {
    const { files, plan } = await exported(readFileSync(path.join(folder, file), 'utf8'), system);
    const project = writeProject(name, files, plan);
    for (const { error, said } of await synthesise([inAccount(project, plan), ownTests(project)]))
      expect({ error, said }).toEqual({ error: null, said: '' });
  });

test.each([
  ['E9006', "'8.4.7'", "'8.4.99'"],
  ['AwsSolutions-RDS11', 'AwsSolutions-RDS11', 'AwsSolutions-RDS14'],
])('the error %s fails the own tests of a project', async (code, right, wrong) => {
  const { files, plan } = await exported('sql_database db { engine: mysql }');
  const damaged = files.map((file) => ({ ...file, text: file.text.replace(right, wrong) }));
  const [result] = await synthesise([ownTests(writeProject(code, damaged, plan))]);
  // An error that is only printed starts with its severity.
  expect(result!.error).toMatch(/^Validation/);
  expect(`${result!.error} ${result!.said}`).toContain(code);
});
