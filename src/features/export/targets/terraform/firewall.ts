import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import type { FirewallPlan, Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { comment, list, nested, ref, template, type Body, type Expression, type Item } from './syntax/hcl.js';
import type { Scope } from './scope.js';
import { shared } from './existing.js';

const FILE = 'edge.tf';

/** A WAF in front of a load balancer: the rate limit first, then the managed rules of AWS. `target` is the ARN of the load balancer. */
export function printFirewall(scope: Scope, region: RegionPlan, origin: Origin, firewall: FirewallPlan, target: Expression): void {
  printAcl(scope, region, origin, firewall, {
    scope: 'REGIONAL',
    key: shared(scope, region, 'logs_key_arn'),
    regionArgument: [],
  });
  scope.resource(
    FILE,
    'aws_wafv2_web_acl_association',
    origin.key,
    [
      ['resource_arn', target],
      ['web_acl_arn', ref(`aws_wafv2_web_acl.${origin.key}.arn`)],
    ],
    region,
  );
}

interface AclLocation {
  readonly scope: 'REGIONAL' | 'CLOUDFRONT';
  /** The KMS key of its log. */
  readonly key: Expression;
  /** The argument for its region, when that is not the region of the provider. */
  readonly regionArgument: Body;
}

/** A web ACL with its log. */
export function printAcl(scope: Scope, region: RegionPlan, origin: Origin, firewall: FirewallPlan, location: AclLocation): void {
  const metric = origin.key.replaceAll('_', '-');
  const rules: Item[] = [];
  if (firewall.rate) rules.push(rateRule(firewall.rate, metric));
  (firewall.managedRules ? BASELINE.managedRules : []).forEach((name, index) => {
    rules.push(
      nested('rule', [
        ['name', name],
        ['priority', index + 1],
        nested('override_action', [nested(firewall.counts ? 'count' : 'none', [])]),
        nested('statement', [
          nested('managed_rule_group_statement', [
            ['vendor_name', 'AWS'],
            ['name', name],
            ...(firewall.uploads && name === BASELINE.sizeRule.group ? UPLOADS : []),
          ]),
        ]),
        visibility(`${metric}-${name}`),
      ]),
    );
  });
  scope.resource(
    FILE,
    'aws_wafv2_web_acl',
    origin.key,
    [
      ...location.regionArgument,
      ['name', scope.named(origin.key, 128)],
      ['scope', location.scope],
      nested('default_action', [nested('allow', [])]),
      ...rules,
      visibility(metric),
      null,
      ['tags', scope.tags(origin)],
    ],
    region,
  );
  scope.remark(FILE, 'WAF writes only to log groups whose name starts with aws-waf-logs-.');
  scope.resource(
    FILE,
    'aws_cloudwatch_log_group',
    `${origin.key}_firewall`,
    [
      ...location.regionArgument,
      ['name', template('aws-waf-logs-', scope.named(origin.key))],
      ['retention_in_days', ref('var.log_retention_days')],
      ['kms_key_id', location.key],
      null,
      ['tags', scope.tags(origin)],
    ],
    region,
  );
  scope.resource(
    FILE,
    'aws_wafv2_web_acl_logging_configuration',
    origin.key,
    [
      ...location.regionArgument,
      ['resource_arn', ref(`aws_wafv2_web_acl.${origin.key}.arn`)],
      ['log_destination_configs', list([ref(`aws_cloudwatch_log_group.${origin.key}_firewall.arn`)])],
      ...BASELINE.unloggedHeaders.map((name) => nested('redacted_fields', [nested('single_header', [['name', name]])])),
      nested('logging_filter', [
        ['default_behavior', 'DROP'],
        nested('filter', [
          ['behavior', 'KEEP'],
          ['requirement', 'MEETS_ANY'],
          ...BASELINE.loggedActions.map((action) => nested('condition', [nested('action_condition', [['action', action]])])),
        ]),
      ]),
    ],
    region,
  );
}

/** The override of a managed rule group where files are uploaded. */
const UPLOADS: Body = [
  comment('Uploads are larger than the 8 KiB that this rule allows, so it only counts.'),
  nested('rule_action_override', [['name', BASELINE.sizeRule.name], nested('action_to_use', [nested('count', [])])]),
];

function rateRule(rate: NonNullable<FirewallPlan['rate']>, metric: string): Item {
  const address = rate.header === undefined ? 'IP' : 'FORWARDED_IP';
  return nested('rule', [
    ['name', 'rate-limit'],
    ['priority', 0],
    nested('action', [nested('block', [])]),
    nested('statement', [
      nested('rate_based_statement', [
        ['limit', rate.limit],
        ['evaluation_window_sec', rate.window],
        ['aggregate_key_type', rate.per === 'client' ? address : 'CONSTANT'],
        rate.header !== undefined &&
          nested('forwarded_ip_config', [
            ['header_name', rate.header],
            ['fallback_behavior', 'MATCH'],
          ]),
        // A limit for all clients together needs a common property to count by: the path starts with a slash.
        rate.per === 'all' &&
          nested('scope_down_statement', [
            nested('byte_match_statement', [
              ['search_string', '/'],
              ['positional_constraint', 'STARTS_WITH'],
              nested('field_to_match', [nested('uri_path', [])]),
              nested('text_transformation', [
                ['priority', 0],
                ['type', 'NONE'],
              ]),
            ]),
          ]),
      ]),
    ]),
    visibility(`${metric}-rate-limit`),
  ]);
}

function visibility(metric: string): Item {
  return nested('visibility_config', [
    ['cloudwatch_metrics_enabled', true],
    ['metric_name', metric],
    ['sampled_requests_enabled', true],
  ]);
}
