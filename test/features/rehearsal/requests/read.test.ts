import { expect, test } from 'vitest';
import { readSamples } from '../../../../src/features/rehearsal/requests/read.js';
import { SampleError, type Sample } from '../../../../src/features/rehearsal/requests/sample.js';
import { Secrets } from '../../../../src/features/rehearsal/requests/secrets.js';
import { CookieJar } from '../../../../src/hosts/local-run/load/cookies.js';
import { identityOf, Requests } from '../../../../src/hosts/local-run/load/requests.js';
import { seeded } from '../../diagram/random.js';

const SIGNS = `S3CR3T @!~'()*"\\%é+#S3CR3T`;

function read(text: string): Promise<Sample[]> {
  return readSamples({
    text,
    environment: { KEY: 'p&ss word', LINES: 'a\nb', SIGNS },
    readBody: async (path) => (path === './a.bin' ? { base64: btoa('\xff{{x}}') } : { error: 'does not exist' }),
  });
}

function sent(sample: Sample, seed = 1) {
  const { body, ...request } = new Requests().ofSetup(sample, identityOf(seed, 0));
  return { ...request, body: body?.toString('latin1') };
}

const FILE = `@base = https://shop.example:8443/api
@page = 2

### Any title
// @name order
# @status 201
POST {{base}}/orders
    ?page={{page}}
    &key={{%$env.KEY}} HTTP/1.1
Host: shop.example
# A comment
Content-Type: application/json
Authorization: Basic ada:{{$processEnv KEY}}

{
  "a": {"b": {{page}}}
}

# A comment on the next request
### login
post /login
Content-Type: application/x-www-form-urlencoded

user=ada
  &next=/

?? status == 302
### upload
PUT {{host}}/files/ä
Content-Type: multipart/form-data; boundary=b

--b

< ./a.bin
--b--
`;

test.each(['\n', '\r\n'])('a file with the line end %j has its requests', async (end) => {
  const samples = await read(FILE.replaceAll('\n', end));
  expect(samples.map(({ name, status, written }) => [name, status, written])).toEqual([
    ['order', 201, 'POST {{base}}/orders?page={{page}}&key={{%$env.KEY}}'],
    ['login', 302, 'POST /login'],
    ['upload', null, 'PUT {{host}}/files/ä'],
  ]);
  expect(samples.map((each) => sent(each))).toEqual([
    {
      method: 'POST',
      path: '/api/orders?page=2&key=p%26ss%20word',
      headers: { 'content-type': 'application/json', authorization: `Basic ${btoa('ada:p&ss word')}` },
      body: '{\n  "a": {"b": 2}\n}',
    },
    expect.objectContaining({ method: 'POST', path: '/login', body: 'user=ada&next=/' }),
    expect.objectContaining({ path: '/files/%C3%A4', body: '--b\r\n\r\n\xff{{x}}\r\n--b--\r\n' }),
  ]);
});

test.each([
  ['http://user:pass@shop.example/a?b=/c#d', '/a?b=/c'],
  ['GET http://{{host}}:{{port}}/a', '/a'],
  ['GET {{baseUrl}}a/b', '/a/b'],
  ['GET {{baseUrl}}', '/'],
  ['GET localhost:3000/a', '/a'],
  ['GET http://shop.example/\n  api/\n  items?a=1&\n  b=2\n  HTTP/1.1', '/api/items?a=1&b=2'],
  ['GET /a?f={"b":[1]}&c=5%&d=%2F', '/a?f=%7B%22b%22:[1]%7D&c=5%25&d=%2F'],
  ['# @no-auto-encoding\nGET /a?f={"b": 1}', '/a?f={"b":%201}'],
])('`%s` has the path %s', async (line, path) => {
  const [sample] = await read(`### a\n${line}`);
  expect(sent(sample).path).toBe(path);
  expect(sample.written).not.toContain('pass');
});

const FORM = 'Content-Type: application/x-www-form-urlencoded';
const JSON_TYPE = 'Content-Type: application/json';
const GRAPHQL = `${JSON_TYPE}\nX-REQUEST-TYPE: GraphQL`;

// The expected bodies follow httpRequestParser.ts of REST Client, and for forms with spaces github.com/AnWeber/httpyac/issues/699.
test.each([
  [JSON_TYPE, '# first\n\n{\n  // "colour": "red",\n  # "size": 3,\n  "url": "//a#b"\n}', '{\n  "url": "//a#b"\n}'],
  [FORM, 'name = buyer &\npassword = two words &\nsum = a = b', 'name=buyer&password=two%20words&sum=a%20=%20b'],
  [FORM, 'name=Zoë&done=a%20b+c&note=100%', 'name=Zo%C3%AB&done=a%20b+c&note=100%25'],
  [FORM, 'q=a & b\n&user[key]={{%$env.KEY}}', 'q=a%20&%20b&user[key]=p%26ss%20word'],
  [`# @no-auto-encoding\n${FORM}`, 'q=a b%&c', 'q=a b%&c'],
  ['Content-Type: {{form}}', 'q=a b', 'q=a%20b'],
  [FORM, '< ./a.bin', '\xff{{x}}'],
  ['Content-Type: application/x-ndjson', '{"index":{}}\n{"a":1}\n\n', '{"index":{}}\n{"a":1}\n'],
  [
    GRAPHQL,
    'query ($n: Int) { items(first: $n) { id } }\n\n{ "n": 5 }',
    JSON.stringify({ query: 'query ($n: Int) { items(first: $n) { id } }', variables: { n: 5 } }),
  ],
  [
    GRAPHQL,
    'query Find {\n  a(text: "{{$env.LINES}}")\n}\n\n{\n  "b": { "c": "{{$processEnv KEY}}", "d": {{$randomInt 1 2}} }\n}',
    JSON.stringify({ query: 'query Find {\n  a(text: "a\nb")\n}', operationName: 'Find', variables: { b: { c: 'p&ss word', d: 1 } } }),
  ],
  [GRAPHQL, '{ a }', '{"query":"{ a }","variables":{}}'],
])('a body is sent as its client sends it: %j %j', async (head, body, expected) => {
  const [sample] = await read(`@form = application/x-www-form-urlencoded\n### a\nPOST /a\n${head}\n\n${body}`);
  expect(sent(sample).body).toBe(expected);
  expect(Object.keys(sent(sample).headers)).toEqual(['content-type']);
});

test.each([
  ['token', ['token']],
  ['data.items[0].id', ['data', 'items', '0', 'id']],
  ['[1].id', ['1', 'id']],
  ['asJson.$.token', ['token']],
  ['$', []],
])('the path `%s` into an answer has its keys', async (written, path) => {
  const [sample] = await read(`@t = {{login.response.body.${written}}}\n### a\nGET /a\nAuthorization: Bearer {{t}}`);
  expect(sample.headers[0][1][1]).toMatchObject({ type: 'body', request: 'login', path });
});

test('a repeated definition, an unused backslash, an indented header and a computed digest are no mistakes', async () => {
  const digest = 'Digest username="ada", realm="shop"';
  const [sample] = await read(`@id = 1\n@id = 1\n@folder = C:\\a\n### a\nGET /{{id}}\n  Authorization: ${digest}`);
  expect(sent(sample)).toMatchObject({ path: '/1', headers: { authorization: digest } });
});

test('a dynamic value changes with each request, and a variable has one value within it', async () => {
  const [sample] = await read('@id = {{$guid}}\n### a\nGET /{{id}}/{{id}}/{{$uuid}}/{{$randomInt 3 6}}');
  const paths = Array.from({ length: 60 }, (_, seed) => sent(sample, seed).path.split('/'));
  expect(paths.every(([, one, same, other]) => one === same && one !== other)).toBe(true);
  expect(paths[0][1]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-a[\da-f]{3}-[\da-f]{12}$/);
  expect(new Set(paths.map((parts) => parts[1])).size).toBe(60);
  expect(new Set(paths.map((parts) => parts[4]))).toEqual(new Set(['3', '4', '5']));
});

const DOUBLING = Array.from({ length: 40 }, (_, level) => `@v${level} = {{v${level + 1}}}{{v${level + 1}}}`).join('\n');

test.each([
  ['', 1, 'has no request'],
  ['GET /a', 1, 'has no name'],
  ['### a\nGET /a\n### a\nGET /b', 4, 'line 2 already has the name a'],
  ['### a\nCONNECT /a', 2, 'Expected a request'],
  ['### a\nGET /a\n{"token": 1}', 3, 'Expected a header'],
  ['### a\nGET /a\nX: {{$env.MISSING}}', 3, 'MISSING is not set'],
  ['### a\nGET /a\nX: {{$env.constructor}}', 3, 'is not set'],
  ['### a\nGET /a\nX: {{$env.LINES}}', 3, 'line break'],
  ['@token = 1\n### a\nGET /{{tokn}}', 3, 'did you mean token?'],
  ['@x = {{x}}\n### a\nGET /{{x}}', 1, 'uses itself'],
  ['### a\nGET /{{$dotenv X}}', 2, 'is not supported'],
  ['### a\nGET /{{$randomInt 5 5}}', 2, 'above the first'],
  ['### a\nGET /{{b.response.body.$..id}}', 2, 'has the form'],
  ['### a\nGET /{{b.response.body./order/id}}', 2, 'has the form'],
  ['@id = 1\n### a\nGET /{{id}}\n###\n@id = 2', 5, 'id is already defined in line 1'],
  ['@text = a\\nb\n### a\nPOST /a\n\n{{text}}', 1, 'text has a backslash'],
  ['### a\nGET /a\nAuthorization: Digest ada {{$env.KEY}}', 3, '`Authorization: Digest` is not supported'],
  ['### a\nGET /a\nAuthorization: AWS id key region:us-east-1', 3, '`Authorization: AWS` is not supported'],
  [`### a\nPOST /a\n${FORM}\n\na=1\nb=2`, 6, 'need an `&`'],
  [`### a\nPOST /a\n${FORM}\n\na=1%+1`, 5, 'an escape for JetBrains'],
  ['### a\n# @status ok\nGET /a', 2, 'from 200 to 599'],
  ['### a\nGET /a\n\n?? body == 1', 4, 'only assertion'],
  ['### a\nGET /a\n\n> {% client.global.set("a", 1) %}', 4, 'Scripts are never run'],
  ['### a\nPOST /a\n\n< ./b.json', 4, './b.json does not exist'],
  [`${DOUBLING}\n@v40 =\n### a\nGET /{{v0}}`, expect.any(Number), 'more than 10000 times'],
])('mistake %# is named with its line', async (text, line, message) => {
  await expect(read(text)).rejects.toMatchObject({ line, message: expect.stringContaining(message) });
});

test('a damaged file gives requests that can be sent, or a mistake without a secret', async () => {
  const random = seeded(7);
  const below = (count: number): number => Math.floor(random() * count);
  const pieces = ['{{', '}}', '\n', '\r', '###', '@', ':', '/', '%', '$', ' ', '\ud800', '< ', '?? ', '{{$env.KEY}}', '{{base}}', '\0'];
  const counts = { read: 0, refused: 0 };
  for (let run = 0; run < 500; run++) {
    let text = FILE;
    for (let edits = 1 + below(3); edits > 0; edits--) {
      const at = below(text.length);
      text = text.slice(0, at) + pieces[below(pieces.length)] + text.slice(at + below(6));
    }
    const result = await read(text).catch((error: unknown) => {
      if (error instanceof SampleError) return error;
      throw error;
    });
    counts[Array.isArray(result) ? 'read' : 'refused']++;
    const shown = Array.isArray(result) ? result.map(({ written }) => written).join() : result.message;
    const requests = Array.isArray(result) ? result.map((each) => sent(each)) : [];
    expect(shown).not.toContain('p&ss');
    expect(
      requests.filter(({ path, headers }) => !/^\/[\x21-\x7e]*$/.test(path) || /[\r\n\0]/.test(Object.values(headers).join())),
    ).toEqual([]);
  }
  expect(Math.min(counts.read, counts.refused)).toBeGreaterThan(50);
});

test('cookies follow their path and their expiry', () => {
  const jar = new CookieJar();
  for (const header of ['a=1; Path=/; Secure', 'b=x=y', 'c=3; path=/', 'd=4; Path=/', 'a=2; Path=/'])
    jar.store(header, '/shop/login?to=/x');
  jar.store('c=; Path=/; Max-Age=0', '/');
  jar.store('d=; Path=/; Expires=Thu, 01 Jan 1970 00:00:00 GMT', '/');
  expect([jar.headerFor('/shop?q'), jar.headerFor('/shopping'), jar.headerFor('/', 'a=9')]).toEqual(['b=x=y; a=2', 'a=2', 'a=9']);
});

function masked(sample: Sample): string {
  const secrets = new Secrets();
  const { path, headers, body } = new Requests([], secrets).ofSetup(sample, identityOf(1, 0));
  const request = { path, headers, body: body?.toString() ?? '' };
  secrets.addRequest(request);
  return [path, ...Object.values(headers), request.body].map((text) => secrets.mask(text)).join(' ');
}

test.each(['{{$env.SIGNS}}', '{{%$env.SIGNS}}', '{{%encoded}}'])(
  '%s is masked at each place, and its neighbours stay as sent',
  async (use) => {
    const samples = await read(`@encoded = {{%$env.SIGNS}}
### query
GET /a%20b?k=${use}
### form
POST /a
${FORM}

n=a b&k=${use}
### graph
POST /a
${GRAPHQL}

{ a(k: "${use}") }`);
    expect(samples.map(masked)).toEqual([
      '/a%20b?k=*** ',
      '/a application/x-www-form-urlencoded n=a%20b&k=***',
      String.raw`/a application/json {"query":"{ a(k: \"***\") }","variables":{}}`,
    ]);
  },
);

test.each([
  'X-Functions-Key: S3CR3T',
  'X-Api-Key: S3CR3T S3CR3T',
  `${FORM}\n\nuser[password]=S3CR3T,S3CR3T (S3CR3T)`,
  `${JSON_TYPE}\n\n{"pass": "S3CR3T\\"S3CR3T", "pin": 73737}`,
  `${GRAPHQL}\n\nmutation { login(password: "S3CR3T") }`,
  'Content-Type: text/xml\n\n<a><wsse:Password Type="text">S3CR3T</wsse:Password></a>',
  'Content-Type: multipart/form-data; boundary="b"\n\n--b\nContent-Disposition: form-data; name=password\nA: b\n\n--S3CR3T\n--b--',
])('a literal credential is masked: %j', async (rest) => {
  expect(masked((await read(`### a\nPOST /a\n${rest}`))[0])).toMatch(/^(?!.*(?:S3CR3T|737)).*\*\*\*/s);
});

test('secrets are masked in their usual encodings, and short ones as whole words', () => {
  const secrets = new Secrets();
  secrets.add('p&ss "word"');
  secrets.add('17');
  secrets.addHeader('authorization', `Basic ${btoa('ada:hunter22')}`);
  secrets.addHeader('set-cookie', 'sid=abcdef; Path=/');
  secrets.addFields('{"access_token": "t0ken-1", "author": "Austen"}');
  const text = String.raw`p%26ss+%22word%22 p&ss \"word\" 17 170 hunter22 sid=abcdef t0ken-1 Austen`;
  expect(secrets.mask(text)).toBe('*** *** *** 170 *** sid=*** *** Austen');
});
