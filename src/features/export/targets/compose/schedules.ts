// Compose has no scheduler. A container sends the requests to servers. A script starts the jobs, so that no container needs the socket of Docker.
import { scheduleOf } from '../../../../catalogue/contracts/schedule.js';
import { recordSingleRun, runNote, runVariables } from '../../../../catalogue/plan-parts/runs.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import type { Part, Workload } from '../../../../catalogue/plan/types.js';
import { unexpanded } from '../../programs/application/containers.js';
import { CURL, JOB_NOTE, requestArguments, scheduleHeader, skipsOverlap } from '../../programs/application/schedules.js';
import { after, amend, isRunning, portOf, type Project } from './project.js';
import { shellCommand } from '../../output/shell.js';

export function addSchedules(project: Project): void {
  const { plan, note } = project;
  // With this variable, the stand-in of a job stays and waits for requests.
  for (const { name, runs, program } of plan.workloads.values())
    if (runs === 'job' && program.image === null) amend(project, name, { environment: { STAND_IN_SCHEDULES: '0' } });
  for (const schedule of plan.schedules.values()) {
    const servers: Part[] = [];
    const jobs: Workload[] = [];
    for (const id of schedule.targets) {
      const workload = plan.workloads.get(id);
      const target = workload ?? plan.entries.get(id);
      if (!target || !isRunning(project, id))
        note(schedule.id, `It does not call \`${id}\`: a schedule reaches only programs here.`, 'broken');
      // Without an image, the service runs a server in place of the job.
      else if (workload?.runs === 'job' && workload.program.image !== null) jobs.push(workload);
      else servers.push(target);
    }
    if (servers.length + jobs.length === 0) continue;
    const every = intervalOf(project, schedule);
    if (servers.length > 0) addRequests(project, schedule, every, servers);
    if (jobs.length > 0) addJobs(project, schedule, every, jobs);
  }
}

function addRequests(project: Project, schedule: Part, every: number | null, servers: readonly Part[]): void {
  const addresses = servers.map(({ id, name }) => ({ name, port: portOf(project, id) }));
  const run = shellCommand([
    'curl',
    ...scheduleHeader(schedule),
    ...requestArguments(scheduleOf(viewOf<'schedule'>(schedule.component)), addresses),
  ]);
  project.services[schedule.name] = {
    image: CURL,
    entrypoint: ['sh', '-c', unexpanded(loopOf(schedule, every, run))],
    ...after(...servers.map(({ name }) => name)),
    ...(every === null && { profiles: ['scheduled'] }),
  };
  if (every === null) project.note(schedule.id, `It is a single run. Start it with \`docker compose run --rm ${schedule.name}\`.`, 'step');
  project.note(
    schedule.id,
    `It sends \`POST /\` to ${servers.map(({ name }) => `\`${name}\``).join(' and ')}, which must respond when the work is done.`,
  );
}

function startOf({ note }: Project, { id, component }: Part, job: Workload): string {
  const run = scheduleOf(viewOf<'schedule'>(component));
  const start = (...options: string[]): string => shellCommand(['docker', 'compose', 'run', '--rm', '-T', ...options, job.name]);
  if (run.count === 1) return start();
  note(id, runNote(run, job.id));
  return start(...Object.entries(runVariables(run)).flatMap(([name, value]) => ['-e', `${name}=${value}`]));
}

function addJobs(project: Project, schedule: Part, every: number | null, jobs: readonly Workload[]): void {
  const path = `schedules/${schedule.name}.sh`;
  const starts = jobs.map((job) => startOf(project, schedule, job));
  project.files.push({ path, text: `${loopOf(schedule, every, `(${starts.join(' & ')} & wait)`)}\n` });
  const purpose = every === null ? 'for its single run' : 'and leave it running';
  project.note(schedule.id, `Run \`sh ${path}\` in this folder after the start, ${purpose}.`, 'step');
  for (const { id, name } of jobs) {
    amend(project, name, { profiles: ['scheduled'] });
    project.note(id, JOB_NOTE);
  }
}

/** True for a job with one container for all requests of a run. */
export function doesWholeRuns({ plan }: Project, id: string): boolean {
  const job = plan.workloads.get(id);
  if (job?.runs !== 'job' || job.program.image === null) return false;
  const hasSeveral = ({ targets, component }: Part): boolean => targets.includes(id) && scheduleOf(viewOf<'schedule'>(component)).count > 1;
  return [...plan.schedules.values()].some(hasSeveral);
}

/** Whole seconds; null for a single run. */
function intervalOf({ note }: Project, schedule: Part): number | null {
  const { id, component } = schedule;
  const run = scheduleOf(viewOf<'schedule'>(component));
  recordSingleRun(run, note.bind(null, id));
  const wanted = run.every;
  if (wanted === null) return null;
  const every = Math.max(1, Math.round(wanted));
  if (every !== wanted) note(id, `It runs every ${every} s here.`);
  return every;
}

/** Runs a command at the times of a schedule, in UTC. */
function loopOf({ component }: Part, every: number | null, command: string): string {
  if (every === null) return command;
  const view = viewOf<'schedule'>(component);
  const wait = `sleep $((${every} - ($(date +%s) - ${Math.round(view.at ?? 0)}) % ${every}))`;
  return [`while ${wait}; do`, `  ${command}${skipsOverlap(view) ? '' : ' &'}`, 'done'].join('\n');
}
