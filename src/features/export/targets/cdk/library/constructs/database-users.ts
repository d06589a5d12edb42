import { CfnStack, Stack, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as kms from 'aws-cdk-lib/aws-kms';
import type * as logs from 'aws-cdk-lib/aws-logs';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { PASSWORD_LENGTH, USERS_TEMPLATE_PATH } from '../constants';
import { copiedSecret } from './copied-secret';
import type { NetworkRole } from './network';

interface Shards extends Construct {
  readonly hosts: string[];
  /** The secrets of the master users. */
  readonly secrets: secretsmanager.ISecret[];
}

export interface DatabaseUsersProps {
  readonly component: string;
  readonly database: Shards;
  readonly databaseName: string;
  readonly port: number;
  readonly securityGroup: ec2.ISecurityGroup;
  /** The image with the client of the engine, and its command. */
  readonly client: { readonly image: string; readonly command: string };
  readonly names: string[];
  /** The other regions that read the secrets. */
  readonly secretReplicas?: secretsmanager.ReplicaRegion[];
  readonly network: NetworkRole;
  readonly config: { readonly logRetention: logs.RetentionDays; readonly permissionsBoundary?: string };
}

/** The users of each database, and of each follower. */
const USERS = new WeakMap<object, DatabaseUsers>();

/** A generated secret for each program, and the nested stack that creates their users in the database. */
export class DatabaseUsers extends Construct {
  readonly secrets = new Map<string, secretsmanager.ISecret>();

  constructor(scope: Construct, id: string, props: DatabaseUsersProps) {
    super(scope, id);
    const { database, network, config } = props;
    // Imported by its ARN: the construct would add a statement to the policy of the key, which is in another stack.
    const encryptionKey = kms.Key.fromKeyArn(this, 'Data-Key', network.dataKey.keyArn);
    for (const username of props.names) {
      const generateSecretString = {
        secretStringTemplate: JSON.stringify({ username }),
        generateStringKey: 'password',
        passwordLength: PASSWORD_LENGTH,
        excludePunctuation: true,
      };
      const description = 'User ' + username + ' of ' + props.component;
      const settings = { description, encryptionKey, replicaRegions: props.secretReplicas, generateSecretString };
      this.secrets.set(username, new secretsmanager.Secret(this, username, settings));
    }
    const arnsOf = (secrets: Iterable<secretsmanager.ISecret>): string => [...secrets].map(({ secretArn }) => secretArn).join(',');
    const stack = new CfnStack(this, 'Stack', {
      templateUrl: new Asset(this, 'Template', { path: __dirname + USERS_TEMPLATE_PATH }).httpUrl,
      parameters: {
        Image: props.client.image,
        Client: props.client.command,
        Hosts: database.hosts.join(','),
        Port: String(props.port),
        Database: props.databaseName,
        MasterSecrets: arnsOf(database.secrets),
        UserNames: props.names.join(','),
        UserSecrets: arnsOf(this.secrets.values()),
        SecretsVersion: '1',
        Vpc: network.vpc.vpcId,
        Subnets: network.vpc.selectSubnets({ subnetGroupName: 'private' }).subnetIds.join(','),
        DatabaseGroup: props.securityGroup.securityGroupId,
        DataKey: network.dataKey.keyArn,
        LogsKey: network.logsKey.keyArn,
        LogRetentionDays: String(config.logRetention),
        PermissionsBoundary: config.permissionsBoundary ?? '',
      },
    });
    stack.node.addDependency(database);
    Validations.of(this).acknowledge({
      id: 'AwsSolutions-SMG4',
      reason: 'Programs must receive a new password first, so rotation is manual.',
    });
    USERS.set(database, this);
  }
}

/** A follower has the users of its source. */
export function followUsers(follower: Construct, source: object): void {
  USERS.set(follower, usersOf(source));
}

/** The secret of a user as `PREFIX_CREDENTIALS`, or as `PREFIX_1_CREDENTIALS` and so on for several shards. Another region reads its replica. */
export function userSecretsAs(scope: Stack, database: Shards, name: string, prefix: string): Record<string, secretsmanager.ISecret> {
  const users = usersOf(database);
  const original = users.secrets.get(name);
  if (!original) throw new Error(users.node.path + ' has no user ' + name);
  const id = users.node.id + '-' + name;
  const copy = (): secretsmanager.ISecret =>
    (scope.node.tryFindChild(id) as secretsmanager.ISecret | undefined) ?? copiedSecret(scope, id, original);
  const secret = Stack.of(users).region === scope.region ? original : copy();
  const shardOf = (index: number): string => (database.hosts.length === 1 ? '' : '_' + String(index + 1));
  return Object.fromEntries(database.hosts.map((_, index) => [prefix + shardOf(index) + '_CREDENTIALS', secret]));
}

function usersOf(database: object): DatabaseUsers {
  const users = USERS.get(database);
  if (!users) throw new Error('The database has no DatabaseUsers');
  return users;
}
