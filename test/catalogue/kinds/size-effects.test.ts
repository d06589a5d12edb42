// Each kind and engine of the catalogue gets another machine, more data and larger records.
import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { designOf, plainResults } from './catalogue.js';
import { design, findings } from './design.js';
import { sampled } from '../../support/sample.js';

const { kinds } = await standardCatalogue(LIBRARY);

const SUBJECTS = kinds
  .filter(({ abstract, lineage }) => !abstract && lineage.includes('placed'))
  .flatMap((kind) => {
    const engines = kind.properties.find(({ name }) => name === 'engine')?.type.split(/\s*\|\s*/) ?? [''];
    return engines.map((engine) => [`${kind.name} ${engine}`.trim(), kind, engine] as const);
  });

/** The kinds that store no data. Any other kind needs a property for its amount. */
const STATELESS =
  'dns waf api_gateway identity_provider load_balancer web_server app_server function alertmanager grafana log_shipper otel_collector'.split(
    ' ',
  );

/** Metrics that follow a price, or repeat the design. */
const NO_PROOF = /cost|efficiency|savings|documents_held/;

async function metricsOf(text: string): Promise<Map<string, number | null>> {
  const { metrics } = plainResults(await design(text)).components.x;
  return new Map(Object.entries(metrics).flatMap(([name, { value }]) => (NO_PROOF.test(name) ? [] : [[name, value] as const])));
}

/** The metrics of `x` that differ by more than 1% between two designs. */
async function moved(one: string, other: string): Promise<string[]> {
  const [before, after] = [await metricsOf(one), await metricsOf(other)];
  return [...before].flatMap(([name, value]) =>
    value !== null && Math.abs((after.get(name) ?? value) - value) > 0.01 * value ? name : [],
  );
}

async function messagesOf(text: string): Promise<string> {
  return (await findings(text)).map(({ message }) => message).join('\n');
}

describe.each(sampled('effects of sizes', SUBJECTS, 8, ([name]) => name))('%s', (_, kind, engine) => {
  const first = (...names: string[]) => names.find((each) => kind.properties.some(({ name }) => name === each));
  const holds = first('holds');
  const readsDataset = holds !== undefined || kind.lineage.includes('analytics_cluster');
  const text = (written = {}, data = 'objects: 100k  object_size: 1KiB') =>
    designOf(kind.name, true, { engine, instance: '"m6g.large"', ...(holds && { [holds]: 'd' }), ...written }, {}).replace(
      /dataset d \{.*?\}/,
      `dataset d { ${data} }`,
    );

  test('has metrics that follow its machine, or a finding with the reason', async () => {
    // A cache gets the capacity of its machine, and more entries than that holds.
    // A store in memory has room for more growth.
    const data = engine === 'redis' ? 'size: 1GB  growth: 1GB/d' : undefined;
    const on = (instance: string) =>
      kind.name === 'cache' ? text({ instance, capacity: '', ttl: '' }, 'objects: 1000M  object_size: 1KiB') : text({ instance }, data);
    const large = on('"m6g.8xlarge"');
    const metrics = await moved(on('"m6g.large"'), large);
    expect(metrics.length > 0 || /`instance` of x has no effect.*: ./.test(await messagesOf(large))).toBe(true);
  });

  test('has metrics that follow the amount of its data, or refuses a dataset', async () => {
    // A column store has rows, and no series.
    const amount = engine === 'clickhouse' ? 'retention' : first('cardinality', 'retention', 'retention_raw');
    if (readsDataset) expect(await moved(text(), text({}, 'objects: 1000M  object_size: 1KiB'))).not.toEqual([]);
    else if (engine === 'redis')
      expect(await messagesOf(text({ retention: '12d' }))).toMatch(/`retention` of x has no effect.*`storage` limits/);
    else if (amount) {
      const unit = amount === 'cardinality' ? 'k' : 'd';
      expect(await moved(text({ [amount]: `2${unit}` }), text({ [amount]: `12${unit}` }))).not.toEqual([]);
    } else {
      expect(kind.lineage.filter((name) => STATELESS.includes(name))).not.toEqual([]);
      await expect(design(text({ holds: 'd' }))).rejects.toThrow(/holds/);
    }
  });

  test('has metrics that follow the size of a record, or no machine whose network could limit it', async () => {
    // The records of a program are its calls. Its log lines change only its bill.
    const lines = first('command') ? [] : ['line_size'];
    const size = first('message_size', ...lines, 'span_size', 'sample_size', 'point_size', 'operation_size');
    if (size) expect(await moved(text({ [size]: '100B' }), text({ [size]: '200KB' }))).not.toEqual([]);
    else if (readsDataset) {
      // A store keeps its total size. A job reads bytes, so it gets as many records as before.
      const larger = `objects: ${holds ? 400 : '100k'}  object_size: 250KiB`;
      expect(await moved(text(), text({}, larger))).not.toEqual([]);
    } else {
      const called = (bytes: string) => `${text()} users v { rate: 1/s } flow sized { v -> x { size: ${bytes} } }`;
      const metrics = await moved(called('100B'), called('20MB'));
      expect(
        metrics.length > 0 ||
          /`instance` of x has no effect: (?:the provider runs it|`memory` sets)/.test(await messagesOf(called('20MB'))),
      ).toBe(true);
    }
  });
});

test('a sketch gets no finding about its machines or its data', async () => {
  const found = await findings(`users u { rate: 50/s }
    app_server api
    cache c
    sql_database db
    message_queue q
    flow f { u -> api  api -> c: read on miss -> db: read  api -> db: write  api ~> q: publish }`);
  expect(found.filter(({ code }) => /bandwidth|unsized|unused-machine|no-effect|ignored|storage|partitions/.test(code))).toEqual([]);
});
