// The text of the fitted properties.
import {
  quantityLiteral,
  workloadOf,
  fieldText,
  type Architecture,
  type Component,
  type Fitted,
  type FittedFactors,
} from '../../../model/index.js';
import { timePropertyOf, timeDistributionOf, timesByOperation } from '../../../catalogue/contracts/fitted-values.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { withField } from '../../../catalogue/contracts/record-text.js';
import { distributionText } from '../../../analysis/measure/index.js';
import { remainingWorkload } from '../../../model/assignments.js';
import { writtenText } from '../../edits/design-text.js';
import { propertyOf } from './candidates.js';
import type { FitAssignment, FittedValue } from './result.js';
import { valueText } from './text.js';

const number = (value: number, digits = 3): string => String(Number(value.toPrecision(digits)));

/** The edits that turn the design `before` into the fitted one. */
export function assignmentsOf(before: Architecture, fitted: Architecture, values: readonly FittedValue[]): FitAssignment[] {
  return [...Map.groupBy(values, ({ component }) => component)].flatMap(([id, own]) => {
    const [component, after] = [componentAt(before, id), componentAt(fitted, id)];
    if (!component || !after?.fitted) return [];
    const assignment = (property: string, text: string, evidence: string, isAssumed = false): FitAssignment => ({
      component,
      property,
      text,
      before: writtenText(component, property) ?? null,
      isAssumed,
      evidence: isAssumed ? `${evidence}; it stays assumed` : evidence,
    });
    const changed = Map.groupBy(
      own.filter((each) => each.changed),
      ({ name }) => propertyOf(name),
    );
    return [
      ...[...changed].map(([property, list]) =>
        assignment(property, propertyText(component, after, list), list.map(valueText).join(', '), staysAssumed(component, property, own)),
      ),
      ...workloadTexts(component, changed.get('time') ?? []).map((text) => assignment('workload', text, '')),
      assignment('fitted', fittedText(after.fitted), ''),
    ];
  });
}

function workloadTexts(component: Component, times: readonly FittedValue[]): string[] {
  const rest = remainingWorkload(
    component,
    times.map(({ operation }) => operation),
  );
  return rest === null ? [] : [rest];
}

/** One mark covers the times of all operations. A variance does not count. */
function staysAssumed(component: Component, property: string, values: readonly FittedValue[]): boolean {
  const own = component.written.findLast(({ name }) => name === property);
  const isAssumed = (own ? own.assumed : component.assumesDefaults) === true;
  return values.some(
    ({ name, operation, determined }) =>
      name === property && determined === 'not' && (isAssumed || (name === 'time' && workloadOf(component, operation))),
  );
}

function propertyText(before: Component, after: Component, values: readonly FittedValue[]): string {
  const { name = 'time', value = 0 } = values[0] ?? {};
  if (name === 'popularity') return `zipf(${number(value, 4)})`;
  const property = timePropertyOf(name);
  if (!property) return String(Math.round(value));
  const times = timesByOperation(after, property);
  const textOf = (operation?: string): string => distributionText(timeDistributionOf(after, operation, property) ?? 0);
  if (!times) return textOf();
  const written = writtenText(before, property) ?? '';
  const operations = values.map(({ operation = '' }) => operation);
  const hasWorkload = (operation: string): boolean => property === 'time' && workloadOf(before, operation) !== undefined;
  if (written.startsWith('{') && operations.every((each) => hasWorkload(each) || fieldText(written, each) !== undefined))
    return operations.reduce((record, each) => withField(record, each, textOf(each)), written);
  return `{ ${Object.keys(times)
    .filter((each) => operations.includes(each) || !hasWorkload(each))
    .map((each) => `${each}: ${textOf(each)}`)
    .join(', ')} }`;
}

/** A factor near 1 has one more digit. */
const factorText = (factor: number): string => `${number(factor, factor > 1 && factor < 1.1 ? 4 : 3)}x`;

function fittedText({ source, load, utilisation, values }: Fitted): string {
  const fieldOf = ({ name, factors }: FittedFactors): string =>
    `${name}: { ${factors.map(([label, factor]) => `${label}: ${factorText(factor)}`).join(', ')} }`;
  const operations = [...Map.groupBy(values, ({ operation }) => operation)].flatMap(([operation, own]) =>
    operation === undefined ? [] : [`${operation}: { ${own.map(fieldOf).join(', ')} }`],
  );
  const fields = [
    `source: "${source.replace(/["\\\p{Cc}\p{Zl}\p{Zp}]/gu, ' ')}"`,
    ...(load === undefined ? [] : [`load: ${quantityLiteral(load, 'rate', 3)}`]),
    ...(utilisation === undefined ? [] : [`utilisation: ${number(100 * utilisation, 2)}%`]),
    ...values.filter(({ operation }) => operation === undefined).map(fieldOf),
    ...(operations.length > 0 ? [`operations: { ${operations.join(', ')} }`] : []),
  ];
  return `{ ${fields.join(', ')} }`;
}
