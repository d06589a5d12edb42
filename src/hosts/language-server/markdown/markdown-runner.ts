import ELK from 'elkjs/lib/elk-api.js';
import type { Disk } from '../../../../language/index.js';
import type { Elk } from '../../../features/diagram/index.js';
import { drawBlock } from '../../../ui/markdown/draw-block.js';
import type { Ask, Runner } from '../../../platform/workers/jobs.js';
import { LAYOUT_SCRIPT, type PreviewJob } from '../../../ui/markdown/thread-messages.js';

interface Platform {
  readonly diskOf: (ask: Ask, folders: readonly string[]) => Disk;
  /** Runs the script of the layout engine, and returns an object like a `Worker` for it. */
  readonly startEngine: (script: string) => object;
}

/** Draws blocks for the Markdown preview. The layout engine is that of the diagram panel, so that the extension contains it once. */
export function markdownRunner({ diskOf, startEngine }: Platform): Runner {
  let engine: Promise<Elk> | undefined;
  const start = async (ask: Ask): Promise<Elk> => {
    const script = await ask({ method: LAYOUT_SCRIPT });
    if (typeof script !== 'string') throw new Error('The layout engine could not be read.');
    return new ELK({ workerFactory: () => startEngine(script), algorithms: ['layered'] });
  };
  return async (job: PreviewJob, _, ask) => {
    const disk = diskOf(ask, job.folders);
    const read = async (uri: string) => {
      // An unsaved text is subject to the same folders as its file.
      const saved = await disk.read(uri);
      return typeof saved === 'object' ? saved : (job.unsaved.find((each) => each.uri === uri)?.text ?? saved);
    };
    const configuration = async (uri: string) => {
      const text = await read(uri);
      return typeof text === 'object' && text.isOutside ? undefined : text;
    };
    const drawing = await drawBlock(job, { read, list: disk.list, configuration }, await (engine ??= start(ask)));
    // The search for a configuration also tries the folders above, which need no watcher.
    return { ...drawing, files: drawing.files.filter((file) => job.folders.some((folder) => file.startsWith(folder))) };
  };
}
