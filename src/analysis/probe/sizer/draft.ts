// Defines the draft on which the sizer works: a design with a list of changed sizes, such as `replicas` or `instance`. The changes are
// applied to the model without parsing the text again, and the draft is solved on first use.
//
// `edits` gives the changes for the text. A composite is a reusable group of components (its parts), and can pass one of its own properties
// to a part as a size. The edit then goes to the composite.
import { lazy } from '../../../base/index.js';
import { withProperty } from '../../../catalogue/contracts/fitted-values.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import {
  typedName,
  inOwnSpelling,
  copyTable,
  fieldText,
  parseQuantity,
  withComponents,
  type Architecture,
  type Change,
  type Component,
  type Fields,
  type Value,
} from '../../../model/index.js';
import { solveCandidate } from '../../judge/solve.js';
import { kindHasProperty } from '../../../catalogue/contracts/declarations.js';

export type SizeChange = Extract<Change, { readonly change: 'set' }>;

/** The sizes that a design has only for one expectation. */
export interface ExpectationEnlargement {
  readonly expectation: string;
  readonly components: readonly string[];
  /** Dollars a month above the sizes without it. Parts without a price are left out. */
  readonly price: number;
}

export class SizingDraft {
  readonly design: Architecture;
  readonly solved: () => RunResults = lazy(() => solveCandidate(this.design));

  /** `changes` has one entry for each property of a statement. Only the result of the sizer has `enlargements`. */
  constructor(
    readonly written: Architecture,
    readonly changes: readonly SizeChange[] = [],
    readonly enlargements: readonly ExpectationEnlargement[] = [],
  ) {
    const byPlace = new Map(changes.map((each) => [this.placeOf(each), each]));
    const resized = (component: Component): Component =>
      [...new Set([...component.written.map(({ name }) => name), ...changes.map(({ property }) => property)])]
        .flatMap((property) => {
          const change = byPlace.get(this.placeOf({ component: component.id, property }));
          return change ? { ...change, property } : [];
        })
        .reduce(withChange, component);
    this.design = changes.length === 0 ? written : withComponents(written, written.components.map(resized));
  }

  /** The changes as the text needs them. */
  get edits(): SizeChange[] {
    return this.changes.flatMap((each) => sizePlaceInText(each, this.written) ?? []);
  }

  /** Later changes replace earlier ones. */
  with(changes: readonly SizeChange[]): SizingDraft {
    if (changes.length === 0) return this;
    const all = new Map([...this.changes, ...changes].map((each) => [this.placeOf(each), each]));
    return new SizingDraft(this.written, [...all.values()]);
  }

  /** Returns a draft in which the components `ids` take their sizes from `other`: all sizes, or those in `properties`. */
  taking(ids: readonly string[], other: SizingDraft, properties?: readonly string[]): SizingDraft {
    const isTaken = ({ component, property }: SizeChange): boolean => ids.includes(component) && properties?.includes(property) !== false;
    const kept = this.changes.filter((each) => !isTaken(each));
    return new SizingDraft(this.written, kept).with(other.changes.filter(isTaken));
  }

  /** Dollars a month of a component, or of the design. Parts without a price are left out. */
  cost(id?: string): number {
    const { cost } = (id === undefined ? this.solved().whole : this.solved().components[id]?.metrics) ?? {};
    return cost?.value ?? cost?.atLeast ?? 0;
  }

  /**
   * Identifies the statement that a change edits. All instances of a composite share the statements of its parts, unless an environment
   * overrides them.
   */
  private placeOf(size: SizePlace): string {
    const { component: id, property } = sizePlaceInText(size, this.written) ?? size;
    const component = componentAt(this.written, id);
    if (!component?.parent || component.standby || this.written.environment !== undefined) return `${id} ${property}`;
    return JSON.stringify([component.source.file, component.source.start, property]);
  }
}

type SizePlace = Pick<SizeChange, 'component' | 'property'> & { readonly value?: string };

/**
 * The component and the property at which the text states a size. A size that a composite passes to its part is a property of the
 * composite. Null when the part calculates it from one.
 */
export function sizePlaceInText<T extends SizePlace>(size: T, architecture: Architecture): T | null {
  const component = componentAt(architecture, size.component);
  const parent = component?.parent ? componentAt(architecture, component.parent) : null;
  const written = parent && component?.written.findLast(({ name }) => name === size.property);
  const text = written?.aliasText ?? written?.text;
  if (!component || !parent || !text) return size;
  if (kindHasProperty(architecture, parent, text)) {
    const passed = size.value !== undefined && { value: inOwnSpelling(component, size.property, size.value)[1] };
    return sizePlaceInText({ ...size, ...passed, component: parent.id, property: typedName(parent, text) }, architecture);
  }
  return text.split(/\W+/).some((word) => kindHasProperty(architecture, parent, word)) ? null : size;
}

function withChange(component: Component, change: SizeChange): Component {
  const changed = withProperty(component, change.property, valueOfSizeChange(component, change));
  return { ...changed, written: changed.written.map((each) => (each.name === change.property ? { ...each, text: change.value } : each)) };
}

/** True for a size that is a record with `min` and `max`. */
export function isMinMaxProperty(property: string): boolean {
  return property === 'scaling' || property === 'acu';
}

/** The value that a change gives its property. */
export function valueOfSizeChange({ properties }: Component, { property, value }: SizeChange): Value {
  if (isMinMaxProperty(property)) {
    const limits = ['min', 'max'].map((field) => [field, Number(fieldText(value, field))] as const).filter(([, count]) => count >= 0);
    return copyTable({ ...(properties[property] as Fields), ...Object.fromEntries(limits) });
  }
  const quantity = parseQuantity(value);
  return 'error' in quantity ? value.replaceAll('"', '') : quantity.value;
}
