/** The optional variables and outputs of the root. One that is not exposed is left out, and its default takes its place. */
import { LAYERS } from '../../../../../catalogue/aws-plan/subnet-layers.js';
import { expression, object, template, type Block, type Expression, type Item } from '../syntax/hcl.js';
import { RETIRED } from '../input.js';
import { withExpressions } from '../references.js';
import type { Calls } from './call.js';
import type { ModularFolder } from './folder.js';
import { addressIn, addressOfItem, at, pathsIn, plain, textOf, within, without } from './printed.js';

const COMMON = ['tags', 'cpu_architecture', 'apply_immediately', 'log_retention_days'];
const OF_REGION = ['vpc_id', 'outbound_addresses', 'security_group_ids', 'cluster_name', ...LAYERS.map((layer) => `${layer}_subnet_ids`)];
const OF_COMPONENT = ['release_parameter', 'env', 'secrets', 'task_role', 'addresses'];

/** The blocks to leave out, by address. */
export function hiddenOptions({ scope, blocks, all }: Calls, folder: ModularFolder): Map<string, Block> {
  const names = [
    ...COMMON,
    ...[...blocks.values()].flatMap((each) => (textOf(at(each, 'description')) === `"${RETIRED}"` ? each.labels : [])),
    ...scope.plan.regions.flatMap((region) => OF_REGION.map((name) => scope.label(region, name))),
    ...all.flatMap(({ id }) => OF_COMPONENT.map((name) => `${id}_${name}`)),
  ];
  return new Map(
    names
      .filter((name) => !folder.exposes(name))
      .flatMap((name) => [`var.${name}`, `output.${name}`])
      .flatMap((address) => {
        const found = blocks.get(address);
        return found && (found.type === 'output' || at(found, 'default')) ? [[address, found] as const] : [];
      }),
  );
}

export function withDefaults(items: readonly Item[], hidden: ReadonlyMap<string, Block>): Item[] {
  const shown = within(
    without(items, (item) => hidden.has(addressOfItem(item))),
    'provider',
    (provider) => without(provider.items, (item) => pathsIn([item]).some((path) => hidden.has(addressIn(path)))),
  );
  return withExpressions(shown, (part) => (part.is === 'reference' ? (at(hidden.get(part.path), 'default') ?? part) : folded(part)));
}

function folded(of: Expression): Expression {
  if (of.is === 'binary' && of.operator === '==' && of.left.is === 'literal' && of.right.is === 'literal')
    return expression(of.left.value === of.right.value);
  if (of.is === 'choice' && of.when.is === 'literal') return of.when.value === true ? of.then : of.otherwise;
  if (of.is === 'template')
    return template(...of.parts.map((part) => (typeof part !== 'string' && /^"[\w-]+"$/.test(textOf(part)) ? plain(part) : part)));
  if (of.is !== 'call' || (of.name !== 'merge' && of.name !== 'coalesce')) return of;
  const given = of.arguments.filter((each) => !['null', '{}'].includes(textOf(each)));
  return given.length > 1 ? of : (given[0] ?? object([]));
}
