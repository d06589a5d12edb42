import { expect, test } from 'vitest';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { withVerdictRemarks } from '../../../../src/analysis/probe/guesses/remarks.js';
import { exportDesign } from '../../../../src/api/export.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { sumBy } from '../../../../src/base/index.js';
import { verdictRemarks } from '../../../../src/analysis/judge/verdict-wording/index.js';
import { judgeDeployed } from '../../../../src/api/export-judgement.js';
import { design } from '../design.js';

const ENTRY = 'region r "us-east-1"  users u { rate: 60/s }  load_balancer lb { in: r  tls: terminate }';
const SERVICE = `${ENTRY}  app_server api { in: r  replicas: 2  time: 2ms }`;

const exported = async (text: string) => exportDesign({ architecture: await design(text) }, { target: 'terraform', previous: null });
const said = async (text: string, about: string) =>
  (await exported(text)).consequences!.filter((each) => each.about === about).map(({ message }) => message);

test('a design that deploys as it is has only the fixed cost of its network', async () => {
  const { consequences, files } = await exported(`${SERVICE}  flow f { u -> lb -> api }  expect p99(f) < 1s  expect cost() < $2k/mo`);
  // Three NAT gateways with an address at $0.05 an hour, and two keys.
  expect(consequences).toEqual([
    {
      about: 'cost',
      harm: 'cost',
      cause: expect.objectContaining({ type: 'cost' }),
      isBlocking: false,
      message: expect.stringMatching(/adds \$11[12]\/mo for NAT gateways and KMS encryption keys/),
    },
  ]);
  expect(files.find(({ path }) => path === 'README.md')?.text).toMatch(
    /^# .*\n\nGenerated .*\n\n## First deployment\n\n(?:.+\n)+\n## As deployed\n\n.*\n- As deployed, 2 expectations hold\./,
  );
});

test.each(['', 'cores: 2', 'workers: 1', 'memory: 4GiB'])(
  'the added cost has the whole task that replaces an instance with { %s }',
  async (size) => {
    const text = `${ENTRY}  app_server api { in: r  replicas: 2  time: 2ms  instance: "t3.xlarge"  ${size} }  flow f { u -> lb -> api }`;
    const hired = verdictsOf(await design(text), { simulate: 'never' }).bill!.filter((each) => each.component === 'api' && each.hired);
    // Two tasks of 4 vCPUs and 16 GiB, three NAT gateways with an address, and two keys.
    const added = 2 * 730 * (4 * 0.04048 + 16 * 0.004445) - sumBy(hired, ({ amount }) => amount) + 3 * 730 * 0.05 + 2;
    expect(await said(text, 'cost')).toEqual([expect.stringContaining(`The export adds $${Math.round(added)}/mo`)]);
  },
);

test('the README says that a pass can have a condition', async () => {
  const { files } = await exported(`${SERVICE}  flow f { u -> lb -> api }  expect p99(f) < 100ms`);
  expect(files.find(({ path }) => path === 'README.md')!.text).toContain('1 expectation holds.\n  - The export does not test the guesses');
});

test('an added cost needs an expectation that allows it', async () => {
  const text = `${SERVICE}  flow f { u -> lb -> api }`;
  expect((await exported(text)).consequences).toMatchObject([{ about: 'cost', isBlocking: true }]);
  const bill = verdictsOf(await design(text), { simulate: 'never' }).whole.cost!.value!;
  const tight = `${text}  expect cost() < $${Math.round(bill + 50)}/mo`;
  expect(await said(tight, 'verdict')).toEqual([expect.stringMatching(/holds as designed .* fails as deployed/)]);
  const architecture = await design(tight);
  const [verdict] = withVerdictRemarks(architecture, verdictsOf(architecture, { simulate: 'never' })).expectations;
  expect(verdict?.exportAdds?.usd).toBeCloseTo(3 * 730 * 0.05 + 2, 6);
  expect(verdictRemarks(verdict!, ['export']).join()).toContain('for NAT gateways and KMS encryption keys, and exceeds the limit');
});

test('a scenario has the failover of RDS', async () => {
  const text = `${SERVICE}  sql_database db { in: r  replicas: 1  failover: { detect: 5s, promote: 5s } }  flow f { u -> lb -> api -> db: write }
    scenario lost { duration: 90s  at 5s: fail db.primary  expect failover_time(db) <= 20s }`;
  expect(await said(text, 'verdict')).toEqual([
    '`failover_time(db) <= 20s` in `lost` holds as designed (10s), and fails as deployed (1m). On AWS, `db` has `failover: { detect: 5s, promote: 55s }`.',
  ]);
});

test('a server above the largest task is overloaded without an expectation', async () => {
  // 60/s × 400 ms need 24 vCPUs, and a task without `cores` has 16 at most.
  const messages = await said(`${ENTRY}  app_server api { in: r  concurrency: 48  time: 400ms }  flow f { u -> lb -> api }`, 'flow');
  expect(messages).toContain('The saturation of `api` is 50% as designed, and 150% as deployed. On AWS, `api` has `concurrency: 16`.');
});

test('RabbitMQ gives a function one message at a time, and has no price', async () => {
  const text = `${SERVICE}  message_queue q { in: r  engine: rabbitmq }  function fn { in: r  time: 200ms }
    flow f { u -> lb -> api ~> q ~> fn }  expect cost() < $9k/mo`;
  expect((await said(text, 'flow')).join()).toMatch(/^`fn` needs a manual step.*,The saturation of `fn` /);
  expect((await said(text, 'verdict')).join()).toContain('is not known as deployed: the price list lacks `q`');
});

test('the values come from the plan, not from the design', async () => {
  const architecture = await design('users u { rate: 60/s }  api_gateway g { rate_limit: 900/s }  function fn  flow f { u -> g -> fn }');
  const wrong = JSON.parse(JSON.stringify(plan(architecture)).replace('"rate":900', '"rate":20'));
  expect((await judgeDeployed(architecture, wrong)).consequences[0]?.message).toMatch(
    /^The availability of `f` is .* 33(?:\.3)?% as deployed/,
  );
});

test.each([
  ['flow f { u -> api }', '`api` has no address for users'],
  ['key_value_store kv { in: r  engine: etcd }  flow f { u -> lb -> api -> kv }', 'the export leaves out `kv`'],
  ['region far "eu-west-1"  cache c { in: far }  flow f { u -> lb -> api -> c }', '`api` has no way to `c`'],
  ['function fn { in: r }  flow f { u -> lb -> api  lb -> fn }', '`lb` has no way to `fn`'],
  ['object_storage o { in: r }  function fn { in: r }  flow f { u -> lb -> api -> o: read  o ~> fn }', '`o` has no way to `fn`'],
])('a flow is broken in %s', async (rest, cause) => {
  expect((await said(`${SERVICE}  ${rest}`, 'flow')).join()).toContain(`The flow \`f\` does not run as designed: ${cause}`);
});

test.each([
  ['automatic', 1],
  ['manual', 0],
])('`promote: %s` in another region gives %d warnings', async (promote, count) => {
  const messages = await said(
    `${SERVICE}  sql_database db { in: r }  flow f { u -> lb -> api -> db }
    region far "eu-west-1" { sql_database copy { follows: db  promote: ${promote} } }`,
    'flow',
  );
  expect(messages).toEqual(Array(count).fill(expect.stringContaining('Writes to `copy` fail until someone promotes it')));
});

test.each([
  // A tenth of the requests is in the 99th percentile of the entry, and a thousandth is not.
  [10, 'expect p99(fast) < 300ms', true],
  [10, 'alert a { when: p99(fast) > 300ms }', true],
  [10, 'alert a { when: throughput(slow) > 30/s }', true],
  [0.1, 'expect p99(fast) < 300ms', false],
  [10, 'expect p99(fast) < 1us', false],
])('with %s percent of slow requests, `%s` is a false alarm: %s', async (share, line, isFalse) => {
  const text = `${SERVICE}  external_service bank { time: 1s }
    flow fast { share: ${100 - share}%  u -> lb -> api }  flow slow { share: ${share}%  u -> lb -> api -> bank }  ${line}`;
  const { files, notes, consequences } = await exported(text);
  const condition = /\w+\(\w+\) . \S+/.exec(line)![0];
  expect(files.find(({ path }) => path === 'main.tf')!.text.includes(condition)).toBe(!isFalse);
  expect(consequences!.filter(({ about }) => about === 'alarm')).toEqual([]);
  expect(notes.filter((note) => note.includes('would fire without a fault'))).toEqual(
    isFalse ? [expect.stringMatching(/`p99\(lb\)` is [\d.]+s\.|`throughput\(lb\)` is 60\/s/)] : [],
  );
});

test('the summary counts an expectation that fails as designed too', async () => {
  const { verdict } = await exported(`${SERVICE}  flow f { u -> lb -> api }  expect p99(f) < 1s  expect cost() < $1/mo`);
  expect(verdict).toBe('As deployed, 1 of 2 expectations fails.');
});

test('a budget that the known bill exceeds fails, although stored files are not billed', async () => {
  const text = `${SERVICE}  object_storage files { in: r }  flow f { u -> lb -> api -> files: write { size: 200KB } }`;
  const bill = verdictsOf(await design(text), { simulate: 'never' }).whole.cost!.value!;
  expect(await said(`${text}  expect cost() < $${Math.round(bill + 50)}/mo`, 'verdict')).toEqual([
    expect.stringMatching(/is not known as designed, and fails as deployed/),
  ]);
});

const withFailingFlow = `${SERVICE}  external_service bank
  flow a { u -> lb -> api }  flow b { u -> lb -> api }  flow pay { share: 10%  u -> lb -> api  api -> bank { errors: 20% } }
  expect errors(a) < 1%  expect errors(b) < 1%`;

test('the default alarm takes the place of a false one that two flows share', async () => {
  const { files, notes } = await exported(withFailingFlow);
  expect(files.find(({ path }) => path === 'main.tf')!.text).not.toMatch(/expected: errors|enabled = false/);
  expect(notes.filter((note) => note.includes('would fire without a fault'))).toHaveLength(2);
});

test.each([
  ['', 'the export copies no backup of `db` to `far`'],
  [
    'disaster_recovery dr { primary: r  secondary: far  strategy: backup_restore }  expect rpo(dr) < 2d',
    'the export replaces the storage of `nightly` with backups of the recovery plan',
  ],
])('a backup to a storage in another region is not deployed as designed, with `%s`', async (rest, cause) => {
  const { consequences } = await exported(`${SERVICE}  dataset rows { size: 10GB }  sql_database db { in: r  holds: rows }
    region far "eu-west-1" { object_storage vault }  backup nightly { of: [db]  to: vault }  flow f { u -> lb -> api -> db }  ${rest}`);
  const messages = consequences!.map(({ message }) => message).join('\n');
  expect(messages).toContain(cause);
  expect(messages).not.toContain('infinite');
});

test('an empty list is not among the settings that are not exported', async () => {
  const { files } = await exported(`${ENTRY}  app_server api { in: r  image: "shop/api:1"  writable: [] }  flow f { u -> lb -> api }`);
  expect(files.find(({ path }) => path === 'README.md')?.text).not.toMatch(/\| `api` \| `writable`/);
});
