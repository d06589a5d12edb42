import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { withChecks } from '../../../src/api/rehearsal-checks.js';
import { planRehearsal } from '../../../src/api/rehearsal-plan.js';
import type { Probe } from '../../../src/features/rehearsal/probe/probe.js';
import { Secrets } from '../../../src/features/rehearsal/requests/secrets.js';
import { Requests } from '../../../src/hosts/local-run/load/requests.js';
import { addEnvironmentSecrets, runChecks } from '../../../src/hosts/local-run/rehearsal/checks.js';
import { design } from '../../features/export/design.js';
import { EQUIPPED } from '../../features/rehearsal/setup/planned.js';

const PARTS = `users people { rate: 2/s }
cdn edge { hit_ratio: 80% }
app_server front { time: 5ms }
app_server web { time: 5ms }
worker mailer { time: 5ms }
sql_database db { engine: postgres }
cache pages
message_queue jobs { engine: rabbitmq }
external_service cards { time: 5ms }
external_service flaky { time: 5ms  availability: 50% }
`;
const READS = 'people -> web -> db: read';

async function checksOf(flow: string, text?: string, commands = ['web']) {
  const architecture = await design(`${PARTS}flow loans {\nroute: "GET /loans/:id"\n${flow}\n}`);
  const planned = planRehearsal(architecture, { shrink: 1, commands: Object.fromEntries(commands.map((id) => [id, 'true'])) }, EQUIPPED);
  const file = {
    label: 'a.http',
    environment: { PASSWORD: 'hunter22', KEY: 'ENV5s@cret!x' },
    readBody: async () => ({ error: 'is missing' }),
  };
  return withChecks(architecture, planned, text === undefined ? undefined : { ...file, text });
}

/** `call` sends a byte through each tap. It arrives after so many further reads of the taps. */
type Program = (request: IncomingMessage, response: ServerResponse, call: (reads?: number) => void, count: number) => unknown;

async function checked(flow: string, program: Program, text?: string, change = (probe: Probe): Probe => probe, commands?: string[]) {
  const { plan } = await checksOf(flow, text, commands);
  let [reads, count] = [0, 0];
  const arrivals: number[] = [];
  const call = (later = 0): void => void arrivals.push(reads + later);
  const server = createServer((request, response) => void program(request, response, call, ++count)).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const secrets = new Secrets();
  addEnvironmentSecrets(plan, secrets);
  return runChecks(
    { ...plan, probes: plan.probes?.map(change) ?? [] },
    {
      secrets,
      requests: new Requests(plan.samples?.calls, secrets),
      portOf: () => (server.address() as AddressInfo).port,
      traffic: () => {
        const bytes = arrivals.filter((at) => at <= reads).length;
        reads++;
        return new Map(plan.taps.map(({ port }) => [port, { bytes, writes: 0 }]));
      },
    },
  );
}

function answering(statusOf: (count: number, url: string) => number): Program {
  return ({ url = '' }, response, call, count) => {
    call();
    response.writeHead(statusOf(count, url), { location: '/login' }).end();
  };
}

describe('the plan', () => {
  it.each([
    [READS, ['web -> db 0']],
    ['people -> edge -> web -> db: read', ['web -> db 0']],
    ['people -> web\n10% { web -> db: read }', []],
    ['people -> web\nweb -> pages: read on miss -> db: read', ['web -> pages 0']],
    ['people -> web\nweb -> cards on failure -> db: write', ['web -> cards 0']],
    ['people -> web ~> jobs ~> mailer -> cards', ['web -> jobs 5', 'mailer -> cards 30']],
    ['people -> web -> front ~> jobs ~> mailer -> cards', ['web -> front 0']],
    ['people -> front ~> jobs ~> mailer -> cards', ['mailer -> cards 30']],
  ])('of `%s` requires %j', async (flow, expected) => {
    const commands = ['web', 'mailer'].filter((id) => flow.includes(id));
    const { probes = [] } = (await checksOf(flow, undefined, commands)).plan;
    expect(probes.flatMap(({ calls }) => calls.map(({ from, to, wait }) => `${from} -> ${to} ${wait}`))).toEqual(expected);
  });

  it.each([
    ['people -> front -> web', ['web'], { reason: 'behind-stand-in', standIn: 'front' }],
    ['people -> front', [], { reason: 'no-command' }],
  ])('of `%s` names the sample that it does not send', async (flow, commands, reason) => {
    const { unsentSamples, plan } = await checksOf(flow, '### loans\nGET /a', commands);
    expect([unsentSamples, plan.samples?.calls]).toEqual([[{ flow: 'loans', ...reason }], []]);
  });

  it.each([
    ['people -> web', false],
    ['people -> edge -> web', true],
  ])('of `%s` accepts 200 in place of a declared status: %s', async (flow, expected) => {
    const { samples, probes } = (await checksOf(flow, '### loans\n# @status 302\nGET /a')).plan;
    const { request } = probes![0] as Extract<Probe, { type: 'server' }>;
    expect([200, 302, 301].map((status) => new Requests(samples?.calls).isAnswered(request, { status, body: Buffer.of() }))).toEqual([
      expected,
      true,
      false,
    ]);
  });

  it.each([
    ['### loan\nGET /a', 'a.http:2: The design has no flow loan; did you mean loans?'],
    ['### loans\nGET /a\n### books\nGET /b', 'a.http:4: The design has no flow books'],
    ['### loans\nGET /{{login.response.headers.X}}', 'needs a set-up request login'],
    ['### loans\nGET /{{$cookie a}}', 'needs a set-up request'],
  ])('refuses %j', async (text, message) => {
    await expect(checksOf(READS, text)).rejects.toThrow(message);
  });
});

describe('the probe', () => {
  it.each([302, 401, 404, 429, 500])('stops a service that answers %d', async (status) => {
    const program = answering(() => status);
    expect(await checked(READS, program)).toMatchObject({ answer: { status, location: '/login' }, problem: { type: 'status' } });
  });

  it('stops a service that knows only some of the IDs', async () => {
    const program = answering((_, url) => (Number(url.split('/').pop()) <= 500 ? 200 : 404));
    expect(await checked(READS, program)).toMatchObject({ answer: { status: 404 } });
  });

  it.each([
    [READS, (count: number) => count === 1, true],
    [READS, (count: number) => count % 4 !== 0, false],
    ['people -> web { retries: 5 }\nweb -> flaky', (count: number) => count % 4 !== 0, true],
  ])('tolerates only the failures that `%s` explains', async (flow, fails, isTolerated) => {
    const program = answering((count) => (fails(count) ? 502 : 200));
    expect((await checked(flow, program)) === null).toBe(isTolerated);
  });

  it('stops a service that makes a call only once, as a poller or a cache does', async () => {
    const stop = await checked(READS, (_, response, call, count) => [count === 2 && call(), response.end('Log in')]);
    expect(stop).toMatchObject({ answer: { body: 'Log in' }, problem: { type: 'missing-call', to: 'db', seen: 1, answered: 5 } });
  });

  it('stops a service that only reads where the design writes', async () => {
    const stop = await checked(
      'people -> web -> db: read\nweb -> db: write',
      answering(() => 200),
    );
    expect(stop?.problem).toMatchObject({ type: 'missing-call', to: 'db', isWrite: true, seen: 0 });
  });

  it.each(['# @includes "Success"\nGET /a', 'GET /a\n\n?? body includes "Success"'])(
    'finds an error with the status 200 by %j',
    async (request) => {
      const problemOf = async (body: string) =>
        (await checked(READS, (_, response, call) => [call(), response.end(body)], `### loans\n${request}`))?.problem;
      expect(await problemOf('{"result":"Success"}')).toBeUndefined();
      expect(await problemOf('{"error":"badtoken"}')).toEqual({ type: 'missing-text', text: '"Success"' });
      const { samples, probes } = (await checksOf(READS, `### loans\n${request}`)).plan;
      const isAnswered = (body: string) =>
        new Requests(samples.calls).isAnswered(probes[0].request, { status: 200, body: Buffer.from(body) });
      expect([isAnswered('"Success"'), isAnswered('"Failure"')]).toEqual([true, false]);
    },
  );

  it.each([
    ['{"errors":[{"message":"no such user"}],"data":null}', '', { type: 'error-field', field: 'errors' }],
    ['{"error":{"code":"badtoken"}}', '', { type: 'error-field', field: 'error' }],
    ['{"error":{"code":"badtoken"}}', '# @status 200\n', undefined],
    ['{"error":null,"errors":[],"data":{"error":1}}', '', undefined],
    ['error', '', undefined],
  ])('judges the body %s of the sample %j', async (body, tag, problem) => {
    expect((await checked(READS, (_, response, call) => [call(), response.end(body)], `### loans\n${tag}GET /a`))?.problem).toEqual(
      problem,
    );
  });

  it('sends more requests when only some have had the call', async () => {
    const stop = await checked(READS, (_, response, call, count) => [count <= 3 && call(), response.end()]);
    expect(stop?.problem).toMatchObject({ type: 'missing-call', seen: 3 });
  });

  it('waits for an asynchronous call, but not for ever', async () => {
    const flow = 'people -> web ~> jobs ~> mailer';
    expect(await checked(flow, (_, response, call) => [response.end(), call(15)])).toBeNull();
    const brief = (probe: Probe): Probe => ({ ...probe, calls: probe.calls.map((each) => ({ ...each, wait: 0.01 })) });
    expect(await checked(flow, (_, response) => response.end(), undefined, brief)).toMatchObject({ problem: { to: 'jobs', seen: 0 } });
    const ofWorker = await checked(
      'people -> front ~> jobs ~> mailer -> cards',
      (_, response) => response.end(),
      undefined,
      (probe) => brief(probe),
      ['mailer'],
    );
    expect(ofWorker).toMatchObject({ component: 'mailer', problem: { to: 'cards', seen: 0 } });
  });

  it('ends at a request that hangs, and at broken connections', async () => {
    const hanging: Program = (_, response, _call, count) => count === 1 && response.end();
    const stop = await checked('people -> web', hanging, undefined, (probe) => ({ ...probe, patience: 0.05 }));
    expect(stop?.problem).toEqual({ type: 'timeout', seconds: 0.05 });
    expect((await checked('people -> web', ({ socket }) => socket.destroy()))?.problem.type).toBe('no-answer');
  });
});

describe('the set-up', () => {
  const LOGIN = `### form
GET /login
### login
POST /login?key={{$env.PASSWORD}}
X-Csrf: {{$cookie csrf}}
### loans
GET /loans/{{login.response.body.$.ids[0]}}
X-Pass: {{login.response.headers.X-Pass}}
`;
  const site =
    (last: Program, status = 302): Program =>
    (request, response, call, count) => {
      if (count === 1) return response.writeHead(200, { 'set-cookie': 'csrf=c5rf-c5rf' }).end();
      if (count > 2) return last(request, response, call, count);
      if (request.headers['x-csrf'] !== 'c5rf-c5rf') return response.writeHead(403).end();
      return response.writeHead(status, { 'set-cookie': 'sid=s3ss10n', 'x-pass': 'pa55pa55' }).end('{"ids": [9007199254740993]}');
    };

  it('gives its cookies and values to the flows, and no failure shows them', async () => {
    const seen = new Set<string>();
    const echo: Program = ({ url, headers }, response) => {
      const text = `${url} ${headers.cookie} ${String(headers['x-pass'])} hunter22`;
      seen.add(text);
      response.writeHead(400).end(text);
    };
    const stop = await checked(READS, site(echo), LOGIN);
    expect([...seen]).toEqual(['/loans/9007199254740993 csrf=c5rf-c5rf; sid=s3ss10n pa55pa55 hunter22']);
    expect(stop).toMatchObject({
      request: 'GET /loans/{{login.response.body.$.ids[0]}}',
      answer: { body: '/loans/*** csrf=***; sid=*** *** ***' },
    });
  });

  it('shows the body that it has sent, and no secret of the request', async () => {
    const text = `@key = {{$env.KEY}}
### login
POST /login?api_key=LITERAL1secret&k={{%key}}
Authorization: Basic buyer:{{$env.PASSWORD}}
X-Functions-Key: HEADER2secret
Content-Type: multipart/form-data; boundary=b

--b
Content-Disposition: form-data; name="password"

MULTI3secret
--b--
### loans
GET /loans/1`;
    const echo: Program = ({ url, headers }, response) =>
      response.writeHead(401).end([url, headers.authorization, headers['x-functions-key'], headers['content-type']].join(' '));
    expect(await checked(READS, echo, text)).toMatchObject({
      request: 'POST /login?api_key=***&k={{%key}}',
      sentBody: '--b\r\nContent-Disposition: form-data; name="password"\r\n\r\n***\r\n--b--\r\n',
      answer: { body: '/login?api_key=***&k=*** *** *** multipart/form-data; boundary=b' },
    });
  });

  it.each([
    [LOGIN, 302, null],
    [LOGIN, 401, { type: 'status' }],
    [LOGIN.replace('POST', '# @status 200\nPOST'), 302, { type: 'status', expected: 200 }],
    [LOGIN.replace('ids[0]', 'id'), 200, { type: 'missing-value', reference: 'login.response.body.$.id' }],
    [LOGIN.replace('cookie csrf', 'cookie xsrf'), 200, { type: 'missing-value', reference: '$cookie xsrf' }],
  ])('has the outcome of case %#', async (text, status, problem) => {
    const program = site(
      answering(() => 200),
      status,
    );
    expect({ problem: (await checked(READS, program, text))?.problem ?? null }).toMatchObject({ problem });
  });
});
