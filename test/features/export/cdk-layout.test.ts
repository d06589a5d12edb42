import { expect, test } from 'vitest';
import type { CdkSettings } from '../../../src/model/cdk-settings.js';
import { draftOf, type Exported } from '../../../src/features/export/index.js';
import { design } from './design.js';
import { manifestOf } from './edits/rounds.js';
import { shop } from './planned.js';
import { nearestConfiguration, type Configuration } from '../../../src/features/checks/configuration.js';

const architecture = await design(shop({}));
const exported = (cdk: CdkSettings, last?: Exported): Exported =>
  draftOf(architecture, 'cdk', last ? manifestOf(last) : null, { cdk }).exported;
const textOf = ({ files }: Exported, path: string): string | undefined => files.find((file) => file.path === path)?.text;
const OWN = { constructs: { sql_database: { source: '@acme/cdk/rds', version: '^2.0.0' } } };

test('a folder keeps its layout, and another one changes no setting', () => {
  const flat = exported({ layout: 'flat' });
  expect(textOf(exported({}, flat), 'lib/app-stack.ts')).toContain('new elbv2.ApplicationLoadBalancer(');
  const adopted = exported({ layout: 'constructs' }, flat);
  expect(adopted.warnings).toEqual([]);
  expect(textOf(exported({}, adopted), 'lib/app-stack.ts')).toContain('new LoadBalancer(');
});

test('a replaced role has its package, and none of the code that only its class needed', () => {
  const own = exported(OWN);
  expect(textOf(own, 'package.json')).toContain('"@acme/cdk": "^2.0.0"');
  expect(textOf(own, 'lib/constructs/database.ts')).not.toMatch(/class |function /);
  expect(textOf(own, 'lib/constructs/database-logs.ts')).toBeUndefined();
  expect(textOf(own, 'lib/data-stack.ts')).toBe(textOf(exported({}), 'lib/data-stack.ts'));
});

test('another construct for an exported role warns of its data', () => {
  const risks = ({ warnings }: Exported): number => warnings.filter(({ harm }) => harm === 'data').length;
  expect([exported(OWN), exported(OWN, exported({})), exported(OWN, exported(OWN)), exported({}, exported(OWN))].map(risks)).toEqual([
    0, 1, 0, 1,
  ]);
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
  [{ layout: 'modules' }, '`layout` is'],
])('%j is an error', async (settings, reason) => {
  expect((await read(settings)).findings).toMatchObject([{ severity: 'error', message: expect.stringContaining(reason) }]);
});

test('flat stacks have no construct for a load balancer', () => {
  expect(() => exported({ layout: 'flat', constructs: { load_balancer: { source: './lb' } } })).toThrow('needs "layout"');
});
