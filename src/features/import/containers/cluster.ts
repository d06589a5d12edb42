import { at, ensure, entries, list, text, texts } from '../data.js';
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
  private readonly byName: ByNamespace<Manifest>;
  private readonly byKinds = new Map<string, Manifest[]>();

  constructor(documents: readonly Document[]) {
    const objects = new Map<string, Manifest>();
    for (const { path, value: document } of documents) {
      for (const written of text(document, 'kind').endsWith('List') && at(document, 'items') !== undefined
        ? list(document, 'items')
        : [document]) {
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
    this.byName = new ByNamespace(this.objects, ({ kind, name, namespace }) => [namespace, [`${kind} ${name}`]]);
  }

  all(...kinds: readonly string[]): readonly Manifest[] {
    return ensure(this.byKinds, kinds.join(), () => this.objects.filter(({ kind }) => kinds.includes(kind)));
  }

  find(kind: string, name: string, namespace: string): Manifest | undefined {
    const named = this.byName.get(`${kind} ${name}`, namespace);
    return named.find((each) => each.namespace === namespace) ?? named[0];
  }
}

/** An index of objects by keys and by their namespace. */
export class ByNamespace<T> {
  private readonly all = new Map<string, T[]>();
  private readonly within = new Map<string, T[]>();

  constructor(items: readonly T[], placeOf: (item: T) => [namespace: string, keys: readonly string[]]) {
    for (const item of items) {
      const [namespace, keys] = placeOf(item);
      for (const key of keys) {
        ensure(this.all, key, () => []).push(item);
        ensure(this.within, `${namespace} ${key}`, () => []).push(item);
      }
    }
  }

  /** The empty namespace is the same as any other. */
  get(key: string, namespace: string): readonly T[] {
    if (namespace === '') return this.all.get(key) ?? [];
    const [own = [], open] = [this.within.get(`${namespace} ${key}`), this.within.get(` ${key}`)];
    return open ? [...own, ...open] : own;
  }
}

export function sameNamespace(a: string, b: string): boolean {
  return a === b || a === '' || b === '';
}

export function selects(selector: unknown, labels: unknown): boolean {
  return (
    entries(selector, 'matchLabels').every(([key, value]) => at(labels, key) !== undefined && text(labels, key) === text(value)) &&
    list(selector, 'matchExpressions').every((expression) => {
      const operator = text(expression, 'operator');
      const label = at(labels, text(expression, 'key'));
      const holds = label !== undefined && (!operator.endsWith('In') || texts(expression, 'values').includes(text(label)));
      return holds !== operator.includes('Not');
    })
  );
}
