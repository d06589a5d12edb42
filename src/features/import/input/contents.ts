import type { Content, Contents } from '../system.js';
import type { Disk } from './disk.js';

export function noContents(): Contents {
  return { files: new Map(), referenced: new Map() };
}

/** The content of a file in no supported format, by its beginning. */
export function foreignContent(path: string, head: string): Content {
  const first = /^(?!\s*#|---).*\S.*/m.exec(head)?.[0].trim();
  if (first === undefined) return 'empty';
  const isData = /^(?!error\b)(?:[-[{"'%]|[^\s:]+ *:(?:\s|$))/i.test(first);
  return isData || /\.(?:txt|template)$/i.test(path) ? 'other' : 'text';
}

/** A disk that notes the content of each file at its first use. */
export function notingDisk(disk: Disk, contents: Map<string, Content>): Disk {
  return {
    kind: (path) => disk.kind(path),
    list: (folder) => disk.list(folder),
    render: disk.render,
    *chunks(path) {
      const isFirst = !contents.has(path);
      if (isFirst) contents.set(path, 'empty');
      try {
        for (const chunk of disk.chunks(path)) {
          if (isFirst && /\S/.test(chunk)) contents.set(path, 'used');
          yield chunk;
        }
      } catch (error) {
        contents.set(path, 'unreadable');
        throw error;
      }
    },
  };
}
