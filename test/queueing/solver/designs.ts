/** Small designs with results that can be computed by hand, and the formulas. Times are in seconds. The default tolerance is 1e-4. */
export interface Design {
  readonly name: string;
  readonly text: string;
  readonly figures: Readonly<Record<string, number>>;
  /** Tolerance of the solver as a ratio. */
  readonly within?: number;
}

const { exp, log, max, sqrt } = Math;
const users = (rate: number): string => `users u { rate: ${rate}/s }\n`;
/** A server with a service time of 0, for the time of its calls. */
const caller = 'app_server a { time: 0ms }\n';
/** A component with so many servers that no request waits. */
const many = (name: string, time = 'exponential(10ms)'): string => `app_server ${name} { time: ${time}  concurrency: 100000 }\n`;

const full = 0.8 ** 3 / (1 + 0.8 + 0.8 ** 2 + 0.8 ** 3);
const lost = fixedPoint((share) => (0.5 * (1 + share)) / (1 + 0.5 * (1 + share)));
const late = exp(-2);
const even = fixedPoint((found) => exp(-(1 - found) / 0.8));
const hit = (0.1 * 60) / (1 + 0.1 * 60);

export const designs: readonly Design[] = [
  {
    name: 'M/M/1 with two waiting places: p(n) ~ 0.8^n for up to three requests inside',
    text: `${users(80)}app_server s { time: exponential(10ms)  queue: 2 }\nflow f { u -> s }`,
    figures: {
      'flows.f.errors': full,
      'components.s.utilisation': 0.8 * (1 - full),
      'flows.f.mean': (0.8 + 2 * 0.8 ** 2 + 3 * 0.8 ** 3) / (1 + 0.8 + 0.8 ** 2 + 0.8 ** 3) / (80 * (1 - full)),
    },
  },
  {
    name: 'M/D/3 without a queue at two erlangs: B = (8/6) / (1 + 2 + 2 + 8/6) for any service time',
    text: `${users(200)}app_server s { time: constant(10ms)  replicas: 3  queue: 0 }\nflow f { u -> s }`,
    figures: { 'flows.f.errors': 4 / 19, 'flows.f.mean': 0.01, 'components.s.utilisation': (2 / 3) * (15 / 19) },
  },
  {
    name: 'M/M/2 at one erlang: a third of the requests wait, for 10 ms / (2 − 1)',
    text: `${users(100)}app_server s { time: exponential(10ms)  replicas: 2 }\nflow f { u -> s }`,
    figures: { 'flows.f.mean': 0.01 + 0.01 / 3, 'components.s.queue_length': 1 / 3 },
  },
  {
    name: 'M/D/1 at 50%: the wait is half of ρs / (1 − ρ)',
    text: `${users(50)}app_server s { time: constant(10ms) }\nflow f { u -> s }`,
    figures: { 'flows.f.mean': 0.015 },
  },
  {
    name: 'M/G/1 with a squared coefficient of variation of 4: the wait is (1 + 4) / 2 of ρs / (1 − ρ)',
    text: `${users(50)}app_server s { time: hyperexponential(mean: 10ms, scv: 4) }\nflow f { u -> s }`,
    figures: { 'flows.f.mean': 0.035 },
  },
  {
    name: 'D/M/1: σ = e^(−(1 − σ) / ρ) of the requests wait',
    text: `users u { rate: 80/s  arrivals: constant }\napp_server s { time: exponential(10ms) }\nflow f { u -> s }`,
    figures: { 'flows.f.mean': 0.01 / (1 - even) },
  },
  {
    name: 'two stations in sequence behave like separate M/M/1 queues (Jackson)',
    text: `${users(80)}app_server s { time: exponential(10ms) }\napp_server t { time: exponential(5ms) }\nflow f { u -> s -> t }`,
    figures: { 'flows.f.mean': 0.05 + 0.005 / 0.6, 'components.t.mean': 0.005 / 0.6 },
  },
  {
    name: 'the slowest of three parallel calls takes 1 + 1/2 + 1/3 of their mean',
    text: `${users(10)}${caller}${many('b')}${many('c')}${many('d')}flow f { u -> a\n parallel {\n a -> b\n a -> c\n a -> d\n } }`,
    figures: { 'flows.f.mean': 0.01 * (1 + 1 / 2 + 1 / 3), 'flows.f.p50': -0.01 * log(1 - 0.5 ** (1 / 3)) },
    within: 0.003,
  },
  {
    name: 'a read of two of three replicas waits for both, a write waits for the second of three',
    text:
      `${users(10)}wide_column_database w { replicas: 3  N: 3  R: 2  W: 2  time: { read: exponential(10ms), write: exponential(10ms) }  concurrency: 100000 }\n` +
      'flow f { u -> w: read }\nflow g { u -> w: write }',
    figures: { 'flows.f.mean': 0.01 * (1 / 2 + 1), 'flows.g.mean': 0.01 * (1 / 3 + 1 / 2) },
    within: 0.002,
  },
  {
    name: 'a cache of a thousand equal keys, each used every 10,000 s, with a TTL of 60,000 s: one miss for 6 hits',
    text:
      `${users(0.1)}${many('a', '0ms')}cache c { ttl: 60000s  keys: 1000  popularity: uniform  time: constant(1ms)  concurrency: 100000 }\n` +
      `sql_database d { time: { read: exponential(20ms) }  concurrency: 100000 }\nflow f { u -> a -> c: read\n on miss -> d: read }`,
    figures: { 'components.c.hit_ratio': hit, 'flows.f.mean': 0.001 + (1 - hit) * 0.02, 'components.d.throughput': 0.1 * (1 - hit) },
  },
  {
    name: 'two users with a think time of 90 ms at a server that takes 10 ms: one in ten requests waits',
    text: `users u { count: 2  think: exponential(90ms) }\napp_server s { time: exponential(10ms) }\nflow f { u -> s }`,
    figures: { 'flows.f.mean': 0.011, 'flows.f.throughput': 2 / 0.101 },
  },
  {
    name: 'three users without think time at two equal servers in sequence: n / (n + 1) of the capacity',
    text: `users u { count: 3  think: 0s }\napp_server s { time: exponential(10ms) }\napp_server t { time: exponential(10ms) }\nflow f { u -> s -> t }`,
    figures: { 'flows.f.throughput': 75, 'components.s.utilisation': 0.75, 'flows.f.mean': 0.04 },
  },
  {
    name: 'a thousand users at a server for 100 requests per second: waiting fills the rest of the cycle',
    text: `users u { count: 1000  think: exponential(1s) }\napp_server s { time: exponential(10ms) }\nflow f { u -> s }`,
    figures: { 'flows.f.throughput': 100, 'flows.f.mean': 9 },
  },
  {
    name: 'two groups of users of one server: each waits for the rest of its cycle',
    text:
      `users u { count: 500  think: exponential(1s) }\nusers v { count: 500  think: exponential(1s) }\napp_server s { time: exponential(10ms) }\n` +
      'flow f { u -> s }\nflow g { v -> s }',
    figures: { 'flows.f.throughput': 50, 'flows.f.mean': 9, 'flows.g.mean': 9 },
    within: 0.02,
  },
  {
    name: 'two groups of users with a server each: their waits are independent',
    text:
      'users u { count: 500  think: exponential(1s) }\nusers v { count: 500  think: exponential(1s) }\n' +
      'app_server s { time: exponential(10ms) }\napp_server t { time: exponential(20ms) }\nflow f { u -> s }\nflow g { v -> t }',
    figures: { 'flows.f.throughput': 100, 'flows.g.throughput': 50, 'flows.f.mean': 4, 'flows.g.mean': 9 },
    within: 0.02,
  },
  {
    name: 'a thousand users at a server with constant services: the latency is the same, and availability is 1',
    text: 'users u { count: 1000  think: exponential(1s) }\napp_server s { time: constant(10ms) }\nflow f { u -> s }',
    // About a hundred users are thinking. They arrive evenly and leave at random, so their number varies by half of that.
    figures: { 'flows.f.throughput': 100, 'flows.f.mean': 9, 'flows.f.availability': 1, 'flows.f.p99': 9 + 2.326 * 0.01 * sqrt(50) },
    within: 0.02,
  },
  {
    name: 'p99 of a thousand users at one server is close to the median: a wait for about nine hundred services',
    text: 'users u { count: 1000  think: exponential(1s) }\napp_server s { time: exponential(10ms) }\nflow f { u -> s }',
    figures: { 'flows.f.p50': 9, 'flows.f.p99': 9 + 2.326 * 0.01 * sqrt(100 + 900) },
    within: 0.02,
  },
  {
    name: 'a much later retry at half an erlang and one server without a queue: B = a / (1 + a) with a = (1 + B) / 2',
    text: `${users(50)}${caller}app_server s { time: exponential(10ms)  queue: 0 }\nflow f { u -> a -> s { retries: 1, backoff: 1h } }`,
    figures: { 'components.s.errors': lost, 'flows.f.errors': lost ** 2 },
  },
  {
    name: 'a timeout of twice the mean with one retry: e^−2 of the tries and e^−4 of the requests time out',
    text: `${users(10)}${caller}${many('b')}flow f { u -> a -> b { timeout: 20ms, retries: 1 } }`,
    figures: {
      'flows.f.errors': late ** 2,
      'components.b.throughput': 10 * (1 + late) * (1 - late),
      // A try that is in time takes (10 − 30 e^−2) / (1 − e^−2) ms.
      'flows.f.mean': (0.01 - 0.03 * late) / (1 - late) + (0.02 * late) / (1 + late),
    },
    within: 0.002,
  },
  {
    name: 'three of ten requests make two further calls',
    text: `${users(10)}${many('a')}${many('b', 'exponential(20ms)')}flow f { u -> a\n 30% { repeat 2 { a -> b } } }`,
    figures: { 'flows.f.mean': 0.01 + 0.3 * 2 * 0.02, 'components.b.throughput': 6 },
  },
  {
    name: 'an asynchronous call uses the callee and does not add to the latency',
    text: `${users(50)}${many('a')}app_server b { time: exponential(10ms) }\nflow f { u -> a ~> b }`,
    figures: { 'flows.f.mean': 0.01, 'components.b.utilisation': 0.5, 'components.b.mean': 0.02 },
  },
  {
    name: 'a load balancer with random choice: two queues at 40% utilisation',
    text: `${users(80)}load_balancer l { algorithm: random  time: 0ms }\napp_server s { time: exponential(10ms)  replicas: 2 }\nflow f { u -> l -> s }`,
    figures: { 'components.s.mean': 0.01 / 0.6, 'flows.f.mean': 0.01 / 0.6 },
  },
  {
    name: 'an offered load of twice the capacity: half of the requests are answered',
    text: `${users(200)}app_server s { time: exponential(10ms) }\nflow f { u -> s }`,
    figures: { 'flows.f.throughput': 100, 'flows.f.errors': 0.5, 'components.s.utilisation': 1 },
  },
  {
    name: 'one station with 25% slow requests: the wait is λE[S²] / 2(1 − ρ), with E[S²] over both classes',
    text:
      `${users(40)}app_server s { time: { read: constant(10ms), write: constant(30ms) } }\n` +
      'flow f { share: 75%  u -> s: read }\nflow g { share: 25%  u -> s: write }',
    figures: {
      'components.s.utilisation': 0.6,
      'flows.f.mean': 0.01 + (40 * (0.75 * 0.01 ** 2 + 0.25 * 0.03 ** 2)) / 2 / 0.4,
      'flows.g.mean': 0.03 + (40 * (0.75 * 0.01 ** 2 + 0.25 * 0.03 ** 2)) / 2 / 0.4,
    },
  },
];

/** Fixed point between 0 and 1 of a function with a small slope. */
function fixedPoint(next: (value: number) => number): number {
  let value = 0.5;
  for (let round = 0; round < 500; round++) value = next(value);
  return max(0, value);
}
