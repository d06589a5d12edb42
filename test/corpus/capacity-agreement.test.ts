import { expect, test } from 'vitest';
import { design } from '../catalogue/kinds/design.js';
import { sampled } from '../support/sample.js';
import { comparedWithSimulation } from './capacity-uses.js';
import { corpusDesign, corpusDesigns, isCostlyDesign } from './designs.js';

/** The resources whose use differs from the simulated one, by design. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  // Threads and consumers are held while their calls wait, or while a batch fills. The solver only approximates that time.
  'jobs/chatwoot': ['the consumer group of sidekiq on events'],
  'jobs/mastodon': ['the thread pool of sidekiq', 'the consumer group of sidekiq on ingress', 'the consumer group of sidekiq on local'],
  'options/forms-inline': ['the thread pool of runner'],
  'options/forms-solid-queue': ['the thread pool of runner'],
  'options/forms-sqs': ['the thread pool of runner'],
  'options/tracker-fargate': ['the consumer group of calculator on actions'],
  'options/tracker-lambda': ['the consumer group of calculator on actions'],
  'ordinary/fleet': ['the consumer group of indexer on positions'],
  'round-2/internal-crm': ['the worker pool of django'],
  'round-3/digital-wallet': ['the consumer group of auditor on transfers'],
  'round-3/home-timeline': ['the consumer group of spreader on posted'],
  'round-3/typeahead': ['the consumer group of counter on searches', 'trie'],
  'systems/avocados': ['the thread pool of server'],
  'systems/blog': ['the worker pool of wordpress'],
  'systems/tags': ['the thread pool of tagging'],
  'systems/vaccines': ['the thread pool of web'],
  // The simulation covers too few requests of these parts, or too short a time for them.
  'ordinary/crawler': [
    'the rate limit of store',
    'indexer',
    'the consumer group of fetcher on frontier',
    'index',
    'the consumer group of indexer on to_index',
  ],
  'ordinary/salesrank': ['the replica set of db'],
  'ordinary/shortener': ['the primary of db', 'the disk of the primary of db'],
  'pairs-2/cdn-no-shield.fixed': ['app'],
  'systems/pypi': ['the replica set of db'],
  // Formulas lack a stampede on one key, and a loop of rebalances.
  'outside/bug-endless-rebalance': ['the consumer group of evicted on hasty'],
  'remedies/cache': ['the primary of db', 'the thread pool of web'],
  'pairs-3/index-expires-at-edge': ['overload'],
};

for (const { name, text } of sampled('capacity uses', corpusDesigns(), 4, (each) => each.name))
  test(`the uses of ${name} agree with a simulation`, { tags: isCostlyDesign(name) ? ['release'] : [] }, async () => {
    const { uses, isOverloaded } = comparedWithSimulation(await design(text));
    const differing = uses.filter(({ agrees }) => !agrees).map((each) => each.name);
    const missed = isOverloaded.simulated && !isOverloaded.table ? ['overload'] : [];
    expect([...differing, ...missed].filter((each) => !EXCEPTIONS[name]?.includes(each))).toEqual([]);
  });

test('a table that differs from the simulation is found', { tags: 'release' }, async () => {
  const { uses } = comparedWithSimulation(await design(corpusDesign('remedies/cache').text));
  expect(new Set(uses.map(({ agrees }) => agrees))).toEqual(new Set([true, false]));
});
