import { Batches } from './batches.js';
import { Callee } from './callee.js';
import { keptDraw, newSeed, type Context, type Hints } from './context.js';
import { Failure, report, reporter, statusOf } from './failure.js';
import { drawKey, type Key } from './keys.js';
import { Machine } from './machine.js';
import { Metrics } from './metrics.js';
import { byWeight, happens, sample, sampleBatch } from './random.js';
import type { Call, Entry, Service, Step } from './service.js';
import { now, sleep } from './time.js';
import type { Traces } from './traces.js';

/** Seconds between two polls of the relay of an outbox. */
const RELAY_INTERVAL = 0.5;

/** Runs the steps of a service. */
export class Player {
  readonly machine: Machine;
  readonly metrics: Metrics;
  readonly callees: ReadonlyMap<string, Callee>;
  private readonly batches = new Batches();
  /** The loads after a cache miss that other requests wait for, by key. */
  private readonly loads = new Map<string, Promise<void>>();
  private running = 0;

  constructor(
    readonly service: Service,
    readonly traces: Traces,
  ) {
    this.machine = new Machine(service);
    this.metrics = new Metrics(service);
    this.callees = new Map(service.links.map((link) => [link.id, new Callee(link, service.replicas)]));
  }

  /** Plays one request or message, and returns its HTTP status. */
  async play(
    entry: Entry,
    hints: Hints,
    { isCancelled, batches }: { isCancelled?: () => boolean; batches?: Promise<unknown>[] } = {},
  ): Promise<number> {
    this.running++;
    await sleep(sample(entry.network));
    const start = now();
    const items = Math.min(hints.items, entry.items ?? 1);
    const status = await this.traces
      .ofEntry(entry, this.callees.get(entry.trigger ?? '')?.link, hints.parent, (span) => {
        const rest = async (): Promise<void> => {
          const context = { ...hints, place: entry.call + this.service.id, items, entry, span, batches };
          if (keptDraw(context) < (this.service.rejects ?? 0)) throw new Failure('The request is rejected', 401);
          await sleep(sample(entry.wait));
          await this.run(entry.steps, context);
          if (happens(entry.errors)) throw new Failure('A designed error');
        };
        return this.machine.serve(sampleBatch(entry.time, items, entry.itemTime), rest, isCancelled);
      })
      .then(() => 200, statusOf);
    this.metrics.count(entry, status, now() - start);
    this.running--;
    return status;
  }

  /** Work that nobody waits for, except a stop. */
  background(work: Promise<unknown>): void {
    this.running++;
    void work.catch(reporter(this.service.id)).finally(() => this.running--);
  }

  /** Sends the buffers, and waits for all work. */
  async drain(seconds: number): Promise<void> {
    const end = now() + seconds;
    while (this.running > 0 && now() < end) {
      this.batches.flush();
      await sleep(0.005);
    }
  }

  private callee(id: string): Callee {
    const callee = this.callees.get(id);
    if (!callee) throw new Error(`services.json has no link to ${id}`);
    return callee;
  }

  private async run(steps: readonly Step[] | undefined, context: Context): Promise<void> {
    for (const [index, step] of steps?.entries() ?? []) await this.step(step, at(context, index));
  }

  private async step(step: Step, context: Context): Promise<void> {
    switch (step.do) {
      case 'call':
        return this.collect(step, context);
      case 'work':
        await this.machine.work(sample(step.time));
        return;
      case 'parallel':
        return this.all(step.steps.map((branch, index) => this.step(branch, at(context, index))));
      case 'background':
        this.background(this.run(step.steps, detached(context)));
        return;
      case 'one': {
        const choice = byWeight(step.choices);
        return choice && this.step(choice.step, context);
      }
      case 'chance':
        return this.run(keptDraw(context) < step.probability ? step.steps : [], context);
      case 'choice': {
        let left = keptDraw(context);
        return this.run(step.steps.find(({ probability }) => (left -= probability) < 0)?.steps ?? [], context);
      }
      case 'repeat':
        if (step.atOnce) return this.all(Array.from({ length: step.times }, (_, run) => this.run(step.steps, repeated(context, run))));
        for (let run = 0; run < step.times; run++) await this.run(step.steps, repeated(context, run));
        return;
      case 'transaction':
        if (context.transactions?.has(step.to)) return this.run(step.steps, context);
        return this.callee(step.to).transaction(context.seed, (transaction) =>
          this.run(step.steps, { ...context, transactions: new Map(context.transactions).set(step.to, transaction) }),
        );
      case 'outbox':
        return this.outbox(step.row, step.steps, context);
    }
  }

  /** Fails with the first branch that fails. The others continue. */
  private async all(branches: readonly Promise<void>[]): Promise<void> {
    this.background(Promise.allSettled(branches));
    await Promise.all(branches);
  }

  private async outbox(row: Call, steps: readonly Step[], context: Context): Promise<void> {
    const key = row.keys && drawKey(row.keys, context.seed);
    await this.send(row, key, context);
    const relay = async (): Promise<void> => {
      do await sleep(RELAY_INTERVAL - (now() % RELAY_INTERVAL) + 0.001);
      while (
        await this.run(steps, detached(context)).then(
          () => false,
          () => true,
        )
      );
      await this.send({ ...row, action: 'delete' }, key, detached(context));
    };
    const start = (): void => {
      this.background(relay());
    };
    const transaction = context.transactions?.get(row.to);
    if (transaction) transaction.afterCommit.push(start);
    else start();
  }

  private async collect(call: Call, context: Context): Promise<void> {
    if (!call.batch) return this.call(call, context);
    const { sent, isFull } = this.batches.add(call.batch, (items) => this.call(call, { ...detached(context), items }));
    this.background(sent);
    context.batches?.push(sent);
    // A consumer takes its next message while the batch fills.
    if (isFull || !context.batches) await sent;
  }

  private async call(call: Call, context: Context): Promise<void> {
    const key = call.keys && drawKey(call.keys, context.seed, keptDraw(context));
    let isHit: boolean;
    try {
      isHit = await this.send(call, key, context);
    } catch (error) {
      if (!call.onFailure) throw error;
      return this.run(call.onFailure, context);
    }
    if (!isHit && call.onMiss) await this.load(call, call.onMiss, key, context);
  }

  /** All attempts of a call. Returns false for a cache miss. */
  private send(call: Call, key: Key | undefined, context: Context): Promise<boolean> {
    const callee = this.callee(call.to);
    return callee.guards.run(call, context.seed, async (signal) => {
      const isHit = await this.traces.ofCall(call, callee.link, context.span, async (span) => {
        const answer = await callee.send(call, key, { ...context, span }, signal).catch((error: unknown) => {
          if (!signal?.aborted) report(call.to, error);
          throw error;
        });
        if (happens(call.errors)) throw new Failure('A designed error');
        return answer;
      });
      const inside = { ...context, transactions: undefined };
      if (call.action !== 'lookup' || call.onMiss) await this.run(call.behind, inside);
      else if (!isHit) await this.load(call, call.behind, key, inside);
      return isHit;
    });
  }

  /** Runs the steps after a miss, and fills the cache in the background. */
  private load(call: Call, steps: readonly Step[] | undefined, key: Key | undefined, context: Context): Promise<void> {
    const callee = this.callee(call.to);
    const name = `${call.id} ${key?.text}`;
    const running = this.loads.get(name);
    if (running) return running;
    const loading = this.run(steps, context)
      .then(() => {
        this.background(callee.send({ ...call, action: 'write', isFill: true, network: undefined }, key, detached(context)));
      })
      .finally(() => this.loads.delete(name));
    if (callee.link.cache?.coalesces) this.loads.set(name, loading);
    return loading;
  }
}

function at(context: Context, index: number): Context {
  return { ...context, place: `${context.place}.${index}` };
}

/** Each run of a `repeat` has its own draws, also in its callees. A transaction stays with its row. */
function repeated(context: Context, run: number): Context {
  const inner = at(context, run);
  return context.transactions ? inner : { ...inner, seed: Math.floor(keptDraw(inner) * 2 ** 48) };
}

function detached(context: Context): Context {
  return { ...context, luck: newSeed(), transactions: undefined, batches: undefined };
}
