/** Reads the rules from the exported texts, and sends requests through them with a matcher of its own. */
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { blockingOf } from '../../../../../src/features/export/judgement/differences/consequence.js';
import { withDifferences } from '../../../../../src/features/export/judgement/differences/index.js';
import { draftOf, reconcile, type Exported, type ExportTarget } from '../../../../../src/features/export/index.js';
import { withTexts } from '../../../../../src/features/export/folder/manifest.js';
import { design } from '../../design.js';
import { notesOf, planned } from '../../planned.js';
import { built } from '../../built/index.js';

const PARTS = `region us "us-west-2" { api_gateway gateway  function purge  function status  key_value_store table { engine: dynamodb } }
users writers { rate: 5/s }\n`;
const flow = (name: string, route: string | null, way: string): string =>
  `flow ${name} { ${route === null ? '' : `route: "${route}"`}  writers -> ${way} }\n`;
const cart = (way = 'gateway'): string =>
  flow('clear', 'DELETE /cart', `${way} -> purge -> table: write`) + flow('get', 'GET /cart', `${way} -> status -> table: read`);
const CART = PARTS + cart();

/** A rule with its method, its path and its target. A rule without a path is the default. */
type Rule = readonly [method: string | undefined, path: RegExp | undefined, target: string];

function ofRouteKey(key: string, target: string): Rule {
  if (key === '$default') return [undefined, undefined, target];
  const [method, path] = key.split(' ');
  return [method === 'ANY' ? undefined : method, new RegExp(`^${path.replace('{proxy+}', '.+').replace(/\{\w+\}/g, '[^/]+')}$`), target];
}

function ofHaproxy(text: string): Rule[] {
  const serverOf = (backend: string): string =>
    /return status (\d+)|server-template \S+ \d+ ([\w-]+)/
      .exec(text.split(`\nbackend ${backend}\n`)[1])!
      .slice(1)
      .join('');
  const lines = text.matchAll(/^ {2}(?:use|default)_backend (\w+)(?: if (?:\{ method (\w+) \} )?\{ (path\w*) '?([^ ']+))?/gm);
  return [...lines].map(([, backend, method, by, path]) => [
    method,
    by ? new RegExp(by === 'path_reg' ? path : `^${path}${by === 'path' ? '$' : ''}`) : undefined,
    serverOf(backend),
  ]);
}

interface HttpRoute {
  readonly spec: {
    readonly rules?: {
      readonly matches?: { readonly method?: string; readonly path: { readonly type: string; readonly value: string } }[];
      readonly backendRefs: { readonly name: string }[];
    }[];
  };
}

function ofHttpRoutes(text: string): Rule[] {
  const rules = parseAllDocuments(text).flatMap((each) => (each.toJS() as HttpRoute).spec.rules ?? []);
  return rules.flatMap(({ matches = [], backendRefs }) =>
    matches.map(({ method, path: { type, value } }): Rule => {
      const pattern = type === 'RegularExpression' ? value : `^${value}${type === 'Exact' ? '$' : ''}`;
      return [method, pattern === '^/' && !method ? undefined : new RegExp(pattern), backendRefs[0].name];
    }),
  );
}

interface Form {
  /** The text with the rules of an entry. */
  readonly text: (exported: Exported, entry: string) => string;
  readonly rules: (text: string) => Rule[];
}

const fileOf = ({ files }: Exported, end: string): string => files.find(({ path }) => path.endsWith(end))?.text ?? '';

const FORMS = {
  terraform: {
    text: (exported) => built(exported).text('aws_apigatewayv2_route'),
    rules: (text) =>
      [...text.matchAll(/route_key += "(.+)"\s+target .*integration\.\w+\["(\w+)"\]/g)].map(([, key, to]) => ofRouteKey(key, to)),
  },
  cdk: {
    text: (exported) => fileOf(exported, 'app-stack.ts'),
    rules: (text) =>
      [...text.matchAll(/name: 'Gateway(\w+)',\s+routeKeys: \{((?:[^'}]|'[^']*')*)/g)].flatMap(([, to, keys]) =>
        [...keys.matchAll(/'(.+?)'/g)].map(([, key]) => ofRouteKey(key, to.toLowerCase())),
      ),
  },
  compose: { text: (exported, entry) => fileOf(exported, `haproxy/${entry}.cfg`), rules: ofHaproxy },
  kubernetes: { text: (exported, entry) => fileOf(exported, `${entry}.yaml`), rules: ofHttpRoutes },
} satisfies Partial<Record<ExportTarget, Form>>;

type Name = keyof typeof FORMS;

async function exportOf(text: string, name: Name, previous: string | null = null) {
  const form: Form = FORMS[name];
  const architecture = await design(text);
  const exported = withDifferences(architecture, draftOf(architecture, name, previous));
  const { manifest } = reconcile(exported.files, null, new Map(), { kept: exported.kept });
  const textOf = (entry: string): string => form.text(exported, entry);
  return {
    ...exported,
    textOf,
    manifest: withTexts(manifest.text, new Map(exported.files.map((each) => [each.path, each.text]))),
    blocking: blockingOf(exported).map(({ message }) => message),
    answers: (requests: readonly string[], entry = 'gateway'): string[] =>
      requests.map((request) => {
        const [method, path] = request.split(' ');
        const all = form.rules(textOf(entry));
        const rule = all.find(([wanted = method, pattern]) => wanted === method && pattern?.test(path)) ?? all.find((each) => !each[1]);
        return rule?.[2] ?? '404';
      }),
  };
}

const REQUESTS = ['DELETE /cart', 'GET /cart', 'GET /favicon.ico', 'GET /', 'OPTIONS /cart', 'DELETE /cart/1'];
const CLOSED = ['purge', 'status', '404', '404', '404', '404'];

describe.each(Object.keys(FORMS) as Name[])('A function in %s', (name) => {
  test('gets only its written routes, also at the second export', async () => {
    const first = await exportOf(CART, name);
    for (const { answers, blocking } of [first, await exportOf(CART, name, first.manifest)])
      expect([answers(REQUESTS), blocking]).toEqual([CLOSED, []]);
  });

  test.each([
    ['with one route', [['DELETE /cart', 'purge']], { 'DELETE /cart': 'purge', 'GET /cart': '404' }],
    ['with every path of one method', [['GET /*', 'status']], { 'GET /': 'status', 'GET /a/b': 'status', 'PUT /a': '404' }],
    [
      'with every request',
      [
        ['DELETE /cart/:id', 'purge'],
        ['/*', 'status'],
      ],
      { 'DELETE /cart/7': 'purge', 'DELETE /cart': 'status' },
    ],
    ['without a route', [[null, 'status']], { 'GET /': 'status', 'PUT /a': 'status' }],
    [
      'without a route, beside another',
      [
        ['DELETE /cart', 'purge'],
        [null, 'status'],
      ],
      { 'DELETE /cart': 'purge', 'GET /a': 'status' },
    ],
    [
      'with a route in only one of its flows',
      [
        ['DELETE /cart', 'purge'],
        [null, 'purge'],
      ],
      { 'DELETE /cart': 'purge', 'POST /purge/old': 'purge', 'GET /a': '404' },
    ],
  ] as const)('%s stays reachable', async (_, flows, expected) => {
    const text = PARTS + flows.map(([route, to], index) => flow(`f${index}`, route, `gateway -> ${to}`)).join('');
    const { answers, blocking } = await exportOf(text, name);
    expect([answers(Object.keys(expected)), blocking]).toEqual([Object.values(expected), []]);
  });

  test('with a route that no rule can have breaks its flow, and gets nothing else', async () => {
    const { answers, blocking } = await exportOf(CART.replace('DELETE /cart', 'DELETE /@me'), name);
    expect(answers(['DELETE /@me', 'GET /a', 'GET /cart'])).toEqual(['404', '404', 'status']);
    expect(blocking.join()).toContain('`clear` get 404 instead of reaching `purge`');
  });
});

describe.each(['compose', 'kubernetes'] as const)('In %s', (name) => {
  test('a function behind a load balancer gets only its routes, and a server gets the rest', async () => {
    const text = `${PARTS} load_balancer entry  app_server web { in: us }\n${cart('entry')}`;
    expect((await exportOf(text, name)).answers(REQUESTS, 'entry')).toEqual(CLOSED);
    const { answers } = await exportOf(text + flow('page', 'GET /help', 'entry -> web'), name);
    expect(answers(REQUESTS, 'entry')).toEqual(CLOSED.map((each) => each.replace('404', 'web')));
  });

  test('a balancer of layer 4 warns that it reads no route', async () => {
    const { warnings } = await exportOf(
      `${PARTS} load_balancer entry { layer: l4 }\n${flow('clear', 'DELETE /cart', 'entry -> purge')}`,
      name,
    );
    expect(warnings.map(({ message }) => message).join()).toContain('`purge` runs for every request');
  });
});

test.each(Object.keys(FORMS) as Name[])('A CDN before the gateway in %s opens no function', async (name) => {
  expect((await exportOf(`${PARTS} cdn edge\n${cart('edge -> gateway')}`, name)).answers(REQUESTS)).toEqual(CLOSED);
});

test('A function without a route warns when it gets the requests that other routes exclude', async () => {
  const { warnings } = await exportOf(CART.replace('route: "DELETE /cart"', ''), 'terraform');
  expect(warnings.map(({ message }) => message).join()).toContain('`purge` runs for every request that no rule selects');
});

test('The 404 of a gateway passes the health check of the balancer before it in Compose', async () => {
  const text = `${PARTS} load_balancer entry { health_check: { interval: 1s } }\n${cart('entry -> gateway')}`;
  expect((await exportOf(text, 'compose')).textOf('entry')).toContain('http-check expect status 200-399,404');
  expect((await exportOf(text.replace('GET /cart', '/*'), 'compose')).textOf('entry')).toMatch(/httpchk GET \/\n {2}timeout/);
});

test.each([
  ['gateway', '/cart?deep=1', 'HTTPS'],
  ['gateway', '/health', 'TCP'],
  ['edge -> gateway', '/cart', 'HTTPS'],
  ['edge -> gateway', '/health', 'TCP'],
])('Route 53 checks `%s` at %s with %s', async (way, path, protocol) => {
  const plan = await planned(
    `${PARTS} cdn edge  dns names "shop.example.com" { routing: weighted  health_check: { interval: 10s, path: "${path}" } }\n${cart(`names -> ${way}`)}`,
  );
  expect(plan.domains[0].records.map(({ health }) => health?.protocol)).toEqual([protocol]);
  expect(notesOf(plan, 'names').includes('with 404')).toBe(protocol === 'TCP');
});
