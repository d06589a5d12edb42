// The rows of stores that fill up. No run is long enough to show that, so they come from the rules and the formulas.
import { assumptionsBehind } from '../../../../analysis/measure/index.js';
import { storageFillTimeOf } from '../../../../catalogue/contracts/metrics/storage-use.js';
import type { RuleContext } from '../../../../catalogue/contracts/rule.js';
import { isSet } from '../../../../catalogue/contracts/stated-values.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { formatQuantity, SECONDS_PER_YEAR, type Architecture, type Component, type Finding } from '../../../../model/index.js';
import { ruleOfFinding } from '../../../checks/rule-lookup.js';
import { askedOn } from './assumed-rows.js';
import { fullStorageId, placeOf, riskRow, type RankedRisk } from './ranked-risk.js';

const DAY = 86_400;

function isSized(store: Component): boolean {
  return isSet(store, 'storage') || isSet(store, 'disk_size');
}

/** Undefined for other findings, and when the design states neither the growth nor the size of the store. */
export function fullStorageFields({ code, component, message, assumed }: Finding, design: Architecture): Partial<RankedRisk> | undefined {
  const store = component === undefined ? null : componentAt(design, component);
  if (!store || assumed !== undefined) return undefined;
  const fills = ruleOfFinding({ code })?.fillsStorage;
  const grows = fills === 'stated';
  if (!grows && !(fills === 'possible' && isSized(store))) return undefined;
  const fields = { covers: [fullStorageId(store.id)], class: 'outage', harm: 'lasting outage', cause: message } as const;
  if (grows && isSized(store))
    return { ...fields, section: 'faultless', priority: 'urgent', title: `\`${store.id}\` runs out of storage`, statement: message };
  const text = grows ? `How much storage does \`${store.id}\` have?` : `Do the writes of \`${store.id}\` add records?`;
  return { ...fields, title: `\`${store.id}\` may run out of storage`, question: { text, answers: [] }, statement: `${text} ${message}` };
}

/** The stores whose stated storage is full within a year. The rules report only the next months. */
export function fillingDiskRows({ architecture, results }: RuleContext): RankedRisk[] {
  return architecture.components.filter(isSized).flatMap(({ id }) => {
    const metrics = results?.components[id]?.metrics;
    const { value: left = null, restsOn } = storageFillTimeOf(metrics) ?? {};
    const growth = metrics?.storage_growth?.value;
    if (left === null || left < DAY || left > SECONDS_PER_YEAR || !growth) return [];
    const cause = `its data grows by ${formatQuantity(growth * DAY, 'size', 2)} a day`;
    const row = riskRow({
      id: fullStorageId(id),
      class: 'outage',
      section: 'faultless',
      priority: 'urgent',
      title: `\`${id}\` runs out of storage`,
      harm: 'lasting outage',
      cause,
      statement: `\`${id}\` is full in about ${Math.round(left / DAY)} days`,
      component: id,
      ...placeOf(architecture, id),
    });
    return restsOn === 'assumptions' ? askedOn(assumptionsBehind(architecture, id), row) : row;
  });
}
