import type { View } from '../../../catalogue/contracts/behaviour.js';
import { metadata, selector, type KubernetesObject, type Named } from './objects.js';
import { OWN_USER, type Workload } from './workload.js';
import { cronFields, intervalOf } from '../../../catalogue/contracts/cron.js';
import type { Edge } from '../../../catalogue/plan-parts/traffic-edge.js';
import { CURL, requestArguments } from '../application/schedules.js';

const MINUTE = 60;
const HOUR = 60 * MINUTE;

/**
 * The cron expression (kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax) for an interval and a time of day, both in
 * seconds.
 */
export function cronOf(every: number, at: number | undefined): { readonly expression: string; readonly seconds: number } {
  const { unit, step, seconds, minute, hour } = cronFields(every, at);
  const expressions = {
    minute: step === 1 ? '* * * * *' : `${minute}-59/${step} * * * *`,
    hour: step === 1 ? `${minute} * * * *` : `${minute} ${hour}-23/${step} * * *`,
    day: `${minute} ${hour} * * *`,
    week: `${minute} ${hour} * * 0`,
  };
  return { expression: expressions[unit], seconds };
}

/** A CronJob that sends the requests of a schedule to its targets. */
export function cronJob(
  named: Named,
  view: View<'schedule'>,
  targets: readonly Workload[],
  note: (message: string) => void,
  edges: readonly Edge[],
): KubernetesObject {
  const wanted = intervalOf(view, note);
  const { expression, seconds } = cronOf(wanted, view.at);
  if (seconds !== wanted) note(`Cron runs it every ${seconds / MINUTE} min instead of every ${Number((wanted / MINUTE).toFixed(2))} min.`);
  if (view.jitter > 0) note('`jitter` is not exported: all requests of a run are sent at once.');
  note(
    `A CronJob sends \`POST /\` to ${targets.map(({ name }) => `\`${name}\``).join(' and ')}, which must respond when the work is done.`,
  );
  const calls = edges.flatMap((edge) => (edge.from === view.id ? edge.calls : []));
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: metadata(named),
    spec: {
      schedule: expression,
      timeZone: 'Etc/UTC',
      concurrencyPolicy: view.overlap === 'skip' ? 'Forbid' : 'Allow',
      // A run that was missed for longer is skipped.
      startingDeadlineSeconds: Math.min(seconds, HOUR),
      jobTemplate: {
        spec: {
          backoffLimit: Math.max(0, ...calls.map(({ options }) => options.retries ?? 0)),
          template: {
            metadata: { labels: selector(named) },
            spec: {
              restartPolicy: 'Never',
              automountServiceAccountToken: false,
              enableServiceLinks: false,
              securityContext: {
                runAsNonRoot: true,
                runAsUser: OWN_USER,
                runAsGroup: OWN_USER,
                seccompProfile: { type: 'RuntimeDefault' },
              },
              containers: [
                {
                  name: named.name,
                  image: CURL,
                  args: requestArguments(view, targets),
                  resources: { requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '64Mi' } },
                  securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
                },
              ],
            },
          },
        },
      },
    },
  };
}
