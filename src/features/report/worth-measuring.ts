import type { ExpectationResult, TurningPoint } from '../../catalogue/contracts/metrics/results.js';
import { defaultName } from '../../catalogue/contracts/scenarios/expectation-text.js';
import { metricText } from './metric-text.js';
import type { Section } from './sections.js';

const SHOWN = 3;

/** The defaults that can turn a verdict, the nearest first. */
export function worthMeasuringSection(expectations: readonly ExpectationResult[]): Section {
  const distance = ({ value, under, over }: TurningPoint): number => Math.abs(Math.log((under ?? over ?? Number.MAX_VALUE) / value));
  const points = expectations.flatMap(({ text, turnsWith = [] }) => turnsWith.map((point) => ({ text, point })));
  const rows = new Map<string, string[]>();
  for (const { text, point } of points.sort((one, other) => distance(one.point) - distance(other.point) || 0)) {
    const name = defaultName(point);
    if (!rows.has(name)) rows.set(name, [name, metricText(point.value, point.unit ?? 's'), text]);
  }
  return {
    title: 'Worth measuring',
    head: ['Value', 'Default', 'Can change the verdict of'],
    align: ['left', 'right', 'left'],
    rows: [...rows.values()].slice(0, SHOWN),
  };
}
