// Names of files in outputs that are passed on. An absolute path would reveal the folders of the author.
import path from 'node:path';
import { isWithin } from '../../platform/files/real-path.js';
import type { Host } from './host.js';
import type { Label } from './load.js';

/** Makes an absolute path relative to the working directory. Outside of it, only the name of the file stays. */
export function portableName(name: string, { cwd }: Host): string {
  if (!path.isAbsolute(name)) return name;
  return isWithin(path.resolve(name), [cwd]) ? path.relative(cwd, name).replaceAll(path.sep, '/') : path.basename(name);
}

export function portableLabel(label: Label, host: Host): Label {
  return (uri) => portableName(label(uri), host);
}

/** True for the formats of documents. The others are for terminals and programs, which open the named files. */
export function isDocument(format: string): boolean {
  return ['html', 'markdown', 'svg'].includes(format);
}
