import type { Origin, Plan } from '../../catalogue/aws-resources/plan.js';
import { isCalledOnlyByName, lifecycleOf } from '../../catalogue/aws-resources/task-lifecycle.js';

const REQUEST = 'wget -q -O /dev/null http://localhost:$PORT/ || exit 1';

/**
 * The services whose health check command is an input. One that only `liveness` needs has no proposal: the image may lack the program or the port,
 * and ECS would then kill healthy tasks.
 */
export function healthCommandsOf({ regions }: Plan): { readonly origin: Origin; readonly proposal: string | null }[] {
  return regions.flatMap((region) =>
    region.services
      .filter((service) => !service.standIn && lifecycleOf(region, service).health !== null)
      .map((service) => ({ origin: service.origin, proposal: isCalledOnlyByName(region, service) ? REQUEST : null })),
  );
}
