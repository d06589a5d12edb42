import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { ENVIRONMENT_KEY, environmentKey } from '../../../../src/catalogue/plan-parts/environment-names.js';
import { deploymentName } from '../../../../src/features/export/output/environment.js';
import {
  EXPORT_TARGETS,
  exportArchitecture,
  exportInto,
  MANIFEST,
  type ExportFolder,
  type ExportTarget,
} from '../../../../src/features/export/index.js';
import type { Architecture } from '../../../../src/model/index.js';
import { design } from '../design.js';

const shop = await design(`architecture shop
users visitors { rate: 10/s }
app_server api { replicas: 1  instrument: [metrics] }
sql_database db
flow visit { visitors -> api -> db }
expect p99(visit) < 1s
expect cost() < $900/mo
`);

/** The shop with some environments, in the first of them. */
function inEnvironment(environment: string, ...others: string[]): Architecture {
  const source = { file: shop.file, start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
  return { ...shop, environment, environments: [environment, ...others].sort().map((name) => ({ name, title: null, source })) };
}

function textsOf(architecture: Architecture, target: ExportTarget): Map<string, string> {
  return new Map(exportArchitecture(architecture, target).files.map(({ path, text }) => [path, text]));
}

describe('the export of an environment', () => {
  const staging = inEnvironment('staging', 'production');

  test.each(EXPORT_TARGETS)('to %s names it, and leaves that of the base design as it is', (target) => {
    expect(textsOf(staging, target).get('README.md')).toMatch(/^# .*shop \(environment staging\)/);
    expect(textsOf({ ...shop, environments: staging.environments ?? [] }, target)).toEqual(textsOf(shop, target));
  });

  test('to Terraform has its own prefix, state and budget', () => {
    const all = [...textsOf(staging, 'terraform').values()].join('');
    expect(all).toMatch(/variable "environment" \{[^}]*default += "staging"/);
    expect(all).toContain('"shop-staging/terraform.tfstate"');
    expect(all).toMatch(/Project += "shop-staging"/);
    expect(all).toContain('"user:Project$shop-staging"');
    expect(all).not.toContain('"prod"');
  });

  test('to the CDK has its own prefix and budget', () => {
    const texts = textsOf(staging, 'cdk');
    expect(JSON.parse(texts.get('cdk.json') ?? '')).toMatchObject({ context: { environment: 'staging' } });
    expect(texts.get('bin/app.ts')).toContain("add('Project', 'shop-staging')");
    expect([...texts.values()].join('')).toContain("project: 'shop-staging'");
    expect([...texts.values()].join('')).not.toContain("'prod'");
  });

  test('to Compose has its own project and ports', () => {
    const composed = [shop, inEnvironment('production', 'staging'), staging].map(
      (each) =>
        parse(textsOf(each, 'compose').get('docker-compose.yml') ?? '') as { name?: string; services: { api: { ports: string[] } } },
    );
    expect(composed.map(({ name }) => name)).toEqual([undefined, 'shop-production', 'shop-staging']);
    expect(composed.map(({ services }) => services.api.ports[0]?.split(':')[1])).toEqual(['8080', '8180', '8280']);
  });

  test('to Kubernetes has its own namespace', () => {
    expect(parse(textsOf(staging, 'kubernetes').get('kustomization.yaml') ?? '')).toMatchObject({ namespace: 'shop-staging' });
  });

  test('to Prometheus labels and groups its alerts', () => {
    const texts = textsOf(staging, 'monitoring');
    expect(parse(texts.get('prometheus.yml') ?? '')).toMatchObject({ global: { external_labels: { environment: 'staging' } } });
    expect(parse(texts.get('alertmanager.yml') ?? '')).toMatchObject({ route: { group_by: ['alertname', 'environment'] } });
  });
});

test('environments with similar names get different and valid names, and none gets that of the base design', () => {
  const names = [
    'prod',
    'production',
    'prd',
    'development',
    'production_eu',
    'production_us',
    'Staging',
    'staging',
    'qa_1',
    'qa1',
    '测试',
    '生产',
    'x'.repeat(80),
  ];
  const keys = names.map((name) => environmentKey(name, inEnvironment('a', ...names)));
  expect(new Set([...keys, 'prod']).size).toBe(names.length + 1);
  expect(keys.filter((key) => !ENVIRONMENT_KEY.test(key))).toEqual([]);
  expect(environmentKey('production', inEnvironment('production', 'staging'))).toBe('prd');
  const namespaces = names.map((name) => deploymentName({ ...inEnvironment(name), name: 'long'.repeat(20) }));
  expect(new Set(namespaces).size).toBe(names.length);
  expect(namespaces.filter((name) => !/^[a-z][a-z0-9-]{0,61}[a-z0-9]$/.test(name))).toEqual([]);
});

describe('the folder of an export', () => {
  const into = (texts: Map<string, string>, architecture: Architecture) => {
    const folder: ExportFolder = {
      read: (path) => Promise.resolve(texts.get(path) ?? null),
      write: (path, text) => Promise.resolve(void texts.set(path, text)),
      create: (path, text) => Promise.resolve(!texts.has(path) && texts.set(path, text).has(path)),
      remove: (path) => Promise.resolve(void texts.delete(path)),
    };
    const holder = { machine: 'here', process: 1, isRunning: () => true };
    return exportInto(folder, holder, (previous) => exportArchitecture(architecture, 'terraform', previous), {
      force: true,
      mayWrite: () => true,
    });
  };

  test('belongs to one environment', async () => {
    const texts = new Map<string, string>();
    await into(texts, inEnvironment('staging'));
    const written = new Map(texts);
    await expect(into(texts, inEnvironment('qa'))).rejects.toThrow(
      'has the export of the environment staging; choose another folder for the environment qa',
    );
    await expect(into(texts, shop)).rejects.toThrow('choose another folder for the base design');
    expect((await into(texts, inEnvironment('staging'))).comparison.write).toEqual([]);
    expect(texts).toEqual(written);
  });

  test('keeps its resource names when its manifest gets another environment', async () => {
    const texts = new Map<string, string>();
    await into(texts, shop);
    await expect(into(texts, inEnvironment('live'))).rejects.toThrow('has the export of the base design');
    for (const environment of ['live', 'main']) {
      texts.set(MANIFEST, JSON.stringify({ ...(JSON.parse(texts.get(MANIFEST) ?? '') as object), environment }));
      const { exported } = await into(texts, inEnvironment(environment));
      expect(texts.get('variables.tf')).toMatch(/variable "environment" \{[^}]*default += "prod"/);
      expect(exported.notes).toContain(`shop: Resource names have \`prod\` for the environment ${environment}.`);
    }
  });

  test('warns when a later environment would get its resource names', async () => {
    const texts = new Map<string, string>();
    await into(texts, inEnvironment('development'));
    const { exported } = await into(texts, inEnvironment('development', 'dev'));
    expect(exported.warnings.map(({ message }) => message)).toEqual([
      expect.stringContaining('environment dev gets the same resource names'),
    ]);
  });
});
