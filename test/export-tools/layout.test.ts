/** The flat layout. Its local modules change addresses and nothing else: they are planned against the state of the flat layout. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { exportArchitecture, type Exported } from '../../src/features/export/index.js';
import { design, FLAT, FLAT_LAYOUT } from '../features/export/design.js';
import { manifestOf, VARIED } from '../features/export/targets/terraform/layout.js';
import { has } from '../support/platform.js';
import { sampled } from '../support/sample.js';
import { designs } from './designs.js';
import { appliedFolder, type AppliedFolder } from './terraform/applied-folder.js';
import { checkFormat, checkTerraform, filledIn } from './terraform/check.js';
import { TERRAFORM } from './terraform/run.js';
import { awsSchema } from './terraform/schema.js';
import { staticProblems } from './terraform/static-check.js';

const architecture = await design(VARIED);
const flat = exportArchitecture(architecture, 'terraform', FLAT);
const modular = exportArchitecture(architecture, 'terraform', manifestOf({ ...flat, kept: { ...flat.kept!, modules: [] } }));

const flatExports = new Map(
  [{ name: 'varied', architecture }, ...sampled('flat exports', await designs(), 2, ({ name }) => name)].map((each) => [
    each.name,
    exportArchitecture(each.architecture, 'terraform', null, FLAT_LAYOUT).files,
  ]),
);

test.each([...flatExports.keys()])('the flat export of %s matches the provider schema', async (name) => {
  expect(await staticProblems(flatExports.get(name)!, awsSchema())).toEqual([]);
});

/** The provider sorts the variables and secrets of a container, and reads null or an empty list as an absent field. */
function comparable({ container_definitions: containers = '[]', ...values }: Record<string, unknown>): unknown {
  const normal = (key: string, value: { name: string }[] | null): unknown => {
    if (key !== 'environment' && key !== 'secrets') return value ?? undefined;
    return value?.length ? value.sort((a, b) => (a.name < b.name ? -1 : 1)) : undefined;
  };
  return [values, JSON.parse(containers as string, normal)];
}

if (has(TERRAFORM)) {
  let folder: AppliedFolder;
  const planOf = async ({ files }: Exported) => (await folder.plan(filledIn(files))).resource_changes;

  beforeAll(async () => {
    folder = await appliedFolder(filledIn(flat.files), modular.files);
  });
  afterAll(() => folder.stop());

  test('both layouts have the same resources and values', async () => {
    const changes = await planOf(modular);
    expect(changes.filter((each) => each.previous_address)).toHaveLength(4 * 5 + 2 * 4);
    expect(changes.map((each) => each.previous_address ?? each.address).sort()).toEqual(folder.addresses().sort());
    for (const { address, change } of changes) expect(comparable(change.after), address).toEqual(comparable(change.before));
  });

  test('modules are formatted', async () => {
    expect(await checkFormat(new Map([...flatExports, ['moved', modular.files]]))).toMatchObject({ code: 0, stdout: '' });
  });

  test('modules pass the exported tests', { tags: 'release' }, async () => {
    expect((await checkTerraform(modular.files)).test.stdout).toContain('1 passed');
  });

  test('a renamed service is moved along all its addresses', async () => {
    const changes = await planOf(exportArchitecture(await design(VARIED.replaceAll('web ', 'front ')), 'terraform', manifestOf(modular)));
    expect(changes.find(({ address }) => address === 'module.front.aws_iam_role.task')?.previous_address).toBe('aws_iam_role.web_task');
    expect(changes.filter(({ change }) => /create|delete/.test(change.actions.join())).map(({ address }) => address)).toEqual([]);
  });
}
