// Validates the anomalies of a stored run.
import * as v from 'valibot';
import type { AnomalyFigures, AnomalyMetric } from '../../catalogue/contracts/metrics/anomalies.js';
import { ANOMALY_WORDS } from './anomalies.js';
import { known } from './story-file.js';

const text = v.pipe(v.string(), v.maxLength(10_000));
const number = v.number();

const StepShape = v.object({
  at: number,
  request: v.nullable(v.picklist([1, 2])),
  flow: v.nullable(text),
  from: text,
  to: text,
  call: v.exactOptional(number),
  event: v.exactOptional(text),
  text,
  version: v.nullable(number),
});

const RepairShape = v.object({ name: text, title: text, condition: v.exactOptional(text), cost: text, risk: text });

export const AnomaliesShape: v.GenericSchema<unknown, AnomalyFigures[]> = known(
  v.object({
    metric: v.picklist(Object.keys(ANOMALY_WORDS) as AnomalyMetric[]),
    component: text,
    count: number,
    chances: number,
    rate: v.nullable(number),
    atMost: v.exactOptional(v.object({ ratio: number, rate: number })),
    uncounted: v.exactOptional(text),
    presumed: v.exactOptional(v.literal(true)),
    example: v.exactOptional(v.pipe(v.array(StepShape), v.maxLength(100))),
    cause: v.exactOptional(text),
    repairs: v.exactOptional(v.pipe(v.array(RepairShape), v.maxLength(100))),
  }),
);
