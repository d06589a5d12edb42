// The sentences of a weakness. They state its fault and its measured harm, and they name a cause only from a `ConfirmedCause`.
import { hasLoadShape } from '../../../analysis/judge/index.js';
import { capitalise as capital, counted, listed, shortList } from '../../../base/index.js';
import { diagnosisSentence } from '../../../catalogue/contracts/scenarios/diagnosis.js';
import type { CauseRemoval } from '../../../catalogue/contracts/scenarios/fault-cause.js';
import { impactText, type Impact } from '../../../catalogue/contracts/scenarios/impact.js';
import { EVERYTHING, formatQuantity, type FaultEvent } from '../../../model/index.js';
import { ANOMALY_WORDS, anomalyText, caseText, wholeCases, type Anomaly } from '../../report/anomalies.js';
import { impactOn } from '../weaknesses/observation.js';
import { isIdle } from '../weaknesses/triggers.js';
import type { ConfirmedCause } from './confirmed-cause.js';
import { mainFaultOf, type Finding, type ObservedTrial } from './harm.js';
import { bystandersIn, sufferersIn } from './outages.js';
import { legitimateFlows } from '../../../analysis/probe/index.js';

const code = (name = ''): string => `\`${name}\``;
const fewOf = (all: readonly string[]): string => (all.length > 5 ? shortList(all, 4) : listed(all));
const names = (all: readonly string[]): string => fewOf(all.map(code));
const rate = (perSecond: number): string => formatQuantity(perSecond, 'rate', 2);

/** "A hang of `x` for 1m fills the thread pool of `web`, which stops `checkout`." `further` has the other trials with that cause. */
export function findingText(finding: Finding, further: readonly Finding[]): string {
  const { harm, trial, cause } = finding;
  if (harm.type === 'overload')
    return `The ${hasLoadShape(trial.stage.architecture) ? 'peak' : 'stated'} load overloads ${code(harm.component)}, without any fault.`;
  if (harm.anomaly && isIdle(trial.probe.trigger)) return `${anomalyText(harm.anomaly)} This happens in normal operation.`;
  const load = trial.probe.load === 1 ? '' : ` at ${formatQuantity(trial.probe.load, 'percent')} of the load`;
  const spared = harm.type === 'spreads' ? busiestFirst(bystandersIn(trial), trial) : [];
  const apart = `${names(spared)} never ${spared.length > 1 ? 'use' : 'uses'} ${code(mainFaultOf(trial).target.component)}.`;
  const others = further.filter((each) => triggerText(each.trial, false) !== triggerText(trial, false));
  const isFull = cause?.removal.type === 'resource' && harm.type !== 'lasts';
  const [one, several] = isFull ? ['fills it too', 'fill it too'] : ['has a similar effect', 'have a similar effect'];
  const also = furtherTriggers(others, spared).flatMap((own) =>
    own[0] ? `${capital(fewOf(own))} ${own.length > 1 ? several : one}.` : [],
  );
  return [`${capital(mainClause(finding))}${load}.`, ...(spared.length > 0 ? [apart] : []), ...also].join(' ');
}

/** The hangs, and then the other faults. A hang that spreads to a flow beyond `named` comes first, with that flow. */
function furtherTriggers(further: readonly Finding[], named: readonly string[]): string[][] {
  const known = new Set(named);
  const [wider, hung, rest]: [string[], string[], string[]] = [[], [], []];
  for (const [text, [first]] of Map.groupBy(further, ({ trial }) => triggerText(trial, false))) {
    const fault = first && mainFaultOf(first.trial);
    const added = first?.harm.type === 'spreads' ? bystandersIn(first.trial).filter((flow) => !known.has(flow)) : [];
    for (const flow of added) known.add(flow);
    if (added.length > 0) wider.push(`${text} (which spreads to ${names(added)})`);
    else if (fault?.fault === 'pause') hung.push(fault.target.component);
    else rest.push(text);
  }
  return [[...wider, ...(hung.length > 0 ? [`a hang of ${names(hung).replace(' and `', ' or `')}`] : [])], rest];
}

function busiestFirst(flows: readonly string[], { stage: { results } }: ObservedTrial): string[] {
  const rateOf = (flow: string): number => results.flows[flow]?.throughput?.value ?? 0;
  return [...new Set(flows)].sort((a, b) => rateOf(b) - rateOf(a));
}

function mainClause(finding: Finding): string {
  const { harm, trial, cause } = finding;
  const removal = cause?.removal;
  if (removal?.type !== 'resource' || harm.type === 'lasts') return `${triggerText(trial)} ${predicateOf(finding)}`;
  const [{ flow, target }, first] = [mainFaultOf(trial), harm.type === 'takes-over' && trial.fills];
  const tried = `${triggerText(trial, harm.type !== 'takes-over')} fills ${resourceText(removal)}, and ${predicateOf(finding)}`;
  if (!first) return tried;
  const at = `at ${Number(first.factor.toPrecision(2))}×`;
  if (first.component !== removal.component) return `${tried}. It fills ${resourceText({ ...first, name: first.resource })} first, ${at}`;
  return `${code(flow ?? target.component)} fills ${resourceText(removal)} ${at}, which ${predicateOf(finding)}`;
}

/** The name of a resource with its component as code. */
function resourceText({ name, component }: Record<'name' | 'component', string>): string {
  const words = name.split(' ');
  return words.map((word, at) => (word === component || ['on', 'for', 'to'].includes(words[at - 1] ?? '') ? code(word) : word)).join(' ');
}

function triggerText({ probe }: ObservedTrial, hasLength = true): string {
  const length = ({ fault, duration }: FaultEvent): string =>
    !hasLength || duration === null || fault === 'fill' ? '' : ` for ${formatQuantity(duration, 'duration')}`;
  const events = probe.trigger.events.toSorted((a, b) => Number(a.fault === 'run') - Number(b.fault === 'run'));
  return [...new Set(events.map((each) => `${faultText(each)}${length(each)}`))].join(' with ');
}

const PARTS: Readonly<Record<string, string>> = { primary: 'the primary', replication: 'the replication', zone: 'a zone' };
const NOUNS: Readonly<Record<string, string>> = { fail: 'the loss', deploy: 'a release', slow: 'a slowdown', pause: 'a hang' };

function faultText({ fault, duration, target: { component, part }, amount, flaw, other, flow }: FaultEvent): string {
  if (fault === 'fill') return `a disk that is ${formatQuantity(amount ?? 0, 'percent')} full`;
  if (fault === 'poison') return `a message in ${code(component)} that ${other ? `crashes ${code(other.component)}` : 'keeps failing'}`;
  if (other && part === null) return `a partition between ${code(component)} and ${code(other.component)}`;
  if (other) return `a partition between the ${part === 'zone' ? 'zones' : 'machines'} of ${code(component)}`;
  if (flaw) return `a ${flaw} release of ${code(component)}`;
  if (component === EVERYTHING) return 'a restart of everything';
  const subject = `${part === null ? '' : `${PARTS[part] ?? 'one machine'} of `}${code(flow ?? component)}`;
  if (fault === 'fail' && part === null && duration !== null) return `an outage of ${subject}`;
  return `${NOUNS[fault] ?? `a ${fault}`} of ${subject}${amount === null ? '' : ` ${fault === 'surge' ? 'to' : 'by'} ${amount}×`}`;
}

const VERBS: Readonly<Record<Impact['effect'], string>> = { fail: 'stops', hang: 'stops', slow: 'slows', lag: 'delays' };
/** Share of the requests from which a flow is said to stop. */
const MOST = 0.5;

/** "stops `a` and `b`, and delays `c`". A fault that spreads also names the flows that it harms directly. */
function effectsText({ harm, trial }: Finding): string {
  const direct = harm.type === 'spreads' || harm.type === 'takes-over' ? sufferersIn(trial).map(({ name }) => name) : [];
  const flows = busiestFirst([...harm.flows, ...direct], trial);
  const isAll = ({ length }: readonly string[]): boolean => length > 2 && length === legitimateFlows(trial.stage.architecture).length;
  const verbOf = (flow: string): string => {
    const impact = impactOn(flow, trial);
    return !impact || ('share' in impact && impact.share < MOST) ? 'disrupts' : VERBS[impact.effect];
  };
  return [...Map.groupBy(flows, verbOf)].map(([verb, own]) => `${verb} ${isAll(own) ? 'all flows' : names(own)}`).join(', and ');
}

function predicateOf(finding: Finding): string {
  const { type, component, flows, anomaly, lost, witnesses } = finding.harm;
  if (anomaly) return `causes ${ANOMALY_WORDS[anomaly.metric][0]}s at ${code(component)}`;
  if (lost !== undefined) {
    const amount = lost === Infinity ? 'all' : `about ${formatQuantity(Math.round(lost), 'number', 2)}`;
    return `loses ${amount} ${witnesses[0]?.metric === 'lost_messages' ? 'messages' : 'acknowledged writes'} of ${code(component)}`;
  }
  if (type === 'lasts') return `causes a lasting outage of ${names(flows)}`;
  if (type === 'outlasts') return `${effectsText(finding)} for longer than the fault`;
  if (type === 'until-repair') return `${effectsText(finding)} until the repair`;
  if (type === 'full-disk') return `fills the disk of ${code(component)}, which ${effectsText(finding)}`;
  return type === 'no-alert' ? `${effectsText(finding)} without an alert` : effectsText(finding);
}

/** The measurements of the cause, its confirmation, and the largest impact. */
export function evidenceText({ harm, trial, cause }: Finding, impact: Impact | undefined): string {
  if (harm.anomaly) return casesText(harm.anomaly, mainFaultOf(trial).duration);
  const rebalances = harm.type === 'rebalances' && trial.run.components[harm.component]?.metrics.rebalances?.value;
  return [
    cause && measuredCauseText(cause),
    cause && confirmationText(cause),
    rebalances && `The consumers of ${code(harm.component)} rebalance ${counted(Math.round(rebalances), 'time')}.`,
    impact && `${capital(impactText(withoutPlaces(impact), code))}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** The place of a queue or a failure would read as a cause. */
function withoutPlaces(impact: Impact): Impact {
  if (impact.effect === 'lag') return impact;
  const { waitsAt: _, ...rest } = impact;
  if (!('share' in rest)) return rest;
  const { origin: __, ...bare } = rest;
  return bare;
}

function measuredCauseText({ removal, diagnosis, load }: ConfirmedCause): string {
  if (diagnosis) return `${diagnosisSentence(diagnosis, code)}.`;
  if (removal.type === 'no_timeout') return `${code(removal.component)} waits for ${code(removal.target)} without a timeout.`;
  if (removal.type === 'queue_limit') return `${code(removal.component)} is full, and refuses its publishers.`;
  // The places of a pool are held by calls that have not ended, so their rate says nothing.
  const isHolder = load?.pool !== null || load.type === 'consumers' || load.type === 'partitions';
  if (removal.type !== 'resource' || !load || isHolder || load.rate <= load.serves) return '';
  return `${capital(resourceText(removal))} gets ${rate(load.rate)} and can serve ${rate(load.serves)}.`;
}

const OUTCOMES: Readonly<Record<ConfirmedCause['outcome'], readonly [one: string, several: string]>> = {
  'goes-on': ['goes on', 'go on'],
  recovers: ['recovers', 'recover'],
  drains: ['catches up', 'catch up'],
};

/** A cause with its confirmation, for a row of the table: "`api` gets 30/s and can serve 20/s. With unlimited capacity there, `f` recovers." */
export function confirmedCauseText(cause: ConfirmedCause): string {
  const { removal } = cause;
  const full = removal.type === 'resource' ? `${capital(resourceText(removal))} is full.` : '';
  return `${measuredCauseText(cause) || full} ${confirmationText(cause)}`;
}

/** "With unlimited threads, `sync` goes on." */
function confirmationText({ removal, next, relieved, outcome }: ConfirmedCause): string {
  const further = next.flatMap((each) => (each.type === 'resource' ? resourceText(each) : []));
  const condition = `${conditionOf(removal)}${further.length > 0 ? `, and no limit at ${listed(further)}` : ''}`;
  return `${condition}, ${names(relieved)} ${OUTCOMES[outcome][relieved.length > 1 ? 1 : 0]}.`;
}

const CONDITIONS: Readonly<Record<Exclude<CauseRemoval['type'], 'resource' | 'cold_cache'>, string>> = {
  no_timeout: 'With a timeout',
  no_health_check: 'With a health check',
  retries: 'Without retries',
  health_checks: 'Without the health checks',
  memory: 'With unlimited memory',
  liveness: 'Without the probe',
  startup: 'Without the start-up calls',
  breaker: 'Without the circuit breaker',
  queue_limit: 'With an unlimited queue',
};

function conditionOf(removal: CauseRemoval): string {
  if (removal.type === 'cold_cache') return `With the usual hits of ${code(removal.cache)}`;
  if (removal.type !== 'resource') return CONDITIONS[removal.type];
  if (removal.name.startsWith('the worker pool')) return 'With unlimited workers';
  if (['threads', 'connections', 'consumers', 'instances'].includes(removal.resource)) return `With unlimited ${removal.resource}`;
  if (removal.resource === 'partitions') return 'With unlimited partitions and consumers';
  return removal.resource === 'rate limit' ? 'Without that limit' : 'With unlimited capacity there';
}

function casesText(anomaly: Anomaly, seconds: number | null): string {
  if (!anomaly.during || seconds === null) return caseText(anomaly);
  const cases = counted(Number(wholeCases(anomaly.during.cases).toPrecision(2)), 'case');
  return `A fault of ${formatQuantity(seconds, 'duration')} leaves about ${cases}. ${caseText(anomaly)}`.trim();
}
