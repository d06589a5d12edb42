// Checks Kubernetes exports with the charts and the definitions of their makers.
//   npx --no-install tsx test/bench/kubernetes-charts.ts FOLDER
// FOLDER/charts has each chart in the version of the export, as `helm pull --untar` writes it. FOLDER/crds has the
// CustomResourceDefinitions, in any YAML files. `helm` must be on the path. No cluster is contacted.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Ajv } from 'ajv';
import { exportArchitecture } from '../../src/features/export/index.js';
import type { KubernetesObject } from '../../src/features/export/targets/kubernetes/objects.js';
import { connectionsOf } from '../features/export/targets/kubernetes/cluster-connections.js';
import { clusterDesigns, outsideHosts, sketchOf } from '../features/export/targets/kubernetes/cluster-designs.js';
import {
  clustersOf,
  entriesIn,
  listAt,
  objectsIn,
  servicesOf,
  type Placed,
  type Release,
} from '../features/export/targets/kubernetes/cluster-inventory.js';
import { at } from '../features/export/targets/kubernetes/cluster.js';
import { args, isSmallest, sized } from './size.mjs';

const [folder = ''] = args;
if (folder === '' && !isSmallest) throw new Error('Name the folder with charts/ and crds/.');
const BUILT_IN = /^(?:(?:apps|batch|policy|autoscaling|(?:networking|rbac\.authorization)\.k8s\.io)\/)?v\d$/;
const ajv = new Ajv({ strict: false, validateFormats: false, unicodeRegExp: false, code: { optimize: false } });
const counts = new Map<string, number>();
const problems: string[] = [];

function count(name: string, more = 1): void {
  counts.set(name, (counts.get(name) ?? 0) + more);
}

/** The schemas by API version and kind. They refuse unknown fields, which the API server would drop. */
function readSchemas(): Map<string, object> {
  const files = readdirSync(path.join(folder, 'crds'), { recursive: true, encoding: 'utf8' }).filter((file) => /\.ya?ml$/.test(file));
  const schemas = new Map<string, object>();
  for (const { spec } of files.flatMap((file) => objectsIn(readFileSync(path.join(folder, 'crds', file), 'utf8'))))
    for (const version of listAt(spec, 'versions')) {
      const schema = at(version, 'schema.openAPIV3Schema') as object;
      for (const [, node] of entriesIn(schema) as [string, Record<string, unknown> | null][]) {
        if (node?.type === 'object' && node.properties && !node['x-kubernetes-preserve-unknown-fields'])
          node.additionalProperties ??= false;
        // JavaScript lacks the inline flags of Go.
        if (typeof node?.pattern === 'string') node.pattern = node.pattern.replace('(?i)', '');
      }
      schemas.set([at(spec, 'group'), at(version, 'name'), at(spec, 'names.kind')].join('/'), schema);
    }
  return schemas;
}

function checkResource({ namespace, ...object }: Placed, schemas: ReadonlyMap<string, object>): void {
  const schema = schemas.get(`${object.apiVersion}/${object.kind}`);
  count(object.kind);
  if (!schema) problems.push(`${object.kind} has no definition in the folder`);
  else if (!ajv.validate(schema, object))
    problems.push(`${object.kind} ${namespace}/${object.metadata.name}: ${JSON.stringify(ajv.errors)}`);
}

/** Renders a release, which must also have the Services that the unit tests assume. */
function render(release: Release): KubernetesObject[] {
  const { name, chart, version, namespace, values } = release;
  const source = path.join(folder, 'charts', chart);
  if (objectsIn(readFileSync(path.join(source, 'Chart.yaml'), 'utf8'))[0]?.version !== version)
    problems.push(`${source} is not version ${version}`);
  const command = ['template', name, source, '-n', namespace, '--kube-version', '1.34.0', '--skip-tests', '-f', '-'];
  const { status, stdout, stderr, error } = spawnSync('helm', command, { input: values, encoding: 'utf8' });
  if (error) throw error;
  if (status !== 0 || stderr !== '') problems.push(`${name}: ${stderr}`);
  count(`chart ${chart} ${version}`);
  const addresses = (objects: readonly KubernetesObject[]): string[] =>
    servicesOf(objects.map((each) => ({ ...each, namespace }))).flatMap((service) =>
      service.ports.map((port) => `${service.name}:${port}`),
    );
  const objects = objectsIn(stdout);
  for (const each of addresses(sketchOf(release))) if (!addresses(objects).includes(each)) problems.push(`${chart} has no Service ${each}`);
  return objects;
}

/** The rules of the Pod Security Standard `restricted` that the defaults of charts break. */
function isRestricted(pod: unknown): boolean {
  const meets = (container: unknown): boolean => {
    const setting = (name: string): unknown => at(container, `securityContext.${name}`) ?? at(pod, `securityContext.${name}`);
    const wanted = {
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      'capabilities.drop.0': 'ALL',
      'seccompProfile.type': 'RuntimeDefault',
    };
    return Object.entries(wanted).every(([name, value]) => setting(name) === value);
  };
  return (
    [...listAt(pod, 'containers'), ...listAt(pod, 'initContainers')].every(meets) &&
    !entriesIn(pod).some(([key]) => /^host(?:Path|Port)$/.test(key))
  );
}

function checkObjects(objects: readonly Placed[]): void {
  const privileged = objects.filter(({ metadata }) => metadata.labels?.['pod-security.kubernetes.io/enforce'] === 'privileged');
  const seen = new Set<string>();
  for (const { kind, metadata, namespace, spec } of objects) {
    const name = `${kind} ${namespace}/${metadata.name}`;
    if (seen.has(name)) problems.push(`${name} exists twice`);
    seen.add(name);
    if (!privileged.some((each) => each.namespace === namespace) && !isRestricted(at(spec, 'template.spec')))
      problems.push(`${name} is not restricted`);
  }
}

const schemas = isSmallest ? null : readSchemas();
for (const [name, load] of clusterDesigns().slice(0, sized(Infinity, 1))) {
  const architecture = await load();
  for (const objects of clustersOf(exportArchitecture(architecture, 'kubernetes').files, sized(render, sketchOf))) {
    const connections = connectionsOf(objects, outsideHosts(architecture));
    count('connections', connections.open.length);
    problems.push(...connections.problems);
    checkObjects(objects);
    if (schemas) for (const object of objects) if (!BUILT_IN.test(object.apiVersion)) checkResource(object, schemas);
  }
  count('designs');
  count('problems', problems.length);
  for (const problem of problems.splice(0)) console.log(`${name}: ${problem}`);
}
for (const [name, number] of counts) console.log(`${number}\t${name}`);
process.exitCode = counts.get('problems') === 0 ? 0 : 1;
