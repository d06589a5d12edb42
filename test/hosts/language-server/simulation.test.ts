import { cpSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { CancellationTokenSource } from 'vscode-languageserver/node';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import * as protocol from '../../../src/protocol/designs.js';
import { design } from '../../catalogue/kinds/design.js';
import type { Client } from './client.js';
import { QUEUE, serverBundles, SHOP } from './process.js';
import { sharedServer } from './shared-server.js';
import { runs } from '../../support/campaign.js';
import { independentRuns } from '../../support/independent-runs.js';
import { withLikelyRanges } from '../../../src/analysis/probe/ranges/solve-ranges.js';

independentRuns();

/** Many events, and no cache to fill before the first one. */
const BUSY = `users u { rate: 10k/s }
web_server web { replicas: 200 }
flow browse { share: 90%  u -> web }
flow checkout { share: 10%  u -> web }
`;

const { server, folder } = serverBundles();
const { shared, own, newFile } = sharedServer(server);
let client: Client;
let file: string;
beforeEach(() => {
  file = newFile();
});

describe('a simulation', () => {
  const job = (over: Partial<protocol.SimulateParams> = {}): protocol.SimulateParams => ({
    uri: file,
    scenario: null,
    seed: 1,
    replications: 2,
    duration: 60,
    run: 'one',
    ...over,
  });
  const run = (params: protocol.SimulateParams, token?: CancellationTokenSource['token']): Promise<protocol.SimulateResult> =>
    token ? client.connection.sendRequest(protocol.SIMULATE, params, token) : client.ask(protocol.SIMULATE, params);

  test('returns metrics, which are equal for the same seed', async () => {
    client = await shared();
    await client.open(file, QUEUE);
    const result = await run(job());
    if (!result.ok) throw new Error(result.error);
    const utilisation = result.results.components.a?.metrics.utilisation;
    const [low, high] = utilisation?.ci ?? [0, 0];
    expect(low).toBeLessThan(0.8);
    expect(high).toBeGreaterThan(0.78);
    const again = await run(job());
    expect(again.ok && again.results.components).toEqual(result.results.components);
  });

  test('reports its progress, and ends at once when it is cancelled while others continue', async () => {
    client = await shared();
    await client.open(file, BUSY);
    const cancel = new CancellationTokenSource();
    const long = run(job({ run: 'long', duration: 1000, replications: 10 }), cancel.token);
    await client.until(() => client.progress.filter(({ run: name }) => name === 'long').length >= 3, 'progress');
    const ratios = client.progress.map(({ ratio }) => ratio);
    expect(ratios.every((ratio) => ratio >= 0 && ratio <= 1)).toBe(true);
    expect([...ratios].sort((a, b) => a - b)).toEqual(ratios);

    // With the current metrics of its flows.
    const told = client.progress.at(-1)?.flows ?? [];
    expect(told.map(({ flow }) => flow)).toEqual(['browse', 'checkout']);
    expect(told[0]?.throughput).toBeGreaterThan(0);

    const before = client.progress.length;
    await client.until(() => client.progress.length >= before + 4, 'more progress');

    // The server answers other requests during the simulation.
    await client.ask('textDocument/hover', { textDocument: { uri: file }, position: { line: 3, character: 8 } });

    let [pending, token] = [long, cancel];
    for (let attempt = 1; attempt <= runs(1, 3); attempt++) {
      token.cancel();
      const answer = await pending.catch((error: unknown) => error);
      expect(answer).not.toMatchObject({ ok: true });
      token = new CancellationTokenSource();
      pending = run(job({ run: `again ${attempt}`, duration: 1000, replications: 10 }), token.token);
      await client.until(() => client.progress.some(({ run: name }) => name === `again ${attempt}`), 'another run');
    }
    token.cancel();
    await pending.catch(() => undefined);

    const short = await run(job({ run: 'short', duration: 5, replications: 1 }));
    expect(short.ok).toBe(true);
  });

  async function expectResultsOfCallingThread(text: string): Promise<void> {
    client = await shared();
    await client.open(file, text);
    const settings = { seed: 3, duration: 4, replications: 2 };
    const result = await run(job(settings));
    if (!result.ok) throw new Error(result.error);
    const architecture = await design(text);
    const { components, flows } = withLikelyRanges(architecture, simulateArchitecture(architecture, { scenario: null, ...settings }));
    expect(result.results.components).toEqual(JSON.parse(JSON.stringify(components)));
    expect(result.results.flows).toEqual(JSON.parse(JSON.stringify(flows)));
  }

  test('of many events has the same results as in the calling thread', () => expectResultsOfCallingThread(BUSY));
  // The shop fills its caches first, which takes millions of events.
  test('of the shop has the same results as in the calling thread', { tags: 'release' }, () => expectResultsOfCallingThread(SHOP));

  test('several simulations run in parallel', async () => {
    client = await shared();
    await client.open(file, QUEUE);
    const results = await Promise.all([1, 2, 3, 4].map((seed) => run(job({ seed, run: String(seed), duration: 30 }))));
    expect(results.map(({ ok }) => ok)).toEqual([true, true, true, true]);
  });

  test('with an unknown scenario or invalid text returns an error', async () => {
    client = await shared();
    await client.open(file, QUEUE);
    expect(await run(job({ scenario: 'doomsday' }))).toMatchObject({ ok: false, error: expect.stringContaining('doomsday') as string });
    await client.change(file, 'cache {');
    expect(await run(job())).toMatchObject({ ok: false, error: expect.stringContaining('error') as string });
    expect(client.isAlive()).toBe(true);
  });

  test('returns an error when its thread crashes, and the server continues', { tags: 'release' }, async () => {
    const other = folder({ 'simulation-thread.cjs': 'process.exit(3)' });
    const dist = path.dirname(server);
    for (const name of ['server.cjs', 'modules']) cpSync(path.join(dist, name), path.join(other, name), { recursive: true });
    client = await own(path.join(other, 'server.cjs'));
    await client.open(file, QUEUE);
    expect(await run(job())).toEqual({ ok: false, error: 'The simulation stopped: its thread ended with code 3' });
    expect(await run(job())).toMatchObject({ ok: false });
    expect(client.isAlive()).toBe(true);
  });

  test('supports names of JavaScript’s built-in properties', async () => {
    client = await shared();
    await client.open(file, 'users constructor { rate: 10/s }\napp_server __proto__ { time: 5ms }\nconstructor -> __proto__\n');
    const result = await run(job({ duration: 10 }));
    expect(result.ok && Object.keys(result.results.components)).toEqual(['constructor', '__proto__']);
    const { graph } = await client.ask<protocol.DiagramResult>(protocol.DIAGRAM, { uri: file, view: null });
    expect(graph?.nodes.map(({ id }) => id)).toEqual(['constructor', '__proto__']);
  });
});

test('the server keeps working when the editor rejects its requests', { tags: 'release' }, async () => {
  client = await own(server, null, { capabilities: { workspace: { configuration: true, codeLens: { refreshSupport: true } } } });
  const rejected = new Set<string>();
  for (const method of ['client/registerCapability', 'workspace/configuration', 'workspace/codeLens/refresh']) {
    client.connection.onRequest(method, () => {
      rejected.add(method);
      throw new Error('Canceled');
    });
  }
  const exit = new Promise<never>((_, reject) =>
    client.process.once('exit', () => {
      reject(new Error(client.errors()));
    }),
  );
  const work = async (): Promise<void> => {
    await client.open(file, QUEUE);
    const params: protocol.SimulateParams = { uri: file, scenario: null, seed: 1, replications: 1, duration: 1, run: 'one' };
    expect(await client.ask(protocol.SIMULATE, params)).toMatchObject({ ok: true });
    await client.change(file, 'users u { rate: 1/s }\ncache c\nu -> c');
    // The findings with the verdicts of the run can arrive first.
    await client.until(() => client.diagnostics(file).some(({ code }) => code === 'cache/no-ttl'), 'the findings of the new text');
  };
  await Promise.race([work(), exit]);
  expect(rejected.size).toBe(3);
});
