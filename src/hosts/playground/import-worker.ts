// Imports files in a worker, which the page ends when it takes too long.
import { importSystem, summaryOf } from '../../features/import/index.js';
import { ImportError } from '../../features/import/system.js';
import type { LinkedFile } from '../../features/report/design-link.js';

export type ImportAnswer = { readonly text: string; readonly summary: readonly string[] } | { readonly error: string };

function answer(files: readonly LinkedFile[]): ImportAnswer {
  const texts = new Map(files.map(({ path, text }) => [path, text]));
  const names = [...texts.keys()].sort();
  try {
    // Several files are read as a folder, in which `.env` and the overrides of Compose belong to their project.
    const imported = importSystem(files.length === 1 ? names : ['.'], {
      kind: (path) => (path === '.' ? 'folder' : texts.has(path) ? 'file' : null),
      list: () => names.map((name) => ({ name, isFolder: false })),
      chunks: (path) => {
        const text = texts.get(path);
        if (text === undefined) throw new ImportError(`${path} is not among the opened files`);
        return [text];
      },
    });
    return { text: imported.text, summary: summaryOf(imported, '-') };
  } catch (error) {
    if (error instanceof ImportError) return { error: error.message };
    throw error;
  }
}

self.addEventListener('message', ({ data }: MessageEvent<readonly LinkedFile[]>) => {
  self.postMessage(answer(data));
});
