// Lists the guesses about `item_time`: the time that each further record of a batched call takes a store. When the design omits it, the
// metrics assume a small part of the time of a whole call. A guess is such a default with its realistic range. `search.ts` tests whether
// another value changes a verdict, and the answers are the edits that write it.
import { callBatchingsOf } from '../../../catalogue/contracts/batching.js';
import type { IncomingCall } from '../../../catalogue/contracts/behaviour.js';
import { setCallOption } from '../../../catalogue/contracts/call-options.js';
import { callSizeOf } from '../../../catalogue/contracts/call-size.js';
import type { CallRow } from '../../../catalogue/contracts/call-table.js';
import { declaredFigure, declaredFigureFields } from './declared.js';
import type { FigureGuess, GuessAnswer } from './guess.js';
import { storeTime } from '../../../catalogue/contracts/primitives/data-times.js';
import { componentAt, viewOf } from '../../../catalogue/contracts/view.js';
import { behaviourOf } from '../../../catalogue/kinds/registry.js';
import { quantityLiteral, withCalls, type Architecture, type CallStep, type Component } from '../../../model/index.js';
import { distributionMean } from '../../../queueing/network/index.js';
import { furtherItemShare, savesByBatch } from '../../compile/mechanisms/batches.js';
import { compiledOf } from '../../compile/compile.js';

/** Lists one guess for each operation of a store that gets batches. */
export function itemTimeGuesses(design: Architecture): FigureGuess[] {
  const unstated = [...callBatchingsOf(design).carrying.keys()].filter(({ call }) => call.options.item_time === undefined);
  return [...Map.groupBy(unstated, ({ call }) => `${call.to} ${call.operation ?? ''}`).values()].flatMap((rows): FigureGuess | [] => {
    const call = rows[0]?.call;
    const callee = call && componentAt(design, call.to);
    if (!callee || !savesByBatch(callee, call)) return [];
    const assumed = Math.max(...rows.map((row) => defaultItemTime(row, callee, design)));
    const isOwn = ({ source, to }: CallStep): boolean => to === callee.id && rows.some((row) => row.call.source === source);
    const answerWith = (text: string): GuessAnswer => ({
      title: `Add \`item_time: ${text}\` on the batches to ${callee.id}`,
      changes: rows.flatMap((row) => setCallOption(row.call, 'item_time', text).changes),
      namesPlace: true,
    });
    return {
      ...declaredFigureFields(declaredFigure('call.item_time'), assumed, { name: callee.id }),
      component: callee.id,
      ...(call.operation !== null && { operation: call.operation }),
      applied: (other, value) =>
        withCalls(other, (each) => (isOwn(each) ? { ...each, options: { ...each.options, item_time: value } } : each)),
      answerWith: ({ text }) => answerWith(text),
      answers: (threshold) =>
        [...new Set([assumed, threshold ?? assumed].map((value) => quantityLiteral(value, 'duration')))].map(answerWith),
    };
  });
}

function defaultItemTime({ call, flow }: CallRow, callee: Component, design: Architecture): number {
  const { request, response } = callSizeOf(
    call,
    componentAt(design, call.from) ?? callee,
    callee,
    componentAt(design, flow.origin),
    design,
  );
  const visit = { call, items: 1, bytes: request + response } as IncomingCall;
  const own = behaviourOf(callee)?.itemTime?.(viewOf(callee), visit, compiledOf(design).builder);
  return own ?? furtherItemShare(callee, call) * distributionMean(storeTime(viewOf<'sql_database'>(callee), call, design));
}
