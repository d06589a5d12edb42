// Compares the pages of a scenario with those of a real Prometheus and Alertmanager that run the exported rules and routes.
//   npx --no-install tsx test/bench/paging.ts
// It prints the predictions first, and then runs all cases at once for ten minutes. It needs the set-up of `npm run measure:programs`.
// All programs listen on loopback. The target and the receiver are mocks of this script.
import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import { json } from 'node:stream/consumers';
import { monitoringFiles } from '../../src/features/export/targets/monitoring/index.js';
import { stopAll } from '../accuracy/reality/harness/child.js';
import { now, sleep, sleepUntil } from '../accuracy/reality/harness/clock.js';
import { install } from '../accuracy/reality/harness/install.js';
import { Lab } from '../accuracy/reality/harness/lab.js';
import { HOST, portsOf } from '../accuracy/reality/harness/ports.js';
import { ALERTMANAGER, PROMETHEUS, startAlertmanager, startPrometheus } from '../accuracy/reality/programs/prometheus.js';
import { design, simulated, value } from '../catalogue/kinds/design.js';
import { isSmallest, sized } from './size.mjs';

/** Requests per second. */
const RATE = 50;
/** Seconds between two scrapes, and between two evaluations. */
const INTERVAL = 15;
/** The second of the fault in each installation: after a whole window, and spread over a scrape interval. */
const STARTS = [320, 325, 330];
/** Seconds from the start of a fault to the end of its run. */
const OBSERVED = 240;
/** Seconds by which the random errors and the steps of a simulation may move a time. */
const NOISE = 5;

const DESIGN = `users clients { rate: ${RATE}/s }
  app_server api { time: 1ms  instrument: [metrics] }
  flow get { clients -> api }
  prometheus monitor { scrape_interval: ${INTERVAL}s  evaluation_interval: ${INTERVAL}s }
  alertmanager pager { receiver: "oncall" }
  alert failing { when: errors(get) > 5%  for: 30s }`;

interface Case {
  readonly name: string;
  /** Percent of the requests that fail. Null when the process is dead. */
  readonly errors: number | null;
  readonly seconds: number;
}

const CASES: readonly Case[] = [
  { name: 'dead-target', errors: null, seconds: OBSERVED },
  { name: 'errors', errors: 50, seconds: OBSERVED },
  { name: 'short-restart', errors: null, seconds: 30 },
  { name: 'short-errors', errors: 100, seconds: 10 },
].slice(0, sized(Infinity, 1));

/** A notification, and the seconds from the fault to it. */
interface Page {
  readonly alert: string;
  readonly after: number;
}

interface Paging {
  readonly count: number;
  readonly first: Page | undefined;
}

const { files } = monitoringFiles(await design(DESIGN));
const exported = Object.fromEntries(files.map(({ path, text }) => [path, text]));

async function predict({ errors, seconds }: Case): Promise<Paging> {
  const fault = `at ${STARTS[0]}s: fail ${errors === null ? '' : `${errors}% of`} api for ${seconds}s`;
  const text = `${DESIGN}  scenario fault { duration: ${STARTS[0] + OBSERVED}s  ${fault} }`;
  const results = await simulated(text, { scenario: 'fault', replications: sized(5, 1) });
  return { count: value(results, 'components.pager.pages'), first: results.faults[0].detected ?? undefined };
}

async function startMock(lab: Lab, answer: RequestListener): Promise<{ server: Server; port: number }> {
  const port = await lab.freePort();
  const server = createServer(answer);
  await once(server.listen(port, HOST), 'listening');
  return { server, port };
}

async function measure(lab: Lab, { errors, seconds }: Case, start: number): Promise<Paging> {
  const pages: Page[] = [];
  let booted = now();
  let began = Infinity;
  const receiver = await startMock(lab, async (request, response) => {
    const { groupLabels } = (await json(request)) as { groupLabels: { alertname: string } };
    pages.push({ alert: groupLabels.alertname, after: now() - began });
    response.end();
  });
  const target = await startMock(lab, (_, response) => {
    const error = (RATE * Math.max(0, Math.min(seconds, now() - began)) * (errors ?? 0)) / 100;
    for (const [outcome, count] of Object.entries({ error, success: RATE * (now() - booted) - error }))
      response.write(`http_server_requests_total{flow="get",outcome="${outcome}"} ${Math.round(count)}\n`);
    response.end();
  });
  await startPrometheus(lab, exported, { name: 'api', port: target.port }, await startAlertmanager(lab, exported, receiver.port));
  began = now() + start;
  await sleepUntil(began);
  if (errors === null) {
    target.server.close().closeAllConnections();
    await sleep(seconds);
    // The counters of a new process start at zero.
    booted = now();
    target.server.listen(target.port, HOST);
  }
  await sleepUntil(began + OBSERVED);
  return { count: pages.length, first: pages[0] };
}

/** A scenario assumes the latest scrape and evaluation, so a real page can be two intervals earlier. */
function agrees(predicted: Paging, { count, first }: Paging): boolean {
  const lead = (predicted.first?.after ?? 0) - (first?.after ?? 0);
  const isSameAlert = first?.alert.toLowerCase() === predicted.first?.alert.toLowerCase();
  return count === predicted.count && isSameAlert && lead >= -NOISE && lead <= 2 * INTERVAL + NOISE;
}

const describe = ({ count, first }: Paging): string => (first ? `${count} × ${first.alert} after ${first.after.toFixed(0)} s` : 'no page');

const predictions: Paging[] = [];
for (const each of CASES) {
  const predicted = await predict(each);
  predictions.push(predicted);
  console.log(`Predicted for ${each.name}: ${describe(predicted)}`);
}
if (isSmallest) process.exit(0);

for (const software of [PROMETHEUS, ALERTMANAGER]) console.log(`${software.name} ${install(software)}`);
const agreements = await Promise.all(
  CASES.map(async (each, index) => {
    const lab = new Lab(`paging-${each.name}`, portsOf(index), false);
    const runs = await Promise.all(STARTS.map((start) => measure(lab, each, start)));
    const isAgreed = runs.every((run) => agrees(predictions[index], run));
    console.log(`Measured for ${each.name}: ${runs.map(describe).join('; ')}. ${isAgreed ? 'Agrees' : 'DIFFERS'}`);
    return isAgreed;
  }),
).finally(stopAll);
process.exit(agreements.includes(false) ? 1 : 0);
