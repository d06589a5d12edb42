import type { Disk } from '../../../../language/index.js';
import type { Elk } from '../../../features/diagram/index.js';
import { drawBlock } from '../../../ui/markdown/draw-block.js';
import type { Ask, Runner } from '../../../platform/workers/jobs.js';
import type { PreviewJob } from '../../../ui/markdown/thread-messages.js';
import { layoutEngine, type StartEngine } from '../layout/layout-engine.js';

interface Platform {
  readonly diskOf: (ask: Ask, folders: readonly string[]) => Disk;
  readonly startEngine: StartEngine;
}

/** Draws blocks for the Markdown preview. */
export function markdownRunner({ diskOf, startEngine }: Platform): Runner {
  let engine: Promise<Elk> | undefined;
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
    const drawing = await drawBlock(job, { read, list: disk.list, configuration }, await (engine ??= layoutEngine(ask, startEngine)));
    // The search for a configuration also tries the folders above, which need no watcher.
    return { ...drawing, files: drawing.files.filter((file) => job.folders.some((folder) => file.startsWith(folder))) };
  };
}
