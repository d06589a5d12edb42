import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { capacityRowsOf } from '../../../src/analysis/measure/index.js';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import type { Finding } from '../../../src/model/index.js';
import { design, findings, repaired, value } from './design.js';

const COLD = 'cold_start: constant(1.2s)';

/** The backend of a study app. A client asks for all pictures of a deck at once, and the class has at most 112 connections. */
const studyApp = (pictures: number): string => `
  dataset study_data { size: 300MB }
  region aws "us-east-1" {
    concurrent_executions: 1000
    object_storage media
    api_gateway gateway
    identity_provider cognito
    function main_api { time: 147ms  ${COLD} }
    function sign_in { ${COLD} }
    function image_upload { ${COLD} }
    function assistants { ${COLD} }
    function chat_stream { ${COLD}  timeout: 4m }
    function chat_jobs { ${COLD}  timeout: 12m }
    function maintenance { ${COLD} }
    sql_database db { engine: postgres  managed: on  instance: "db.t4g.micro"  zone: 1  backup: on  holds: study_data  time: 3ms }
  }
  external_service model
  users learners { rate: 8/s }
  users chatters { count: 10 }
  users occasional { rate: 6/min }
  schedule hourly { every: 1h  count: 3 }
  schedule deck { once: on }

  flow api { learners -> gateway -> main_api -> db }
  flow login { occasional -> gateway -> sign_in -> cognito: login  sign_in -> db }
  flow upload { occasional -> gateway -> image_upload -> media: write  image_upload -> db: write }
  flow assistant { occasional -> gateway -> assistants -> db }
  flow chat { chatters -> chat_stream -> db  chat_stream -> model }
  flow ai_job { chatters -> chat_jobs -> db  chat_jobs -> model }
  flow maintain { hourly -> maintenance -> db: write }
  flow install {
    deck -> gateway -> main_api -> db: read
    parallel { repeat ${pictures} { deck -> gateway { protocol: "http2" } -> main_api -> db: read  deck -> media: read { size: 200KB } } }
  }

  scenario deploys { duration: 5m  at 1m: deploy main_api  expect errors(gateway) < 1% }
  scenario decks { load: learners * 1.1  duration: 5m  at 1m: run deck  expect errors(gateway) < 1% }`;

async function played(text: string, scenario: string): Promise<RunResults> {
  return simulateArchitecture(await design(text), { scenario, seed: 1, replications: 3 });
}

const aboutLimits = (all: readonly Finding[]): Finding[] => all.filter(({ code }) => /too-many-connections|account-limit/.test(code));

describe('a client that asks a function for all pictures at once', () => {
  test('fails for lack of connections with 150 pictures', async () => {
    const run = await played(studyApp(150), 'decks');
    const cause = { component: 'db', failure: { by: 'connection_limit', connections: 112 } };
    expect(run.expectations).toMatchObject([{ passed: false, cause }]);
    // 8.9/s for 5 minutes and 151 requests are 2,820. At least 150 - 112 of them fail.
    expect(value(run, 'components.gateway.errors')).toBeGreaterThan(38 / 2820);
    expect(value(run, 'components.gateway.errors')).toBeLessThan(0.03);
  });

  test.each([
    [150, 'deploys'],
    [10, 'decks'],
  ])('holds with %i pictures in %s', async (pictures, scenario) => {
    expect((await played(studyApp(pictures), scenario)).expectations).toMatchObject([{ passed: true }]);
  });

  test('gets one finding, whose fix works', { tags: 'release' }, async () => {
    const found = aboutLimits(await findings(studyApp(150)));
    expect(found.map(({ severity, code }) => `${severity} ${code}`)).toEqual(['warning function/too-many-connections']);
    expect(found[0]?.message).toMatch(/need 1[56]\d connections .*deck.*db accepts at most 112/);
    const fixed = await repaired(studyApp(150), (all) => aboutLimits(all)[0]?.fixes[0]);
    expect(fixed).toContain('pooler: on');
    expect(aboutLimits(await findings(fixed))).toEqual([]);
    expect((await played(fixed, 'decks')).expectations).toMatchObject([{ passed: true }]);
  });

  test('exceeds only the connections in the capacity table', async () => {
    const architecture = await design(studyApp(150));
    const rows = capacityRowsOf(architecture, solveArchitecture(architecture)).filter(({ when }) => when.type === 'scenario');
    // Beside the pictures: 8.8/s × 150ms of the API, and 8/s × 250ms of the chats.
    const demand = { text: expect.stringMatching(/^150 at once \+ 3\.\d+ instances = 153$/) };
    const limit = { text: 'floor(1GiB / 9,531,392B) = 112', origin: 'documented' };
    expect(rows.filter(({ state }) => state === 'exceeded')).toMatchObject([{ component: 'db', resource: 'connections', demand, limit }]);
    expect(rows.find(({ resource }) => resource === 'account instances')).toMatchObject({
      state: 'within',
      demand,
      limit: { value: 1000 },
    });
  });

  test('gets no finding with 10 pictures', async () => {
    expect(aboutLimits(await findings(studyApp(10)))).toEqual([]);
  });
});

test('half of a burst of 200 fails behind a server when the database has 100 connections', async () => {
  const text = `schedule page { once: on  count: 200 }
    function api { time: constant(150ms)  cold_start: constant(1s) }
    sql_database db { engine: postgres  connections: 100  time: 3ms }
    app_server web { time: 1ms  event_loop: on }
    flow load { page -> web -> api -> db: read }
    scenario burst { duration: 1m  at 10s: run page  expect errors(load) < 1% }`;
  expect(value(await played(text, 'burst'), 'flows.load.errors')).toBeCloseTo(0.5, 6);
  expect(aboutLimits(await findings(text))).toMatchObject([{ message: expect.stringMatching(/need 200 connections .* accepts 100 /) }]);
});
