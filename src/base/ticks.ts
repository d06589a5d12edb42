/** The first step that is large enough, among multiples of the power of ten below `rough`. */
function roundStep(rough: number, factors: readonly number[], isEnough: (factor: number, power: number) => boolean): number {
  const power = 10 ** Math.floor(Math.log10(rough));
  return (factors.find((factor) => isEnough(factor, power)) ?? 10) * power;
}

/** Three to six round numbers between two limits, for the labels of an axis. */
export function ticks(low: number, high: number, count = 4): readonly number[] {
  const span = high - low;
  if (!(span > 0) || !Number.isFinite(span)) return [low];
  const step = roundStep(span / count, [1, 2, 2.5, 5], (factor, power) => factor * power >= span / count);
  const values: number[] = [];
  for (let at = Math.ceil(low / step) * step; at <= high + step * 1e-9; at += step) values.push(Math.abs(at) < step * 1e-9 ? 0 : at);
  return values;
}

/** Round values from zero to at least `most`. */
export function ticksCovering(most: number): number[] {
  if (!(most > 0)) return [0, 1];
  const step = roundStep(most / 5, [1, 2, 5], (factor, power) => 5 * factor * power >= most);
  return Array.from({ length: Math.ceil(most / step - 1e-9) + 1 }, (_, index) => index * step);
}
