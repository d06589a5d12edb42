import type { Architecture } from '../../../model/index.js';
import type { ExportFile } from '../files.js';
import { json } from '../text.js';
import { isStandIn, STAND_IN } from './workloads.js';

/** The facts of a target that the stand-ins depend on. */
export interface StandInTarget {
  /** Selects the clients: for the software of the containers, or for the services of AWS. */
  readonly platform: 'containers' | 'aws';
  /** The start of the variables for a component, in any case. Undefined when the target does not run it. */
  readonly prefixOf: (id: string) => string | undefined;
}

/** The folder of the stand-in program. It is empty when every program has an `image`. Each note starts with the ID of a component. */
export function standInFiles(architecture: Architecture, target: StandInTarget): { files: ExportFile[]; notes: string[] } {
  const services = architecture.components.filter(isStandIn).map(({ id }) => ({ id, prefix: target.prefixOf(id) }));
  return { files: services.length === 0 ? [] : [{ path: `${STAND_IN.folder}/services.json`, text: json(services) }], notes: [] };
}
