import { diagramOf } from '../../../api/draw/compared-options.js';
import type { ComparedOptions } from '../../../api/options/request.js';
import { withoutLibrary } from '../../../api/stored.js';
import { contentHash, memoiseByObject } from '../../../base/index.js';
import { Recent } from '../../../base/recent.js';
import { svgAddress, themedSvg } from '../../../features/diagram/drawing/themed.js';
import type { Elk } from '../../../features/diagram/index.js';
import type { OptionComparison } from '../../../features/options/comparison.js';
import { costChart, hasCurves } from '../../../features/options/print/chart.js';
import { costWords } from '../../../features/options/print/cost-words.js';
import type { Architecture } from '../../../model/index.js';
import type { OptionPicture, ShownOptions } from '../../../protocol/options.js';
import { fileNameOf } from '../../../ui/controllers/names.js';
import { sourcesOf } from './cell-sources.js';

/** A comparison with the parts of its view that need the designs. */
export interface Illustrated extends Pick<ShownOptions, 'chart' | 'diagrams' | 'sources'> {
  readonly comparison: OptionComparison;
}

/** Characters of the diagrams that a thread keeps. */
const KEPT = 32 * 2 ** 20;

const drawn = new Recent<OptionPicture | string>(KEPT);
const keyOf = memoiseByObject((design: Architecture) => contentHash(withoutLibrary(design)));

/** It has only the diagrams that are already drawn, so that no row waits for a layout. */
export function illustrated(compared: ComparedOptions): Illustrated {
  const { comparison, designs } = compared;
  const diagrams = designs.map((design) => (design && drawn.get(keyOf(design))) ?? null);
  return { comparison, chart: chartOf(comparison), diagrams, sources: sourcesOf(compared) };
}

/** Returns true when a diagram is new. */
export async function drawDiagrams(designs: ComparedOptions['designs'], elk: Elk): Promise<boolean> {
  const missing = designs.flatMap((design) => (design && drawn.get(keyOf(design)) === undefined ? design : []));
  for (const design of missing) {
    const image = await diagramOf(design, { label: fileNameOf, theme: 'auto', elk });
    const picture = typeof image === 'string' ? image : { address: svgAddress(image.svg), alt: image.alt };
    drawn.set(keyOf(design), picture, JSON.stringify(picture).length);
  }
  return missing.length > 0;
}

function chartOf({ options, costOverLoad }: OptionComparison): OptionPicture | null {
  if (!hasCurves(costOverLoad)) return null;
  const names = options.map(({ name }) => name);
  const svg = themedSvg((theme) => costChart(costOverLoad, names, theme), 'auto');
  return { address: svgAddress(svg), alt: costWords(costOverLoad, names).title };
}
