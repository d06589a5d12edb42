// The token and the addresses by which a load balancer recognises the distributions of its export.
import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import { CLOUDFRONT_PREFIX_LIST, listTokenReplicas, listTokenSenders } from '../../../../catalogue/aws-resources/closed-origins.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { shared } from './existing.js';
import { list, nested, ref, template, type Expression } from './syntax/hcl.js';
import type { Scope } from './scope.js';

const FILE = 'edge.tf';

/** No key has two underscores, so no secret of a component has this label. */
const LABEL = 'origin__token';

export const ORIGIN_TOKEN = ref(`aws_secretsmanager_secret_version.${LABEL}.secret_string`);

/** Neither a distribution nor a listener rule has a write-only argument, so the token is in the state. */
export function printOriginToken(scope: Scope, region: RegionPlan): void {
  scope.about(null);
  scope.remark(FILE, 'The token that CloudFront sends to load balancers. Each plan generates another one, and the secret keeps the first.');
  const rules = [
    ['password_length', BASELINE.passwordLength],
    ['exclude_punctuation', true],
  ] as const;
  scope.data(FILE, 'aws_secretsmanager_random_password', LABEL, rules, region);
  scope.resource(
    FILE,
    'aws_secretsmanager_secret',
    LABEL,
    [
      ['name_prefix', template(scope.named('origin_token'), '-')],
      ['description', 'Token of CloudFront for its origins'],
      ['kms_key_id', shared(scope, region, 'data_key_arn')],
      ['recovery_window_in_days', BASELINE.recoveryDays],
      ['tags', scope.regionTags(region, scope.named('origin_token'))],
      ...listTokenReplicas(scope.plan).map(({ code }) => nested('replica', [['region', code]])),
    ],
    region,
  );
  scope.resource(
    FILE,
    'aws_secretsmanager_secret_version',
    LABEL,
    [
      ['secret_id', ref(`aws_secretsmanager_secret.${LABEL}.id`)],
      ['secret_string', ref(`data.aws_secretsmanager_random_password.${LABEL}.random_password`)],
      nested('lifecycle', [['ignore_changes', list([ref('secret_string')])]]),
    ],
    region,
  );
}

/** Declares the prefix list of CloudFront once in a region, and returns its ID. */
export function printPrefixList(scope: Scope, region: RegionPlan): Expression {
  const label = scope.label(region, 'cloudfront');
  if (!scope.has('aws_ec2_managed_prefix_list', label)) {
    scope.about(null);
    scope.data('security.tf', 'aws_ec2_managed_prefix_list', label, [['name', CLOUDFRONT_PREFIX_LIST.name]], region);
  }
  return ref(`data.aws_ec2_managed_prefix_list.${label}.id`);
}

/** The addresses of the distributions that must send the token before a listener requires it. */
export function listSenderAddresses({ regions }: Plan): string[] {
  return regions.flatMap(listTokenSenders).map(({ origin }) => `aws_cloudfront_distribution.${origin.key}`);
}
