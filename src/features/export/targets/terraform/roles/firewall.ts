import type { CdnPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { BalancerPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call, type Calls } from './call.js';
import { at, blocksAt, record } from './printed.js';

export function callFirewall(calls: Calls, region: RegionPlan, { origin, firewall: plan }: BalancerPlan | CdnPlan): void {
  if (!plan) return;
  const { key } = origin;
  const { rate } = plan;
  const firewall = new Call(calls, 'firewall', region, origin, '-firewall');
  const printed = firewall.take(`aws_wafv2_web_acl.${key}`, 'this', { arn: 'arn' });
  const arn = at(firewall.take(`aws_wafv2_web_acl_association.${key}`, 'this[0]'), 'resource_arn');
  firewall.take(`aws_wafv2_web_acl_logging_configuration.${key}`, 'this');
  firewall.name('web_acl', at(printed, 'name'), key);
  firewall.pass({
    load_balancer: arn && record({ arn }),
    log_key_arn: at(firewall.take(`aws_cloudwatch_log_group.${key}_firewall`, 'this'), 'kms_key_id'),
    only_count: plan.counts,
    uploads: plan.uploads,
    rate_limit: rate && record({ requests: rate.limit, window_seconds: rate.window, per: rate.per, header: rate.header }),
    managed_rules: blocksAt(printed, 'rule.statement.managed_rule_group_statement').flatMap((each) => at(each, 'name') ?? []),
  });
}
