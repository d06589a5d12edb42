import { listed } from '../../base/index.js';
import { isKind, type Component } from '../../model/index.js';
import type { PlanContext } from './cloud-kind.js';
import { kebab } from '../plan-parts/names.js';
import type { Matching } from '../plan-parts/request-match.js';
import { defaultByFlowOrder, formerDefaultFunction, narrownessOf, routed, type Destination, type Routed } from '../plan-parts/routing.js';

/**
 * The routes of a proxy on AWS. Versions up to 0.2 sent `/NAME/*` to each target except the first, which got all other requests. Clients may use
 * these paths, so they stay beside the written routes. Versions up to 0.5.0 also made a function with written routes the default.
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
  const exposed = behaviour.earlier(proxy, 'unmatched') === undefined ? undefined : formerDefaultFunction(marked, components);
  const withExposed = (some: readonly D[]): D[] => some.map((each) => ({ ...each, keepsUnmatched: each.id === exposed }));
  const targets = routed(withExposed(marked), matching, components, (message, warning) => {
    context.note(proxy, message, warning);
  });
  if (exposed !== undefined)
    behaviour.keep(
      proxy,
      'unmatched',
      'function',
      `\`${exposed}\` as the target of requests without a rule, so that function runs for methods and paths that its routes exclude. If it needs them, write \`route: "/*"\` in one of its flows`,
    );
  if (!names && !fallback) return targets;
  const usual = routed(withExposed(all), matching, components, () => undefined);
  const hasPath = ({ matches }: Routed<D>, name: string): boolean =>
    matches.some(({ source, segments }) => source === 'name' && segments[0] === name);
  const paths = names?.filter((name) => targets.some((each) => hasPath(each, name)) && !usual.some((each) => hasPath(each, name))) ?? [];
  const opened = targets.filter(
    (each) =>
      isKind(context.find(each.id) ?? proxy, 'function') &&
      each.matches.some(({ isKept, segments }) => isKept && paths.includes(segments[0] ?? '')),
  );
  if (paths.length > 0) {
    const harm = `, so ${listed(opened.map(({ id }) => `\`${id}\``))} can run for requests that no \`route\` names`;
    const what = `the routing of ${listed(paths.map((name) => `\`/${name}/*\``))}${opened.length > 0 ? harm : ''}`;
    behaviour.keep(proxy, 'paths', paths.join(','), what, { isHarmless: opened.length === 0 });
  }
  const [first, usualFirst] = [targets, usual].map((some) => some.find(({ isDefault }) => isDefault));
  const [kept, wanted] = [context.find(first?.id), context.find(usualFirst?.id)];
  if (!first || !kept || !wanted) return targets;
  // Without its entry, the next export could choose another function.
  if (kept === wanted && (exposed === undefined || exposed === formerDefaultFunction(all, components))) return targets;
  const effect = kept === wanted ? '' : `, so paths that no flow names do not reach \`${wanted.id}\``;
  const what = `\`${kept.id}\` as the target of requests without a rule${effect}`;
  behaviour.keep(proxy, 'default_target', keyOf(first), what, { isHarmless: narrownessOf(kept) <= narrownessOf(wanted) });
  return targets;
}
