import { describe, expect, test } from 'vitest';
import { layout, type LevelCache } from '../../../../src/features/diagram/index.js';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { crossingPoints } from '../../../../src/features/diagram/layout/geometry.js';
import { boxes, crooked, crossing, misplaced } from '../faults.js';
import { byEngine } from '../nested.js';
import { randomGraph } from '../random.js';
import { runs } from '../../../support/campaign.js';
import { sampled } from '../../../support/sample.js';

const SEEDS = Array.from({ length: runs(17, 200) }, (_, index) => index + 1);
/** Both tests lay out the same graphs. */
const cache: LevelCache = new Map();

describe('generated graphs', () => {
  test('have no overlapping cards, no edge or label on a card, and no detached edge', async () => {
    const elk = elkInProcess();
    const faults: string[] = [];
    for (const seed of sampled('generated graphs', SEEDS, 8)) {
      const laidOut = await layout({ ...randomGraph(4 + (seed % 17), seed), direction: 'auto' }, elk, cache);
      const found = [...misplaced(laidOut), ...crossing(laidOut), ...crooked(laidOut, boxes(laidOut))];
      faults.push(...found.map((fault) => `${seed}: ${fault}`), ...(laidOut.notice ? [`${seed}: ${laidOut.notice.text}`] : []));
    }
    expect(faults).toEqual([]);
  });

  test('have no more crossings than the layout of all places in one engine run', { tags: 'release' }, async () => {
    const elk = elkInProcess();
    let [ownCrossings, engineCrossings] = [0, 0];
    for (const seed of SEEDS) {
      const graph = randomGraph(4 + (seed % 17), seed);
      // Every pair of crossing lines counts, including overlapping lines.
      ownCrossings += crossingPoints((await layout(graph, elk, cache)).geometry.edges).length;
      engineCrossings += crossingPoints((await byEngine(graph)).edges).length;
    }
    expect(engineCrossings).toBeGreaterThan(20);
    expect(ownCrossings).toBeLessThanOrEqual(engineCrossings);
  });
});
