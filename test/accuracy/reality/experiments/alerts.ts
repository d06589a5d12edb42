import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { designFile } from '../calibration/command.js';
import { now } from '../harness/clock.js';
import type { Experiment, Metrics } from '../harness/experiment.js';
import type { Lab } from '../harness/lab.js';
import { load } from '../harness/load.js';
import { HOST } from '../harness/ports.js';
import { overRepetitions } from '../harness/statistics.js';
import { ALERTMANAGER, PROMETHEUS, startAlertmanager, startPrometheus, type Exported } from '../programs/prometheus.js';

/** The second of the fault in each installation: after a whole window, and spread over a scrape interval. */
const STARTS = [324, 327, 330, 333, 336];

/** Seconds from the start of a fault to the end of its run. */
const OBSERVED = 300;

interface Fault {
  /** The share of the requests that fail. */
  readonly share: number;
  readonly seconds: number;
}

/** For each installation, the seconds from its fault to each page. */
type Run = number[][];

async function exportOf(name: string): Promise<Exported> {
  // These modules load the language and the catalogue, which the other experiments do not need.
  const { design } = await import('../../../catalogue/kinds/design.js');
  const { monitoringFiles } = await import('../../../../src/features/export/targets/monitoring/index.js');
  const { files } = monitoringFiles(await design(readFileSync(designFile(name), 'utf8')));
  return Object.fromEntries(files.map(({ path, text }) => [path, text]));
}

/** Starts a Prometheus, an Alertmanager, and a server that has the counters and receives the pages. Returns the function that makes the run. */
async function startInstallation(lab: Lab, exported: Exported, fault: Fault, start: number): Promise<() => Promise<number[]>> {
  const counts = { success: 0, error: 0 };
  const pages: number[] = [];
  const port = await lab.freePort();
  const server = createServer(async (request, response) => {
    if (request.method === 'POST') {
      const { groupLabels } = (await json(request)) as { groupLabels: { alertname: string } };
      if (groupLabels.alertname === 'Failing') pages.push(now());
    } else {
      for (const [outcome, count] of Object.entries(counts))
        response.write(`http_server_requests_total{flow="get",outcome="${outcome}"} ${count}\n`);
    }
    response.end();
  });
  await once(server.listen(port, HOST), 'listening');
  lab.onClose(() => server.close());
  await startPrometheus(lab, exported, { name: 'api', port }, await startAlertmanager(lab, exported, port));
  return async () => {
    let began = -Infinity;
    const send = async (): Promise<boolean> => {
      const fails = now() < began + fault.seconds && Math.random() < fault.share;
      counts[fails ? 'error' : 'success']++;
      return !fails;
    };
    await load(lab, { seconds: start + OBSERVED, flows: { get: { rate: 50, send } }, faults: { [start]: () => (began = now()) } });
    return pages.map((time) => time - began);
  };
}

const DETECTION: Metrics<Run> = { 'components.failing.detection_time': ([run]) => overRepetitions(run.map(([first]) => first)) };
const PAGES: Metrics<Run> = { 'components.failing.pages': ([run]) => overRepetitions(run.map(({ length }) => length)) };

/** A run lasts for two windows, so its repetitions are installations that run at once. */
const alerting = (name: string, fault: Fault, metrics: Metrics<Run>): Experiment<Run> => ({
  name,
  software: [PROMETHEUS, ALERTMANAGER],
  repetitions: 1,
  async setUp(lab) {
    const exported = await exportOf(name);
    const installations = await Promise.all(STARTS.map((start) => startInstallation(lab, exported, fault, start)));
    return async () => {
      const pages = await Promise.all(installations.map((run) => run()));
      lab.write('pages.json', JSON.stringify(pages));
      return pages;
    };
  },
  metrics,
  simulation: { replications: 10 },
});

/** The time from a fault to the page of the exported alert rule. */
export const ALERTS: readonly Experiment<Run>[] = [
  alerting('prometheus-large-fault', { share: 0.7, seconds: OBSERVED }, DETECTION),
  alerting('prometheus-small-fault', { share: 0.1, seconds: OBSERVED }, DETECTION),
  alerting('prometheus-short-fault', { share: 1, seconds: 20 }, { ...DETECTION, ...PAGES }),
];
