import { beforeAll, expect, test } from 'vitest';
import { build } from '../../support/built.js';
import { workspace } from './run.js';
import { sampled } from '../../support/sample.js';

const SERVER = `const mode = process.argv[2];
let count = 0;
require('node:http').createServer(async (request, response) => {
  const { method, url, headers } = request;
  let body = '';
  for await (const chunk of request) body += chunk;
  console.log(method, url, headers.cookie, body);
  if (url === '/login') return response.writeHead(303, { 'set-cookie': 'sid=s3ss10n' }).end();
  if (mode === 'dies' && ++count > 12) process.exit(1);
  if (mode === 'dies' || mode === 'idle') return response.end();
  if (method !== 'PUT' || url !== '/cart?n=1' || body !== 'two books' || headers.cookie !== 'sid=s3ss10n')
    return response.writeHead(302, { location: '/login' }).end();
  await fetch(process.env.CARDS_URL).then((answer) => answer.text());
  response.writeHead(303, { location: '/done' }).end();
}).listen(process.env.PORT, process.env.HOST);
`;

const REQUESTS = `### login
POST https://shop.example/login

user=ada&password=hunter22

### buy
# @status 303
PUT https://shop.example/cart?n=1
Host: shop.example

< ./body.txt
`;

const shop = (way: string): string => `users people { rate: 20/s }
load_balancer lb
app_server web { replicas: 2  time: 1ms }
external_service cards { time: 1ms  availability: 100% }
flow buy { route: "GET /cart"  ${way} }
`;

const { spandrel } = workspace({
  'proxy.arch': shop('people -> lb -> web -> cards'),
  'direct.arch': shop('people -> web -> cards'),
  'alone.arch': shop('people -> web'),
  'server.cjs': SERVER,
  'http/a.http': Buffer.from(`\uFEFF${REQUESTS.replaceAll('\n', '\r\n')}`, 'utf16le'),
  'http/body.txt': 'two books',
  'http/wrong.http': REQUESTS.replace('n=1', 'n=2'),
});

function rehearse(options: string, mode = ''): ReturnType<typeof spandrel> {
  return spandrel([
    ...`rehearse ${options} --duration 2s --shrink 1 --imitate --run`.split(' '),
    `web="${process.execPath}" server.cjs ${mode}`,
  ]);
}

const SLOW = { timeout: 120_000 };

beforeAll(() => build(), 300_000);

test.each(sampled('rehearsed logins', ['proxy.arch', 'direct.arch'], 1))(
  'a sample with a login reaches the replicas of %s',
  { tags: 'release' },
  async (file) => {
    const { exit, json } = await rehearse(`${file} --requests http/a.http --json`);
    expect(json).toMatchObject({
      failedProbe: null,
      measured: { flows: { buy: { errors: { value: 0 } } } },
      notes: expect.arrayContaining([expect.stringMatching(/^Set-up requests.*: login\.$/)]),
    });
    expect(exit).toBe(0);
  },
);

test('a redirect to the login stops the rehearsal, and the log has no secret', SLOW, async () => {
  const { exit, out, err } = await rehearse('proxy.arch --requests http/wrong.http');
  expect(out).toMatch(
    /web answered the flow buy with 302, and 303 is expected[\s\S]*Request +PUT \/cart\?n=2\nSent body +two books\n.*302\nLocation +\/login\n/,
  );
  expect(out).toContain('  POST /login undefined user=ada&password=***\n  PUT /cart?n=2 sid=*** two books');
  expect([exit, err]).toEqual([2, expect.stringContaining('1 flow failed the probe')]);
});

test('a service that skips its call has a document without verdicts', SLOW, async () => {
  const { exit, json } = await rehearse('direct.arch --json', 'idle');
  const failedProbe = { flow: 'buy', request: 'GET /cart', problem: { type: 'missing-call', to: 'cards', seen: 0 } };
  expect(json).toMatchObject({ elapsed: 0, verdicts: [], unansweredFlows: ['buy'], failedProbe });
  expect(exit).toBe(2);
});

test('a crash fails a rehearsal without expectations', { tags: 'release' }, async () => {
  const { exit, json, err } = await rehearse('alone.arch --json', 'dies');
  expect(json).toMatchObject({
    failedProbe: null,
    crashes: expect.arrayContaining([{ process: expect.any(String), at: expect.any(Number), log: expect.any(String) }]),
  });
  expect([exit, err]).toEqual([2, expect.stringMatching(/replicas? crashed/)]);
});
