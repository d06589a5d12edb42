import type { Disk } from '../../../../language/index.js';
import { comparisonFiles, comparisonHtml, comparisonMarkdown } from '../../../api/draw/compared-options.js';
import { withUnsaved } from '../../../api/open.js';
import type { ComparedOptions, OptionFile, OptionsRequest } from '../../../api/options/request.js';
import { refused } from '../../../api/refusal.js';
import type { Runtime } from '../../../api/runtime.js';
import { simulateJob } from '../../../api/simulate-in-process.js';
import { fatal } from '../../../base/skipped-candidates.js';
import { setStore } from '../../../base/store.js';
import type { Elk } from '../../../features/diagram/index.js';
import { memoryStore } from '../../../platform/store/memory-store.js';
import type { Ask } from '../../../platform/workers/jobs.js';
import type { PrintOptionsParams, PrintOptionsResult } from '../../../protocol/options.js';
import { fileNameOf } from '../../../ui/controllers/names.js';
import { layoutEngine, type StartEngine } from '../layout/layout-engine.js';
import { compareFiles } from './compare-files.js';
import { drawDiagrams, illustrated, type Illustrated } from './illustrated.js';

/** A comparison of options, for a worker thread. */
export interface OptionsJob {
  readonly id: number;
  /** A value other than 0 cancels the job. Without shared memory, the thread learns that by asking with `id`. */
  readonly cancelled: Int32Array;
  readonly options: readonly Pick<OptionFile, 'uri' | 'severities'>[];
  readonly request: Omit<OptionsRequest, 'onPartial'>;
  readonly unsaved: readonly Pick<OptionFile, 'uri' | 'text'>[];
  /** The URIs of the folders from which files may be read. */
  readonly folders: readonly string[];
  readonly print?: Omit<PrintOptionsParams, 'run'>;
}

interface Thread {
  readonly disk: Disk;
  readonly startEngine: StartEngine;
  readonly ask: Ask;
  /** Receives each state of the comparison, also the last. */
  readonly onProgress: (state: Illustrated) => void;
}

class Cancelled extends Error {}

let engine: Promise<Elk> | undefined;

/** Compares in the caller's thread alone, which leaves the other cores to the editor. Null without a document or a refusal. */
export async function runOptionsJob(job: OptionsJob, { disk, startEngine, ask, onProgress }: Thread): Promise<PrintOptionsResult | null> {
  // The store has the columns that were not edited, so this thread needs one even when the user keeps no runs.
  setStore(setStore(null) ?? memoryStore());
  const files = withUnsaved(disk, job.unsaved);
  const elk: Elk = { layout: async (graph) => (await (engine ??= layoutEngine(ask, startEngine))).layout(graph) };
  let latest: ComparedOptions | undefined;
  const onPartial = (partial: ComparedOptions): void => {
    onProgress(illustrated((latest = partial)));
  };
  const checkFlag = (): void => {
    if (Atomics.load(job.cancelled, 0) !== 0) throw fatal(new Cancelled());
  };
  const pause = async (): Promise<void> => {
    if (await ask(job.id)) throw fatal(new Cancelled());
    if (latest && (await drawDiagrams(latest.designs, elk))) onPartial(latest);
  };
  try {
    await pause();
    const runtime: Runtime = { pause, simulate: (run) => Promise.resolve(simulateJob(run, checkFlag)) };
    const compared = await compareFiles(job.options, files, { ...job.request, onPartial }, runtime);
    if (job.print) return await printed(compared, job.print, elk);
    await drawDiagrams(compared.designs, elk);
    onPartial(compared);
    return null;
  } catch (error) {
    return error instanceof Cancelled ? null : refused(error);
  }
}

async function printed(
  compared: ComparedOptions,
  { format, stem }: NonNullable<OptionsJob['print']>,
  elk: Elk,
): Promise<PrintOptionsResult> {
  const printing = { label: fileNameOf, theme: 'auto', elk } as const;
  if (format === 'html') return { ok: true, text: await comparisonHtml(compared, printing), pictures: [] };
  if (stem === undefined) return { ok: true, text: comparisonMarkdown(compared, fileNameOf), pictures: [] };
  const { markdown, pictures } = await comparisonFiles(compared, stem, printing);
  return { ok: true, text: markdown, pictures: [...pictures] };
}
