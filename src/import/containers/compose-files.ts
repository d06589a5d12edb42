import { groupBy, shortList } from '../../model/index.js';
import { at, ensure, entries, isFields, list, mapFields, text, texts, unique, type Fields } from '../data.js';
import { foreignContent } from '../input/contents.js';
import { baseName, folderOf, join, lineAt, optionalText, readText, type Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { parseYaml } from '../input/yaml.js';
import { Budget, LimitError, located } from '../limits.js';
import { isSecretKey } from '../secrets/credentials.js';
import { withoutSecrets } from '../secrets/index.js';
import { ImportError, leaveOut, leaveOutFile, type Notes } from '../system.js';
import { exampleOf, isPlaceholder } from './examples.js';
import { interpolate, parseEnv, type Variables } from './variables.js';

export const DEFAULT_FILE = /^(?:docker-)?compose\.ya?ml$/;
export const OVERRIDE_FILE = /^(?:docker-)?compose\.override\.ya?ml$/;
const MAX_EXTENDS = 20;

/** The services of a Compose project after overlays, `include`, `extends` and interpolation. */
export interface Project {
  readonly services: Fields;
  readonly profiles: readonly string[];
  readonly name: string;
}

/** Named files are one project, in their order. So are the files that were chosen in a folder, or else those that `docker compose` reads there. */
export function loadProjects(sources: readonly Source[], disk: Disk, notes: Notes): Project[] {
  const loader = new Loader(disk, notes);
  const unused: string[] = [];
  const projects = [...groupBy(sources, ({ path, named, project }) => (named ? null : (project ?? folderOf(path))))].flatMap(
    ([folder, group]) => {
      const all = unique(group.map(({ path }) => path));
      const main = folder === null || group[0]?.project !== undefined ? undefined : all.find((path) => DEFAULT_FILE.test(baseName(path)));
      const paths = main === undefined ? all : [main, ...all.filter((path) => OVERRIDE_FILE.test(baseName(path)))];
      unused.push(...all.filter((path) => !paths.includes(path)));
      try {
        return [
          {
            paths,
            project: located(
              () => paths.join(', '),
              () => loader.project(paths, new Map(), []),
            ),
          },
        ];
      } catch (error) {
        if (folder === null || !(error instanceof ImportError) || error instanceof LimitError) throw error;
        leaveOutFile(notes, error.message);
        notes.unreadable.push({ path: folder, message: error.message });
        return [];
      }
    },
  );
  const overlays = unused.filter((path) => !notes.included.has(path));
  if (overlays.length > 0) notes.leftOut.add(`${shortList(overlays)}: to apply overlays, name the Compose files in their order`);
  return projects.filter(({ paths }) => !paths.every((path) => notes.included.has(path))).map(({ project }) => project);
}

class Loader {
  private readonly examples = new Map<string, string | undefined>();
  private readonly budget = new Budget();
  private readonly parsed = new Map<string, { content: string; value: unknown }>();

  constructor(
    private readonly disk: Disk,
    private readonly notes: Notes,
  ) {}

  /** `chain` has the files that include this project. */
  project(paths: readonly string[], outer: Variables, chain: readonly string[], envFiles: readonly string[] = []): Project {
    const folder = folderOf(paths[0] ?? '');
    const own = envFiles.length > 0 ? envFiles : [join(folder, '.env')];
    const variables = new Map([
      ...own.reduce<Variables>(
        (known, file) => new Map([...known, ...(this.variables(file, new Map([...known, ...outer])) ?? [])]),
        new Map(),
      ),
      ...outer,
    ]);
    let services: unknown = {};
    let projectName = baseName(folder);
    for (const path of paths) {
      const file = this.file(path, variables);
      projectName = text(file, 'name') || projectName;
      for (const include of list(file, 'include')) {
        const included = texts(at(include, 'path') ?? include).map((each) => this.reference(path, each));
        if (included.some((each) => each === path || chain.includes(each)))
          this.fail(path, 'include', 'the file includes itself; remove the cycle');
        const ownEnv = texts(include, 'env_file').map((each) => join(folderOf(path), each));
        const inner = this.budget.nested(() => this.project(included, variables, [...chain, path], ownEnv));
        services = this.merged(services, inner.services);
      }
      services = this.merged(
        services,
        mapFields(at(file, 'services'), (_, name) => this.service(file, name, path, folder, variables, 0)),
      );
    }
    return {
      services: isFields(services) ? services : {},
      profiles: variables.get('COMPOSE_PROFILES')?.split(',') ?? [],
      name: projectName,
    };
  }

  /** The variables of an env file, or else of its example. Undefined without either. */
  private variables(path: string, outer: Variables): Variables | undefined {
    // Opening a file takes as long as many steps.
    this.budget.spend(200);
    const example = ensure(this.examples, path, () => exampleOf(path, this.disk));
    const content = optionalText(this.disk, example ?? path);
    if (content === undefined) return undefined;
    const values = located(
      () => path,
      () => parseEnv(content, outer, this.budget),
    );
    if (example === undefined) return values;
    this.notes.questions.add(`Are the values of ${example} yours? ${baseName(path)} is missing, so this example stands in for it.`);
    return new Map([...values].filter(([, value]) => !isPlaceholder(value)));
  }

  private file(path: string, variables: Variables): unknown {
    const { content, value: written } = ensure(this.parsed, path, () => {
      const own = readText(this.disk, path);
      const [value] = parseYaml(own, path);
      if (entries(value, 'services').length + list(value, 'include').length === 0)
        this.notes.contents.referenced.set(path, foreignContent(path, own) === 'text' ? 'text' : 'empty');
      return { content: own, value };
    });
    const unset = new Set<string>();
    const substitute = (value: unknown, key: string): unknown => {
      this.budget.spend(1);
      if (Array.isArray(value)) return value.map((each, index) => substitute(each, /^--[\w-]+$/.exec(text(value[index - 1]))?.[0] ?? ''));
      if (typeof value !== 'string') return isFields(value) ? mapFields(value, substitute) : value;
      const missing = new Set<string>();
      const result = interpolate(value, variables, missing, this.budget);
      // In a secret, the word after a `$` is often a part of the secret.
      const shown = missing.size === 0 || isSecretKey(key) ? '' : withoutSecrets(value);
      for (const name of missing) if (shown.includes(name)) unset.add(name);
      return result;
    };
    const file = located(
      () => path,
      () => substitute(written, ''),
    );
    const [first] = unset;
    if (first !== undefined) {
      const line = lineAt(content, content.search(new RegExp(`\\$\\{?${first}\\b`)));
      this.notes.questions.add(
        `${path}:${line}: no value for ${shortList(unset)}. If one is an address or an image, set it in .env and import again.`,
      );
    }
    return file;
  }

  /** A service with the one that it extends. Its paths are resolved, and its variables and labels are maps. */
  private service(file: unknown, name: string, path: string, folder: string, variables: Variables, depth: number): unknown {
    const written = at(file, 'services', name);
    const normalised = (value: unknown, key: string): unknown => {
      if (at(value, '!reset') !== undefined) return value;
      if (at(value, '!override') !== undefined) return { '!override': normalised(at(value, '!override'), key) };
      if (key === 'environment' || key === 'labels')
        return mapFields(pairs(value), (inner, variable) => inner ?? this.budget.read(variables.get(variable)));
      if (key === 'env_file') {
        return list(value).map((each) => {
          const own = text(at(each, 'path') ?? each);
          const envFile = join(folder, own);
          const values = this.variables(envFile, variables);
          if (values === undefined)
            leaveOut(
              this.notes,
              `${join(folder, withoutSecrets(own))} is missing`,
              'add it to find the calls in it',
              this.place(path, baseName(envFile)),
            );
          return { path: envFile, values: Object.fromEntries(values ?? []) };
        });
      }
      if (key === 'build') {
        const context = text(at(value, 'context') ?? value);
        return {
          ...(isFields(value) && value),
          folder,
          args: pairs(at(value, 'args')),
          ...(context !== '' && { context: join(folder, context) }),
        };
      }
      if (key !== 'volumes' && key !== 'configs') return value;
      const mounted = list(value).map((each) => text(at(each, 'source') ?? each).replace(/:.*/, ''));
      const files = key === 'configs' ? mounted.map((each) => text(file, 'configs', each, 'file')) : mounted;
      return files
        .filter((each) => each.startsWith('.') || /^\w.*\//.test(each) || (key === 'configs' && /^\w/.test(each)))
        .map((each) => join(folder, each));
    };
    const own = mapFields(written, normalised);
    const parent = text(at(written, 'extends', 'service') ?? at(written, 'extends'));
    if (parent === '') return own;
    const other = text(written, 'extends', 'file');
    const parentPath = other === '' ? path : this.reference(path, other);
    const parentFile = other === '' ? file : this.file(parentPath, variables);
    if (depth > MAX_EXTENDS || !at(parentFile, 'services', parent))
      this.fail(
        path,
        'extends',
        `${name} extends ${parent}${other === '' ? '' : ` of ${parentPath}`}, which is missing, extends itself, or exceeds the limit of ${MAX_EXTENDS} levels; correct \`extends\``,
      );
    return this.merged(
      this.service(parentFile, parent, parentPath, other === '' ? folder : folderOf(parentPath), variables, depth + 1),
      own,
    );
  }

  /** Merges an overlay by the rules of the Compose specification. */
  private merged(base: unknown, overlay: unknown, key = ''): unknown {
    if (at(overlay, '!reset') !== undefined) return undefined;
    if (at(overlay, '!override') !== undefined) return at(overlay, '!override');
    this.budget.spend(list(base).length + entries(base).length);
    if (Array.isArray(overlay) && key !== 'command' && key !== 'entrypoint') return [...list(base), ...list(overlay)];
    if (!isFields(overlay)) return overlay ?? base;
    return { ...Object.fromEntries(entries(base)), ...mapFields(overlay, (inner, name) => this.merged(at(base, name), inner, name)) };
  }

  private reference(from: string, written: string): string {
    const path = join(folderOf(from), written);
    if (this.disk.kind(path) !== 'file')
      this.fail(
        from,
        written,
        `${baseName(withoutSecrets(written))} does not exist; add it, or import the output of \`docker compose config\``,
      );
    if (path !== from) this.notes.included.add(path);
    return path;
  }

  private place(path: string, word: string): string {
    const content = readText(this.disk, path);
    return `${path}:${lineAt(content, Math.max(0, content.indexOf(word)))}`;
  }

  private fail(path: string, word: string, message: string): never {
    throw new ImportError(`${this.place(path, word)}: ${message}`);
  }
}

/** A map, or a list of `name=value`, as a map. */
export function pairs(value: unknown): Fields {
  if (isFields(value)) return value;
  return Object.fromEntries(
    texts(value).map((each) => (each.includes('=') ? [each.replace(/=.*/s, ''), each.slice(each.indexOf('=') + 1)] : [each, null])),
  );
}
