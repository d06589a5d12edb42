import type { Origin, Plan, ServicePlan } from '../../../catalogue/aws-resources/plan.js';
import { isCalledOnlyByName, lifecycleOf } from '../../../catalogue/aws-resources/task-lifecycle.js';

/** The kernel lists each socket with its port in hexadecimal, and `0A` is the state of a listener. This fits every protocol. */
const LISTENS = "grep -qs $(printf ':%04X.0*:0000.0A' $PORT) /proc/net/tcp /proc/net/tcp6";

/**
 * The services whose health check command is an input. One that only `liveness` needs has no proposal: the image may lack the program or the port,
 * and ECS would then kill healthy tasks.
 */
export function healthCommandsOf({ regions }: Plan): { readonly origin: Origin; readonly proposal: string | null }[] {
  return regions.flatMap((region) =>
    region.services
      .filter((service) => !service.standIn && lifecycleOf(region, service).health !== null)
      .map((service) => ({ origin: service.origin, proposal: isCalledOnlyByName(region, service) ? proposalOf(service) : null })),
  );
}

/** Few images have both curl and wget, and many have neither. wget follows a redirect, so its first status counts. */
function proposalOf({ healthPath, mayNotListen, process }: ServicePlan): string | null {
  if (mayNotListen) return process?.liveness ? null : '';
  if (healthPath === undefined) return LISTENS;
  const url = `http://127.0.0.1:$PORT'${healthPath}'`;
  return `if command -v curl; then curl -fgs -o /dev/null ${url}; elif command -v wget; then wget -S -O /dev/null ${url} 2>&1 | grep -q 'HTTP/1.. [23]'; else ${LISTENS}; fi`;
}
