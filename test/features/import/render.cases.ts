import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { proposeImport, type ImportRequest } from '../../../src/platform/files/import-design.js';
import { kustomizeObstacle } from '../../../src/platform/files/render-guard.js';
import { renderer } from '../../../src/platform/files/render.js';
import { workspace } from '../../hosts/cli/run.js';
import { needs, POSIX, symlink } from '../../support/platform.js';

const deployment = (name: string, replicas: string): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec:\n  replicas: ${replicas}\n  template: { spec: { containers: [{ name: a, image: a }] } }\n`;
const CHART = {
  'app/chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0',
  'app/chart/values.yaml': 'replicas: 2',
  'app/chart/templates/web.yaml': deployment('web', '{{ .Values.replicas }}'),
};
const OVERLAY = {
  'app/base/kustomization.yaml': 'resources: [web.yaml, size.yaml]',
  'app/base/web.yaml': deployment('web', '1'),
  'app/base/size.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: size }\ndata: { count: "7" }',
  'app/live/kustomization.yaml':
    'resources: [../base]\nreplacements: [{ source: { name: size, fieldPath: data.count }, targets: [{ select: { name: web }, fieldPaths: [spec.replicas] }] }]',
};

/** A stand-in for each tool. It logs its arguments and variables, and takes the replicas from the last file of values. */
const STAND_IN = `echo "\${0##*/} $* | $SECRET $KUBECONFIG $HELM_PLUGINS" >> "\${0%/*}/log"
replicas=7
[ "$1" = template ] && read -r _ replicas < "$3/values.yaml"
[ -n "$7" ] && read -r _ replicas < "$7"
printf '%s' "${deployment('web', '$replicas')}"`;

function project(files: Readonly<Record<string, string>>, tools: Readonly<Record<string, string>> = { helm: STAND_IN, kubectl: STAND_IN }) {
  const scripts = Object.entries(tools).map(([name, body]) => [`bin/${name}`, `#!/bin/sh\n${body}\n`] as const);
  const { cwd, spandrel } = workspace({ ...files, ...Object.fromEntries(scripts) });
  for (const [name] of scripts) chmodSync(path.join(cwd, name), 0o755);
  const render = { PATH: path.join(cwd, 'bin'), SECRET: 'hunter2', KUBECONFIG: 'mine', HELM_PLUGINS: 'mine' };
  const log = path.join(cwd, 'bin/log');
  const propose = (request: Partial<ImportRequest> = {}) =>
    proposeImport({ folder: cwd, paths: ['app'], design: 'd.arch', render, ...request });
  return {
    cwd,
    spandrel,
    render,
    propose,
    shown: (request?: Partial<ImportRequest>): string => {
      const result = propose(request);
      return 'error' in result ? result.error : [result.text, ...result.summary].join('\n');
    },
    runs: (): string[] => (existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : []),
  };
}

describe('rendering', () => {
  test.each([CHART, OVERLAY])('starts no tool without permission, and offers it (%#)', (files) => {
    const { propose, shown, runs } = project(files);
    expect(propose({ render: undefined }).canRender).toBe(true);
    expect(shown({ render: undefined })).toContain('add --render');
    expect(runs()).toEqual([]);
  });

  test('keeps the values for production when an update adds it', () => {
    needs(POSIX);
    const { propose, shown, cwd } = project({ ...CHART, 'app/chart/values-prod.yaml': 'replicas: 5\nimage: { repository: shop }' });
    const first = propose({ render: undefined });
    if ('error' in first) throw new Error(first.error);
    writeFileSync(path.join(cwd, 'd.import.json'), first.record.text);
    expect(shown({ existing: first.text })).toContain('web_server web { replicas: 5 }');
  });

  test('runs each chart and overlay once, without the variables, the cluster and the plugins of the user', () => {
    needs(POSIX);
    const { shown, runs, cwd } = project({ ...CHART, ...OVERLAY, 'app/chart/values-prod.yaml': 'replicas: 5' });
    expect(shown()).toMatch(
      /web \{ replicas: 5 \}[\s\S]*Rendered by Helm: app\/chart -f app\/chart\/values-prod.yaml[\s\S]*import --render app/,
    );
    expect(runs().map((line) => line.replace(cwd, '').replace(/ \|.*/, ''))).toEqual([
      'helm template shop /app/chart --skip-tests --skip-schema-validation',
      'helm template shop /app/chart --skip-tests --skip-schema-validation --values values-1.yaml',
      'kubectl kustomize /app/live',
    ]);
    for (const line of runs()) expect(line).toMatch(/\| {2}\S+\/kubeconfig \S+\/empty$/);
  });

  test.each([
    [['app', 'mine.yaml'], 9],
    [['app/chart/Chart.yaml', 'mine.yaml'], 9],
    [['app/chart', 'app/chart/values-dev.yaml'], 3],
    [['app/chart'], 2],
  ])('takes the values of %j', (paths, replicas) => {
    needs(POSIX);
    const { shown } = project({ ...CHART, 'mine.yaml': 'replicas: 9', 'app/chart/values-dev.yaml': 'replicas: 3' });
    expect(shown({ paths })).toContain(`web { replicas: ${replicas} }`);
  });

  test('has the next step for a missing tool, a missing dependency and a failure', async () => {
    needs(POSIX);
    expect((await project(CHART).spandrel('import app --render')).err).toContain('helm is not on the PATH; install Helm');
    expect(project(CHART).shown({ render: { PATH: 'bin' } })).toContain('helm is not on the PATH');
    expect(project(OVERLAY, {}).shown()).toMatch(/replicas: assumed 1[\s\S]*neither kustomize nor kubectl is on the PATH/);
    const helm = 'echo "WARNING: a\nError: password=hunter2 is short" >&2; exit 1';
    expect(project(CHART, { helm }).shown()).toMatch(/helm failed \(password=\*\*\*.*--render app\/chart my-values.yaml/);
    const dependent = {
      ...CHART,
      'app/chart/Chart.yaml': 'name: a\ndependencies: [{ name: db }, { name: mq }]',
      'app/chart/charts/mq-1.tgz': '',
    };
    expect(project(dependent, { helm }).shown()).toContain('it lacks the charts db; run `helm dependency build app/chart`');
  });

  test.each([
    ['while :; do :; done', { seconds: 0.05 }, 'helm exceeds the limit of 0.05 s'],
    ['while :; do :; done', { allSeconds: 0.05 }, '0.05 s for one import'],
    ['while :; do echo aaaaaaaaaaaaaaaa; done', { mebibytes: 1 / 128 }, 'the output of helm exceeds the limit'],
  ])('stops a tool at a limit (%#)', (helm, limit, reason) => {
    needs(POSIX);
    const { cwd, render } = project(CHART, { helm });
    const tools = renderer(cwd, render, { seconds: 30, allSeconds: 60, mebibytes: 1, ...limit });
    expect(JSON.stringify(tools.render({ tool: 'helm', folder: 'app/chart', release: 'a', values: [] }))).toContain(reason);
  });

  const remote = 'https://example.invalid/a.yaml';
  test.each([
    [`resources: [${remote}]`, 'has remote resources'],
    ['Bases: ["git@example.invalid:a/b"]', 'has remote resources'],
    ['components: [github.com/a/b]', 'has remote resources'],
    [`patches: [{ path: "${remote}" }]`, 'has remote resources'],
    [`configMapGenerator: [{ files: ["a=${remote}"] }]`, 'has remote resources'],
    [`transformers: ['{ apiVersion: builtin, kind: PatchTransformer, path: "${remote}" }']`, 'has remote resources'],
    ['generators: [web.yaml]', 'has plugins'],
    ['transformers: [..]', 'has a folder of plugins'],
    ['helmCharts: [{ name: a }]', 'has `helmCharts`'],
    ['resources: [gone.yaml]', 'lacks gone.yaml'],
    ['resources: [!!binary YQ==]', 'has a file that cannot be checked'],
  ])('refuses a base with %s before the tool starts', (base, reason) => {
    const { shown, runs } = project({ ...OVERLAY, 'app/base/kustomization.yaml': base });
    expect(shown({ paths: ['app/live'] })).toContain(`is not rendered: it ${reason}`);
    expect(runs()).toEqual([]);
  });

  test('follows links to bases, and accepts an address that is only a value', () => {
    const { cwd } = project({
      'a/kustomization.yaml': `resources: [link]\nconfigMapGenerator: [{ literals: ["URL=${remote}"] }]`,
      'a/base/kustomization.yaml': '{}',
      'b/own/kustomization.yaml': 'resources: [../base]',
      'b/base/kustomization.yaml': '{}',
    });
    symlink('../b/own', path.join(cwd, 'a/link'));
    expect(kustomizeObstacle(path.join(cwd, 'a'))).toBeUndefined();
    writeFileSync(path.join(cwd, 'b/base/kustomization.yaml'), `resources: [${remote}]`);
    expect(kustomizeObstacle(path.join(cwd, 'a'))).toBe('has remote resources');
  });

  test('updates only with a new permission, and loses nothing when the tool fails', () => {
    needs(POSIX);
    const { cwd, propose, shown, runs } = project({ ...CHART, 'app/other/a.yaml': deployment('other', '1') });
    const first = propose();
    if ('error' in first) throw new Error(first.error);
    writeFileSync(path.join(cwd, first.record.path), first.record.text);
    writeFileSync(path.join(cwd, 'app/chart/values.yaml'), 'replicas: 4');
    const update = { paths: [], existing: first.text };
    expect(propose({ ...update, render: undefined })).toEqual({
      error: expect.stringContaining('add --render') as string,
      canRender: true,
    });
    expect(runs()).toHaveLength(1);
    expect(shown(update)).toContain('web { replicas: 4 }');
    expect(shown({ ...update, render: {} })).toMatch(/helm is not on the PATH.*d.arch was not changed/);
    writeFileSync(path.join(cwd, 'app/chart/templates/web.yaml'), '');
    expect(shown(update)).toContain('app/chart/templates/web.yaml is empty');
  });

  const real = [
    ['helm', CHART, 2],
    ['kustomize', OVERLAY, 7],
  ] as const;
  for (const [tool, files, replicas] of real.filter(([name]) => spawnSync(name, ['version']).status === 0))
    test(`works with the real ${tool}`, () => {
      expect(project(files, {}).shown({ render: process.env })).toContain(`web { replicas: ${replicas} }`);
    });
});
