import type * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import { copiedSecrets, secretsAs, type Database } from './database';

/** A database in another region: its addresses, and the replicas of its secrets in this region. */
export class DistantDatabase extends Construct {
  readonly hosts: string[];
  readonly readerHosts: string[];
  readonly secrets: secretsmanager.ISecret[];

  constructor(scope: Construct, id: string, database: Pick<Database, 'hosts' | 'readerHosts' | 'secrets'>) {
    super(scope, id);
    this.hosts = database.hosts;
    this.readerHosts = database.readerHosts;
    this.secrets = copiedSecrets(this, database);
  }

  secretsAs(prefix: string): Record<string, secretsmanager.ISecret> {
    return secretsAs(this.secrets, prefix);
  }
}
