import { shortList } from '../../../base/index.js';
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
const BEFORE_SECRET = /(?:pass(?:word)?|secret|token|(?:api|secret|access)_key)["' :=]+$/i;
const MAX_EXTENDS = 20;

/** The services of a Compose project after overlays, `include`, `extends` and interpolation. */
export interface Project {
  readonly services: Fields;
  /** Each has a `file` with its resolved path, or a `content`. */
  readonly configs: unknown;
  readonly profiles: readonly string[];
  readonly name: string;
  /** The first definition of each service, as `path:line`. */
  readonly places: ReadonlyMap<string, string>;
}

/** Named files are one project, in their order. So are the files that were chosen in a folder, or else those that `docker compose` reads there. */
export function loadProjects(sources: readonly Source[], disk: Disk, notes: Notes): Project[] {
  const loader = new Loader(disk, notes, new Map(sources.toReversed().map(({ path, value }) => [path, value])));
  const unused: string[] = [];
  const projects = [...Map.groupBy(sources, ({ path, named, project }) => (named ? null : (project ?? folderOf(path))))].flatMap(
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
              () => loader.project(paths, disk.variables?.values ?? new Map(), []),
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

/** The keys directly below `services`, each with its line. */
function serviceLines(content: string): [string, number][] {
  const start = content.search(/^services:/m);
  const keys = [...content.matchAll(/^( *)["']?([\w.-]+)["']?:/gm)].filter(({ index }) => start >= 0 && index > start);
  const end = keys.find(([, indent]) => indent === '')?.index ?? Infinity;
  return keys.filter((key) => key.index < end && key[1] === keys[0]?.[1]).map((key) => [key[2] ?? '', lineAt(content, key.index)]);
}

class Loader {
  private readonly examples = new Map<string, string | undefined>();
  private readonly budget = new Budget();
  /** The variables of the project that includes the others. The env files of all services see only these. */
  private outermost: Variables = new Map();
  private readonly parsed = new Map<string, { content: string; value: unknown; lines: [string, number][] }>();

  constructor(
    private readonly disk: Disk,
    private readonly notes: Notes,
    /** The files that are parsed already. */
    private readonly documents: ReadonlyMap<string, unknown>,
  ) {}

  /** `chain` has the files that include this project. */
  project(
    paths: readonly string[],
    outer: Variables,
    chain: readonly string[],
    envFiles: readonly string[] = [],
    folder = folderOf(paths[0] ?? ''),
  ): Project {
    const own = envFiles.length > 0 ? envFiles : [join(folder, '.env')];
    const variables = new Map([
      ...own.reduce<Variables>(
        (known, file) => new Map([...known, ...(this.variables(file, new Map([...known, ...outer])) ?? [])]),
        new Map(),
      ),
      ...outer,
    ]);
    if (chain.length === 0) this.outermost = variables;
    for (const name of ['COMPOSE_PROFILES', 'COMPOSE_PROJECT_NAME']) this.disk.variables?.read(name, folder, variables.get(name));
    const listed = variables.get('COMPOSE_FILE')?.split(variables.get('COMPOSE_PATH_SEPARATOR') ?? ':') ?? [];
    if (chain.length === 0 && listed.some((each) => each !== '' && !paths.includes(join(folder, each))))
      leaveOut(this.notes, `COMPOSE_FILE in ${own.join(', ')} names other files`, 'to import those, name them in their order');
    let services: unknown = {};
    let configs: unknown = {};
    const places = new Map<string, string>();
    let projectName = baseName(folder);
    for (const path of paths) {
      const file = this.file(path, variables);
      projectName = text(file, 'name') || projectName;
      for (const [name, line] of this.parsed.get(path)?.lines ?? []) ensure(places, name, () => `${path}:${line}`);
      for (const include of list(file, 'include')) {
        const included = texts(at(include, 'path') ?? include).map((each) => this.reference(path, each));
        if (included.some((each) => each === path || chain.includes(each)))
          this.fail(path, 'include', 'the file includes itself; remove the cycle');
        const ownEnv = texts(include, 'env_file').map((each) => join(folderOf(path), each));
        const directory = text(include, 'project_directory');
        const base = directory === '' ? undefined : join(folderOf(path), directory);
        const inner = this.budget.nested(() => this.project(included, variables, [...chain, path], ownEnv, base));
        for (const [name, place] of inner.places) places.set(name, place);
        configs = this.merged(configs, inner.configs);
        services = this.merged(services, inner.services);
      }
      configs = {
        ...Object.fromEntries(entries(configs)),
        ...mapFields(at(file, 'configs'), (config) =>
          text(config, 'file') === ''
            ? { content: at(config, 'content') ?? variables.get(text(config, 'environment')) }
            : { file: join(folder, text(config, 'file')) },
        ),
      };
      services = this.merged(
        services,
        mapFields(at(file, 'services'), (_, name) => this.service(file, name, path, folder, variables, 0)),
      );
    }
    return {
      services: isFields(services) ? services : {},
      configs,
      places,
      profiles:
        variables
          .get('COMPOSE_PROFILES')
          ?.split(',')
          .map((each) => each.trim()) ?? [],
      name: text(variables.get('COMPOSE_PROJECT_NAME')) || projectName,
    };
  }

  /** The variables of an env file, or else of its example. Undefined without either. */
  private variables(path: string, outer: Variables, isRaw = false): Variables | undefined {
    // Opening a file takes as long as many steps.
    this.budget.spend(200);
    const example = ensure(this.examples, path, () => exampleOf(path, this.disk));
    const content = optionalText(this.disk, example ?? path);
    if (content === undefined) return undefined;
    const values = located(
      () => path,
      () => parseEnv(content, outer, this.budget, isRaw),
    );
    for (const [name, usual] of values) values.set(name, this.disk.variables?.read(name, example ?? path, usual) ?? usual);
    this.noteUses(content, example ?? path, outer);
    if (example === undefined) return values;
    this.notes.questions.add(
      'value',
      `Are the values of ${example} yours? ${baseName(path)} is missing, so this example stands in for it.`,
      [example],
    );
    return new Map([...values].filter(([, value]) => !isPlaceholder(value)));
  }

  /** Notes the variables in a file, and those that it uses as passwords. */
  private noteUses(content: string, path: string, known: Variables): void {
    for (const { 1: name = '', 2: fallback, 3: beforeHost, index } of content.matchAll(
      /(?<!\$)\$\{?(\w+)(?::?-([\w.-]+)\}|\})?(@(?!sha))?/g,
    )) {
      const given = this.disk.variables?.read(name, path, known.get(name) ?? fallback);
      if (given !== undefined && (beforeHost !== undefined || BEFORE_SECRET.test(content.slice(Math.max(0, index - 80), index))))
        this.disk.variables?.hide(given);
    }
  }

  private file(path: string, variables: Variables): unknown {
    const { content, value: written } = ensure(this.parsed, path, () => {
      const own = readText(this.disk, path);
      const value = this.documents.get(path) ?? parseYaml(own, path)[0];
      if (entries(value, 'services').length + list(value, 'include').length === 0)
        this.notes.contents.referenced.set(path, foreignContent(path, own) === 'text' ? 'text' : 'empty');
      this.noteUses(own, path, variables);
      return { content: own, value, lines: serviceLines(own) };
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
        'call',
        `${path}:${line}: no value for ${shortList(unset)}. If one is an address or an image, set it with --var and import again.`,
        [`${path}:${line}`],
      );
    }
    return file;
  }

  /** A service with the one that it extends. Its paths are resolved. Its variables, labels, dependencies, networks and mounts are maps. */
  private service(file: unknown, name: string, path: string, folder: string, variables: Variables, depth: number): unknown {
    const written = at(file, 'services', name);
    const normalised = (value: unknown, key: string): unknown => {
      if (at(value, '!reset') !== undefined) return value;
      if (at(value, '!override') !== undefined) return { '!override': normalised(at(value, '!override'), key) };
      if (key === 'environment' || key === 'labels')
        return mapFields(
          pairs(value),
          (inner, variable) =>
            inner ??
            (key === 'labels' ? '' : this.budget.read(this.disk.variables?.read(variable, path) ?? variables.get(variable) ?? null)),
        );
      if (key === 'depends_on' || key === 'networks') return mapFields(pairs(value), (inner) => inner ?? {});
      if (key === 'env_file') {
        const earlier = new Map<string, string>();
        return list(value).map((each) => {
          const own = text(at(each, 'path') ?? each);
          const envFile = join(folder, own);
          const values = this.variables(
            envFile,
            earlier.size === 0 ? this.outermost : new Map([...earlier, ...this.outermost]),
            text(each, 'format') === 'raw',
          );
          for (const [variable, found] of values ?? []) earlier.set(variable, found);
          if (values === undefined && text(each, 'required') !== 'false')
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
      // The target identifies a mount. Its value is the name of a config, or a path below the project; any other source is empty.
      return Object.fromEntries(
        list(value).map((each) => {
          const [first = '', second] = isFields(each)
            ? [text(each, 'source'), text(each, 'target') || undefined]
            : text(each).split(/(?<!^\w):/);
          if (key === 'configs') return [second ?? `/${first}`, first];
          const isLocal =
            second !== undefined &&
            (first.startsWith('.') || /^\w[^:]*\//.test(first) || (/^\w[^:]*$/.test(first) && text(each, 'type') === 'bind'));
          return [join('/', second ?? first), isLocal ? join(folder, first) : ''];
        }),
      );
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
  private merged(base: unknown, overlay: unknown, key = '', parent = ''): unknown {
    if (at(overlay, '!reset') !== undefined) return undefined;
    if (at(overlay, '!override') !== undefined) return at(overlay, '!override');
    if (overlay === null && (key === 'command' || key === 'entrypoint' || parent === 'environment')) return null;
    this.budget.spend(list(base).length + entries(base).length);
    if (key === 'env_file') return [...new Map([...list(base), ...list(overlay)].map((each) => [text(each, 'path'), each])).values()];
    if (Array.isArray(overlay) && key !== 'command' && key !== 'entrypoint') return [...list(base), ...list(overlay)];
    if (!isFields(overlay)) return overlay ?? base;
    const own = mapFields(overlay, (inner, name) => this.merged(at(base, name), inner, name, key));
    // A service that is reset keeps its name for the summary.
    const all = Object.entries({ ...(isFields(base) && base), ...own });
    return Object.fromEntries(all.filter(([, inner]) => inner !== undefined || key === ''));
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
