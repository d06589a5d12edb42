import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findings } from '../../../catalogue/kinds/design.js';
import { runs } from '../../../support/campaign.js';
import { architecture } from '../../reading.js';
import { accepted } from './offers.js';

const COMPONENTS = [
  'worker fanout',
  'app_server api',
  'load_balancer lb',
  'dns names',
  'cdn edge { origin: media }\nobject_storage media',
  'users readers { rate: 1/s }',
  'cache timeline',
  'sql_database posts',
  'search_engine finder',
  'message_queue failed\nmessage_queue events { dead_letter: failed }',
];

const withFlow = (text: string): Promise<string> => accepted(`${text}\n<|>`, 'flow');

/** The lines in the body of the last flow. */
const lastBody = (text: string): string[] => text.slice(text.lastIndexOf('flow ')).split(/\n */).slice(1, -1);

test('each flow takes a likely path through components that no flow reaches yet', async () => {
  const first = await withFlow(COMPONENTS.join('\n'));
  expect(lastBody(first)).toEqual([
    'readers -> names { timeout: 10s } -> lb -> api',
    'api -> timeline: read',
    'on miss -> posts: read',
    'api -> events: publish',
    'events ~> fanout',
  ]);
  const second = await withFlow(first);
  expect(lastBody(second)).toEqual(['readers -> names { timeout: 10s } -> edge -> media: read']);
  expect(lastBody(await withFlow(second))).toEqual(['readers -> names { timeout: 10s } -> lb -> api', 'api -> finder: read']);
});

test('a database, a search engine and a bucket each get a flow', async () => {
  let text = 'users u { rate: 1/s }\napp_server api\nobject_storage files\nsearch_engine index\nsql_database meta';
  for (const store of ['meta', 'index', 'files']) {
    text = await withFlow(text);
    expect(lastBody(text).slice(1)).toEqual([`api -> ${store}: read`]);
  }
});

test('the path follows connections, and keeps the flow that expectations name', async () => {
  const design = 'users u { rate: 1/s }\napp_server back\napp_server front\nsql_database other\nsql_database own\n';
  const text = await withFlow(`${design}u -> front -> back -> own\nexpect p99(default) < 1s`);
  expect(lastBody(text)).toEqual(['u -> front { timeout: 10s } -> back', 'back -> own: read']);
  await architecture(text);
});

test('the design is valid, whichever components it has', async () => {
  const others = [
    'schedule name { every: 1h }',
    'function service',
    'web_server visitors',
    'external_service pay',
    'region r { api_gateway gate }',
    'app_server named { time: { list: 1ms, add: 2ms } }',
    'kind shop extends component { web_server w  cache c  flow a { w -> c }  flow b { w -> c } }\nshop us',
  ];
  await fc.assert(
    fc.asyncProperty(fc.shuffledSubarray([...COMPONENTS, ...others]), async (lines) => {
      expect((await architecture(await withFlow(await withFlow(lines.join('\n'))))).flows).toHaveLength(2);
    }),
    { seed: 1, numRuns: runs(25), examples: [[[]]] },
  );
});

test.each([
  'app_server',
  'users app_server worker',
  'users api_gateway app_server message_queue worker',
  'users api_gateway function message_queue worker key_value_store',
  'users load_balancer web_server app_server cache sql_database external_service',
])('the untouched snippets of %s and of a flow have no warning', async (kinds) => {
  let text = '';
  for (const kind of kinds.split(' ')) text = (await accepted(`${text}\n<|>`, kind)).replace(`${kind} name`, `${kind} my_${kind}`);
  const found = (await findings(await withFlow(text))).filter(({ severity }) => severity === 'error' || severity === 'warning');
  expect(found.map(({ code, message }) => `${code} ${message}`)).toEqual([]);
});
