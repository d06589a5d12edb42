import { groupBy } from '../../model/index.js';
import { at, entries, list, text, texts } from '../data.js';
import type { Document } from '../input/disk.js';
import { patched } from './patches.js';

/** An object of the Kubernetes API. */
export interface Manifest {
  readonly kind: string;
  readonly group: string;
  readonly name: string;
  /** Empty when it is chosen at deployment. */
  readonly namespace: string;
  readonly path: string;
  readonly spec: unknown;
  readonly value: unknown;
}

/** The objects of all manifests. A second object with the same kind and name is a patch of the first. */
export class Cluster {
  readonly objects: readonly Manifest[];
  private readonly byName: ReadonlyMap<string, Manifest[]>;

  constructor(documents: readonly Document[]) {
    const objects = new Map<string, Manifest>();
    for (const { path, value: document } of documents) {
      for (const written of text(document, 'kind').endsWith('List') ? list(document, 'items') : [document]) {
        const kind = text(written, 'kind');
        const name = text(written, 'metadata', 'name');
        const namespace = text(written, 'metadata', 'namespace');
        const group = text(written, 'apiVersion').replace(/\/?v\d\w*$/, '');
        const key = `${group} ${kind} ${namespace} ${name || path}`;
        const value = patched(objects.get(key)?.value, written);
        objects.set(key, { kind, group, name, namespace, path, value, spec: at(value, 'spec') });
      }
    }
    this.objects = [...objects.values()];
    this.byName = groupBy(this.objects, ({ kind, name }) => `${kind} ${name}`);
  }

  all(...kinds: readonly string[]): Manifest[] {
    return this.objects.filter(({ kind }) => kinds.includes(kind));
  }

  find(kind: string, name: string, namespace: string): Manifest | undefined {
    const named = this.byName.get(`${kind} ${name}`) ?? [];
    return named.find((each) => each.namespace === namespace) ?? named.find((each) => sameNamespace(each.namespace, namespace));
  }
}

export function sameNamespace(a: string, b: string): boolean {
  return a === b || a === '' || b === '';
}

export function selects(selector: unknown, labels: unknown): boolean {
  return (
    entries(selector, 'matchLabels').every(([key, value]) => text(labels, key) === text(value)) &&
    list(selector, 'matchExpressions').every((expression) => {
      const operator = text(expression, 'operator');
      const label = at(labels, text(expression, 'key'));
      const holds = operator.endsWith('In') ? texts(expression, 'values').includes(text(label)) : label !== undefined;
      return holds !== operator.includes('Not');
    })
  );
}
