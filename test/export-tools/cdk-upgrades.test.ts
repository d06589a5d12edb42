/** The CDK project of each release against the same folder after today's export, both synthesised by the installed CDK. */
import { expect, test } from 'vitest';
import { draftOf } from '../../src/features/export/index.js';
import { exportOver, recordOf, RELEASES } from '../compatibility/upgrades/folders.js';
import { design } from '../features/export/design.js';
import { checkTypes, synthesise, writeFiles, writeProject, type Project } from './cdk/check.js';
import { findReplaced, resourcesOf, WITH_DATA, type Resources, type Schemas } from './edits/cloudformation-changes.js';

const RECORDS = RELEASES.flatMap((release) => [release, `portal/${release}`]);

/** It has the flat layout, most types of stores, and files that are no longer exported. */
const IN_CI = 'portal/0.1';

const isGuarded = (type: string): boolean => WITH_DATA.test(type) || /^AWS::(?:KMS::Key|SecretsManager::Secret)$/.test(type);

/** The properties that differ between releases, and that no resource schema of CloudFormation lists as create-only. */
const UPDATED_IN_PLACE: Readonly<Record<string, readonly string[]>> = {
  'AWS::Cognito::UserPool': ['UserPoolAddOns', 'UserPoolTier'],
  'AWS::RDS::DBInstance': ['AllowMajorVersionUpgrade'],
  'AWS::SQS::Queue': ['RedrivePolicy', 'VisibilityTimeout'],
};

/** Early releases built a read replica and a WAF that their designs lack. The migration names each, with the edit that keeps it. */
const DROPPED = [
  { id: /PrimaryReplica1/, step: /read replicas fall from 1 to 0\. To keep it, write `replication_factor: 3`/ },
  { id: /-edge\/LogsKey/, step: /loses the managed rules of AWS WAF[\s\S]*`…-edge` in us-east-1 leaves the app/ },
];

/** Any other property counts as a replacement, of its resource and of those that refer to it. */
function assumeReplacements(...deployments: Resources[]): Schemas {
  const byType = Map.groupBy(
    deployments.flatMap((resources) => [...resources.values()]),
    ({ Type }) => Type as string,
  );
  return new Map(
    [...byType].map(([type, all]) => {
      const names = new Set(all.flatMap(({ Properties = {} }) => Object.keys(Properties)));
      return [type, [...names.difference(new Set(['Tags', ...(UPDATED_IN_PLACE[type] ?? [])]))]];
    }),
  );
}

/** The stores, keys and secrets that a deployment deletes or replaces. Another stack or logical ID is a deletion. */
function listLost(before: Resources, after: Resources): string[] {
  const replaced = findReplaced(before, after, assumeReplacements(before, after));
  return [...before].flatMap(([id, { Type }]) => (isGuarded(Type) && (!after.has(id) || replaced.includes(id)) ? id : []));
}

async function writeProjects(name: string, edit = (text: string) => text): Promise<{ old: Project; migrated: Project; steps: string }> {
  const record = recordOf(name);
  const architecture = await design(edit(record.design), name.startsWith('portal') ? 'portal.arch' : 'library.arch');
  const filesOf = (texts: Iterable<[string, string]>) => [...texts].map(([path, text]) => ({ path, text }));
  const folder = new Map(Object.entries(record.cdk!));
  const { isWritten, decision, exported } = await exportOver(folder, architecture, 'cdk');
  expect({ isWritten, reasons: decision.reasons }).toEqual({ isWritten: true, reasons: [] });
  const { plan } = draftOf(architecture, 'cdk', folder.get('.spandrel.json')!);
  const migrated = writeProject(`migrated-${name.replace('/', '-')}`, filesOf(folder), plan!);
  const { context } = JSON.parse(record.cdk!['cdk.json']!);
  const old = {
    folder: writeFiles(`old-${name.replace('/', '-')}`, filesOf(Object.entries(record.cdk!))),
    context: withInputs(context, migrated.context),
    allowsDeprecated: true,
  };
  return { old, migrated, steps: exported.kept!.steps?.join('\n') ?? '' };
}

/** The context of an old project, with the inputs of the migrated one. Its feature flags stay its own. */
function withInputs(own: Record<string, any>, given: Record<string, any>): Record<string, unknown> {
  const inputs = Object.entries(given).filter(([name]) => !name.startsWith('@aws-cdk'));
  const merged = inputs.map(([name, value]) => [name, typeof value === 'object' ? { ...own[name], ...value } : value]);
  // Early releases also asked for the domain of each origin.
  const domains = Object.keys({ ...own.domains, ...given.domains }).map((name) => [name, given.domains[name] ?? 'example.com']);
  return { ...own, ...Object.fromEntries(merged), domains: Object.fromEntries(domains) };
}

/** The lost resources, and the steps of the migration. */
async function upgrade(name: string, edit?: (text: string) => string): Promise<{ lost: string[]; steps: string }> {
  const { old, migrated, steps } = await writeProjects(name, edit);
  const results = await synthesise([old, migrated]);
  for (const { error, said } of results) expect(error, `${error} ${said}`).toBeNull();
  const [before, after] = results.map(({ templates }) => resourcesOf(templates));
  expect([...before!.values()].filter(({ Type }) => isGuarded(Type)).length).toBeGreaterThan(5);
  return { lost: listLost(before!, after!), steps };
}

for (const name of RECORDS)
  test(`the project of ${name} keeps every store, key and secret`, { tags: name === IN_CI ? [] : ['release'] }, async () => {
    const { lost, steps } = await upgrade(name);
    expect(lost.filter((each) => !DROPPED.some(({ id, step }) => id.test(each) && step.test(steps)))).toEqual([]);
  });

test('the offered edits keep the read replica and the key of the WAF', { tags: 'release' }, async () => {
  const edit = (text: string): string =>
    `${text.replace('replicas: 1  backup', 'replication_factor: 3  backup')}\nwaf site_waf\nsite_waf -> site\n`;
  expect((await upgrade('portal/0.1', edit)).lost).toEqual([]);
});

test('the comparison finds another logical ID, another fixed property, and a replaced key', () => {
  const deployment = (id: string, engine: string, keySpec: string): Resources =>
    new Map([
      ['network/Key', { Type: 'AWS::KMS::Key', Properties: { KeySpec: keySpec } }],
      [id, { Type: 'AWS::RDS::DBInstance', Properties: { Engine: engine, KmsKeyId: 'network/Key' } }],
    ]);
  const before = deployment('data/Db', 'postgres', 'A');
  const edits = [
    before,
    deployment('app/Db', 'postgres', 'A'),
    deployment('data/Db', 'mysql', 'A'),
    deployment('data/Db', 'postgres', 'B'),
  ];
  expect(edits.map((after) => listLost(before, after))).toEqual([[], ['data/Db'], ['data/Db'], ['network/Key', 'data/Db']]);
});

test('each migrated project compiles beside the files that it no longer needs', { tags: 'release' }, async () => {
  const projects: Project[] = [];
  for (const name of RECORDS) projects.push((await writeProjects(name)).migrated);
  expect((await checkTypes(projects)).stdout).toBe('');
});
