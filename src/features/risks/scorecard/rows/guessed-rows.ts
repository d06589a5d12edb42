// The guesses on which the harm of a trial rests. They come from the assumed structure and the list of resources, without a further run.
import { assumptionsBehind } from '../../../../analysis/measure/index.js';
import { hasOneMachine, LOSS_SCOPES, lossDiagnosisOf, questionAboutFact } from '../../../../analysis/probe/index.js';
import { capitalise, listed } from '../../../../base/index.js';
import { figureOf, times } from '../../../../catalogue/contracts/capacity/calculation.js';
import { guessesOfUse, usedShareOf, type ResourceUse } from '../../../../catalogue/contracts/capacity/resource-use.js';
import { isTimeOrDataSize, turningGuessesOf } from '../../../../catalogue/contracts/capacity/turning-guesses.js';
import { turningClausesOf } from '../../../../catalogue/contracts/capacity/turning-text.js';
import { compiledOf } from '../../../../analysis/compile/index.js';
import { memberPropertyOf } from '../../../../catalogue/contracts/deployment/roles.js';
import type { RuleContext } from '../../../../catalogue/contracts/rule.js';
import type { CauseRemoval } from '../../../../catalogue/contracts/scenarios/fault-cause.js';
import { isSet } from '../../../../catalogue/contracts/stated-values.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { isKind, property, type Architecture, type Component } from '../../../../model/index.js';
import { isHarmfulCell, type FaultRow } from '../../table/fault-table.js';
import { hasAssumedRedundancy, lostComponentsOf } from '../assumed.js';
import type { Scorecard } from '../card.js';
import { structuralAssumptionsOf } from '../structural-assumptions.js';
import { assumedMark, assumedOverloadQuestion } from './assumed-rows.js';
import { codeNames, effectText, faultName, isTotal } from './cell-words.js';
import { placeOf, riskRow, type RankedRisk } from './ranked-risk.js';

type LossScope = (typeof LOSS_SCOPES)[number];
type Assumptions = Pick<Scorecard, 'assumedStructure' | 'weaknesses'>;
type GuessFields = Partial<Pick<RankedRisk, 'guess' | 'question' | 'statement'>>;

/** An entry has the properties of all its components, so the component must lack the property too. */
function assumes({ assumedStructure = [] }: Assumptions, component: Component, name: string): boolean {
  const isListed = assumedStructure.some(({ components, properties }) => components.includes(component.id) && properties.includes(name));
  return isListed && !isSet(component, name);
}

/** The stated copies decide about a lost machine, however many machines there are. */
function assumesMachines(card: Assumptions, component: Component): boolean {
  return assumes(card, component, memberPropertyOf(component)) && !isSet(component, 'replication_factor');
}

/** A balancer with `replicas: 1` states its single machine. */
function isAssumedSingle(card: Assumptions, balancer: Component): boolean {
  const isWritten = isSet(balancer, 'replicas') && property(balancer, 'replicas') === 1;
  return isKind(balancer, 'load_balancer') && !isWritten && assumes(card, balancer, 'redundancy');
}

/** A trial becomes a question when a usual value of a guess would remove its harm. Any other guess only marks its cells. */
export function guessFields(trial: FaultRow, card: Assumptions, context: RuleContext): GuessFields {
  const { type, subject, fault, id } = trial;
  const loss = LOSS_SCOPES.find((each) => each === type);
  const component = context.component(subject);
  if (!loss || !component) {
    const weakness = card.weaknesses?.find(({ trials }) => trials.includes(id));
    const full = type === 'surge' ? trial.fills?.component : weakness?.component;
    const guess = type === 'hang' || full === undefined ? null : loadGuessOf(full, weakness?.cause?.removal, context);
    if (guess !== null) return { guess };
    return markOf(trial, component ? [component] : [], type === 'flush' || type === 'surge', context.architecture);
  }
  const lost = lostComponentsOf(subject, loss, context.architecture);
  const weak = lost.filter((each) => lossDiagnosisOf(context, each, loss) !== null);
  const overloaded = weak.filter((each) => lossDiagnosisOf(context, each, loss)?.cause === 'overload');
  const questions = weak.map((each) => {
    if (isAssumedSingle(card, each)) return balancerQuestion(each, trial, card);
    if (!overloaded.includes(each)) return null;
    return overloadQuestion(each, loss, trial, context) ?? assumedOverloadQuestion(each.id, trial, context.architecture);
  });
  const [first] = questions;
  if (first && !questions.includes(null)) return first;
  const blind = lost.flatMap((each) => context.callers(each.id)).find((each) => assumes(card, each, 'health_check'));
  const lasts = trial.cells.some((cell) => isHarmfulCell(cell) && cell.seconds === null);
  if (blind && lasts && weak.length === 0) return balancerQuestion(blind, trial, card);
  const isPartial = trial.cells.some((cell) => isHarmfulCell(cell) && cell.outcome === 'down' && !isTotal(cell));
  if (blind && lasts && isPartial) return { guess: `The design gives \`${blind.id}\` no health check` };
  if (loss === 'machine' && assumesMachines(card, component)) return { guess: 'The design does not state the number of machines' };
  // An outage that lasts although enough machines remain comes from the load, as in a retry storm.
  const mark = markOf(trial, weak.length > 0 ? weak : lost, overloaded.length > 0 || (lasts && weak.length === 0), context.architecture);
  const isOpen = mark.guess === undefined && hasAssumedRedundancy({ component: subject, fault }, context.architecture);
  return isOpen ? { guess: 'The design assumes the machines, or leaves out their health checks' } : mark;
}

/** Names the marked assumptions of a harm. Only the whole outage of a flow that needs one of the `faulty` components can ignore the load. */
function markOf({ subject, cells }: FaultRow, faulty: readonly Component[], needsLoad: boolean, design: Architecture): GuessFields {
  const harmed = cells.filter(isHarmfulCell);
  if (needsLoad || harmed.some((cell) => cell.spreads === true || !isTotal(cell))) return assumedMark(assumptionsBehind(design, subject));
  const flows = harmed.map(({ flow }) => flow);
  return assumedMark(structuralAssumptionsOf(faulty, flows, design));
}

function balancerQuestion(balancer: Component, trial: FaultRow, card: Assumptions): GuessFields {
  const { id } = balancer;
  const parts = [isAssumedSingle(card, balancer) && 'a second machine', assumes(card, balancer, 'health_check') && 'a health check'];
  const cells = trial.cells.filter(isHarmfulCell);
  return {
    question: { text: `Does \`${id}\` have ${listed(parts.filter((each) => each !== false))}?`, answers: [] },
    guess: `The design does not say how \`${id}\` handles a lost machine`,
    statement: `If not, ${faultName(trial)} ${cells.length > 0 ? effectText(cells) : 'breaks an expectation'}`,
  };
}

/** Null unless a loss overloads a component, and a realistic time or data size would end that. */
function overloadQuestion(component: Component, loss: LossScope, trial: FaultRow, context: RuleContext): GuessFields | null {
  const after = lossDiagnosisOf(context, component, loss);
  const use = after?.cause === 'overload' ? context.usesOf(after.component).find(({ type }) => type === after.type) : undefined;
  if (!use || after?.cause !== 'overload' || !Number.isFinite(after.saturation / usedShareOf(use))) return null;
  const raised: ResourceUse = { ...use, demand: times(use.demand, figureOf(after.saturation / usedShareOf(use), 'ratio')) };
  const turning = turningGuessesOf(raised);
  const [first] = turning;
  if (!first || !turning.every((each) => isTimeOrDataSize(each, raised))) return null;
  const clauses = turning.map((each) => turningClausesOf(each, context.architecture));
  const [needed, assumed] = [listed(clauses.map((each) => each.needed)), listed(clauses.map((each) => each.assumed))];
  const name = trial.subject === component.id ? 'it' : `\`${component.id}\``;
  return {
    question: { text: questionAboutFact(first.origin, context.architecture), answers: [] },
    guess: `The overload remains unless ${needed}; ${assumed}`,
    statement: `${capitalise(faultName(trial))} overloads ${name} unless ${needed}; ${assumed}`,
  };
}

/** Names the guesses in the full resource of a component: the blamed one, or else the fullest simulated one. Null without any. */
export function loadGuessOf(id: string, blamed: CauseRemoval | undefined, context: RuleContext): string | null {
  const isBlamed = blamed?.type === 'resource' && blamed.component === id;
  const uses = context.usesOf(id).filter(({ type, isModelled }) => (isBlamed ? type === blamed.resource : isModelled));
  const [fullest] = uses.toSorted((a, b) => usedShareOf(b) - usedShareOf(a));
  const guesses = fullest ? guessesOfUse(fullest) : [];
  const names = [...Map.groupBy(guesses, ({ component }) => component)].map(
    ([component, own]) => `${codeNames(own.map((each) => each.property))} of \`${component}\``,
  );
  return names.length > 0 ? `That rests on the assumed ${listed(names)}` : null;
}

/** The rows of one question have one line: the question, and the harm of the first two. */
export function withJointQuestions(rows: readonly RankedRisk[]): RankedRisk[] {
  const byQuestion = Map.groupBy(rows, ({ question }) => question?.text);
  return rows.map((row) => {
    if (!row.question) return row;
    const [first = '', second] = (byQuestion.get(row.question.text) ?? []).map(({ statement = '' }) => statement);
    const start = ['If not, ', 'If so, '].find((each) => first.startsWith(each));
    const also = start && second?.startsWith(start) ? `; ${second.slice(start.length)}` : '';
    return { ...row, statement: `${row.question.text} ${first}${also}` };
  });
}

/** The components that survive a lost machine only with machines that the design does not state. */
export function redundancyQuestions(card: Pick<Scorecard, 'table' | 'assumedStructure'>, design: Architecture): RankedRisk[] {
  const trials = (card.table?.rows ?? []).filter(({ type, subject, id, cells }) => {
    const component = componentAt(design, subject);
    if (type !== 'machine' || id !== `machine/${subject}` || !component || isKind(component, 'load_balancer')) return false;
    const isSurvived = cells.every((cell) => cell.outcome !== 'pending' && (!isHarmfulCell(cell) || cell.seconds !== null));
    return isSurvived && assumesMachines(card, component) && !hasOneMachine(component, compiledOf(design));
  });
  const names = trials.map(({ subject }) => subject);
  const [first] = names;
  if (first === undefined) return [];
  const text = `${names.length > 1 ? 'Do' : 'Does'} ${codeNames(names)} have more than one machine?`;
  const flows = [...new Set(trials.flatMap(({ cells }) => cells.filter(isHarmfulCell).map(({ flow }) => flow)))];
  return [
    riskRow({
      id: 'assumed/redundancy',
      class: 'advice',
      priority: 'low',
      title: `The redundancy of ${codeNames(names)} is assumed`,
      statement: `${text} The table assumes so. A single one has no failover${flows.length > 0 && names.length === 1 ? ` for ${codeNames(flows)}` : ''}`,
      question: { text, answers: [] },
      guess: 'The design does not state these machines',
      harm: 'not known',
      trials: trials.map(({ id }) => id),
      component: first,
      flows,
      ...placeOf(design, first),
    }),
  ];
}
