import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as dynamodb from 'aws-cdk-lib/aws-dynamodb';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';
import { Managed } from './managed';

export interface GlobalTableProps {
  readonly key: kms.IKey;
  readonly deletionProtection: boolean;
  /** A change of a key replaces the table. */
  readonly partitionKey: dynamodb.Attribute;
  readonly sortKey?: dynamodb.Attribute;
  /** The attribute with the time at which an item expires. */
  readonly ttlAttribute?: string;
  /** ARN of the KMS key for each region with a replica. */
  readonly replicas: Record<string, string>;
}

/** A DynamoDB global table. Each replica is encrypted with a key of its region, and accepts reads and writes. */
export class GlobalTable extends Managed {
  readonly tableName: string;

  constructor(scope: Construct, id: string, props: GlobalTableProps) {
    super(scope, id);
    const { deletionProtection } = props;
    const table = new dynamodb.TableV2(this, 'Table', {
      partitionKey: props.partitionKey,
      sortKey: props.sortKey,
      timeToLiveAttribute: props.ttlAttribute,
      billing: dynamodb.Billing.onDemand(),
      encryption: dynamodb.TableEncryptionV2.customerManagedKey(props.key, props.replicas),
      pointInTimeRecoverySpecification: { pointInTimeRecoveryEnabled: true },
      deletionProtection,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
      replicas: Object.keys(props.replicas).map((region) => ({ region, deletionProtection })),
    });
    this.tableName = table.tableName;
    this.key = props.key;
    this.links.TABLE = table.tableName;
    this.arns.push(table.tableArn);
    this.resources.push(table.tableArn);
  }
}

export interface TableReplicaProps {
  readonly of: GlobalTable;
  /** KMS key of the region of the replica. */
  readonly key: kms.IKey;
}

/** The replica of a global table in the region of this stack. DynamoDB creates it with the table, under the same name. */
export class TableReplica extends Managed {
  constructor(scope: Construct, id: string, props: TableReplicaProps) {
    super(scope, id);
    this.key = props.key;
    this.links.TABLE = props.of.tableName;
    const arn = Stack.of(this).formatArn({ service: 'dynamodb', resource: 'table', resourceName: props.of.tableName });
    this.arns.push(arn);
    this.resources.push(arn);
  }
}
