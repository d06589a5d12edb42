import { isKind, isMountable, isTemplate, referencesOf, type Component, type Template } from '../../model/index.js';
import { definedEntries, viewOf } from './view.js';

/** The container of a server, a worker or a function, as the design describes it. All exports run the same one. */
export interface ContainerProgram {
  /** Null when it is an input of the export. */
  readonly image: string | null;
  /** Replaces the `CMD` of the image, unless it is empty. */
  readonly command: readonly string[];
  readonly port: number;
  readonly env: readonly (readonly [name: string, value: string])[];
  /** The entries of `env` that refer to callees. Absent without any. */
  readonly templates?: readonly (readonly [name: string, value: Template])[];
  /** The same entries, after a target has resolved them. */
  readonly derived?: readonly DerivedVariable[];
  /** On AWS: the entries of `env` that the export has added for its links. A second name is the alias. */
  readonly linked?: readonly (readonly string[])[];
  /** On AWS: the generated variables that it does not get. */
  readonly omitted?: readonly string[];
  /** Names of the variables whose values are secrets. */
  readonly secrets: readonly string[];
  /** Empty folders that it can write to, besides `/tmp`. */
  readonly writable: readonly string[];
  readonly hasWritableRoot: boolean;
}

/** A text, the value of another variable of the program, or a piece of the `host:port` in one. */
export type VariableTerm = string | { readonly variable: string; readonly piece?: 'host' | 'port' };

export interface DerivedVariable {
  readonly name: string;
  readonly terms: readonly VariableTerm[];
  /** True on AWS if it joins a secret with other terms. Its value is then a secret of its own. */
  readonly isComposed?: boolean;
}

const DEFAULT_PORT = 8080;

/** The names of variables that all targets accept. */
const VARIABLE_NAME = /^_?[a-z]\w*$/i;

const IMAGE = /^(?<name>[a-z0-9][\w.-]*(?:(?::\d+)?(?:\/[\w.-]+)+)?)(?::(?<tag>\w[\w.-]*))?(?:@(?<digest>sha256:[0-9a-f]{64}))?$/;

/** The parts of an image reference. A text that is not one has none. */
export function imageParts(image: string): { readonly name?: string; readonly tag?: string; readonly digest?: string } {
  return IMAGE.exec(image)?.groups ?? {};
}

/** The program of a server, a worker or a function. Invalid values are left out with a note, which does not quote them: they could be secrets. */
export function programOf(component: Component, note: (message: string) => void = () => undefined): ContainerProgram {
  const { image, command = [], port = DEFAULT_PORT, env, secrets = [] } = viewOf<'app_server'>(component);
  const isName = (name: string, property: string, index: number): boolean => {
    const isValid = VARIABLE_NAME.test(name);
    if (!isValid) note(`Entry ${index + 1} of \`${property}\` is not exported: it needs the name of a variable, such as \`API_KEY\`.`);
    return isValid;
  };
  const names = new Set(secrets.filter((name, index) => isName(name, 'secrets', index)));
  const values = definedEntries<string | Template>(env).filter(([name], index) => isName(name, 'env', index));
  for (const [name] of values) if (names.has(name)) note(`\`${name}\` is in \`env\` and in \`secrets\`, so only the secret is exported.`);
  const own = values.filter(([name]) => !names.has(name));
  const templates = own.flatMap(([name, value]) => (isTemplate(value) ? [[name, value] as const] : []));
  return {
    image: image === undefined ? null : pinned(image, note),
    command,
    // A function has no such property, but a kind that extends it can have its own.
    port: component.lineage.includes('function') ? DEFAULT_PORT : port,
    env: own.flatMap(([name, value]) => (isTemplate(value) ? [] : [[name, value] as const])),
    ...(templates.length > 0 && { templates }),
    secrets: [...names],
    ...fileSystemOf(component, note),
  };
}

/** The SQL databases whose `url` a program refers to. */
export function sqlUrlsOf({ templates = [] }: ContainerProgram, find: (id: string) => Component | null | undefined): Component[] {
  const urls = templates.flatMap(([, template]) => referencesOf(template)).filter(({ attribute }) => attribute === 'url');
  return urls.flatMap(({ component }) => find(component) ?? []).filter((each) => isKind(each, 'sql_database'));
}

/** The folder of a volume in its containers. `stated` is its `mount_path`. */
export function mountPathOf(name: string, stated: string | undefined): string {
  return stated ?? `/mnt/${name}`;
}

/** The volumes of the design are here by default. */
const MOUNTED = /^\/mnt(?:\/|$)/;

function fileSystemOf(component: Component, note: (message: string) => void): Pick<ContainerProgram, 'writable' | 'hasWritableRoot'> {
  const written = component.lineage.includes('function') ? [] : (viewOf<'app_server'>(component).writable ?? []);
  const folders = written.flatMap((text, index) => {
    const path = text.replace(/\/$/, '');
    if (text === '/' || path === '/tmp') return [];
    if (isMountable(path) && !MOUNTED.test(path)) return path;
    note(
      `Entry ${index + 1} of \`writable\` is not exported: it needs an absolute path such as \`/var/run\`, outside \`/proc\`, \`/sys\`, \`/dev\` and \`/mnt\`.`,
    );
    return [];
  });
  return { writable: [...new Set(folders)], hasWritableRoot: written.includes('/') };
}

/** An image with either its digest or its tag. Null without both. */
function pinned(image: string, note: (message: string) => void): string | null {
  const { name = '', tag, digest } = imageParts(image);
  if (digest !== undefined) return `${name}@${digest}`;
  if (tag !== undefined) return image;
  note('`image` is not exported: it needs a name with a tag or a digest, such as `shop/api:1.4.2`.');
  return null;
}
