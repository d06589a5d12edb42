// The export tells of each thing that stops the first deployment or the first start of an ordinary program.
import { describe, expect, test } from 'vitest';
import { exportArchitecture, type ExportTarget } from '../../../../src/features/export/index.js';
import { design } from '../design.js';
import { notesOf, planned } from '../planned.js';

const region = (components: string, rest = ''): string => `region us "us-east-1" { ${components} }  ${rest}`;

async function exportOf(source: string, target: ExportTarget) {
  const { files, warnings } = exportArchitecture(await design(source), target);
  const [readme, code] = [true, false].map((isReadme) =>
    files.flatMap(({ path, text }) => ((path === 'README.md') === isReadme ? text : [])).join('\n'),
  );
  return { warnings, readme, code, said: warnings.map(({ message }) => message).join('\n') };
}

describe.each(['terraform', 'cdk'] as const)('In %s', (target) => {
  test.each([
    ['cache', 'cache.t2.micro', 'cache.t4g.micro'],
    ['sql_database', 'db.m4.large', 'db.m7g.large'],
  ])('a %s keeps the withdrawn %s, with a warning', async (kind, type, other) => {
    const { warnings, code } = await exportOf(region(`${kind} x { instance: "${type}" }`), target);
    expect(warnings).toContainEqual(
      expect.objectContaining({ warning: 'broken', cause: { type: 'setting', property: 'instance', value: `"${other}"` } }),
    );
    expect(code).toContain(type.replace('db.', ''));
  });

  test.each([
    ['nodejs14.x', ['broken']],
    ['nodejs20.x', ['action']],
    ['python3.9', ['action']],
    ['python3.13', []],
    ['nodejs26.x', []],
    ['nodejs28.x', ['action']],
    ['nodejs99.x', ['broken']],
    ['java12', ['broken']],
  ])('a zip function on %s has its warning and its step', async (runtime, expected) => {
    const { warnings, readme } = await exportOf(region(`function f { runtime: "${runtime}"  handler: "a.b" }`), target);
    expect(warnings.map(({ warning }) => warning)).toEqual(expected);
    expect(readme).toContain('Build the zip archive');
    expect(readme).not.toContain('Push the images');
  });

  test.each([
    ['key_value_store x { engine: dynamodb }', 'f -> x: read', 'table'],
    ['object_storage x', 'f -> x: write', 'bucket'],
    ['message_queue x { engine: sqs }  function g', 'f ~> x ~> g', 'queue_url'],
  ])('existing code is told where it finds the name of a %s', async (callee, calls, attribute) => {
    const exportWith = async (properties: string) =>
      exportOf(region(`${callee}  schedule s { every: 1h }  function f { ${properties} }`, `flow run { s -> f  ${calls} }`), target);
    const archive = 'runtime: "python3.13"  handler: "a.b"';
    const place = `It finds \`x\` in \`X_${attribute.toUpperCase()}\`.`;
    const { said, readme } = await exportWith(archive);
    expect(said).toContain(place);
    expect(readme).toContain(place);
    expect((await exportWith(`${archive}  env: { NAME: x.${attribute} }`)).said).not.toContain('It finds');
    expect((await exportWith('')).said).not.toContain('It finds');
  });

  test('a withdrawn minor version is named, and its major version is accepted', async () => {
    const exportWith = async (version: string) =>
      exportOf(region(`sql_database db { engine: aurora_postgres  version: "${version}" }`), target);
    const { readme, said } = await exportWith('13.3');
    const told = target === 'cdk' ? said : readme;
    expect(told).toContain('RDS cannot create version 13.3');
    expect(told).toContain(target === 'cdk' ? '`version: "13"` fits both' : 'The export asks for 13,');
    const major = await exportWith('13');
    expect(major.said + major.readme).not.toContain('RDS cannot create');
  });

  test.each([
    ['once: on', 'write', false],
    ['once: on', 'read', true],
    ['every: 1h', 'write', true],
  ])('a run with %s and a %s leaves the schema to the program: %s', async (timing, operation, isAsked) => {
    const source = region(
      `sql_database db  worker migrate  schedule setup { ${timing} }`,
      `flow schema { setup -> migrate -> db: ${operation} }`,
    );
    expect((await exportOf(source, target)).readme?.includes('must create the schema of `db`')).toBe(isAsked);
  });

  const program = (properties: string, callee = 'cache x'): string => region(`${callee}  worker w { ${properties} }`, 'w -> x');

  test.each([
    ['env: { CELERY_RESULT_BACKEND: x.url + "/2" }', '/2?ssl_cert_reqs=CERT_REQUIRED', false],
    ['technology: "Celery"  env: { BROKER_URL: x.url + "/0?a=b" }', '/0?ssl_cert_reqs=CERT_REQUIRED&a=b', false],
    ['env: { CELERY_BROKER_URL: x.url + "?ssl_cert_reqs=none" }', null, false],
    ['env: { BROKER_URL: x.url }', null, false],
    ['command: ["celery", "worker"]  env: { REDIS_URL: x.url }', null, true],
  ])('Celery with %s gets its parameter or a warning', async (properties, end, isWarned) => {
    const { code, said } = await exportOf(program(properties), target);
    expect(/\/\d\?ssl_cert_reqs=CERT_REQUIRED(?:&a=b)?|CERT_REQUIRED/.exec(code ?? '')?.[0] ?? null).toBe(end);
    expect(said.includes('`x.url + "?ssl_cert_reqs=required"`')).toBe(isWarned);
  });

  test('JDBC gets the text of its URL', async () => {
    const url = '"jdbc:postgresql://" + x.address + "/" + x.database + "?sslmode=" + x.tls_mode';
    const saidOf = async (env: string): Promise<string> => (await exportOf(program(`env: { ${env} }`, 'sql_database x'), target)).said;
    expect(await saidOf('SPRING_DATASOURCE_URL: x.url')).toContain(url);
    expect(await saidOf(`SPRING_DATASOURCE_URL: ${url}, PASSWORD: x.password`)).toBe('');
  });

  test('`built_in_tls` ends only the warning about TLS', async () => {
    const causesOf = async (more: string) =>
      (await exportOf(program(`env: { HOST: x.host }  ${more}`, 'sql_database x'), target)).warnings.map(({ cause }) => cause);
    expect(await causesOf('')).toMatchObject([{ attribute: 'password' }, { attribute: 'tls_mode' }]);
    expect(await causesOf('built_in_tls: on')).toMatchObject([{ attribute: 'password' }]);
  });
});

test('Celery gets no TLS parameter in Compose, where it refuses one', async () => {
  const { code } = await exportOf(region('cache x  worker w { image: "a/w:1"  env: { CELERY_BROKER_URL: x.url } }', 'w -> x'), 'compose');
  expect(code).toMatch(/CELERY_BROKER_URL: "?redis:[^?\n]*\n/);
});

test.each(['t2.small', 'm3.large', 'r3.large', 'm4.large'])('OpenSearch on %s gets another type, with a note', async (type) => {
  expect(notesOf(await planned(region(`search_engine x { instance: "${type}.search" }`)), 'x')).toContain('is not a node type');
});

test('a schedule of jobs in Redis names the scheduler in the worker', async () => {
  const parts = 'cache redis  message_queue jobs { engine: redis  runs_in: redis }  worker w  schedule timer { every: 1h }';
  expect(notesOf(await planned(region(parts, 'flow f { timer -> jobs: publish ~> w }')), 'timer')).toContain('Celery beat');
});
