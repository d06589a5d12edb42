import { CURL } from '../../../programs/application/schedules.js';
import { envOf } from '../env.js';
import { metadata, resources, type KubernetesObject, type Labels, type Named, type Variables } from '../objects.js';
import { podSecurity, UNPRIVILEGED_CONTAINER } from '../security.js';
import { OWN_USER } from '../workload.js';

/** Runs idempotent shell commands after each apply. Its pod has the labels that the network policy of its store admits. */
export function setupJob(store: Named, labels: Labels, variables: Variables, commands: readonly string[]): KubernetesObject {
  const container = {
    name: 'setup',
    image: CURL,
    command: ['sh', '-c', commands.join('; ')],
    env: envOf(variables),
    resources: resources({ cpu: 10, memory: 64 }),
    securityContext: UNPRIVILEGED_CONTAINER,
  };
  const spec = {
    restartPolicy: 'OnFailure',
    automountServiceAccountToken: false,
    securityContext: podSecurity(OWN_USER),
    containers: [container],
  };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: metadata(store, `${store.name}--setup`),
    // A Job cannot be changed, so it is deleted before the next apply.
    spec: { ttlSecondsAfterFinished: 60, template: { metadata: { labels }, spec } },
  };
}
