import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { editorEntries } from '../../../src/features/checks/joining/index.js';
import { omissionFindings } from '../../../src/features/checks/conditions/omissions.js';
import { design, findings, repaired, solved } from '../../catalogue/kinds/design.js';
import { workspace } from '../../hosts/cli/run.js';
import { serverInProcess } from '../../hosts/language-server/in-process.js';

const BACKLOG = readFileSync('test/bench/first-use/socorro.arch', 'utf8').replace('replicas: 58', 'replicas: 2');
const LATE = 'queue/late-acknowledgement';

test('an overloaded consumer has its late acknowledgements and the other reading as related places', async () => {
  const [architecture, all] = [await design(BACKLOG), await findings(BACKLOG)];
  const [verdict] = (await solved(BACKLOG)).expectations;
  const reading = omissionFindings(architecture, architecture.expectations[0], { ...verdict, passed: true, failsWith: { wait: null } });
  const consequences = [...all.filter(({ code }) => code === LATE), ...reading];
  expect(consequences.map(({ code }) => code)).toEqual([LATE, 'expectation/other-reading']);
  const shown = editorEntries([...all.filter(({ code }) => code === 'queue/lag-grows'), ...consequences]);
  expect(shown.map(({ related = [] }) => related.slice(1).map(({ message }) => message))).toEqual([
    consequences.map(({ message }) => message),
  ]);
  expect(editorEntries(consequences)).toEqual(consequences);
});

test('the editor keeps apart the late acknowledgements of a consumer that keeps up', async () => {
  const server = await serverInProcess({});
  const uri = 'file:///main.arch';
  await server.write(
    uri,
    `${BACKLOG}\nusers v { rate: 1/h }  message_queue r { engine: sqs  visibility_timeout: 20s }  worker slow { time: 1m }  flow g { v -> r ~> slow }`,
  );
  expect(server.diagnostics(uri).filter(({ code }) => code === LATE)).toMatchObject([{ message: expect.stringMatching(/^r delivers/) }]);
});

test('`check` joins repeats and consequences, and `--details` and the counts have them all', async () => {
  const { spandrel } = workspace({
    'main.arch':
      'cache c\ncache d\nusers u { rate: 1/s }  external_service x { availability: 99% }  flow f { u -> x }  expect availability(f) > 99.9%',
  });
  const [short, long] = [await spandrel('check main.arch'), await spandrel('check main.arch --details')];
  expect(short.out).toMatch(/expectation\/fails\n {4}also: f needs x/);
  expect(short.out).toContain('never expire (and 1 similar: d)');
  expect([short, long].map(({ out }) => out.match(/^main.*(?:no-ttl|above-provider)$/gm)?.length)).toEqual([1, 3]);
  expect(short.err).toBe(long.err);
});

test('the checklist of an editor joins only the reminders with the same fix', async () => {
  const all = await findings('users u { rate: 1/s }  message_queue p  message_queue q  worker w  flow f { u -> p ~> w  u -> q ~> w }');
  const counts = (code: string) => [all, editorEntries(all)].map((list) => list.filter((each) => each.code === code).length);
  expect([counts('queue/not-idempotent'), counts('queue/no-dead-letter')]).toEqual([
    [2, 1],
    [2, 2],
  ]);
});

test('a fix accepts anonymous writes, and names each flow that it covers', async () => {
  const text = `users u { rate: 1/s }  sql_database d
region r {
  web_server w { public: on }
}
flow ping { u -> w -> d: write }  flow edit { u -> w -> d: write }`;
  const after = await repaired(text, (all) => all.find(({ code }) => code === 'public/no-authentication')?.fixes[1]);
  expect(after).toContain('\n  // arch-ignore public/no-authentication: anyone may use ping, edit\n  web_server w');
  expect((await findings(after)).map(({ code }) => code)).not.toContain('public/no-authentication');
});

test.each([
  // 2 × 4 workers, and 10% of 30 requests a second: 2.7 s.
  ['30/s', 'workers: 4', ': if x hangs, a has no free worker within 3s', undefined],
  ['1/s', 'workers: 4', '', true],
  ['assumed 30/s', 'workers: 4', '', true],
  ['30/s', '', '', true],
])('a missing timeout is a reminder unless it soon holds all workers: %s, %s', async (rate, workers, harm, reminder) => {
  const all = await findings(`users u { rate: ${rate} }  app_server a { replicas: 2  ${workers} }  external_service x { time: 100ms }
    flow f { u -> a  10% { a -> x } }`);
  const found = all.find(({ code }) => code === 'external/no-timeout');
  expect([found?.message, found?.reminder]).toEqual([`f: a calls x without a timeout${harm}`, reminder]);
});
