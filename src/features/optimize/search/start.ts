// The sizer's answer as the start of the search, for a design that is overloaded.
import { designAtLoad, isMinMaxProperty, valueOfSizeChange, type SizeChange, valuesForWorkers } from '../../../analysis/probe/index.js';
import { hasFixedSizes } from '../../../catalogue/contracts/bill.js';
import { presentSize, machineSizeOf, machineSizeWith } from '../../../catalogue/contracts/deployment/machine.js';
import { countRange, type SizeChoice } from '../../../catalogue/contracts/sizing.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { fieldText, formatQuantity, parseQuantity, type Architecture, type Component, type Fields } from '../../../model/index.js';
import { checkArchitecture } from '../../checks/index.js';
import { isOverload, SIZE_FOR_LOAD } from '../../checks/overload-codes.js';
import type { DesignText } from '../../edits/design-text.js';
import { isEditableIn, sized } from '../../edits/sized.js';
import { isNamedBy, type Choice, type Variable } from '../../edits/variables.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { SkippedCandidates } from '../../../base/skipped-candidates.js';
import { groupsFailingInRuns, withLastingRuns } from './run-loads.js';

interface Start {
  readonly variables: readonly Variable[];
  /** Absent when the search starts with the written sizes. */
  readonly choice?: Choice;
}

/** The variables with all sizes that the sizer chooses for the load with headroom. `kept` are the patterns of `--keep`. */
export function sizedStart(
  text: DesignText,
  solved: RunResults,
  usual: readonly Variable[],
  headroom: number,
  kept: readonly string[],
  skipped: SkippedCandidates,
): Start {
  const { architecture } = text;
  const isOverloaded = checkArchitecture(architecture, solved).some(isOverload);
  const groups = groupsFailingInRuns(architecture, solved);
  const isEditable = isEditableIn(text);
  const canChange = (change: SizeChange): boolean => {
    const component = componentAt(architecture, change.component);
    const isComposite = architecture.components.some(({ parent }) => parent === change.component);
    // The variables of a composite kind have the sizes of its parts.
    if (component?.parent !== null || isComposite || hasFixedSizes(component)) return false;
    const isKept = partsOf(component, change).some(({ variable }) => kept.some((pattern) => isNamedBy(variable, pattern)));
    return typeof solved.components[component.id]?.metrics.cost?.value === 'number' && !isKept && isEditable(change);
  };
  // The headroom takes the place of the surges.
  const loaded = { ...designAtLoad(architecture, headroom), scenarios: [] };
  const isOfGroup = ({ component, property: name }: SizeChange): boolean =>
    groups.some(({ consumer, queue }) => component === consumer || (component === queue && name === 'partitions'));
  const changesAt = (design: Architecture): readonly SizeChange[] =>
    skipped.attempt(SIZE_FOR_LOAD, () => sized(design, canChange, skipped).changes) ?? [];
  const changes = [
    ...(isOverloaded ? changesAt(loaded).filter((change) => !isOfGroup(change)) : []),
    ...(groups.length > 0 ? changesAt(withLastingRuns(loaded)).filter(isOfGroup) : []),
  ];
  if (changes.length === 0) return { variables: usual };
  const variables = new Map(usual.map((each) => [each.id, each]));
  const chosen = new Map<string, string>();
  for (const change of changes) {
    const growsWorkers = changes.some((each) => each.component === change.component && each.property === 'workers');
    if (growsWorkers && (change.property === 'cores' || change.property === 'memory')) continue;
    const component = componentAt(architecture, change.component);
    for (const { variable, value } of component ? partsOf(component, change) : []) {
      variables.set(variable.id, joined(variables.get(variable.id), variable));
      chosen.set(variable.id, value);
    }
  }
  const all = [...variables.values()];
  return {
    variables: all,
    choice: all.map(({ id, sizes, written }) =>
      Math.max(
        written,
        sizes.findIndex((size) => size.text === chosen.get(id)),
      ),
    ),
  };
}

/** For each value of a change, the variable that leads to it from the written one. */
function partsOf(component: Component, change: SizeChange): { readonly variable: Variable; readonly value: string }[] {
  const before = presentSize(component, change.property);
  const part = (name: string, value: string, written: unknown): ReturnType<typeof partsOf> => {
    const size = { text: value, settings: [{ property: name, value: valueOfSizeChange(component, change), text: value }] };
    const sizes = /^\d+$/.test(value)
      ? counts(name, written, Number(value)).map((each) => (name === 'workers' ? withNeedsOfWorkers(component, each) : each))
      : [{ text: writtenSize(component, change), settings: [] }, size];
    const place = { components: [component.id], statement: component, parameter: null };
    const variable = { ...place, id: `${component.id}.${name}`, name, sizes, written: 0, floor: 'it only rises' };
    return value === String(written) ? [] : [{ variable, value }];
  };
  if (!isMinMaxProperty(change.property)) return part(change.property, change.value, before);
  return ['min', 'max'].flatMap((field) => {
    const value = fieldText(change.value, field);
    return value === undefined ? [] : part(`${change.property}.${field}`, value, (before as Fields)[field]);
  });
}

/** A number of workers with the `cores` that stay and the `memory` that they need. */
function withNeedsOfWorkers(component: Component, size: SizeChoice): SizeChoice {
  if (size.settings.length === 0) return size;
  const settings = valuesForWorkers(component, Number(size.text)).map(([name, text]) => ({
    property: name,
    value: valueOfSizeChange(component, { change: 'set', component: component.id, property: name, value: text }),
    text,
  }));
  return { ...size, settings };
}

function counts(name: string, written: unknown, wanted: number): SizeChoice[] {
  const from = typeof written === 'number' ? written : 0;
  const between = (least: number, most: number): SizeChoice[] =>
    countRange({ name, written: least, least, most, floor: '' }).sizes.slice(1);
  const [own = name, field] = name.split('.');
  const text = String(wanted);
  return [
    { text: typeof written === 'number' ? String(written) : 'none', settings: [] },
    ...between(from, wanted - 1),
    { text, settings: [{ property: own, ...(field !== undefined && { field }), value: wanted, text }] },
  ];
}

function writtenSize(component: Component, { property: name, value }: SizeChange): string {
  const before = presentSize(component, name);
  const quantity = parseQuantity(value);
  if (name === 'instance') return JSON.stringify(before ?? machineSizeOf(component).type);
  return typeof before === 'number' && 'dimension' in quantity ? formatQuantity(before, quantity.dimension) : 'none';
}

/** A variable of the search with the further sizes of the sizer. */
function joined(usual: Variable | undefined, own: Variable): Variable {
  if (!usual) return own;
  // The sizer and the search choose from the same maxima.
  if (usual.name === 'acu.max') return usual;
  const added = own.sizes.slice(1).filter(({ text }) => !usual.sizes.some((size) => size.text === text));
  const rank = ({ settings: [first] }: SizeChoice): number =>
    typeof first?.value === 'string' ? (machineSizeWith(own.statement, first.value).cores ?? 0) : Number(first?.value);
  const larger = [...usual.sizes.slice(usual.written + 1), ...added].sort((a, b) => rank(a) - rank(b));
  return added.length === 0 ? usual : { ...usual, sizes: [...usual.sizes.slice(0, usual.written + 1), ...larger] };
}
