import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { cheapestDesign, spaceOf } from '../../../src/features/optimize/search/cheapest.js';
import { costOf } from '../../../src/features/edits/price.js';
import { variablesOf, type Choice } from '../../../src/features/edits/variables.js';
import { design, value } from '../../catalogue/kinds/design.js';
import { isCampaign } from '../../support/campaign.js';
import { finished } from './designs.js';

const service = fc.record({
  replicas: fc.integer({ min: 3, max: 8 }),
  concurrency: fc.constantFrom(1, 2, 4),
  busy: fc.integer({ min: 10, max: 55 }),
});
const shape = fc.record({
  rate: fc.integer({ min: 200, max: 3000 }),
  web: service,
  api: service,
  third: fc.constantFrom('cache', 'database', 'service'),
  shards: fc.integer({ min: 2, max: 4 }),
  /** The limit of p99 relative to its value as written. Near 1, the components compete for it. */
  slack: fc.constantFrom(1.2, 1.3, 1.5, 1.8, 2.5),
  headroom: fc.constantFrom(1, 1.5),
});
type Shape = typeof shape extends fc.Arbitrary<infer T> ? T : never;

function textOf({ rate, web, api, third, shards }: Shape): string {
  const micros = (servers: number, percent: number): string => `${Math.round((1e4 * servers * percent) / rate)}us`;
  const body = ({ replicas, concurrency, busy }: Shape['web']): string =>
    `{ replicas: ${replicas}  concurrency: ${concurrency}  time: ${micros(replicas * concurrency, busy)} }`;
  const database = `sql_database db { holds: rows  replicas: 2  shards: ${shards}  instance: "db.m7g.xlarge"  time: ${micros(8 * shards, 25)} }`;
  const rest = {
    service: `app_server back ${body({ ...api, concurrency: 1 })}\nflow f { people -> web -> api -> back }`,
    database: `${database}\nflow f { people -> web -> api -> db: read }`,
    cache: `${database.replace('instance: "db.m7g.xlarge"', 'concurrency: 4')}
      cache pages { content: rows  capacity: 9GiB  replicas: 2  ttl: 7d }
      flow f { people -> web -> api\n api -> pages: read\n on miss -> db: read }`,
  }[third];
  return `users people { rate: ${rate}/s }
    dataset rows { objects: 10M  object_size: 4KiB  popularity: zipf(0.8) }
    web_server web ${body(third === 'service' ? web : { ...web, concurrency: 1 })}
    app_server api ${body(api)}
    ${rest}\n`;
}

/** Sizes above the written one that a variable keeps, so that all combinations can be tried. */
const ABOVE = isCampaign ? { replicas: 4, other: 1 } : { replicas: 0, other: 0 };
const SHAPES = await fc.sample(shape, { seed: 26, numRuns: 20 });

test.each(isCampaign ? [...SHAPES.keys()] : [2])(
  'the search ends within one percent of the cheapest of all designs: design %i',
  async (number) => {
    const drawn = SHAPES[number];
    if (!drawn) throw new Error('No such design');
    const p99 = value(solveArchitecture(await design(textOf(drawn))), 'flows.f.p99');
    const architecture = await design(`${textOf(drawn)}expect p99(f) < ${Math.round(1e6 * p99 * drawn.slack)}us`);
    const variables = variablesOf(architecture, solveArchitecture(architecture))
      .filter(({ id }) => id !== 'db.replication_factor')
      .map((each) => ({ ...each, sizes: each.sizes.slice(0, each.written + 1 + (each.isPool ? ABOVE.replicas : ABOVE.other)) }));
    const space = spaceOf(architecture, variables, drawn.headroom, {});
    const { best } = finished(cheapestDesign(space));
    if (!best) throw new Error('The search found no design');
    expect(space.judge.violations(space.designOf(best.choice))).toEqual([]);

    const all = variables.reduce<Choice[]>(
      (choices, { sizes }) => choices.flatMap((choice) => sizes.map((_size, index) => [...choice, index])),
      [[]],
    );
    expect(space.candidates.length).toBeLessThan(all.length / 2);
    const cheaper = all.filter((choice) => {
      const tried = space.designOf(choice);
      return costOf(solveArchitecture(tried)) * 1.01 < best.cost && space.judge.violations(tried).length === 0;
    });
    expect(cheaper).toEqual([]);
  },
  600_000,
);
