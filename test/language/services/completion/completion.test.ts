import { describe, expect, test } from 'vitest';
import { FAULTS } from '../../../../language/parser/word-types.js';
import { plainText } from '../../../../language/services/completion/snippet-text.js';
import { apply, editor } from '../editor.js';
import { DESIGN, labels, resolved, offered, insert, accepted } from './offers.js';

test('completion offers the marks of assumptions where they are valid', async () => {
  expect(await accepted('<|>', 'defaults')).toBe('defaults: assumed');
  expect(await accepted('cache c { ttl: as<|> }', 'assumed')).toMatch(/^cache c \{ ttl: assumed \d\w+ \}$/);
  expect(await labels(`defaults: assumed\n${DESIGN}expect p99(browse) < <|>`)).toContain('assumed');
  expect(await labels(`${DESIGN}flow other { <|> }`)).toContain('assumed');
  expect(await labels(`${DESIGN}flow other { assumed api -> store: <|> }`)).toContain('write');
  expect(await labels(`${DESIGN}flow other { assumed <|> }`)).toContain('people');
  for (const text of ['kind k extends cache { ttl: as<|> }', 'cache c { ttl: assumed <|> }', 'app_server a { scaling: { min: as<|> } }'])
    expect(await labels(text)).not.toContain('assumed');
});

test('the snippet of an expectation has a limit that can hold, in the right direction', async () => {
  expect(await accepted('sql_database db\nexpect <|>', 'lost_writes')).toContain('lost_writes(db) == 0');
  expect(await accepted('sql_database db\nexpect <|>', 'days_to_full')).toContain('days_to_full(db) >= 90d');
});

describe('completion in a component', () => {
  test('offers properties that are not set yet, the usual ones first', async () => {
    const found = await labels('cache c { eviction: lru  <|> }');
    expect(found.slice(0, 4)).toEqual(['engine', 'replication_factor', 'ttl', 'capacity']);
    expect(found).not.toContain('eviction');
  });

  test('shows the type, the default and the documentation of a property', async () => {
    const item = await resolved('cache c { <|> }', 'eviction');
    expect(item?.detail).toBe('lru | lfu | fifo | random | ttl_only | none = lru');
    expect(item?.documentation).toMatchObject({ kind: 'markdown', value: expect.stringContaining('full') as string });
  });

  test('begins with the meaning that the kind gives to an inherited property', async () => {
    const item = await resolved('wide_column_database d { <|> }', 'replicas');
    expect((item!.documentation as { value: string }).value).toMatch(/^Number of nodes in the ring/);
  });

  test('inserts a property with a valid value, which is assumed if it is a figure or no default', async () => {
    expect(await accepted('cache c { <|> }', 'ttl')).toBe('cache c { ttl: assumed 5m }');
    expect(await accepted('cache c { ev<|> }', 'eviction')).toBe('cache c { eviction: lru }');
    expect(await accepted('sql_database d { <|> }', 'shards')).toBe('sql_database d { shards: assumed 1 }');
    expect(await accepted('app_server a { <|> }', 'workload')).toBe('app_server a { workload: assumed api_call }');
    expect(await accepted(`${DESIGN}cache c { <|> }`, 'in')).toBe(`${DESIGN}cache c { in: here }`);
    expect(await accepted('load_balancer b { <|> }', 'health_check')).toBe('load_balancer b { health_check: {  } }');
  });

  test('inserts only the name when the colon is there already', async () => {
    expect(await accepted('cache c { evi<|>: lfu }', 'eviction')).toBe('cache c { eviction: lfu }');
  });

  test('replaces the rest of the word at the cursor', async () => {
    expect(await accepted('cache c { evi<|>xyz }', 'eviction')).toBe('cache c { eviction: lru }');
  });

  test('inserts valid placeholders for every property, unless a value is left for the author to type', { tags: 'release' }, async () => {
    const kinds = ['users', 'dns', 'load_balancer', 'web_server', 'app_server', 'cache', 'sql_database', 'dataset', 'region'];
    // A job needs a cluster on which it runs.
    const design = `${DESIGN}hadoop_cluster cluster\n`;
    for (const kind of kinds) {
      const { completion, document } = await editor(`${design}${kind} mine { <|> }`);
      const items = (await completion()).filter(
        ({ label, textEdit }) => /^[a-z_]+$/.test(label) && !/\w: \$[1-9].*\}|\}: \$2/.test(textEdit?.newText ?? ''),
      );
      expect(items.length, kind).toBeGreaterThan(5);
      // Each property gets its own component, on a line of its own.
      const own = items.map((item, index) =>
        insert(document.textDocument.getText(), item)
          .slice(design.length)
          .replaceAll(/\b(?:mine|name)(?=[\s",\]])/g, `$&${index}`),
      );
      const first = design.split('\n').length - 1;
      const { diagnostics } = await editor(design + own.join('\n'));
      const wrong = diagnostics.filter(({ code, severity }) => severity === 1 && !String(code).includes('/'));
      expect(wrong.map(({ message, range }) => [own[range.start.line - first], message])).toEqual([]);
    }
  });
});

describe('completion of a value', () => {
  test('offers the members of an enumeration, and marks the default', async () => {
    const found = await offered('cache c { eviction: <|> }');
    expect(found.map(({ label }) => label)).toEqual(['lru', 'lfu', 'fifo', 'random', 'ttl_only', 'none']);
    expect(found[0]?.detail).toBe('default');
  });

  test('offers components of the expected kind', async () => {
    expect(await labels('dataset pages {}\napp_server a {}\ncache c { content: <|> }')).toEqual(['pages']);
    expect(await labels(`${DESIGN}dns names { targets: [<|>] }`)).toContain('entry');
  });

  test('does not offer the component itself', async () => {
    expect(await labels('region here\ncache c { in: <|> }')).toEqual(['here']);
  });

  test('offers distributions with their parameters', async () => {
    expect(await accepted('app_server a { time: <|> }', 'lognormal')).toBe('app_server a { time: lognormal(median: , p99: ) }');
    expect(await labels('app_server a { time: lognormal(<|>) }')).toEqual(expect.arrayContaining(['median', 'p99']));
    expect(await labels('app_server a { time: lognormal(median: 4ms, <|>) }')).not.toContain('median');
  });

  test('offers the units of the dimension after a number', async () => {
    expect(await labels('cache c { ttl: 25<|> }')).toEqual(['25us', '25ms', '25s', '25m', '25h', '25d', '25mo', '25y']);
    expect(await accepted('cache c { ttl: 25m<|> }', '25ms')).toBe('cache c { ttl: 25ms }');
    expect(await labels('cache c { capacity: 4<|> }')).toContain('4GiB');
    expect(await labels('users u { rate: 12<|> }')).toContain('12k/s');
    expect(await labels('expect p99(f) < 2<|>')).toContain('2ms');
  });

  test('offers the fields of a record that are not set yet', async () => {
    expect(await labels('load_balancer b { health_check: { interval: 5s, <|> } }')).toEqual([
      'failures',
      'timeout',
      'path',
      'successes',
      'protocol',
    ]);
  });

  test('offers `on` and `off` for a flag', async () => {
    expect(await labels('sql_database d { backup: <|> }')).toEqual(['on', 'off']);
  });
});

describe('completion in a file', () => {
  test('offers the kinds that a component can have', async () => {
    const found = await labels('<|>');
    expect(found).toEqual(expect.arrayContaining(['cache', 'region', 'flow', 'scenario', 'expect', 'view', 'import']));
    expect(found).not.toContain('placed');
    expect(found).not.toContain('architecture_');
  });

  test('shows the documentation of a kind', async () => {
    const item = await resolved('<|>', 'cache');
    expect((item!.documentation as { value: string }).value).toContain('Redis');
  });

  test('offers the kinds of imported files', async () => {
    const { completion } = await editor({ 'main.arch': 'import "./kinds.arch"\n<|>', 'kinds.arch': 'kind pump extends app_server' });
    expect((await completion()).map(({ label }) => label)).toContain('pump');
  });
});

describe('completion in a flow', () => {
  test('offers only components that can be called after an arrow', async () => {
    const found = await labels(`${DESIGN}flow f {\n  people -> <|>\n}`);
    expect(found).toEqual(['entry', 'api', 'keep', 'store']);
  });

  test('offers the operations of the callee', async () => {
    expect(await labels(`${DESIGN}flow f {\n  api -> store: <|>\n}`)).toEqual(['read', 'write', 'query', 'scan']);
  });

  test('offers the options of a call', async () => {
    const found = await labels(`${DESIGN}flow f {\n  api -> store: read { timeout: 1s, <|> }\n}`);
    expect(found).toEqual(expect.arrayContaining(['retries', 'backoff']));
    expect(found).not.toContain('timeout');
  });

  test('offers `miss` and `failure` for a handler', async () => {
    expect(await labels(`${DESIGN}flow f {\n  api -> keep: read\n    on <|>\n}`)).toEqual(['miss', 'failure']);
  });
});

describe('completion in an expectation', () => {
  test('offers metrics with a flow and a limit, the most common first', async () => {
    const found = await labels(`${DESIGN}expect <|>`);
    expect(found.slice(0, 3)).toEqual(['p99', 'availability', 'p95']);
    expect(found).toEqual(expect.arrayContaining(['p99', 'hit_ratio', 'lost_writes', 'cost']));
    expect(await accepted(`${DESIGN}expect <|>`, 'p99')).toBe(`${DESIGN}expect p99(browse) < 250ms`);
    expect(await accepted(`${DESIGN}expect <|>`, 'availability')).toBe(`${DESIGN}expect availability(browse) >= 99%`);
  });

  test('offers flows and components that have the metric', async () => {
    expect(await labels(`${DESIGN}expect hit_ratio(<|>) > 50%`)).toEqual(['keep']);
    expect((await labels(`${DESIGN}expect apdex(<|>)`))[0]).toBe('browse');
  });

  test('offers realistic limits: zero for losses, and almost 100% for availability', async () => {
    expect(await labels(`${DESIGN}expect lost_writes(store) == <|>`)).toEqual(['0', '1', '2']);
    expect(await labels(`${DESIGN}expect availability(browse) >= <|>`)).toEqual(['99%', '99.9%', '99.95%']);
    expect((await labels(`${DESIGN}expect p99(browse) < <|>`))[0]).toBe('250ms');
  });

  test('offers the default flow', async () => {
    expect((await labels('users u { rate: 1/s }\napp_server a\nu -> a\nexpect p99(<|>)'))[0]).toBe('default');
  });
});

describe('completion in a scenario', () => {
  test('offers faults with suitable targets', async () => {
    expect(await labels(`${DESIGN}scenario s {\n  at 60s: fail <|>\n}`)).toContain('store');
    expect(await labels(`${DESIGN}scenario s {\n  at 60s: fail store.<|>\n}`)).toContain('primary');
    expect(await accepted(`${DESIGN}scenario s {\n  at 60s: fail here.<|>\n}`, 'zone')).toContain('fail here.zone(1)');
  });
});

test('completion offers nothing for a new name, in a comment and in a text', async () => {
  expect(await labels('cache <|>')).toEqual([]);
  expect(await labels('// a <|>')).toEqual([]);
  expect(await labels('cache c "a <|>')).toEqual([]);
});

test('the documentation is added only to the selected item', async () => {
  const { completion, resolve } = await editor('cache c { <|> }');
  const items = await completion();
  expect(items.every(({ documentation }) => documentation === undefined)).toBe(true);
  const [old] = items;
  await completion();
  // An item of an older list does not change.
  expect(old && resolve(old)).toBe(old);
});

test('the detail of a kind is the beginning of its comment, or else the kind that it extends', async () => {
  expect((await resolved('<|>', 'cdn'))?.detail).toBe('A content delivery network (CDN) such as CloudFront');
  expect((await resolved('kind fast extends cache\n<|>', 'fast'))?.detail).toBe('extends cache');
});

describe('completion of names in files that are not imported', () => {
  const take = async (text: string, label: string) => {
    const { completion, document } = await editor({
      'design/main.arch': text,
      'orders.arch': 'sql_database ledger_of_orders\nregion far_place\nkind order_pump extends app_server',
    });
    const item = (await completion()).find((each) => each.label === label);
    if (!item?.textEdit || !('range' in item.textEdit)) return null;
    const edits = [...(item.additionalTextEdits ?? []), { range: item.textEdit.range, newText: plainText(item.textEdit.newText) }];
    return { from: item.labelDetails?.description, text: apply(document.textDocument.getText(), edits) };
  };

  test.each(['surge', 'fail', 'partition a from', 'lose 2% of a ->'])(
    'does not offer them after `%s`, because no flow reaches them',
    async (fault) => {
      expect(await take(`app_server a\nscenario s { at 1s: ${fault} <|> }`, 'ledger_of_orders')).toBeNull();
    },
  );

  test('offers them where they fit, and imports the file of the accepted one', async () => {
    expect(await take('app_server a\na -> <|>', 'ledger_of_orders')).toEqual({
      from: '../orders.arch',
      text: 'import "../orders.arch"\n\napp_server a\na -> ledger_of_orders',
    });
    expect(await take('import "./b.arch"\ncache c { in: <|> }', 'far_place')).toMatchObject({
      text: 'import "./b.arch"\nimport "../orders.arch"\ncache c { in: far_place }',
    });
    expect((await take('<|>', 'order_pump'))?.text).toBe('import "../orders.arch"\norder_pump name { replicas: 1 }');
  });

  test('does not offer them where they do not fit, or when they are imported already', async () => {
    expect(await take('cache c { content: <|> }', 'ledger_of_orders')).toBeNull();
    // For an imported name, the list shows the kind and not the file.
    expect((await take('import "../orders.arch"\napp_server a\na -> <|>', 'ledger_of_orders'))?.from).toBe('sql_database');
  });
});

describe('every fault', () => {
  const design = `${DESIGN}scenario s {\n  at 60s: `;

  test('is offered, and its snippet is valid', async () => {
    const offered = await labels(`schedule once\nmessage_queue jobs\n${design}<|>\n}`);
    expect(new Set(offered)).toEqual(new Set([...FAULTS, 'fail 20% of', 'flush 25% of', 'throttle 20% of']));
    for (const fault of offered) {
      const { diagnostics } = await editor(await accepted(`schedule once\nmessage_queue jobs\n${design}<|>\n}`, fault));
      // A partition needs a second region, which this design does not have.
      const wrong = diagnostics.filter(
        ({ severity, message }) => severity === 1 && !(typeof message === 'string' && message.includes('`other`')),
      );
      expect(wrong.map(({ message }) => [fault, message])).toEqual([]);
    }
  });

  test('is offered with suitable targets', async () => {
    expect(await labels(`${design}flush <|>\n}`)).toEqual(['keep']);
    expect(await labels(`${design}surge <|>\n}`)).toEqual(['people', 'browse']);
    expect(await labels(`${design}slow <|>\n}`)).toEqual(['here', 'entry', 'api', 'keep', 'store']);
    const places = ['here', 'entry', 'api', 'keep', 'store', 'here.zone(1)', 'here.zone(2)', 'here.zone(3)'];
    expect(await labels(`${design}fail <|>\n}`)).toEqual(places);
    expect(await labels(`${design}fail 20% <|>\n}`)).toEqual(['of']);
    expect(await labels(`${design}fail 20% of api <|>\n}`)).toEqual(['for']);
    expect(await labels(`${design}pause <|>\n}`)).toEqual(['entry', 'api', 'keep', 'store']);
    for (const fault of ['throttle', 'expire', 'revoke', 'throttle 20% of']) {
      expect([fault, await labels(`${design}${fault} <|>\n}`)]).toEqual([fault, ['entry', 'api', 'keep', 'store']]);
    }
    expect(await labels(`${design}partition <|>\n}`)).toEqual(places);
    expect((await labels(`${design}partition here.zone(2) from <|>\n}`)).slice(0, 3)).toEqual(['here', 'here.zone(1)', 'here.zone(3)']);
    expect((await labels(`${design}partition store.primary from <|>\n}`))[0]).toBe('store');
    expect(await labels(`${design}lose 2% of api -> <|>\n}`)).toEqual(await labels(`${DESIGN}api -> <|>`));
    expect(await labels(`${design}deploy <|>\n}`)).toEqual(['entry', 'api', 'keep']);
    expect(await labels(`message_queue jobs\n${design}poison <|>\n}`)).toEqual(['jobs']);
    expect(await labels(`message_queue jobs\n${design}poison jobs <|>\n}`)).toEqual(['for', 'crashing']);
    expect(await labels(`message_queue jobs\n${design}poison jobs crashing <|>\n}`)).toEqual(['api']);
    expect(await labels(`${design}fill <|>\n}`)).toEqual(['store']);
    expect(await labels(`${design}corrupt <|>\n}`)).toEqual(['pages', 'store']);
    expect(await labels(`schedule nightly { every: 1h }\n${design}surge <|>\n}`)).toEqual(['people', 'browse']);
  });
});

describe('completion of a condition', () => {
  const design = `${DESIGN}alert a { when: `;
  test('offers each part in turn', async () => {
    expect(await labels(`${design}<|> }`)).toContain('p99');
    expect(await labels(`${design}p99(<|>) }`)).toContain('browse');
    expect(await labels(`${design}hit_ratio(<|>) }`)).toEqual(['keep']);
    expect((await labels(`${design}p99(browse) <|> }`)).slice(0, 5)).toEqual(['<', '<=', '>', '>=', '==']);
    expect(await labels(`${design}p99(browse) > <|> }`)).toContain('250ms');
    expect(await labels(`${design}p99(browse) > 20<|> }`)).toContain('20ms');
  });

  test('does not offer a comparison after another call', async () => {
    expect(await labels(`${DESIGN}app_server x { time: exponential(5ms) <|> }`)).not.toContain('<');
  });
});

describe('completion of a call without parentheses', () => {
  test('offers the call with its argument, and the argument alone', async () => {
    expect(await accepted('cache c { trace_sampling: <|> }', 'head 50%')).toBe('cache c { trace_sampling: head 50% }');
    expect(await labels('cache c { trace_sampling: tail <|> }')).toContain('errors');
    expect(await labels('cache c { trace_sampling: head 10<|> }')).toContain('10%');
  });

  test('offers the next property after a complete value', async () => {
    expect(await labels('cache c { engine: redis <|> }')).toContain('ttl');
  });
});

test('completion in a flow offers no components that cannot be part of it', async () => {
  const design = `${DESIGN}backup nightly { of: [store] }\n`;
  expect(await labels(`${design}flow f { people -> <|> }`)).toEqual(['entry', 'api', 'keep', 'store']);
  const starts = await labels(`${design}flow f { <|> }`);
  expect(starts).toEqual(expect.arrayContaining(['people', 'api']));
  for (const name of ['here', 'pages', 'nightly']) expect(starts).not.toContain(name);
});

test('completion in quotation marks offers paths in an import, and nothing in other texts', async () => {
  const files = { 'design/main.arch': 'import "../o<|>rd.arch"', 'orders.arch': 'cache c', 'design/more.arch': 'cache d' };
  const { completion, document } = await editor(files);
  const items = await completion();
  expect(items.map(({ label }) => label)).toEqual(['../orders.arch', './more.arch']);
  const [first] = items;
  if (!first?.textEdit || !('range' in first.textEdit)) throw new Error('No edit');
  expect(apply(document.textDocument.getText(), [first.textEdit])).toBe('import "../orders.arch"');
  expect(await labels('users u "<|>')).toEqual([]);
});

test('completion offers the paths of files of measured values where one is allowed', async () => {
  const files = { 'data/times.csv': '4ms', 'rates.csv': '1s', 'notes.txt': '', 'b.arch': 'cache b' };
  const at = async (text: string) => {
    const { completion, document } = await editor({ 'main.arch': text, ...files });
    return (await completion()).map((item) => insert(document.textDocument.getText(), item));
  };
  expect(await at('app_server a { time: empirical("<|>") }')).toEqual([
    'app_server a { time: empirical("./data/times.csv") }',
    'app_server a { time: empirical("./rates.csv") }',
  ]);
  expect(await at('users u { arrivals: trace(times: "./da<|>") }')).toContain('users u { arrivals: trace(times: "./data/times.csv") }');
  expect(await at('cache c { engine: "<|>" }')).toEqual([]);
  expect(await at('app_server a "<|>"')).toEqual([]);
});

test('completion after `import` offers paths with quotation marks', async () => {
  const { completion } = await editor({ 'main.arch': 'import <|>', 'orders.arch': 'cache c' });
  expect((await completion()).map(({ label }) => label)).toEqual(['"./orders.arch"']);
});
