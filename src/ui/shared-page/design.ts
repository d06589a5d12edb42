import type { Severities } from '../../features/checks/severities.js';
import type { Routing } from '../../features/diagram/graph/graph.js';
import type { DesignFilesResult, StoredRun } from '../../protocol/designs.js';
import type { PanelAsset } from '../workbench/policy.js';

/** The folder of a design in its page. */
export const DESIGN_FOLDER = 'file:///design';

/** A design with everything that its page shows. */
export interface SharedDesign extends Pick<DesignFilesResult, 'files' | 'environment'> {
  readonly title: string;
  readonly uri: string;
  readonly severities: Severities;
  /** Runs of this design. The first one is shown. */
  readonly runs: readonly Omit<StoredRun, 'uri' | 'design'>[];
  /** The first picture, as fields of the diagram's stored state. */
  readonly start: object;
  readonly edges: Routing;
}

/** The design in a page. Its URIs are in `DESIGN_FOLDER`. */
export interface PageDesign extends Pick<SharedDesign, 'uri' | 'environment' | 'runs' | 'start' | 'edges'> {
  readonly files: Readonly<Record<string, string>>;
}

/** The compressed parts of a page. `design` is a `PageDesign` in JSON, and `server` the script of the language server. */
export type Part = 'design' | 'server' | PanelAsset;

/** The id of the element that holds a part. */
export function idOfPart(part: Part): string {
  return `part-${part}`;
}
