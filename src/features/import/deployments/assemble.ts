import { at, ensure, entries, sorted, text } from '../data.js';
import { baseName, folderOf } from '../input/disk.js';
import { isProgram, isStore } from '../kinds.js';
import type { Component } from '../system.js';
import { ALL_IN_ONE, ancestorsOf, isBelow, isWorkload, type ReadPart } from './parts.js';
import { isAside, PRODUCTION, stemOf } from './stages.js';

/** A part with the facts that tell its alternatives from its additions. */
export interface Candidate {
  readonly part: ReadPart;
  readonly isAside: boolean;
  readonly names: readonly string[];
  /** The objects of Kubernetes that two parts cannot both define, each with its namespace. */
  readonly objects: readonly (readonly [string, string])[];
  /** The networks of Compose that other projects can join. */
  readonly networks: readonly string[];
  /** The first word of the name of each program, and if that program is the whole product. */
  readonly products: readonly (readonly [string, boolean])[];
}

/** Folders with the parts that all environments beside them have. */
const SHARED = /^(?:base|common|shared|global|infra|infrastructure|platform)$/;

export function candidateOf(part: ReadPart, root: string): Candidate {
  const { platform, sources, components, folder } = part;
  const inner = root === '.' ? folder : folder.slice(root.length + 1);
  const keyOf = (value: unknown): string | undefined => {
    const [kind, name] = [text(value, 'kind'), text(value, 'metadata', 'name')];
    if (isWorkload(value)) return name;
    return /^(?:ConfigMap|Secret|Service|Ingress)$/.test(kind) ? `${kind} ${name}` : undefined;
  };
  return {
    part,
    isAside: isAside(inner) || (platform === 'cloud' && inner.split('/').includes('modules')),
    names: components.map(({ name, region }) => `${platform} ${stemOf(name)} ${region ?? ''}`),
    objects: sources.flatMap(({ value }) => {
      const key = keyOf(value);
      return key === undefined ? [] : [[key, text(value, 'metadata', 'namespace')] as const];
    }),
    products: components.filter(isProgram).map(({ name }) => [name.replace(/[-_].*/, ''), ALL_IN_ONE.test(name)]),
    networks: sources.flatMap(({ value }) =>
      entries(value, 'networks').flatMap(([key, network]) =>
        at(network, 'external') || at(network, 'name') ? text(network, 'name') || text(network, 'external', 'name') || key : [],
      ),
    ),
  };
}

/** A part with the others that add to it. A folder with a part that repeats one of them is an alternative as a whole. */
export function assembled(first: Candidate, all: readonly Candidate[]): Candidate[] {
  const { platform, stage, folder } = first.part;
  const near = ancestorsOf(folder);
  // An example is one folder in a folder of examples.
  const example = near.findLast((each) => isAside(folderOf(each)));
  const others = all.filter(
    ({ part, isAside: aside, names }) =>
      part !== first.part &&
      part.isOptional !== true &&
      (names.length > 0 || part.platform === 'kubernetes') &&
      (part.stage === undefined || part.stage === (stage ?? (part.platform === platform ? undefined : PRODUCTION))) &&
      (first.isAside ? example !== undefined && isBelow(part.folder, example) : !aside),
  );
  const related = sorted(
    others.filter((other) => other.part.platform === platform && (platform !== 'kubernetes' || isRelated(first, other))),
    ({ part }) => [part.stage !== stage, near.findIndex((each) => isBelow(part.folder, each))],
  );
  const assembly = new Assembly();
  assembly.add(first);
  if (platform === 'kubernetes') addBranches(assembly, related, new Set(near));
  else for (const other of related) if (!assembly.repeats(other)) assembly.add(other);
  const inCluster = platform === 'kubernetes' ? assembly.members.flatMap(({ part }) => part.components) : [];
  for (const other of inCluster.length > 0 ? others : [])
    if (
      other.part.platform === 'cloud' &&
      serves(other.part.components, inCluster, stage !== undefined && other.part.stage === stage) &&
      !assembly.repeats(other)
    )
      assembly.add(other);
  return assembly.members;
}

/** Adds the parts of each folder next to those of `outer`, all or none. */
function addBranches(assembly: Assembly, candidates: readonly Candidate[], outer: ReadonlySet<string>): Assembly {
  const branches = Map.groupBy(candidates, (each) => ancestorsOf(each.part.folder).findLast((folder) => !outer.has(folder)) ?? each);
  for (const [folder, all] of branches) {
    const own = typeof folder === 'string' ? addBranches(new Assembly(), all, new Set(ancestorsOf(folder))).members : all;
    if (own.some((each) => assembly.repeats(each)) || assembly.hasMost(own.flatMap(({ names }) => names))) continue;
    for (const each of own) assembly.add(each);
  }
  return assembly;
}

/** True when the places of two parts of Kubernetes suggest that both are applied. The overlay of an environment has its bases already. */
function isRelated({ part: a }: Candidate, { part: b }: Candidate): boolean {
  const arePlain = a.report === undefined && b.report === undefined;
  if (a.stage === undefined || arePlain) return true;
  if (a.stage === b.stage) return baseName(a.folder) === baseName(b.folder) || stageFolderOf(a.folder) === stageFolderOf(b.folder);
  return ancestorsOf(b.folder).some((each) => SHARED.test(baseName(each)) && isBelow(a.folder, folderOf(each)));
}

/** The outermost folder of a path that is named after an environment, or else its parent. */
function stageFolderOf(folder: string): string {
  return ancestorsOf(folder).findLast((each) => /\w/.test(baseName(each)) && stemOf(baseName(each)) === '') ?? folderOf(folder);
}

/** Resources of a cloud belong to a cluster of their environment, or to one that does not run such stores itself. They do not run its programs again. */
function serves(cloud: readonly Component[], cluster: readonly Component[], isSameStage: boolean): boolean {
  const programs = new Set(cluster.filter(isProgram).map(({ name }) => stemOf(name)));
  if (cloud.some((each) => isProgram(each) && programs.has(stemOf(each.name)))) return false;
  const isOutside = ({ knownBy }: Component): boolean => knownBy === 'address';
  const stores = cluster.filter((each) => isStore(each) && (isOutside(each) || each.kind !== 'cache'));
  const alike = stores.filter((store) => cloud.some(({ kind }) => kind === store.kind));
  return isSameStage || stores.length === 0 || alike.some(isOutside) || (alike.length === 0 && cloud.some(isStore));
}

class Assembly {
  readonly members: Candidate[] = [];
  private readonly names = new Set<string>();
  private readonly folders = new Set<string>();
  private readonly networks = new Set<string>();
  private readonly products = new Set<string>();
  private readonly namespaces = new Map<string, Set<string>>();

  add(candidate: Candidate): void {
    const { part, names, networks, objects, products } = candidate;
    this.members.push(candidate);
    if (part.platform !== 'kubernetes') this.folders.add(part.folder);
    for (const name of names) this.names.add(name);
    for (const network of networks) this.networks.add(network);
    for (const [product, isWhole] of products) this.products.add(`${product} ${isWhole}`);
    for (const [key, namespace] of objects) ensure(this.namespaces, key, () => new Set()).add(namespace);
  }

  hasMost(names: readonly string[]): boolean {
    return names.filter((name) => this.names.has(name)).length * 2 > names.length;
  }

  repeats({ part, names, objects, networks, products }: Candidate): boolean {
    // The names in a template are local to its stack.
    if (part.sources.every(({ format }) => format === 'CloudFormation' || format === 'Serverless Framework')) return false;
    if (products.some(([product, isWhole]) => this.products.has(`${product} ${!isWhole}`))) return true;
    if (part.platform !== 'kubernetes' && (this.hasMost(names) || this.folders.has(part.folder))) return true;
    if (part.platform === 'compose' && !networks.some((network) => this.networks.has(network)))
      return (
        names.some((name) => this.names.has(name)) ||
        [...this.folders].some((each) => isBelow(part.folder, each) || isBelow(each, part.folder))
      );
    // Programs can each bring the settings that they share. The key of a workload is only its name.
    const hasPrograms = part.components.some(isProgram);
    return objects.some(([key, namespace]) => {
      if (hasPrograms && key.includes(' ')) return false;
      const known = this.namespaces.get(key);
      return known !== undefined && (namespace === '' || known.has('') || known.has(namespace));
    });
  }
}
