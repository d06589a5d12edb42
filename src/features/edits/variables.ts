import { sizeRangesOf } from '../../catalogue/kinds/registry.js';
import { listed } from '../../base/index.js';
import {
  typedName,
  countName,
  copyTable,
  fieldText,
  isInherited,
  isKind,
  withComponents,
  inOwnSpelling,
  writtenAs,
  type Architecture,
  type Change,
  type Component,
  type Fields,
} from '../../model/index.js';
import { hasFixedSizes } from '../../catalogue/contracts/bill.js';
import { kindHasProperty } from '../../catalogue/contracts/declarations.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import { kindDeclarationOf } from '../../catalogue/contracts/metrics/units.js';
import type { SizeSetting, SizeChoice, SizeRange } from '../../catalogue/contracts/sizing.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import { changesOf, writtenText, type Assignment } from './design-text.js';
import { saturationOnType } from '../../analysis/measure/index.js';
import { contextOf } from '../checks/context.js';
import { worthwhileMachineTypes } from '../../catalogue/contracts/deployment/machine-choice.js';
import type { RuleContext } from '../../catalogue/contracts/rule.js';
import { pricingOf } from '../../catalogue/pricing/provider.js';
import { hasStatedPrice } from '../../catalogue/pricing/stated-prices.js';
import { defaultTimeNamesOf } from '../../analysis/probe/index.js';
import { machineSizeOf, machineSizeWith } from '../../catalogue/contracts/deployment/machine.js';
import { primaryCountOf } from '../../catalogue/contracts/deployment/roles.js';
import { hidesKeyWithMoreConsumers, isConsumerCount } from '../../catalogue/kinds/messaging/message_queue/busiest-key.js';

/** A value in the text that the search may change. */
export interface Variable extends SizeRange {
  /** The component and the size: `api.replicas`. */
  readonly id: string;
  /** The ids of the components that it sizes: several for a part of a composite kind. */
  readonly components: readonly string[];
  /** Index of the size as written. */
  readonly written: number;
  /** The component whose statement has the value. */
  readonly statement: Component;
  /** The property of the composite that gives the value to its parts. */
  readonly parameter: string | null;
}

/** A design among those that the variables allow: the index of a size for each variable. */
export type Choice = readonly number[];

/**
 * The variables of a design. Components without load, without a price or with a written `cost` have none. Those of another file have some
 * only in an environment, which can override them. Without `solved`, load, price and file do not matter.
 */
export function variablesOf(architecture: Architecture, solved: RunResults | null): Variable[] {
  const context = solved && contextOf(architecture, solved);
  const all = architecture.components.flatMap((component) =>
    sizeRangesOf(component, architecture)
      .filter(({ sizes }) => !sizes.some(({ settings }) => settings.some(({ property }) => component.redeclared?.includes(property))))
      .filter(({ name }) => !(context && isConsumerCount(name) && hidesKeyWithMoreConsumers(component, context)))
      .flatMap(
        (range) =>
          variableOf(
            component,
            context ? withoutGuess(forLoad(range, component, context), component, architecture) : range,
            architecture,
          ) ?? [],
      ),
  );
  const canChange = (id: string): boolean => {
    if (!solved) return true;
    const [component, metrics] = [componentAt(architecture, id), solved.components[id]?.metrics];
    if (!component || hasFixedSizes(component) || typeof metrics?.cost?.value !== 'number') return false;
    return (metrics.throughput?.value ?? 0) > 0 || (metrics.utilisation?.value ?? 0) > 0;
  };
  return [...Map.groupBy(all, (variable) => placeOf(variable, architecture)).values()].flatMap((same) => {
    const [first] = same;
    if (!first) return [];
    const components = same.flatMap((each) => each.components);
    const sizes = first.sizes.filter(({ text }) => same.every((each) => each.sizes.some((size) => size.text === text)));
    const written = sizes.findIndex(({ settings }) => settings.length === 0);
    const isShared = sharersOf(first, architecture).every(({ id }) => components.includes(id));
    if (solved && first.statement.source.file !== architecture.file && architecture.environment === undefined) return [];
    return sizes.length > 1 && written >= 0 && isShared && components.every(canChange) ? [{ ...first, components, sizes, written }] : [];
  });
}

/** The sizes that set the processors of a component. */
const PROCESSORS: ReadonlySet<string> = new Set([
  'replicas',
  'replication_factor',
  'scaling.min',
  'cores',
  'concurrency',
  'instance',
  'shards',
  'nodes',
  'provisioned',
]);

/** A default time can be wrong by a factor of 100, so it removes no processors. */
function withoutGuess(range: SizeRange, component: Component, architecture: Architecture): SizeRange {
  const written = range.sizes.findIndex(({ settings }) => settings.length === 0);
  const areStandbys = range.name === 'replication_factor' && isKind(component, 'cache');
  const guesses = written > 0 && PROCESSORS.has(range.name) && !areStandbys ? defaultTimeNamesOf(component, architecture) : [];
  if (guesses.length === 0) return range;
  const coresOf = ({ settings: [first] }: SizeChoice): number =>
    typeof first?.value === 'string' ? (machineSizeWith(component, first.value).cores ?? 0) : Infinity;
  const sizes = range.sizes.slice(written).filter((size) => coresOf(size) >= (machineSizeOf(component).cores ?? 0));
  return { ...range, sizes, floor: `a smaller size would rest on a default; measure ${listed(guesses)}` };
}

/** Machine types come from the families that the limiting resource needs. */
function forLoad(range: SizeRange, component: Component, context: RuleContext): SizeRange {
  const all = range.withRelatives?.(context.architecture);
  if (!all) return range;
  const priced = [...all.keys()].filter(
    (type) => pricingOf(component).hasPriceList || hasStatedPrice(component, type, context.architecture),
  );
  const useful = worthwhileMachineTypes(component, priced, (type) => saturationOnType(component, type, context));
  return { ...range, sizes: [...all].flatMap(([type, size]) => (size.settings.length === 0 || useful.includes(type) ? size : [])) };
}

function placeOf({ statement, parameter, name }: Variable, architecture: Architecture): string {
  return `${statementOf(statement, architecture)} ${parameter ?? name}`;
}

/** The statement that an edit of a component changes. In an environment and in a standby, each component has an override of its own. */
function statementOf({ id, source: { file, start }, standby }: Component, { environment }: Architecture): string {
  return environment !== undefined || standby ? id : `${file} ${start.line}:${start.character}`;
}

/** The components that an edit of the variable changes. */
function sharersOf({ statement, parameter }: Variable, architecture: Architecture): readonly Component[] {
  const { components } = architecture;
  if (parameter === null) return components.filter((each) => statementOf(each, architecture) === statementOf(statement, architecture));
  return components.filter(
    ({ parent, written }) => parent === statement.id && written.some(({ text, aliasText = text }) => mentions(aliasText, parameter)),
  );
}

function mentions(text: string, name: string): boolean {
  return text.split(/\W+/).includes(name);
}

function variableOf(component: Component, range: SizeRange, architecture: Architecture): Variable | null {
  const settings = range.sizes.flatMap((size) => size.settings);
  // A derived component follows the variables of its original.
  if (settings.some((each) => isInherited(component, each.property))) return null;
  const parent = component.parent === null ? null : componentAt(architecture, component.parent);
  const textOf = (name: string): string => writtenAs(component, name)?.aliasText ?? writtenText(component, name) ?? '';
  const texts = [...new Set(settings.map((each) => each.property))].map(textOf);
  // A field is replaced in the text of its record, so the component must write the record.
  if (settings.some(({ property: name, field }) => field !== undefined && writtenText(component, name)?.startsWith('{') !== true))
    return null;
  const values = settings.map(({ property: name, field }) => {
    const text = textOf(name);
    return field === undefined ? text : (fieldText(text, field) ?? '');
  });
  const parameter = values.find((text) => parent !== null && kindHasProperty(architecture, parent, text)) ?? null;
  if (parameter !== null && (parent?.parent !== null || texts.some((text) => text !== parameter))) return null;
  const statement = parent && parameter !== null ? parent : component;
  const declared = kindDeclarationOf(architecture, statement)?.properties ?? [];
  const name = parameter ?? range.name;
  // The default of another property would change as well.
  if (declared.some((each) => each.default !== null && each.default === name)) return null;
  const [, least = '0', most = ''] = /^integer (\d+)\.\.(\d*)$/.exec(declared.find((each) => each.name === name)?.type ?? '') ?? [];
  const inPart = (text: string): string => inOwnSpelling(component, range.name, text)[1];
  // The property of a composite counts as the part spells it: its `replicas` lack the primary.
  const uncounted = parameter === null ? 0 : 1 - Number(inPart('1'));
  const lowest = Math.max(Number(least) + uncounted, highestFault(component, range.name, architecture));
  const sizes = range.sizes.filter(({ settings: [first] }) => {
    const value = first?.value;
    return typeof value !== 'number' || (value >= lowest && (most === '' || value <= Number(most) + uncounted));
  });
  const isRaised = sizes[0] !== range.sizes[0];
  const floor = isRaised ? `the text needs at least ${lowest - uncounted}` : range.floor;
  const passed = (size: SizeChoice): SizeChoice => ({
    ...size,
    text: inPart(size.text),
    settings: size.settings.map((each) => ({ ...each, text: inPart(each.text) })),
  });
  return {
    ...range,
    id: `${statement.id}.${name}`,
    sizes: parameter === null ? sizes : sizes.map(passed),
    floor,
    components: [component.id],
    written: 0,
    statement,
    parameter,
  };
}

/** The name of a size in the text. */
export function nameOf({ parameter, name }: Variable): string {
  return parameter ?? name;
}

/** The smallest count that has each replica, shard or node that a scenario names. The numbers of followers leave out the primary. */
function highestFault(sized: Component, name: string, { scenarios }: Architecture): number {
  const [parts, primaries] = name === countName(sized) ? ['replicas', primaryCountOf(sized)] : [name, 0];
  const targets = scenarios.flatMap(({ events }) => events.map(({ target }) => target));
  return Math.max(
    0,
    ...targets.map(({ component, part, index }) => (component === sized.id && `${part ?? ''}s` === parts ? primaries + (index ?? 0) : 0)),
  );
}

export function sizeOf(variable: Variable, index: number | undefined): SizeChoice {
  const size = variable.sizes[index ?? variable.written];
  if (!size) throw new Error(`${variable.id} has no size ${index ?? ''}`);
  return size;
}

/** The changes of the text for a choice. */
export function changesFor(variables: readonly Variable[], choice: Choice): Change[] {
  return changesOf(
    variables.flatMap((variable, index) =>
      sizeOf(variable, choice[index]).settings.map(({ property: name, field, text }): Assignment => ({
        component: variable.statement,
        property: variable.parameter === null ? name : typedName(variable.statement, variable.parameter),
        field,
        text,
      })),
    ),
  );
}

/** Makes the design of a choice without reading text. Equal components are the same objects, so that the solver reuses its results. */
export function designMaker(architecture: Architecture, variables: readonly Variable[]): (choice: Choice) => Architecture {
  const byComponent = Map.groupBy(
    variables.flatMap((variable, index) => variable.components.map((id) => ({ id, variable, index }))),
    ({ id }) => id,
  );
  const made = new Map<string, Component>();
  return (choice) =>
    withComponents(
      architecture,
      architecture.components.map((component) => {
        const own = byComponent.get(component.id) ?? [];
        const settings = own.flatMap(({ variable, index }) => sizeOf(variable, choice[index]).settings);
        if (settings.length === 0) return component;
        const key = `${component.id} ${own.map(({ index }) => choice[index]).join()}`;
        const resized = made.get(key) ?? withSettings(component, settings);
        made.set(key, resized);
        return resized;
      }),
    );
}

function withSettings(component: Component, settings: readonly SizeSetting[]): Component {
  const properties = copyTable(component.properties);
  const written = [...component.written];
  for (const { property: name, field, value, text } of settings) {
    properties[name] = field === undefined ? value : copyTable({ ...(properties[name] as Fields), [field]: value });
    if (writtenText(component, name) === undefined)
      written.push({ name, text, source: component.nameSource, valueSource: component.nameSource });
  }
  return { ...component, properties, written };
}

/** True when a pattern of `--keep` names the variable: `orders`, `orders.shards`, `*.shards` or `api.scaling`. `propertyIds` resolves an alias. */
export function isNamedBy({ id, name, components }: Variable, pattern: string): boolean {
  const names = [id, ...[...components, '*'].map((each) => `${each}.${name}`)];
  return names.some((each) => each === pattern || each.startsWith(`${pattern}.`));
}
