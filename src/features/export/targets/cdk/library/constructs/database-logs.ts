import { Names, RemovalPolicy } from 'aws-cdk-lib';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import { Construct } from 'constructs';

export interface DatabaseLogsProps {
  /** Part of the group names after `/aws/`: `rds/instance`, `docdb` or `neptune`. */
  readonly service: string;
  readonly logs: string[];
  readonly logsKey: kms.IKey;
  readonly logRetention: logs.RetentionDays;
}

/**
 * The identifier of a database, and the log groups that it writes to. Without these groups, AWS creates them without a KMS key and without a retention
 * limit.
 */
export class DatabaseLogs extends Construct {
  readonly identifier: string;

  constructor(scope: Construct, id: string, props: DatabaseLogsProps) {
    super(scope, id + 'Logs');
    const owner = Names.uniqueResourceName(scope, { maxLength: 40, separator: '-', allowedSpecialCharacters: '-' });
    this.identifier = [owner, id].join('-').replace(/-+/g, '-').toLowerCase();
    for (const name of props.logs) {
      new logs.LogGroup(this, name, {
        logGroupName: ['/aws', props.service, this.identifier, name].join('/'),
        retention: props.logRetention,
        encryptionKey: props.logsKey,
        // A retained group would block the creation of the next one with its name.
        removalPolicy: RemovalPolicy.DESTROY,
      });
    }
  }
}
