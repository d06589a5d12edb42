import { property, type Component } from '../../model/index.js';
import { machineSizeWith } from '../contracts/deployment/machine.js';
import { isServiceType } from '../providers/aws/instance-classes.js';
import { plainType } from '../providers/aws/instance-types.js';
import { awsOffer } from '../providers/aws/offers.js';
import type { PlanContext } from './cloud-kind.js';
import { explaining } from '../plan-parts/note.js';

/** The machine types of a managed service. */
interface ServiceTypes {
  /** One of them in a sentence: `an instance class of RDS`. */
  readonly what: string;
  /** Its name in the table of types. Absent for a service that the table lacks. */
  readonly service?: string;
  /** False for an EC2 type that the export cannot use. */
  readonly allows?: (type: string) => boolean;
  /** The engine of the service, where it can differ from that of the design. */
  readonly engine?: string;
}

/** The type of the deployment, under its name in a managed service. An `instance` that the service lacks counts as not written. */
export function exportedType(component: Component, types: ServiceTypes, context: PlanContext): string {
  const { what, service, allows, engine } = types;
  const offer = awsOffer({ lineage: component.lineage, engine: engine ?? property(component, 'engine') });
  if (!offer) throw new Error(`AWS has no machine types for ${component.id}`);
  const instance = property(component, 'instance');
  const written = typeof instance === 'string' ? plainType(instance) : null;
  const isOffered = written !== null && allows?.(written) !== false && (service === undefined || isServiceType(service, written));
  if (isOffered) return offer.nameOf(written);
  const { type, isTooSmall } = machineSizeWith(component, undefined, offer);
  const wanted = type ?? '';
  if (written !== null) context.note(component, explaining(['instance'], `Its \`instance\` is not ${what}, so \`${wanted}\` is used.`));
  if (isTooSmall)
    context.note(component, `It needs more than the largest default type, \`${wanted}\`. Add machines, or write \`instance\`.`);
  return wanted;
}
