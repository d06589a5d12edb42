import { readText, type Disk, type Document } from '../input/disk.js';
import { checkLimit, located } from '../limits.js';
import { leaveOut, type Notes, type System } from '../system.js';
import { parseDrawio } from './drawio.js';
import { parseLikeC4 } from './likec4.js';
import { flowchartStart, parseMermaid } from './mermaid.js';
import { drawnSystem } from './system.js';

export const DRAWING_FORMATS = ['LikeC4', 'Mermaid', 'draw.io'] as const;
export type DrawingFormat = (typeof DRAWING_FORMATS)[number];

/** The files of a folder that are taken for drawings. A Markdown file counts only when it is named. */
export const DRAWING_FILE = /\.(?:mmd|mermaid|drawio(?:\.xml|\.svg)?)$/i;

/** The notation of a file that is not JSON or YAML, by its name and its beginning. */
export function drawingFormat(path: string, head: string, named: boolean): DrawingFormat | undefined {
  if (DRAWING_FILE.test(path)) return /\.(?:mmd|mermaid)$/i.test(path) ? 'Mermaid' : 'draw.io';
  if (!named) return undefined;
  if (/^\s*</.test(head) && /(?:<|&lt;)(?:mxfile|mxGraphModel)\b/.test(head)) return 'draw.io';
  return /\.(?:mdx?|markdown)$/i.test(path) || /^(?:```|~~~)mermaid/m.test(head) || flowchartStart(head) !== undefined
    ? 'Mermaid'
    : undefined;
}

/** One system for each diagram or page of a file. */
export function readDrawing(format: DrawingFormat, { path, value }: Document, disk: Disk, notes: Notes): System[] {
  const systems = located(
    () => path,
    () => {
      const drawings =
        format === 'LikeC4' ? parseLikeC4(value) : (format === 'Mermaid' ? parseMermaid : parseDrawio)(readText(disk, path), path);
      checkLimit('pages', drawings.length);
      return drawings.map((drawing) => drawnSystem(drawing, format, path, notes));
    },
  );
  const isEmpty = systems.every(({ components }) => components.length === 0);
  if (isEmpty) leaveOut(notes, `${path} has no ${format === 'Mermaid' ? 'Mermaid flowchart with nodes' : 'boxes'}`, 'name another file');
  notes.contents.files.set(path, isEmpty ? 'empty' : 'used');
  return systems;
}
