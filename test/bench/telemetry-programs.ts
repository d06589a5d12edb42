// Starts the telemetry programs with the exported configurations, and sends a log line and a span through them.
//   npx --no-install tsx test/bench/telemetry-programs.ts FOLDER [PATTERN]
// FOLDER/bin has helm, moto_server and the keys of PROGRAMS; `loki-3.3.2` goes before `loki`. FOLDER/charts is as for kubernetes-charts.ts.
// FOLDER/grafana is `jsonschema` of Grafana's Foundation SDK. PATTERN selects checks by name. All runs in a namespace with only loopback.
import assert from 'node:assert/strict';
import { execSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text as bodyOf } from 'node:stream/consumers';
import { Ajv } from 'ajv';
import { parse, stringify } from 'yaml';
import { Child } from '../accuracy/reality/harness/child.js';
import { sleep, waitFor } from '../accuracy/reality/harness/clock.js';
import { PROGRAMS as TASKS } from '../export-tools/program-designs.js';
import { PLATFORM } from '../features/export/targets/kubernetes/cluster-designs.js';
import { design } from '../features/export/design.js';
import { WHOLE_CATALOGUE } from '../features/export/whole-catalogue.js';
import { args, isSmallest } from './size.mjs';
import { inCompose, inKubernetes, inTasks, type Container } from './telemetry/containers.js';

/** By a part of the image: the message after a start, and a key to misspell. `collector` is ADOT. */
const PROGRAMS: Record<string, readonly [started: RegExp, key: RegExp]> = {
  'fluent-bit': [/listening on|listen iface/, /require_ack_response|labels/],
  fluentd: [/worker is now running/, /overflow_action/],
  loki: [/Loki started/, /retention_period/],
  tempo: [/Tempo started/, /block_retention/],
  thanos: [/status=ready|retrying.*metadata|Is Prometheus running/, /bucket_lookup_type|replica-label/],
  collector: [/Everything is ready/, /decision_wait/],
};
/** Fluentd only warns of an unknown key. */
const IGNORED_KEY = /is not used/;
/** The rings of Loki and Tempo need a private address on `eth0`, so the loopback device gets both. */
const POD_IP = '10.0.0.1';
const MOCK = 'http://127.0.0.1:9200';
const ENV: Record<string, string> = {
  AWS_ACCESS_KEY_ID: 'test',
  AWS_SECRET_ACCESS_KEY: 'test',
  AWS_EC2_METADATA_DISABLED: 'true',
  ECS_CONTAINER_METADATA_URI_V4: MOCK,
  S3_ENDPOINT: '127.0.0.1:9000',
  S3_REGION: 'us-east-1',
  POD_IP,
};

if (isSmallest) {
  console.log(`${[...inCompose(await design(PLATFORM)), ...inTasks(await design(TASKS), MOCK)].length} containers`);
  process.exit(0);
}
assert.ok(args[0], 'Name the folder with bin/, charts/ and grafana/.');
if (args[0] !== '--inside') {
  const command = [process.execPath, ...process.execArgv, process.argv[1], '--inside', path.resolve(args[0]), ...args.slice(1)];
  process.exit(
    spawnSync('unshare', ['--map-root-user', '--net', '--pid', '--kill-child', '--mount-proc', ...command], { stdio: 'inherit' }).status ??
      1,
  );
}
assert.equal(execSync('ip link show up', { encoding: 'utf8' }), '', 'The network namespace is not new');
const [, folder, pattern = ''] = args;
const scratch = mkdtempSync(path.join(tmpdir(), 'telemetry-'));
const running: Child[] = [];
const programOf = ({ image }: Container): string | undefined => Object.keys(PROGRAMS).find((name) => image.includes(name));

function write(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** The body of an answer, or nothing while the server starts. */
async function answer(url: string, init?: RequestInit): Promise<string> {
  return (await fetch(url, init).catch(() => null))?.text() ?? '';
}

const addresses = new Map<string, string>();
/** Gives a host its own address on loopback. */
function addressOf(host: string): string {
  if (!addresses.has(host)) addresses.set(host, `127.0.1.${addresses.size + 1}`);
  write(`${scratch}/hosts`, `127.0.0.1 localhost\n${[...addresses].map(([name, address]) => `${address} ${name}\n`).join('')}`);
  return addresses.get(host)!;
}

/** Removes the components of the contrib distribution that ADOT lacks. */
function forAdot(text: string): string {
  const lacks = (name: unknown): boolean =>
    typeof name === 'string' && /^(?:elasticsearch|fluentforward|groupbyattrs|logs\/forward)/.test(name);
  return stringify(parse(text), (key, value) =>
    lacks(key) ? undefined : Array.isArray(value) ? value.filter((each) => !lacks(each)) : value,
  );
}

/** Starts one replica with local paths, and with a bucket without TLS. Returns its root folder. */
async function start(container: Container, edit = (text: string): string => text): Promise<string> {
  const { name, image, mounts, files } = container;
  const program = programOf(container)!;
  const root = mkdtempSync(`${scratch}/${name}-`);
  const env: typeof ENV = { ...ENV, S3_BUCKET: `${name.split('-')[0]}-data`, POD_NAME: `${name}-0` };
  await waitFor('moto', async () => (await answer(`http://${env.S3_ENDPOINT}/${env.S3_BUCKET}`, { method: 'PUT' })) !== '');
  const local = (text: string): string =>
    edit(text)
      .replace(new RegExp(`(?<=^|[\\s=,"'])(?=${[...mounts, '/var/'].join('|')})`, 'g'), root)
      .replaceAll('^pod[.]', `^pod${root.replaceAll('/', '[.]')}[.]`)
      .replace(/[\w-]+\.[\w.-]+\.svc[\w.]*|[\w-]+--peers/g, (host) => addressOf(host.split(/\.|--peers|-memberlist/)[0]))
      .replace(/(?<=host:? [a-z-]+)\.[a-z-]+/g, '')
      .replaceAll('0.0.0.0', addressOf(name))
      .replace('replication_factor: 3', 'replication_factor: 1')
      .replace('insecure: false', 'insecure: true');
  for (const mount of mounts) mkdirSync(root + mount, { recursive: true });
  for (const [file, text] of files) write(root + file, local(program === 'collector' && text.includes('pipelines') ? forAdot(text) : text));
  const file = [`${program}-${image.split(':')[1]}`, program].map((each) => `${folder}/bin/${each}`).find(existsSync)!;
  const flags = container.args.map((flag) => local(flag.replace(/\$\((\w+)\)/g, (all, key: string) => env[key] ?? all)));
  const child = new Child({ file, args: flags, env }, root);
  running.push(child);
  const log = `${root}/${path.basename(file)}.log`;
  await waitFor(log, async () => {
    const wasStarted = PROGRAMS[program][0].test(readFileSync(log, 'utf8'));
    const status = await Promise.race([child.ended, sleep(1)]);
    const output = readFileSync(log, 'utf8');
    if (status !== undefined || IGNORED_KEY.test(output)) throw new Error(`See ${log}`, { cause: output });
    return wasStarted;
  });
  return root;
}

async function check(name: string, run: () => unknown): Promise<void> {
  if (!new RegExp(pattern).test(name)) return;
  try {
    await run();
    console.log(`ok\t${name}`);
  } catch (error) {
    console.log(`FAILED\t${name}: ${(error as Error).message}`);
    process.exitCode = 1;
  }
  await Promise.all(running.splice(0).map((child) => child.stop()));
  requests.length = 0;
}

function checkDashboard(text: string): void {
  const ajv = new Ajv({ strict: false, validateFormats: false });
  const matches = (name: string, value: unknown): void =>
    assert.ok(ajv.validate(JSON.parse(readFileSync(`${folder}/grafana/${name}.jsonschema.json`, 'utf8')), value), ajv.errorsText());
  const dashboard = JSON.parse(text);
  matches('dashboard', dashboard);
  for (const { targets } of dashboard.panels) for (const query of targets) matches(query.datasource.type, query);
}

/** Sends a line as Docker does, in the Forward protocol: MessagePack of a tag, a time and a record. */
function sendLine(host: string): void {
  const word = (text: string): number[] => [0xa0 + text.length, ...Buffer.from(text)];
  const time = Buffer.from(Math.floor(Date.now() / 1000).toString(16), 'hex');
  connect(24224, host)
    .on('error', ({ message }) => console.log(`${host}: ${message}`))
    .end(Buffer.from([0x93, ...word('tag'), 0xce, ...time, 0x82, ...['log', 'a line', 'service_name', 'api'].flatMap(word)]));
}

const TRACE = 'ab'.repeat(16);
/** Sends a failed span, which tail sampling keeps. */
async function sendSpan(host: string): Promise<void> {
  const now = `${Date.now()}000000`;
  const span = {
    traceId: TRACE,
    spanId: TRACE.slice(16),
    name: 'a span',
    startTimeUnixNano: now,
    endTimeUnixNano: now,
    status: { code: 2 },
  };
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'api' } }] };
  const body = JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: [span] }] }] });
  await fetch(`http://${host}:4318/v1/traces`, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
}

const shows = (url: string, text: string): Promise<boolean> => waitFor(url, async () => (await answer(url)).includes(text));
const request = (start: string): Promise<string> => waitFor(start, async () => requests.find((each) => each.startsWith(start)));

addressOf('elastic');
write(`${scratch}/resolver`, 'nameserver 127.0.0.1\n');
execSync(`ip link set lo name eth0 && ip link set eth0 up && ip address add ${POD_IP}/32 dev eth0`);
execSync('mount --bind hosts /etc/hosts && mount --bind resolver /etc/resolv.conf', { cwd: scratch });
const moto = new Child({ file: `${folder}/bin/moto_server`, args: ['-H', '0.0.0.0', '-p', 9000], env: ENV }, scratch);
/** The requests to the mock, which stands for Elasticsearch, the metadata of an ECS task, and the stores of a sidecar. */
const requests: string[] = [];
const mock = createServer((incoming, response) => {
  void bodyOf(incoming).then((body) => {
    requests.push(`${incoming.url} ${JSON.stringify(incoming.headers)} ${body}`);
    response.writeHead(200, { 'content-type': 'application/json', 'x-elastic-product': 'Elasticsearch' });
    response.end('{"errors":false,"items":[],"version":{"number":"8.19.0"},"TaskARN":"arn:aws:ecs:us-east-1:123456789012:task/one/1"}');
  });
});
await once(mock.listen(9200), 'listening');

const planted = new Set<string>();
async function checkEach(title: string, containers: readonly Container[]): Promise<void> {
  for (const { name } of containers) addressOf(name);
  for (const container of containers) {
    const program = programOf(container);
    const dashboard = container.image.includes('grafana/grafana') && container.files.find(([file]) => file.endsWith('.json'))![1];
    if (dashboard)
      await check(`${title} grafana`, () => {
        checkDashboard(dashboard);
        for (const key of ['gridPos', 'legendFormat']) assert.throws(() => checkDashboard(dashboard.replace(key, 'misspelt')));
      });
    if (!program) continue;
    await check(`${title} ${program} ${container.name}`, () => start(container));
    const [, key] = PROGRAMS[program];
    const kind = `${title.split(' ')[0]} ${program} ${key.exec(JSON.stringify([container.args, container.files]))?.[0]}`;
    if (planted.has(kind) || kind.endsWith('undefined')) continue;
    planted.add(kind);
    await check(`${kind} misspelt`, () =>
      assert.rejects(
        start(container, (text) => text.replace(key, 'misspelt')),
        { cause: /misspelt/ },
      ),
    );
  }
}

for (const [target, containersOf] of Object.entries({ compose: inCompose, kubernetes: inKubernetes }))
  for (const [name, text] of Object.entries({ PLATFORM, WHOLE_CATALOGUE })) {
    const title = `${target} ${name}`;
    const containers = containersOf(await design(text), folder);
    const run = (host: string): Promise<string> => start(containers.find((each) => each.name === host)!);
    await checkEach(title, containers);
    await check(`${title} log line`, async () => {
      await Promise.all(['lines', 'gathered'].map(run));
      const root = await run('shipper');
      const pods = /\/var\/log\/pods\/[^,\s]*\/api\/\*\.log/.exec(containers.flatMap(({ files }) => files.flat()).join(' '))?.[0];
      if (pods) write(root + pods.replaceAll('*', '0'), `${new Date().toISOString()} stdout F a line\n`);
      else sendLine('shipper');
      await shows('http://lines:3100/loki/api/v1/query_range?query={service_name="api"}', 'a line');
    });
    await check(`${title} span`, async () => {
      const collector = name === 'PLATFORM' ? 'collector' : 'agent';
      await run('traces');
      await shows('http://traces:3200/ready', 'ready');
      await run(collector);
      await sendSpan(collector);
      await shows(`http://traces:3200/api/traces/${TRACE}`, 'a span');
    });
    if (title === 'compose WHOLE_CATALOGUE')
      await check(`${title} fluentd speaks Elasticsearch 8`, async () => {
        await run('gathered');
        sendLine('gathered');
        const bulk = await request('/_bulk');
        for (const header of ['accept', 'content-type']) assert.match(bulk, new RegExp(`"${header}":"[^",]*compatible-with=8"`));
        assert.doesNotMatch(bulk, /"_type"/);
      });
  }
const sidecars = inTasks(await design(TASKS), MOCK);
await checkEach('ecs', sidecars);
await check('ecs span and sample', async () => {
  await start(sidecars.find(({ name }) => name === 'web-store')!);
  await sendSpan('127.0.0.1');
  await request('/v1/traces');
  assert.match(await request('/remote_write'), /us-east-1\/aps\/aws4_request/);
});
mock.close();
await moto.stop();
