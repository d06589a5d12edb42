import { listed } from '../../base/index.js';
import type { Component } from '../../model/index.js';
import type { PlanContext } from './cloud-kind.js';
import { kebab } from '../plan-parts/names.js';
import type { Matching } from '../plan-parts/request-match.js';
import { defaultByFlowOrder, narrownessOf, routed, type Destination, type Routed } from '../plan-parts/routing.js';

/**
 * The routes of a proxy on AWS. Versions up to 0.2 sent `/NAME/*` to each target except the first, which got all other requests. Clients may use
 * these paths, so they stay beside the written routes.
 */
export function routedOnAws<D extends Destination>(
  all: readonly D[],
  matching: Matching,
  proxy: Component,
  context: PlanContext,
): Routed<D>[] {
  const { behaviour, components } = context;
  const keyOf = ({ id }: Destination): string => context.originOf(context.find(id) ?? proxy).key;
  const names = behaviour.earlier(proxy, 'paths')?.split(',');
  const pathOf = (each: Destination): string | undefined => names?.find((name) => name === each.name || name === kebab(keyOf(each)));
  const earlierDefault = behaviour.earlier(proxy, 'default_target');
  const byFlowOrder = behaviour.earlier(proxy, 'default_by') === undefined ? undefined : defaultByFlowOrder(all);
  // A distribution of the CDK can name its first origin by a domain, which is no target.
  const fallback =
    earlierDefault === undefined
      ? all.find(({ id }) => id === byFlowOrder)
      : (all.find((each) => keyOf(each) === earlierDefault) ?? all.find((each) => context.domainsOf(each.id).includes(earlierDefault)));
  const marked = all.map((each) => ({ ...each, keptPath: pathOf(each), isKeptDefault: each === fallback }));
  const targets = routed(marked, matching, components, (message, warning) => {
    context.note(proxy, message, warning);
  });
  if (!names && !fallback) return targets;
  const usual = routed(all, matching, components, () => undefined);
  const hasPath = ({ matches }: Routed<D>, name: string): boolean =>
    matches.some(({ source, segments }) => source === 'name' && segments[0] === name);
  const paths = names?.filter((name) => targets.some((each) => hasPath(each, name)) && !usual.some((each) => hasPath(each, name))) ?? [];
  if (paths.length > 0) behaviour.keep(proxy, 'paths', paths.join(','), `the routing of ${listed(paths.map((name) => `\`/${name}/*\``))}`);
  const [first] = targets;
  const [kept, wanted] = [context.find(first?.id), context.find(usual[0]?.id)];
  if (!first || !kept || !wanted || kept === wanted) return targets;
  const what = `\`${kept.id}\` as the target of requests without a rule, so paths that no flow names do not reach \`${wanted.id}\``;
  behaviour.keep(proxy, 'default_target', keyOf(first), what, narrownessOf(kept) > narrownessOf(wanted) ? 'outage' : undefined);
  return targets;
}
