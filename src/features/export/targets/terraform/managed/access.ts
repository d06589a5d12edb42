import type { UsersPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { call, list, nested, object, ref, template, type Expression } from '../syntax/hcl.js';
import type { Scope } from '../scope.js';
import { hasSignInPages } from '../../../../../catalogue/aws-plan/sign-in.js';

const EDGE = 'edge.tf';

export function printUsers(scope: Scope, region: RegionPlan, plan: UsersPlan): void {
  const { origin } = plan;
  const { key } = origin;
  scope.heading(EDGE, origin, 'User pool');
  scope.resource(
    EDGE,
    'aws_cognito_user_pool',
    key,
    [
      ['name', scope.named(key, 128)],
      ['user_pool_tier', plan.threatProtection ? 'PLUS' : 'ESSENTIALS'],
      ['deletion_protection', cognitoFlag('var.deletion_protection')],
      ['mfa_configuration', plan.mfa ? 'ON' : 'OPTIONAL'],
      ['username_attributes', list(['email'])],
      ['auto_verified_attributes', list(['email'])],
      null,
      ['tags', scope.tags(origin)],
      nested('software_token_mfa_configuration', [['enabled', true]]),
      plan.threatProtection && nested('user_pool_add_ons', [['advanced_security_mode', 'ENFORCED']]),
      nested('admin_create_user_config', [['allow_admin_create_user_only', plan.signUp === 'closed']]),
      plan.ignoresCase && nested('username_configuration', [['case_sensitive', false]]),
      plan.sender !== null &&
        nested('email_configuration', [
          ['email_sending_account', 'DEVELOPER'],
          ['from_email_address', plan.sender.address],
          [
            'source_arn',
            template(`arn:aws:ses:${region.code}:`, ref('data.aws_caller_identity.current.account_id'), `:identity/${plan.sender.domain}`),
          ],
        ]),
      nested('password_policy', [
        ['minimum_length', 12],
        ['require_lowercase', true],
        ['require_numbers', true],
        ['require_symbols', true],
        ['require_uppercase', true],
      ]),
      nested('account_recovery_setting', [
        nested('recovery_mechanism', [
          ['name', plan.signed ? 'admin_only' : 'verified_email'],
          ['priority', 1],
        ]),
      ]),
      // A pipeline can apply a new folder to an earlier pool, which this setting would replace.
      plan.ignoresCase && nested('lifecycle', [['ignore_changes', [ref('username_configuration')]]]),
    ],
    region,
  );
  scope.resource(
    EDGE,
    'aws_cognito_user_pool_client',
    key,
    [
      ['name', 'applications'],
      ['user_pool_id', ref(`aws_cognito_user_pool.${key}.id`)],
      ['explicit_auth_flows', list(['ALLOW_REFRESH_TOKEN_AUTH', plan.signed ? 'ALLOW_ADMIN_USER_PASSWORD_AUTH' : 'ALLOW_USER_SRP_AUTH'])],
      ['prevent_user_existence_errors', 'ENABLED'],
      ['enable_token_revocation', true],
      ['access_token_validity', plan.tokenMinutes],
      ['id_token_validity', plan.tokenMinutes],
      ['refresh_token_validity', 30],
      nested('token_validity_units', [
        ['access_token', 'minutes'],
        ['id_token', 'minutes'],
        ['refresh_token', 'days'],
      ]),
    ],
    region,
  );
  if (hasSignInPages(region, key)) {
    scope.remark(EDGE, 'Domain of the sign-in pages. The ID of the client makes it unique among all accounts.');
    scope.resource(
      EDGE,
      'aws_cognito_user_pool_domain',
      key,
      [
        ['domain', template('sign-in-', ref(`aws_cognito_user_pool_client.${key}.id`))],
        ['user_pool_id', ref(`aws_cognito_user_pool.${key}.id`)],
      ],
      region,
    );
  }
  scope.output(`${key}_user_pool`, `User pool of ${origin.component}.`, ref(`aws_cognito_user_pool.${key}.id`));
  scope.output(`${key}_client_id`, `ID of the app client of ${origin.component}.`, ref(`aws_cognito_user_pool_client.${key}.id`));
}

/** A boolean variable as Cognito expects it: ACTIVE or INACTIVE. */
function cognitoFlag(flag: string): Expression {
  return call(
    'lookup',
    object([
      ['true', 'ACTIVE'],
      ['false', 'INACTIVE'],
    ]),
    call('tostring', ref(flag)),
  );
}
