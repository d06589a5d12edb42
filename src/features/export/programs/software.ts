import { isOwnProgram, softwareMakerOf } from '../../../catalogue/kinds/registry.js';
import { explaining, type NoteText } from '../../../catalogue/plan-parts/note.js';
import { isKind, type Component } from '../../../model/index.js';
import type { EnvironmentValue, ContainerSoftware } from '../../../catalogue/contracts/container.js';
import { viewOf } from '../../../catalogue/contracts/view.js';

export type { EnvironmentValue, ContainerSoftware } from '../../../catalogue/contracts/container.js';

export const MIB = 2 ** 20;

/** The secrets that software has to be told. */
export function secretsOf({ environment = {} }: Pick<ContainerSoftware, 'environment'>): string[] {
  return [...new Set(Object.values(environment).flatMap((value) => (typeof value === 'string' ? [] : [value.secret])))];
}

/** Variables that callers of software need beside its address, with its name before each: the user, the password and the database. */
export function accountOf(software: ContainerSoftware, key: string): Record<string, EnvironmentValue> {
  if (!software.account) return {};
  const { user, database } = software.account;
  const name = key.toUpperCase();
  return {
    [`${name}_USER`]: user,
    ...Object.fromEntries(secretsOf(software).map((secret) => [secret, { secret }])),
    ...(database === undefined ? {} : { [`${name}_DATABASE`]: database }),
  };
}

/** The software that runs a component; null when there is none. `key` is the name of the component: `[a-z][a-z0-9_]*`. */
export function softwareOf(component: Component, key: string): ContainerSoftware | null {
  const make = softwareMakerOf(component);
  return make ? { data: null, notes: [], ...make(viewOf(component), key) } : null;
}

/** True when a component runs the design's own program, for which only its authors have an image. */
export const isApplication = isOwnProgram;

/** Port on which the design's own programs serve `/metrics`. */
export const METRICS_PORT = 9090;

/** True when the design says that a component emits metrics. */
export function emitsMetrics({ properties: { instrument } }: Component): boolean {
  return Array.isArray(instrument) && (instrument as unknown[]).includes('metrics');
}

/** The host name of a further service of a component, such as its exporter. No component has two hyphens in a row in its name. */
export function partHost(host: string, part: string | undefined): string {
  return part === undefined ? host : `${host}--${part}`;
}

/** The bucket of a host. A name needs at least three characters. */
export function bucketName(host: string): string {
  return `${host}-data`;
}

export function isVolume(component: Component): boolean {
  return isKind(component, 'block_storage') || isKind(component, 'file_storage');
}

/** The note of a copy in a target that has no regions. Relational databases have their own. */
export function unreplicatedNotes(component: Component): NoteText[] {
  const { follows } = component.properties;
  if (typeof follows !== 'string' || !isKind(component, 'data_store') || isKind(component, 'sql_database')) return [];
  return [explaining(['follows'], `The export sets up no replication from \`${follows}\`.`)];
}
