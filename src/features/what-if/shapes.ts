/** The schemas of a what-if in the messages between a panel and its host. */
import * as v from 'valibot';

const Name = v.pipe(v.string(), v.maxLength(1000));
const Named = v.array(v.tuple([Name, v.pipe(v.string(), v.maxLength(10_000), v.regex(/^[^\r\n]*$/))]));
const Factor = v.pipe(v.number(), v.minValue(0.001), v.maxValue(1000));

export const WhatIfShape = v.object({
  load: Factor,
  constants: Named,
  sizes: Named,
  faults: v.array(
    v.object({ component: Name, zone: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1))), slowdown: v.nullable(Factor) }),
  ),
});
