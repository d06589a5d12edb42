import { format } from 'prettier';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { design, example } from '../../design.js';
import { archString, HOSTILE } from '../../output/hostile.js';

const filesOf = async (text: string): Promise<Map<string, string>> =>
  new Map(exportArchitecture(await design(text), 'monitoring').files.map(({ path, text: written }) => [path, written]));

interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly labels: Record<string, string>;
  readonly annotations: Record<string, string>;
}
const rulesIn = (files: Map<string, string>, group = 'design'): Rule[] =>
  (parse(files.get('rules.yml') ?? '') as { groups: { name: string; rules: Rule[] }[] }).groups.flatMap(({ name, rules }) =>
    name === group ? rules : [],
  );

const BASE = 'users u { rate: 1/s } web_server web {} flow buy { u -> web }';

describe('Alert rules', () => {
  test('for an alert have its condition, duration and severity', async () => {
    const files = await filesOf(
      `${BASE} alert slow { when: p99(buy) > 800ms for: 2min severity: page runbook: "https://example.com/slow" }`,
    );
    expect(rulesIn(files)).toEqual([
      {
        alert: 'Slow',
        expr: 'histogram_quantile(0.99, sum by (le) (rate(http_server_request_duration_seconds_bucket{flow="buy"}[5m]))) > 0.8',
        for: '2m',
        labels: { severity: 'page', flow: 'buy' },
        annotations: { summary: 'p99(buy) > 800ms', runbook_url: 'https://example.com/slow' },
      },
    ]);
  });

  test.each([
    ['errors(buy) > 1%  window: 90s', /\[90s\].*\[90s\]/],
    ['throughput(buy) < 1/s  window: 1h', /^sum\(rate\(.*\[1h\]\)\) < 1$/],
    ['utilisation(web) > 80%', /^avg\(component_utilisation_ratio\{component="web"\}\) > 0.8$/],
    ['utilisation(web) > 80%  window: 10m', /^avg\(avg_over_time\(component_utilisation_ratio\{component="web"\}\[10m\]\)\) > 0.8$/],
  ])('have the window of the alert: %s', async (when, expr) => {
    expect(rulesIn(await filesOf(`${BASE} alert a { when: ${when} }`))[0]?.expr).toMatch(expr);
  });

  test.each([
    ['p90(buy) < 1s', /^histogram_quantile\(0.9, .* >= 1$/],
    ['throughput(buy) > 1/s', /outcome="success".* <= 1$/],
    ['errors(buy) > 1%', / <= 0.01$/],
    ['lag(q) < 100', /^max\(component_lag_messages\{component="q"\}\) >= 100$/],
    ['oldest_age(q) < 2m', /^max\(component_oldest_message_age_seconds\{component="q"\}\) >= 120$/],
  ])('fire when an expectation fails: %s', async (text, expr) => {
    expect(rulesIn(await filesOf(`${BASE} message_queue q  expect ${text}`))[0]?.expr).toMatch(expr);
  });

  test('for an expectation watch its burn rate: 14.4 over one hour, 6 over six hours', async () => {
    const rules = rulesIn(await filesOf(`${BASE} expect availability(buy) >= 99.9%`));
    expect(rules.map(({ alert, labels }) => [alert, labels.severity])).toEqual([
      ['BuyAvailabilityBurnsFast', 'page'],
      ['BuyAvailabilityBurnsSlowly', 'ticket'],
    ]);
    expect(rules[0]?.expr).toMatch(/\[1h\].* > 0\.0144 and .*\[5m\].* > 0\.0144$/);
    expect(rules[1]?.expr).toMatch(/\[6h\].* > 0\.006 and .*\[30m\].* > 0\.006$/);
  });

  test('report a failed scrape, a dead service and a missing series', async () => {
    const files = await filesOf(`${BASE} app_server api { instrument: [metrics] } expect p99(buy) < 1s expect mean(buy) < 1s`);
    expect(rulesIn(files, 'missing-data').map(({ expr }) => expr)).toEqual([
      'up{job="api"} == 0',
      'max by (job) (up{job="api"}) == 0 or absent(up{job="api"})',
      'absent(http_server_request_duration_seconds_count{flow="buy"})',
    ]);
  });

  test('without a time series get a note', async () => {
    const { files, notes } = exportArchitecture(await design(`${BASE} expect cost() < $5/mo`), 'monitoring');
    expect(files.map(({ path }) => path)).not.toContain('rules.yml');
    expect(notes.join()).toContain('`cost() < $5/mo`');
  });

  test('have one test in which they fire and one in which they do not', async () => {
    const files = new Map(exportArchitecture(await example('shop.arch'), 'monitoring').files.map(({ path, text }) => [path, text]));
    const { tests } = parse(files.get('rules.test.yml') ?? '') as {
      tests: { alert_rule_test: { alertname: string; exp_alerts: unknown[] }[] }[];
    };
    for (const { alert } of rulesIn(files)) {
      const expected = tests.flatMap((each) => each.alert_rule_test).filter(({ alertname }) => alertname === alert);
      expect(expected.map(({ exp_alerts }) => exp_alerts.length).sort()).toEqual([0, 1]);
    }
  });
});

test('Alertmanager routes have the receivers of the design', async () => {
  const files = await filesOf(`${BASE} alertmanager am { routes: { page: "oncall", ticket: "team" } receiver: "all" group_wait: 10s }`);
  expect(parse(files.get('alertmanager.yml') ?? '')).toMatchObject({
    route: { receiver: 'all', group_wait: '10s', routes: [{ receiver: 'oncall', matchers: ['severity="page"'] }, { receiver: 'team' }] },
    receivers: [{ name: 'all' }, { name: 'oncall' }, { name: 'team' }],
  });
});

test('The pipelines of the collector use exactly the declared components', async () => {
  for (const text of [BASE, `${BASE} tempo t {} loki l {} otel_collector c { batch: 100 linger: 1s }`, `${BASE} jaeger j {}`]) {
    const config = parse((await filesOf(text)).get('otel-collector.yml') ?? '') as Record<string, Record<string, unknown>> & {
      service: { pipelines: Record<string, Record<string, string[]>> };
    };
    for (const part of ['receivers', 'processors', 'exporters']) {
      const used = new Set(Object.values(config.service.pipelines).flatMap((pipeline) => pipeline[part] ?? []));
      expect([...used].sort(), part).toEqual(Object.keys(config[part] ?? {}).sort());
    }
  }
});

test.each(HOSTILE.filter((text) => text.length < 300))('The text %j of a design is read back unchanged', async (text) => {
  const string = archString(text);
  const runbook = JSON.parse(string) as string;
  const { files } = exportArchitecture(
    await design(`
      architecture a ${string}
      users __proto__ { rate: 1/s } web_server constructor {} flow toString ${string} { __proto__ -> constructor }
      alert valueOf { when: p99(toString) > 1s runbook: ${string} }
      alertmanager am { receiver: ${string} }`),
    'monitoring',
  );
  const by = new Map(files.map(({ path, text: written }) => [path, written]));
  expect(rulesIn(by)[0]?.annotations.runbook_url).toBe(runbook.replaceAll('{{', '{ {'));
  expect((parse(by.get('alertmanager.yml') ?? '') as { route: { receiver: string } }).route.receiver).toBe(runbook);
  expect((JSON.parse(by.get('grafana/dashboard.json') ?? '') as { title: string }).title).toBe(runbook.replaceAll('$', '＄'));
  for (const [path, written] of by) if (path.endsWith('.yml')) await expect(format(written, { parser: 'yaml' })).resolves.toBeTruthy();
});
