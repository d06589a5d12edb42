// The token and the addresses by which a load balancer recognises the distributions of its export.
import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import { CLOUDFRONT_PREFIX_LIST, listTokenReplicas, storesToken } from '../../../../../catalogue/aws-resources/closed-origins.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { keyArn } from '../references/network.js';
import type { Place, Root } from '../root/root.js';
import { nested, ref, template, type Expression } from '../syntax/hcl.js';

/** No key has two underscores, so no secret of a component has this label. */
const LABEL = 'origin__token';

export const ORIGIN_TOKEN = ref(`aws_secretsmanager_secret_version.${LABEL}.secret_string`);

/** Neither a distribution nor a listener rule has a write-only argument, so the token is in the state. */
export function addOriginToken(root: Root, region: RegionPlan): void {
  if (!storesToken(root.plan, region)) return;
  const place: Place = { file: 'edge.tf', region, origin: null };
  root.remark(
    place.file,
    'The token that CloudFront sends to load balancers. Each plan generates another one, and the secret keeps the first.',
  );
  root.declare(place, 'data', 'aws_secretsmanager_random_password', LABEL, [
    ['password_length', BASELINE.passwordLength],
    ['exclude_punctuation', true],
  ]);
  root.resource(place, 'aws_secretsmanager_secret', LABEL, [
    ['name_prefix', template(root.named('origin_token'), '-')],
    ['description', 'Token of CloudFront for its origins'],
    ['kms_key_id', keyArn(root, region)],
    ['recovery_window_in_days', BASELINE.recoveryDays],
    ['tags', root.regionTags(region, root.named('origin_token'))],
    ...listTokenReplicas(root.plan).map(({ code }) => nested('replica', [['region', code]])),
  ]);
  root.resource(place, 'aws_secretsmanager_secret_version', LABEL, [
    ['secret_id', ref(`aws_secretsmanager_secret.${LABEL}.id`)],
    ['secret_string', ref(`data.aws_secretsmanager_random_password.${LABEL}.random_password`)],
    nested('lifecycle', [['ignore_changes', [ref('secret_string')]]]),
  ]);
}

/** Declares the prefix list of CloudFront once in a region, and returns its ID. */
export function addPrefixList(root: Root, region: RegionPlan): Expression {
  const [type, label] = ['aws_ec2_managed_prefix_list', root.label(region, 'cloudfront')];
  if (!root.has(`data.${type}.${label}`))
    root.declare({ file: 'security.tf', region, origin: null }, 'data', type, label, [['name', CLOUDFRONT_PREFIX_LIST.name]]);
  return ref(`data.${type}.${label}.id`);
}
