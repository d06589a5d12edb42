// Finds the folder with the source code of each program.
import { imageName } from '../containers/workloads.js';
import { only, sorted, unique } from '../data.js';
import { stemOf } from '../deployments/stages.js';
import { baseName, folderOf, join } from '../input/disk.js';
import type { Component } from '../system.js';
import { snakeCase } from '../words.js';
import { roleOf } from './files.js';
import type { Repository } from './repository.js';

const MANIFEST =
  /(?:^|\/)(?:(?:package|composer)\.json|pom\.xml|build\.(?:gradle|gradle\.kts|sbt)|go\.mod|main\.go|Gemfile|(?:pyproject|Cargo)\.toml|requirements\.txt|manage\.py|mix\.exs)$|\.csproj$/;
const DOCKERFILE = /(?:^|\/)Dockerfile[^/]*$/;

/** A name without its environment and words such as `service`. */
export function plainName(name: string): string {
  return stemOf(snakeCase(name).replace(/^service_|(?<=.)_?(?:service|svc)$|_(?:app|deployment)$/, ''));
}

/** The folders that have an application with an image of its own. */
export function applicationsIn(files: readonly string[]): string[] {
  const projects = new Set(files.filter((path) => MANIFEST.test(path)).map(folderOf));
  return files
    .filter((path) => DOCKERFILE.test(path))
    .map(folderOf)
    .filter((folder) => projects.has(folder));
}

/** Sets `code`: by the build context, by a folder with the name of the image or the program, or to the root for a single application. */
export function findFolders(programs: readonly Component[], repository: Repository): void {
  const contexts = unique(programs.flatMap(({ code }) => code ?? []));
  const files = unique([...repository.roots, ...contexts]).flatMap((folder) => repository.filesBelow(folder));
  const foldersWith = (pattern: RegExp): string[] => unique(files.filter((path) => pattern.test(path)).map(folderOf));
  const projects = new Set(foldersWith(MANIFEST));
  const built = foldersWith(DOCKERFILE);
  // A folder such as `docker/web` has only the Dockerfile of a program.
  const all = unique([...projects, ...built.filter((folder) => !/docker|deploy|compose/i.test(repository.relative(folder)))]);
  const byName = Map.groupBy(all, (folder) =>
    plainName(
      baseName(
        all.includes(folderOf(folder))
          ? folder
          : repository.relative(folder).replace(/(?<!^src|^apps|^services)\/(?:app|src|runtime)$/, ''),
      ),
    ),
  );
  byName.delete('');
  const named = (names: readonly string[]): string | undefined => names.map((name) => only(byName.get(plainName(name)))).find(Boolean);
  const namesOf = ({ image = '', name }: Component): string[] => [baseName(imageName(image)), name];
  const hasCode = (folder: string): boolean =>
    projects.has(folder) || (all.includes(folder) && repository.filesBelow(folder).some((path) => roleOf(baseName(path)) === 'code'));
  const builds = Map.groupBy(programs, ({ code }) => code);
  for (const program of programs) {
    const { code, dockerfile = '' } = program;
    if (code === undefined) program.code = named(namesOf(program));
    else if (!repository.has(code)) program.code = undefined;
    else if (folderOf(dockerfile) !== code && hasCode(folderOf(dockerfile))) program.code = folderOf(dockerfile);
    else if (!projects.has(code) || builds.get(code)?.some(({ image }) => image !== program.image))
      program.code = [named([program.name])].find((folder) => code === '.' || folder?.startsWith(`${code}/`)) ?? code;
  }
  const taken = new Set(programs.map(({ code }) => code));
  const open = (): Component[] => programs.filter(({ code, dockerfile }) => (code ?? dockerfile) === undefined);
  const isOneImage = (own: readonly Component[]): boolean => unique(own.map((each) => each.image ?? each)).length === 1;
  // Names often begin with that of the product, as in `shop-orders`.
  const endings = (name: string): string[] => [...name.matchAll(/[-_]/g)].map(({ index }) => name.slice(index + 1));
  for (const [folder, own] of Map.groupBy(open(), (each) => named(namesOf(each).flatMap(endings))))
    if (!taken.has(folder) && isOneImage(own)) for (const program of own) program.code = folder;
  const byImage = Map.groupBy(programs, ({ image }) => image);
  for (const program of open().filter(({ image }) => image))
    program.code = only(unique(byImage.get(program.image)?.flatMap(({ code }) => code ?? []) ?? []));

  const root = only(repository.roots);
  const candidates = open().filter(({ kind }) => kind !== 'function' || programs.length === 1);
  if (root === undefined || taken.has(root) || candidates.length === 0) return;
  const application = projects.has(root) || built.includes(root) ? root : only([...projects].filter((each) => built.includes(each)));
  if (application === undefined || programs.some(({ code }) => code === application)) return;
  const isAlone = built.includes(application) && candidates.length === programs.length;
  for (const program of programsOfApplication(application, candidates, isAlone, repository)) program.code = application;
}

/** The programs of the image whose variables the configuration reads, or whose name is in the README, is that of a package, or comes from a pipeline. */
function programsOfApplication(folder: string, programs: readonly Component[], isAlone: boolean, repository: Repository): Component[] {
  const configurations = repository.filesBelow(folder).filter((path) => roleOf(repository.relative(path)) === 'configuration');
  const read = new Set(configurations.flatMap((path) => repository.text(path).match(/\b[A-Z]+_\w+/g) ?? []));
  const title = plainName(/^#+ .*|^\w.*/m.exec(repository.text(join(folder, 'README.md')))?.[0].slice(0, 100) ?? '');
  const images = [...Map.groupBy(programs, ({ image = '' }) => imageName(image))].map(([image, own]) => {
    const keys = unique(own.flatMap(({ settings = [] }) => settings.map(({ key }) => key)));
    const isFilledIn = /^$|[$<{]|[A-Z]{3}/.test(image);
    const name = plainName(baseName(image));
    const isPackage = configurations.some((path) => path.startsWith(`${join(folder, baseName(image))}/`));
    const isNamed = name !== '' && (title.includes(name) || isPackage || /^(?:app|web|api|server|backend)$/.test(name));
    return { own, signs: keys.filter((key) => read.has(key)).length + Number(isFilledIn) + Number(isNamed) };
  });
  const [best, next] = sorted(images, ({ signs }) => [-signs]);
  return best && best.signs > Math.max(isAlone ? 0 : 1, next?.signs ?? 0) ? best.own : [];
}
