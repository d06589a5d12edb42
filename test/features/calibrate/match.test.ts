import { describe, expect, test } from 'vitest';
import type { Series } from '../../../src/features/calibrate/measurements.js';
import { calibrated, period, production, route, SHOP } from './support.js';

const compared = async (text: string, ...series: Series[]) => (await calibrated(text, production(...series), { fits: false })).calibration;

describe('routes', () => {
  const FLOWS = `users u { rate: 9/s }
app_server a
flow one { route: "GET /orders/:id"  u -> a }
flow latest { route: "/orders/latest"  u -> a }
flow rest { route: "/orders/*"  u -> a }
flow login { route: "Sign in"  u -> a }
flow search { u -> a }
flow post_cart { u -> a }
flow cart "Cart" { u -> a }
flow twin { route: "/twin"  u -> a }
flow other_twin { route: "/twin"  u -> a }`;

  test('go to the most specific route, or else to a flow of their name', async () => {
    const expected = {
      'GET /orders/17': 'one',
      'GET /orders/{id}': 'one',
      'GET /orders/latest': 'latest',
      'DELETE /orders/:id': 'rest',
      'GET /orders/:id/items': 'rest',
      'Sign in': 'login',
      one: 'one',
      'GET /api/v1/search': 'search',
      'POST /cart': 'post_cart',
      'GET /cart': 'cart',
    };
    const { matches } = await compared(FLOWS, ...Object.keys(expected).map((name) => route(name, 1)));
    expect(Object.fromEntries(matches.map(({ measured, name }) => [measured, name]))).toEqual(expected);
  });

  test('without a flow are listed by their share, with the edit that matches them', async () => {
    const { unmatched, verdict } = await compared(FLOWS, route('/twin', 10), route('GET /serch?q=private', 30), route('one', 10));
    expect(unmatched).toMatchObject([
      { name: 'GET /serch', share: 0.6, advice: 'add `route: "GET /serch"` to its flow, probably search' },
      { name: '/twin', share: 0.2, advice: 'it fits twin, other_twin: write `route: "/twin"` in only one of them' },
    ]);
    expect(verdict).not.toBe('agrees');
  });

  test('of one flow are joined: the rates add up, and the mean is weighted', async () => {
    const timed = (name: string, rate: number, mean: number) =>
      route(name, rate, { latency: { mean: { value: mean, noise: 0.001 }, p99: { value: 1, noise: 0.1 } } });
    const { comparisons } = await compared(SHOP, timed('GET /products/1', 30, 0.02), timed('GET /products/2', 10, 0.1), route('order', 10));
    expect(comparisons.find(({ metric }) => metric === 'rate')?.measured).toBe(50);
    expect(comparisons.filter(({ unit }) => unit === 's')).toMatchObject([{ metric: 'mean', measured: expect.closeTo(0.04) as number }]);
  });

  test('that the design lacks are a drift, unless they are ignored', async () => {
    const source = production(route('browse', 40), route('order', 10), route('GET /static/app.js', 50));
    expect((await calibrated(SHOP, source)).calibration.verdict).toBe('drifted');
    expect((await calibrated(SHOP, source, { ignore: ['/static/*'] })).calibration).toMatchObject({ verdict: 'agrees', unmatched: [] });
  });
});

describe('components', () => {
  const PARTS = `users u { rate: 10/s }
load_balancer lb
app_server order_service { replicas: 2 }
app_server mail "Mailer"
cache sessions
sql_database db
sql_database archive
flow f { u -> lb -> order_service -> sessions: read  order_service -> db: write }`;
  const component = (subject: { name?: string; software?: string }): Series => ({
    subject: { type: 'component', ...subject },
    periods: [{}],
  });
  const call = (from: string, to: string): Series => ({ subject: { type: 'call', from, to }, periods: [period(10)] });

  test('match by name, title or software, and an ambiguous software matches none', async () => {
    const subjects = [{ name: 'Order-SVC' }, { name: 'Mailer' }, { software: 'redis' }, { name: 'upstream' }, { software: 'postgresql' }];
    const { matches, unmatched } = await compared(PARTS, ...subjects.map(component));
    expect(matches.map(({ name }) => name)).toEqual(['order_service', 'mail', 'sessions', 'order_service']);
    expect(unmatched).toMatchObject([{ advice: 'it fits db, archive: give one of them the title "postgresql"' }]);
  });

  test.each([
    ['a declared call', [call('order_service', 'db')], 'agrees'],
    ['a call through a load balancer', [call('lb', 'order_service')], 'agrees'],
    ['an undeclared call', [call('order_service', 'mail')], 'drifted'],
    ['a callee that can have another name', [call('order_service', 'pg-main')], 'unknown'],
    ['a callee beside all declared ones', [call('order_service', 'db'), call('order_service', 'fraud')], 'drifted'],
  ])('%s: %#', async (_, calls, verdict) => {
    expect((await compared(PARTS, ...calls)).verdict).toBe(verdict);
  });

  test('give the load with the shares of another source', async () => {
    const design = `cache store\n${SHOP.replace('clients -> api', 'clients -> api -> store: read')
      .replace('80%', '20%')
      .replace(/20%(?=\s+route: "POST)/, '80%')}`;
    const lookups = {
      subject: { type: 'component', name: 'store' },
      periods: [period(40, { hitRatio: { value: 0.9, noise: 0.01 } })],
    } as const;
    const { calibration } = await calibrated(design, [production(route('browse', 40), route('order', 10)), production(lookups)], {
      fits: false,
    });
    expect(calibration.comparisons.at(-1)).toMatchObject({ metric: 'hit_ratio', load: { value: expect.closeTo(50) as number } });
  });

  test('give the load when no source has the requests of users', async () => {
    const busy = {
      subject: { type: 'component', name: 'api' },
      periods: [period(90, { utilisation: { value: 0.9, noise: 0.01 } })],
    } as const;
    expect((await compared(SHOP, busy)).comparisons).toMatchObject([
      { subject: 'api', metric: 'rate', designed: expect.closeTo(50) as number, verdict: 'drifted' },
      { metric: 'utilisation', designed: expect.closeTo(0.9) as number, verdict: 'agrees' },
    ]);
  });
});
