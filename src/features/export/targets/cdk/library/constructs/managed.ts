import { Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { accountInFindings } from './account';

/** Actions that a caller may perform on a resource. */
export interface Grant {
  readonly on: ManagedRole;
  readonly actions: string[];
}

/** Databases that a caller may log in to with IAM tokens, and its database user. */
export interface Logins {
  readonly user: string;
  readonly databases: { readonly resourceIds: string[] }[];
}

/** Allows a role to log in as a database user. Create this user in the databases and grant it what it needs. */
export function allowLogin(role: iam.Role, { user, databases }: Logins): void {
  const { region, account } = Stack.of(role);
  const users = 'arn:aws:rds-db:' + region + ':' + account + ':dbuser:';
  const resources = databases.flatMap(({ resourceIds }) => resourceIds.map((id) => users + id + '/' + user));
  role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['rds-db:connect'], resources }));
}

/** Allows a role to read secrets that have these KMS keys. An empty ARN stands for a key of AWS. */
export function allowDecryption(role: iam.Role, keyArns: string[] = []): void {
  const resources = keyArns.filter((arn) => arn !== '');
  if (resources.length > 0) role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['kms:Decrypt'], resources }));
}

/** A cdk-nag finding, with the reason why it is accepted. */
export interface Acknowledgement {
  readonly id: string;
  readonly reason: string;
}

/** Actions of an API of AWS that is no resource of the design. */
export interface ApiGrant {
  readonly actions: string[];
  readonly resources: string[];
}

/** Allows a role these actions. Returns the cdk-nag findings for their wildcards. */
export function allowApis(role: iam.Role, apis: ApiGrant[] = []): Acknowledgement[] {
  for (const api of apis) role.addToPrincipalPolicy(new iam.PolicyStatement(api));
  const names = apis.flatMap(({ actions, resources }) => [
    ...actions.map((each) => 'Action::' + each),
    ...resources.map((each) => 'Resource::' + each),
  ]);
  return [...new Set(names)]
    .filter((name) => name.includes('*'))
    .map((name) => ({ id: 'AwsSolutions-IAM5[' + name + ']', reason: 'The design states this permission.' }));
}

/** The part of a managed service that its callers use. */
export interface ManagedRole extends Construct {
  /** ARNs for backups and for jobs that read it. */
  readonly resources: string[];
  readonly holdsObjects: boolean;
  /** The value of one variable for callers, by the suffix of its name. */
  link(suffix: string): string;
  /** All of these variables, as `PREFIX_SUFFIX`. */
  linksAs(prefix: string): Record<string, string>;
  /** One of the ARNs for grants, without its end. The first is that of the resource. */
  arnAt(index: number, end: string): string;
  /** Allows a role these IAM actions, and the use of the key. */
  allow(role: iam.Role, actions: string[]): Acknowledgement[];
}

/** Base class of managed services. Callers get the addresses from environment variables, and the permissions from `grant`. */
export abstract class Managed extends Construct implements ManagedRole {
  /** Environment variables for callers, by the suffix of their names. */
  protected readonly links: Record<string, string> = {};
  protected readonly secrets: Record<string, secretsmanager.ISecret> = {};
  /** ARNs that grants refer to. */
  protected readonly arns: string[] = [];
  /** Acknowledged cdk-nag findings for ARNs with wildcards: the reason by the ARN in the finding. */
  protected readonly wildcards: Record<string, string> = {};
  /** ARNs for backups and for jobs that read it. */
  readonly resources: string[] = [];
  /** True if its contents have ARNs of their own, like the objects of a bucket. */
  readonly holdsObjects: boolean = false;
  /** KMS key that callers also need. */
  protected key?: kms.IKey;
  /** Role that callers pass to a service with an action, such as the role of a job that they start. */
  protected passedRole?: { readonly role: iam.IRole; readonly to: string; readonly action: string };

  /** The value of one variable for callers, by the suffix of its name. */
  link(suffix: string): string {
    const value = this.links[suffix];
    if (value === undefined) throw new Error(this.node.path + ' has no variable ' + suffix);
    return value;
  }

  linksAs(prefix: string): Record<string, string> {
    return Object.fromEntries(Object.entries(this.links).map(([name, value]) => [prefix + '_' + name, value]));
  }

  secretsAs(prefix: string): Record<string, secretsmanager.ISecret> {
    return Object.fromEntries(Object.entries(this.secrets).map(([name, secret]) => [prefix + '_' + name, secret]));
  }

  /** One of the ARNs for grants, without its end. */
  arnAt(index: number, end: string): string {
    const arn = this.arns[index];
    if (!arn?.endsWith(end)) throw new Error(this.node.path + ' has no such ARN');
    return arn.slice(0, arn.length - end.length);
  }

  /** Empty without a login. */
  get credentialsArn(): string {
    return this.secrets.CREDENTIALS?.secretArn ?? '';
  }

  /** Adds permissions to a role. Returns the cdk-nag findings to acknowledge on it. */
  static grant(role: iam.Role, grants: Grant[]): Acknowledgement[] {
    return grants.flatMap(({ on, actions }) => on.allow(role, actions));
  }

  allow(role: iam.Role, actions: string[]): Acknowledgement[] {
    if (actions.length === 0 || this.arns.length === 0) return [];
    this.attach(role, new iam.PolicyStatement({ actions, resources: this.arns }));
    if (this.key) {
      role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['kms:Decrypt', 'kms:GenerateDataKey'], resources: [this.key.keyArn] }));
    }
    if (this.passedRole && actions.includes(this.passedRole.action)) {
      role.addToPrincipalPolicy(
        new iam.PolicyStatement({
          actions: ['iam:PassRole'],
          resources: [this.passedRole.role.roleArn],
          conditions: { StringEquals: { 'iam:PassedToService': this.passedRole.to } },
        }),
      );
    }
    return Object.entries(this.wildcards).map(([name, reason]) => ({ id: 'AwsSolutions-IAM5[Resource::' + name + ']', reason }));
  }

  /** Gives a role a statement about this service. */
  protected attach(role: iam.Role, statement: iam.PolicyStatement): void {
    role.addToPrincipalPolicy(statement);
  }

  /** Exports a value to other stacks under a fixed name. */
  protected exported(name: string, value: string): { token: string; name: string } {
    const stack = Stack.of(this);
    // An ID can have an underscore, which CloudFormation does not allow in the name of an export.
    const exportName = stack.stackName + '-' + this.node.id.replace(/_/g, '-') + name;
    return { token: stack.exportValue(value, { name: exportName }), name: exportName };
  }

  /** Includes everything below an ARN in grants, such as the objects of a bucket. */
  protected grantBelow(name: string, arn: string, end: string, reason: string): void {
    const { token, name: exportName } = this.exported(name, arn);
    this.arns.push(token + end);
    this.wildcards[exportName + end] = reason;
  }

  /** Includes resources of this account and region in grants, by a name with wildcards. */
  protected grantNamed(service: string, path: string, reason: string, region = Stack.of(this).region): void {
    const { account } = Stack.of(this);
    this.arns.push('arn:aws:' + service + ':' + region + ':' + account + ':' + path);
    this.wildcards['arn:aws:' + service + ':' + region + ':' + accountInFindings(this) + ':' + path] = reason;
  }
}
