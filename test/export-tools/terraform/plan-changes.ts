/** Lists the changes of a plan, without those that have no effect. */
import { isDeepStrictEqual } from 'node:util';
import type { TerraformPlan } from './evaluated-plan.js';

type Values = Record<string, unknown>;

/** The changes of resources and outputs in a plan. */
export function changesIn(plan: TerraformPlan): string[] {
  const resources = plan.resource_changes.flatMap(({ address, type, change: { actions, before, after } }) => {
    if (/create|delete|forget|read/.test(actions.join())) return `${actions.join()} ${address}`;
    return Object.keys(before).flatMap((name) => {
      // The provider of these tests invents the region of a resource that states none.
      if (name === 'region' && String(before[name]).startsWith(type)) return [];
      const [was, is] = [before, after].map((values) => comparable(type, name, values[name]));
      return isDeepStrictEqual(was, is) ? [] : `update ${address} ${name}: ${JSON.stringify(was)} to ${JSON.stringify(is)}`;
    });
  });
  return [
    ...resources,
    ...Object.entries(plan.output_changes ?? {}).flatMap(([name, { actions }]) =>
      actions.includes('update') ? `update output ${name}` : [],
    ),
  ];
}

/** The modules word some descriptions and the tag `Name` differently. The order of statements and variables has no effect. */
function comparable(type: string, name: string, value: unknown): unknown {
  if (/(?:gress_rule |secret |alarm alarm_)description$/.test(`${type} ${name}`)) return null;
  if (name === 'tags' || name === 'tags_all') return { ...(value as Values), Name: null };
  if (typeof value !== 'string') return value;
  if (name === 'policy') return permissionsIn(value);
  if (name !== 'container_definitions') return value;
  return JSON.parse(value, (key, field: { name: string }[] | null) =>
    key === 'environment' || key === 'secrets' ? field?.sort((a, b) => (a.name < b.name ? -1 : 1)) : (field ?? undefined),
  );
}

function permissionsIn(policy: string): string[] {
  const sorted = (key: string, value: unknown): unknown =>
    /^(?:Action|Resource|\w+:\w+)$/.test(key) ? ([value].flat() as string[]).sort() : value;
  const { Statement = [] } = JSON.parse(policy.startsWith('{') ? policy : '{}', sorted) as { Statement?: { Resource?: string[] }[] };
  return [...new Set(Statement.flatMap(({ Resource = [''], ...rest }) => Resource.map((each) => JSON.stringify([each, rest]))))].sort();
}
