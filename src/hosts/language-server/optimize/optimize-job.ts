import type { Disk } from '../../../../language/index.js';
import type { Variant } from '../../../model/index.js';
import type { Results } from '../../../catalogue/contracts/metrics/results.js';
import { withDesignText } from '../../../features/edits/design-text.js';
import { limitingFlow } from '../../../features/optimize/limiting-flow.js';
import { optimize, type OptimizeSettings } from '../../../features/optimize/optimize.js';
import type { SimulationJob, SimulationProgress } from '../../../platform/workers/simulation.js';
import type { WorkerPool } from '../../../platform/workers/worker-pool.js';
import type { OptimizeResult } from '../../../protocol/designs.js';

/** A search for the cheapest design, for a worker thread. */
export interface OptimizeJob {
  readonly uri: string;
  readonly text: string;
  readonly variant?: Variant;
  /** The URIs of the folders from which imports may be read. */
  readonly folders: readonly string[];
  readonly unsaved: readonly { readonly uri: string; readonly text: string }[];
  readonly settings: OptimizeSettings;
}

export interface OptimizeProgress {
  /** The current step, and its progress from 0 to 1. */
  readonly step: string;
  readonly ratio: number;
}

export type OptimizePool = WorkerPool<OptimizeJob, OptimizeProgress, OptimizeResult>;

/** Searches in the caller's thread. */
export function runOptimizeJob(
  { uri, text, variant = {}, unsaved, settings }: OptimizeJob,
  disk: Disk,
  onProgress: (progress: OptimizeProgress) => void,
  simulate: (job: SimulationJob, onProgress: (progress: SimulationProgress) => void) => Promise<Results>,
): Promise<OptimizeResult> {
  let readsFiles = false;
  const read: Disk['read'] = (file) => {
    readsFiles = true;
    return unsaved.find((each) => each.uri === file)?.text ?? disk.read(file);
  };
  let runs = 0;
  return withDesignText<OptimizeResult>(
    { uri, text, variant },
    { ...disk, read },
    async (design) => {
      const {
        answer,
        changes: proposed,
        editChanges,
        designChanges,
        overrides,
      } = await optimize(design, settings, {
        onSearch: (ratio) => {
          onProgress({ step: 'searching', ratio });
        },
        simulate: (architecture, scenario, seed) => {
          const step = `simulation ${++runs}, ${scenario ?? architecture.name}`;
          const report = ({ ratio }: SimulationProgress): void => {
            onProgress({ step, ratio });
          };
          return simulate({ architecture, settings: { scenario, seed }, untilCertain: true }, report);
        },
      });
      const replacements = (all: typeof editChanges) => all.map((changes) => design.replacements(changes));
      const { architecture: written } = design;
      const proposal = (await design.load(proposed)).architecture ?? written;
      return {
        ok: true,
        answer,
        titles: [
          ...written.components.flatMap(({ id, title }) => (title === null ? [] : [[id, title] as const])),
          ...written.flows.flatMap(({ name, title }) => (title === null ? [] : [[name, title] as const])),
        ],
        flow: limitingFlow(written, proposal),
        text,
        readsFiles,
        edits: replacements(editChanges),
        designs: replacements(designChanges),
        overrides: design.replacements(overrides),
      };
    },
    ([error]) => ({ ok: false, error: `The design has an error: ${error?.message ?? ''}` }),
  );
}
