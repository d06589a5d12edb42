/** Checks manifests against the Kubernetes API, from which kubernetes-models is generated. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { createFileSystemLayer } from 'typescript/fs';
import { API, flattenDiagnosticMessage, ModuleKind, ScriptTarget } from 'typescript/sync';
import type { KubernetesObject } from '../../../src/features/export/targets/kubernetes/objects.js';

const oracle = path.dirname(path.dirname(fileURLToPath(import.meta.url)));

type Model = new (data: object) => { validate(): void };

/** APIs whose schemas only a cluster with their definitions has. */
const CUSTOM = new Set([
  'gateway.networking.k8s.io/v1',
  'gateway.envoyproxy.io/v1alpha1',
  'monitoring.coreos.com/v1',
  'postgresql.cnpg.io/v1',
  'kafka.strimzi.io/v1',
  'rabbitmq.com/v1beta1',
  'solr.apache.org/v1beta1',
  'sparkoperator.k8s.io/v1beta2',
]);

/** The problems of objects: first invalid and missing values, from the schemas, then unknown fields, from the types. */
export async function kubernetesProblems(all: readonly KubernetesObject[]): Promise<string[]> {
  const objects = all.filter(({ apiVersion }) => !CUSTOM.has(apiVersion));
  const invalid: string[] = [];
  for (const object of objects) {
    const models = (await import(/* @vite-ignore */ `kubernetes-models/${object.apiVersion}`)) as Record<string, Model>;
    const model = models[object.kind];
    try {
      if (!model) throw new Error('there is no such kind');
      new model(object).validate();
    } catch (error) {
      invalid.push(`${object.kind} ${object.metadata.name}: ${String(error)}`);
    }
  }
  return invalid.length > 0 ? invalid : typeProblems(objects);
}

const compilerOptions = { strict: true, types: [], lib: ['lib.es2022.d.ts'], target: ScriptTarget.ES2022, module: ModuleKind.NodeNext };

/** TypeScript reports unknown fields in object literals. */
function typeProblems(objects: readonly KubernetesObject[]): string[] {
  const name = path.join(oracle, 'manifests.ts');
  const lines = objects.map(
    (object, index) =>
      `import type { I${object.kind} as T${index} } from 'kubernetes-models/${object.apiVersion}';\nexport const o${index}: T${index} = ${JSON.stringify(object)};`,
  );
  using compiler = new API();
  const fileSystem = createFileSystemLayer([[name, lines.join('\n')]]);
  const [program] = compiler.createSnapshot({ fileSystem, createPrograms: [{ rootFiles: [name], compilerOptions }] }).operation
    .createdPrograms;
  return [...program.getProgramDiagnostics(), ...program.getSemanticDiagnostics(name)].map((each) => flattenDiagnosticMessage(each, ' '));
}
