// Runs services of the Compose export without Docker: their commands and files, with local paths and ports on loopback.
// Usage: npx --no-install tsx test/bench/compose-programs.ts [COLLECTOR]. COLLECTOR is a clone of open-telemetry/opentelemetry-collector, for its schemas.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { parse, stringify } from 'yaml';
import type { ComposeService } from '../../src/features/export/targets/compose/services.js';
import { exportArchitecture } from '../../src/features/export/index.js';
import { stopAll } from '../accuracy/reality/harness/child.js';
import { waitFor } from '../accuracy/reality/harness/clock.js';
import { fileOf, install, type Software } from '../accuracy/reality/harness/install.js';
import { Lab } from '../accuracy/reality/harness/lab.js';
import { HOST, portsOf } from '../accuracy/reality/harness/ports.js';
import { PROMETHEUS } from '../accuracy/reality/programs/prometheus.js';
import { design } from '../features/export/design.js';
import { WHOLE_CATALOGUE } from '../features/export/whole-catalogue.js';
import { args, isSmallest } from './size.mjs';

const SPARK: Software = { name: 'Spark', source: 'conda-forge', packages: ['pyspark=4.0', 'python=3.12', 'openjdk=17'] };

const { files } = exportArchitecture(await design(WHOLE_CATALOGUE), 'compose');
const textOf = (name: string): string => files.find((file) => file.path === name)!.text;
const services: Record<string, Required<ComposeService>> = parse(textOf('docker-compose.yml')).services;

/** A sample that one server scrapes reaches the other by remote write, with its labels. */
async function checkPrometheus(lab: Lab): Promise<void> {
  install(PROMETHEUS);
  const ports = { watch: await lab.freePort(), leaf: await lab.freePort() };
  for (const [name, port] of Object.entries(ports)) {
    const { command, volumes } = services[name];
    const folder = volumes[0].slice(2).split(':')[0];
    const config = parse(textOf(`${folder}/prometheus.yml`).replace('watch:9090', `${HOST}:${ports.watch}`));
    delete config.alerting;
    for (const job of config.scrape_configs) Object.assign(job, { dns_sd_configs: [], static_configs: [{ targets: [`${HOST}:${port}`] }] });
    mkdirSync(lab.path(name));
    lab.write(`${name}/prometheus.yml`, stringify(config));
    lab.write(`${name}/rules.yml`, textOf(`${folder}/rules.yml`));
    const flags = command.map((flag) => flag.replace(/=(?:\/etc)?\/prometheus/, `=${name}`));
    await lab
      .start({ file: fileOf(PROMETHEUS, 'usr/bin/prometheus'), args: [...flags, `--web.listen-address=${HOST}:${port}`] })
      .listening(port);
  }
  const answer = async (query: string): Promise<string> => (await fetch(`http://${HOST}:${ports.watch}/api/v1/${query}`)).text();
  await waitFor('the sample', async () => (await answer('query?query=up{prometheus="leaf"}')).includes('"component":"reader"'));
  assert.match(await answer('status/runtimeinfo'), /"storageRetention":"45d"/);
  console.log('Prometheus: a sample passes both servers');
}

const JOB = `public class Job {
  public static void main(String[] args) {
    try (var spark = new org.apache.spark.api.java.JavaSparkContext()) {
      System.out.println("The executor reads " + spark.parallelize(java.util.List.of("KEPT_BUCKET"), 1).map(name -> System.getenv(name)).first());
    }
  }
}`;

/** The driver of a job submits its program, and an executor has the variables of its stores. */
async function checkSpark(lab: Lab): Promise<void> {
  install(SPARK);
  const installed = fileOf(SPARK, 'lib/python3.12/site-packages/pyspark');
  const home = lab.path('spark');
  cpSync(`${installed}/bin`, `${home}/bin`, { recursive: true });
  symlinkSync(`${installed}/jars`, `${home}/jars`);
  mkdirSync(`${home}/work-dir`);
  await lab
    .start({ file: fileOf(SPARK, 'bin/javac'), args: ['-proc:none', '-cp', `${home}/jars/*`, lab.write('Job.java', JOB)] })
    .succeeded();
  await lab.start({ file: fileOf(SPARK, 'bin/jar'), args: ['cfe', `${home}/work-dir/app.jar`, 'Job', 'Job.class'] }).succeeded();
  const port = await lab.freePort();
  const local = (text: string): string =>
    text
      .replaceAll('/tmp/work', lab.path('work'))
      .replaceAll('/opt/spark', home)
      .replace('//spark:7077', `//${HOST}:${port}`)
      .replace(/^spark$|(?<=host=)summary/, HOST)
      .replaceAll('$$', '$');
  const env = {
    JAVA_HOME: fileOf(SPARK, 'lib/jvm'),
    JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1 -Djava.net.preferIPv4Stack=true',
    SPARK_HOME: home,
    SPARK_LOCAL_IP: HOST,
    SPARK_MASTER_PORT: String(port),
  };
  for (const name of ['spark', 'spark--worker', 'summary']) {
    const [file, ...rest] = services[name].command.map(local);
    const child = lab.start({ file, args: rest, env: { ...services[name].environment, ...env } });
    if (name === 'spark') await child.listening(port);
  }
  await waitFor(`the job; see ${lab.folder}`, async () => {
    await lab.checkListeners();
    return readFileSync(lab.path('bash.log'), 'utf8').includes('The executor reads kept-data');
  });
  console.log('Spark: the job runs on the worker');
}

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly allOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  /** True for a section that also takes `enabled`. */
  readonly 'x-optional'?: boolean;
}
type Located = readonly [schema: Schema, folder: string];

/** The core components have only keys and types of their schemas. A reference is `FOLDER.NAME`, which no validator of JSON Schema resolves. */
function checkCollector(clone: string): void {
  const load = (folder: string): any => parse(readFileSync(path.join(clone, folder, 'config.schema.yaml'), 'utf8'));
  const expand = ([schema, folder]: Located): Located[] => {
    const parts = (schema.allOf ?? []).map((each): Located => [each, folder]);
    if (schema.$ref !== undefined) {
      const [, place = '.', name] = /^(?:(.*)\.)?(\w+)$/.exec(schema.$ref)!;
      const other = path.posix.resolve(folder, place);
      parts.push([load(other).$defs[name], other]);
    }
    return [[schema, folder], ...parts.flatMap(expand)];
  };
  const check = (value: unknown, located: Located, where: string): void => {
    const parts = expand(located);
    for (const [{ type }] of parts) if (type) assert.equal(Number.isInteger(value) ? 'integer' : typeof value, type, where);
    for (const [key, inner] of typeof value === 'object' ? Object.entries(value!) : []) {
      if (key === 'enabled' && located[0]['x-optional']) continue;
      const owner = parts.find(([{ properties }]) => properties?.[key]);
      assert.ok(owner, `${where} has no ${key}`);
      check(inner, [owner[0].properties![key], owner[1]], `${where}.${key}`);
    }
  };
  let count = 0;
  for (const file of files.filter((each) => /(?:otel-collector|jaeger)\.yml$/.test(each.path)))
    for (const part of ['receiver', 'processor', 'exporter'])
      for (const [name, settings] of Object.entries(parse(file.text)[`${part}s`] ?? {})) {
        const type = /^(?:otlp|otlphttp|batch|memory_limiter)\b/.exec(name)?.[0];
        if (type === undefined) continue;
        const folder = `/${part}/${type.replace('_', '')}${part}`;
        check(settings, [load(folder), folder], `${file.path}: ${name}`);
        count++;
      }
  console.log(`Collector: ${count} components match their schemas`);
}

console.log(`The export has ${Object.keys(services).length} services`);
if (args.length > 0) checkCollector(args[0]);
if (!isSmallest) {
  const lab = new Lab('compose-programs', portsOf(0), false);
  try {
    await checkPrometheus(lab);
    await checkSpark(lab);
  } finally {
    await stopAll();
  }
}
