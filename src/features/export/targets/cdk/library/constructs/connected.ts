import { CfnOutput, Stack, Token } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import type * as ecs from 'aws-cdk-lib/aws-ecs';
import * as elbv2 from 'aws-cdk-lib/aws-elasticloadbalancingv2';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { Managed } from './managed';

/** Texts by component and field. */
type Table = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The values for the components that the stacks only connect to. */
export type Given<T extends Table> = { readonly [Name in keyof T]?: Partial<T[Name]> };

/** Checks the values from the code, or else from the context `connections`. `patterns` has a regular expression for each field. */
export function readConnections<T extends Table>(scope: Construct, patterns: T, given: Given<T> = {}): T {
  const context: unknown = scope.node.tryGetContext('connections');
  const all = new Map<string, unknown>(
    Object.entries({ ...((typeof context === 'string' ? JSON.parse(context) : context) as object), ...given }),
  );
  const entries = Object.entries(patterns).map(([name, fields]) => {
    const values = new Map<string, unknown>(Object.entries(all.get(name) ?? {}));
    const checked = Object.entries(fields).map(([field, pattern]) => {
      const value = values.get(field) ?? '';
      if (typeof value === 'string' && (Token.isUnresolved(value) || new RegExp(pattern).test(value))) return [field, value] as const;
      throw new Error('Set "connections.' + name + '.' + field + '": it must match ' + pattern);
    });
    return [name, Object.fromEntries(checked)] as const;
  });
  return Object.fromEntries(entries) as T;
}

export interface ConnectedProps {
  /** Variables for callers, by the suffix of their names. */
  readonly links?: Record<string, string>;
  /** ARNs of secrets, likewise. */
  readonly secrets?: Record<string, string>;
  readonly arns?: string[];
  /** Empty for a key of AWS. */
  readonly keyArn?: string;
}

/** A component that the stacks do not create. Its callers get the same variables and permissions as for a created one. */
export class Connected extends Managed {
  readonly sourceArn: string;

  constructor(scope: Construct, id: string, { links = {}, secrets = {}, arns = [], keyArn }: ConnectedProps) {
    super(scope, id);
    Object.assign(this.links, links);
    for (const [name, arn] of Object.entries(secrets)) {
      this.secrets[name] = secretsmanager.Secret.fromSecretCompleteArn(this, name, arn);
    }
    if (keyArn) this.key = kms.Key.fromKeyArn(this, 'Key', keyArn);
    if (links.JOB_ROLE_ARN) {
      const role = iam.Role.fromRoleArn(this, 'JobRole', links.JOB_ROLE_ARN);
      this.passedRole = { role, to: 'emr-serverless.amazonaws.com', action: 'emr-serverless:StartJobRun' };
    }
    this.arns.push(...arns);
    this.sourceArn = arns[0] ?? '';
    for (const arn of arns.filter((each) => each.endsWith('*'))) {
      this.wildcards[findingName(Stack.of(this).resolve(arn))] = 'The application chooses the names of its contents.';
    }
  }
}

/** An ARN as cdk-nag writes it. */
function findingName(value: unknown): string {
  if (typeof value === 'string') return value;
  const parts = value as { 'Fn::Join'?: [string, unknown[]]; 'Fn::ImportValue'?: string; Ref?: string };
  return parts['Fn::Join']?.[1].map(findingName).join('') ?? parts['Fn::ImportValue'] ?? '<' + String(parts.Ref) + '>';
}

/** Allows connections between two security groups, by their IDs. Both rules are in the stack of `scope`. */
export function allowBetween(scope: Construct, id: string, from: string, to: string, port: number, description: string): void {
  const rule = { ipProtocol: 'tcp', fromPort: port, toPort: port, description };
  new ec2.CfnSecurityGroupIngress(scope, id + '.In', { ...rule, groupId: to, sourceSecurityGroupId: from });
  new ec2.CfnSecurityGroupEgress(scope, id + '.Out', { ...rule, groupId: from, destinationSecurityGroupId: to });
}

/** Allows connections to the port of an address in a CIDR block. Without a block, it adds no rule. */
export function allowToAddress(
  scope: Construct,
  id: string,
  groupId: string,
  to: { address: string; cidr: string },
  description: string,
): void {
  if (!to.cidr) return;
  const port = Number(/:(\d+)$/.exec(to.address)?.[1]);
  if (!port) throw new Error(description + ': "cidr" needs the port in "address"');
  new ec2.CfnSecurityGroupEgress(scope, id, { groupId, cidrIp: to.cidr, ipProtocol: 'tcp', fromPort: port, toPort: port, description });
}

/** Registers the tasks of a service with a target group of any type. The class for layer 4 leaves the security groups as they are. */
export function joinTargetGroup(service: ecs.FargateService, id: string, targetGroupArn: string): void {
  elbv2.NetworkTargetGroup.fromTargetGroupAttributes(service, id, { targetGroupArn }).addTarget(service);
}

/** Adds the values for the users of a component to the outputs of a stack, as JSON for their context `connections`. */
export function offer<T extends Record<string, string>>(stack: Stack, id: string, values: T): T {
  const fields = Object.entries(values).map(([name, value]) => '"' + name + '":"' + value + '"');
  new CfnOutput(stack, id + '.Connection', { value: '{' + fields.join(',') + '}' });
  return values;
}
