import { viewOf } from '../../../../catalogue/contracts/view.js';
import type { Part } from '../../../../catalogue/plan/types.js';
import { scheduleOf } from '../../../../catalogue/contracts/schedule.js';
import { explaining, omitting } from '../../../../catalogue/plan-parts/note.js';
import { runNote, runVariables } from '../../../../catalogue/plan-parts/runs.js';
import { CURL, JOB_NOTE, requestArguments, scheduleHeader } from '../../programs/application/schedules.js';
import { standInVariables } from '../../programs/stand-in/workloads.js';
import type { Clusters } from './clusters.js';
import { metadata, selector, type Named } from './objects.js';
import { cronJob, startName, timingOf } from './schedule.js';
import { OWN_USER, type Start, type Workload } from './workload.js';

/** A schedule starts each of its jobs, and calls the servers in the cluster of the first one. */
export function addSchedules(clusters: Clusters): void {
  for (const schedule of clusters.plan.schedules.values()) {
    const { id } = schedule;
    const called = clusters.behind(id).filter((to) => clusters.calleeAt(to));
    const programs = called.flatMap((to) => clusters.workloads.get(to) ?? []).filter(({ own }) => own);
    const jobs = programs.filter(({ runs }) => runs === 'job');
    const others = programs.filter(({ runs }) => runs !== 'job');
    const servers = others.filter((each) => clusters.regionOf(each.id) === clusters.regionOf(others[0]?.id ?? ''));
    if (programs.length === 0) {
      clusters.noteGap(id, called[0] ?? '', 'It is not exported, because it starts no program that runs in a cluster.');
      continue;
    }
    for (const to of called)
      if (![...jobs, ...servers].some((each) => each.id === to))
        clusters.noteGap(id, to, `It does not start \`${to}\`: a CronJob can call only programs in its own cluster.`);
    for (const job of jobs) addStart(clusters, schedule, job);
    if (servers.length > 0) addRequests(clusters, schedule, servers);
  }
}

function standInOf(clusters: Clusters, { id }: Workload): Part | undefined {
  const part = clusters.plan.parts.get(id);
  return part && clusters.isStandIn(part) ? part : undefined;
}

function addStart(clusters: Clusters, schedule: Part, job: Workload): void {
  const { note } = clusters.contextOf(schedule.component);
  const standIn = standInOf(clusters, job);
  const run = scheduleOf(viewOf<'schedule'>(schedule.component));
  if (run.count > 1) note(runNote(run, job.id));
  const start: Start = {
    name: startName(job.name, schedule),
    timing: timingOf(schedule, note),
    variables: { ...(standIn && standInVariables(standIn.component, schedule.id)), ...runVariables(run) },
  };
  if (start.timing.isSuspended) note(startText(start.name), 'step');
  clusters.workloads.set(job.id, { ...job, starts: [...(job.starts ?? []), start] });
  clusters.note(job.id, JOB_NOTE);
}

function addRequests(clusters: Clusters, schedule: Part, servers: readonly Workload[]): void {
  const { named, note } = clusters.contextOf(schedule.component);
  const timing = timingOf(schedule, note);
  const run = scheduleOf(viewOf<'schedule'>(schedule.component));
  if (run.spread > 0) note(omitting(explaining(['jitter'], '`jitter` is not exported: all requests of a run are sent at once.')));
  note(
    `A CronJob sends \`POST /\` to ${servers.map(({ name }) => `\`${name}\``).join(' and ')}, which must respond when the work is done.`,
  );
  if (timing.isSuspended) note(startText(named.name), 'step');
  const args = [...scheduleHeader(schedule), ...requestArguments(run, servers)];
  clusters.callers.push({ named, starts: servers, object: cronJob(metadata(named), timing, curlPod(named, args)) });
}

function startText(name: string): string {
  return `It is a single run, so its CronJob is suspended. Start it in its namespace with \`kubectl create job ${name} --from=cronjob/${name}\`.`;
}

function curlPod(named: Named, args: readonly string[]): object {
  return {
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
          args,
          resources: { requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '64Mi' } },
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
        },
      ],
    },
  };
}
