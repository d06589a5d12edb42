// The input `alarms`: the differences between the alarms of the plan and the defaults of a module.
import type { AlarmPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { ALARM_BASE, defaultAlarmsOf, type AlarmFields } from '../library.js';
import type { Call } from '../root/call.js';
import { mapOf, record, textOf, type Fields } from '../syntax/blocks.js';
import type { Expression, Given } from '../syntax/hcl.js';
import { thresholdOf } from '../variables/small.js';

const OPERATORS: Readonly<Record<AlarmPlan['comparison'], string>> = {
  GreaterThanThreshold: '>',
  GreaterThanOrEqualToThreshold: '>=',
  LessThanThreshold: '<',
  LessThanOrEqualToThreshold: '<=',
};

/** `subjectOf` names the entry of `subjects` for the part that an alarm watches. Queries are resources of the root. */
export function alarmsInput(
  of: Call,
  namespace: string,
  defaults = defaultAlarmsOf(of.role),
  subjectOf = (part: string): string => part,
): Expression {
  const unused = new Map(defaults);
  const entries = of.region.alarms.flatMap((alarm): [string, Expression][] => {
    const { key, reading, origin } = alarm;
    if (alarm.watches !== of.id || reading.is === 'query') return [];
    const measure: Fields = {
      of: typeof alarm.part === 'string' ? subjectOf(alarm.part) : 'this',
      namespace: reading.namespace === namespace ? undefined : reading.namespace,
      ...(reading.is === 'metric'
        ? { metric: reading.name, statistic: reading.statistic }
        : { sum_of: reading.part, divided_by: reading.is === 'share' ? reading.of : [] }),
    };
    // An alarm keeps its address as long as its name, because AWS identifies it by that.
    const isDefault = ([name, fields]: [string, AlarmFields]): boolean =>
      differences(measure, fields).length === 0 && wordsOf(key) === wordsOf(`${of.id}_${name}`);
    const found = [...unused].find(isDefault);
    const [name, base] = found ?? [defaultAlarmsOf(of.role).has(key) || defaults.has(key) ? `${key}-alert` : key, ALARM_BASE];
    unused.delete(name);
    const isUsual =
      textOf(alarm.description.replace(/ \(in [\w-]+\)$/, '')) ===
      base.get('description')?.replace(/\$\{var\.name\}/, () => origin.component);
    const changes = differences(
      {
        enabled: true,
        name: key === (found ? `${of.id}_${name}` : name) ? undefined : key,
        description: isUsual ? undefined : alarm.description,
        severity: alarm.severity,
        ...measure,
        fires_if: OPERATORS[alarm.comparison],
        threshold: thresholdOf(of.region, alarm),
        periods: alarm.periods,
        period_seconds: alarm.periodSeconds,
        missing_data: alarm.withoutData ?? 'notBreaching',
        tags: origin.key === of.id ? undefined : of.root.tags(origin),
      },
      base,
    );
    return changes.length > 0 ? [[name, mapOf(changes)]] : [];
  });
  const disabled = [...unused].filter(([, fields]) => fields.get('enabled') === 'true');
  return mapOf([...entries, ...disabled.map(([name]) => [name, record({ enabled: false })] as const)]);
}

/** The default alarms without those of a part that the component lacks. `computed` has the values of expressions in the module. */
export function usedAlarms({ role }: Call, parts: Readonly<Record<string, boolean>>, computed: Fields = {}): Map<string, AlarmFields> {
  const value = (text: string): string => (text in computed ? textOf(computed[text]) : text);
  return new Map(
    [...defaultAlarmsOf(role)]
      .filter(([, fields]) => parts[fields.get('of')?.slice(1, -1) ?? ''] !== false)
      .map(([name, fields]) => [name, new Map([...fields].map(([field, text]) => [field, value(text)]))]),
  );
}

function differences(fields: Fields, base: AlarmFields): [string, Given | undefined][] {
  return Object.entries(fields).filter(([name, value]) => value !== undefined && textOf(value) !== base.get(name));
}

/** The key of an alarm in a standby region has the region at its end. */
function wordsOf(key: string): string {
  return [...new Set(key.split('_'))].sort().join();
}
