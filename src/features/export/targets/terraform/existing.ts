/** The VPC, the ECS cluster and the KMS keys of a region: the module creates each one, unless a variable names an existing one. */
import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { binary, call, choice, ref, template, type Body, type Expression } from './syntax/hcl.js';
import type { FileName, Scope } from './scope.js';

/** The variables, by their names in the home region. */
type Existing = 'vpc' | 'ecs_cluster' | 'kms_key';

interface Source {
  readonly input: Existing;
  /** Type, label and attribute of the module's own resource. */
  readonly own: readonly [string, string, string];
  readonly given: (variable: string, region: string) => Expression;
}

const SOURCES = {
  vpc_id: { input: 'vpc', own: ['aws_vpc', 'main', 'id'], given: (vpc) => ref(`${vpc}.id`) },
  vpc_cidr: { input: 'vpc', own: ['aws_vpc', 'main', 'cidr_block'], given: (vpc) => ref(`${vpc}.cidr`) },
  cluster_name: { input: 'ecs_cluster', own: ['aws_ecs_cluster', 'main', 'name'], given: (cluster) => ref(`${cluster}.name`) },
  cluster_arn: {
    input: 'ecs_cluster',
    own: ['aws_ecs_cluster', 'main', 'id'],
    given: (cluster, code) =>
      template(`arn:aws:ecs:${code}:`, ref('data.aws_caller_identity.current.account_id'), ':cluster/', ref(`${cluster}.name`)),
  },
  data_key_arn: { input: 'kms_key', own: ['aws_kms_key', 'data', 'arn'], given: (key) => ref(`${key}.arn`) },
  logs_key_arn: {
    input: 'kms_key',
    own: ['aws_kms_key', 'logs', 'arn'],
    given: (key) => call('coalesce', ref(`${key}.logs_arn`), ref(`${key}.arn`)),
  },
} as const satisfies Record<string, Source>;

type Shared = keyof typeof SOURCES;

/** A value of the VPC, the cluster or a key, whether it is created or given. */
export function shared(scope: Scope, region: RegionPlan, name: Shared): Expression {
  return region.vpc === 'own' ? ownValue(scope, region, name) : ref(`local.${scope.label(region, name)}`);
}

/** Prints the locals that `shared` refers to. */
export function printShared(scope: Scope, region: RegionPlan, file: FileName, names: readonly Shared[]): void {
  if (region.vpc === 'own') return;
  scope.locals(
    file,
    names.map((name) => {
      const { input, given }: Source = SOURCES[name];
      const value = given(`var.${scope.label(region, input)}`, region.code);
      const isRequired = input === 'vpc' && region.vpc === 'given';
      return [
        scope.label(region, name),
        isRequired ? value : choice(isCreated(scope, region, input), ownValue(scope, region, name), value),
      ];
    }),
  );
}

function ownValue(scope: Scope, region: RegionPlan, name: Shared): Expression {
  const [type, what, attribute] = SOURCES[name].own;
  return created(region, `${type}.${scope.label(region, what)}`, attribute);
}

/** The condition that a variable names nothing. The variables are objects, so a plan knows this even when it does not know the IDs. */
export function isCreated(scope: Scope, region: RegionPlan, input: Existing): Expression {
  return binary(ref(`var.${scope.label(region, input)}`), '==', null);
}

/** The `count` of a resource that a variable replaces. */
export function unlessGiven(scope: Scope, region: RegionPlan, input: Existing): Body {
  return region.vpc === 'own' ? [] : [['count', choice(isCreated(scope, region, input), 1, 0)], null];
}

/** The address of the instance of a resource with `unlessGiven`. */
export function instanceOf(region: RegionPlan, address: string): string {
  return region.vpc === 'own' ? address : `${address}[0]`;
}

/** An attribute of a resource with `unlessGiven`. */
export function created(region: RegionPlan, address: string, attribute: string): Expression {
  return ref(`${instanceOf(region, address)}.${attribute}`);
}

/** The entries of `depends_on` for parts of the module's own VPC. */
export function ownNetwork(region: RegionPlan, ...addresses: readonly string[]): Expression[] {
  return region.vpc === 'given' ? [] : addresses.map(ref);
}

/**
 * Moves the resources of a renamed region to their first instance, for a state from before they had a `count`. Terraform does that by itself only for
 * resources that no `moved` block names.
 */
export function printInstanceMoves(scope: Scope, region: RegionPlan): void {
  const labels = scope.plan.kept.components.find(({ key }) => key === region.key)?.labels ?? [];
  if (region.vpc === 'own' || labels.length < 2) return;
  for (const { blockType, type, label, component, hasCount } of scope.declared)
    if (blockType === 'resource' && hasCount && component === region.key && label.startsWith(region.key))
      scope.moved('security.tf', `${type}.${label}`, `${type}.${label}[0]`);
}
