// The sentences of a rehearsal, for the command and the panel.
import { shortList } from '../../../base/index.js';
import type { ExpectationResult } from '../../../catalogue/contracts/metrics/results.js';
import { hasValueToShow, expectationValueText, verdictRemarks } from '../../../analysis/judge/index.js';
import { formatQuantity } from '../../../model/index.js';
import { withVariant } from '../../../model/variant-text.js';
import type { Role } from '../plan.js';
import type { Rehearsal, VerdictPair } from '../rehearsal.js';
import type { Shortfall } from '../shortfalls.js';

/** The components that one sort of software plays. */
export interface RoleGroup {
  readonly label: string;
  readonly text: string;
}

const ROLE_LABELS: Readonly<Record<Role['playedBy'], string>> = {
  command: 'Your code',
  product: 'Real',
  'stand-in': 'Stand-ins',
  imitation: 'Imitated',
  nothing: 'Not run',
};

const SHORTFALLS: Readonly<Record<Exclude<Shortfall['type'], 'refused'>, readonly [noun: string, state: string]>> = {
  failed: ['expectation', 'failed'],
  open: ['expectation', 'not known'],
  'simulated-only': ['expectation', 'simulated only'],
  'unplayed-fault': ['fault', 'not played'],
  'unanswered-flow': ['flow', 'without an answer'],
  'failed-probe': ['flow', 'failed the probe'],
  crash: ['replica', 'crashed'],
  'code-difference': ['difference', 'between the code and the design'],
};

export function shortfallText({ type, count }: Shortfall): string {
  if (type === 'refused') return 'not rehearsed';
  const [noun, state] = SHORTFALLS[type];
  return `${count} ${noun}${count === 1 ? '' : 's'} ${state}`;
}

export function rehearsalTitle({ architecture, scenario, simulated }: Rehearsal): string {
  return `${withVariant(architecture, simulated)}: ${scenario ?? 'steady load'}`;
}

/** `2m at full size`. */
export function extentText({ duration, shrink }: Rehearsal): string {
  return `${formatQuantity(duration, 'duration')} ${shrink === 1 ? 'at full size' : `with the load and the machines divided by ${shrink}`}`;
}

export const SIMULATED_ONLY = { mark: '–', value: 'simulated only' } as const;

/** The value of a verdict: `13s`, `no recovery`. */
export function verdictValue(result: ExpectationResult): string {
  return hasValueToShow(result) ? expectationValueText(result) : 'not known';
}

/** The reason of a measured verdict, and a disagreement with the simulation. Null when it needs no remark. */
export function verdictRemark({ measured, simulated, isSimulatedOnly }: VerdictPair): string | null {
  if (isSimulatedOnly) return null;
  const disagrees = measured.passed !== null && simulated.passed === !measured.passed;
  const parts = [
    disagrees ? `it ${simulated.passed ? 'holds' : 'fails'} in the simulation` : null,
    ...verdictRemarks(measured, ['reason']),
  ];
  return parts.filter((part) => part !== null).join('; ') || null;
}

export function roleGroups({ roles }: Pick<Rehearsal, 'roles'>): RoleGroup[] {
  return Object.entries(ROLE_LABELS).flatMap(([sort, label]) => {
    const own = roles.filter(({ playedBy }) => playedBy === sort);
    const names = own.map(({ component, product }) => (product === undefined ? component : `${component} (${product})`));
    return names.length > 0 ? { label, text: names.join(', ') } : [];
  });
}

export function unplayedFaultTexts({ unplayedFaults }: Pick<Rehearsal, 'unplayedFaults'>): string[] {
  return unplayedFaults.map(({ text, reason }) => `${text} is not played: ${reason}`);
}

/** Expectations with the same reason share a sentence. */
export function withheldTexts({ withheld }: Pick<Rehearsal, 'withheld'>): string[] {
  return [...Map.groupBy(withheld, ({ reason }) => reason)].map(([reason, own]) => {
    const subject = own.map(({ text }) => text).join(', ');
    if (!own.every(({ isSimulatedOnly }) => isSimulatedOnly)) return `${subject} cannot pass: ${reason}`;
    return `${subject} ${own.length > 1 ? 'are' : 'is'} simulated only: ${reason}`;
  });
}

export function withheldEnvTexts({ roles }: Pick<Rehearsal, 'roles'>): string[] {
  return roles.flatMap(({ component, withheldEnv }) =>
    withheldEnv
      ? `${component} does not get ${shortList(withheldEnv)} from \`env\`, where only references to its callees are used. Set other variables in its command.`
      : [],
  );
}

export const REFUSALS: Readonly<Record<NonNullable<Rehearsal['refusal']>, string>> = {
  'no-fault': 'The rehearsal would play no fault of this scenario. `spandrel simulate` has them all.',
  'no-verdict':
    'The rehearsal could judge no expectation. Remove a cause above, or rehearse a scenario that expects the latency, `errors` or `recovery_time` of a flow.',
};

export function unsentSampleTexts({ unsentSamples }: Pick<Rehearsal, 'unsentSamples'>): string[] {
  return unsentSamples.map((each) => {
    const reason =
      each.reason === 'no-command'
        ? 'the load of that flow reaches no command of `--run`'
        : `${each.standIn} lies between the users and your command, and sends filler`;
    return `The sample request of ${each.flow} is not sent: ${reason}.`;
  });
}

export function unansweredTexts({ unansweredFlows, measured, roles }: Pick<Rehearsal, 'unansweredFlows' | 'measured' | 'roles'>): string[] {
  if (unansweredFlows.length === 0) return [];
  const flows = Object.values(measured.flows);
  if (flows.length > 0 && flows.every((flow) => flow.in_flight?.value === 0 && flow.errors?.value === null))
    return ['The run had no request. Raise `--duration` or the load.'];
  const hasCommand = roles.some(({ playedBy }) => playedBy === 'command');
  return [
    ...unansweredFlows.map((flow) => `The flow ${flow} never got a good answer.`),
    ...(hasCommand ? ['Your service must answer each flow with 2xx, or with the status of its sample request.'] : []),
  ];
}

/** The limits of the evidence, and the notes. */
export function limitTexts({ roles, notes }: Pick<Rehearsal, 'roles' | 'notes'>): string[] {
  const has = (sort: Role['playedBy']): boolean => roles.some(({ playedBy }) => playedBy === sort);
  const unplayed = roles.flatMap((role) => (role.unplayed.length > 0 ? `${shortList(role.unplayed)} of ${role.component}` : []));
  return [
    ...(has('stand-in') ? ['A stand-in spends the time that the design states.'] : []),
    ...(has('imitation') ? ['An imitation follows the design, and proves nothing about its product.'] : []),
    ...(unplayed.length > 0 ? [`Not played: ${unplayed.join('; ')}.`] : []),
    ...withheldEnvTexts({ roles }),
    ...notes,
  ];
}
