import { ArnFormat, RemovalPolicy, Stack } from 'aws-cdk-lib';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import * as wafv2 from 'aws-cdk-lib/aws-wafv2';
import { Construct } from 'constructs';
import { WAF_LOGGED_ACTIONS, WAF_MANAGED_RULES, WAF_REDACTED_FIELDS, WAF_SIZE_RULE, WAF_SIZE_RULE_GROUP } from '../constants';

export interface FirewallProps {
  /** ARN of the protected load balancer. Without it, the web ACL is for CloudFront, whose distributions refer to it. */
  readonly resourceArn?: string;
  readonly rate?: {
    readonly limit: number;
    readonly window: number;
    readonly per: 'client' | 'all';
    /** Header with the address of the client, behind a proxy. */
    readonly header?: string;
  };
  /** Leaves out the managed rules of AWS. */
  readonly rateOnly?: boolean;
  /** Counts the matches of the managed rules and does not block them. */
  readonly countOnly: boolean;
  /** Allows request bodies of any size. */
  readonly allowLargeBodies?: boolean;
  readonly logsKey: kms.IKey;
  readonly logRetention: logs.RetentionDays;
}

/** Logs requests that a rule blocked or counted. */
const LOGGED_ACTIONS = WAF_LOGGED_ACTIONS;

const MANAGED_RULES = WAF_MANAGED_RULES;

/** A WAF web ACL: the rate limit, then the managed rules of AWS. */
export class Firewall extends Construct {
  readonly arn: string;

  constructor(scope: Construct, id: string, props: FirewallProps) {
    super(scope, id);
    const visibility = (name: string): wafv2.CfnWebACL.VisibilityConfigProperty => ({
      cloudWatchMetricsEnabled: true,
      metricName: this.node.id + '-' + name,
      sampledRequestsEnabled: true,
    });
    const rules: wafv2.CfnWebACL.RuleProperty[] = (props.rateOnly ? [] : MANAGED_RULES).map((name, index) => ({
      name,
      priority: index + 1,
      overrideAction: props.countOnly ? { count: {} } : { none: {} },
      statement: {
        managedRuleGroupStatement: {
          vendorName: 'AWS',
          name,
          // Uploads are larger than the 8 KiB that this rule allows.
          ...(props.allowLargeBodies &&
            name === WAF_SIZE_RULE_GROUP && {
              ruleActionOverrides: [{ name: WAF_SIZE_RULE, actionToUse: { count: {} } }],
            }),
        },
      },
      visibilityConfig: visibility(name),
    }));
    if (props.rate) {
      const { limit, window, per, header } = props.rate;
      const address = header === undefined ? 'IP' : 'FORWARDED_IP';
      rules.unshift({
        name: 'rate-limit',
        priority: 0,
        action: { block: {} },
        statement: {
          rateBasedStatement: {
            limit,
            evaluationWindowSec: window,
            aggregateKeyType: per === 'client' ? address : 'CONSTANT',
            ...(header !== undefined && { forwardedIpConfig: { headerName: header, fallbackBehavior: 'MATCH' } }),
            // A limit for all requests needs a condition. Each path matches this one.
            ...(per === 'all' && {
              scopeDownStatement: {
                byteMatchStatement: {
                  searchString: '/',
                  positionalConstraint: 'STARTS_WITH',
                  fieldToMatch: { uriPath: {} },
                  textTransformations: [{ priority: 0, type: 'NONE' }],
                },
              },
            }),
          },
        },
        visibilityConfig: visibility('rate-limit'),
      });
    }
    const acl = new wafv2.CfnWebACL(this, 'Acl', {
      scope: props.resourceArn === undefined ? 'CLOUDFRONT' : 'REGIONAL',
      defaultAction: { allow: {} },
      rules,
      visibilityConfig: visibility('all'),
    });
    this.arn = acl.attrArn;
    if (props.resourceArn !== undefined) {
      new wafv2.CfnWebACLAssociation(this, 'Association', { resourceArn: props.resourceArn, webAclArn: acl.attrArn });
    }
    // WAF writes only to log groups with this name prefix.
    const logGroup = new logs.LogGroup(this, 'Logs', {
      logGroupName: 'aws-waf-logs-' + Stack.of(this).stackName + '-' + id,
      retention: props.logRetention,
      encryptionKey: props.logsKey,
      // A retained group would block the creation of the next one with its name.
      removalPolicy: RemovalPolicy.DESTROY,
    });
    new wafv2.CfnLoggingConfiguration(this, 'Logging', {
      resourceArn: acl.attrArn,
      redactedFields: WAF_REDACTED_FIELDS,
      // CloudFormation expects these names in upper camel case.
      loggingFilter: {
        DefaultBehavior: 'DROP',
        Filters: [
          {
            Behavior: 'KEEP',
            Requirement: 'MEETS_ANY',
            Conditions: LOGGED_ACTIONS.map((Action) => ({ ActionCondition: { Action } })),
          },
        ],
      },
      logDestinationConfigs: [
        Stack.of(this).formatArn({
          service: 'logs',
          resource: 'log-group',
          resourceName: logGroup.logGroupName,
          arnFormat: ArnFormat.COLON_RESOURCE_NAME,
        }),
      ],
    });
  }
}
