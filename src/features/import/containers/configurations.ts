import { fileSettings, type Setting } from '../addresses.js';
import { baseName, join, optionalText, type Disk } from '../input/disk.js';
import { replaced } from '../limits.js';
import type { Built } from './dockerfile.js';
import { exampleOf, isReplaced } from './examples.js';

const CONFIGURATION =
  /(?:\.(?:conf|cnf|cfg|ya?ml|json|toml|properties|ini|template|vcl)|^Caddyfile[\w.-]*|(?:conf|config|configuration|settings)(?:\.\w+)?\.py)$/;
const PROXY_CONFIGURATION = /(?:\.conf|\.conf\.template|haproxy\.cfg|Caddyfile)$/;
/** Files that describe the source of a program, or other containers. A folder with one is no folder of configurations. */
const SOURCE_FILE =
  /compose|^(?:package(?:-lock)?\.json|tsconfig.*|pnpm-.*|pyproject\.toml|Cargo\.toml|go\.mod|pom\.xml|Gemfile|manage\.py)$/;
const INCLUDED_FOLDER = /^(?:conf\.d|sites-(?:enabled|available)|templates)$/;
/** A folder with more configurations has data. */
const MAX_FILES = 30;

/** The configurations among the files and folders that a container mounts. The example of a missing file stands for it. */
export function mountedFiles(paths: readonly string[], disk: Disk): string[] {
  return paths.flatMap((path) => {
    if (disk.kind(path) === 'folder') return filesIn(path, CONFIGURATION, disk);
    return isConfiguration(path) ? [exampleOf(path, disk) ?? path] : [];
  });
}

/** Configurations with the mounted files that they include, whatever their names. `mounts` has each target in the container with its source. */
export function withIncluded(files: readonly string[], mounts: readonly (readonly [string, string])[], disk: Disk): string[] {
  const found = new Set(files);
  for (const file of found) {
    for (const [, written = ''] of (optionalText(disk, file) ?? '').matchAll(/^[ \t]*include[ \t]+["']?([\w./-]+)["']?;/gm)) {
      const wanted = join('/etc/nginx', written);
      for (const [target, source] of mounts) {
        const path = join(source, `./${wanted.slice(target.length)}`);
        if (source !== '' && `${wanted}/`.startsWith(`${join('.', target)}/`) && disk.kind(path) === 'file') found.add(path);
      }
    }
  }
  return [...found];
}

/** The configurations that a Dockerfile copies. Without any, those of a proxy in a context that is named after one. */
export function copiedFiles({ copies }: Built, context: string, disk: Disk): string[] {
  const files = copies.flatMap(({ path, target }) => {
    if (disk.kind(path) !== 'folder') return isConfiguration(path) || isConfiguration(target) ? [exampleOf(path, disk) ?? path] : [];
    return /\/etc\/|conf/.test(target) ? filesIn(path, CONFIGURATION, disk) : [];
  });
  const isProxy = /(?:nginx|proxy|caddy)[^/]*$/.test(context) && disk.kind(context) === 'folder';
  return files.length === 0 && isProxy ? filesIn(context, PROXY_CONFIGURATION, disk) : files;
}

export function isConfiguration(path: string): boolean {
  return CONFIGURATION.test(baseName(path)) && !SOURCE_FILE.test(baseName(path));
}

function filesIn(folder: string, pattern: RegExp, disk: Disk): string[] {
  const items = disk.list(folder);
  const names = items.filter(({ name, isFolder }) => !isFolder && pattern.test(name)).map(({ name }) => name);
  if (names.length > MAX_FILES || items.some(({ name }) => SOURCE_FILE.test(name))) return [];
  return [
    ...names.filter((name) => !isReplaced(name, names)).map((name) => join(folder, name)),
    ...items.flatMap(({ name, isFolder }) => (isFolder && INCLUDED_FOLDER.test(name) ? filesIn(join(folder, name), pattern, disk) : [])),
  ];
}

/** The lines of a file, with the variables of its container as templates, Spring and Caddy substitute them. */
export function configurationSettings(file: string, written: string, variables: ReadonlyMap<string, Setting>): Setting[] {
  const content = replaced(written, /(\$\{(\w+)(?::-?([^{}\n]*))?\}|\{\$(\w+)(?::([^{}\n]*))?\}|\$([A-Z_]+)\b)/g, (whole, ...parts) => {
    const name = parts[0] ?? parts[2] ?? parts[4] ?? '';
    return variables.get(name)?.value.slice(0, 4096) ?? parts[1] ?? parts[3] ?? whole ?? '';
  });
  return fileSettings(content, file);
}
