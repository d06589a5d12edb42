// The limits of the node types of OpenSearch Service (docs.aws.amazon.com/opensearch-service/latest/developerguide/limits.html).

/** False for nodes with local disks, warm nodes and old generations. The export gives each node a gp3 volume. */
export function hasSearchVolume(type: string): boolean {
  return !/^(?:i|oi|ultrawarm|t2|[cmr][34]\.|\w+d\.)/.test(type);
}

/** The largest gp3 volume in GiB, for the types where it is below that of the default type. */
const SMALL_VOLUMES: readonly (readonly [most: number, types: string])[] = [
  [100, 't3.small'],
  [200, 't3.medium'],
  [256, 'c5.large c6g.large c7g.large c7i.large c8g.large'],
  [512, 'c5.xlarge c6g.xlarge c7g.xlarge c7i.xlarge c8g.xlarge m7g.medium m8g.medium'],
  [768, 'm7g.large m7i.large m8g.large om2.large or1.medium or2.medium r7g.medium r8g.medium'],
  [1024, 'c5.2xlarge c6g.2xlarge c7g.2xlarge c7i.2xlarge c8g.2xlarge m5.large m6g.large'],
  [1532, 'or1.large or2.large r8g.large'],
];

/** The GiB of a volume that the export builds for a type, and the default quota of nodes. */
export function searchLimits(type: string): { readonly least: number; readonly most: number; readonly nodes: number } {
  const [most = 1536] = SMALL_VOLUMES.find(([, types]) => types.split(' ').includes(type)) ?? [];
  return { least: type.startsWith('o') ? 20 : 10, most, nodes: type.startsWith('t') ? 10 : 80 };
}
