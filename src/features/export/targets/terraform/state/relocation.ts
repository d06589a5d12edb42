import type { Plan } from '../../../../../catalogue/aws-resources/plan.js';

/**
 * The components that have changed their region, and all their places for the next export, as `KEY@REGION`. The provider leaves an existing resource
 * in its old region unless it has the argument `region`, and would connect it with keys and networks of the new one.
 */
export function relocationsOf(
  { regions }: Plan,
  previous: readonly string[],
): { readonly relocated: ReadonlySet<string>; readonly places: string[] } {
  const current = regions.flatMap((region) => {
    const { services, balancers, caches, databases, managed, code } = region;
    const topics = managed.flatMap((each) => (each.is === 'kafka' ? each.topics : []));
    return [region, ...services, ...balancers, ...caches, ...databases, ...managed, ...topics].flatMap(({ origin }) =>
      origin ? [`${origin.key}@${code}`] : [],
    );
  });
  const keyOf = (place: string): string => place.slice(0, place.indexOf('@'));
  const [places, keys] = [new Set(current), new Set(current.map(keyOf))];
  const left = previous.filter((place) => !places.has(place) && keys.has(keyOf(place)));
  return { relocated: new Set(left.map(keyOf)), places: [...places, ...left] };
}

/** True if a resource type has the argument `region`. */
export function isRegional(type: string): boolean {
  return !/^aws_(?:cloudfront|route53|iam|budgets)_|^terraform_/.test(type);
}
