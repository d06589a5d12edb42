// The check of every rule about the limits of records. A rule differs from another only in its code, its severity and its page.
import { capitalisedWording, type Wording } from '../../../model/index.js';
import { excessMarks } from '../capacity/excess-marks.js';
import { demandTimeText, resourceStateOf, type ResourceUse, type TimedResourceUse } from '../capacity/resource-use.js';
import type { RuleCode } from '../rule-code.js';
import { aboutResource, type ReportFinding, type RuleContext } from '../rule.js';

/** Reports the exceeded entries with a code. An excess that rests on a guess is a note that asks for the value, unless it `keepsSeverity`. */
export function reportExcesses(
  code: RuleCode,
  uses: readonly (ResourceUse | TimedResourceUse)[],
  found: ReportFinding,
  context: Pick<RuleContext, 'component'>,
  { keepsSeverity = false }: { readonly keepsSeverity?: boolean } = {},
): void {
  for (const use of uses) {
    const state = use.rule === code ? resourceStateOf(use) : 'within';
    const component = context.component(use.component);
    if ((state !== 'exceeded' && state !== 'question') || !use.report || !component) continue;
    const { wording, startsWithName, at, fix } = use.report();
    const timed = timedWording(wording, use);
    const message = startsWithName && timed === wording ? timed : capitalisedWording(timed);
    const place = at === undefined ? component : { component, property: at };
    const marks = [aboutResource({ component: use.component, name: use.name }), ...(fix ? [fix] : [])];
    found(place, message, ...marks, ...(keepsSeverity ? [] : excessMarks(use)));
  }
}

/** The check of a rule about one kind. It warns of every excess with its code. */
export function excessCheck(code: RuleCode): (subject: { readonly id: string }, found: ReportFinding, context: RuleContext) => void {
  return ({ id }, found, context) => {
    const own = context.resourceUses().filter(({ component }) => component === id);
    reportExcesses(code, own, found, context, { keepsSeverity: true });
  };
}

/** The wording of an excess, after its time when that is not normal operation. */
export function timedWording(wording: Wording, use: ResourceUse | TimedResourceUse): Wording {
  const time = 'when' in use ? demandTimeText(use.when) : '';
  return time === '' ? wording : withProblem(wording, (problem) => `${time}, ${problem}`);
}

function withProblem(wording: Wording, change: (problem: string) => string): Wording {
  return typeof wording === 'string' ? change(wording) : { ...wording, problem: change(wording.problem) };
}
