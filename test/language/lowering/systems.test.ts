import { describe, expect, test } from 'vitest';
import { architecture, component, messages, repaired, type Files } from '../reading.js';
import { standardKindNamed, kindDeclarationOf } from '../../../src/catalogue/contracts/metrics/units.js';

/** Each system with the one around it and its members. */
async function systems(text: string, files: Files = {}): Promise<string[]> {
  const { systems: all = [] } = await architecture(text, files);
  return all.map(({ id, system, members }) => `${system === null ? '' : `${system}/`}${id}: ${members.join(' ')}`);
}

async function places(text: string): Promise<string[]> {
  return (await architecture(text)).components.flatMap(({ id, container }) => (container === null ? [] : `${id} in ${container}`));
}

describe('the members of a system', () => {
  test('are the components in its braces, with those of the systems inside', async () => {
    const text = 'system shop { app_server web  system checkout { app_server api  sql_database orders } }  cache other';
    expect(await systems(text)).toEqual(['shop: web api orders', 'shop/checkout: api orders']);
    expect((await architecture(text)).components.map(({ id }) => id)).toEqual(['web', 'api', 'orders', 'other']);
  });

  test('include those that name it, which can be systems', async () => {
    expect(await systems('app_server api { system: checkout }  system checkout { system: shop }  system shop')).toEqual([
      'shop/checkout: api',
      'shop: api',
    ]);
  });

  test('include the parts of a composite, and a composite can contain a system', async () => {
    const kind = 'kind site extends placed { app_server web  system data { cache c } }';
    expect(await systems(`${kind}\nsystem shop { site eu }`)).toEqual(['shop: eu eu.web eu.c', 'shop/eu.data: eu.c']);
  });

  test('do not include a region, nor the components that only name that region', async () => {
    expect(await systems('system a { region r { cache x  cache y { system: b } } }  system b  cache z { in: r }')).toEqual([
      'a: x',
      'b: y',
    ]);
  });

  test('can be named through it, and through their region', async () => {
    const text = 'region r { system s { app_server a } }  cache c { system: s }  users u { rate: 1/s }\nu -> r.a -> s.c';
    expect((await architecture(text)).connections.map(({ to }) => to)).toEqual(['a', 'c']);
  });

  test('of a kind that extends `system` are found too', async () => {
    expect(await systems('kind team extends system { property channel: text }\nteam t { channel: "#t"  cache c }')).toEqual(['t: c']);
  });
});

describe('systems and regions', () => {
  test('a region can contain several systems', async () => {
    expect(await places('region r { system a { cache x }  system b { system c { cache y } } }')).toEqual(['x in r', 'y in r']);
  });

  test('`in` of a system is the default of its components', async () => {
    const text = 'region r  region q  system a { in: r.zone(2)  cache x  system b { cache y }  cache z { in: q }  region p }';
    expect(await places(text)).toEqual(['x in r', 'y in r', 'z in q']);
    const design = await architecture(text);
    expect(['x', 'y', 'z'].map((id) => component(design, id).properties.zone)).toEqual([2, 2, undefined]);
  });
});

describe('the files of several teams', () => {
  const files = {
    'orders.arch': 'import "payments.arch"\nsystem orders { app_server api  api -> charge }',
    'payments.arch': 'import "orders.arch"\nsystem payments { app_server charge  charge ~> hook }\napp_server hook { system: orders }',
  };

  test('can import each other, and join the systems of each other', async () => {
    expect((await systems('import "orders.arch"', files)).sort()).toEqual([
      expect.stringMatching(/^orders: (api hook|hook api)$/),
      'payments: charge',
    ]);
  });
});

describe('errors', () => {
  const design = 'users u { rate: 1/s }  system s { app_server a }\n';

  test.each([
    ['system a { system: b }  system b { system: a }', 'The system `a` belongs to itself'],
    ['system a { system: b  system b }', 'The system `a` belongs to itself'],
    ['system a { cache c { system: b } }  system b', '`c` has two systems: it is nested in `a`, and it sets `system`'],
    ['region r { system a { cache c { in: q } } }  region q', '`c` has two places: it is nested in `r`, and it sets `in`'],
    [`${design}u -> s`, '`s` is a system: a call names one of its components, and a relation (`..>`) can name the system'],
    [`${design}s -> a`, '`s` is a system: a call names one of its components, and a relation (`..>`) can name the system'],
    [`${design}flow f { u -> s }`, '`s` is a system: a call names one of its components, and a relation (`..>`) can name the system'],
    [`${design}scenario x { at 1s: flush s }`, '`flush` needs a single component, but `s` is a system'],
    [`${design}alert x { when: errors(s) > 1% }`, 'An alert needs a component or a flow, but `s` is a system'],
    ['kind k extends system { cache c }\nk x', 'A kind of system cannot declare components'],
  ])('%s', async (text, message) => {
    expect(await messages(text)).toEqual([expect.stringContaining(message)]);
  });

  test('systems that are nested too deeply', async () => {
    const chain = Array.from({ length: 103 }, (_, depth) => `system s${depth} { system: s${depth + 1} }`).join('\n');
    expect(await messages(`${chain}\nsystem s103`)).toContainEqual(expect.stringContaining('nested in more than 100 systems'));
  });

  test('a call of a system is repaired with one of its components', async () => {
    expect(await repaired(`${design}u -> s`)).toBe(`${design}u -> a`);
  });

  test.each(['softwareSystem', 'group', 'subgraph', 'bounded_context'])('`%s` leads to `system`', async (word) => {
    expect(await repaired(`${word} s { cache c }`)).toBe('system s { cache c }');
  });
});

describe('a design', () => {
  test.each([
    'kind system extends app_server { replicas: 3 }\nsystem x',
    'type system = erp | crm\nkind k extends app_server { property source: system = erp }\nk x',
    'kind k extends app_server { property actor: user | system = system }\nk x',
    'kind k extends app_server { property labels: { system: text } }\nk x { labels: { system: "erp" } }',
    'kind k extends app_server { property system: text }\nk x { system: "erp" }',
    'app_server system  kind k extends placed { app_server web  web -> system }\nk x',
  ])('keeps its own `system`: %s', async (text) => {
    const design = await architecture(text);
    expect(design.systems).toBeUndefined();
    expect(component(design, 'x').lineage).not.toContain('system');
    expect(kindDeclarationOf(design, component(design, 'x'))?.name).toBe(component(design, 'x').kind);
    expect(standardKindNamed(design, 'system')?.builtin).toBe(true);
    expect(design.connections.every(({ to }) => to === 'system')).toBe(true);
  });
});
