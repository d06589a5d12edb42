// Distance adds no work: a longer way to a component changes the demand on none of its resources.
import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { prepareRun } from '../../../../src/analysis/measure/scenarios/prepared-run.js';
import type { Architecture } from '../../../../src/model/index.js';
import { componentOfOwner } from '../../../../src/queueing/network/index.js';
import { simulateNetwork } from '../../../../src/queueing/simulator/index.js';
import { generateDesign } from '../../../accuracy/interpreter/generate.js';
import { printDesign } from '../../../accuracy/interpreter/print.js';
import { design } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';
import { drawingFor, isCalled, loadedAlone, SUBJECTS } from './designs.js';

/** The properties that limit the requests in a component. Each kind gets those that it has. */
const LIMITS = { threads: '8', wait: '5ms', connection_limit: '50', concurrency_limit: '50' };

/** The demand on each resource, as the solver finds it. */
function solvedDemands(architecture: Architecture, isJudged: (id: string) => boolean): Record<string, number> {
  const resources = Object.values(solveArchitecture(architecture).components).flatMap((each) => each.resources ?? []);
  return Object.fromEntries(resources.filter(({ component }) => isJudged(component)).map(({ name, demand }) => [name, demand]));
}

/** The busy share of each station and the taken places of each pool, in one run. */
function simulatedDemands(architecture: Architecture, isJudged: (id: string) => boolean, duration: number): Record<string, number> {
  const { compiled, experiment, options } = prepareRun(architecture, { scenario: null, seed: 1, duration }) ?? expect.fail();
  const measured = simulateNetwork(compiled.network, experiment, { ...options, replications: 1, warmup: duration / 10 });
  const parts = [...compiled.network.stations, ...(compiled.network.pools ?? [])];
  const loads = [...measured.stations.map(({ utilisation }) => utilisation), ...(measured.pools ?? []).map(({ inUse }) => inUse)];
  return Object.fromEntries(
    parts.flatMap(({ owner }, index) => (isJudged(componentOfOwner(owner)) ? [[`${owner} ${index}`, loads[index]?.value ?? 0]] : [])),
  );
}

/** A constant round trip only shifts the arrivals, so two runs differ only at their ends. The long one has one request on the way. */
async function expectSameDemands(textAt: (trip: number) => string, isJudged: (id: string) => boolean, rate: number): Promise<void> {
  const [near, far] = [await design(textAt(0.001)), await design(textAt(1 / rate))];
  for (const [demandsOf, tolerance] of [
    [solvedDemands, 0.001],
    [simulatedDemands, 0.03],
  ] as const) {
    const [before, after] = [demandsOf(near, isJudged, 2000 / rate), demandsOf(far, isJudged, 2000 / rate)];
    expect(Object.keys(after)).toEqual(Object.keys(before));
    expect(Object.keys(before)).not.toEqual([]);
    for (const [name, demand] of Object.entries(before))
      expect(Math.abs(after[name]! - demand), `${demandsOf.name} of ${name}\n${textAt(1 / rate)}`).toBeLessThanOrEqual(
        tolerance * Math.max(0.1, demand),
      );
  }
}

describe('distance adds no work', () => {
  const called = SUBJECTS.filter(({ kind }) => isCalled(kind));

  test.each(sampled('distant engines', called, 10, ({ title }) => title))('to $title', async (subject) => {
    const limits = Object.entries(LIMITS).filter(([limit]) => subject.kind.properties.some(({ name }) => name === limit));
    const text = loadedAlone(subject, drawingFor(subject.title, 0))
      .at(2)
      .replace(' x { ', ` x { ${limits.map((each) => each.join(': ')).join('  ')}  `)
      // A second call would meet other requests than before.
      .replace(/\d+% \{.*\} \}/, '}');
    expect(text).toMatch(/-> x: \w+ \{/);
    await expectSameDemands(
      (trip) => text.replace(/-> x: \w+ \{/, `$& network: constant(${trip}s) `),
      (id) => id === 'x',
      2,
    );
  });

  test.each(sampled('distant users', [...Array(30).keys()], 3))('to any part of random design %d', async (seed) => {
    // A longer way makes more tries time out, moves each retry, and draws other outages.
    const { flows } = generateDesign(seed, ['timeouts', 'retries', 'outages', 'faults', 'long-times']);
    const textAt = (network: number): string =>
      printDesign({ flows: flows.map((flow) => ({ ...flow, call: { ...flow.call, network } })) }, []);
    await expectSameDemands(textAt, () => true, Math.max(...flows.map(({ rate }) => rate)));
  });
});
