import { describe, expect, test } from 'vitest';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { ManagedPlan } from '../../../../../src/catalogue/aws-resources/managed-services.js';
import type { Plan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { design } from '../../design.js';

const planned = async (text: string): Promise<Plan> =>
  plan(
    await design(`
      region home "us-east-1" {}
      region away "eu-west-1" {}
      users u { rate: 1/s }
      load_balancer lb { in: home }
      app_server api { in: home instrument: [metrics, logs] }
      app_server quiet { in: home }
      flow f { u -> lb -> api -> quiet }
      ${text}`),
  );
const managed = (of: Plan, key: string): ManagedPlan | undefined => of.regions[0]?.managed.find(({ origin }) => origin.key === key);
const actions = (of: Plan, service: string): readonly string[] =>
  of.regions[0]?.services.find(({ origin }) => origin.key === service)?.uses.flatMap((use) => use.actions) ?? [];
const notesOf = (of: Plan, component: string): string =>
  of.notes
    .filter((note) => note.component === component)
    .map(({ message }) => message)
    .join(' ');

describe('A Prometheus workspace', () => {
  test('gets metrics from the components with `instrument: [metrics]`', async () => {
    const of = await planned('prometheus p { in: home }');
    expect(managed(of, 'p')).toMatchObject({ is: 'metrics', retentionDays: 15 });
    expect(actions(of, 'api')).toEqual(['aps:RemoteWrite']);
    expect(actions(of, 'quiet')).toEqual([]);
  });

  test('gets metrics only from the components in `scrapes`, and none from other regions', async () => {
    const of = await planned('prometheus p { in: home scrapes: [quiet] } prometheus q { in: away }');
    expect(actions(of, 'api')).toEqual([]);
    expect(actions(of, 'quiet')).toEqual(['aps:RemoteWrite']);
  });

  test('has the retention of its Thanos, and at most three years', async () => {
    expect(managed(await planned('prometheus p { in: home } thanos t { in: home sources: [p] retention: 365d }'), 'p')).toMatchObject({
      retentionDays: 365,
    });
    const long = await planned('prometheus p { in: home retention: 2000d }');
    expect(managed(long, 'p')).toMatchObject({ retentionDays: 1095 });
    expect(notesOf(long, 'p')).toContain('1 to 1095 whole days');
  });
});

describe('A Grafana workspace', () => {
  test('has the data sources in `sources`, or all', async () => {
    const two = 'prometheus p { in: home } prometheus q { in: home }';
    expect(managed(await planned(`grafana g { in: home sources: [q] } ${two}`), 'g')).toMatchObject({ is: 'boards', reads: ['q'] });
    expect(managed(await planned(`grafana g { in: home } ${two}`), 'g')).toMatchObject({ reads: ['p', 'q'] });
  });

  test('has a note on data sources in other regions', async () => {
    const of = await planned('grafana g { in: home sources: [q] } prometheus q { in: away }');
    expect(managed(of, 'g')).toMatchObject({ reads: [] });
    expect(notesOf(of, 'g')).toContain('`q` is in another region');
  });
});

test.each([
  ['alertmanager', 'SNS topic'],
  ['thanos', 'The workspaces of its sources'],
  ['loki', 'CloudWatch Logs'],
  ['fluentd', 'CloudWatch Logs'],
  ['fluent_bit', 'CloudWatch Logs'],
  ['jaeger', 'X-Ray'],
  ['tempo', 'X-Ray'],
  ['otel_collector', 'the collector of AWS'],
])('a %s is not exported, with a note on its replacement', async (kind, place) => {
  const of = await planned(`${kind} it { in: home }`);
  expect(managed(of, 'it')).toBeUndefined();
  expect(notesOf(of, 'it')).toContain('It is not exported.');
  expect(notesOf(of, 'it')).toContain(place);
});

test('the properties of an unsupported server have a note', async () => {
  const of = await planned('loki it { in: home retention: 14d }');
  expect(notesOf(of, 'it')).toContain('`retention` is not exported: one variable sets the retention of all logs');
});
