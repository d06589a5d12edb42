/** Roles of the CDK with the constructs of a company. */
import { expect, test } from 'vitest';
import { divide } from '../../src/features/export/targets/cdk/division.js';
import { CONSTRUCTS } from '../../src/features/export/targets/cdk/generated/library.js';
import { cdkFiles } from '../../src/features/export/targets/cdk/index.js';
import { listReplacements, ROLES } from '../../src/features/export/targets/cdk/roles.js';
import { NO_PREVIOUS_EXPORT } from '../../src/catalogue/plan-parts/previous-export.js';
import type { Plan } from '../../src/catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../src/features/export/output/files.js';
import { planned } from '../features/export/planned.js';
import { isCampaign } from '../support/campaign.js';
import { checkTypes, synthesise, writeProject, type Project } from './cdk/check.js';
import { designs } from './designs.js';
import type { CdkSettings } from '../../src/model/cdk-settings.js';

function projectOf(name: string, plan: Plan, settings: CdkSettings, own: readonly ExportFile[] = []): Project {
  return writeProject(name, [...cdkFiles(plan, '', divide(plan, NO_PREVIOUS_EXPORT), listReplacements(settings)), ...own], plan);
}

const chosen = (await designs()).filter(({ name }) => isCampaign || ['shop', 'traffic', 'events'].includes(name));

test('the stacks compile with only the interface of each role', async () => {
  const constructs = Object.fromEntries([...ROLES].map(([role, { file }]) => [role, { source: `./lib/own/${file}.ts` }]));
  const own = Object.entries(CONSTRUCTS).map(([file, text]) => ({ path: `lib/own/${file}.ts`, text }));
  const projects = chosen.map(({ name, plan }) => projectOf(`${name}-own`, plan, { constructs }, own));
  expect((await checkTypes(projects)).stdout).toBe('');
});

/** It imports nothing of the export. */
const COMPANY_TABLE = `import * as dynamodb from 'aws-cdk-lib/aws-dynamodb';
import type * as iam from 'aws-cdk-lib/aws-iam';
import type { Construct } from 'constructs';
export class Table extends dynamodb.Table {
  readonly resources = [this.tableArn];
  readonly holdsObjects = false;
  constructor(scope: Construct, id: string, { partitionKey }: { partitionKey: dynamodb.Attribute }) {
    super(scope, id, { partitionKey, tableName: 'acme-' + id, pointInTimeRecoverySpecification: { pointInTimeRecoveryEnabled: true } });
  }
  link = () => this.tableName;
  linksAs = (prefix: string) => ({ [prefix + '_TABLE']: this.tableName });
  arnAt = () => this.tableArn;
  allow(role: iam.Role, actions: string[]) {
    this.grant(role, ...actions);
    return [];
  }
}`;

test('a package builds a role, and the compiler names a member that it lacks', async () => {
  const plan = await planned('app_server api {} key_value_store carts { engine: dynamodb } api -> carts');
  const withPackage = (name: string, text: string): Project =>
    projectOf(name, plan, { constructs: { table: { source: '@acme/cdk', version: '2.0.0' } } }, [
      { path: 'node_modules/@acme/cdk/index.ts', text },
    ]);
  const project = withPackage('role-whole', COMPANY_TABLE);
  const { stdout } = await checkTypes([project, withPackage('role-lacking', COMPANY_TABLE.replace('arnAt', 'arn'))]);
  expect(stdout).not.toContain('role-whole/');
  expect(stdout).toContain("'arnAt' is missing");
  const [result] = await synthesise([project]);
  expect(result).toMatchObject({ error: null, said: '' });
  for (const text of ['"TableName":"acme-Carts"', 'CARTS_TABLE', 'dynamodb:GetItem'])
    expect(JSON.stringify(result!.templates)).toContain(text);
});
