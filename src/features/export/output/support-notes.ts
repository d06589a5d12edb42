import type { DeployingTarget } from '../../../catalogue/export-support/tables.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { listPropertyNotes } from '../../../catalogue/plan/property-support.js';
import { listProxyCallNotes } from '../../../catalogue/plan/proxy-call-support.js';
import type { Architecture } from '../../../model/index.js';

/** The notes on the properties and the options of calls that a target for containers lacks. */
export function listSupportNotes(design: Architecture, target: Exclude<DeployingTarget, 'aws'>): PlanNote[] {
  return [...design.components.flatMap((component) => listPropertyNotes(design, component, target)), ...listProxyCallNotes(design, target)];
}
