/** A ratio as a whole percentage: "61%". */
export function wholePercent(ratio: number): string {
  return `${Math.round(100 * ratio)}%`;
}

/** A whole percentage that tells a small share from none: "61%", "<1%", "0%". */
export function shareLabel(ratio: number): string {
  return ratio > 0 && ratio < 0.005 ? '<1%' : wholePercent(ratio);
}

/** A percentage with up to three significant digits: "0.125%". */
export function percent(share: number): string {
  return `${Number((share * 100).toPrecision(3))}%`;
}
