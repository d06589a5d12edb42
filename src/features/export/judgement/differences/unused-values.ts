// Finds the settings that change nothing in the load test or in the monitoring, by exporting the design again with other values.
// These targets deploy nothing, so no verdict depends on them. The kinds declare what the other targets do with each property.
import { callsIn } from '../../../../catalogue/contracts/call-graph.js';
import { kindDeclarationOf } from '../../../../catalogue/contracts/metrics/units.js';
import { definedEntries, setView, viewAt } from '../../../../catalogue/contracts/view.js';
import {
  copyTable,
  isInherited,
  isKind,
  withCalls,
  withoutStandbys,
  type Architecture,
  type Component,
  type Fields,
  type Value,
} from '../../../../model/index.js';
import { otherValues } from './other-values.js';
import { ABOUT } from '../../../../catalogue/export-support/inherited.js';
import { supportOf } from '../../../../catalogue/plan/property-support.js';
import { toolOf } from '../../programs/telemetry/site.js';

/** The components of all further exports together. It bounds the time for a large design. */
const BUDGET = 6000;

/** A property of a component or a flow, or an option of the calls between two components. */
export interface Stated {
  readonly subject: string;
  readonly name: string;
}

interface Trial extends Stated {
  /** Undefined removes the value. */
  readonly others: readonly (Value | undefined)[];
  readonly withValue: (value: Value | undefined) => Architecture;
}

export interface UnusedValues {
  readonly unused: readonly Stated[];
  /** The number of values that the export reads, and that the budget left untried. */
  readonly untried: number;
}

/** `outputOf` gives an export as text. An `explained` value needs no further note. It yields its progress before each trial. */
export function* unusedValues(
  design: Architecture,
  target: 'k6' | 'monitoring',
  outputOf: (design: Architecture) => string,
  explained: readonly Stated[],
): Generator<number, UnusedValues> {
  const read = new Set<string>();
  const own = outputOf(recorded(design, read));
  const bySubject = Map.groupBy(explained, ({ subject }) => subject);
  const isNoted = ({ subject, name }: Stated): boolean => bySubject.get(subject)?.some((each) => each.name === name) === true;
  let [left, untried] = [BUDGET, 0];
  const differs = (other: Architecture): boolean => {
    left -= design.components.length;
    try {
      return outputOf(other) !== own;
    } catch {
      // The language has not checked the other value. An export that rejects it depends on it.
      return true;
    }
  };
  const trials =
    target === 'k6'
      ? [...propertyTrials(design, isSettingOfLoad), ...flowTrials(design), ...optionTrials(design)]
      : propertyTrials(design, isSettingOfMonitoring);
  const unused: Stated[] = [];
  for (const [index, { others, withValue, ...stated }] of trials.entries()) {
    if (isNoted(stated)) continue;
    if (!read.has(`${stated.subject} ${stated.name}`)) unused.push(stated);
    else if (left <= 0) untried++;
    else {
      yield Math.max(index / trials.length, 1 - left / BUDGET);
      if (!others.some((value) => differs(withValue(value)))) unused.push(stated);
    }
  }
  return { unused, untried };
}

const callName = ({ from, to }: { readonly from: string; readonly to: string }): string => `${from} -> ${to}`;

/** A copy that records the values that are read. The others need no trial. */
function recorded(design: Architecture, read: Set<string>): Architecture {
  const watched = <T extends object>(subject: string, values: T): T =>
    new Proxy(values, {
      get: (target, name): unknown => {
        read.add(`${subject} ${String(name)}`);
        return Reflect.get(target, name);
      },
    });
  const components = design.components.map((each): Component => {
    const { id, name, properties } = each;
    const component = { ...each, properties: watched(id, properties) };
    setView(component, watched(id, { ...properties, id, name, component }));
    return component;
  });
  const flows = design.flows.map((flow) => ({ ...flow, properties: watched(`flow ${flow.name}`, flow.properties) }));
  return withCalls({ ...design, components, flows }, (call) => ({ ...call, options: watched(callName(call), call.options) }));
}

function withField<T extends object>(fields: T, name: string, value: Value | undefined): T {
  const copy = copyTable({ ...(fields as Fields), [name]: value });
  if (value === undefined) Reflect.deleteProperty(copy, name);
  return copy as T;
}

/** The language resolves `in` into another field of the model, which every export reads. */
function isSettingOfLoad(component: Component, name: string): boolean {
  return isKind(component, 'users') && name !== 'in' && !Object.hasOwn(ABOUT, name);
}

/** The monitoring has the configuration of the tools, as Kubernetes has. */
function isSettingOfMonitoring(component: Component, name: string): boolean {
  const isConfigured = toolOf(component) !== undefined || isKind(component, 'alert');
  return isConfigured && supportOf(component, 'kubernetes', name).type !== 'described';
}

function propertyTrials(design: Architecture, isSetting: (component: Component, name: string) => boolean): Trial[] {
  return design.components.flatMap((component, index) =>
    [...new Set([...component.written.map(({ name }) => name), ...(component.setByKind ?? [])])].flatMap((name): Trial | [] => {
      if (isInherited(component, name) || !isSetting(component, name)) return [];
      const value = component.properties[name];
      const declared = kindDeclarationOf(design, component)?.properties.find((each) => each.name === name);
      if (value === undefined || !declared) return [];
      const withValue = (other: Value | undefined): Architecture => ({
        ...design,
        components: design.components.with(index, { ...component, properties: withField(component.properties, name, other) }),
      });
      // An empty list or record states that there is nothing to export, so no trial can show a loss.
      if (typeof value === 'object' && Object.keys(value).length === 0) return [];
      const others = [...(declared.default === null ? [undefined] : []), ...otherValues(value, declared.type)];
      return { subject: component.id, name, others, withValue };
    }),
  );
}

function flowTrials(design: Architecture): Trial[] {
  return design.flows.flatMap((flow, index): Trial | [] => {
    const withValue = (other: Value | undefined): Architecture => ({
      ...design,
      flows: design.flows.with(index, { ...flow, properties: withField(flow.properties, 'route', other) }),
    });
    return flow.properties.route === undefined ? [] : { subject: `flow ${flow.name}`, name: 'route', others: [undefined], withValue };
  });
}

function optionTrials(design: Architecture): Trial[] {
  const ofUsers = withoutStandbys(design)
    .flows.flatMap(callsIn)
    .filter(({ from }) => viewAt(design, from, 'users') !== null);
  return [...Map.groupBy(ofUsers, callName)].flatMap(([subject, calls]) =>
    [...new Map(calls.flatMap(({ options }) => definedEntries<Value>(options as Fields)))].map(([name, value]): Trial => ({
      subject,
      name,
      others: [undefined, ...otherValues(value, '').slice(0, 1)],
      withValue: (other) =>
        withCalls(design, (call) => (calls.includes(call) ? { ...call, options: withField(call.options, name, other) } : call)),
    })),
  );
}
