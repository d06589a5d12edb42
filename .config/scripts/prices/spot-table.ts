import * as v from 'valibot';

const Types = v.record(v.string(), v.object({ s: v.pipe(v.number(), v.minValue(0), v.maxValue(99)) }));
const AdvisorFile = v.object({ spot_advisor: v.object({ 'us-east-1': v.object({ Linux: v.pipe(Types, v.minEntries(1)) }) }) });

interface SpotTable {
  readonly source: string;
  readonly date: string;
  /** The median saving of all types, in percent. */
  readonly usual: number;
  /** The median saving of each family: `m7g=64`. */
  readonly families: string;
}

/** The savings of Linux in us-east-1, from the data of the Spot Instance Advisor. Throws for a damaged file. */
export function spotTable(text: string, date: string): SpotTable {
  const types = Object.entries(v.parse(v.pipe(v.string(), v.parseJson(), AdvisorFile), text).spot_advisor['us-east-1'].Linux);
  const median = (some: typeof types): number => some.map(([, { s }]) => s).sort((a, b) => a - b)[Math.floor((some.length - 1) / 2)] ?? 0;
  const families = [...Map.groupBy(types, ([type]) => type.replace(/\..*/, ''))].map(([family, own]) => `${family}=${median(own)}`);
  return {
    source: 'AWS Spot Instance Advisor',
    date: v.parse(v.pipe(v.string(), v.isoDate()), date),
    usual: median(types),
    families: families.sort().join(' '),
  };
}
