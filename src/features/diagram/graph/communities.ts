/** Passes over all nodes. Moves are rare after the first few. */
const MAX_PASSES = 8;

interface Cluster {
  readonly members: readonly number[];
  readonly degree: number;
  /** Number of links to each other cluster. */
  readonly links: Map<number, number>;
}

/**
 * Divides nodes into communities with many links inside and few between them. Each node moves to the neighbouring community that gains the
 * most modularity; then the communities become the nodes of the next round. (V. D. Blondel and others: Fast unfolding of communities in
 * large networks, Journal of Statistical Mechanics, 2008.) The result depends only on the order of the input.
 *
 * @returns The indices of the nodes of each community, in ascending order.
 */
export function communitiesOf(count: number, links: readonly (readonly [number, number])[], maxSize: number): number[][] {
  let communities = Array.from({ length: count }, (_, node) => [node]);
  for (;;) {
    const merged = mergeOnce(clustersOf(communities, links), 2 * links.length, maxSize);
    if (merged.length === communities.length) return communities;
    communities = merged;
  }
}

function clustersOf(communities: readonly number[][], links: readonly (readonly [number, number])[]): Cluster[] {
  const owners = new Map(communities.flatMap((members, index) => members.map((node) => [node, index] as const)));
  const clusters = communities.map((members) => ({ members, degree: 0, links: new Map<number, number>() }));
  for (const [a, b] of links.flatMap(([from, to]) => [[from, to] as const, [to, from] as const])) {
    const [cluster, other] = [clusters[owners.get(a) ?? -1], owners.get(b) ?? -1];
    if (!cluster) continue;
    cluster.degree++;
    if (clusters[other] !== cluster) cluster.links.set(other, (cluster.links.get(other) ?? 0) + 1);
  }
  return clusters;
}

function mergeOnce(clusters: readonly Cluster[], totalDegree: number, maxSize: number): number[][] {
  const homes = clusters.map(({ members, degree }) => ({ size: members.length, degree }));
  const homeOf = [...homes];
  // Nodes with few links choose first, so that a database joins its only caller before that group is full.
  const order = [...clusters.entries()].sort(([, a], [, b]) => a.degree - b.degree);
  for (let pass = 0, hasMoved = true; pass < MAX_PASSES && hasMoved; pass++) {
    hasMoved = false;
    for (const [index, { members, degree, links }] of order) {
      const own = homeOf[index];
      if (!own) continue;
      own.size -= members.length;
      own.degree -= degree;
      const shared = new Map([[own, 0]]);
      for (const [other, count] of links) {
        const home = homeOf[other];
        if (home && home.size + members.length <= maxSize) shared.set(home, (shared.get(home) ?? 0) + count);
      }
      const gain = (home: typeof own): number => (shared.get(home) ?? 0) - (home.degree * degree) / totalDegree;
      const best = [...shared.keys()].reduce((one, other) => (gain(other) > gain(one) + 1e-9 ? other : one));
      best.size += members.length;
      best.degree += degree;
      homeOf[index] = best;
      hasMoved ||= best !== own;
    }
  }
  const merged = new Map<unknown, number[]>();
  clusters.forEach(({ members }, index) => merged.set(homeOf[index], [...(merged.get(homeOf[index]) ?? []), ...members]));
  return [...merged.values()].map((members) => members.sort((a, b) => a - b));
}
