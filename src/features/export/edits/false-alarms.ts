// Alarms of one flow that the other flows of its entry raise.
import { Entry } from '../../../base/store.js';
import { deployedDesign } from '../../../catalogue/aws-plan/deployed/design.js';
import type { AlarmPlan, Plan } from '../../../catalogue/aws-resources/plan.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { metricText } from '../../../catalogue/contracts/metrics/value-text.js';
import { meetsLimit } from '../../../catalogue/contracts/scenarios/expectations.js';
import type { Architecture } from '../../../model/index.js';
import { solvedAsDeployed } from './solved-as-deployed.js';

/** Returns the cause of each alarm that fires although its flows meet their limits, by the key of the alarm. */
export function falseAlarmsOf(design: Architecture, plan: Plan): Map<string, string> {
  const alarms = sharedAlarmsOf(plan);
  if (alarms.length === 0) return new Map();
  const { architecture } = deployedDesign(design, plan);
  const ownKinds = architecture.catalogue.kinds.filter(({ builtin }) => !builtin);
  const entry = Entry.of<[string, string][]>('false alarms', () => ({ ...architecture, catalogue: ownKinds, alarms }));
  const stored = entry?.read();
  if (stored) return new Map(stored);
  const results = solvedAsDeployed(design, architecture);
  const causes = alarms.flatMap((alarm): [string, string][] => {
    const cause = causeOf(alarm, results);
    return cause === null ? [] : [[alarm.key, cause]];
  });
  entry?.write(causes);
  return new Map(causes);
}

function sharedAlarmsOf({ regions }: Plan): AlarmPlan[] {
  return regions.flatMap(({ alarms }) => alarms).filter(({ ofSharedEntry }) => ofSharedEntry);
}

/** Null for a silent alarm, and for one whose own flow breaks the limit. */
function causeOf({ ofSharedEntry = [] }: AlarmPlan, results: RunResults): string | null {
  const { components, flows } = results.peak ?? results;
  const causes = ofSharedEntry.map(({ metric, flow, entry, comparison, limit }) => {
    const own = flows[flow]?.[metric]?.value ?? null;
    const all = components[entry]?.metrics[metric];
    if (own === null || !all || all.value === null) return null;
    if (meetsLimit(own, comparison, limit) || !meetsLimit(all.value, comparison, limit)) return null;
    return `AWS measures all flows of \`${entry}\` together, and \`${metric}(${entry})\` is ${metricText(all.value, all.unit)}`;
  });
  return causes.includes(null) ? null : (causes[0] ?? null);
}
