// The surge of each flow that fills its first resource.
import { fillFactorOf, flowExposureOf } from '../../../analysis/measure/index.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import type { Component } from '../../../model/index.js';
import { viewAt, viewsOf } from '../../../catalogue/contracts/view.js';
import { contextOf } from '../../checks/context.js';
import { FAULT_SECONDS, faultOf, triggerOf, type Design, type Trigger } from './triggers.js';
import { legitimateFlows } from '../../../analysis/probe/index.js';

/** The saturation that a surge gives its first resource. */
const BEYOND = 1.5;
/** A flow has no trial when it fills nothing below this factor, and below this multiple of all requests. */
const REMOTE = { factor: 100, ofAll: 10 };

export function surgesOf({ architecture, results }: Design): Trigger[] {
  if (results.error !== undefined) return [];
  const context = contextOf(architecture, results);
  // A check that sends a request waits behind the others, and a surge must outlast its failures.
  const hasChecks = viewsOf(architecture, 'load_balancer').some(({ health_check: check }) => check && check.protocol !== 'tcp');
  const seconds = hasChecks ? FAULT_SECONDS.usual : FAULT_SECONDS.usual / 2;
  return surgingOf(context).flatMap(({ users, flows }): Trigger | [] => {
    const { rate, allRates, resources: exposed } = flowExposureOf(context, ...flows);
    const flow = flows.length === 1 ? flows[0] : undefined;
    const subject = flow ?? users.id;
    const [first] = exposed;
    if (!first) return [];
    const factor = fillFactorOf(first);
    if (!(factor > 1) || (factor > REMOTE.factor && factor * rate > REMOTE.ofAll * allRates)) return [];
    const amount = Number(fillFactorOf(first, BEYOND).toPrecision(2));
    const { component, name } = first.resource;
    return {
      ...triggerOf('client', { ...faultOf('surge', users, seconds, amount), ...(flow !== undefined && { flow }) }),
      row: { id: `surge/${subject}`, type: 'surge', subject, fills: { component, resource: name, factor } },
      loads: [...new Set(exposed.filter((each) => fillFactorOf(each) <= BEYOND * amount).map(({ resource }) => resource.component))],
    };
  });
}

/** Each flow alone. Only Poisson arrivals divide into flows, so other users surge as a whole. Users who wait for their answers fill no queue. */
function surgingOf({ architecture, compiled }: RuleContext): { readonly users: Component; readonly flows: readonly string[] }[] {
  return [...Map.groupBy(legitimateFlows(architecture), ({ origin }) => origin)].flatMap(([origin, own]) => {
    const users = viewAt(architecture, origin, 'users')?.component;
    const load = compiled.network.sources.find(({ owner }) => owner === origin)?.load;
    if (!users || !load || load.type === 'closed') return [];
    const flows = own.map(({ name }) => name);
    return load.arrivals.type === 'poisson' ? flows.map((each) => ({ users, flows: [each] })) : { users, flows };
  });
}
