import { refused, type Coverage, type Protection } from '../../protections/stated.js';
import { toolOf } from '../../programs/telemetry/site.js';

/** The export has only the configuration of the tools. Their machines, disks and networks are the operator's. */
export function protectsTools(protection: Protection): Coverage | null {
  if (toolOf(protection.component) === undefined || protection.name === 'standby') return null;
  if (protection.name === 'ingestion_limit') return 'export';
  if (protection.name === 'private' || protection.name === 'at_rest') return 'operator';
  return refused(protection, 'its configuration has no certificates');
}
