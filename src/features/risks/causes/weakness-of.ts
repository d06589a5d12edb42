// The public form of the harms that have one cause.
import { outageSeconds } from '../../../catalogue/contracts/scenarios/impact.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { EVERYTHING } from '../../../model/index.js';
import { impactOn } from '../weaknesses/observation.js';
import { isIdle } from '../weaknesses/triggers.js';
import { faultCode, freeName, scenarioFor, scenarioText, triggerCode } from '../weaknesses/probe.js';
import type { Weakness } from '../weaknesses/weakness.js';
import { mainFaultOf, type Finding } from './harm.js';
import { mechanismOfFinding } from './mechanisms.js';
import { evidenceText, findingText } from './sentences.js';

function componentOf({ harm, trial, cause }: Finding): string {
  const component = cause?.removal.component ?? harm.component;
  const origin = trial.stage.architecture.flows.find(({ name }) => name === harm.flows[0])?.origin;
  return component === EVERYTHING ? (origin ?? component) : component;
}

export function weaknessIdOf(finding: Finding): string {
  const { harm, cause } = finding;
  const mechanism = mechanismOfFinding(finding);
  const cache = cause?.removal.type === 'cold_cache' ? cause.removal.cache : undefined;
  const faulty = cause && (mechanism === 'spread' || mechanism === 'cold-cache') ? harm.component : undefined;
  const source = cache ?? faulty ?? harm.source ?? harm.anomaly?.metric;
  return [mechanism, componentOf(finding), ...(source === undefined ? [] : [source])].join('/');
}

/** The scenario, the sentences and the impacts are those of the first finding. */
export function weaknessOfFindings(first: Finding, others: readonly Finding[]): Weakness {
  const { harm, trial, cause } = first;
  const { probe, run, stage } = trial;
  const all = [first, ...others];
  const own = all.filter((each) => each.trial === trial).map((each) => each.harm);
  const flows = [...new Set(own.flatMap((each) => each.flows))];
  const id = weaknessIdOf(first);
  const component = componentOf(first);
  const hasFault = !isIdle(trial.probe.trigger);
  const witnesses = own.flatMap((each) => each.witnesses);
  const scenario = scenarioFor(stage.architecture, probe, witnesses);
  // A recovery time counts from an event.
  const events = hasFault || witnesses.some(({ subjectKind }) => subjectKind === 'flow') ? scenario.events : [];
  const isOutage = hasFault && harm.lost === undefined && !harm.anomaly;
  const impacts = isOutage ? flows.flatMap((flow) => impactOn(flow, trial) ?? []).sort((a, b) => outageSeconds(b) - outageSeconds(a)) : [];
  const further = all.filter((each) => each.trial.id !== trial.id);
  const { file, start } = componentAt(stage.architecture, component)?.nameSource ?? scenario.source;
  return {
    id,
    mechanism: mechanismOfFinding(first),
    harm: harm.type,
    cause,
    trials: [...new Set(all.map((each) => each.trial.id))],
    component,
    flows: [...new Set(all.flatMap((each) => each.harm.flows))],
    text: findingText({ ...first, harm: { ...harm, flows } }, further),
    why: evidenceText(first, impacts[0]),
    impacts,
    ...(harm.anomaly && { anomaly: harm.anomaly }),
    trigger: {
      faults: hasFault ? events.map(faultCode) : [],
      seconds: hasFault ? mainFaultOf(trial).duration : null,
      load: probe.load,
      isSmallest: !hasFault,
    },
    otherTriggers: [...new Set(further.map((each) => triggerCode(each.trial.probe.trigger)))],
    scenario: scenarioText({ ...scenario, events, name: freeName(id, stage.architecture) }),
    isConfirmed: run.run?.abortedAt === undefined && run.run?.shortcut?.problem === undefined,
    remedies: null,
    file,
    line: start.line + 1,
  };
}
