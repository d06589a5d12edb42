import type { MetricValue, RunResults, SystemFigures } from '../../catalogue/contracts/metrics/results.js';
import { rangeOrValue } from './metric-text.js';
import type { Section } from './sections.js';

/** The systems of a design, and the cost of their owners. */
export interface SystemSummary {
  /** Each system comes before those inside of it. */
  readonly systems: readonly SystemLine[];
  /** The largest cost first. Empty when no system has an owner. */
  readonly owners: readonly OwnerCost[];
}

interface SystemLine extends SystemFigures {
  readonly id: string;
  /** The ids of the systems around it, the outermost first. */
  readonly around: readonly string[];
}

interface OwnerCost {
  /** Null for the components outside of systems with an owner. */
  readonly owner: string | null;
  readonly cost: MetricValue;
}

const SYSTEM_COLUMNS: readonly string[] = ['throughput', 'p99', 'availability', 'cost'];

export function systemSummaryOf({ systems = {}, components }: Pick<RunResults, 'systems' | 'components'>): SystemSummary {
  const inside = Map.groupBy(Object.entries(systems), ([, { system }]) => system);
  const listIn = (around: readonly string[]): SystemLine[] =>
    (inside.get(around.at(-1) ?? null) ?? []).flatMap(([id, figures]) => [{ id, around, ...figures }, ...listIn([...around, id])]);
  const lines = listIn([]);
  return { systems: lines, owners: lines.some(({ owner }) => owner !== null) ? ownerCosts(lines, components) : [] };
}

/** A component counts once, for its innermost system. */
function ownerCosts(systems: readonly SystemLine[], components: RunResults['components']): OwnerCost[] {
  const owners = new Map(systems.flatMap(({ components: own, owner }) => own.map((id) => [id, owner] as const)));
  const costs = Object.entries(components).flatMap(([id, { metrics }]) => {
    const { cost } = metrics;
    return cost && (amountOf(cost) > 0 || cost.lacks === 'price') ? { owner: owners.get(id) ?? null, cost } : [];
  });
  return [...Map.groupBy(costs, ({ owner }) => owner)]
    .map(([owner, own]) => ({ owner, cost: sumOf(own.map(({ cost }) => cost)) }))
    .sort((a, b) => Number(a.owner === null) - Number(b.owner === null) || amountOf(b.cost) - amountOf(a.cost));
}

function amountOf({ value, atLeast }: MetricValue): number {
  return value ?? atLeast ?? 0;
}

function sumOf(costs: readonly MetricValue[]): MetricValue {
  const amount = costs.reduce((sum, cost) => sum + amountOf(cost), 0);
  const sum = { ci: null, unit: 'USD/mo', accuracy: 'rough', method: 'sum over the components' } as const;
  if (costs.every(({ value }) => value !== null)) return { ...sum, value: amount };
  return { ...sum, value: null, lacks: 'price', ...(amount > 0 && { atLeast: amount }) };
}

export function ownerName(owner: string | null): string {
  return owner ?? 'other components';
}

/** The tables of systems and of owners. `name` converts the id of a system to its name. */
export function systemSections({ systems, owners }: SystemSummary, name: (id: string) => string): Section[] {
  const ownerCell = <T>(cell: T): T[] => (systems.some(({ owner }) => owner !== null) ? [cell] : []);
  return [
    {
      title: 'Systems',
      head: ['', ...ownerCell('owner'), ...SYSTEM_COLUMNS],
      align: ['left', ...ownerCell('left' as const), ...SYSTEM_COLUMNS.map(() => 'right' as const)],
      rows: systems.map(({ id, around, owner, metrics }) => [
        [...around, name(id)].join(' › '),
        ...ownerCell(owner ?? ''),
        ...SYSTEM_COLUMNS.map((column) => (metrics[column] ? rangeOrValue(metrics[column], column) : '')),
      ]),
    },
    {
      title: 'Cost by owner',
      head: ['', 'cost'],
      align: ['left', 'right'],
      rows: owners.map(({ owner, cost }) => [ownerName(owner), rangeOrValue(cost)]),
    },
  ];
}
