import { existsSync, mkdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { LocalProcess, LocalSystem } from '../../features/export/targets/compose/local/processes.js';
import { exported, Failure, save, state, textOf } from './folder.js';
import { answers, isFree } from './probes.js';
import { locate, ownProgram, PROGRAMS, type Instance, type Program } from './programs.js';
import { allStarted, isAlive, launch, logOf, processesOf, record, stopAll, withDescendants, type Started } from './running.js';
import { settingsWith, shifted, variablesOf, type Variables } from './settings.js';

interface Job {
  readonly name: string;
  readonly program: Program;
  readonly instance: Instance;
}

interface Surroundings {
  readonly settings: Variables;
  /** The port in use for each exported one. */
  readonly ports: ReadonlyMap<number, number>;
  readonly problems: Set<string>;
}

const READY_SECONDS = 180;

/** Starts the processes that do not run, and returns the addresses of the entries. After a failure, it stops those that it has started. */
export async function start(system: LocalSystem): Promise<string[]> {
  const settings = settingsWith(system.passwords);
  const ports = portsOf(system, settings.PORT_OFFSET ?? '0');
  const running = new Set(
    allStarted()
      .filter(isAlive)
      .map(({ name }) => name),
  );
  const version = JSON.stringify([system, [...ports], textOf(exported('stand-in', 'services.json'))]);
  if (running.size > 0 && textOf(state('version')) !== version)
    throw new Failure('The running processes are from another export or another PORT_OFFSET. Stop them first.');
  const problems = new Set<string>();
  const stages = system.stages.map((stage) =>
    stage.flatMap((each) => (running.has(each.name) ? [] : jobOf(each, { settings, ports, problems }))),
  );
  // The children of a killed process can still have its port.
  await stopAll(allStarted().filter((each) => !running.has(each.name) && processesOf(each).length > 0));
  for (const { name, instance } of stages.flat())
    for (const port of [instance.port, ...instance.otherPorts])
      if (!(await isFree(port)))
        problems.add(`Port ${port} of ${name} is in use. Free it, or move all ports with PORT_OFFSET=1000 in .env.`);
  if (problems.size > 0) throw new Failure([...problems, 'Nothing was started.'].join('\n'));
  save(state('version'), version);
  for (const folder of system.folders) mkdirSync(exported(folder), { recursive: true });
  await startStages(stages);
  return system.entries.map(({ component, port }) => `${component}: ${shifted(`http://127.0.0.1:${port}`, ports)}`);
}

function portsOf({ stages }: LocalSystem, offset: string): Map<number, number> {
  const ports = stages.flat().flatMap((each) => each.ports);
  const most = 65_535 - Math.max(0, ...ports);
  if (!/^\d+$/.test(offset) || Number(offset) > most) throw new Failure(`PORT_OFFSET needs a number from 0 to ${most}, not "${offset}".`);
  return new Map(ports.map((port) => [port, port + Number(offset)]));
}

function jobOf(planned: LocalProcess, { settings, ports, problems }: Surroundings): Job | [] {
  const { name, command = '', args = [] } = planned;
  const own = settings[command];
  if (planned.runs === 'job' && (own || !planned.program)) {
    process.stderr.write(`${name} is a scheduled job, and is not started.\n`);
    return [];
  }
  const program = own ? ownProgram(own, planned.runs === 'consumer') : planned.program && PROGRAMS[planned.program];
  if (!program) {
    problems.add(`${command} is not set: an image cannot run here, so write the command of the program into .env.`);
    return [];
  }
  const file = locate(program) ?? '';
  if (file === '') problems.add(`${program.executables.join(' or ')} is not in the PATH. Install ${program.product}.`);
  const isStandIn = program === PROGRAMS['stand-in'];
  if (isStandIn && lacksLibraries()) problems.add(`The stand-ins lack libraries. Run npm install in ${exported('stand-in')}.`);
  // Other variables of the shell could point a stand-in or a store at a real system.
  const inherited = own ? process.env : { PATH: process.env.PATH };
  const traces = isStandIn && settings.TRACES === 'true' && { STAND_IN_TRACES: state('traces', `${name}.jsonl`) };
  const env = {
    ...inherited,
    ...traces,
    ...variablesOf(own ? { variables: planned.variables ?? {} } : planned, settings, ports, problems),
  };
  const [port = 0, ...otherPorts] = planned.ports.map((each) => ports.get(each) ?? each);
  return {
    name,
    program,
    instance: { file, data: state('data', name), port, otherPorts, args, env, shift: (text) => shifted(text, ports) },
  };
}

function lacksLibraries(): boolean {
  const { dependencies = {} } = JSON.parse(textOf(exported('stand-in', 'package.json')) || '{}') as { dependencies?: object };
  return Object.keys(dependencies).some((name) => !existsSync(exported('stand-in', 'node_modules', name)));
}

async function startStages(stages: readonly (readonly Job[])[]): Promise<void> {
  const interruption = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, () => {
      interruption.abort(new Failure('The start was interrupted.'));
    });
  let started: Started[] = [];
  try {
    for (const [stage, jobs] of stages.entries()) {
      for (const { name, program, instance } of jobs) {
        mkdirSync(instance.data, { recursive: true });
        const { env, ...prepared } = program.prepare(instance);
        started.push(
          await launch({ name, stage, port: instance.port }, { ...prepared, file: instance.file, env: { ...instance.env, ...env } }),
        );
      }
      await untilReady(jobs, started, interruption.signal);
      started = withDescendants(started);
      started.forEach(record);
    }
  } catch (error) {
    await stopAll(started);
    throw error;
  }
}

async function untilReady(jobs: readonly Job[], started: readonly Started[], interruption: AbortSignal): Promise<void> {
  const deadline = Date.now() + 1000 * READY_SECONDS;
  const waiting = new Set(jobs);
  while (waiting.size > 0) {
    await sleep(200);
    interruption.throwIfAborted();
    const ended = started.find((each) => !isAlive(each));
    if (ended) throw withLog(ended.name, 'has ended');
    for (const job of waiting) {
      if (await (job.program.isReady?.(job.instance) ?? answers(job.instance.port))) waiting.delete(job);
      else if (Date.now() > deadline) throw withLog(job.name, `is not ready on port ${job.instance.port} after ${READY_SECONDS} s`);
    }
  }
}

function withLog(name: string, event: string): Failure {
  const lines = textOf(logOf(name)).trimEnd().split('\n').slice(-15);
  return new Failure([`${name} ${event}. The end of ${logOf(name)}:`, ...lines].join('\n  '));
}
