// Measurements of a system that an export has shrunk.
import { shrunkDesign } from '../../analysis/probe/index.js';
import { designWith } from '../../catalogue/plan/deployed-design.js';
import type { Architecture } from '../../model/index.js';
import type { DesignText } from '../edits/design-text.js';
import { withoutEdge } from '../export/targets/compose/without-edge.js';
import { runningLocally } from '../export/programs/stand-in/running.js';
import type { Measurements } from './measurements.js';
import { summaryOf } from './sources.js';

/** The values that a calibration can write, and that differ between a design and its shrunk form. */
const SIZES = [
  'replicas',
  'replication_factor',
  'nodes',
  'cores',
  'concurrency',
  'workers',
  'threads',
  'keys',
  'objects',
  'popularity',
].map((name) => `*.${name}`);

/** The values about which a run on one machine says nothing: the sizes, and the components that its load does not pass. */
export function unmeasuredValues(design: Architecture): string[] {
  return [...SIZES, ...runningLocally(design).bypassed];
}

function asRun(design: Architecture, factor: number): Architecture {
  const { bypassed } = runningLocally(design);
  return designWith(withoutEdge(shrunkDesign(design, factor)), ({ id }) => (bypassed.has(id) ? { time: 0, rule_time: 0 } : {}))
    .architecture;
}

/** The factor of all sources; undefined at full size. A source without one has the stated factor, or that of the load test that it was taken in. */
export function shrinkOf(sources: readonly Measurements[], stated: number | undefined): number | undefined | { readonly error: string } {
  const tagged = sources.filter(({ shrink }) => shrink !== undefined);
  const factor = stated ?? tagged[0]?.shrink;
  const factorOf = (source: Measurements): number | undefined =>
    source.shrink ?? stated ?? (source.load !== 'test' && summaryOf(source, tagged, false).load === 'test' ? factor : 1);
  const other = factor === undefined ? undefined : sources.find((each) => factorOf(each) !== factor);
  if (!other) return factor;
  const size = other.shrink === undefined ? 'at full size' : `shrunk by ${other.shrink}`;
  return { error: `${other.source} is from a system ${size}, not from one shrunk by ${factor ?? 1}. Calibrate with one size at a time` };
}

/** Every text is read as the design that Compose runs. Edits still go into the text at full size. */
export function shrunkText(design: DesignText, factor: number): DesignText {
  return {
    ...design,
    architecture: asRun(design.architecture, factor),
    after: async (changes) => {
      const next = await design.after(changes);
      return next && shrunkText(next, factor);
    },
    load: async (changes, set) => {
      const loaded = await design.load(changes, set);
      return loaded.architecture ? { ...loaded, architecture: asRun(loaded.architecture, factor) } : loaded;
    },
  };
}
