import { assumed, newComponent, set, type Component } from './system.js';
import { duration } from './words.js';

const UNITS: readonly (readonly [RegExp, number])[] = [
  [/minute/, 60],
  [/hour/, 3600],
  [/day|daily|midnight/, 86_400],
  [/week/, 7 * 86_400],
  [/month/, 30 * 86_400],
  [/year|annual/, 365 * 86_400],
];

/** A schedule with the mean interval of a cron expression, or of `rate(5 minutes)`. */
export function newSchedule(name: string, origin: string, expression: string): Component {
  const schedule = newComponent(name, 'schedule', origin);
  const seconds = intervalOf(expression);
  const mark = /\s\w+-\w+(?:[\s)]|$)/.test(expression) ? assumed('the mean of its intervals') : undefined;
  if (seconds > 0 && Number.isFinite(seconds)) set(schedule, 'every', duration(Math.round(seconds / 60) * 60), mark);
  else set(schedule, 'every', '1h', assumed());
  return schedule;
}

function intervalOf(expression: string): number {
  if (/^(?:rate|@)/.test(expression))
    return Number(/\d+/.exec(expression)?.[0] ?? 1) * (UNITS.find(([unit]) => unit.test(expression))?.[1] ?? NaN);
  const fields = expression
    .replace(/^cron\(|\)$/g, '')
    .trim()
    .split(/\s+/);
  if (fields.length < 5) return NaN;
  return [60, 24, 30, 12, 7].reduce((seconds, values, index) => (seconds * values) / matchCount(fields[index] ?? '', values), 60);
}

/** The number of values that a field of a cron expression matches. */
function matchCount(field: string, values: number): number {
  const days = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];
  const numeric = field.toUpperCase().replace(/[A-Z]{3}/g, (day) => (days.includes(day) ? String(days.indexOf(day)) : day));
  return numeric.split(',').reduce((total, item) => {
    const [range = '', step] = item.split('/');
    const [first, last] = range.split('-');
    const open = range === '*' || range === '?' || step !== undefined ? values : 1;
    return total + Math.ceil((last === undefined ? open : Number(last) - Number(first) + 1) / Number(step ?? 1));
  }, 0);
}
