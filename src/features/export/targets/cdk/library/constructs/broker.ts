import { Fn, Names, RemovalPolicy, Validations } from 'aws-cdk-lib';
import * as amazonmq from 'aws-cdk-lib/aws-amazonmq';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { PASSWORD_LENGTH } from '../constants';
import { Managed } from './managed';

export interface BrokerProps {
  readonly version: string;
  readonly instanceType: string;
  readonly nodes: 1 | 3;
  readonly username: string;
  readonly vpc: ec2.IVpc;
  readonly availabilityZones: string[];
  readonly securityGroup: ec2.ISecurityGroup;
  readonly key: kms.IKey;
}

/** A private, encrypted RabbitMQ broker of Amazon MQ. The template has only a dynamic reference to its password. */
export class Broker extends Managed {
  readonly brokerName: string;
  readonly sourceArn: string;
  readonly secretArn: string;

  constructor(scope: Construct, id: string, props: BrokerProps) {
    super(scope, id);
    const { username, nodes, availabilityZones } = props;
    const secret = new secretsmanager.Secret(this, 'Secret', {
      encryptionKey: kms.Key.fromKeyArn(this, 'Key', props.key.keyArn),
      generateSecretString: {
        secretStringTemplate: JSON.stringify({ username }),
        generateStringKey: 'password',
        passwordLength: PASSWORD_LENGTH,
        excludePunctuation: true,
      },
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    Validations.of(secret).acknowledge({ id: 'AwsSolutions-SMG4', reason: 'Only RabbitMQ itself can change the password of a user.' });
    // Another number of nodes replaces the broker, which needs a new name.
    this.brokerName = Names.uniqueResourceName(this, { maxLength: 48 }) + '-' + String(nodes);
    const broker = new amazonmq.CfnBroker(this, 'Broker', {
      brokerName: this.brokerName,
      engineType: 'RABBITMQ',
      engineVersion: props.version,
      autoMinorVersionUpgrade: true,
      hostInstanceType: props.instanceType,
      deploymentMode: nodes > 1 ? 'CLUSTER_MULTI_AZ' : 'SINGLE_INSTANCE',
      publiclyAccessible: false,
      // The pollers of Lambda need the NAT gateways, and a broker cannot change its subnets later.
      subnetIds: props.vpc.selectSubnets({ subnetGroupName: 'private', availabilityZones }).subnetIds,
      securityGroups: [props.securityGroup.securityGroupId],
      encryptionOptions: { kmsKeyId: props.key.keyArn, useAwsOwnedKey: false },
      logs: { general: true },
      users: [{ username, password: secret.secretValueFromJson('password').unsafeUnwrap() }],
    });
    broker.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
    this.sourceArn = broker.attrArn;
    this.secretArn = secret.secretArn;
    this.secrets.CREDENTIALS = secret;
    this.links.ADDRESS = Fn.select(1, Fn.split('://', Fn.select(0, broker.attrAmqpEndpoints)));
    this.links.TLS = 'true';
    this.arns.push(broker.attrArn);
  }
}
