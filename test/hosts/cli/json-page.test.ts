import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { verbsOf } from '../../compatibility/surface.mjs';
import { withoutThreads } from '../../features/optimize/threads.js';
import { DOCUMENTED_VERBS, undocumentedFields } from './json-page.js';
import { workspace } from './run.js';

const SHOP = `let load = 20/s
users u { rate: load }
app_server api { time: 20ms  replicas: 2 }
cache hot
sql_database db
message_queue mail
worker sender
flow buy {
  u -> api
  api -> hot: read
  api -> db: write
  api ~> mail
  mail -> sender
}
expect p99(buy) < 1s
scenario lost { duration: 20s  at 5s: fail db for 5s  expect errors(buy) < 1% }
environment peak { load = 40/s }
`;
const SMALL = 'users u { rate: 9/s }\napp_server api { time: 50ms  replicas: 2 }\nflow f { u -> api }\nexpect p99(f) < 1s\n';

const { spandrel } = workspace(
  {
    'shop.arch': SHOP,
    'small.arch': SMALL,
    'slow.arch': SMALL.replace('50ms', '900ms'),
    'known.json': JSON.stringify({
      version: 1,
      findings: [{ file: 'shop.arch', code: 'cache/no-ttl', component: 'old', message: '', count: 1 }],
    }),
    'load.csv': 'rate,mean (ms)\n4,70\n8,72\n12,75\n',
    'compose.yaml': 'services:\n  api:\n    image: shop/api\n    ports: ["80:80"]\n    depends_on: [db]\n  db:\n    image: postgres:16\n',
  },
  2e5,
);

/** Each command with the section of its output. rehearse.test.ts has `rehearse`, which starts processes. */
const COMMANDS: readonly (readonly [command: string, section?: string])[] = [
  ['check shop.arch --baseline known.json'],
  ['check small.arch --fix-all --dry-run'],
  ['format shop.arch --check'],
  ['solve shop.arch --environment peak --set load=30/s'],
  ['solve shop.arch --all', 'simulate'],
  ['simulate shop.arch --scenario lost --replications 2', 'solve'],
  ['simulate shop.arch --all --replications 1 --duration 20s'],
  ['report small.arch'],
  ['explain slow.arch --duration 20s --replications 1'],
  ['optimize small.arch'],
  ['sweep small.arch --vary api.replicas=1..2'],
  ['diff small.arch slow.arch'],
  ['diff small.arch shop.arch'],
  ['diagram small.arch -o small.svg'],
  ['export terraform shop.arch -o out'],
  ['new first -o first.arch'],
  ['import compose.yaml -o imported.arch'],
  ['kinds cache'],
  ['rules cache/no-ttl'],
];

async function expectDocumented(command: string, section = command.split(' ')[0]): Promise<void> {
  const outcome = await withoutThreads(() => spandrel(`${command} --format json`));
  expect(outcome.out, outcome.err).toMatch(/^\{/);
  expect(undocumentedFields(section, outcome.json)).toEqual([]);
}

test.for(COMMANDS)('the page has each field of `%s`', ([command, section]) => expectDocumented(command, section));

test.each([
  'check shop.arch --fix-all --dry-run',
  'report shop.arch',
  'calibrate small.arch load.csv',
  'compare small.arch slow.arch --size',
])('the page has each field of `%s`', { tags: 'release' }, (command) => expectDocumented(command));

test('the page has each field of a merged sweep', async () => {
  await spandrel('sweep small.arch --vary api.replicas=1..2 --shard 1/1 -o part.json');
  expect(undocumentedFields('sweep', (await spandrel('merge part.json --format json')).json)).toEqual([]);
});

test('the page has a section for each verb with the format json', async () => {
  const verbs: string[] = [];
  for (const verb of verbsOf((await spandrel('--help')).out))
    if ((await spandrel(`${verb} --help`)).out.includes('"json"')) verbs.push(verb);
  expect(DOCUMENTED_VERBS.toSorted()).toEqual(verbs.toSorted());
});

test('the page has no field whose key is a symbol', () => {
  expect(readFileSync(new URL('../../../docs/tables/json.md', import.meta.url), 'utf8')).not.toContain('__@');
});

test('a field is missed when only another type has its name', () => {
  const json = { flows: { buy: { p99: { value: 1, passed: true } } }, expectations: [{ passed: true, method: '' }] };
  expect(undocumentedFields('solve', json)).toEqual(['solve.flows.*.*.passed', 'solve.expectations[].method']);
});
