import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { design } from '../../design.js';

/** The variables without which a client does not start. The others need an address. */
const NEEDED = {
  http: ['URL'],
  postgres: ['ADDRESS', 'USER', 'PASSWORD'],
  mysql: ['ADDRESS', 'USER', 'PASSWORD'],
  s3: ['ENDPOINT', 'BUCKET'],
  sqs: ['ENDPOINT', 'QUEUE_URL'],
  dynamodb: ['ENDPOINT', 'TABLE'],
  kinesis: ['ENDPOINT', 'STREAM'],
  cassandra: ['ADDRESS', 'KEYSPACE'],
};

const architecture = await design(`
  users people { rate: 10/s }
  load_balancer entry
  app_server api
  dns names
  load_balancer inner { public: off }
  app_server tasks
  function resize
  cache hot
  sql_database db
  sql_database sent { engine: mysql }
  object_storage files
  key_value_store carts { engine: dynamodb }
  wide_column_database feed
  search_engine finder { engine: elasticsearch }
  message_queue jobs { engine: sqs }
  message_queue clicks { engine: kinesis }
  message_queue brokers
  message_queue events { in: brokers }
  worker reader
  flow all {
    people -> entry -> api -> hot: read -> db: read
    api -> names -> inner -> tasks -> resize -> files: write
    api -> carts: read
    api -> feed: read
    api -> finder: query
    api -> clicks: publish
    api -> jobs: publish { outbox: sent }
    api -> events: publish ~> reader
  }`);

/** The variables of a stand-in in Compose, or those of its ConfigMap and its Secrets. */
function variablesOf(id: string, documents): string[] {
  const service = Object.values(documents[0].services ?? {}).find(({ environment }) => environment?.STAND_IN === id);
  if (service) return Object.keys(service.environment);
  const { data, metadata } = documents.find((each) => each.data?.STAND_IN === id);
  const containers = documents.flatMap(({ spec }) => spec?.template?.spec?.containers ?? []);
  const { env = [] } = containers.find(({ envFrom }) => envFrom?.[0].configMapRef.name === metadata.name);
  return [...Object.keys(data), ...env.map(({ name }) => name)];
}

test.each(['compose', 'kubernetes'] as const)('The export to %s gives each stand-in the variables of its clients', (target) => {
  const { files } = exportArchitecture(architecture, target, null, target === 'compose' ? {} : { standIns: true });
  const documents = files.flatMap(({ path, text }) => (/\.ya?ml$/.test(path) ? parseAllDocuments(text).map((each) => each.toJS()) : []));
  const services = JSON.parse(files.find(({ path }) => path === 'stand-in/services.json').text);
  const missing = services.flatMap(({ id, links }) => {
    const given = variablesOf(id, documents);
    const needed = links.flatMap(({ client, prefix }) => (client ? (NEEDED[client] ?? ['ADDRESS']).map((end) => `${prefix}_${end}`) : []));
    return needed.filter((name) => !given.includes(name));
  });
  expect(missing).toEqual([]);
  expect(services.flatMap(({ links }) => links.flatMap(({ id, client }) => (client ? [] : id)))).toEqual(['names']);
});
