import { expect, test } from 'vitest';
import { RunComparison } from '../../../src/ui/controllers/run-comparison.js';
import type { StoredRun } from '../../../src/protocol/designs.js';
import { SHOP_RESULTS } from '../../features/diagram/shop.js';

const URI = 'file:///shop.arch';

function run(id: string, hash: string, uri = URI): StoredRun {
  return { id, title: id, uri, design: { hash, components: [], values: [], parts: [] }, results: SHOP_RESULTS };
}

/** A comparison whose design has the hash `a` until it is edited. `sent` lists the baselines that the diagrams received. */
function setUp(): { readonly comparison: RunComparison; readonly sent: string[]; readonly edit: (hash: string) => void } {
  let current = 'a';
  const checks = new Set<() => void>();
  const sent: string[] = [];
  const comparison = new RunComparison(
    ({ hash }, report) => {
      const check = (): void => {
        report(hash !== current);
      };
      checks.add(check);
      return { dispose: () => checks.delete(check) };
    },
    (_, { against, differences }) => sent.push(differences ? against : 'end'),
  );
  const edit = (hash: string): void => {
    current = hash;
    for (const check of checks) check();
  };
  return { comparison, sent, edit };
}

test('a comparison ends with the next edit, and returns with the next run only', () => {
  const { comparison, sent, edit } = setUp();
  comparison.follow(run('2', 'a'), run('1', 'old'));
  edit('a');
  // A comment keeps the hash.
  edit('a');
  expect([sent, comparison.messageFor(URI).against]).toEqual([['1'], '1']);
  edit('b');
  edit('a');
  // The results page loads again.
  comparison.follow(run('2', 'a'), run('1', 'old'));
  edit('a');
  expect([sent, comparison.messageFor(URI).differences]).toEqual([['1', 'end'], null]);
  comparison.follow(run('3', 'a'), run('1', 'old'));
  edit('a');
  expect(sent).toEqual(['1', 'end', '1']);
});

test('an outdated run is not compared on the diagram of the newer design', () => {
  const { comparison, sent, edit } = setUp();
  comparison.follow(run('2', 'old'), run('1', 'older'));
  edit('a');
  expect(sent).toEqual([]);
});

test('a comparison ends when the results show a run of another design', () => {
  const { comparison, sent, edit } = setUp();
  comparison.follow(run('2', 'a'), run('1', 'old'));
  edit('a');
  expect(comparison.messageFor('file:///other.arch').differences).toBeNull();
  comparison.follow(run('3', 'a', 'file:///other.arch'), null);
  expect(sent).toEqual(['1', 'end']);
});
