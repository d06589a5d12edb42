// Reads and replaces the numbers that a fit can change, without the text of the design.
import {
  copyTable,
  withComponents,
  type Architecture,
  type Component,
  type Fields,
  type Value,
  type ValueName,
} from '../../model/index.js';
import { distributionMean, squaredVariation } from '../../queueing/network/index.js';
import type { Distribution } from './generated/kinds.js';
import { distributionOf, Z99 } from './primitives/service-time.js';

/** A distribution whose mean and variance are independent parameters. */
export type DistributionFamily = 'lognormal' | 'hyperexponential';

export interface FittedNumber extends ValueName {
  readonly value: number;
  /** The distribution that an `scv` gives the time. Absent: the one that is nearest to the current distribution. */
  readonly family?: DistributionFamily;
}

/** The exponent of Zipf's law that stands for `uniform`. It is above 0, so that it has a logarithm. */
const UNIFORM = 0.01;

/** A property with a distribution, or with one for each operation. */
export type TimeProperty = 'time' | 'wait';

/** The times of a component by operation. Null when it has one time, or none. */
export function timesByOperation(
  { properties }: Component,
  property: TimeProperty = 'time',
): Readonly<Record<string, Distribution>> | null {
  const time = properties[property];
  return typeof time === 'object' && typeof (time as Fields).call !== 'string' ? (time as Record<string, Distribution>) : null;
}

export function timeDistributionOf(
  component: Component,
  operation: string | undefined,
  property: TimeProperty = 'time',
): Distribution | undefined {
  const times = timesByOperation(component, property);
  if (times) return operation === undefined ? undefined : times[operation];
  return component.properties[property] as Distribution | undefined;
}

export function timePropertyOf(name: ValueName['name']): TimeProperty | null {
  if (name === 'scv') return 'time';
  return name === 'time' || name === 'wait' ? name : null;
}

/** The current number. Undefined when the component does not have it. */
export function fittableNumberOf(component: Component, { name, operation }: Omit<ValueName, 'component'>): number | undefined {
  const property = timePropertyOf(name);
  if (property) {
    const time = timeDistributionOf(component, operation, property);
    return time === undefined ? undefined : (name === 'scv' ? squaredVariation : distributionMean)(distributionOf(time));
  }
  const value = component.properties[name];
  if (name !== 'popularity') return typeof value === 'number' ? value : undefined;
  return typeof value === 'object' ? Number((value as Fields).exponent) : value === 'uniform' ? UNIFORM : undefined;
}

export function distributionFamilyOf(time: Distribution): DistributionFamily {
  return typeof time === 'number' || time.call === 'exponential' || time.call === 'hyperexponential' ? 'hyperexponential' : 'lognormal';
}

/** The design with other numbers. */
export function withFittedNumbers(architecture: Architecture, values: readonly FittedNumber[]): Architecture {
  const ordered = values.toSorted((a, b) => Number(a.name === 'wait') - Number(b.name === 'wait'));
  const byComponent = Map.groupBy(ordered, ({ component }) => component);
  const components = architecture.components.map((each) => byComponent.get(each.id)?.reduce(withFittedNumber, each) ?? each);
  return withComponents(architecture, components);
}

export function withFittedNumber(component: Component, { name, operation, value, family }: FittedNumber): Component {
  if (name === 'popularity') return withProperty(component, name, { call: 'zipf', exponent: value });
  if (name === 'wait') return withWait(component, operation, value);
  if (name !== 'time' && name !== 'scv') return withProperty(component, name, Math.max(1, Math.round(value)));
  const old = timeDistributionOf(component, operation);
  if (old === undefined) return component;
  const oldMean = distributionMean(distributionOf(old));
  const time = (
    name === 'time' ? scaledTime(old, value / oldMean) : withMoments(family ?? distributionFamilyOf(old), oldMean, value)
  ) as Value;
  const times = timesByOperation(component) as Readonly<Record<string, Value>> | null;
  return withProperty(component, 'time', times && operation !== undefined ? Object.assign(copyTable(times), { [operation]: time }) : time);
}

/** A new wait has the shape of its time, so it is set after that. */
function withWait(component: Component, operation: string | undefined, value: number): Component {
  const shape = timeDistributionOf(component, operation, 'wait') ?? timeDistributionOf(component, operation) ?? value;
  const wait = scaledTime(shape, value / distributionMean(distributionOf(shape))) as Value;
  const waits = (timesByOperation(component, 'wait') ?? {}) as Readonly<Record<string, Value>>;
  return withProperty(component, 'wait', operation === undefined ? wait : Object.assign(copyTable(waits), { [operation]: wait }));
}

/** The component as if its text stated a value. Some defaults apply only to a property that is not written. */
export function withProperty(component: Component, name: string, value: Value | undefined): Component {
  const { properties, written, source } = component;
  const isListed = value === undefined || written.some((each) => each.name === name);
  return {
    ...component,
    properties: Object.assign(copyTable(properties), { [name]: value }),
    written: isListed ? written : [...written, { name, text: '', source, valueSource: source }],
  };
}

export function scaledTime(time: Distribution, factor: number): Distribution {
  if (!Number.isFinite(factor) || factor <= 0) return time;
  if (typeof time === 'number') return time * factor;
  switch (time.call) {
    case 'exponential':
    case 'erlang':
    case 'hyperexponential':
      return { ...time, mean: time.mean * factor };
    case 'constant':
      return { ...time, value: time.value * factor };
    case 'uniform':
      return { ...time, min: time.min * factor, max: time.max * factor };
    case 'lognormal':
      return { ...time, median: time.median * factor, p99: time.p99 * factor };
    case 'pareto':
      return { ...time, min: time.min * factor };
    case 'empirical':
      return { ...time, values: time.values.map((value) => value * factor) };
  }
}

export function withMoments(family: DistributionFamily, centre: number, scv: number): Distribution {
  if (family === 'hyperexponential') {
    // Erlang distributions continue the family below an `scv` of 1.
    const stages = Math.min(1000, Math.round(1 / scv));
    return scv > 1 ? { call: family, mean: centre, scv } : stages > 1 ? { call: 'erlang', stages, mean: centre } : centre;
  }
  const median = centre / Math.sqrt(1 + scv);
  return { call: family, median, p99: median * Math.exp(Z99 * Math.sqrt(Math.log1p(scv))) };
}

/** The alternatives that the properties `fitted` state, each as its new values. A factor applies to the value that the design has now. */
export function fittedAlternativesIn({ components }: Architecture): FittedNumber[][] {
  const changes = components.flatMap((component) =>
    (component.fitted?.values ?? []).flatMap(({ name, operation, factors }) => {
      // Factors without an operation apply to all operations.
      const property = timePropertyOf(name);
      const times = property && timesByOperation(component, property);
      const operations = times && operation === undefined ? Object.keys(times) : [operation];
      return operations.flatMap((each) => {
        const of = { component: component.id, name, ...(each !== undefined && { operation: each }) };
        const current = fittableNumberOf(component, of) ?? 0;
        if (current === 0 || !Number.isFinite(current)) return [];
        return factors.map(([label, factor]) => ({
          ...of,
          value: current * factor,
          key: JSON.stringify([component.fitted?.source, label]),
        }));
      });
    }),
  );
  return [...Map.groupBy(changes, ({ key }) => key).values()];
}
