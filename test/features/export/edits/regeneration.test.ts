import { describe, expect, test } from 'vitest';
import { memoise } from '../../../../src/base/index.js';
import { exportArchitecture, MANIFEST, reconcile, type Exported } from '../../../../src/features/export/index.js';
import { built } from '../built/index.js';
import { design } from '../design.js';

interface Design {
  readonly regions?: string;
  readonly names?: Readonly<Record<string, string>>;
  readonly home?: string;
}

/** One of each data store, with configurable names, and a service that calls them all. */
function stores({ regions = 'region east "us-east-1" { zones: 2 }', names = {}, home = 'east' }: Design = {}): string {
  const name = (of: string): string => names[of] ?? of;
  return `
    ${regions}
    app_server ${name('web')} { in: ${home} }
    sql_database ${name('orders')} { in: ${home} storage: 50GiB replicas: 1 }
    cache ${name('sessions')} { in: ${home} replicas: 1 }
    object_storage ${name('files')} { in: ${home} }
    key_value_store ${name('carts')} { in: ${home} engine: dynamodb }
    message_queue ${name('jobs')} { in: ${home} }
    ${name('web')} -> ${name('orders')}
    ${name('web')} -> ${name('sessions')}
    ${name('web')} -> ${name('files')}
    ${name('web')} -> ${name('carts')}
    ${name('web')} -> ${name('jobs')}`;
}

const EXPORTED = ['terraform', 'cdk'] as const;
type Target = (typeof EXPORTED)[number];

/** Several exports into the same folder, one after the other. */
const regenerated = memoise((...all: Parameters<typeof exportedLast>) => JSON.stringify(all), exportedLast, 50);

async function exportedLast(target: Target, ...texts: string[]): Promise<Exported & { manifest: string }> {
  const previous: string | null = texts.length > 1 ? (await regenerated(target, ...texts.slice(0, -1))).manifest : null;
  const last = exportArchitecture(await design(texts.at(-1)!), target, previous);
  return { ...last, manifest: reconcile(last.files, previous, new Map(), { kept: last.kept }).manifest.text };
}

const textOf = ({ files }: Exported, path: string): string => files.find((file) => file.path === path)?.text ?? '';

const addresses = (exported: Exported): string[] => built(exported).addresses();
/** The attributes whose change makes AWS replace a resource. Throws for a reference to an undeclared address. */
const names = (exported: Exported): string[] =>
  built(exported)
    .text()
    .match(/^ {2}(?:name|name_prefix|bucket_prefix|identifier|replication_group_id|cidr_block) += .*$/gm) ?? [];
const moves = (exported: Exported): string[] =>
  [...textOf(exported, 'moved.tf').matchAll(/from = (\S+)\n {2}to {3}= (\S+)/g)].map(([, from, to]) => `${from} -> ${to}`);

test.each(EXPORTED)('A renamed architecture keeps its names on AWS, with a note: %s', async (target) => {
  const named = (name: string): string => `architecture ${name}\n${stores()}`;
  const before = await regenerated(target, named('shop'));
  const after = await regenerated(target, named('shop'), named('store'));
  const text = ({ files }: Exported): string[] => files.filter(({ path }) => /\.(?:tf|ts)$/.test(path)).map((file) => file.text);
  expect(text(after)).toEqual(text(before));
  expect(after.notes.join('\n')).toContain('Its names on AWS begin with `shop`');
  expect(JSON.stringify(text(await regenerated(target, named('store'))))).not.toContain('shop');
});

const WEST = 'region west "eu-west-1" { zones: 2 }';
const EAST = 'region east "us-east-1" { zones: 2 }';
/** A component in the other region, so that the region is exported. */
const THERE = '\nsql_database copies { in: west }\n';

describe.each([
  ['after', `${EAST}\n${WEST}`],
  ['before', `${WEST}\n${EAST}`],
])('A second region, written %s the first', (_, regions) => {
  test('changes no address, name or network of the first in Terraform', async () => {
    const alone = await regenerated('terraform', stores());
    const both = await regenerated('terraform', stores(), stores({ regions }) + THERE);
    expect(addresses(alone)).toContain('module.network[0].aws_vpc.this');
    expect(addresses(both)).toEqual(expect.arrayContaining(addresses(alone)));
    expect(names(both)).toEqual(expect.arrayContaining(names(alone)));
    expect(addresses(both)).toContain('module.network-in-west[0].aws_vpc.this');
    const networks = /variable "(\w*vpc_cidr)" \{[^}]*?default += "(.*?)"/g;
    expect(Object.fromEntries([...textOf(both, 'variables.tf').matchAll(networks)].map(([, name, cidr]) => [name, cidr]))).toEqual({
      vpc_cidr: '10.0.0.0/16',
      west_vpc_cidr: '10.1.0.0/16',
    });
  });

  test('changes no stack of the first in the CDK', async () => {
    const alone = await regenerated('cdk', stores());
    const both = await regenerated('cdk', stores(), stores({ regions }) + THERE);
    const stacks = (of: Exported): string[] =>
      [...textOf(of, 'lib/stacks.ts').matchAll(/prefix \+ '(-[\w-]+)'/g)].map(([, name = '']) => name);
    expect(stacks(alone)).toEqual(['-network', '-data', '-app']);
    expect(stacks(both)).toEqual(expect.arrayContaining([...stacks(alone), '-west-network', '-west-data']));
    expect(textOf(both, 'lib/data-stack.ts')).toBe(textOf(alone, 'lib/data-stack.ts'));
  });

  test('can be removed again without changes to the other, in either order', async () => {
    const one = stores();
    const two = stores({ regions }) + THERE;
    expect(addresses(await regenerated('terraform', one, two, one))).toEqual(addresses(await regenerated('terraform', one)));
    const last = await regenerated('terraform', one, two, `${WEST}${THERE}`);
    expect(addresses(last)).toContain('module.network-in-west[0].aws_vpc.this');
    expect(addresses(last)).not.toContain('module.network[0].aws_vpc.this');
  });
});

test('A first region for a design without one changes no address', async () => {
  const nowhere = 'web_server web { } sql_database orders { } web -> orders';
  const there =
    'region home_of_all "us-east-1" { } web_server web { in: home_of_all } sql_database orders { in: home_of_all } web -> orders';
  expect(addresses(await regenerated('terraform', nowhere, there))).toEqual(addresses(await regenerated('terraform', nowhere)));
});

test('Additional zones do not change the addresses of existing subnets', async () => {
  const cidrs = (of: Exported): string[] =>
    (textOf(of, 'main.tf') + textOf(of, 'modules/network/main.tf')).match(/cidrsubnet\(.*\)|subnet_bits += .*/g) ?? [];
  const two = await regenerated('terraform', stores());
  const three = await regenerated('terraform', stores({ regions: 'region east "us-east-1" { zones: 3 }' }));
  expect(cidrs(two)).toHaveLength(3);
  expect(cidrs(three)).toEqual(cidrs(two));
});

describe('A renamed component', () => {
  const NAMES = { web: 'shop', orders: 'purchases', sessions: 'logins', files: 'pictures', carts: 'baskets', jobs: 'work' };
  const before = stores();
  const after = stores({ names: NAMES });

  test('has `moved` blocks for all its resources, and keeps its names on AWS', async () => {
    const old = await regenerated('terraform', before);
    const now = await regenerated('terraform', before, after);
    expect(names(now)).toEqual(names(old));
    const moved = new Map(moves(now).map((move) => move.split(' -> ') as [string, string]));
    expect(addresses(old).map((address) => address.replace(/^\w+\.[\w-]+/, (start) => moved.get(start) ?? start))).toEqual(addresses(now));
    expect(moved.get('module.orders')).toBe('module.purchases');
    expect(textOf(now, 'README.md')).toContain('module.purchases');
    expect(now.notes.join('\n')).toContain(
      'purchases: It was `orders` in the last export and keeps its names on AWS, so that its resources are not replaced',
    );
  });

  test('keeps its earlier `moved` blocks, as a chain of all its names', async () => {
    const third = stores({ names: { ...NAMES, orders: 'sales' } });
    expect(moves(await regenerated('terraform', before, after, after))).toEqual(moves(await regenerated('terraform', before, after)));
    const isOfDatabase = (move: string): boolean => move.split(' -> ').includes('module.purchases');
    const chain = moves(await regenerated('terraform', before, after, third)).filter(isOfDatabase);
    expect(chain).toEqual(['module.orders -> module.purchases', 'module.purchases -> module.sales']);
    const back = await regenerated('terraform', before, after, before);
    expect(addresses(back)).toEqual(addresses(await regenerated('terraform', before)));
    expect(moves(back).filter(isOfDatabase)).toEqual(['module.purchases -> module.orders']);
  });

  test('keeps its construct IDs in the CDK', async () => {
    const made = (of: Exported): string[] =>
      of.files.flatMap(({ path, text }) =>
        path.endsWith('-stack.ts') ? [...text.matchAll(/\(this, '(\w+)'/g)].map(([, id = '']) => id) : [],
      );
    const old = made(await regenerated('cdk', before));
    expect(old).toContain('Orders');
    expect(made(await regenerated('cdk', before, after))).toEqual(old);
  });

  test('can give its old name to a new component', async () => {
    const renamed = stores({ names: { orders: 'purchases' } });
    const now = await regenerated('terraform', before, renamed, `${renamed}\nsql_database orders { in: east storage: 20GiB }`);
    for (const name of ['purchases', 'orders_2']) expect(built(now).addresses(`module.${name}`)).not.toEqual([]);
    const identifiers = names(now).filter((line) => line.includes('identifier'));
    expect(new Set(identifiers).size).toBe(identifiers.length);
  });

  test('is recognised by the last part of its ID if only its parent was renamed', async () => {
    const parts = (outer: string): string => `
      ${EAST}
      kind pair extends placed {
        app_server a { }
        app_server b { }
        sql_database one { }
        sql_database two { }
        a -> one
        b -> two
      }
      pair ${outer} { in: east }`;
    const now = await regenerated('terraform', parts('left'), parts('right'));
    expect(moves(now)).toContain('module.left_one -> module.right_one');
    expect(moves(now)).toContain('module.left_two -> module.right_two');
  });

  test('with changed properties gets a warning on its deletion, with a way to keep it', async () => {
    const now = await regenerated('terraform', 'sql_database a { storage: 10GiB }', 'sql_database b { storage: 20GiB }');
    expect(now.notes.join('\n')).toContain(
      'b: It is new, and `a`, of the same kind, is no longer in the design: AWS will delete that one with its data.',
    );
    expect(moves(now)).toEqual([]);
  });

  test('is not matched if the match is ambiguous', async () => {
    const now = await regenerated('terraform', 'sql_database a { } sql_database b { }', 'sql_database c { } sql_database d { }');
    expect(moves(now)).toEqual([]);
    expect(addresses(now)).toContain('module.c.aws_db_instance.primary["1"]');
  });
});

describe('The names in a manifest are untrusted', () => {
  const keeping = (kept: object): string =>
    JSON.stringify({ version: 2, kept: { project: 'design', home: null, components: [], ...kept }, files: [] });
  const entry = (id: string, key: unknown, labels: unknown = [key], more = {}): unknown => ({
    id,
    kind: 'sql_database',
    key,
    labels,
    print: 'x',
    ...more,
  });

  test.each([
    [{ home: 7, components: {} }],
    [{ components: [null, 1, 'x', [], {}, { id: 1 }] }],
    [{ components: [entry('orders', '"; destroy')] }],
    [{ components: [entry('orders', 'x', ['main', 'x', 'y', 'web', '${x}'])] }],
    [{ components: [entry('orders', 'x', [])] }],
    [{ components: [entry('orders', 'main'), entry('web', 'main')] }],
    [{ home: 'nowhere', components: [entry('east', 'web', ['web'], { network: 1e9 }), entry('orders', 'web')] }],
  ])('%j is refused', async (kept) => {
    const architecture = await design(stores());
    for (const target of EXPORTED) expect(() => exportArchitecture(architecture, target, keeping(kept))).toThrow('has an invalid value');
  });

  test.each([
    [{ components: [entry('orders', 'files'), entry('web', 'files_'), entry('files', 'fil_es')] }],
    [{ components: [entry('orders', 'x', ['main', 'x', 'y', 'web'])] }],
    [{ home: 'nowhere', components: [entry('orders', 'web')] }],
    [{ home: 'east', components: [entry('east', 'east', ['east'], { network: 255 })] }],
    [{ components: [entry('__proto__', 'a'), entry('constructor', 'b')] }],
  ])('%j gives valid addresses', async (kept) => {
    for (const target of EXPORTED) {
      const exported = exportArchitecture(await design(stores()), target, keeping(kept));
      expect(exported.files.length).toBeGreaterThan(10);
      if (target === 'terraform') expect(() => addresses(exported)).not.toThrow();
      expect(exported.files.map(({ path }) => path)).not.toContain(MANIFEST);
    }
  });

  test('a repeated export is identical', async () => {
    for (const target of EXPORTED) {
      const first = await regenerated(target, stores());
      const again = await regenerated(target, stores(), stores());
      expect(again.files).toEqual(first.files);
      expect(again.manifest).toBe(first.manifest);
    }
  });
});

describe('A design above the limits of a CloudFormation stack', () => {
  const services = (from: number, to: number): string =>
    `${EAST}\n${Array.from({ length: to - from }, (_, index) => `app_server s${from + index} { in: east }`).join('\n')}`;
  /** The stack of each service. */
  const homes = (of: Exported): Record<string, string> =>
    Object.fromEntries(
      [...textOf(of, 'lib/app-stack.ts').matchAll(/new Service\((\w+), '(\w+)'/g)].map(([, home = '', name = '']) => [name, home]),
    );

  test('keeps existing services in their stack, and gives each new one its own stack', async () => {
    const small = homes(await regenerated('cdk', services(0, 40)));
    expect(new Set(Object.values(small))).toEqual(new Set(['this']));
    const grown = homes(await regenerated('cdk', services(0, 40), services(0, 80)));
    expect(grown).toMatchObject(small);
    expect(Object.entries(grown).filter(([, home]) => home === 'this')).toHaveLength(40);
    expect(grown.S79).toBe('s79Stack');
    expect(homes(await regenerated('cdk', services(0, 40), services(0, 80), services(30, 80)))).toEqual(
      Object.fromEntries(Object.entries(grown).filter(([name]) => Number(name.slice(1)) >= 30)),
    );
  });

  test('keeps existing databases in their stack, and puts new ones into further stacks', async () => {
    const databases = (from: number, to: number): string =>
      `${EAST}\n${Array.from({ length: to - from }, (_, index) => `sql_database d${from + index} { in: east replicas: 2 }`).join('\n')}`;
    /** The stack files with each database and its security group. */
    const places = (of: Exported): Record<string, string[]> => {
      const all: Record<string, string[]> = {};
      for (const { path, text } of of.files.filter((file) => file.path.endsWith('-stack.ts')))
        for (const [, name = ''] of text.matchAll(/new (?:Database|ComponentGroup)\(this, '(D\d+)/g)) (all[name] ??= []).push(path);
      return all;
    };
    const first = ['lib/network-stack.ts', 'lib/data-stack.ts'];
    const small = places(await regenerated('cdk', databases(10, 25)));
    expect(new Set(Object.values(small).map(String))).toEqual(new Set([String(first)]));
    const grown = places(await regenerated('cdk', databases(10, 25), databases(0, 60)));
    expect(grown).toMatchObject(small);
    expect(grown.D59).toEqual(['lib/network-3-stack.ts', 'lib/data-3-stack.ts']);
    expect(places(await regenerated('cdk', databases(10, 25), databases(0, 60), databases(20, 60)))).toEqual(
      Object.fromEntries(Object.entries(grown).filter(([name]) => Number(name.slice(1)) >= 20)),
    );
  });

  test('has one stack per service if it is large from the start', async () => {
    const large = homes(await regenerated('cdk', services(0, 80)));
    expect(Object.entries(large).filter(([name, home]) => home !== `${name.toLowerCase()}Stack`)).toEqual([]);
  });
});
