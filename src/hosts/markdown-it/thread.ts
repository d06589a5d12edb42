import { existsSync } from 'node:fs';
import { workerData } from 'node:worker_threads';
import { elkInProcess } from '../../features/diagram/layout/elk-in-process.js';
import { diskWithin } from '../../platform/files/design-disk.js';
import { pathOfUri } from '../../platform/files/uri.js';
import { failedDrawing, type BlockJob } from '../../ui/markdown/block.js';
import { drawBlock } from '../../ui/markdown/draw-block.js';
import type { Answer, Channel } from './waiting.js';

// The thread that draws blocks for the markdown-it plugin.
const { port, signal } = workerData as Channel;
const elk = elkInProcess();

async function answer(job: BlockJob): Promise<void> {
  const disk = diskWithin([pathOfUri(job.root) ?? []].flat(), { error: 'is outside the `root` of the plugin' });
  const drawing = await drawBlock(job, disk, elk).catch((error: unknown) =>
    failedDrawing(error instanceof Error ? error.message : String(error)),
  );
  const files = drawing.files.filter((uri) => uri.startsWith(job.root) && !uri.endsWith('/'));
  port.postMessage({ drawing, paths: files.flatMap((uri) => pathOfUri(uri) ?? []).filter(existsSync) } satisfies Answer);
  Atomics.store(signal, 0, 1);
  Atomics.notify(signal, 0);
}

port.on('message', (job: BlockJob) => void answer(job));
