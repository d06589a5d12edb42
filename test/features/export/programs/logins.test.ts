// The accounts of users in Cognito, and of programs in databases.
import { describe, expect, test } from 'vitest';
import { exportDesign } from '../../../../src/api/export.js';
import { type Exported } from '../../../../src/features/export/index.js';
import { imported } from '../../import/imported.js';
import { design } from '../design.js';
import { manifestOf } from '../manifest.js';

const staff = (properties = '') => `users staff { rate: 5/s }
  identity_provider accounts { mfa: on  ${properties} }
  api_gateway api { authentication: oidc  identity_provider: accounts }
  function payroll { time: 20ms }
  flow login { share: 5%  staff -> accounts: login }
  flow salaries { route: "/*"  staff -> api -> payroll }`;

const exported = async (text: string, target: 'terraform' | 'cdk', previous: string | null = null, more = {}) =>
  exportDesign({ architecture: await design(text) }, { target, previous, simulate: false, ...more });
const codeOf = ({ files }: Exported) => files.flatMap(({ path, text }) => (/^main\.tf$|^lib\/[\w-]+\.ts$/.test(path) ? text : [])).join('');

test.each([
  ['', /sign_up += false\s+ignore_case += true/, /minutes\(60\),\s+ignoreCase: true/],
  ['sign_up: open', /sign_up += true/, /signUp: true/],
  ['sign_up: open  public: off', /admin_only += true\s+ignore_case/, /signed: true,\s+ignoreCase/],
  ['sender: "id@example.com"', /sender += "id@example.com"/, /sender: 'id@example.com'/],
])('both targets build a user pool with `%s`', async (properties, terraform, cdk) => {
  expect(codeOf(await exported(staff(properties), 'terraform'))).toMatch(terraform);
  expect(codeOf(await exported(staff(properties), 'cdk'))).toMatch(cdk);
});

test.each(['sign_up: open', 'sender: "nobody"'])('`%s` warns of the quota of messages', async (properties) => {
  const { warnings } = await exported(staff(properties), 'terraform');
  expect(warnings).toContainEqual(expect.objectContaining({ component: 'accounts', message: expect.stringContaining('at most 50') }));
});

test.each([
  ['closed', true],
  ['open', false],
])('a write with `sign_up: %s` gets a warning: %s', async (value, warns) => {
  const { warnings } = await exported(`${staff(`sign_up: ${value}`)}  flow hire { staff -> api -> payroll -> accounts: write }`, 'cdk');
  expect(warnings.some(({ message }) => message.includes('cannot create a user'))).toBe(warns);
});

test.each(['app_server', 'identity_provider'])('a kind that extends %s keeps its own `sign_up`', async (kind) => {
  const text = `kind club extends ${kind} { property sign_up: open | closed }  club a { sign_up: closed }  club b { sign_up: open }`;
  const built = await exported(text, 'terraform');
  expect(built.consequences!.filter(({ about }) => about === 'protection')).toEqual([]);
  expect(codeOf(built)).not.toMatch(/sign_up += true/);
});

test.each([
  ['', ['sign_up: open', 'case_sensitive: on']],
  ['admin_create_user_config { allow_admin_create_user_only = var.unknown }', ['case_sensitive: on']],
  [
    `admin_create_user_config { allow_admin_create_user_only = true }
     username_configuration { case_sensitive = false }
     email_configuration { from_email_address = "Shop <id@example.com>" }`,
    ['sender: "id@example.com"'],
  ],
])('the import states the accounts of pool %#', async (blocks, properties) => {
  const { text } = await imported({ 'main.tf': `resource "aws_cognito_user_pool" "staff" {\n${blocks}\n}\n` });
  expect(text.match(/(?:sign_up|case_sensitive|sender): \S+/g)).toEqual(properties);
});

describe('a folder with a pool that tells the letter case apart', () => {
  const earlier = async (target: 'terraform' | 'cdk') => manifestOf(await exported(staff('case_sensitive: on'), target));

  test.each(['terraform', 'cdk'] as const)('never changes that in %s', async (target) => {
    const edited = await exported(staff('case_sensitive: off'), target, await earlier(target));
    expect(codeOf(edited)).not.toMatch(/ignore_case|ignoreCase/);
    expect(edited.notes).toContainEqual(expect.stringContaining('It keeps `case_sensitive: on`'));
  });

  test('follows the design if it was never deployed', async () => {
    const again = await exported(staff(), 'terraform', await earlier('terraform'), { decisions: { notDeployed: ['accounts'] } });
    expect(codeOf(again)).toMatch(/sign_up += false\s+ignore_case += true/);
  });
});

describe.each(['terraform', 'cdk'] as const)('database users in %s', (target) => {
  const shop = (properties: string) => `users u { rate: 5/s }  load_balancer lb  app_server web
    function report { env: { DB_USER: "reader" } }  sql_database db { ${properties} }
    flow f { u -> lb -> web -> db: write  web -> report -> db: read }`;
  const MASTER = /DB_(?:\d_)?CREDENTIALS|secretsAs/;

  test('a note names the programs with the master password', async () => {
    const built = await exported(shop('logins: master'), target);
    expect(codeOf(built)).toMatch(MASTER);
    expect(built.notes).toContainEqual(expect.stringMatching(/^db: Its master user is the login of `web`.* `report`/));
  });

  test('the setting of a follower applies to its source', async () => {
    const text = `region a "eu-west-1" { sql_database db  app_server web }
      region b "us-east-1" { sql_database copy { follows: db  logins: own }  app_server far }  web -> db  far -> copy`;
    const built = await exported(text, target);
    expect(codeOf(built)).not.toMatch(/_CREDENTIALS|secretsAs/);
    expect(built.notes).toContainEqual(expect.stringContaining('`DB_PASSWORD` or `COPY_PASSWORD`'));
  });

  test.each(['', 'shards: 2', 'engine: sqlserver', 'existing: on'])('`logins: own %s` gives it to none', async (properties) => {
    const built = await exported(shop(`logins: own  ${properties}`), target);
    expect(codeOf(built)).not.toMatch(MASTER);
    const all = built.files.flatMap(({ path, text, isLibrary }) => (isLibrary || path === 'README.md' ? [] : text)).join('');
    for (const pattern of [/DB_USER\W+web\b/, /DB_USER\W+reader/, /DB_PASSWORD/]) expect(all).toMatch(pattern);
    expect(built.consequences).toContainEqual(expect.objectContaining({ message: expect.stringMatching(/manual step.*`web`, `reader`/) }));
  });
});
