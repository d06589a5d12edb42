// Stops each dependency of each kind for a whole run. Every metric must change, or its verdict must open.
import { expect, test } from 'vitest';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { FAULT_SUPPORT, faultSupportOf, metricDependencies } from '../../../src/catalogue/kinds/fault-support.js';
import { isKind, type Architecture, type KindDeclaration } from '../../../src/model/index.js';
import { designOf } from './catalogue.js';
import { design } from './design.js';
import { sampled } from '../../support/sample.js';

const { kinds } = (await design('')).catalogue;
const measuredKinds = kinds.filter(({ abstract, lineage, metrics }) => !abstract && lineage.includes('component') && metrics.length > 0);

/** With a fault of its own, the run for comparison has the same warm-up and the same random numbers. */
const HARMLESS = 'at 0s: fail bystander';
const ALARMING = 'at 2s: slow s by 100x';

/** The values that are right without a change, by kind and metric. */
const UNCHANGED: Readonly<Record<string, string>> = {
  'dns.p90': 'resolvers answer from their caches',
  'load_balancer.healthy_backends': 'the backends of a stopped balancer stay healthy',
  'load_balancer.takeover_time': 'the standby does not need the backends',
  'sql_database.rpo': 'it assumes the loss of the primary',
};

/** A short run must fill the buffers of telemetry. */
function propertiesOf({ lineage }: KindDeclaration): Record<string, string> {
  if (lineage.includes('log_shipper')) return { buffer: '3KiB' };
  return lineage.includes('otel_collector') ? { buffer: '3' } : {};
}

/** Each metric of `x` gets a limit that every value meets, so that only a caveat keeps it from passing. */
function run(architecture: Architecture, name: string, { metrics }: KindDeclaration): RunResults {
  const scenario = architecture.scenarios.find((each) => each.name === name)!;
  const expectations = metrics.map((metric) => ({ ...scenario.expectations[0], subject: 'x', metric: metric.name, limit: 1e30 }));
  return simulateArchitecture(
    { ...architecture, scenarios: [{ ...scenario, expectations }] },
    { scenario: name, seed: 1, replications: 1, explains: false, select: { components: 'all' } },
  );
}

test.each(sampled('kinds without a dependency', measuredKinds, 5, ({ name }) => name))(
  'each metric of $name changes or opens when a dependency is down',
  async (kind) => {
    // Scans would overload the stores without any fault.
    const text = `${designOf(kind.name, kind.lineage.includes('placed'), propertiesOf(kind), {}).replace('s -> x: scan', '')}  app_server bystander`;
    const plain = await design(text);
    const x = plain.components.find(({ id }) => id === 'x')!;
    const needs = (metric: string, id: string): boolean => metricDependencies(x, metric, plain).has(id);
    const dependencies = plain.components.filter(
      (each) =>
        ['placed', 'external_service', 'network_link'].some((base) => isKind(each, base)) &&
        kind.metrics.some(({ name }) => needs(name, each.id)),
    );
    const faults = dependencies.flatMap(({ id, container }) => [id, ...(container ? [container] : [])].map((target) => ({ id, target })));
    const targets = [...new Set(faults.map(({ target }) => target))];
    const scenario = (name: string, fault: string): string =>
      `scenario ${name} { duration: 15s  ${fault}  ${plain.components.some((each) => isKind(each, 'alert')) ? ALARMING : HARMLESS}  expect p99(s) < 1s }`;
    const architecture = await design(
      [text, scenario('up', ''), ...targets.map((id) => scenario(`no_${id}`, `at 0s: fail ${id}`))].join('\n'),
    );
    const healthy = run(architecture, 'up', kind);
    const isCalled = (id: string): boolean => (healthy.components[id].metrics['throughput']?.value ?? 0) > 0;

    const blind = targets.flatMap((target) =>
      run(architecture, `no_${target}`, kind).expectations.flatMap(({ metric, unit, value, passed, accuracy }, index) => {
        const stopped = faults.filter((each) => each.target === target && needs(metric, each.id));
        if (!passed || stopped.length === 0 || value !== healthy.expectations[index].value) return [];
        if (faultSupportOf(x, metric, unit) === 'design' || `${kind.name}.${metric}` in UNCHANGED) return [];
        // The demand on a rate limit does not depend on any machine.
        if (healthy.components['x'].metrics[metric].resource === 'rate limit') return [];
        const isInFlows = isCalled('x') || isKind(x, 'source');
        // An outage causes no event of most types, and a caller can work as before without its callee.
        if (value === 0 && (isInFlows || ['false_alarms', 'utilisation', 'saturation', 'queue_length'].includes(metric))) return [];
        if (isInFlows && accuracy === 'simulated' && stopped.every(({ id }) => id !== 'x')) return [];
        return `${metric} stays ${value} without ${target}`;
      }),
    );
    expect(blind).toEqual([]);
  },
);

test('the declared support names only metrics of its kind', () => {
  for (const [kind, support] of Object.entries(FAULT_SUPPORT)) {
    const listed = [support.design, support.handled, support.whileUp, support.readsOutages, support.readsMachines].flatMap(
      (names) => names?.split(' ') ?? [],
    );
    expect(
      kinds.find(({ name }) => name === kind)?.metrics.map(({ name }) => name),
      kind,
    ).toEqual(expect.arrayContaining(listed));
  }
});
