import { expect, test } from 'vitest';
import { viewsOf } from '../../../src/catalogue/contracts/view.js';
import { alertmanagerConfig } from '../../../src/features/export/targets/monitoring/alerting.js';
import { metricList } from '../../../src/features/report/metrics.js';
import { design, figure, findings, simulated, solved } from './design.js';
import { withoutInternalFields } from '../../../src/model/index.js';

test('a Prometheus without enough memory still lacks its disk', async () => {
  const text = `app_server api { replicas: 100  series: 10k  instrument: [metrics] }
    prometheus p { memory: 1GiB  scrape_interval: 15s  retention: 30d  storage: 100GB }  expect storage_used(p) < 100GB`;
  expect((await findings(text)).map(({ code }) => code)).toEqual(expect.arrayContaining(['prometheus/memory', 'prometheus/storage']));
  expect((await solved(text)).expectations[0]?.passed).toBe(false);
});

const WATCHED = 'users u { rate: 2/s }  app_server api { instrument: [metrics] }  flow f { u -> api }  prometheus p';

test('the exported routes follow `silences`, then `notify`, then the severity', async () => {
  const written = await design(`${WATCHED}  alertmanager m { receiver: "team"  routes: { page: "oncall" }  silences: [muted] }
    alert muted { when: errors(f) > 1%  notify: "dba" }  alert own { when: errors(f) > 2%  notify: "team" }  alert usual { when: errors(f) > 3% }`);
  expect(alertmanagerConfig(written, viewsOf(written, 'alertmanager')[0], () => undefined)).toMatchObject({
    route: {
      routes: [
        { receiver: 'silenced-by-design', matchers: ['alertname="Muted"'] },
        { receiver: 'team', matchers: ['alertname="Own"'] },
        { receiver: 'oncall', matchers: ['severity="page"'] },
      ],
    },
    receivers: [{ name: 'team' }, { name: 'silenced-by-design' }, { name: 'oncall' }],
  });
});

test('the pages of a manager are not known while a run cannot read one of its alerts', async () => {
  const text = `${WATCHED}  alertmanager m { receiver: "team" }  alert read { when: errors(f) > 1% }  alert unread { when: p50(f) > 1us }
    scenario s { duration: 5m  at 1m: slow api by 2x }`;
  expect(figure(await simulated(text, { scenario: 's', replications: 1 }), 'components.m.pages').value).toBeNull();
});

const standby = (strategy: string, more = ''): string => `region west "us-west-2"  users u { rate: 30/s }
  region east "us-east-1" { app_server api { replicas: 2  time: 5ms }  key_value_store table { engine: dynamodb  holds: boards }  object_storage bucket }
  dataset boards { objects: 10  record_size: 100KiB  popularity: zipf(2) }  dns site { ttl: 30s  health_check: { interval: 10s, failures: 3 } }
  flow save { u -> site -> api  api -> bucket: write  api -> table: write { record: boards } }
  disaster_recovery plan { primary: east  secondary: west  strategy: ${strategy}  decide: 30m }  ${more}`;

test.each([
  ['warm_standby', true],
  ['pilot_light', false],
])('`decide` is reported as unused with %s: %s', async (strategy, isReported) => {
  const found = await findings(standby(strategy));
  expect(found.some(({ code, component }) => code === 'component/no-effect' && component === 'plan')).toBe(isReported);
});

test('a copy that falls behind in a run has at least the planned recovery point', async () => {
  const text = standby('warm_standby', 'scenario s { duration: 1m  at 30s: fail east  expect rpo(plan) < 1m  expect rpo(plan) < 1h }');
  expect((await simulated(text, { scenario: 's', replications: 2 })).expectations.map(({ passed }) => passed)).toEqual([false, null]);
});

test('the results name the engine of a store without one', async () => {
  const { notes } = await solved('key_value_store bare {}  key_value_store named { engine: etcd }');
  expect(notes.filter((note) => note.includes('it is etcd'))).toEqual([expect.stringMatching(/^bare /)]);
});

test('the fix that turns a cache into a store names it once', async () => {
  const found = await findings('users u  app_server api  cache sessions  flow f { u -> api -> sessions: read }');
  expect(found.flatMap(({ fixes }) => fixes.map(({ title }) => title))).toContain(
    'Declare sessions as a `key_value_store` that has all values',
  );
});

test('a retired metric is judged, and not listed', async () => {
  const results = await solved('users u { rate: 1/s }  graph_database g  flow f { u -> g: query }  expect p99_one_hop(g) < 10s');
  expect(results.expectations[0]?.passed).toBe(true);
  expect(metricList(results, 'g').flatMap(({ name }) => (/hop|vertices/.test(name) ? name : []))).toEqual(['vertices_visited']);
  expect(Object.keys(withoutInternalFields(results).components.g!.metrics).join()).not.toContain('hop');
  expect(withoutInternalFields(results).expectations[0]?.value).toBeGreaterThan(0);
});
