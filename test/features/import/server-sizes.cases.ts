import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { RUNTIMES } from '../../../src/model/index.js';
import { accepted } from '../../language/services/completion/offers.js';
import { workspace } from '../../hosts/cli/run.js';
import { readDesign } from './design.js';
import { imported, importFiles, type Files } from './imported.js';

const UVICORN = 'uvicorn app --workers 4';

/** The words for the size of the servers in a text, without those of comments. */
function sizesIn(text: string): string {
  const sizes = /(?:without )?\b(?:cores|concurrency|workers|threads|event_loop)\b(?:: (?:assumed )?\w+)?/g;
  return (text.replace(/\/\/.*/g, '').match(sizes) ?? []).join(', ');
}

describe('the size of an imported server', () => {
  test.each<[object, string, number]>([
    [{ cpus: 2 }, 'cores: assumed 2', 2],
    [{ cpus: 2, command: 'gunicorn app -w 8' }, 'cores: assumed 2, workers: 8', 2],
    [{ cpus: 4, command: 'gunicorn app -w 2' }, 'cores: assumed 4, workers: 2', 2],
    [{ command: UVICORN }, 'workers: 4, event_loop: on', 4],
    [{ cpus: 2, command: UVICORN }, 'workers: 4, event_loop: on', 2],
    // One process uses one core, whatever the limit of its container.
    [
      { cpus: 4, command: 'bundle exec puma', environment: { RAILS_MAX_THREADS: 3 } },
      'cores: assumed 4, threads: 3, workers: assumed 1',
      1,
    ],
    [{ cpus: 4, command: 'puma -w 0' }, 'cores: assumed 4, workers: assumed 1, threads: assumed 5', 1],
    [{ cpus: 4, command: 'puma -w 2' }, 'cores: assumed 4, workers: 2, threads: assumed 5', 2],
    [{ cpus: 4, command: 'puma -w 2 -t 8:32' }, 'cores: assumed 4, workers: 2, threads: 32', 2],
    [{ cpus: 4, command: 'gunicorn --threads 8 app:app' }, 'cores: assumed 4, threads: 8, workers: assumed 1', 1],
    [{ cpus: 4, command: 'gunicorn app.wsgi' }, 'cores: assumed 4, workers: assumed 1', 1],
    [{ cpus: 4, command: 'gunicorn -k gevent app.wsgi' }, 'cores: assumed 4, event_loop: assumed on', 1],
    [{ cpus: 4, command: 'node server.js' }, 'cores: assumed 4, event_loop: assumed on', 1],
    [{ cpus: 4, command: 'npm start' }, 'cores: assumed 4, event_loop: assumed on', 1],
    [{ cpus: 4, command: 'hypercorn -w 3 app' }, 'workers: 3, event_loop: on', 3],
    [{ cpus: 4, command: 'catalina.sh run' }, 'cores: assumed 4, threads: assumed 200', 4],
    // The sources do not state how many requests one of these processes holds.
    [{ cpus: 4, environment: { WEB_CONCURRENCY: 3 } }, 'concurrency: 3', 3],
    [{ cpus: 2000 }, 'concurrency: assumed 2000', 2000],
  ])('of %j is `%s`, and keeps %i cores busy', async (service, sizes, cores) => {
    const { text } = await imported({ 'compose.json': { services: { api: { image: 'shop/api', ports: ['80:80'], ...service } } } });
    expect(sizesIn(text)).toBe(sizes);
    const { results } = await readDesign(text.replace('replicas: 1', '$&  time: 10ms'));
    expect(results?.components.api?.metrics.capacity?.value).toBeCloseTo(cores / 0.01);
  });

  const started = RUNTIMES.flatMap(({ runner, commands = [], workers, words: [word] }) =>
    word === undefined || workers === undefined ? [] : [[runner ?? commands[0], word] as const],
  );

  test.each(started)('of `%s` has the processes and threads of the snippet `%s`', async (command, word) => {
    const { text } = await imported({ 'compose.json': { services: { api: { image: 'shop/api', ports: ['80:80'], command } } } });
    const snippet = await accepted(`${word}<|>`, word);
    expect(sizesIn(text.replaceAll('assumed ', ''))).toBe(sizesIn(snippet.replace(/cores: assumed \d+/, '')));
  });

  test('has one process when only a file names its runtime, or when its name suggests a web server', () => {
    const web = { build: '.', ports: ['80:80'], cpus: 4, command: 'bin/rails server' };
    const files = { 'compose.yaml': JSON.stringify({ services: { web } }), Dockerfile: 'FROM ruby', 'config/puma.rb': 'threads 3, 3' };
    expect(sizesIn(importFiles(files).text)).toBe('cores: assumed 4, threads: 3, workers: assumed 1');
  });

  test('keeps the limit of a platform beside one event loop', () => {
    const main = `resource "google_cloud_run_v2_service" "a" {
      template {
        max_instance_request_concurrency = 80
        containers { command = ["node", "server.js"] }
      }
    }`;
    expect(sizesIn(importFiles({ 'main.tf': main }).text)).toBe('threads: 80, concurrency: assumed 1');
  });

  test('is a `concurrency` for event loops whose requests a platform limits', () => {
    const main = `resource "google_cloud_run_v2_service" "a" {
      template {
        max_instance_request_concurrency = 80
        containers { command = ["uvicorn", "--workers=4"] }
      }
    }`;
    expect(sizesIn(importFiles({ 'main.tf': main }).text)).toBe('threads: 80, concurrency: 4');
  });

  test.each<[object, object, string]>([
    [{ cpus: 4 }, { cpus: 2 }, 'cores: assumed 4, cores: assumed 2'],
    [{ cpus: 4 }, { cpus: 1 }, 'cores: assumed 4, without cores'],
    [{ command: UVICORN }, {}, 'workers: 4, event_loop: on, without workers, without event_loop'],
    [{ command: UVICORN }, { cpus: 2 }, 'concurrency: 4, concurrency: assumed 2'],
  ])('has the same word for %j as for %j in an environment', async (production, staging, sizes) => {
    const compose = (api: object): string => JSON.stringify({ services: { api: { image: 'shop/api', ports: ['80:80'], ...api } } });
    const files: Files = { 'prod/compose.yaml': compose(production), 'staging/compose.yaml': compose(staging) };
    expect(sizesIn((await imported(files)).text)).toBe(sizes);
  });
});

describe('an update of the size of a server', () => {
  /** The result of version 0.4.1 for 2 CPUs and 4 processes. */
  const RELEASED = `// Imported by \`spandrel import\`. Comments give the evidence for each line; review those that say "assumed".

defaults: assumed // unstated properties are not known; delete this line to accept their defaults

users clients { rate: assumed 10/s }

app_server api { // image shop/api
  replicas: 1
  cpu_share: 2
  concurrency: assumed 2 // one request for each CPU
}
app_server chat { // image shop/chat
  replicas: 1
  concurrency: 4 // compose.yaml:3
}
`;
  const WITH_CORES = RELEASED.replace('concurrency: assumed', 'cores: assumed').replace(
    /concurrency(: 4.*)/,
    'workers$1\n  event_loop: on',
  );
  const unsized = (text: string): string => text.replace(/.*(?:cpu_share|assumed 2).*\n/g, '');

  /** Updates a design twice from sources with 3 CPUs and 6 processes. `recorded` is the result of its last import. */
  async function updated(recorded: string | null, design: string): Promise<{ sizes: string; summary: string }> {
    const { cwd, spandrel } = workspace({
      'compose.yaml': `services:
  api: { image: shop/api, ports: ['80:80'], cpus: 3 }
  chat: { image: shop/chat, ports: ['81:80'], command: uvicorn app --workers 6 }\n`,
    });
    const [file, record] = [path.join(cwd, 'a.arch'), path.join(cwd, 'a.import.json')];
    writeFileSync(file, design);
    writeFileSync(record, JSON.stringify({ version: 1, sources: ['compose.yaml'], deployments: [], design: recorded?.split('\n') }));
    if (recorded === null) rmSync(record);
    const { exit, out, err } = await spandrel('import --update a.arch compose.yaml --yes');
    const text = readFileSync(file, 'utf8');
    expect([exit, (await readDesign(text)).errors]).toEqual([0, []]);
    await spandrel('import --update a.arch');
    expect(readFileSync(file, 'utf8')).toBe(text);
    return { sizes: sizesIn(text), summary: out + err };
  }

  test.each<[string, string | RegExp, string, string]>([
    ['no edit', '', '', 'cores: assumed 3'],
    ['another value', 'concurrency: assumed 2', 'concurrency: 8', 'concurrency: 8'],
    ['`cores` in its place', 'concurrency: assumed 2', 'cores: 8', 'cores: 8'],
  ])('gives the words of today to a released design with %s', async (_, from, to, api) => {
    expect((await updated(RELEASED, RELEASED.replace(from, to))).sizes).toBe(`${api}, workers: 6, event_loop: on`);
  });

  test('keeps and lists an edited number of processes', async () => {
    const { sizes, summary } = await updated(RELEASED, RELEASED.replace('concurrency: 4', 'concurrency: 9'));
    expect(sizes).toBe('cores: assumed 3, concurrency: 9, workers: 6, event_loop: on');
    expect(summary).toContain('chat: the sources have no concurrency; the design keeps `concurrency: 9`');
  });

  test('keeps the values of a released design without a record', async () => {
    expect((await updated(null, RELEASED)).sizes).toBe('concurrency: assumed 2, concurrency: 4, workers: 6, event_loop: on');
  });

  test.each([
    ['cores: 8', RELEASED, 'workers: 6, event_loop: on'],
    ['concurrency: 8', WITH_CORES, 'workers: 6, event_loop: on'],
  ])('adds no other word beside a written `%s`', async (written, text, chat) => {
    const recorded = unsized(text);
    expect((await updated(recorded, recorded.replace('replicas: 1', `$&  ${written}`))).sizes).toBe(`${written}, ${chat}`);
  });

  test('follows the sources in a design with `cores`', async () => {
    const { sizes } = await updated(WITH_CORES, WITH_CORES.replace('assumed 10/s', '20/s'));
    expect(sizes).toBe('cores: assumed 3, workers: 6, event_loop: on');
  });
});
