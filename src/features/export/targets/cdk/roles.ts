// The constructs that a company can replace with its own. The file of such a role keeps its interface, and the stacks stay the same.
import { packageOf, type CdkRole, type CdkSettings, type OwnConstruct } from '../../../../model/cdk-settings.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { ExportFile } from '../../output/files.js';
import { writtenFilesIn } from '../../folder/manifest.js';
import { quote } from '../../output/javascript.js';

interface Role {
  readonly file: string;
  /** The name of its class. Its interfaces have the same one, with `Props` and `Role`. */
  readonly name: string;
  /** The files of constructs for the same kind, with other props. */
  readonly others?: readonly string[];
}

export const ROLES: ReadonlyMap<CdkRole, Role> = new Map([
  ['network', { file: 'network', name: 'Network' }],
  ['load_balancer', { file: 'load-balancer', name: 'LoadBalancer', others: ['network-balancer'] }],
  ['service', { file: 'service', name: 'Service' }],
  ['sql_database', { file: 'database', name: 'Database', others: ['aurora', 'database-follower'] }],
  ['cache', { file: 'cache', name: 'Cache', others: ['memcached', 'global-cache'] }],
  ['queue', { file: 'queue', name: 'Queue' }],
  ['topic', { file: 'topic', name: 'Topic' }],
  ['table', { file: 'table', name: 'Table', others: ['global-table'] }],
  ['bucket', { file: 'bucket', name: 'Bucket' }],
  ['function', { file: 'function', name: 'ImageFunction' }],
  ['gateway', { file: 'gateway', name: 'Gateway' }],
  ['cdn', { file: 'cdn', name: 'Cdn' }],
]);

export type Replacement = Role & OwnConstruct;

export const constructPath = (file: string): string => `lib/constructs/${file}.ts`;

/** The roles that the settings replace. */
export function listReplacements({ constructs = {} }: CdkSettings = {}): Replacement[] {
  return [...ROLES].flatMap(([name, role]) => (constructs[name] ? { ...role, ...constructs[name] } : []));
}

/** The packages of the replacements that a project uses, with their versions. */
export function packagesOf(replacements: readonly Replacement[], files: readonly ExportFile[]): Record<string, string> {
  const entries = replacements.flatMap(({ file, source, version = '' }) => {
    const name = packageOf(source);
    return name !== undefined && files.some(({ path }) => path === constructPath(file)) ? [[name, version] as const] : [];
  });
  return Object.fromEntries(entries);
}

/** The path by which the file of a role imports a source. */
export function importOf(source: string): string {
  return packageOf(source) === undefined ? `../../${source.replace(/^\.\/|\.ts$/g, '')}` : source;
}

/** The file of a role with the company's class in place of its own. The compiler checks that class against the interface. */
export function replaced(text: string, { name, source }: Replacement): string {
  const type = `new (scope: Construct, id: string, props: ${name}Props) => ${name}Role`;
  const own = new RegExp(`^/\\*\\*.*\\nexport class ${name}\\b[^]*?\\n\\}\\n`, 'm');
  return text
    .replace(own, `export type ${name} = ${name}Role;\nexport const ${name}: ${type} = Own;\n`)
    .replace('\n\n', () => `\nimport { ${name} as Own } from ${quote(importOf(source))};\n\n`);
}

/** Warns when a role gets another construct, and names each replaced role as not judged. */
export function roleNotes(
  component: string,
  replacements: readonly Replacement[],
  files: readonly ExportFile[],
  manifest: string | null,
): PlanNote[] {
  const written = writtenFilesIn(manifest);
  const textOf = (file: string): string | undefined => files.find(({ path }) => path === constructPath(file))?.text;
  const sourceIn = (text: string | null): string | undefined => / as Own \} from (.*);/.exec(text ?? '')?.[1];
  return [...ROLES].flatMap(([role, { file, others = [] }]) => {
    const before = written.get(constructPath(file));
    const after = textOf(file);
    const subject = `Your construct for \`${role}\``;
    const own: PlanNote =
      after === undefined
        ? { component, message: `${subject} is not used, because nothing in this export has that role.` }
        : {
            component,
            message: `${subject} is not judged. The verdicts, protections and costs assume that of Spandrel.`,
            warning: 'unjudged',
          };
    const uncovered = others.filter(textOf).map((other): PlanNote => ({
      component,
      message: `${subject} does not replace \`${constructPath(other)}\`, which has other props.`,
      warning: 'action',
    }));
    const notes = replacements.some((each) => each.file === file) ? [own, ...uncovered] : [];
    if (!before || after === undefined || sourceIn(before.text) === sourceIn(after)) return notes;
    const message = `The role \`${role}\` has another construct. CloudFormation replaces each resource whose logical ID changes: read \`cdk diff\` first.`;
    return [...notes, { component, message, warning: 'action' } as const];
  });
}
