import { shortList } from '../../../base/index.js';
import { at, deep, ensure, entries, isFields, list, mapFields, only, text, texts, type Fields } from '../data.js';
import { baseName, folderOf, join, optionalText, type Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { UNCERTAIN } from '../input/templates.js';
import { parseYaml } from '../input/yaml.js';
import { Budget, LimitError, located } from '../limits.js';
import { ImportError, leaveOutFile, notRead, type Notes } from '../system.js';
import { jsonPatched, patched } from './patches.js';
import { selects } from './cluster.js';
import { builtOverlay, type Overlay } from './rendered.js';
import { parseEnv } from './variables.js';

interface Item {
  readonly path: string;
  readonly value: unknown;
  /** The names that it had before each prefix and suffix. */
  readonly earlier: readonly string[];
}

const FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
/** Fields that need the real tool. */
const UNSUPPORTED = ['helmCharts', 'vars', 'generators', 'transformers'];
/** Features that the real tool does not apply with `--render` either. */
const NEEDS_MORE = ['its remote resources', '`helmCharts`'];
/** Lists whose items have names of their own, which refer to no object. */
const OWN_NAMES = /^(?:containers|initContainers|volumes|volumeMounts|ports|env|labels|matchLabels|selector)$/;

const nameOf = (value: unknown): string => text(value, 'metadata', 'name');

/** Applies the declarative part of Kustomize: resources, components, generators, patches, names, labels, images and replicas. */
export class Kustomize {
  private readonly budget = new Budget();
  private readonly parsed = new Map<string, unknown[]>();
  /** The files that a kustomization uses. */
  private readonly used = new Set<string>();
  /** The manifests that are parsed already. */
  private manifests: ReadonlyMap<string, readonly Source[]> = new Map();
  /** The kustomizations among the resources of each one. */
  private readonly bases = new Map<string, string[]>();
  private skipped = new Set<string>();
  private errors: Notes['unreadable'] = [];

  constructor(private readonly disk: Disk) {}

  /**
   * The overlays among some sources, and the sources that no kustomization uses. A base is an overlay too if `standsAlone` says so for its
   * folder and those of the overlays that have no other base. `variants` has the folders of the latter.
   */
  render(
    sources: readonly Source[],
    standsAlone?: (base: string, overlays: readonly string[]) => boolean,
  ): { overlays: Overlay[]; variants: string[]; manifests: Source[] } {
    this.manifests = Map.groupBy(
      sources.filter(({ format }) => format === 'Kubernetes'),
      ({ path }) => path,
    );
    const files = sources.filter(({ path }) => FILES.includes(baseName(path)));
    const overlays = files.map((source) => {
      const { path } = source;
      const [skipped, errors] = [(this.skipped = new Set()), (this.errors = [] as Notes['unreadable'])];
      const items = located(
        () => path,
        () => this.built(path, [], []),
      );
      const report = (notes: Notes): void => {
        for (const { message } of errors) leaveOutFile(notes, message);
        notes.unreadable.push(...errors);
        const canRender = !this.disk.render && !NEEDS_MORE.some((each) => skipped.has(each));
        if (skipped.size > 0 && canRender) notes.contents.canRender = true;
        if (skipped.size + errors.length > 0) notes.gaps.set(path, 'a part of a kustomization');
        if (skipped.size > 0)
          notRead(
            notes,
            `${path}:1: Kustomize is applied without ${shortList(skipped, 3)}`,
            `${canRender ? 'add --render, or ' : ''}import the output of \`kubectl kustomize ${folderOf(path)}\``,
          );
      };
      return { path, folder: folderOf(path), sources: items.map((item) => ({ ...source, path: item.path, value: item.value })), report };
    });
    const isComponent = (path: string): boolean => text(this.documents(path)[0], 'kind') === 'Component';
    const outermost = new Set(overlays.filter(({ path }) => !this.used.has(path) && !isComponent(path)));
    const whole = new Map(
      [...Map.groupBy([...outermost], ({ path }) => only(this.bases.get(path)))]
        .map(([base, own]) => [base, own.map(({ folder }) => folder)] as const)
        .filter(([base, folders]) => base !== undefined && standsAlone?.(folderOf(base), folders)),
    );
    return {
      overlays: overlays.filter((each) => outermost.has(each) || whole.has(each.path)).map((each) => builtOverlay(each, this.disk)),
      variants: [...whole.values()].flat(),
      manifests: sources.filter((source) => !FILES.includes(baseName(source.path)) && !this.used.has(source.path)),
    };
  }

  private documents(path: string): unknown[] {
    this.budget.spend(50);
    try {
      return ensure(this.parsed, path, () => parseYaml(optionalText(this.disk, path) ?? '', path).filter(Boolean));
    } catch (error) {
      if (!(error instanceof ImportError) || error instanceof LimitError) throw error;
      this.errors.push({ path, message: error.message });
      return [];
    }
  }

  /** The path of a file that a kustomization names. A folder stands for its kustomization. */
  private file(from: string, written: string): string | undefined {
    const path = join(folderOf(from), written);
    const found = [path, ...FILES.map((name) => join(path, name))].find((each) => this.disk.kind(each) === 'file');
    if (found === undefined) this.skipped.add(/:\/\/|^git|\?ref=/.test(written) ? 'its remote resources' : `the missing ${baseName(path)}`);
    else this.used.add(found);
    return found;
  }

  /** `before` has the objects to which a component applies. `chain` has the kustomizations that use this one. */
  private built(path: string, before: readonly Item[], chain: readonly string[]): Item[] {
    if (chain.includes(path)) {
      this.errors.push({ path, message: `${path}:1: the kustomization includes itself; remove the cycle` });
      this.used.delete(chain[0] ?? '');
      return [...before];
    }
    const [own] = this.documents(path);
    const files = (...keys: string[]): string[] => keys.flatMap((key) => texts(own, key)).flatMap((each) => this.file(path, each) ?? []);
    const inner = (file: string, items: readonly Item[]): Item[] => this.budget.nested(() => this.built(file, items, [...chain, path]));
    const objectsIn = (file: string): Item[] =>
      (this.manifests.get(file)?.map(({ value }) => value) ?? this.documents(file))
        .flatMap((value) => (text(value, 'kind').endsWith('List') ? list(value, 'items') : [value]))
        .map((value) => ({ path: file, value, earlier: [] }));
    const resources = files('bases', 'resources');
    const bases = resources.filter((file) => FILES.includes(baseName(file)));
    this.bases.set(path, bases);
    let items = [...before, ...resources.flatMap((file) => (bases.includes(file) ? inner(file, []) : objectsIn(file)))];
    for (const kind of ['ConfigMap', 'Secret'])
      for (const generator of list(own, kind === 'Secret' ? 'secretGenerator' : 'configMapGenerator'))
        items = this.generated(items, kind, generator, path);
    for (const written of texts(own, 'components')) {
      const file = this.file(path, written);
      items = file === undefined ? this.doubted(items) : inner(file, items);
    }
    for (const patch of ['patchesStrategicMerge', 'patches', 'patchesJson6902'].flatMap((key) => list(own, key)))
      items = this.withPatch(items, patch, path);
    // Transformers of labels and annotations change no component.
    const transformers = files('generators', 'transformers').flatMap((file) => this.documents(file));
    const isHarmless =
      transformers.length > 0 && transformers.every((each) => /^(?:Label|Annotations)Transformer$/.test(text(each, 'kind')));
    for (const key of UNSUPPORTED) if (list(own, key).length > 0 && !(key === 'transformers' && isHarmless)) this.skipped.add(`\`${key}\``);
    if (list(own, 'transformers').length > 0 && !isHarmless) items = this.doubted(items);
    const replacements = list(own, 'replacements').flatMap((each) =>
      text(each, 'path') === '' ? [each] : this.documents(this.file(path, text(each, 'path')) ?? '').flat(),
    );
    if (replacements.length < list(own, 'replacements').length) this.skipped.add('`replacements`');
    for (const replacement of replacements) items = this.withReplacement(items, replacement);
    for (const target of deep(replacements, 'targets'))
      if (texts(target, 'fieldPaths').some((field) => /replicas|instances|Probe/.test(field)))
        items = this.doubted(items, at(target, 'select'));
    this.budget.spend(items.length * (10 + list(own, 'replicas').length + list(own, 'images').length));
    return this.renamed(
      items.map((item) => ({ ...item, value: transformed(item, own) })),
      text(own, 'namePrefix'),
      text(own, 'nameSuffix'),
    );
  }

  /** Applies a replacement that copies a key from one generated Secret to others. Any other needs the real tool. */
  private withReplacement(items: readonly Item[], replacement: unknown): Item[] {
    const source = at(replacement, 'source');
    const targets = list(replacement, 'targets');
    const key = /^data\.(\w+)$/.exec(text(source, 'fieldPath'))?.[1];
    this.budget.spend(items.length * (1 + targets.length));
    const secrets = items.filter(({ value }) => text(value, 'kind') === 'Secret');
    const data = at(secrets.find((item) => isTarget(item, source))?.value, 'stringData');
    const isCopy = targets.every(
      (each) => text(each, 'select', 'kind') === 'Secret' && texts(each, 'fieldPaths').join() === text(source, 'fieldPath'),
    );
    if (key === undefined || data === undefined || !isCopy || deep(replacement, 'options', 'reject').length > 0) {
      this.skipped.add('`replacements`');
      return [...items];
    }
    const patch = { stringData: { [key]: at(data, key) ?? null } };
    const changed = new Set(secrets.filter((item) => targets.some((each) => isTarget(item, at(each, 'select')))));
    return items.map((item) => (changed.has(item) ? { ...item, value: patched(item.value, patch) } : item));
  }

  /** Marks the objects that a step which is not applied can change. */
  private doubted(items: readonly Item[], target?: unknown): Item[] {
    this.budget.spend(items.length);
    const mark = { [UNCERTAIN]: 'a step of Kustomize that is not applied can set it' };
    return items.map((item) => (isTarget(item, target) ? { ...item, value: patched(item.value, mark) } : item));
  }

  private generated(items: readonly Item[], kind: string, generator: unknown, path: string): Item[] {
    const contentOf = (written: string): string => this.budget.read(optionalText(this.disk, this.file(path, written) ?? '') ?? '');
    const split = (pair: string): [string, string] => [pair.replace(/=.*/s, ''), pair.slice(pair.indexOf('=') + 1)];
    const data = Object.fromEntries([
      ...[...texts(generator, 'envs'), ...texts(generator, 'env')].flatMap((file): [string, string][] =>
        // A missing file can have any variable.
        this.file(path, file) === undefined ? [['*', '']] : [...parseEnv(contentOf(file), new Map(), this.budget)],
      ),
      ...texts(generator, 'literals').map((pair) => split(pair.replace(/=(["'])(.*)\1$/s, '=$2'))),
      ...texts(generator, 'files')
        .map(split)
        .map(([key, file]) => [baseName(key), contentOf(file)] as const),
    ]);
    const name = text(generator, 'name');
    const fields = { [kind === 'Secret' ? 'stringData' : 'data']: data };
    this.budget.spend(items.length);
    const old = items.find(({ value, earlier }) => text(value, 'kind') === kind && [nameOf(value), ...earlier].includes(name));
    if (!old)
      return [
        ...items,
        { path, value: { apiVersion: 'v1', kind, metadata: { name, namespace: text(generator, 'namespace') }, ...fields }, earlier: [] },
      ];
    const kept = text(generator, 'behavior') === 'merge' ? old.value : patched(old.value, { data: null, stringData: null });
    return items.map((item) => (item === old ? { ...old, value: patched(kept, fields) } : item));
  }

  /** `entry` is a path, a patch as text, or a record with either and a target. */
  private withPatch(items: readonly Item[], entry: unknown, path: string): Item[] {
    const inline = isFields(entry) ? text(entry, 'patch') : text(entry).includes('\n') ? text(entry) : '';
    const file = inline === '' ? this.file(path, text(at(entry, 'path') ?? entry)) : undefined;
    const errors = this.errors.length;
    let patches = file === undefined ? [] : this.documents(file);
    try {
      if (inline !== '') patches = parseYaml(inline, path);
    } catch (error) {
      if (!(error instanceof ImportError) || error instanceof LimitError) throw error;
      this.skipped.add('an invalid patch');
    }
    if (patches.length === 0 && (file === undefined || this.errors.length > errors)) return this.doubted(items, at(entry, 'target'));
    return patches.reduce<Item[]>(
      (all, patch) => {
        const target = at(entry, 'target') ?? { kind: text(patch, 'kind') || 'none', name: nameOf(patch) };
        this.budget.spend(all.length);
        return all.flatMap((item) => {
          if (!isTarget(item, target)) return item;
          if (text(patch, '$patch') === 'delete') return [];
          const identity = {
            kind: at(item.value, 'kind'),
            apiVersion: at(item.value, 'apiVersion'),
            metadata: { name: nameOf(item.value) },
          };
          const value = Array.isArray(patch) ? jsonPatched(item.value, patch, this.budget) : patched(patched(item.value, patch), identity);
          return { ...item, value: this.budget.read(value) };
        });
      },
      [...items],
    );
  }

  /** Adds a prefix and a suffix to the names of objects, and to the references to them. */
  private renamed(items: readonly Item[], prefix: string, suffix: string): Item[] {
    if (prefix + suffix === '') return [...items];
    const names = new Set(items.map(({ value }) => nameOf(value)));
    const rename = (value: unknown, key: string, parent: string): unknown => {
      if (Array.isArray(value)) return value.map((each) => rename(each, key, parent));
      if (isFields(value)) return mapFields(value, (inner, name) => rename(inner, name, key));
      const isReference = /^(?:name|serviceName|secretName)$/.test(key) && !OWN_NAMES.test(parent) && names.has(text(value));
      return isReference ? prefix + text(value) + suffix : value;
    };
    return items.map(({ path, value, earlier }) => ({
      path,
      value: text(value, 'kind') === 'Namespace' ? value : this.budget.read(rename(value, '', '')),
      earlier: [nameOf(value), ...earlier],
    }));
  }
}

function isTarget({ value, earlier }: Item, target: unknown): boolean {
  // A pattern can have alternatives, and a `.*` at either end. Kustomize allows any regular expression.
  const fits = (key: string, written: string): boolean =>
    text(target, key) === '' ||
    text(target, key)
      .replace(/[()^$]/g, '')
      .split('|')
      .some((pattern) => {
        const part = pattern.replace(/^\.\*|\.\*$/g, '');
        if (pattern.startsWith('.*')) return pattern.endsWith('.*') ? written.includes(part) : written.endsWith(part);
        return pattern.endsWith('.*') ? written.startsWith(part) : written === part;
      });
  const has = (key: string, field: string): boolean => {
    const terms = text(target, key).split(',').filter(Boolean);
    const matchExpressions = terms.map((term) => {
      const [label = '', ...values] = term.split(/[!=]?=/).map((each) => each.trim());
      return { key: label, values, operator: values.length === 0 ? 'Exists' : term.includes('!=') ? 'NotIn' : 'In' };
    });
    return selects({ matchExpressions }, at(value, 'metadata', field));
  };
  return (
    fits('kind', text(value, 'kind')) &&
    [nameOf(value), ...earlier].some((name) => fits('name', name)) &&
    has('labelSelector', 'labels') &&
    has('annotationSelector', 'annotations')
  );
}

/** An object with the namespace, the labels, the replicas and the images of a kustomization. */
function transformed({ value, earlier }: Item, own: unknown): unknown {
  const kind = text(value, 'kind');
  const labelsOf = (sets: readonly unknown[]): Fields =>
    Object.fromEntries([...entries(own, 'commonLabels'), ...sets.flatMap((each) => entries(each, 'pairs'))]);
  const selector = labelsOf(list(own, 'labels').filter((each) => at(each, 'includeSelectors') === true));
  const replicas = list(own, 'replicas').find((each) => [nameOf(value), ...earlier].includes(text(each, 'name')));
  const containers = list(value, 'spec', 'template', 'spec', 'containers').map((container) => {
    const image = list(own, 'images').find((each) => text(each, 'name') === text(container, 'image').replace(/@.*|:[^/]*$/, ''));
    return text(image, 'newName') === '' ? container : patched(container, { image: text(image, 'newName') });
  });
  const spec =
    containers.length > 0
      ? {
          ...(replicas !== undefined && { replicas: at(replicas, 'count') }),
          template: { metadata: { labels: selector }, spec: { containers } },
        }
      : { ...(kind === 'Service' && at(value, 'spec', 'selector') !== undefined && { selector }) };
  const namespace = text(own, 'namespace');
  return patched(value, { metadata: { labels: labelsOf(list(own, 'labels')), ...(namespace !== '' && { namespace }) }, spec });
}
