import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { open } from '../../../../../src/api/open.js';
import type { ComposeService } from '../../../../../src/features/export/targets/compose/services.js';
import { exportArchitecture, type ExportFile } from '../../../../../src/features/export/index.js';
import type { Architecture } from '../../../../../src/model/index.js';
import { design, example } from '../../design.js';
import { ALL_STORES } from '../../stores.js';
import { WHOLE_CATALOGUE } from '../../whole-catalogue.js';
import { ALL_EXAMPLES } from '../../../../support/examples.js';

/** The ports that programs open by default, by their image and command. */
const DEFAULT_PORTS = Object.entries({
  'clickhouse-server:': [8123],
  'postgres:|timescaledb:': [5432],
  'mysql:|mariadb:': [3306],
  mssql: [1433],
  'mongo:': [27017],
  'cassandra:|scylla:': [9042],
  'neo4j:': [7687],
  'valkey:': [6379],
  'memcached:': [11211],
  'rabbitmq:': [5672, 15692],
  'search:': [9200],
  'solr:': [8983],
  'influxdb:': [8086],
  'victoria-metrics:': [8428],
  'keycloak:': [8080],
  'consul:': [8500],
  'zookeeper:': [2181],
  'dynamodb-local:': [8000],
  elasticmq: [9324],
  'prometheus:': [9090],
  'alertmanager:': [9093],
  'grafana:': [3000],
  'thanos:': [10901, 10902],
  'thanos:\\S+ receive': [19291],
  'master.Master': [7077],
  'postgres.exporter': [9187],
  'mysqld.exporter': [9104],
  'redis.exporter': [9121],
  'memcached.exporter': [9150],
  'kafka.exporter': [9308],
  'mongodb.exporter': [9216],
  'elasticsearch.exporter': [9114],
});
/** A setting that opens a port. */
const LISTENER = /(?:0\.0\.0\.0(?::|\s+port: )|listen_port: |bind \S*:|--port :|:\/\/:|\b(?:METRICS_)?PORT=)(\d+)/g;

/** The `host:port` pairs in a value. An image with its tag is none. */
function addressesIn(value: unknown): string[] {
  if (typeof value === 'string') return value.replace(/\$\{[^}]*\}/g, '').match(/(?<![\w.-])(?!localhost:)[a-z][\w.-]*:\d+\b/g) ?? [];
  if (typeof value !== 'object' || value === null) return [];
  const { host, names = host === undefined ? [] : [host], port } = value as { host?: string; names?: string[]; port?: number };
  return [
    ...(port === undefined ? [] : names.map((name) => `${name}:${port}`)),
    ...Object.entries(value).flatMap(([key, each]) => (key === 'image' ? [] : addressesIn(each))),
  ];
}

function named(files: readonly ExportFile[]): string[] {
  return files
    .filter(({ path }) => path !== 'README.md' && !path.endsWith('.test.yml'))
    .flatMap(({ path, text }) => addressesIn(path.endsWith('.yml') ? parse(text) : text.replace(/`[\w.-]+\/\S+`/g, '')));
}

function servicesIn(files: readonly ExportFile[]): [string, ComposeService][] {
  return Object.entries((parse(files[0]?.text ?? '') as { services: Record<string, ComposeService> }).services);
}

/** The addresses at which the services of a project listen. */
function served(files: readonly ExportFile[]): string[] {
  return servicesIn(files).flatMap(([host, { image, command = [], environment = {}, volumes = [] }]) => {
    const start = [image, ...command].join(' ');
    const read = volumes.flatMap((volume) => {
      const [source = '', target = ''] = volume.split(':');
      return files.filter(
        ({ path }) =>
          `./${path}` === source || (`./${path}`.startsWith(`${source}/`) && start.includes(`./${path}`.replace(source, target))),
      );
    });
    const settings = [start, ...Object.entries(environment).map((pair) => pair.join('=')), ...read.map(({ text }) => text)].join('\n');
    return [
      ...DEFAULT_PORTS.flatMap(([pattern, ports]) => (new RegExp(pattern).test(start) ? ports : [])),
      ...Array.from(settings.matchAll(LISTENER), ([, port]) => port),
    ].map((port) => `${host}:${port}`);
  });
}

/** The addresses, dependencies and mounted paths of a project that lead nowhere. */
function dangling(files: readonly ExportFile[]): string[] {
  const services = servicesIn(files);
  const present = new Set([
    ...served(files),
    ...services.flatMap(([host, { ports = [] }]) => [host, ...ports.map((port) => port.replace(/:\d+$/, ''))]),
    ...files.flatMap(({ path }) => [`./${path}`, `./${path.replace(/\/[^/]+$/, '')}`]),
  ]);
  const used = services.flatMap(([host, { ports = [], logging, depends_on = {}, volumes = [] }]) => [
    ...ports.map((port) => port.replace(/.*:/, `${host}:`)),
    ...(logging ? [logging.options['fluentd-address'] ?? ''] : []),
    ...Object.keys(depends_on),
    ...volumes.flatMap((volume) => /^\.[^:]+/.exec(volume)?.[0] ?? []),
  ]);
  // The stand-in takes its addresses from variables.
  const configured = files.filter(({ path }) => !path.startsWith('stand-in/'));
  return [...new Set([...named(configured), ...used])].filter((each) => !present.has(each));
}

async function marketplace(): Promise<Architecture> {
  const read = (uri: string): string => readFileSync(new URL(uri), 'utf8');
  const uri = pathToFileURL('examples/marketplace/marketplace.arch').href;
  return (await open({ uri, text: read(uri) }, { read, list: () => [] })).architecture!;
}

const catalogue = await design(WHOLE_CATALOGUE);

test.each<readonly [string, () => Architecture | Promise<Architecture>]>([
  ['the whole catalogue', () => catalogue],
  ['the marketplace', marketplace],
  ['all stores', () => design(ALL_STORES)],
  ...ALL_EXAMPLES.map((file) => [file, () => example(file)] as const),
])('Each address in the exports of %s is served', async (_, load) => {
  const architecture = await load();
  const { files } = exportArchitecture(architecture, 'compose');
  expect(dangling(files)).toEqual([]);

  // The monitoring export is for the same programs, and for the two whose files it always has. Only Compose numbers a reserved name.
  const monitoring = exportArchitecture(architecture, 'monitoring').files;
  const present = [...served(files).map((each) => each.replace(/-2\b/, '')), 'alertmanager:9093', 'otel-collector:8889'];
  // Compose starts exporters only beside a tool.
  const isStarted = (address: string): boolean =>
    !address.includes('--exporter') || files.some(({ path }) => path.startsWith('monitoring/'));
  expect(named(monitoring).filter((each) => isStarted(each) && !present.includes(each))).toEqual([]);
});

test.each([
  ['monitoring/otel-collector.yml', 'traces:4317', 'tempo:4317', 'tempo:4317'],
  ['monitoring/tempo/tempo.yml', '0.0.0.0:4317', 'localhost:4317', 'traces:4317'],
  ['monitoring/fluent-bit/fluent-bit.yml', 'port: 3100', 'port: 3101', 'scratch:3101'],
  ['monitoring/prometheus.yml', '- pager', '- alertmanager', 'alertmanager:9093'],
  ['haproxy/entry.cfg', 'web:8080', 'web:80', 'web:80'],
  ['docker-compose.yml', '127.0.0.1:24224:', '127.0.0.1:24225:', '127.0.0.1:24224'],
])('A wrong address in %s is found', (path, from, to, found) => {
  const { files } = exportArchitecture(catalogue, 'compose');
  expect(dangling(files.map((file) => (file.path === path ? { path, text: file.text.replace(from, to) } : file)))).toEqual([found]);
});
