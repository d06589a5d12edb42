import * as v from 'valibot';
import { BLOCKS } from '../../../features/diagram/flow/flow.js';

const Text = v.string();
const NullableNumber = v.nullable(v.number());
const ends = { from: Text, to: Text, mode: v.picklist(['sync', 'async']) };

const Time = v.object({
  value: NullableNumber,
  unbounded: v.exactOptional(v.literal(true)),
  accuracy: v.picklist(['exact', 'close', 'fair', 'rough', 'simulated']),
});

export const FlowSummarySchema = v.object({
  name: Text,
  title: v.nullable(Text),
  origin: Text,
  rate: NullableNumber,
  p99: Time,
  verdict: v.nullable(v.picklist(['holds', 'fails', 'unknown'])),
});

const Row = v.variant('row', [
  v.object({
    row: v.literal('call'),
    at: v.number(),
    ...ends,
    label: Text,
    options: Text,
    isIdle: v.boolean(),
    file: Text,
    line: v.number(),
  }),
  v.object({ row: v.literal('reply'), at: v.number(), mean: Time, p99: Time }),
  v.object({ row: v.literal('open'), block: v.picklist(BLOCKS), text: Text }),
  v.object({ row: v.literal('else'), text: Text }),
  v.object({ row: v.literal('close') }),
  v.object({ row: v.literal('folded'), over: Text, first: v.number(), last: v.number() }),
]);

export const FlowDetailSchema = v.object({
  design: Text,
  summary: FlowSummarySchema,
  participants: v.array(v.object({ id: Text, kind: Text, family: Text, icon: Text, picture: v.exactOptional(Text), title: Text })),
  rows: v.array(Row),
  edges: v.array(v.object({ ...ends, rate: v.number(), errors: NullableNumber })),
  latencies: v.array(v.tuple([Text, Time])),
});
