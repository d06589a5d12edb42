import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadArchitecture } from '../../../language/index.js';
import { summaryOf } from '../../../src/features/import/index.js';
import { updateDesign } from '../../../src/features/import/update/update.js';
import { workspace } from '../../hosts/cli/run.js';
import { services } from './design.js';
import { imported, importFiles, type Files } from './imported.js';

const compose = (...names: string[]): string => `services:\n${names.map((name) => `  ${name}: { image: ${name} }\n`).join('')}`;
const pod = (name: string, container = '', namespace = ''): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name}, namespace: "${namespace}" }
spec: { template: { metadata: { labels: { app: ${name} } }, spec: { containers: [{ name: main, image: ${name}, ${container} }] } } }
---
apiVersion: v1
kind: Service
metadata: { name: ${name}, namespace: "${namespace}" }
spec: { selector: { app: ${name} } }
`;
const lambda = (name: string): string => `resource "aws_lambda_function" "${name}" {\n  function_name = "${name}"\n}\n`;
const namesIn = (files: Files, paths?: string[]): string =>
  importFiles(files, paths)
    .components.map(({ name }) => name)
    .sort()
    .join(' ');

describe('one deployment at a time', () => {
  // The files, the components of the main deployment, and those of each other deployment.
  test.each<[string, Files, string, string[]]>([
    ['a Compose file below the root', { 'compose.yaml': compose('a', 'b'), 'a/compose.yaml': compose('a', 'fake') }, 'a b', ['a fake']],
    ['a complete file for production', { 'compose.yaml': compose('a', 'mail'), 'compose.prod.yaml': compose('a', 'b') }, 'a b', ['a mail']],
    ['an optional overlay', { 'compose.yaml': compose('a'), 'compose.extra.yaml': compose('b', 'c') }, 'a', ['a b c']],
    [
      'variants without a default file',
      { 'compose.dev.yaml': compose('a', 'b'), 'compose.staging.yaml': compose('a', 'c') },
      'a c',
      ['a b'],
    ],
    [
      'an overlay below its project',
      { 'compose.yaml': compose('a'), 'dev/compose.dev.yaml': `${compose('b')}  a: { scale: 2 }` },
      'a',
      ['a b'],
    ],
    ['an included project', { 'compose.yaml': `include: [x/compose.yaml]\n${compose('a')}`, 'x/compose.yaml': compose('b') }, 'a b', []],
    ['manifests beside Compose', { 'compose.yaml': compose('a', 'b', 'mail'), 'k8s/a.yaml': pod('a') + pod('b') }, 'a b', ['a b mail']],
    ['a fragment of manifests', { 'compose.yaml': compose('a', 'b', 'c'), 'k8s/a.yaml': pod('a') }, 'a b c', ['a']],
    ['Compose with only stores', { 'compose.yaml': compose('mysql', 'redis'), 'infra/main.tf': lambda('f') }, 'f', ['mysql redis']],
    ['two files with one workload', { 'all.yaml': pod('a') + pod('b'), 'small.yaml': pod('a'), 'c.yaml': pod('c') }, 'a b c', ['a c']],
    [
      'a folder for each service',
      { 'a/k8s/a.yaml': pod('a'), 'b/k8s/b.yaml': pod('b'), 'b/k8s/local-storage.yaml': pod('c') },
      'a b c',
      [],
    ],
    [
      'folders of manifests',
      { 'a/a.yaml': pod('a'), 'data/b/b.yaml': pod('b'), 'c/c.yaml': pod('c'), 'c/kustomization.yaml': 'resources: [c.yaml]' },
      'a b c',
      [],
    ],
    [
      'one name in two namespaces',
      { 'x/a.yaml': pod('a', '', 'x'), 'x/r/r.yaml': pod('r', '', 'x'), 'y/b.yaml': pod('b', '', 'y'), 'y/r/r.yaml': pod('r', '', 'y') },
      'a b r_x r_y',
      [],
    ],
    [
      'two installations in two namespaces',
      { 'a.yaml': pod('a'), 'd/x/b/b.yaml': pod('b', '', 'x'), 'd/y/b/b.yaml': pod('b', '', 'y') },
      'a b',
      ['a b'],
    ],
    ['examples', { 'k8s/a.yaml': pod('a'), 'examples/x/x.yaml': pod('x') + pod('y') }, 'a', ['x y']],
    [
      'a folder for each environment',
      { 'k8s/common/c.yaml': pod('c'), 'k8s/dev/a.yaml': pod('a') + pod('b'), 'k8s/prod/a.yaml': pod('a') },
      'a c',
      ['a b c'],
    ],
    [
      'root modules for each environment',
      {
        'envs/dev/main.tf': lambda('d'),
        'envs/prod/a/main.tf': lambda('a'),
        'envs/prod/b/main.tf': lambda('b'),
        'modules/m/main.tf': lambda('m'),
      },
      'a b',
      ['d', 'm'],
    ],
    [
      'files of variables',
      {
        'main.tf': 'variable "names" {}\nresource "aws_sqs_queue" "q" {\n  for_each = toset(var.names)\n}\n',
        'vars/dev.tfvars': 'names = ["d"]',
        'vars/prod.tfvars': 'names = ["a", "b"]',
      },
      'a b',
      ['d'],
    ],
  ])('%s', (_, files, main, others) => {
    expect(namesIn(files)).toBe(main);
    expect(importFiles(files).otherDeployments.map(({ paths }) => namesIn(files, [...paths]))).toEqual(others);
  });

  test('a program without calls in the manifests has those of Compose', async () => {
    const { text, calls } = await imported({
      'compose.yaml': 'services:\n  a: { image: a, environment: [B_HOST=b, MAIL_HOST=mail] }\n  b: { image: b }\n  mail: { image: mail }',
      'k8s/a.yaml': pod('a') + pod('b'),
    });
    expect(calls).toEqual(['a -> b']);
    expect(text).toContain('assumed a -> b // as in compose.yaml');
  });

  test('the settings of production belong to the workloads beside them', async () => {
    const map = (host: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: m }\ndata: { A_HOST: ${host} }`;
    const all = pod('api', 'envFrom: [{ configMapRef: { name: m } }]') + pod('a') + pod('b');
    expect((await imported({ 'all.yaml': all, 'm-dev.yaml': map('b'), 'm-prod.yaml': map('a') })).calls).toEqual(['api -> a']);
  });

  test('named paths are merged', () => {
    expect(namesIn({ 'compose.yaml': compose('a', 'mail'), 'k8s/a.yaml': pod('a') + pod('b') }, ['k8s', 'compose.yaml'])).toBe('a b mail');
  });

  const KUSTOMIZE = {
    'base/app.yaml':
      pod('api', 'envFrom: [{ configMapRef: { name: settings } }]') + pod('redis') + pod('report', 'env: [{ name: A_HOST, value: api }]'),
    'base/kustomization.yaml': 'resources: [app.yaml]\nconfigMapGenerator: [{ name: settings, literals: [MODE=a] }]',
    'large/kustomization.yaml': 'kind: Component\npatches: [{ path: memory.yaml }]',
    'large/memory.yaml':
      'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: api }\nspec: { template: { spec: { containers: [{ name: main, resources: { limits: { memory: 1Gi } } }] } } }',
    'overlays/prod/kustomization.yaml': `resources: [../../base]
components: [../../large]
replicas: [{ name: api, count: 5 }]
images: [{ name: redis, newName: memcached }]
configMapGenerator: [{ name: settings, behavior: merge, envs: [settings.env] }]`,
    'overlays/prod/settings.env': 'CACHE_HOST=redis\nPASSWORD=hunter2',
    'overlays/staging/kustomization.yaml': `resources: [../../base]
namePrefix: staging-
images: [{ name: redis, newName: memcached }]
patches:
  - { target: { kind: Deployment, name: "ap.*" }, patch: '[{ "op": "add", "path": "/spec/replicas", "value": 2 }]' }
  - patch: '{ kind: Deployment, metadata: { name: report }, $patch: delete }'`,
  };

  test('the production overlay of Kustomize is the design, and another one is an environment', async () => {
    const { text, calls } = await imported(KUSTOMIZE);
    expect(calls).toEqual(['api -> redis', 'report -> api']);
    expect(text).toContain('api { replicas: 5  memory: 1GiB  readiness: off }');
    expect(text).toContain('redis { engine: memcached');
    expect(text).toContain('environment staging { // overlays/staging\n  api { replicas: 2  without memory }\n  without report\n');
    const { architecture, findings } = await loadArchitecture(services, {
      uri: 'file:///a.arch',
      text,
      variant: { environment: 'staging' },
    });
    expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    expect(architecture?.components.map(({ id }) => id)).toEqual(['api', 'redis']);
    expect(summaryOf(importFiles(KUSTOMIZE))).toContain('  spandrel import overlays/staging  # the environment staging of this design');
  });

  test.each([
    ['resources: [., a.yaml]', /includes itself/],
    ['resources: [a.yaml, "https://example.com/x"]', /without its remote resources; import the output of `kubectl kustomize .`/],
    ['resources: [a.yaml]\nhelmCharts: [{ name: x }]', /without `helmCharts`/],
  ])('the kustomization %j is reported', (content, note) => {
    expect(importFiles({ 'kustomization.yaml': content, 'a.yaml': pod('a') }).leftOut.join()).toMatch(note);
  });

  test('an update changes an environment, and keeps its edits', () => {
    const before = importFiles(KUSTOMIZE).text;
    const staging = 'overlays/staging/kustomization.yaml';
    const after = importFiles({ ...KUSTOMIZE, [staging]: KUSTOMIZE[staging].replace('"value": 2', '"value": 3') }).text;
    const edit = (text: string): string => text.replace('  without report\n', '  without report\n  redis { ttl: 1m }\n');
    expect(after).not.toBe(before);
    expect(updateDesign(before, edit(before), after)).toEqual({ text: edit(after), conflicts: [] });
  });

  test('namespaces and projects are systems', async () => {
    const shared = 'networks: { edge: { external: true } }\n';
    const projects = await imported({
      'blog/compose.yaml': `${shared}services:\n  blog: { image: b, environment: [DB_HOST=db, SHOP_URL=http://shop] }\n  db: { image: mysql }`,
      'shop/compose.yaml': `${shared}services:\n  shop: { image: s, environment: [DB_HOST=db] }\n  db: { image: postgres }`,
    });
    expect(projects.calls).toEqual(['blog -> db_blog', 'blog -> shop', 'shop -> db_shop']);
    expect(projects.text).toContain('db_shop { system: shop_system');
    const { text } = await imported({ 'a.yaml': pod('a', '', 'sales') + pod('b', '', 'stock') });
    for (const part of ['system sales "sales"', 'b { system: stock']) expect(text).toContain(part);
    expect(importFiles({ 'a.yaml': pod('a', '', 'sales') }).text).not.toContain('system');
  });

  test.each([
    [false, 'a'],
    [true, 'b'],
  ])('an update keeps its title, and the deployment that its record names (unnamed: %s)', async (isOlder, names) => {
    const { cwd, spandrel } = workspace({ 'My Shop/docker/compose.yaml': compose('a'), 'My Shop/k8s/b.yaml': '' });
    const [design, record] = ['a.arch', 'a.import.json'].map((name) => path.join(cwd, name)) as [string, string];
    await spandrel('import . -o a.arch');
    if (isOlder) writeFileSync(record, JSON.stringify({ ...JSON.parse(readFileSync(record, 'utf8')), deployments: undefined }));
    writeFileSync(path.join(cwd, 'My Shop/k8s/b.yaml'), pod('b'));
    const [title] = /^architecture .*/m.exec(readFileSync(design, 'utf8'))!;
    for (const _ of [1, 2]) {
      expect((await spandrel('import --update a.arch --yes')).exit).toBe(0);
      const text = readFileSync(design, 'utf8');
      expect(
        text
          .match(/(?<=^app_server )\w+/gm)
          ?.sort()
          .join(' '),
      ).toBe(names);
      expect(text).toContain(title);
    }
  });

  test('the title is the nearest folder that is named after the system', async () => {
    const { spandrel } = workspace({ 'my-shop/deploy/docker/compose.yaml': compose('a') });
    expect((await spandrel('import my-shop/deploy/docker/compose.yaml')).out).toContain('architecture my_shop "my-shop"');
  });
});

describe('a format that is not read', () => {
  test.each([
    ['c/Chart.yaml', 'name: c', /^Helm chart is not read: c\/Chart.yaml; add --render, or run `helm template c \| spandrel import -`/],
    ['main.bicep', 'param a string', /^Bicep is not read/],
    ['prod/terragrunt.stack.hcl', 'unit "a" {}', /^A stack of Terragrunt .*import prod\/.terragrunt-stack/],
    ['serverless.ts', 'export default { provider }', /^A script of the Serverless Framework .*serverless print/],
    ['model.c4', 'model {\n}', /^LikeC4/],
    ['cdk.json', '{}', /cdk synth/],
    ['r.yaml', 'apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: r }', /^r.yaml:2: the chart of HelmRelease r/],
    ['main.tf', 'resource "helm_release" "r" {}', /^the chart of helm_release r/],
  ])('%s is named first', (name, content, note) => {
    const files = { [name]: content, 'tests/a.txt': '' };
    for (const source of [name, '.']) expect(() => importFiles(files, [source])).toThrow(note);
    const [, , title, first] = summaryOf(importFiles({ ...files, 'compose.yaml': compose('a') }));
    expect([title, first?.trim()]).toEqual(['Not read', expect.stringMatching(note)]);
  });

  test('a template without braces is not a part of the design', () => {
    expect(() => importFiles({ 'Chart.yaml': 'name: c', 'templates/a.yaml': pod('a') })).toThrow('Helm chart is not read');
  });
});
