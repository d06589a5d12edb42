import { beforeAll, describe, expect, test } from 'vitest';
import { loadArchitecture } from '../../../../language/index.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import {
  atPoint,
  collapse,
  differencesAt,
  graphOf,
  playbackOf,
  worstPoint,
  type DiagramGraph,
  type RunPlayback,
} from '../../../../src/features/diagram/index.js';
import { sure } from '../random.js';
import { services } from '../../../language/reading.js';

const TEXT = `
region west { provider: aws  zones: 3 }
users people { rate: 100/s }
app_server api { in: west  replicas: 6  time: 5ms }
sql_database db { in: west  replicas: 2 }
flow buy { people -> api -> db: write }
scenario calm { duration: 30s }
scenario outage {
  duration: 30s
  at 5s: fail west.zone(1) for 5s
  at 8s: fail api.replica(2) for 4s
  at 20s: fail db for 5s
}`;

let graph: DiagramGraph;
let outage: RunPlayback;
let calm: RunPlayback;

beforeAll(async () => {
  const loaded = await loadArchitecture(services, { uri: 'file:///run.arch', text: TEXT });
  const architecture = sure(loaded.architecture ?? undefined);
  graph = graphOf(architecture, { results: solveArchitecture(architecture), findings: [], view: null });
  const run = async (scenario: string, seed: number): Promise<RunPlayback> =>
    sure(playbackOf(await simulateArchitecture(architecture, { scenario, seed, replications: 1 })) ?? undefined);
  [outage, calm] = [await run('outage', 1), await run('calm', 2)];
});

const pointOf = (second: number): number => Math.floor(second / outage.step);
const badgeAt = (second: number, id: string, shown = (each: DiagramGraph): DiagramGraph => each): string | undefined =>
  shown(atPoint(graph, outage, pointOf(second))).nodes.find((node) => node.id === id)?.badges[0]?.text;

describe('a second of a run', () => {
  test('shows the machines that the faults have stopped, each once', () => {
    // Six replicas in three zones: the first zone has the first and the fourth.
    expect([2, 6, 9, 11, 13].map((second) => badgeAt(second, 'api'))).toEqual(['0', '4 of 6 up', '3 of 6 up', '5 of 6 up', '0']);
    expect([6, 22].map((second) => badgeAt(second, 'db'))).toEqual(['2 of 3 up', '0 of 3 up']);
  });

  test('shows the errors at the users, or else their p99', () => {
    expect([2, 22].map((second) => badgeAt(second, 'people'))).toEqual([expect.stringMatching(/^[\d.]+ms$/), '100%']);
  });

  test('shows the stopped machines of a collapsed place, and its failing edges', () => {
    const closed = (each: DiagramGraph): DiagramGraph => collapse(each, new Set(['west']));
    expect(badgeAt(6, 'west', closed)).toBe('6 of 9 up');
    expect(closed(atPoint(graph, outage, pointOf(22))).edges.map(({ flowErrors }) => flowErrors)).toEqual([1]);
  });

  test('has no latency or cost of the steady state for the hover card of a component', () => {
    const { nodes } = atPoint(graph, outage, pointOf(6));
    expect(graph.nodes.some(({ measured }) => measured.latency !== null)).toBe(true);
    expect(nodes.filter(({ id, measured }) => (id !== 'people' && measured.latency !== null) || measured.cost !== null)).toEqual([]);
  });
});

test('the worst point of a run has the most errors, then the most stopped machines, then the highest utilisation', () => {
  const none = [0, 0, 0, 0, 0];
  const worst = (errors: number[], down: number[], utilisation: number[]): number =>
    worstPoint({ ...calm, points: 5, flows: [{ name: 'buy', errors }], components: [{ id: 'api', utilisation, queue: [], down }] });
  expect(worst([0, 1, 1, 1, 0.5], [0, 0, 0, 0, 3], none)).toBe(2);
  // An error ratio of 1 % is noise.
  expect(worst([0.01, 0, 0, 0, 0], [0, 0, 0, 1, 0], [0, 1, 0, 0, 0])).toBe(3);
  expect(worst(none, none, [0.2, 0.9, 0.3, 0.2, 0.2])).toBe(1);
});

describe('random failures', () => {
  const simulated = async (replications: number): Promise<{ graph: DiagramGraph; run: RunPlayback }> => {
    const text = `
      users people { rate: 2/s }
      load_balancer front
      app_server api { replicas: 8  time: 5ms  mtbf: 3s  mttr: 1s }
      app_server single { replicas: 1  time: 5ms  mtbf: 3s  mttr: 1s }
      flow buy { people -> front -> api -> single }
      scenario long { duration: 600s }`;
    const loaded = await loadArchitecture(services, { uri: 'file:///mtbf.arch', text });
    const architecture = sure(loaded.architecture ?? undefined);
    const results = await simulateArchitecture(architecture, { scenario: 'long', seed: 1, replications });
    return { graph: graphOf(architecture, { results, findings: [], view: null }), run: sure(playbackOf(results) ?? undefined) };
  };
  const badges = ({ graph: shown, run }: { graph: DiagramGraph; run: RunPlayback }, id: string): (string | undefined)[] =>
    Array.from({ length: run.points }, (_, point) => atPoint(shown, run, point).nodes.find((node) => node.id === id)?.badges[0]?.text);

  test('stop a share mttr / (mtbf + mttr) of the machines, and several replications show their mean', async () => {
    const simulation = await simulated(4);
    for (const [id, machines] of [
      ['api', 8],
      ['single', 1],
    ] as const) {
      const down = sure(simulation.run.components.find((each) => each.id === id)?.down);
      const share = down.reduce((sum: number, each) => sum + (each ?? 0), 0) / down.length / machines;
      // The state of a machine has a correlation time of 0.75 s, so the points are nearly independent. The limit is 4 standard errors.
      expect(Math.abs(share - 0.25)).toBeLessThan(4 * Math.sqrt((0.25 * 0.75) / (4 * machines * down.length)));
    }
    expect(badges(simulation, 'api')).toContain('6.5 of 8 up');
    expect(badges(simulation, 'single')).toContain('25% down');
  });

  test('of one replication are whole machines', async () => {
    const simulation = await simulated(1);
    expect(badges(simulation, 'api')).toContain('6 of 8 up');
    expect(badges(simulation, 'api').filter((text) => text?.includes('.'))).toEqual([]);
    expect(badges(simulation, 'single')).toContain('down');
  });
});

describe('a second of two runs', () => {
  const at = (second: number, runs: readonly [RunPlayback, RunPlayback]): string[] =>
    differencesAt(graph, runs, pointOf(second)).map(({ component, title, text }) => [component, title, text].filter(Boolean).join(' '));

  test('has no difference before the first fault, although the seeds differ', () => {
    expect([1, 2, 3, 4].flatMap((second) => at(second, [calm, outage]))).toEqual([]);
  });

  test('shows the errors at the users and the stopped machines, with their sign', () => {
    expect(at(22, [calm, outage])).toEqual(['people errors +100%', 'db 3 more down']);
    expect(at(22, [outage, calm])).toEqual(['people errors −100%', 'db 3 fewer down']);
  });

  test('compares nothing after the end of the other run', () => {
    expect(at(22, [{ ...calm, points: pointOf(20) }, outage])).toEqual(graph.nodes.map(({ id }) => `${id} not compared`));
  });
});
