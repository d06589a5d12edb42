// The constructs that a company can replace with its own. The file of such a role keeps its interface, and the stacks stay the same.
import { nearest } from '../../../base/index.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { ExportRefused } from '../export-lock.js';
import type { ExportFile } from '../files.js';
import { writtenFilesIn } from '../manifest.js';
import { quote } from './print.js';

interface OwnConstruct {
  /** A package, or a file relative to the exported folder. */
  readonly source: string;
  readonly version?: string | undefined;
}

/** The entry `cdk` of the configuration file. */
export interface CdkSettings {
  readonly layout?: 'constructs' | 'flat' | undefined;
  readonly constructs?: Readonly<Record<string, OwnConstruct>> | undefined;
}

interface Role {
  readonly file: string;
  /** The name of its class. Its interfaces have the same one, with `Props` and `Role`. */
  readonly name: string;
  /** The files of constructs for the same kind, with other props. */
  readonly others?: readonly string[];
}

export const ROLES: ReadonlyMap<string, Role> = new Map([
  ['network', { file: 'network', name: 'Network' }],
  ['load_balancer', { file: 'load-balancer', name: 'LoadBalancer', others: ['network-balancer'] }],
  ['service', { file: 'service', name: 'Service' }],
  ['sql_database', { file: 'database', name: 'Database', others: ['aurora', 'database-follower'] }],
  ['cache', { file: 'cache', name: 'Cache', others: ['memcached'] }],
  ['queue', { file: 'queue', name: 'Queue' }],
  ['topic', { file: 'topic', name: 'Topic' }],
  ['table', { file: 'table', name: 'Table', others: ['global-table'] }],
  ['bucket', { file: 'bucket', name: 'Bucket' }],
  ['function', { file: 'function', name: 'ImageFunction' }],
  ['gateway', { file: 'gateway', name: 'Gateway' }],
  ['cdn', { file: 'cdn', name: 'Cdn' }],
]);

export type Replacement = Role & OwnConstruct;

export interface Layout {
  readonly isFlat: boolean;
  /** The layout of the last export into the folder. */
  readonly wasFlat: boolean;
  readonly replacements: readonly Replacement[];
}

const PACKAGE = /^(?:@[\w.-]+\/)?\w[\w.-]*(?=(?:\/[\w.-]+)*$)/;
const FILE = /^\.\.?\/[\w./ @-]+$/;

export const constructPath = (file: string): string => `lib/constructs/${file}.ts`;

/** A folder keeps its layout unless the settings name another one. */
export function layoutOf({ layout, constructs = {} }: CdkSettings, manifest: string | null): Layout {
  const written = writtenFilesIn(manifest);
  const config = written.get('lib/config.ts');
  const wasFlat = config !== undefined && !(config.text?.includes('./constructs/settings') ?? written.has(constructPath('settings')));
  const isFlat = layout ? layout === 'flat' : wasFlat;
  const replacements = Object.entries(constructs).map(([name, own]): Replacement => {
    const role = ROLES.get(name);
    const guess = nearest(name, [...ROLES.keys()]);
    if (!role)
      throw new ExportRefused(
        `the CDK has no role ${name}; ${guess ? `did you mean ${guess}?` : `it has ${[...ROLES.keys()].join(', ')}`}`,
      );
    if (!PACKAGE.test(own.source) && !FILE.test(own.source))
      throw new ExportRefused(`the source of the role ${name} must be a package, or a path that starts with ./ or ../`);
    if (PACKAGE.test(own.source) && own.version === undefined) throw new ExportRefused(`the package of the role ${name} needs a version`);
    if (isFlat && name === 'load_balancer') throw new ExportRefused('the role load_balancer needs "layout": "constructs"');
    return { ...role, ...own };
  });
  return { isFlat, wasFlat, replacements };
}

/** The packages of the replacements that a project uses, with their versions. */
export function packagesOf({ replacements }: Layout, files: readonly ExportFile[]): Record<string, string> {
  const entries = replacements.flatMap(({ file, source, version = '' }) => {
    const name = PACKAGE.exec(source)?.[0];
    return name !== undefined && files.some(({ path }) => path === constructPath(file)) ? [[name, version] as const] : [];
  });
  return Object.fromEntries(entries);
}

/** The file of a role with the company's class in place of its own. The compiler checks that class against the interface. */
export function replaced(text: string, { name, source }: Replacement): string {
  const from = FILE.test(source) ? `../../${source.replace(/^\.\/|\.ts$/g, '')}` : source;
  const type = `new (scope: Construct, id: string, props: ${name}Props) => ${name}Role`;
  const own = new RegExp(`^/\\*\\*.*\\nexport class ${name}\\b[^]*?\\n\\}\\n`, 'm');
  return text
    .replace(own, `export type ${name} = ${name}Role;\nexport const ${name}: ${type} = Own;\n`)
    .replace('\n\n', () => `\nimport { ${name} as Own } from ${quote(from)};\n\n`);
}

/** Warns when a role gets another construct, and names the constructs that a role does not cover. */
export function roleNotes(component: string, { replacements }: Layout, files: readonly ExportFile[], manifest: string | null): PlanNote[] {
  const written = writtenFilesIn(manifest);
  const textOf = (file: string): string | undefined => files.find(({ path }) => path === constructPath(file))?.text;
  const sourceIn = (text: string | null): string | undefined => / as Own \} from (.*);/.exec(text ?? '')?.[1];
  return [...ROLES].flatMap(([role, { file, others = [] }]) => {
    const before = written.get(constructPath(file));
    const after = textOf(file);
    const uncovered = replacements.some((each) => each.file === file) ? others.filter(textOf) : [];
    const notes = uncovered.map((other): PlanNote => ({
      component,
      message: `Your construct for \`${role}\` does not replace \`${constructPath(other)}\`, which has other props.`,
      warning: 'action',
    }));
    if (!before || after === undefined || sourceIn(before.text) === sourceIn(after)) return notes;
    const message = `The role \`${role}\` has another construct. CloudFormation replaces each resource whose logical ID changes, without its data: read \`cdk diff\` first.`;
    return [...notes, { component, message, warning: 'action', harm: 'data' } as const];
  });
}
