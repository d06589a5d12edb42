import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findings, solved } from '../../../catalogue/kinds/design.js';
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
    'readers -> names -> lb -> api',
    'api -> timeline: read',
    'on miss -> posts: read',
    'api -> events: publish',
    'events ~> fanout',
  ]);
  const second = await withFlow(first);
  expect(lastBody(second)).toEqual(['readers -> names -> edge -> media: read']);
  expect(lastBody(await withFlow(second))).toEqual(['readers -> names -> lb -> api', 'api -> finder: read']);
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
  expect(lastBody(text)).toEqual(['u -> front -> back', 'back -> own: read']);
  await architecture(text);
});

test('the design is valid, whichever components it has', { tags: 'release' }, async () => {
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
    fc.property(fc.shuffledSubarray([...COMPONENTS, ...others]), async (lines) => {
      expect((await architecture(await withFlow(await withFlow(lines.join('\n'))))).flows).toHaveLength(2);
    }),
    { seed: 1, numRuns: runs(25), examples: [[[]]] },
  );
});

test.each([
  ['app_server', ''],
  ['users app_server worker', ''],
  ['users api_gateway app_server message_queue worker', 'gateway/no-rate-limit'],
  ['users api_gateway function message_queue worker key_value_store', 'gateway/no-rate-limit public/no-authentication backup/missing'],
  [
    'users load_balancer web_server app_server cache sql_database external_service',
    'lb/no-redundancy lb/no-rate-limit public/no-tls cache/no-ttl sql/no-backup external/no-timeout',
  ],
])('the untouched snippets of %s and of a flow warn only of unstated protections, each with a fix', async (kinds, codes) => {
  let text = '';
  for (const kind of kinds.split(' ')) text = (await accepted(`${text}\n<|>`, kind)).replace(`${kind} name`, `${kind} my_${kind}`);
  // The author types the rate over its placeholder.
  const design = (await withFlow(text)).replace('assumed 20/s', '20/s');
  const found = (await findings(design)).filter(({ severity }) => severity === 'error' || severity === 'warning');
  expect(found.map(({ code }) => code).join(' ')).toBe(codes);
  expect(found.filter(({ fixes }) => !fixes?.length).map(({ code }) => code)).toEqual([]);
});

test('the first design has a verdict once the author has typed its rate', async () => {
  let text = (await accepted('<|>', 'users')).replace('name', 'people');
  for (const word of ['puma', 'postgres']) text = (await accepted(`${text}\n${word}<|>`, word)).replace(' name', ` my_${word}`);
  const design = await accepted(`${await withFlow(text)}\n<|>`, 'expect');
  const verdictAt = async (rate: string): Promise<boolean | null | undefined> =>
    (await solved(design.replace('assumed 20/s', rate))).expectations[0]?.passed;
  // One core serves 333 requests of 3 ms in a second.
  expect([await verdictAt('assumed 20/s'), await verdictAt('20/s'), await verdictAt('500/s')]).toEqual([null, true, false]);
});
