import { listed } from '../../../../base/index.js';
import { kindDeclarationOf } from '../../../../catalogue/contracts/metrics/units.js';
import { quantityLiteral, type Architecture, type Dimension, type Fields, type Value } from '../../../../model/index.js';
import { definedEntries } from '../../../../catalogue/contracts/view.js';
import type { DeployedChange } from '../../../../catalogue/plan/deployed-design.js';

const DIMENSIONS: readonly Dimension[] = ['duration', 'rate', 'size', 'bandwidth', 'percent'];
/** The other numbers of a deployed record are counts. */
const DURATIONS = new Set(['interval', 'timeout', 'detect', 'promote', 'pause']);

/** The deployed values of each component: `` `pooler: off` and no `iops` ``. */
export function changeTexts(design: Architecture, changes: readonly DeployedChange[]): [component: string, values: string][] {
  const textOf = ({ component, property, value, text }: DeployedChange): string => {
    if (text !== undefined) return text;
    const type = kindDeclarationOf(design, component)?.properties.find(({ name }) => name === property)?.type ?? 'duration';
    const dimension = DIMENSIONS.find((each) => type.startsWith(each)) ?? 'number';
    return value === undefined ? `no \`${property}\`` : `\`${property}: ${literal(value, dimension)}\``;
  };
  return [...Map.groupBy(changes, ({ component }) => component.id)].map(([id, own]) => [id, listed(own.map(textOf))]);
}

function literal(value: Value, dimension: Dimension): string {
  if (typeof value === 'number') return quantityLiteral(value, dimension);
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  if (typeof value === 'string') return /^\w+$/.test(value) ? value : JSON.stringify(value);
  const { amount, per } = value as Fields;
  if (amount !== undefined && typeof per === 'string') return `${literal(amount, dimension)} per ${per}`;
  const numbers = definedEntries<Value>(value as Fields).filter(([, each]) => typeof each === 'number');
  return `{ ${numbers.map(([name, each]) => `${name}: ${literal(each, DURATIONS.has(name) ? 'duration' : 'number')}`).join(', ')} }`;
}
