import { DEFAULT_FILE, OVERRIDE_FILE, pairs } from '../containers/compose-files.js';
import { Kustomize } from '../containers/kustomize.js';
import { sameNamespace } from '../containers/cluster.js';
import { at, deep, entries, list, only, text, texts, unique } from '../data.js';
import { baseName, folderOf, type Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import type { Call, Component, Notes } from '../system.js';
import { rootsOf } from '../terraform/modules.js';
import { modulesOfUnits } from '../terragrunt/modules.js';
import { chartParts } from './charts.js';
import { PRODUCTION } from './stages.js';

/** Sources that a tool applies together: a Compose project, a folder of manifests, an overlay of Kustomize, a root module of Terraform. */
export interface Part {
  readonly platform: 'cloud' | 'kubernetes' | 'compose';
  readonly sources: readonly Source[];
  /** The arguments of the command that imports it. The last one identifies it. */
  readonly paths: readonly string[];
  readonly folder: string;
  readonly stage: string | undefined;
  /** True for files that a tool reads only when they are named. */
  readonly isOptional?: boolean;
  /** Adds the notes about it to the summary. Only an overlay of Kustomize and a chart have it. */
  readonly report?: (notes: Notes) => void;
}

/** A part with the components and calls that it describes by itself. */
export interface ReadPart extends Part {
  readonly components: readonly Component[];
  readonly calls: readonly Call[];
  /** True for a Compose project whose content shows that developers run it. */
  readonly isLaptop: boolean;
}

/** Tools whose configuration has the form of a Kubernetes object. */
const TOOL_GROUP = /^(?:skaffold|kind\.x-k8s\.io|k3d\.io|eksctl\.io|backstage\.io)\//;

/** The end of the name of a program that contains all others of its product, as `shop-all` has `shop-web` and `shop-auth`. */
export const ALL_IN_ONE = /[-_](?:all|all-?in-?one|aio|monolith)$/;

type StageOf = (path: string) => string | undefined;

/** The parts among the files of a folder. */
export function partsOf(sources: readonly Source[], named: readonly Source[], stageOf: StageOf, disk: Disk): Part[] {
  const of = (...formats: Source['format'][]): Source[] => sources.filter(({ format }) => formats.includes(format));
  const compose = of('Docker Compose');
  const projects = new Set(compose.filter(({ path }) => DEFAULT_FILE.test(baseName(path))).map(({ path }) => folderOf(path)));
  // An overlay can lie below its project.
  const projectOf = (file: Source): string =>
    (isComplete(file) ? undefined : ancestorsOf(folderOf(file.path)).find((each) => projects.has(each))) ?? folderOf(file.path);
  const modules = modulesOfUnits(of('Terragrunt'), disk);
  const hasVariables = named.some(({ format }) => format === 'Terraform variables');
  return [
    ...terraformParts(of('Terraform', 'Terraform JSON'), hasVariables ? [] : of('Terraform variables'), stageOf, disk).filter(
      ({ folder }) => !modules.has(folder),
    ),
    ...terragruntParts(of('Terragrunt'), stageOf),
    ...byStage(of('CloudFormation', 'Serverless Framework'), 'cloud', stageOf),
    ...chartParts(sources, named, stageOf, disk),
    ...kubernetesParts(of('Kubernetes'), stageOf, disk),
    ...[...Map.groupBy(compose, projectOf)].flatMap(([folder, files]) => composeParts(folder, files, stageOf)),
  ];
}

export function isBelow(path: string, folder: string): boolean {
  return folder === '.' ? !path.startsWith('../') : path === folder || path.startsWith(`${folder}/`);
}

/** A folder and those above it, from the inside. */
export function ancestorsOf(folder: string): string[] {
  const segments = folder.split('/');
  return unique([...segments.map((_, index) => segments.slice(0, segments.length - index).join('/') || '/'), '.']);
}

/** One part for the files of each folder and environment. Each file of `apart` is a part of its own. */
function byStage(sources: readonly Source[], platform: Part['platform'], stageOf: StageOf, apart = new Set<string>()): Part[] {
  const folders = Map.groupBy(sources, ({ path }) => folderOf(path));
  // The name of a folder would also import the folders below it.
  const outer = new Set([...folders.keys()].flatMap((folder) => ancestorsOf(folder).slice(1)));
  return [...folders].flatMap(([folder, files]) => {
    const groups = [...Map.groupBy(files, ({ path }) => (apart.has(path) ? path : stageOf(path))).values()];
    return groups.map((own) => {
      const paths = unique(own.map(({ path }) => path));
      return {
        platform,
        sources: own,
        paths: groups.length === 1 && !outer.has(folder) ? [folder] : paths,
        folder,
        stage: stageOf(paths[0] ?? ''),
      };
    });
  });
}

/** Each root module is a part, or one for each environment that has files of variables. A plan or a state belongs to the module beside it. */
function terraformParts(sources: readonly Source[], variables: readonly Source[], stageOf: StageOf, disk: Disk): Part[] {
  const modules = sources.filter(({ format }) => format === 'Terraform');
  const roots = rootsOf(modules, disk);
  const rootOf = (path: string): string | undefined =>
    [...roots.keys()].filter((root) => isBelow(path, root)).sort((a, b) => b.length - a.length)[0] ?? only([...roots.keys()]);
  const files = Map.groupBy(variables, ({ path }) => rootOf(path));
  const applied = sources.filter(({ path, format }) => format !== 'Terraform' || roots.has(folderOf(path)));
  return byStage(applied, 'cloud', (path) => stageOf(folderOf(path))).flatMap((part) => {
    // A file outside of all root modules belongs to those that declare most of its variables.
    const fits = ({ value }: Source): boolean =>
      texts(value).filter((name) => roots.get(part.folder)?.has(name.replace(/\W/g, ''))).length * 2 > list(value).length;
    const all = files.get(part.folder) ?? (part.stage === undefined ? files.get(undefined)?.filter(fits) : undefined) ?? [];
    const isAutomatic = ({ path }: Source): boolean =>
      folderOf(path) === part.folder && /(?:^|\/)terraform\.tfvars|\.auto\.tfvars/.test(path);
    const optional = all.filter((file) => !isAutomatic(file));
    const variants = [...Map.groupBy(optional, ({ path }) => stageOf(path))].flatMap(([stage, own]) =>
      // Files of one environment add to each other, unless each has the same variables, as those of two regions do.
      (stage === undefined || new Set(own.map(({ value }) => String(value))).size < own.length ? own.map((file) => [file]) : [own]).map(
        (each): Part => ({
          ...part,
          sources: [...part.sources, ...each],
          paths: [part.folder, ...each.map(({ path }) => path)],
          stage,
          isOptional: stage === part.stage,
        }),
      ),
    );
    return variants.some(({ stage }) => stage !== part.stage) && !all.some(isAutomatic) ? variants : [part, ...variants];
  });
}

/** The units of one environment are a part. */
function terragruntParts(units: readonly Source[], stageOf: StageOf): Part[] {
  return [...Map.groupBy(units, ({ path }) => stageOf(folderOf(path)))].map(([stage, own]) => {
    const folders = own.map(({ path }) => folderOf(path));
    const folder = ancestorsOf(folders[0] ?? '.').find((each) => folders.every((other) => isBelow(other, each))) ?? '.';
    const isWhole = units.filter(({ path }) => isBelow(path, folder)).length === own.length;
    return { platform: 'cloud', sources: own, paths: isWhole ? [folder] : folders, folder, stage };
  });
}

/** Each kustomization that no other one uses is a part. Two other files of a folder are alternatives when they have the same workload. */
function kubernetesParts(sources: readonly Source[], stageOf: StageOf, disk: Disk): Part[] {
  // Overlays beside their base that name no environment are options of it, unless its name says that it is only a base.
  const standsAlone = (base: string, folders: readonly string[]): boolean =>
    folders.length > 1 &&
    !/base|common|shared/.test(baseName(base)) &&
    folders.every((folder) => folderOf(folder) === folderOf(base) && stageOf(folder) === stageOf(base));
  const objects = sources.filter(({ value }) => !TOOL_GROUP.test(text(value, 'apiVersion')));
  const { overlays, variants, manifests } = new Kustomize(disk).render(objects, standsAlone);
  const workloads = manifests.filter(({ value }) => isWorkload(value));
  const namespaceOf = ({ value }: Source): string => text(value, 'metadata', 'namespace');
  const repeated = [
    ...Map.groupBy(workloads, ({ path, value }) => `${folderOf(path)} ${text(value, 'metadata', 'name')}`).values(),
  ].flatMap((same) =>
    same.filter((one) => same.some((other) => other.path !== one.path && sameNamespace(namespaceOf(one), namespaceOf(other)))),
  );
  const allInOne = manifests.filter(
    ({ value }) => (isWorkload(value) || text(value, 'kind') === 'Pod') && ALL_IN_ONE.test(text(value, 'metadata', 'name')),
  );
  return [
    ...overlays.map(({ folder, ...rest }): Part => ({
      ...rest,
      platform: 'kubernetes',
      paths: [folder],
      folder,
      stage: stageOf(folder),
      isOptional: variants.includes(folder),
    })),
    ...byStage(manifests, 'kubernetes', stageOf, new Set([...repeated, ...allInOne].map(({ path }) => path))),
  ];
}

export function isWorkload(value: unknown): boolean {
  return list(value, 'spec', 'template', 'spec', 'containers').some((container) => text(container, 'image') !== '');
}

/** The main file with its override, and each other file of the folder: alone if it is complete, or else as an overlay of the main file. */
function composeParts(folder: string, files: readonly Source[], stageOf: StageOf): Part[] {
  const servicesOf = ({ value }: Source): string[] => entries(value, 'services').map(([name]) => name);
  const part = (own: readonly Source[], stage: string | undefined, isOptional = false): Part => {
    const paths = unique(own.map(({ path }) => path));
    return { platform: 'compose', sources: own.map((file) => ({ ...file, project: folder })), paths, folder, stage, isOptional };
  };
  const named = (pattern: RegExp): Source[] => files.filter(({ path }) => folderOf(path) === folder && pattern.test(baseName(path)));
  const hasStage = ({ path }: Source): boolean => stageOf(path) !== stageOf(folder);
  const all = files.flatMap(servicesOf);
  const [usual] = [...named(DEFAULT_FILE), ...named(/\b(?:base|common)\b/)];
  if (!usual && !files.some(hasStage) && unique(all).length === all.length) return [part(files, stageOf(folder))];
  const weight = (file: Source): number => Number(isComplete(file)) * 2e6 + Number(!hasStage(file)) * 1e6 + servicesOf(file).length;
  const main = usual ?? files.reduce((a, b) => (weight(b) > weight(a) ? b : a));
  const overrides = named(OVERRIDE_FILE).filter((file) => file !== main);
  const others = files.filter((file) => file.path !== main.path && !overrides.includes(file));
  const isForDevelopers = overrides.length > 0 && others.some((file) => hasStage(file) && stageOf(file.path) === PRODUCTION);
  return [
    part([main, ...overrides], isForDevelopers ? 'development' : stageOf(main.path)),
    ...others.map((file) => {
      const own = servicesOf(file);
      const replaces = hasStage(file) || own.some((name) => servicesOf(main).includes(name));
      const standsAlone =
        isComplete(file) &&
        replaces &&
        ((own.length > 2 && deep(file.value, 'ports').length > 0) || own.length * 2 > servicesOf(main).length || takesPort(file, main));
      return part(standsAlone ? [file] : [main, file], stageOf(file.path), !hasStage(file));
    }),
  ];
}

/** True when a new service publishes the port of one that the file leaves as it is. The two cannot run together. */
function takesPort(file: Source, main: Source): boolean {
  const portsOf = ({ value }: Source, other: Source): string[] =>
    entries(value, 'services')
      .filter(([name, service]) => at(other.value, 'services', name) === undefined && at(service, 'profiles') === undefined)
      .flatMap(([, service]) => list(service, 'ports'))
      .map((port) => text(port, 'published') || text(port).replace(/:?[^:]*$/, ''))
      .filter(Boolean);
  const taken = new Set(portsOf(main, file));
  return portsOf(file, main).some((port) => taken.has(port));
}

/** True for a Compose file that has the image of each of its services, and each service that they depend on. */
function isComplete({ value }: Source): boolean {
  return entries(value, 'services').every(
    ([, service]) =>
      ['image', 'build', 'extends'].some((key) => at(service, key) !== undefined) &&
      Object.keys(pairs(at(service, 'depends_on'))).every((name) => at(value, 'services', name) !== undefined),
  );
}
