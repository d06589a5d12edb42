import { expect, test } from 'vitest';
import type { CdkSettings } from '../../../../../src/model/cdk-settings.js';
import { draftOf, type Exported } from '../../../../../src/features/export/index.js';
import { design } from '../../design.js';
import { shop } from '../../planned.js';
import { nearestConfiguration, type Configuration } from '../../../../../src/features/checks/configuration.js';
import { manifestOf } from '../../manifest.js';

const architecture = await design(shop({}));
const exported = (cdk: CdkSettings, last?: Exported): Exported =>
  draftOf(architecture, 'cdk', last ? manifestOf(last) : null, { cdk }).exported;
const textOf = ({ files }: Exported, path: string): string | undefined => files.find((file) => file.path === path)?.text;
const OWN = { constructs: { sql_database: { source: '@acme/cdk/rds', version: '^2.0.0' } } };

test('a replaced role has its package, and none of the code that only its class needed', () => {
  const own = exported(OWN);
  expect(textOf(own, 'package.json')).toContain('"@acme/cdk": "^2.0.0"');
  expect(textOf(own, 'lib/constructs/database.ts')).not.toMatch(/class |function /);
  expect(textOf(own, 'lib/constructs/database-logs.ts')).toBeUndefined();
  expect(textOf(own, 'lib/data-stack.ts')).toBe(textOf(exported({}), 'lib/data-stack.ts'));
});

const lostIn = ({ losses }: Exported): string[] => losses.map(({ component }) => component);

test('another construct for a store is a loss until it is accepted or undone, and so is the way back', () => {
  const changed = exported(OWN, exported({}));
  expect([exported(OWN), changed, exported(OWN, changed), exported({}, changed)].map(lostIn)).toEqual([[], ['db'], ['db'], []]);
  const accepted = draftOf(architecture, 'cdk', manifestOf(changed), { cdk: OWN, acceptLoss: ['db'] }).exported;
  const back = exported({}, accepted);
  expect([accepted, exported(OWN, accepted), back, exported({}, back)].map(lostIn)).toEqual([[], [], ['db'], ['db']]);
});

test('another network is a loss of each store, and another service of none', () => {
  const [network, service] = ['network', 'service'].map((role) => exported({ constructs: { [role]: { source: './own' } } }, exported({})));
  expect([lostIn(network), lostIn(service)]).toEqual([['db'], []]);
  expect(service.warnings.map(({ message }) => message).join()).toContain('has another construct');
});

test('only another major version of a construct is a loss', () => {
  const at = (version: string): Exported =>
    exported({ constructs: { sql_database: { ...OWN.constructs.sql_database, version } } }, exported(OWN));
  expect(['^2.4.0', '^3.0.0'].map(at).map(lostIn)).toEqual([[], ['db']]);
});

const read = (cdk: object): Promise<Configuration> =>
  nearestConfiguration('file:///a.arch', () => Promise.resolve(JSON.stringify({ cdk })), []);

test('the configuration file names a construct, which is not judged', async () => {
  expect(exported((await read(OWN)).cdk!).warnings).toMatchObject([{ warning: 'unjudged' }]);
});

test.each([
  [{ constructs: { sql_databse: { source: './db' } } }, 'did you mean `sql_database`'],
  [{ constructs: { cache: { source: "x'; run()" } } }, 'needs a `source`'],
  [{ constructs: { cache: { source: '@acme/cdk' } } }, 'needs a `version`'],
])('%j is an error', async (settings, reason) => {
  expect((await read(settings)).findings).toMatchObject([{ severity: 'error', message: expect.stringContaining(reason) }]);
});

test.each(['flat', 'constructs'])('a stored configuration with the layout %s opens, and keeps its other settings', async (layout) => {
  const { cdk, findings } = await read({ layout, ...OWN });
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(exported(cdk!).files).toEqual(exported(OWN).files);
});
