// The entry of every stand-in and imitation of a rehearsal. STAND_IN names the component, and STAND_IN_ROLE the job.
import { existsSync, writeFileSync } from 'node:fs';
import { monitorEventLoopDelay, performance } from 'node:perf_hooks';
import type { Order } from './order.js';
import { now } from '../time.js';
import type { Broker } from './broker/broker.js';
import { startBroker } from './broker/index.js';
import type { Front } from './front/front.js';
import { startFront } from './front/index.js';
import { dataOf, type Job } from './job.js';
import type { ProcessReport } from './report.js';
import { startSchedule, type Scheduler } from './schedule.js';
import { startService } from './service/index.js';
import type { RehearsedService } from './service/player.js';
import { startStore } from './store/index.js';
import type { Store } from './store/store.js';

/** Milliseconds between two samples of the event loop. */
const RESOLUTION = 20;

const variables = { ...process.env };
const { STAND_IN: id = '', STAND_IN_ROLE: role = 'service', PORT: port = '' } = variables;

function start(): Promise<Job> {
  const mark = `stand-in/${port}.started`;
  const isRestart = existsSync(mark);
  writeFileSync(mark, '');
  switch (role) {
    case 'service':
      return startService(dataOf('services', id) as RehearsedService, variables, isRestart);
    case 'store':
      return startStore(dataOf('stores', id) as Store, variables, isRestart);
    case 'schedule':
      return startSchedule(dataOf('schedules', id) as Scheduler, variables);
    case 'front':
      return startFront(dataOf('fronts', id) as Front, Number(port));
    case 'broker':
      return startBroker(dataOf('brokers', id) as Broker, Number(port));
    default:
      throw new Error(`STAND_IN_ROLE cannot be ${role}.`);
  }
}

function sendReports(job: Job): void {
  const delays = monitorEventLoopDelay({ resolution: RESOLUTION });
  const lateness = (nanoseconds: number): number => Math.max(0, nanoseconds / 1e9 - RESOLUTION / 1000) || 0;
  let last = now();
  let loop = performance.eventLoopUtilization();
  delays.enable();
  const send = (): void => {
    const loopDelay = { mean: lateness(delays.mean), max: lateness(delays.max) };
    const loopUtilisation = performance.eventLoopUtilization(loop).utilization;
    loop = performance.eventLoopUtilization();
    const report: ProcessReport = { component: id, seconds: now() - last, loopDelay, loopUtilisation, components: job.report() };
    last = now();
    delays.reset();
    process.send?.(report, () => undefined);
  };
  setInterval(send, 1000);
}

process.on('disconnect', () => process.exit(0));
if (process.send && !process.connected) process.exit(0);
const started = Promise.resolve().then(start);
process.on('message', (order: Order) => {
  void started.then((job) => {
    job.obey(order);
  });
});
started.then(sendReports, (error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
});
