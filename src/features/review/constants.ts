import { canonical } from './canonical.js';
import type { ConstantChange } from './comparison.js';
import { placeOf } from './edits.js';
import type { Sides } from './sides.js';
import { withoutComments } from './value-text.js';

/** The constants that are written with another value. A constant that only follows from others is no edit. */
export function constantChanges({ before, after, label }: Sides): ConstantChange[] {
  const old = new Map(before.constants?.map((each) => [each.name, each]));
  return (after.constants ?? []).flatMap(({ name, value, text, source }) => {
    const former = old.get(name);
    if (!former || canonical(former.value) === canonical(value)) return [];
    const [was, is] = [withoutComments(former.text), withoutComments(text)];
    return was === is ? [] : [{ name, before: was, after: is, ...placeOf(source, label) }];
  });
}
