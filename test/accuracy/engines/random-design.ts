import { storeState } from '../../../src/queueing/network/index.js';
import { Drawing } from './drawing.js';
import { DesignText, number, seconds, type Part } from './design-text.js';

const ALGORITHMS = [
  'round_robin',
  'least_connections',
  'least_response_time',
  'power_of_two',
  'random',
  'ip_hash',
  'weighted_round_robin',
] as const;

/** Maximum depth of the calls of servers, and number of components. */
const MAX_DEPTH = 3;
const MAX_PARTS = 14;

/** Requests per second that reach a part of a flow, and the time that they have taken without waiting. */
interface Caller {
  readonly part: Part;
  readonly rate: number;
  readonly depth: number;
}

/**
 * The text of a random design with all features that affect rates and latencies: balancer algorithms, caches, closed users, threads,
 * connection limits and poolers, hedged calls, retries, timeouts, parallel and repeated calls, queues with workers, functions, several
 * regions, bursts, schedules, limited queues and expectations. The same seed gives the same text.
 */
export function randomDesign(seed: number): string {
  return new DesignWriter(new Drawing(seed * 7919 + 101)).write();
}

class DesignWriter {
  private readonly text: DesignText;

  constructor(private readonly draw: Drawing) {
    this.text = new DesignText(draw);
  }

  write(): string {
    const { draw, text } = this;
    const flows = draw.one(1, 1, 1, 2, 2, 3);
    const rate = draw.scale(20, 2000);
    for (let flow = 0; flow < flows; flow++) {
      const source =
        flow === 0 || draw.chance(0.3) ? this.source(flow, draw.chance(0.15), rate / flows) : this.source(flow, false, rate / flows);
      this.flow(flow, source, rate / flows);
    }
    if (draw.chance(0.06)) this.schedule(rate);
    return text.finish();
  }

  private source(flow: number, isClosed: boolean, rate: number): string {
    const { draw, text } = this;
    const name = `u${flow}`;
    const places = text.regions > 0 && draw.chance(0.4) ? '  from: { europe: 60%, north_america: 40% }' : '';
    if (isClosed) {
      const think = draw.scale(0.1, 3);
      text.declare(`users ${name} { count: ${Math.max(1, Math.round(rate * think))}  think: ${seconds(think)}${places} }`);
      return name;
    }
    const arrivals = draw.chance(0.8) ? '' : `  arrivals: ${draw.one('constant', `bursty(scv: ${draw.whole(2, 8)})`)}`;
    text.declare(`users ${name} { rate: ${number(rate)}/s${arrivals}${places} }`);
    return name;
  }

  /** A burst of requests at regular intervals, to a part that other flows use as well. */
  private schedule(rate: number): void {
    const { draw, text } = this;
    const target = text.servers[0];
    if (!target) return;
    // Short enough for a simulation to cover many runs.
    const every = draw.scale(20, 2000) / rate;
    const count = Math.max(1, Math.round(draw.between(0.05, 0.3) * target.rate * every));
    text.declare(`schedule nightly { every: ${seconds(every)}  count: ${Math.min(10_000, count)} }`);
    text.flow('reports', [`nightly -> ${target.name}`]);
    target.work(Math.min(rate, count / every));
  }

  private flow(flow: number, source: string, rate: number): void {
    const { draw, text } = this;
    const steps: string[] = [];
    const front = draw.chance(0.12) ? `${this.front(rate)} -> ` : '';
    const first = this.server(rate, 0);
    steps.push(`${source} -> ${front}${this.balancer(first, rate)}${first.name}`);
    steps.push(...this.calls({ part: first, rate, depth: 0 }));
    const name = `f${flow}`;
    text.flow(name, steps);
    text.expect(name, first.name);
  }

  private front(rate: number): string {
    const { draw, text } = this;
    const name = text.name('g');
    if (draw.chance(0.4)) text.declare(`cdn ${name} { objects: ${draw.whole(100, 20_000)}  ttl: ${draw.one('1m', '1h')} }`);
    else text.declare(`api_gateway ${name} { rate_limit: ${number(rate * draw.between(0.9, 3))}/s }`);
    return name;
  }

  /** The text of a load balancer in front of a part, and of the arrow between them. Empty without one. */
  private balancer(part: Part, rate: number): string {
    const { draw, text } = this;
    if (part.balanced || !draw.chance(0.5)) return part.balanced ? `${part.balanced} -> ` : '';
    const name = text.name('lb');
    const shed = draw.chance(0.04) ? `  shed: ${draw.whole(70, 95)}%` : '';
    const limit = draw.chance(0.06) ? `  rate_limit: ${number(rate * draw.between(0.8, 2))}/s` : '';
    const breaker = draw.chance(0.08) ? '  circuit_breaker: { errors: 50% }' : '';
    text.declare(`load_balancer ${name} { algorithm: ${draw.one(...ALGORITHMS)}${shed}${limit}${breaker} }`);
    part.balanced = name;
    return `${name} -> `;
  }

  private server(rate: number, depth: number): Part {
    const { draw, text } = this;
    const known = text.servers.filter((each) => each.depth > depth);
    if (depth > 0 && known.length > 0 && draw.chance(0.15)) {
      const [again] = known;
      if (again) {
        again.work(rate);
        return again;
      }
    }
    const kind = draw.one('app_server', 'app_server', 'app_server', 'app_server', 'web_server', 'function');
    const part = text.part(kind, depth);
    part.work(rate);
    if (kind === 'function') return part;
    if (draw.chance(0.12)) part.options.push(`queue: ${draw.whole(2, 50)}`);
    if (kind === 'app_server') {
      if (draw.chance(0.12)) part.threads = draw.scale(1.1, 10);
      if (draw.chance(0.05)) part.options.push(`timeout: ${draw.one('200ms', '1s', '5s')}`);
      if (draw.chance(0.04)) part.options.push('contention: 5%');
      if (draw.chance(0.03)) part.options.push('codel: { }');
    }
    return part;
  }

  /** The calls that a server makes for each request. */
  private calls(caller: Caller): string[] {
    const { draw, text } = this;
    const steps: string[] = [];
    const count = caller.depth >= MAX_DEPTH || text.size >= MAX_PARTS ? 1 : draw.whole(1, 3);
    for (let call = 0; call < count; call++) steps.push(...this.statement(caller));
    return steps;
  }

  private statement(caller: Caller): string[] {
    const { draw, text } = this;
    const { part, rate, depth } = caller;
    const kind = draw.between(0, 1);
    if (kind < 0.3 || depth >= MAX_DEPTH || text.size >= MAX_PARTS) return [this.data(caller)];
    if (kind < 0.48) return this.cached(caller);
    if (kind < 0.72) {
      const callee = this.server(rate, depth + 1);
      const options = this.options();
      const isNew = callee.visits === 1;
      const call = `${part.name} -> ${this.balancer(callee, rate)}${callee.name}${options}`;
      return [call, ...(isNew ? this.calls({ part: callee, rate, depth: depth + 1 }) : [])];
    }
    if (kind < 0.82) {
      const branches = Array.from({ length: draw.one(2, 2, 3, 5, 8) }, () => '');
      const same = draw.chance(0.4) ? this.data(caller) : null;
      const calls = branches.map((_, index) => (same === null ? this.data(caller) : index === 0 ? same : this.repeated(same, rate)));
      return ['parallel {', ...calls.map((each) => `  ${each}`), '}'];
    }
    if (kind < 0.9) {
      const times = draw.one(2, 3, 5, 10);
      return [`repeat ${times} { ${this.data({ ...caller, rate: rate * times })} }`];
    }
    if (kind < 0.95) {
      const share = draw.whole(5, 80);
      return [`${share}% { ${this.data({ ...caller, rate: (rate * share) / 100 })} }`];
    }
    const queue = text.queue(rate);
    return [`${part.name} -> ${queue.name}: publish`, `${queue.name} ~> ${queue.worker}`];
  }

  /** The same call again, with its load. */
  private repeated(call: string, rate: number): string {
    this.text.stores.find((each) => call.includes(`-> ${each.name}:`))?.work(rate);
    return call;
  }

  /** A call of a database. */
  private data({ part, rate }: Caller): string {
    const { draw, text } = this;
    const known = text.stores.length > 0 && draw.chance(0.35) ? draw.one(text.stores[0], ...text.stores) : undefined;
    const store = known ?? text.store();
    store.work(rate);
    return `${part.name} -> ${store.name}: ${draw.chance(0.75) ? 'read' : 'write'}${this.options()}`;
  }

  private cached(caller: Caller): string[] {
    const { draw, text } = this;
    const name = text.name('c');
    const keys = Math.round(draw.scale(50, 50_000));
    const entries = Math.max(10, Math.round(keys * draw.scale(0.05, 3)));
    const ttl = draw.chance(0.7) ? draw.scale(5, 3600) : null;
    const eviction = draw.one('lru', 'lru', 'lru', 'lfu', 'fifo', 'random');
    const exponent = draw.one(0, 0.7, 0.9, 1.1);
    const stampede = draw.chance(0.15) ? '  stampede: lock' : '';
    text.declare(
      `cache ${name} { keys: ${keys}  capacity: ${entries}KiB  entry_size: 1KiB  entry_overhead: 0B  eviction: ${eviction}${ttl === null ? '' : `  ttl: ${seconds(ttl)}`}  popularity: ${exponent === 0 ? 'uniform' : `zipf(${exponent})`}${stampede}${text.place()} }`,
    );
    const popularity = exponent === 0 ? ({ type: 'uniform' } as const) : ({ type: 'zipf', exponent } as const);
    const { hitRatio } = storeState({ owner: name, eviction, entries, ttl, keys, popularity, consistency: 'ttl' }, caller.rate);
    const miss = this.data({ ...caller, rate: caller.rate * Math.max(0.02, 1 - hitRatio) });
    return [`${caller.part.name} -> ${name}: read`, `  on miss -> ${miss.replace(/^\w+ -> /, '')}`];
  }

  /** Options of a call. */
  private options(): string {
    const { draw } = this;
    const options: string[] = [];
    if (draw.chance(0.12)) {
      options.push(`timeout: ${seconds(draw.scale(0.1, 3))}`);
      if (draw.chance(0.7)) options.push(`retries: ${draw.whole(1, 3)}`, `backoff: ${draw.one('10ms', '100ms')}`);
    }
    if (draw.chance(0.025)) options.push(`hedge_after: ${seconds(draw.scale(0.02, 0.3))}`);
    return options.length > 0 ? ` { ${options.join(', ')} }` : '';
  }
}
