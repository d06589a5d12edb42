// The runtime of a program, and the defaults that it has where the files state nothing.
import { RUNTIMES, type Runtime } from '../../../model/index.js';
import { only } from '../data.js';
import { baseName } from '../input/disk.js';
import { assumed, type Component, type Property } from '../system.js';
import type { Program } from './programs.js';

/** The runners of a kind, as the alternatives of a pattern. */
export function runnersOf(kind: Runtime['kind']): string {
  return RUNTIMES.flatMap((each) => (each.kind === kind ? (each.runner ?? []) : [])).join('|');
}

/** The runtime of a runner. Without one, that of the command, or else the only one that has a file among those of the program. */
export function runtimeOf(runner: string | undefined, { component, command, lines }: Program): Runtime | undefined {
  if (runner !== undefined) return RUNTIMES.find((each) => each.runner === runner);
  const started = command.flatMap(({ value }) => RUNTIMES.find(({ commands }) => commands?.includes(baseName(value))) ?? []).at(-1);
  const kind = component.kind === 'worker' ? 'worker' : 'app_server';
  const files = new Set(lines.map(({ path }) => baseName(path).replace(/\..*/, '')));
  return started ?? only(RUNTIMES.filter((each) => each.kind === kind && each.runner !== undefined && files.has(each.runner)));
}

/** A default is assumed, because an image can contain a configuration that the sources lack. */
export function runtimeDefault({ title }: Runtime, value: number | 'on'): Property {
  const reason = value === 'on' ? `one process, the default of ${title}` : `the default of ${title}`;
  return { value: String(value), ...assumed(reason), isOfRuntime: true };
}

/** A deployment that served a measured load may have more processes than the default. */
export function dropRuntimeDefaults({ properties }: Component): void {
  for (const [name, { isOfRuntime }] of properties) if (isOfRuntime) properties.delete(name);
}
