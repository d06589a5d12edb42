/** Holds the Terraform export of every example against the schema. Some are also applied, and synthesised with the CDK. */
import { expect, test } from 'vitest';
import { NAMES } from './designs.js';
import { isExhaustive, sampled } from '../support/sample.js';
import { checkFormat, checkTerraform } from './terraform/check.js';
import { policyFindings } from './terraform/policy.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';
import { awsSchema } from './terraform/schema.js';
import { builtProblems, staticProblems } from './terraform/static-check.js';
import { example } from '../features/export/design.js';
import { runs } from '../support/campaign.js';
import { exportArchitecture } from '../../src/features/export/index.js';
import { plan as planOf } from '../../src/catalogue/aws-plan/plan.js';
import { checkTypes, synthesise, writeProject } from './cdk/check.js';
import { has } from '../support/platform.js';
import { CLASSIC_SYSTEMS, SMALL_EXAMPLES } from '../support/examples.js';

const elsewhere: readonly string[] = NAMES;
const names = [...SMALL_EXAMPLES, ...CLASSIC_SYSTEMS]
  .map((file) => file.slice(0, -'.arch'.length))
  .filter((name) => !elsewhere.includes(name));
const deployed = names.slice(0, runs(1, names.length));
const checked = [...new Set([...deployed, ...sampled('examples against the schema', names, 1)])];

test('there are examples', () => {
  expect(names.length).toBeGreaterThan(10);
});

const files = new Map(
  await Promise.all(checked.map(async (name) => [name, exportArchitecture(await example(`${name}.arch`), 'terraform').files] as const)),
);

if (has(TERRAFORM)) {
  test('all are formatted', { tags: 'release' }, async () => {
    expect(await checkFormat(files)).toMatchObject({ code: 0, stdout: '' });
  });
}

test.concurrent.each(checked)('%s', async (name) => {
  const module = files.get(name)!;
  expect(module.length).toBeGreaterThan(0);
  expect(await staticProblems(module, awsSchema())).toEqual([]);
  expect(builtProblems(module, awsSchema())).toEqual([]);
  if (!TERRAFORM.isMet || !deployed.includes(name)) return;
  if (isExhaustive) {
    const { validate, plan, again, test: own } = await checkTerraform(module);
    expect(validate).toMatchObject({ valid: true, diagnostics: [] });
    expect(plan).toMatchObject({ code: 0, stderr: '' });
    expect(again.code, again.stdout).toBe(0);
    expect(own.code, own.stdout).toBe(0);
    expect(own.stdout).toMatch(/1 passed, 0 failed/);
  }
  const resources = await terraformResources(module);
  expect(resources.length).toBeGreaterThan(0);
  expect(policyFindings(resources)).toEqual([]);
});

test('the CDK projects have valid types, and are synthesised without findings', { tags: 'release' }, async () => {
  const projects = await Promise.all(
    deployed.map(async (name) => {
      const architecture = await example(`${name}.arch`);
      return writeProject(`example-${name}`, exportArchitecture(architecture, 'cdk').files, planOf(architecture));
    }),
  );
  expect(await checkTypes(projects)).toMatchObject({ code: 0, stdout: '' });
  expect((await synthesise(projects)).map(({ error, said }) => `${error ?? ''}${said}`).join('')).toBe('');
});
