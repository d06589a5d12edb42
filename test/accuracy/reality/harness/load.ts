import { now, sleep, sleepUntil } from './clock.js';
import type { Lab } from './lab.js';
import { exponential } from './random.js';

/** Actions by the second of the run at which they happen, in ascending order. */
export type Faults = Readonly<Record<number, () => unknown>>;

export interface Flow {
  /** Requests per second. */
  readonly rate: number;
  /** Sends a request, and resolves to true when it succeeds. */
  readonly send: () => Promise<boolean>;
}

export interface Load {
  readonly seconds: number;
  readonly flows: Readonly<Record<string, Flow>>;
  readonly faults?: Faults;
}

/** A request, with times in seconds since the start of its run. */
export interface Request {
  readonly flow: string;
  readonly sent: number;
  readonly ended: number;
  readonly ok: boolean;
}

export interface LoadRun {
  readonly seconds: number;
  readonly requests: readonly Request[];
}

/** Sends an open-loop Poisson load: no request waits for the answer to another one. Returns when all requests have ended. */
export async function load(lab: Lab, { seconds: planned, flows, faults = {} }: Load): Promise<LoadRun> {
  const seconds = lab.duration(planned);
  const start = now();

  async function generate(flow: string, { rate, send }: Flow): Promise<Request[]> {
    const requests: Promise<Request>[] = [];
    for (let time = exponential(1 / rate); time < seconds; time += exponential(1 / rate)) {
      await sleepUntil(start + time);
      const sent = now() - start;
      requests.push(send().then((ok) => ({ flow, sent, ended: now() - start, ok })));
    }
    await sleepUntil(start + seconds);
    return Promise.all(requests);
  }

  async function inject([second, action]: [string, () => unknown]): Promise<void> {
    await sleepUntil(start + (Number(second) * seconds) / planned);
    await action();
  }

  const [requests] = await Promise.all([
    Promise.all(Object.entries(flows).map(([name, flow]) => generate(name, flow))),
    Promise.all(Object.entries(faults).map(inject)),
  ]);
  return { seconds, requests: requests.flat() };
}

/** True when the call of a client library resolves. */
export const succeeds = (call: Promise<unknown>): Promise<boolean> =>
  call.then(
    () => true,
    () => false,
  );

/** The deadline of a caller that stops waiting and does not cancel the call. */
export const within = (seconds: number, outcome: Promise<boolean>): Promise<boolean> =>
  Promise.race([outcome, sleep(seconds).then(() => false)]);
