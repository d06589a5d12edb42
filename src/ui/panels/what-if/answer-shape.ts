import * as v from 'valibot';
import type { DiagramGraph } from '../../../features/diagram/index.js';
import type { Objective } from '../../../features/diagram/graph/objectives.js';
import { WhatIfShape } from '../../../features/what-if/shapes.js';
import { REFINEMENTS, type WhatIfAnswer } from '../../../features/what-if/values.js';

const Text = v.string();
const Texts = v.array(Text);
const Amount = v.object({ text: Text, value: v.nullable(v.number()) });

const Controls = v.object({
  hasLoad: v.boolean(),
  constants: v.array(v.object({ name: Text, written: Text, stops: Texts })),
  sizes: v.array(v.object({ id: Text, name: Text, title: Text, components: Texts, written: Text, stops: Texts })),
  zones: v.array(v.tuple([Text, v.number()])),
});

type Schema<T> = v.GenericSchema<unknown, T>;

/** The schema of an answer, from those of its graph and of an objective. */
export function answerShape(graph: Schema<DiagramGraph>, objective: Schema<Objective>): Schema<WhatIfAnswer> {
  const Summary = v.object({
    objectives: v.array(v.intersect([objective, v.object({ value: v.nullable(Text), accuracy: Text, remark: v.nullable(Text) })])),
    rate: v.nullable(v.number()),
    constants: v.array(v.tuple([Text, Text])),
    cost: Amount,
    bill: v.array(
      v.object({ component: Text, title: Text, cost: Amount, lines: v.array(v.object({ what: Text, calculation: Text, amount: Text })) }),
    ),
  });
  const Outcome = v.object({
    file: Summary,
    changed: Summary,
    graph: v.nullable(graph),
    origin: Text,
    limit: v.nullable(v.object({ load: v.nullable(v.number()), text: Text })),
    pending: v.nullable(v.picklist(REFINEMENTS)),
  });
  return v.object({
    revision: v.nullable(Text),
    controls: v.nullable(Controls),
    values: WhatIfShape,
    dropped: Texts,
    error: v.nullable(Text),
    outcome: v.nullable(Outcome),
  });
}
