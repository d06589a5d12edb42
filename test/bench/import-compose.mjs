#!/usr/bin/env node
// Compares random Compose projects with the output of `docker-compose config`, which must be on the path. Usage: import-compose.mjs [SEED]
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { bundled } from './bundle.mjs';
import { args, isSmallest, sized } from './size.mjs';

const { loadProjects, newNotes, seeded } = await bundled(`
  export { loadProjects } from './src/features/import/containers/compose-files.ts';
  export { newNotes } from './src/features/import/system.ts';
  export { seeded } from './test/features/import/specifications/expressions.ts';`);
const pick = seeded(Number(args[0] ?? 1));
const one = (...options) => options[pick(options.length)];
const some = (...options) => options.filter(() => pick(2) === 0);

function interpolation(depth = 2) {
  const name = one('A', 'B', 'EMPTY', 'UNSET');
  const nested = depth > 0 ? [`\${${name}${one(':-', '-', ':+', '+')}${interpolation(depth - 1)}}`] : [];
  return one('x', 'a b', `$${name}`, `\${${name}}`, `$$${name}`, `http://\${${name}}:80`, ...nested, ...nested);
}

function envFile(names) {
  const value = () =>
    one(
      interpolation(),
      `"${interpolation()}"`,
      `'${interpolation()}'`,
      String.raw`"a\n\"b\" \$A"`,
      'a # b',
      'a#b',
      '"a\nb"',
      String.raw`'a\'b'`,
    );
  return names.map((name) => `${one('', '', 'export ', '# x\n')}${name}${one('=', '=', ' = ', ': ')}${value()}\n`).join('');
}

function service(isOverlay) {
  const tag = () => (isOverlay ? one('', '', '', '!override ') : '');
  const field = (key, ...values) => `    ${key}: ${isOverlay && pick(8) === 0 ? '!reset null' : tag() + one(...values)}\n`;
  const names = some('A', 'P', 'Q');
  return some(
    field(
      'environment',
      `[${names.map((name) => one(name, `"${name}=${interpolation()}"`)).join()}]`,
      `{${names.map((name) => `${name}: ${one('null', '1', `"${interpolation()}"`)}`).join()}}`,
    ),
    field('env_file', 'p.env', '[q.env, p.env]', '[{ path: none.env, required: false }, q.env]'),
    field(
      'volumes',
      '["./a.conf:/etc/a"]',
      '["./b.conf:/etc/a:ro", "./c:/c"]',
      '[{ type: bind, source: ./d.conf, target: /etc/a }]',
      '["data:/c", /tmp]',
    ),
    field('configs', '[one]', '[{ source: two, target: /one }]', '[{ source: two, target: /two }]'),
    field('depends_on', '[db]', '{ cache: { condition: service_started } }'),
    field('command', '[a, b]', '[c]', '[]'),
    field('deploy', '{ replicas: 2 }', '{ replicas: 3 }', '{ mode: replicated }'),
  ).join('');
}

function project() {
  const names = ['a', 'b', 'c', 'd', 'e', 'f'];
  const parent = () => one('', '', '    extends: base\n', '    extends: { file: sub/base.yaml, service: base }\n');
  const env = (folder) => ({ [`${folder}p.env`]: envFile(['P', 'R']), [`${folder}q.env`]: envFile(['Q', 'R']) });
  return {
    '.env': `EMPTY=\n${envFile(['A', 'B'])}`,
    'sub/.env': envFile(['A', 'UNSET']),
    ...env(''),
    ...env('sub/'),
    'sub/base.yaml': `services:\n  base:\n    image: x\n${service(false)}`,
    'sub/part.yaml': `services:\n  part:\n    image: x\n${service(false)}`,
    'compose.yaml': `include: [${one('sub/part.yaml', '{ path: sub/part.yaml, project_directory: . }')}]
volumes: { data: {} }
configs: { one: { file: one.conf }, two: { content: x } }
services:\n  db: { image: x }\n  cache: { image: x }\n  base:\n    image: x\n${service(false)}${names.map((name) => `  ${name}:\n    image: x\n${parent()}${service(false)}`).join('')}`,
    'overlay.yaml': `services:\n${names.map((name) => `  ${name}:\n    image: y\n${service(true)}`).join('')}`,
  };
}

/** The values that the import uses. An empty variable is the same as none. */
function facts(written, variables, volumes, configs) {
  return {
    variables: Object.fromEntries(
      Object.entries(variables).flatMap(([key, value]) => ((value ?? '') === '' ? [] : [[key, String(value)]])),
    ),
    volumes,
    configs,
    dependencies: Object.keys(written.depends_on ?? {}).sort(),
    command: written.command ?? [],
    replicas: written.deploy?.replicas,
  };
}

const ours = (each) =>
  facts(
    each,
    Object.assign({}, ...(each.env_file ?? []).map(({ values }) => values), each.environment),
    each.volumes ?? {},
    each.configs ?? {},
  );
const theirs = (each) =>
  facts(
    each,
    Object.fromEntries(Object.entries(each.environment ?? {}).map(([key, value]) => [key, value?.replaceAll('$$', '$')])),
    Object.fromEntries((each.volumes ?? []).map(({ type, source, target }) => [target, type === 'bind' ? source : ''])),
    Object.fromEntries((each.configs ?? []).map(({ source, target }) => [target ?? `/${source}`, source])),
  );

const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'spandrel-import-')));
const counts = { equal: 0, different: 0, refusedByCompose: 0 };
try {
  fs.mkdirSync(path.join(folder, 'sub'));
  for (let run = 0; run < sized(100, 1); run++) {
    const files = new Map(Object.entries(project()).map(([name, content]) => [path.join(folder, name), content]));
    for (const [file, content] of files) fs.writeFileSync(file, content);
    const paths = ['compose.yaml', 'overlay.yaml'].map((name) => path.join(folder, name));
    const disk = { kind: (file) => (files.has(file) ? 'file' : null), list: () => [], chunks: (file) => [files.get(file)] };
    const [{ services }] = loadProjects(
      paths.map((each) => ({ path: each, named: true })),
      disk,
      newNotes(),
    );
    const { status, stdout, error } = spawnSync(
      'docker-compose',
      [...paths.flatMap((each) => ['-f', each]), 'config', '--format', 'json'],
      {
        encoding: 'utf8',
        env: { PATH: process.env.PATH },
      },
    );
    if (error && !isSmallest) throw error;
    if (status !== 0) counts.refusedByCompose++;
    for (const [name, written] of Object.entries(status === 0 ? JSON.parse(stdout).services : {})) {
      const [own, expected] = [ours(services[name]), theirs(written)];
      const keys = Object.keys(own).filter((key) => !isDeepStrictEqual(own[key], expected[key]));
      counts[keys.length === 0 ? 'equal' : 'different']++;
      for (const key of keys)
        console.log(`project ${run}, ${key} of ${name}: ${JSON.stringify(own[key])}, in Compose ${JSON.stringify(expected[key])}`);
    }
  }
  console.log(`Services: ${JSON.stringify(counts)}`);
  process.exitCode = counts.different > 0 || (counts.equal === 0 && !isSmallest) ? 1 : 0;
} finally {
  fs.rmSync(folder, { recursive: true });
}
