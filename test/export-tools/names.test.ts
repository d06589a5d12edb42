/** Every kind and engine is synthesised with a name whose construct ID has an underscore: a reserved word, or one with a number. */
import { expect, test } from 'vitest';
import { RESERVED } from '../../src/catalogue/plan-parts/names.js';
import { draftOf } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { designWith, SPECIMENS } from '../support/engines.js';
import { checkTypes, synthesise, writeProject, type Project } from './cdk/check.js';

const reserved = [...RESERVED];
const bucket = SPECIMENS.find(({ kind }) => kind.name === 'object_storage')!;
/** A reserved word gets the suffix `_2`, so both sorts of names give the same form of ID. Each word is used once. */
const named = SPECIMENS.map((each, index) => [reserved[index] ?? `archive_${2000 + index}`, each] as const);
const texts = {
  even: designWith(new Map(named.filter((_, index) => index % 2 === 0))),
  odd: designWith(new Map(named.filter((_, index) => index % 2 === 1))),
  buckets: designWith(new Map(['data', 'logs', 'app', 'archive_2025', 'old_files', 'files2'].map((name) => [name, bucket]))),
};

async function projectOf(name: keyof typeof texts): Promise<Project & { readonly code: string }> {
  const { exported, plan } = draftOf(await design(texts[name], 'names.arch'), 'cdk', null, {});
  return { ...writeProject(`names-${name}`, exported.files, plan!), code: exported.files.map(({ text }) => text).join('') };
}

test('the projects compile', { tags: 'release' }, async () => {
  expect(await checkTypes(await Promise.all((['even', 'odd', 'buckets'] as const).map(projectOf)))).toMatchObject({
    stdout: '',
    stderr: '',
  });
});

test.each(['even', 'odd'] as const)('the %s half of all kinds and engines is synthesised', { tags: 'release' }, async (name) => {
  expect(await synthesise([await projectOf(name)])).toMatchObject([{ error: null, said: '' }]);
});

test('only an underscore changes in the name of an export', async () => {
  const { code, ...project } = await projectOf('buckets');
  const [{ error, said, templates }] = await synthesise([project]);
  expect({ error, said }).toEqual({ error: null, said: '' });
  for (const id of ['Data-2', 'Logs-2', 'App-2', 'Archive-2025', 'OldFiles', 'Files2'])
    expect(JSON.stringify(templates)).toContain(`"Export":{"Name":"names-prod-data-${id}Arn"}`);
  expect(code).toContain("'Archive_2025'");
});
