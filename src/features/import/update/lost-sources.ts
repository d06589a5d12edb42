import type { Content, Contents } from '../system.js';
import type { ImportRecord } from './record.js';

/** A source that no longer describes its part of the system. An update would remove that part from the design. */
export interface LostSource {
  readonly path: string;
  /** `none` is for a folder without any source. */
  readonly content: Exclude<Content, 'used'> | 'none';
  /** True when the user named it. */
  readonly named: boolean;
}

export function usedFiles(contents: ReadonlyMap<string, Content>): string[] {
  return [...contents].filter(([, content]) => content === 'used').map(([path]) => path);
}

/**
 * The first source that became empty, unreadable or unrecognised since the record was written. A file that was deleted from a folder is
 * dropped on purpose.
 */
export function lostSource(record: ImportRecord, sources: readonly string[], contents: Contents): LostSource | undefined {
  const { files, referenced } = contents;
  for (const [paths, now] of [
    [record.files, files],
    [record.referenced, referenced],
  ] as const) {
    for (const path of paths) {
      const content = now.get(path);
      if (content !== undefined && content !== 'used') return { path, content, named: sources.includes(path) };
    }
  }
  const used = usedFiles(files);
  const path = sources.find((source) => !used.some(isIn(source)) && (!record.sources.includes(source) || record.files.some(isIn(source))));
  const content = files.get(path ?? '');
  return path === undefined || content === 'used' ? undefined : { path, content: content ?? 'none', named: true };
}

/** Paths are relative and have no `./`. The working folder and those above it contain each path that does not start further up. */
export function isIn(source: string): (file: string) => boolean {
  if (/^[./]+$/.test(source)) return (file) => !file.startsWith(source === '.' ? '../' : `${source}/../`);
  return (file) => file === source || file.startsWith(`${source}/`);
}
