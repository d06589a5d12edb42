import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { exportArchitecture } from '../../src/features/export/index.js';
import type { KubernetesObject } from '../../src/features/export/targets/kubernetes/objects.js';
import { containerDesigns } from './container-designs.js';
import { kubernetesProblems } from './kubernetes/check.js';

const all = new Map(
  (await containerDesigns('kubernetes')).map(({ name, architecture }) => [
    name,
    exportArchitecture(architecture, 'kubernetes')
      .files.filter(({ path }) => path.endsWith('.yaml') && !path.endsWith('kustomization.yaml'))
      .flatMap(({ text }) => parseAllDocuments(text).map((document) => document.toJS() as KubernetesObject)),
  ]),
);

test.each([...all.keys()])('%s has only valid Kubernetes objects', async (name) => {
  expect(all.get(name)!.length).toBeGreaterThan(5);
  expect(await kubernetesProblems(all.get(name)!)).toEqual([]);
});

/** The objects of the shop, with one replaced text. */
function mutated(kind: string, from: string | RegExp, to: string): KubernetesObject[] {
  let found = false;
  const objects = all.get('shop')!.map((object) => {
    const text = JSON.stringify(object);
    const changed = object.kind === kind && !found ? text.replace(from, to) : text;
    found ||= changed !== text;
    return JSON.parse(changed) as KubernetesObject;
  });
  if (!found) throw new Error(`no ${kind} has ${String(from)}`);
  return objects;
}

describe('The check detects', { tags: 'release' }, () => {
  test.each([
    ['an unknown kind', 'Deployment', '"kind":"Deployment"', '"kind":"Deployement"'],
    ['an unknown field', 'Deployment', '"terminationGracePeriodSeconds"', '"terminationGraceSeconds"'],
    ['an unknown nested field', 'Deployment', '"readOnlyRootFilesystem"', '"readonlyRootFilesystem"'],
    ['a field of another version', 'HorizontalPodAutoscaler', '"metrics"', '"targetCPUUtilizationPercentage":60,"metrics"'],
    ['a string instead of a number', 'HorizontalPodAutoscaler', /"minReplicas":(\d+)/, '"minReplicas":"$1"'],
    ['a number instead of a list', 'NetworkPolicy', /"policyTypes":\[[^\]]*\]/, '"policyTypes":1'],
    ['a missing pod selector', 'Deployment', /"selector":\{"matchLabels":\{[^}]*\}\},/, ''],
    ['a missing port number', 'Service', /"port":\d+,/, ''],
  ])('%s', async (_, kind, from, to) => {
    expect(await kubernetesProblems(mutated(kind, from, to))).not.toEqual([]);
  });
});

/** A test cluster with the definitions of the custom resources. Nothing is stored in it. */
const kubeconfig = process.env.SPANDREL_KUBECONFIG;

if (kubeconfig) {
  const dryRun = (items: readonly KubernetesObject[]): readonly [number | null, string] => {
    const args = ['--kubeconfig', kubeconfig, 'create', '--dry-run=server', '--validate=strict', '-f', '-'];
    const { status, stderr } = spawnSync('kubectl', args, {
      input: items.map((item) => JSON.stringify(item)).join('\n'),
      encoding: 'utf8',
    });
    return [status, stderr];
  };

  describe('The API server', () => {
    test.each([...all])('accepts %s without a warning', (_, objects) => {
      expect(dryRun(objects)).toEqual([0, '']);
    });

    test.each([
      ['Cluster', '"instances"', '"members"', 'unknown field'],
      ['Gateway', '"protocol":"HTTPS"', '"protocol":"HTTP"', 'tls must not be specified'],
    ])('refuses a wrong %s', (kind, from, to, message) => {
      expect(dryRun(mutated(kind, from, to))).toEqual([1, expect.stringContaining(message)]);
    });
  });
}
