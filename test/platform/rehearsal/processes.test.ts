import { spawn } from 'node:child_process';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { RehearsalEvent } from '../../../src/features/rehearsal/events.js';
import type { Action, RehearsalPlan } from '../../../src/features/rehearsal/plan.js';
import { birthOf } from '../../../src/hosts/local-run/process-table.js';
import { exposedPorts } from '../../../src/hosts/local-run/rehearsal/exposure.js';
import { nodeRehearsalRunner } from '../../../src/platform/rehearsal/node-runner.js';
import { sampled } from '../../support/sample.js';
import { alive, buildDist, isPaused, newSite, treeOf } from './site.js';

const BOTH = ['api', 'own'];
const PAUSE: Action[] = [{ at: 0, do: 'pause', processes: BOTH }];

describe.runIf(process.platform === 'linux')('the processes of a rehearsal', () => {
  let dist = '';
  beforeAll(async () => {
    dist = await buildDist();
  });
  afterEach(() => {
    vi.unstubAllEnvs();
  });

  function rehearse(changes: Partial<RehearsalPlan> = {}, spareSeconds = 300) {
    const site = newSite(changes);
    writeFileSync(path.join(site.folder, '.env'), 'API_COMMAND=false\nOWN_COMMAND=false\n');
    const events: RehearsalEvent[] = [];
    const controller = new AbortController();
    const end = nodeRehearsalRunner({ dist, workingFolder: site.folder, spareSeconds })
      .run(site.plan, (event) => events.push(event), controller.signal)
      .then(() => 'played', String);
    const stop = (): Promise<string> => {
      controller.abort('stopped');
      return end;
    };
    onTestFinished(async () => {
      await stop();
    });
    return {
      ...site,
      events,
      end,
      stop,
      started: async () => {
        await expect.poll(() => events).toContainEqual({ type: 'started' });
      },
    };
  }

  test('end with the plan, even when they are paused or ignore SIGTERM', { tags: 'release' }, async () => {
    const own = '(setsid sleep 600 & echo $! > daemon); STUBBORN=1 node server.cjs';
    const { end, seen, child, folder } = rehearse({ duration: 0.3, actions: PAUSE, commands: { own } });
    expect(await end).toBe('played');
    const daemon = Number(readFileSync(path.join(folder, 'daemon'), 'utf8'));
    const [api] = seen('api');
    expect([api.pid, api.ppid, seen('own')[0].pid, child(), daemon].filter(birthOf)).toEqual([]);
    expect(existsSync(api.cwd)).toBe(false);
  });

  const ENDS = [
    ['SIGINT host', 'node server.cjs'],
    ['SIGTERM host', 'node server.cjs'],
    ['SIGKILL host', 'node server.cjs'],
    ['SIGKILL runner', 'node server.cjs'],
    ['SIGKILL runner, SIGKILL host', 'npm start'],
    ['SIGKILL guard, SIGKILL host', 'node server.cjs'],
  ];
  test.each(sampled('ends of a rehearsal', ENDS, 2))('end after %s, with a paused `%s`', expectEnd);
  // The guard gives a stopped runner some seconds.
  test('end after SIGSTOP runner, SIGKILL host', { tags: 'release' }, () => expectEnd('SIGSTOP runner, SIGKILL host', 'node server.cjs'));

  async function expectEnd(signals: string, own: string): Promise<void> {
    const { folder, plan, seen, child } = newSite({ actions: PAUSE, commands: { own } });
    const host = spawn(process.execPath, [path.join(dist, 'host.cjs'), dist, folder, JSON.stringify(plan)], {
      detached: true,
      stdio: 'ignore',
    });
    onTestFinished(() => void host.kill());
    await expect.poll(() => BOTH.every((name) => isPaused(seen(name)[0].pid))).toBe(true);
    await expect.poll(() => isPaused(child())).toBe(true);
    const tree = treeOf(Number(host.pid));
    const [{ ppid: runner, cwd }] = seen('api');
    const guard = tree.find(({ pid, parent }) => parent === host.pid && pid !== runner)?.pid;
    // A terminal signals the whole group.
    const targets: Record<string, number> = { host: -Number(host.pid), runner, guard: Number(guard) };
    expect(tree.map(({ pid }) => pid)).toContain(child());
    for (const [signal, name] of signals.split(', ').map((each) => each.split(' '))) process.kill(targets[name], signal);
    await expect.poll(() => alive(tree)).toEqual([]);
    expect(existsSync(cwd)).toBe(false);
  }

  test('end at the time limit', { tags: 'release' }, async () => {
    const { end, seen } = rehearse({ duration: 0, commands: { own: 'sleep 600' } }, 1);
    expect(await end).toMatch(/time limit/);
    expect(seen('api').filter(({ pid }) => birthOf(pid))).toEqual([]);
  });

  test('get free ports on loopback, and only a command inherits variables', async () => {
    for (const name of ['API_COMMAND', 'OWN_COMMAND', 'TOKEN', 'ELECTRON_RUN_AS_NODE']) vi.stubEnv(name, 'false');
    const runs = [rehearse(), rehearse()];
    for (const { started } of runs) await started();
    expect(new Set(runs.flatMap(({ seen }) => BOTH.map((name) => seen(name)[0].env.PORT))).size).toBe(4);
    const [{ seen, folder, stop, events }] = runs;
    const [[api], [own]] = BOTH.map(seen);
    expect(Object.keys(api.env).sort()).toEqual(['HOST', 'NAME', 'PORT', 'SEEN']);
    expect(own).toMatchObject({ cwd: folder, env: { TOKEN: 'false', API_URL: `http://127.0.0.1:${api.env.PORT}` } });
    expect(own.env.ELECTRON_RUN_AS_NODE).toBeUndefined();
    expect(readFileSync(path.join(api.cwd, 'stand-in/address'), 'utf8')).toBe(`127.0.0.1:${own.env.PORT}`);
    await expect.poll(() => events.find(({ type }) => type === 'report')).toMatchObject({ process: 'api', report: { component: 'api' } });
    const tree = treeOf(api.ppid);
    expect(exposedPorts(tree)).toEqual([]);
    expect(await stop()).toBe('stopped');
    expect(alive(tree)).toEqual([]);
  });

  test('return after a kill with their orders, and only an unasked end is reported', async () => {
    const order = { do: 'slow', component: 'api', factor: 3 } as const;
    const actions: Action[] = [
      { at: 0, do: 'kill', processes: BOTH },
      { at: 0.1, do: 'tell', order, processes: ['api'] },
      { at: 0.2, do: 'start', processes: BOTH },
    ];
    const { seen, events } = rehearse({ actions });
    const running = (name: string) => seen(name).filter(({ pid }) => birthOf(pid));
    await expect.poll(() => BOTH.flatMap((name) => [seen(name).length, running(name).length])).toEqual([2, 1, 2, 1]);
    await expect.poll(() => running('api')[0].orders).toEqual([order]);
    const ended = () =>
      events.flatMap((each) => (each.type === 'disturbed' && each.disturbance.type === 'ended' ? each.disturbance.process : []));
    expect(ended()).toEqual([]);
    process.kill(running('api')[0].pid);
    await expect.poll(ended).toEqual(['api']);
  });

  test('have bounded logs', async () => {
    const { seen, started } = rehearse({ commands: { own: 'seq 500000; node server.cjs' } });
    await started();
    await expect.poll(() => statSync(path.join(seen('api')[0].cwd, 'local/state/logs/own.log')).size).toBeLessThanOrEqual(2 ** 20);
  });

  test('show the end of their log when they do not start', async () => {
    const { end } = rehearse({ commands: { own: 'seq 100; exit 3' } });
    expect(await end).toMatch(/own has ended with exit code 3. The end of its log:\n {2}86\n.* 100$/s);
  });
});
