import { describe, expect, test } from 'vitest';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { Party, RegionPlan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { example } from '../../design.js';
import { notesOf, only, planned, shop } from '../../planned.js';

const name = (party: Party): string => (party.party === 'internet' ? 'internet' : party.key);
/** `web -> api:8080` */
const rules = (region: RegionPlan): string[] => region.access.map(({ from, to, port }) => `${name(from)} -> ${name(to)}:${port}`).sort();

describe('Access rules follow the flows of the design', () => {
  test('the shop has rules for its flows, for the redirect to HTTPS and for AWS APIs', async () => {
    expect(rules(only(plan(await example('shop.arch'))))).toEqual([
      'api -> internet:443',
      'api -> orders:5432',
      'api -> product_cache:6379',
      'balancer -> web:8080',
      'internet -> balancer:443',
      'internet -> balancer:80',
      'web -> api:8080',
      'web -> internet:443',
    ]);
  });

  test('components without a common flow cannot connect', async () => {
    const region = only(await planned(`${shop({})}\n app_server idle { in: home }\n cache lonely { in: home }`));
    expect(rules(region).filter((rule) => /idle|lonely/.test(rule))).toEqual(['idle -> internet:443']);
  });

  test('the caller of a cache also calls the database behind it', async () => {
    const of = await planned(`
      users u { rate: 1/s }
      load_balancer lb {}
      app_server api {}
      cache c {}
      sql_database db {}
      flow f { u -> lb -> api -> c -> db }`);
    expect(rules(only(of))).toContain('api -> db:5432');
    expect(rules(only(of)).join()).not.toContain('c -> db');
    expect(notesOf(of, 'c')).toContain('does not read through');
  });

  test('a call from a database gets a note and no rule', async () => {
    const of = await planned(`users u { rate: 1/s } app_server api {} sql_database a {} sql_database b {} flow f { u -> api -> a -> b }`);
    expect(rules(only(of)).join()).not.toContain('b');
    expect(notesOf(of, 'a')).toContain('`b`');
  });

  test('a server that users call directly gets a note on load balancers and no rule', async () => {
    const of = await planned(`users u { rate: 1/s } web_server web { public: on } u -> web`);
    expect(rules(only(of))).toEqual(['web -> internet:443']);
    expect(notesOf(of, 'web')).toContain('load balancer');
  });

  test('a load balancer without users is internal, although the default is public', async () => {
    const region = only(await planned(`
      users u { rate: 1/s }
      load_balancer outer {}
      web_server web {}
      load_balancer inner {}
      app_server api {}
      u -> outer -> web -> inner -> api`)); // prettier-ignore
    expect(region.balancers.map(({ origin, public: open }) => [origin.key, open])).toEqual([
      ['outer', true],
      ['inner', false],
    ]);
    expect(rules(region)).toContain('web -> inner:80');
    expect(rules(region)).not.toContain('internet -> inner:80');
  });

  test('a call to a database in another region gets a peering connection and a rule in both regions', async () => {
    const of = await planned(`
      region east "us-east-1" {} region west "eu-west-1" {}
      users u { rate: 1/s }
      load_balancer lb { in: east }
      web_server web { in: east }
      sql_database db { in: west }
      u -> lb -> web -> db`); // prettier-ignore
    expect(of.regions.map(({ code, network }) => [code, network.cidr])).toEqual([
      ['us-east-1', '10.0.0.0/16'],
      ['eu-west-1', '10.1.0.0/16'],
    ]);
    expect(of.peerings).toEqual([{ from: 'east', to: 'west', ways: [{ from: 'east', to: 'west' }] }]);
    const [east, west] = of.regions;
    expect(east && rules(east)).toContain('web -> west:5432');
    expect(west && rules(west)).toEqual(['east -> db:5432']);
    // The secret is replicated to the region of the caller.
    expect(west?.databases[0]).toMatchObject({ calledFrom: ['east'] });
    expect(notesOf(of, 'web')).not.toContain('another region');
  });

  test('two regions that call databases of each other share one peering connection', async () => {
    const of = await planned(`
      region east "us-east-1" {} region west "eu-west-1" {}
      app_server a { in: east } app_server b { in: west } sql_database x { in: east } sql_database y { in: west }
      a -> y b -> x`); // prettier-ignore
    expect(of.peerings).toEqual([
      { from: 'east', to: 'west', ways: [{ from: 'east', to: 'west' }, { from: 'west', to: 'east' }] }, // prettier-ignore
    ]);
  });

  test('any other call to another region gets a note and no rule', async () => {
    const of = await planned(`
      region east "us-east-1" {} region west "eu-west-1" {}
      app_server a { in: east } app_server b { in: west } cache c { in: west }
      a -> b a -> c`); // prettier-ignore
    expect(of.peerings).toEqual([]);
    expect(of.regions.flatMap(rules)).toEqual(['a -> internet:443', 'b -> internet:443']);
    expect(notesOf(of, 'a')).toContain('It calls `b` in another region. No connection is exported');
    expect(notesOf(of, 'a')).toContain('It calls `c` in another region. No connection is exported');
  });
});
