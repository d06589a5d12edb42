import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { viewsOf } from '../../../../catalogue/contracts/view.js';
import { managerOf } from '../../../../catalogue/kinds/observability/alarms.js';
import { sourcesOf } from '../../../../catalogue/kinds/observability/samples.js';
import { exportersTo } from '../../../../catalogue/kinds/observability/telemetry.js';
import type { ExportFile } from '../../output/files.js';
import { remoteWritesOf } from '../../programs/telemetry/routes.js';
import { PORTS } from '../../programs/telemetry/site.js';
import { yaml } from '../../output/text.js';
import { ruleGroups } from './alerting.js';
import { collectorJob, discovery, jobsOf, scrapeConfig, type Job } from './jobs.js';
import type { TestedRule } from './rules.js';
import type { MonitoringSite } from './tools.js';

type Server = ComponentView<'prometheus'> | undefined;

/** The files of a server, with the jobs and rules in them. Without a view, it has the defaults. */
export function prometheusFiles(server: Server, site: MonitoringSite): { files: ExportFile[]; jobs: Job[]; rules: TestedRule[] } {
  const { architecture } = site;
  const { note } = site;
  const all = jobsOf(architecture, (component) => site.hostOf(component) ?? '', note);
  const named = server?.scrapes && [...server.scrapes, ...exportersTo(server.id, architecture).map(({ id }) => id)];
  const own = all.filter(({ name }) => named?.includes(name) ?? true);
  const groups = ruleGroups(
    architecture,
    server,
    own.map(({ name }) => name),
    note,
  );
  const rules = groups.flatMap(([, group]) => group);
  const jobs =
    site.assumesTools && !all.some(({ forwards }) => forwards) ? [collectorJob('otel-collector', 'otel-collector'), ...own] : own;
  const files = [{ path: 'prometheus.yml', text: yaml(configuration(server, site, jobs, rules.length > 0)) }];
  if (rules.length > 0)
    files.unshift(
      { path: 'rules.yml', text: yaml({ groups: groups.map(([name, group]) => ({ name, rules: group.map(({ rule }) => rule) })) }) },
      { path: 'rules.test.yml', text: yaml(tests(rules)) },
    );
  return { files, jobs, rules };
}

function configuration(server: Server, site: MonitoringSite, jobs: readonly Job[], hasRules: boolean): unknown {
  const { architecture } = site;
  const manager = managerOf(server, architecture);
  const assumed = site.assumesTools ? 'alertmanager' : null;
  const managerHost = manager ? site.hostOf(manager.component) : assumed;
  if (server && hasRules && managerHost === null)
    site.note(server.id, 'Its alerts notify nobody, because the design has no `alertmanager`.');
  const isInThanos = viewsOf(architecture, 'thanos').some((thanos) => sourcesOf(thanos, architecture).some(({ id }) => id === server?.id));
  const writes = server ? remoteWritesOf(server, site) : [];
  // Prometheus adds these labels to its alerts and to the series that it sends.
  const labels = {
    ...(architecture.environment !== undefined && { environment: architecture.environment }),
    ...((isInThanos || writes.length > 0) && { prometheus: server?.id }),
  };
  const seconds = (value = 60): string => `${Math.max(1, Math.round(value))}s`;
  return {
    global: {
      scrape_interval: seconds(server?.scrape_interval),
      evaluation_interval: seconds(server?.evaluation_interval),
      ...(Object.keys(labels).length > 0 && { external_labels: labels }),
    },
    ...(hasRules && { rule_files: ['rules.yml'] }),
    ...(managerHost !== null && { alerting: { alertmanagers: [discovery([managerHost], PORTS.alertmanager)] } }),
    ...(writes.length > 0 && { remote_write: writes }),
    scrape_configs: jobs.map(scrapeConfig),
  };
}

/** The tests for `promtool test rules`: each rule must fire with bad series and must not fire with good ones. */
function tests(rules: readonly TestedRule[]): unknown {
  return {
    rule_files: ['rules.yml'],
    evaluation_interval: '1m',
    tests: rules.flatMap(({ rule, bad, good, found, after, interval = 60 }) => {
      const time = `${Math.ceil(after / 60)}m`;
      const test = (series: TestedRule['bad'], fires: boolean): unknown => ({
        interval: interval === 60 ? '1m' : `${interval * 1000}ms`,
        input_series: series.map((each) => ({ ...each })),
        alert_rule_test: [
          {
            eval_time: time,
            alertname: rule.alert,
            exp_alerts: fires ? [{ exp_labels: { ...found, ...rule.labels }, exp_annotations: rule.annotations }] : [],
          },
        ],
      });
      return [test(bad, true), test(good, false)];
    }),
  };
}
