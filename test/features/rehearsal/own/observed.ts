// The stand-in of one design plays the user's code on a virtual clock. Its calls are compared with another design.
import { vi } from 'vitest';
import { now, sleep, sleepUntil } from '../../../../src/features/export/programs/stand-in/program/time.js';
import { hintsOf } from '../../../../src/features/export/programs/stand-in/program/context.js';
import { compareCode } from '../../../../src/features/rehearsal/own/compare-code.js';
import { codeLines } from '../../../../src/features/rehearsal/print/differences.js';
import { design } from '../../export/design.js';
import { finished } from '../../export/programs/stand-in/clock.js';
import { stage } from '../../export/programs/stand-in/stage.js';

export const designWith = (steps: string, api = '') => `
  app_server api { concurrency: 500  time: 0ms  ${api} }
  app_server stock { concurrency: 500 }
  app_server spare { concurrency: 500  time: 0ms }
  cache recent { keys: 20  ttl: 4s  time: 0ms }
  sql_database orders { engine: postgres }
  flow buy {
    people -> api
    ${steps}
  }`;

export const tap = (port: number, callees: string[], fields = {}) => ({
  ...{ component: 'api', process: 'api', callees, protocol: 'http' as const, port, target: port + 100 },
  ...{ requests: [], messages: [], isUnreadable: false, isUsed: true, connections: 0, ...fields },
});

export async function linesOf(text: string, taps: ReturnType<typeof tap>[], actions = []): Promise<string[]> {
  const roles = [{ component: 'api', playedBy: 'command' as const, processes: ['api'], unplayed: [] }];
  const architecture = await design(`users people { rate: 10/s }\n${text}`);
  return codeLines(compareCode(architecture, { roles, taps, actions }, taps)).map((line) => `${line.status}: ${line.text}`);
}

/** The fault of `stock` lasts from 6 s to 18 s. Returns the lines about it. */
export async function observed(written: string, code: string, fault: 'fail' | 'pause' | 'half' | 'none', forwardsTraces = false) {
  const calls = [];
  const arrivals = [];
  let zero = 0;
  const clock = () => now() - zero;
  const request = async ({ headers, signal }) => {
    const call = { start: clock(), outcome: 'waiting', trace: forwardsTraces ? hintsOf(headers).parent.traceId : undefined };
    const end = (outcome: string) => call.outcome === 'waiting' && Object.assign(call, { end: clock(), outcome });
    calls.push(call);
    signal?.addEventListener('abort', () => end('abandoned'));
    const isHit = call.start >= 6 && call.start < 18;
    const fails = isHit && (fault === 'fail' || (fault === 'half' && Math.random() < 0.5));
    await sleep(isHit && fault === 'pause' ? 18 - call.start : 0.02);
    end(fails ? 'failed' : 'answered');
    return fails ? 503 : 200;
  };
  const [player] = (await stage(designWith(code), { stock: { request } })).players.api;
  const [entry] = player.service.entries;
  const serve = async (trace: string) => {
    const start = clock();
    const status = await player.play(entry, hintsOf({ traceparent: `00-${trace}-${'1'.repeat(16)}-00` }));
    arrivals.push({ start, end: clock(), outcome: status === 200 ? 'answered' : 'failed', call: entry.call, trace });
  };
  const load = async () => {
    zero = now();
    for (let at = 0, count = 0; at < 20; await sleepUntil(zero + (at -= Math.log(Math.random()) / 10)))
      void serve(String(++count).padStart(32, '0'));
  };
  await finished(load());
  vi.unstubAllGlobals();
  const actions = fault === 'none' ? [] : [{ at: 6, do: fault === 'pause' ? 'pause' : 'kill', processes: ['stock'] }];
  const lines = await linesOf(designWith(written), [tap(1, [], { requests: arrivals }), tap(2, ['stock'], { requests: calls })], actions);
  return lines.filter((line) => line.includes('-> stock')).map((line) => line.replace('api -> stock: ', ''));
}
