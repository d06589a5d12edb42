import { RemovalPolicy } from 'aws-cdk-lib';
import * as dynamodb from 'aws-cdk-lib/aws-dynamodb';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';
import { Managed, type ManagedRole } from './managed';

export interface TableProps {
  readonly key: kms.IKey;
  readonly deletionProtection: boolean;
  /** A change of a key replaces the table. */
  readonly partitionKey: dynamodb.Attribute;
  readonly sortKey?: dynamodb.Attribute;
  /** The attribute with the time at which an item expires. */
  readonly ttlAttribute?: string;
  /** Provisioned capacity units. Without them, the table is billed on demand. */
  readonly capacity?: { readonly read: number; readonly write: number };
}

/** The interface of the role `table`. Its variable for callers is `TABLE`. */
export type TableRole = ManagedRole;

/** An encrypted DynamoDB table with point-in-time recovery for 35 days. */
export class Table extends Managed implements TableRole {
  constructor(scope: Construct, id: string, props: TableProps) {
    super(scope, id);
    const table = new dynamodb.Table(this, 'Table', {
      partitionKey: props.partitionKey,
      sortKey: props.sortKey,
      timeToLiveAttribute: props.ttlAttribute,
      ...(props.capacity
        ? {
            billingMode: dynamodb.BillingMode.PROVISIONED,
            readCapacity: props.capacity.read,
            writeCapacity: props.capacity.write,
          }
        : { billingMode: dynamodb.BillingMode.PAY_PER_REQUEST }),
      encryption: dynamodb.TableEncryption.CUSTOMER_MANAGED,
      encryptionKey: props.key,
      pointInTimeRecoverySpecification: { pointInTimeRecoveryEnabled: true },
      deletionProtection: props.deletionProtection,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    this.key = props.key;
    this.links.TABLE = table.tableName;
    this.arns.push(table.tableArn);
    this.resources.push(table.tableArn);
  }
}
