import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import type { BrokerPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { access, call, list, nested, object, ref, template, type Body, type Expression } from '../syntax/hcl.js';
import { brokerUrl } from '../managed-links.js';
import { subnetIds } from '../network.js';
import { PREVENT_DESTROY_KEEP_USERS, type Scope } from '../scope.js';
import { groupIds, keyArn } from '../security.js';

const FILE = 'messaging.tf';

export function printBroker(scope: Scope, region: RegionPlan, broker: BrokerPlan): void {
  const { origin } = broker;
  const { key } = origin;
  scope.heading(FILE, origin, 'RabbitMQ');
  const password = printLogin(scope, region, broker);
  const body: Body = [
    ['broker_name', scope.named(key, 50)],
    ['engine_type', 'RabbitMQ'],
    ['engine_version', broker.version],
    ['auto_minor_version_upgrade', true],
    ['host_instance_type', broker.instance],
    ['deployment_mode', broker.nodes > 1 ? 'CLUSTER_MULTI_AZ' : 'SINGLE_INSTANCE'],
    ['apply_immediately', ref('var.apply_immediately')],
    ['publicly_accessible', false],
    // The pollers of Lambda need the NAT gateways, and a broker cannot change its subnets later.
    ['subnet_ids', subnetIds(scope, region, 'private', broker.zones)],
    ['security_groups', groupIds(region, key)],
    ['tags', scope.tags(origin)],
    nested('encryption_options', [
      ['kms_key_id', keyArn(scope, region, 'data')],
      ['use_aws_owned_key', false],
    ]),
    nested('logs', [['general', true]]),
    nested('user', [
      ['username', broker.username],
      ['password', password],
    ]),
    PREVENT_DESTROY_KEEP_USERS,
  ];
  scope.resource(FILE, 'aws_mq_broker', key, body, region);
  scope.output(`${key}_broker_url`, `AMQP endpoint of ${origin.component}.`, brokerUrl(key));
}

/** Prints the secret of a broker, and returns its password. */
function printLogin(scope: Scope, region: RegionPlan, { origin, username }: BrokerPlan): Expression {
  const { key } = origin;
  scope.remark(FILE, 'The state contains this password, because a broker has no write-only argument.');
  scope.data(
    FILE,
    'aws_secretsmanager_random_password',
    key,
    [
      ['password_length', BASELINE.passwordLength],
      ['exclude_punctuation', true],
    ],
    region,
  );
  const secret: Body = [
    ['name_prefix', template(scope.named(key), '-')],
    ['description', `User of ${origin.component}`],
    ['kms_key_id', keyArn(scope, region, 'data')],
    ['recovery_window_in_days', BASELINE.recoveryDays],
    ['tags', scope.tags(origin)],
  ];
  scope.resource(FILE, 'aws_secretsmanager_secret', key, secret, region);
  const login = object([
    ['username', username],
    ['password', ref(`data.aws_secretsmanager_random_password.${key}.random_password`)],
  ]);
  const version: Body = [
    ['secret_id', ref(`aws_secretsmanager_secret.${key}.id`)],
    ['secret_string', call('jsonencode', login)],
    // Each plan generates another password.
    nested('lifecycle', [['ignore_changes', list([ref('secret_string')])]]),
  ];
  scope.resource(FILE, 'aws_secretsmanager_secret_version', key, version, region);
  return access(call('jsondecode', ref(`aws_secretsmanager_secret_version.${key}.secret_string`)), { is: 'literal', value: 'password' });
}
