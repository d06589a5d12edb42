/** The facts of an export, independent of the tool. They are read from a Terraform state and from CloudFormation templates, and compared. */
export interface Facts {
  /** Connections such as `api -> orders:5432`. `internet` is any address, and `10.1.0.0/16` another network. Both sides of each rule must exist. */
  readonly access: readonly string[];
  readonly networks: readonly NetworkFacts[];
  /** By component. */
  readonly services: Readonly<Record<string, object>>;
  readonly balancers: Readonly<Record<string, object>>;
  readonly caches: Readonly<Record<string, object>>;
  readonly databases: Readonly<Record<string, object>>;
  readonly firewalls: Readonly<Record<string, object>>;
  /** Managed services. */
  readonly managed: Readonly<Record<string, object>>;
  /** The budget: its limit, its filter and its notifications. */
  readonly budgets: readonly object[];
  /** Alarms by their description. */
  readonly alarms: Readonly<Record<string, object>>;
  /** IAM actions of a component’s role, except those to start and log it. */
  readonly permissions: Readonly<Record<string, readonly string[]>>;
  readonly domains: Readonly<Record<string, object>>;
  /** Tags from the design, by component. */
  readonly tags: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export interface NetworkFacts {
  readonly cidr: string;
  /** Subnets such as `us-east-1a isolated 10.0.96.0/20`. */
  readonly subnets: readonly string[];
  readonly gateways: number;
  readonly flowLogs: number;
  /** Routes to other networks: the type of subnet and the address, `private -> 10.1.0.0/16`. */
  readonly peers: readonly string[];
}

/** The major version of a database, which Terraform and CloudFormation have in common. Only CloudFormation has the full version. */
export function versionLine(engine: string, version: string): string {
  return version
    .split('.')
    .slice(0, engine.includes('postgres') ? 1 : 2)
    .join('.');
}

/** The tags of a component, without those of the project. */
export function designTags(tags: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(tags).filter(
      ([key]) => !['Name', 'Project', 'Environment', 'ManagedBy', 'Team', 'aws-cdk:subnet-name', 'aws-cdk:subnet-type'].includes(key),
    ),
  );
}

/** Each route once, for any number of subnets. */
export function peersOf(ways: readonly string[]): string[] {
  return [...new Set(ways)].sort();
}

/** The other side of a rule with an address. */
export function whoHas(cidr: unknown): string {
  return cidr === '0.0.0.0/0' ? 'internet' : String(cidr);
}

/** Joins the ingress and egress rules between components. A rule without its counterpart is marked, so that the comparison fails. */
export function joinAccess(into: readonly string[], outOf: readonly string[]): string[] {
  const all = new Set([...into, ...outOf]);
  return [...all]
    .map((edge) => {
      // Connections with the internet or another network have one rule only.
      if (/^(?:internet|cloudfront) |-> internet:|^10\.|-> 10\./.test(edge)) return edge;
      return into.includes(edge) && outOf.includes(edge) ? edge : `${edge} (one side only)`;
    })
    .sort();
}

/** Groups alarms by their description without its subject. A module names that by its key, and the CDK by its name and region. */
export function byCondition(alarms: readonly (readonly [description: string, facts: object])[]): Record<string, object> {
  const groups = Map.groupBy(alarms, ([description]) => description.replace(/^[\w.@]+ | \(in [\w-]+\)$/g, ''));
  return Object.fromEntries([...groups].map(([condition, own]) => [condition, sorted(own.map(([, facts]) => facts))]));
}

export function sorted<T>(items: readonly T[]): T[] {
  return [...items].sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
}

/** The expression of an alarm. Terraform and the CDK name a Kafka cluster and a bucket differently. */
export function withoutClusterName(expression: unknown): string {
  return String(expression).replace(/(?<="(?:Cluster Name|\w+Bucket)" = ')[^']+/, 'NAME');
}
