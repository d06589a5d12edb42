// Alarms of one flow that the other flows of its entry raise.
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import type { Results } from '../../../catalogue/contracts/metrics/results.js';
import { metricText } from '../../../catalogue/contracts/metrics/value-text.js';
import { holds } from '../../../catalogue/contracts/scenarios/expectations.js';
import type { Consequence } from './consequence.js';

export function falseAlarms({ regions }: Plan, results: Results): Consequence[] {
  const { components, flows } = results.peak ?? results;
  const messages = regions
    .flatMap(({ alarms }) => alarms)
    .flatMap(({ ofSharedEntry }) => {
      if (!ofSharedEntry) return [];
      const { text, metric, flow, entry, comparison, limit } = ofSharedEntry;
      const [own, all] = [flows[flow]?.[metric]?.value ?? null, components[entry]?.metrics[metric]];
      if (own === null || !all || all.value === null) return [];
      if (holds(own, comparison, limit) || !holds(all.value, comparison, limit)) return [];
      const value = metricText(all.value, all.unit);
      return `The alarm for \`${text}\` fires without a fault: AWS measures all flows of \`${entry}\` together, and \`${metric}(${entry})\` is ${value}. Change its threshold in the exported files.`;
    });
  return [...new Set(messages)].map((message) => ({ about: 'alarm', harm: 'outage', message, isBlocking: false }));
}
