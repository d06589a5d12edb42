// The start, the probes and the rolling update of pods.
import { healthPath } from '../../../../catalogue/plan-parts/health-path.js';
import type { Probes, Workload } from '../../../../catalogue/plan/types.js';
import type { Context } from './stores/store.js';
import { omitting } from '../../../../catalogue/plan-parts/note.js';

/** Times are whole seconds. Kubernetes has a default for each absent value. */
export interface Probe {
  readonly by: { readonly path: string } | { readonly command: readonly string[] } | 'port';
  readonly interval: number;
  readonly timeout?: number;
  readonly failures: number;
  readonly successes?: number | undefined;
}

export interface Lifecycle {
  readonly readiness: Probe;
  readonly liveness: Probe;
  /** Seconds that a process can take to start before it is restarted. */
  readonly startLimit: number;
  /** Pods that an update replaces together, as a number or a percentage. */
  readonly batch: number | string;
  /** Seconds after each batch. */
  readonly pause: number;
}

/** The start limit is our estimate, with room for a database that recovers. The other values are the defaults of Kubernetes. */
export const USUAL_LIFECYCLE: Lifecycle = {
  readiness: { by: 'port', interval: 10, timeout: 1, failures: 3 },
  liveness: { by: 'port', interval: 10, failures: 3 },
  startLimit: 300,
  batch: '25%',
  pause: 0,
};

const STARTUP_INTERVAL = 5;
/** The default of `progressDeadlineSeconds`. */
const PROGRESS_DEADLINE = 600;
/** One year. Sums of such times fit into the 32 bits of the API. */
const MAX_SECONDS = 365 * 86_400;

type Note = Context['note'];

export function lifecycleOf({ probes, runs }: Workload, note: Note): Lifecycle {
  const readiness = readinessOf(probes, note);
  const startup = Math.min(MAX_SECONDS, Math.ceil(probes.startup ?? 0));
  const { batch, pause } = rolloutOf(probes, note);
  return {
    readiness,
    liveness: livenessOf(probes, readiness, note),
    // A start on a busy node takes longer than `startup`.
    startLimit: startup + Math.max(USUAL_LIFECYCLE.startLimit, startup),
    batch,
    // A pod without a probe is ready at once, so an update must wait for its start.
    pause: runs === 'consumer' ? startup + pause : pause,
  };
}

function readinessOf({ readiness: check }: Probes, note: Note): Probe {
  if (!check) return USUAL_LIFECYCLE.readiness;
  return {
    by: check.path === null ? 'port' : { path: healthPath(check.path, note) },
    interval: seconds(check.interval, 'health_check.interval', note),
    timeout: seconds(check.timeout, 'health_check.timeout', note),
    failures: check.failures,
    successes: check.successes,
  };
}

/** The simulated probe waits in the queue of its replica, which only an HTTP probe does. */
function livenessOf({ liveness }: Probes, { by }: Probe, note: Note): Probe {
  if (!liveness) return USUAL_LIFECYCLE.liveness;
  note(
    by === 'port'
      ? 'Its `liveness` probe only opens its port, so it does not detect a full queue and makes no `calls`. An HTTP probe needs a `health_path`, or the `health_check` of a load balancer.'
      : 'Its `liveness` probe requests the path of its health check. Your program must make the `calls` of `liveness` there, and no others.',
  );
  return {
    by,
    interval: seconds(liveness.interval, 'liveness.interval', note),
    timeout: seconds(liveness.timeout, 'liveness.timeout', note),
    failures: liveness.failures,
  };
}

function rolloutOf({ rollout = {} }: Probes, note: Note): Pick<Lifecycle, 'batch' | 'pause'> {
  const { batch = USUAL_LIFECYCLE.batch, pause = 0 } = rollout;
  if (rollout.rollback_after !== undefined)
    note(
      omitting(
        '`rollback_after` of its `rollout` is not exported: a Deployment never rolls back by itself. Let your pipeline run `kubectl rollout undo`.',
      ),
      'action',
    );
  return { batch, pause: pause > 0 ? seconds(pause, 'rollout.pause', note) : 0 };
}

function seconds(wanted: number, name: string, note: Note): number {
  const whole = Math.min(MAX_SECONDS, Math.max(1, Math.round(wanted)));
  if (Math.abs(whole - wanted) > 1e-6) note(`Its pods have ${whole} s for \`${name}\`, the nearest that the export can set.`);
  return whole;
}

/** The probes of a container. The startup probe has the check of the liveness probe, which starts after its first success. */
export function probeFields({ readiness, liveness, startLimit }: Lifecycle, port: number): object {
  const fields = ({ by, interval, timeout, failures, successes }: Probe): object => ({
    ...handler(by, port),
    periodSeconds: interval,
    ...(timeout !== undefined && { timeoutSeconds: timeout }),
    failureThreshold: failures,
    ...(successes !== undefined && { successThreshold: successes }),
  });
  return {
    startupProbe: fields({ ...liveness, interval: STARTUP_INTERVAL, failures: Math.ceil(startLimit / STARTUP_INTERVAL) }),
    readinessProbe: fields(readiness),
    livenessProbe: fields(liveness),
  };
}

function handler(by: Probe['by'], port: number): object {
  if (by === 'port') return { tcpSocket: { port: 'main' } };
  return 'path' in by ? { httpGet: { path: by.path, port } } : { exec: { command: by.command } };
}

/** The update of a Deployment. A batch starts before the old pods stop, unless they have an exclusive volume. */
export function updateFields({ batch, pause, startLimit }: Lifecycle, isExclusive: boolean): object {
  const longer = startLimit - USUAL_LIFECYCLE.startLimit + pause;
  return {
    strategy: isExclusive ? { type: 'Recreate' } : { type: 'RollingUpdate', rollingUpdate: { maxSurge: batch, maxUnavailable: 0 } },
    ...(pause > 0 && { minReadySeconds: pause }),
    ...(longer > 0 && { progressDeadlineSeconds: PROGRESS_DEADLINE + longer }),
  };
}
