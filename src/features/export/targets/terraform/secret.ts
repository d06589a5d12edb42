import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import type { Origin, Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { access, call, nested, object, ref, template, type Body, type Expression } from './syntax/hcl.js';
import { hasToken } from './links.js';
import { keyArn } from './security.js';
import type { Scope } from './scope.js';

const FILE = 'data.tf';

/** True if a plan has generated passwords. */
export function hasGeneratedPasswords({ regions }: Plan): boolean {
  return regions.some(
    ({ caches, databases, managed }) =>
      caches.some(hasToken) || databases.length > 0 || managed.some(({ is }) => is === 'documents' || is === 'broker'),
  );
}

interface SecretShape {
  /** True if the secret is a plain token. Otherwise it is JSON with a user and a password, as database drivers expect it. */
  readonly token: boolean;
  readonly username?: string;
  /** The `for_each` set of the secrets; null for a single one. */
  readonly each: Expression | null;
  /** The label of the secret of a program's user, which no resource reads back. Absent for a master user or a token. */
  readonly userLabel?: string;
  /** Regions with a replica of the secret. */
  readonly copiesTo?: readonly RegionPlan[];
}

/**
 * A generated password that is in neither the state nor a plan file. It is an ephemeral resource, is written to a secret, and is read back from
 * there. An interrupted apply therefore continues with the same password.
 */
export function printSecret(scope: Scope, region: RegionPlan, origin: Origin, shape: SecretShape): void {
  const { component } = origin;
  const key = shape.userLabel ?? origin.key;
  const user = shape.userLabel === undefined ? 'Master user' : `User ${shape.username ?? ''}`;
  const loop: Body = shape.each ? [['for_each', shape.each], null] : [];
  const at = shape.each ? '[each.key]' : '';
  const password = ref(`ephemeral.aws_secretsmanager_random_password.${key}${at}.random_password`);
  scope.ephemeral(
    FILE,
    'aws_secretsmanager_random_password',
    key,
    [...loop, ['password_length', BASELINE.passwordLength], ['exclude_punctuation', true]],
    region,
  );
  scope.resource(
    FILE,
    'aws_secretsmanager_secret',
    key,
    [
      ...loop,
      ['name_prefix', template(scope.named(key), '-')],
      ['description', `${shape.token ? 'Token' : user} of ${component}`],
      ['kms_key_id', keyArn(scope, region, 'data')],
      ['recovery_window_in_days', BASELINE.recoveryDays],
      null,
      ['tags', scope.tags(origin)],
      ...(shape.copiesTo ?? []).map((to) =>
        nested('replica', [
          ['region', to.code],
          ['kms_key_id', keyArn(scope, to, 'data')],
        ]),
      ),
    ],
    region,
  );
  scope.resource(
    FILE,
    'aws_secretsmanager_secret_version',
    key,
    [
      ...loop,
      ['secret_id', ref(`aws_secretsmanager_secret.${key}${at}.id`)],
      [
        'secret_string_wo',
        shape.token
          ? password
          : call(
              'jsonencode',
              object([
                ['username', shape.username ?? ''],
                ['password', password],
              ]),
            ),
      ],
      ['secret_string_wo_version', ref('var.secrets_version')],
    ],
    region,
  );
  if (shape.userLabel !== undefined) return;
  scope.ephemeral(
    FILE,
    'aws_secretsmanager_secret_version',
    key,
    [...loop, ['secret_id', ref(`aws_secretsmanager_secret_version.${key}${at}.secret_id`)]],
    region,
  );
}

/**
 * The password arguments of a database, from its secret. RDS and DocumentDB can manage the password themselves, but rotate it every week
 * (docs.aws.amazon.com/AmazonRDS/latest/UserGuide/rds-secrets-manager.html), and running containers would keep the old one.
 */
export function passwordArguments(argument: 'password' | 'master_password', key: string, sharded: boolean): Body {
  const at = sharded ? '[each.key]' : '';
  const secret = call('jsondecode', ref(`ephemeral.aws_secretsmanager_secret_version.${key}${at}.secret_string`));
  return [
    [`${argument}_wo`, access(secret, { is: 'literal', value: 'password' })],
    [`${argument}_wo_version`, ref(`aws_secretsmanager_secret_version.${key}${at}.secret_string_wo_version`)],
  ];
}
