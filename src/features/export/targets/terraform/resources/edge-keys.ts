// The KMS keys in us-east-1, where CloudFront has its web ACLs and its metrics. Each function returns the ARN of its key.
import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import { EDGE_REGION } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { Place, Root } from '../root/root.js';
import { object, ref, template, type Expression } from '../syntax/hcl.js';
import { policy, statement } from '../syntax/policy.js';

export function addFirewallKey(root: Root, region: RegionPlan, origin: Origin): Expression {
  const logGroups = template(`arn:aws:logs:${EDGE_REGION}:`, root.account(), ':log-group:*');
  const user = statement(['kms:Encrypt*', 'kms:Decrypt*', 'kms:ReEncrypt*', 'kms:GenerateDataKey*', 'kms:Describe*'], ['*'], {
    sid: 'LogGroups',
    principal: object([['Service', `logs.${EDGE_REGION}.amazonaws.com`]]),
    condition: object([['ArnLike', object([['kms:EncryptionContext:aws:logs:arn', logGroups]])]]),
  });
  const description = template('Log of the firewall of ', root.named(origin.key));
  return addKey(root, { file: 'edge.tf', region, origin }, `${origin.key}_firewall`, { description, user, tags: root.tags(origin) });
}

export function addAlarmKey(root: Root, region: RegionPlan, label: string): Expression {
  const user = statement(['kms:Decrypt', 'kms:GenerateDataKey*'], ['*'], {
    sid: 'Alarms',
    principal: object([['Service', 'cloudwatch.amazonaws.com']]),
    condition: isFromAccount(root),
  });
  const description = template('Alarms of CloudFront of ', ref('local.name'));
  const tags = root.regionTags(region, root.named(label));
  return addKey(root, { file: 'observability.tf', region, origin: region.origin }, label, { description, user, tags });
}

/** The condition that a service of AWS acts for this account. */
export function isFromAccount(root: Root): Expression {
  return object([['StringEquals', object([['aws:SourceAccount', root.account()]])]]);
}

/** The account administers the key, so IAM permissions decide who can do that. `user` is the statement for the service that uses it. */
function addKey(
  root: Root,
  place: Place,
  label: string,
  { description, user, tags }: Record<'description' | 'user' | 'tags', Expression>,
): Expression {
  const administration = object([
    ['Sid', 'Administration'],
    ['Effect', 'Allow'],
    ['Principal', object([['AWS', template('arn:aws:iam::', root.account(), ':root')]])],
    ['Action', 'kms:*'],
    ['Resource', '*'],
  ]);
  root.resource(place, 'aws_kms_key', label, [
    ['region', EDGE_REGION],
    ['description', description],
    ['enable_key_rotation', true],
    ['deletion_window_in_days', BASELINE.recoveryDays],
    ['policy', policy([administration, user])],
    ['tags', tags],
  ]);
  return root.ref(`aws_kms_key.${label}`, 'arn');
}
