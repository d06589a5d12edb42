import { isDeepEqual, lazy } from '../../base/index.js';
import { selector } from '../../catalogue/contracts/selector.js';
import { withoutStandbys, type Architecture, type Finding } from '../../model/index.js';

const copiesOf = selector(({ components }) => new Set(components.flatMap(({ id, standby }) => (standby ? id : []))));

/**
 * The findings of a rule, without those that repeat a finding of the primary region for its derived standby. A derived call has the place
 * of its original, so a place keeps as many findings as the rule reports there without the standby. `findingsIn` runs the rule.
 */
export function onceForBothRegions(
  findings: Finding[],
  architecture: Architecture,
  findingsIn: (design: Architecture) => readonly Finding[],
): Finding[] {
  const copies = copiesOf(architecture);
  if (copies.size === 0) return findings;
  const withoutStandby = lazy(() => Map.groupBy(findingsIn(withoutStandbys(architecture)), placeOf));
  const keptAt = ([place, all]: [string, readonly Finding[]]): readonly Finding[] => {
    const own = all.filter(({ component = '' }) => !copies.has(component));
    if (own.length === 0) return all;
    const originals = own.length > 1 ? withoutStandby().get(place) : undefined;
    if (!originals) return own;
    const unchanged = originals.flatMap((original) => own.find((each) => isDeepEqual(each, original)) ?? []);
    return [...unchanged, ...own.filter((each) => !unchanged.includes(each))].slice(0, originals.length);
  };
  const kept = new Set([...Map.groupBy(findings, placeOf)].flatMap(keptAt));
  return findings.filter((each) => kept.has(each));
}

function placeOf({ source: { file, start } }: Finding): string {
  return `${start.line}:${start.character} ${file}`;
}
