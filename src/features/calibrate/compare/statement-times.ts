// The execution times that a database reports. They contain no waiting, so they are service times.
import { fieldText, isKind, quantityLiteral, ENDPOINT_OPERATIONS, type Architecture, type Component } from '../../../model/index.js';
import { fittableNumberOf, timesByOperation } from '../../../catalogue/contracts/fitted-values.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { writtenText } from '../../edits/design-text.js';
import { distributionText, distributionOfMeasuredTime } from '../../../analysis/measure/index.js';
import type { MatchedSource } from '../match/index.js';
import { meanOf } from '../match/periods.js';
import type { Figure, Period } from '../measurements.js';
import type { Direct } from './production-load.js';
import { withField } from '../../../catalogue/contracts/record-text.js';

interface Executed {
  readonly operation: string;
  readonly mean: Figure;
  /** The squared coefficient of variation. */
  readonly scv: number;
}

export function statementTimes({ operations }: MatchedSource, architecture: Architecture): Direct[] {
  return [...Map.groupBy(operations, ({ id }) => id)].flatMap(([id, own]) => {
    const component = componentAt(architecture, id);
    if (!component || !isKind(component, 'sql_database')) return [];
    const executed = own.flatMap(({ operation, periods }) => executedIn(operation, periods));
    const value = {
      of: { type: 'component', name: id },
      property: 'time',
      text: timeText(component, executed),
      evidence: 'execution of statements',
    } as const;
    return executed.map(({ operation, mean }): Direct => {
      const designed = fittableNumberOf(component, { name: 'time', operation }) ?? null;
      const pair = {
        subject: `${id}: ${operation}`,
        metric: 'service_time',
        unit: 's',
        measured: mean.value,
        noise: mean.noise,
        designed,
      } as const;
      const lacksCommit = operation === 'write' && designed !== null && designed > mean.value && mean.noise !== null;
      return {
        pair: lacksCommit ? { ...pair, decided: { verdict: 'agrees', reason: 'measured without the commit' } } : pair,
        values: [value],
      };
    });
  });
}

function executedIn(operation: string, periods: readonly Period[]): Executed[] {
  const over = (pick: (period: Period) => Figure | undefined): Figure | undefined => meanOf(periods, pick, ({ requests = 0 }) => requests);
  const mean = over(({ withoutQueue }) => withoutQueue?.mean);
  if (!mean || !(mean.value > 0)) return [];
  const square = over(
    ({ withoutQueue: { mean: own, deviation } = {} }) => own && deviation && { value: own.value ** 2 + deviation.value ** 2, noise: null },
  );
  return [{ operation, mean, scv: square ? Math.max(0, square.value / mean.value ** 2 - 1) : 1 }];
}

/** The property `time` with the measured operations. The others keep their time. */
function timeText(component: Component, executed: readonly Executed[]): string {
  const written = writtenText(component, 'time');
  const texts = new Map(
    executed.map((each) => [each.operation, distributionText(distributionOfMeasuredTime({ mean: each.mean.value, scv: each.scv }))]),
  );
  const keys = Object.keys(timesByOperation(component) ?? {});
  // A new record would lose the operations of named queries.
  const hasQueries = keys.some((key) => !ENDPOINT_OPERATIONS.includes(key));
  if (written !== undefined && keys.length > 0 && (hasQueries || [...texts.keys()].every((operation) => keys.includes(operation))))
    return [...texts].reduce((record, [operation, text]) => withField(record, operation, text), written);
  const current = (operation: string): string | undefined => {
    const mean = fittableNumberOf(component, { name: 'time', operation });
    const text = written !== undefined && timesByOperation(component) ? fieldText(written, operation) : written;
    return text ?? (mean === undefined ? undefined : quantityLiteral(mean, 'duration'));
  };
  const fields = [...new Set(['read', 'write', ...keys])].flatMap((operation) => {
    const text = texts.get(operation) ?? current(operation);
    return text === undefined ? [] : `${operation}: ${text}`;
  });
  return `{ ${fields.join(', ')} }`;
}
