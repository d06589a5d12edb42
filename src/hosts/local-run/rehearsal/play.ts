// Starts the processes of a plan, and plays its load and its actions. The caller stops the processes.
import { randomBytes } from 'node:crypto';
import { chmodSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Disturbance, RehearsalEvent } from '../../../features/rehearsal/events.js';
import type { RehearsalPlan } from '../../../features/rehearsal/plan.js';
import type { RunnerJob } from '../../../platform/rehearsal/messages.js';
import { exported, Failure, save } from '../folder.js';
import { sendLoad } from '../load/index.js';
import { Requests } from '../load/requests.js';
import { shifted } from '../settings.js';
import { startTaps } from '../taps/index.js';
import { addEnvironmentSecrets, runChecks } from './checks.js';
import { IS_WINDOWS } from './computer.js';
import { lastLines, secrets, trimLog } from './logs.js';
import { freePorts } from './ports.js';
import { recipeOf, type Recipe } from './recipes.js';
import type { Stop } from './set-up.js';
import { Supervised } from './supervised.js';
import { Timetable } from './timetable.js';

const TRIM_MILLISECONDS = 250;
/** The time for a command to log the request that has failed a probe. */
const LOG_MILLISECONDS = 300;

/** An address without a process is moved too, so that no request reaches another program of this computer. */
function plannedPorts({ system, files, roles, taps }: RehearsalPlan): number[] {
  const named = [...JSON.stringify([system, files]).matchAll(/127\.0\.0\.1:(\d+)/g)].map(([, port]) => Number(port));
  return [
    ...system.stages.flat().flatMap(({ ports }) => ports),
    ...roles.flatMap(({ port }) => port ?? []),
    ...taps.flatMap(({ port, target }) => [port, target]),
    ...named,
  ];
}

function inFolder(name: string): string {
  if (!exported(name).startsWith(exported() + path.sep)) throw new Failure(`${name} is outside of the folder of the rehearsal.`);
  return exported(name);
}

function writeFiles({ system, files }: RehearsalPlan, ports: ReadonlyMap<number, number>): void {
  // Under root, PostgreSQL runs as another user, who must reach its data.
  if (process.getuid?.() === 0) chmodSync(exported(), 0o711);
  for (const folder of system.folders) mkdirSync(inFolder(folder), { recursive: true });
  for (const { path: name, text } of files) {
    mkdirSync(path.dirname(inFolder(name)), { recursive: true });
    save(inFolder(name), shifted(text, ports));
  }
}

export class Play {
  private readonly all: Supervised[] = [];
  /** The end of the warm-up, in milliseconds of `performance.now()`. Null until the warm-up begins. */
  private zero: number | null = null;
  private isReady = false;

  constructor(
    private readonly job: RunnerJob,
    private readonly emit: (event: RehearsalEvent) => void,
    private readonly signal: AbortSignal,
  ) {}

  async run(): Promise<void> {
    const {
      job: { plan },
      signal,
      emit,
      all,
    } = this;
    const ports = await freePorts(plannedPorts(plan));
    const portOf = (planned: number): number => {
      const port = ports.get(planned);
      if (port === undefined) throw new Error(`Port ${planned} is not in the plan.`);
      return port;
    };
    signal.throwIfAborted();
    const trimming = setInterval(() => {
      for (const { recipe } of all) trimLog(recipe.name);
    }, TRIM_MILLISECONDS);
    signal.addEventListener('abort', () => {
      clearInterval(trimming);
      if (IS_WINDOWS) for (const each of all) each.kill();
    });
    writeFiles(plan, ports);
    const taps = await startTaps(plan.taps, ports);
    addEnvironmentSecrets(plan, secrets);
    await this.startAll(ports);
    this.isReady = true;
    const requests = new Requests(plan.samples?.calls, secrets);
    const stop = await runChecks(plan, { requests, secrets, portOf, traffic: () => taps.traffic() });
    if (stop) {
      emit({ type: 'probe-failed', probe: { ...stop, log: await this.logOf(stop) } });
      taps.close();
      return;
    }
    signal.throwIfAborted();
    const zero = (this.zero = performance.now() + 1000 * plan.warmup);
    taps.begin(zero);
    emit({ type: 'started' });
    const actions = plan.actions.filter(({ at }) => at < plan.duration);
    const timetables = all.map((each) => new Timetable(each, actions, this, this.disturb));
    for (const each of timetables) void each.play();
    await sendLoad(plan, {
      zero,
      portOf,
      requests,
      signal,
      onSample: (sample) => {
        emit({ type: 'load', sample });
      },
    });
    for (const each of timetables) each.finish();
    if (plan.taps.length > 0) emit({ type: 'tapped', records: taps.records() });
    taps.close();
  }

  readonly now = (): number => (this.zero === null ? -this.job.plan.warmup : (performance.now() - this.zero) / 1000);

  readonly until = (at: number): Promise<void> => sleep(Math.max(0, 1000 * (at - this.now())), undefined, { signal: this.signal });

  private readonly disturb = (disturbance: Disturbance): void => {
    this.emit({ type: 'disturbed', at: this.now(), disturbance });
  };

  /** The log of the first replica that has written any. */
  private async logOf({ component }: Stop): Promise<string> {
    await sleep(LOG_MILLISECONDS);
    const logs = this.all.filter(({ recipe }) => recipe.component === component).map(({ recipe }) => lastLines(recipe.name));
    return logs.find((log) => log !== '') ?? '';
  }

  private async startAll(ports: ReadonlyMap<number, number>): Promise<void> {
    const { system, actions } = this.job.plan;
    const unknown = actions.flatMap(({ processes }) => processes).find((name) => !system.stages.flat().some((each) => each.name === name));
    if (unknown !== undefined) throw new Error(`The process ${unknown} is not in the plan.`);
    const passwords = Object.fromEntries(system.passwords.map((name) => [name, randomBytes(16).toString('hex')]));
    for (const password of Object.values(passwords)) secrets.add(password);
    for (const stage of system.stages) {
      this.signal.throwIfAborted();
      const members = stage.map((planned) => this.supervise(recipeOf(planned, this.job, ports, passwords)));
      this.all.push(...members);
      // The others must not lengthen the start of a server or a command, because its time predicts that of the next start.
      for (const type of ['server', 'stand-in', 'command'])
        await Promise.all(members.filter(({ recipe }) => recipe.type === type).map((each) => each.start()));
    }
    for (const each of this.all) {
      each.checkRunning();
      const { type, component } = each.recipe;
      if (type === 'command') for (const port of each.exposedPorts()) this.emit({ type: 'exposed', component, port });
    }
  }

  private supervise(recipe: Recipe): Supervised {
    const { name } = recipe;
    const isPlaying = (): boolean => this.zero !== null && !this.signal.aborted;
    return new Supervised(
      recipe,
      {
        onReport: (report) => {
          if (isPlaying()) this.emit({ type: 'report', at: this.now(), process: name, report });
        },
        onEnd: () => {
          if (this.isReady && !this.signal.aborted) this.disturb({ type: 'ended', process: name, log: lastLines(name) });
        },
      },
      this.signal,
    );
  }
}
