import { runInNewContext } from 'node:vm';
import { seeded } from '../../../diagram/random.js';

export interface Sent {
  readonly time: number;
  readonly method: string;
  readonly url: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly timeout: number;
  /** The arguments of `expectedStatuses`. */
  readonly responseCallback: unknown;
}

/**
 * Loads an exported script with stand-ins for the modules of k6. It opens no connection, and its clock is virtual. `answer` gives the
 * response to each request.
 */
export function loadScript(
  text: string,
  env: Record<string, string>,
  answer: () => object = () => ({ status: 200, timings: { duration: 5 } }),
) {
  const sent: Sent[] = [];
  const samples: Record<string, number[]> = {};
  const warnings: string[] = [];
  let timers: { readonly time: number; readonly resolve: () => void }[] = [];
  let now = 0;
  class Metric {
    constructor(private readonly name: string) {}
    add(value: number | boolean): void {
      (samples[this.name] ??= []).push(Number(value));
    }
  }
  const asyncRequest = (method: string, url: string, _: unknown, { tags, timeout, responseCallback }: Sent): object => {
    sent.push({ time: now / 1000, method, url, tags, timeout, responseCallback });
    return answer();
  };
  const source = text.replaceAll(/^import .*$|^export /gm, '');
  const script = runInNewContext(`Math.random = random;\n${source}\n({ options, setup, arrive, think })`, {
    __ENV: env,
    random: seeded(1),
    exec: { scenario: { startTime: 0 } },
    http: { asyncRequest, expectedStatuses: (...statuses: unknown[]) => statuses },
    Date: { now: () => now },
    console: { warn: (message: string) => warnings.push(message) },
    setTimeout: (resolve: () => void, delay: number) => timers.push({ time: now + delay, resolve }),
    Counter: Metric,
    Rate: Metric,
    Trend: Metric,
  });

  async function iterate(name: string): Promise<void> {
    const iteration = script[name]();
    const due = timers.sort((a, b) => a.time - b.time);
    timers = [];
    for (const { time, resolve } of due) {
      now = time;
      resolve();
      await new Promise(setImmediate);
    }
    await iteration;
  }

  /** Runs a scenario: iterations at even intervals, or those of one VU back to back. */
  async function run(name: string): Promise<void> {
    const { exec, rate, duration, env: own } = script.options.scenarios[name];
    Object.assign(env, own);
    now = 0;
    for (let count = 1; now < 1000 * parseFloat(duration); count++) {
      await iterate(exec);
      if (rate) now = (1000 * count) / rate;
    }
  }

  return { options: JSON.parse(JSON.stringify(script.options)), setup: script.setup as () => void, run, sent, samples, warnings };
}
