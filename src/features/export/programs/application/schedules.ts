// The runs of a schedule in Compose and Kubernetes.
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { scheduleOf, type ScheduleRunLoad } from '../../../../catalogue/contracts/schedule.js';
import type { Part } from '../../../../catalogue/plan/types.js';

/** The image that sends the requests of a schedule. */
export const CURL = 'curlimages/curl:8.11.1';
/** Maximum number of parallel transfers in curl (curl.se/docs/manpage.html#--parallel-max). */
const MAX_PARALLEL = 300;

/** The arguments of curl for one run. */
export function requestArguments(
  { count, concurrency }: ScheduleRunLoad,
  servers: readonly { readonly name: string; readonly port: number }[],
): string[] {
  const parallel =
    count > 1 ? ['--parallel', '--parallel-immediate', '--parallel-max', String(Math.min(MAX_PARALLEL, count, concurrency ?? count))] : [];
  const urls = servers.map(({ name, port }) => `http://${name}:${port}/${count > 1 ? `?start=[1-${count}]` : ''}`);
  return ['--fail', '--silent', '--show-error', ...parallel, '--request', 'POST', ...urls];
}

/** The arguments that tell a server which schedule calls it. */
export function scheduleHeader({ id }: Part): string[] {
  return ['--header', `X-Schedule: ${encodeURIComponent(id)}`];
}

/** True when no run may start beside another one. All runs share the `concurrency`, and one run can fill it. */
export function skipsOverlap(view: ComponentView<'schedule'>): boolean {
  const { every, count, concurrency } = scheduleOf(view);
  return view.overlap === 'skip' || (every !== null && concurrency !== null && concurrency <= count);
}

export const JOB_NOTE = 'Each run starts a new container, which must do its work without a request and then exit.';
