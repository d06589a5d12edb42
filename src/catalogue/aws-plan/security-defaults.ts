import { DEFAULT_FILE_OWNER } from '../aws-resources/file-owner.js';
import { MANAGED_RULES } from '../aws-resources/firewall.js';

/**
 * Secure defaults for all exports to AWS, whatever the design says. Where a public rule requires a value, the comment names the rule (CKV: Checkov,
 * AwsSolutions: cdk-nag).
 */
export const BASELINE = {
  /** Log retention in days (CKV_AWS_338). */
  logDays: 365,
  /** Waiting period in days before a KMS key or secret is deleted. */
  recoveryDays: 30,
  /** Interval of RDS Enhanced Monitoring in seconds (CKV_AWS_118). */
  monitoringInterval: 60,
  /** Retention of Performance Insights in days, in the free tier. */
  insightsDays: 7,
  /** Length of generated passwords. They have only letters and digits, so that they fit into any connection string. */
  passwordLength: 32,
  managedRules: MANAGED_RULES,
  /**
   * The managed rule that blocks bodies of more than 8 KiB, and therefore uploads
   * (docs.aws.amazon.com/waf/latest/developerguide/aws-managed-rule-groups-baseline.html).
   */
  sizeRule: { group: 'AWSManagedRulesCommonRuleSet', name: 'SizeRestrictions_BODY' },
  /** Headers with credentials, which WAF logs leave out. */
  unloggedHeaders: ['authorization', 'cookie'],
  /** The requests in WAF logs: those that a rule blocked or counted (docs.aws.amazon.com/waf/latest/APIReference/API_ActionCondition.html). */
  loggedActions: ['BLOCK', 'COUNT', 'EXCLUDED_AS_COUNT'],
  /** The default root object of CloudFront distributions that serve files. */
  rootObject: 'index.html',
  /** The maximum TTL of CloudFront in seconds: one year, its default. */
  longestTtl: 31_536_000,
  /** Status codes of an origin after which CloudFront uses the failover origin. */
  failoverCodes: [500, 502, 503, 504],
  /** TLS 1.2 or later with forward secrecy for OpenSearch. */
  searchTlsPolicy: 'Policy-Min-TLS-1-2-PFS-2023-10',
  /** The logs of OpenSearch: application, slow queries and audit (AwsSolutions-OS9, CKV_AWS_317). Audit needs fine-grained access control. */
  searchLogs: ['AUDIT_LOGS', 'ES_APPLICATION_LOGS', 'INDEX_SLOW_LOGS', 'SEARCH_SLOW_LOGS'],
  /** The access log format of API Gateway. */
  requestLog: {
    requestId: '$context.requestId',
    ip: '$context.identity.sourceIp',
    time: '$context.requestTime',
    method: '$context.httpMethod',
    route: '$context.routeKey',
    status: '$context.status',
    latency: '$context.responseLatency',
  },
  /** Thresholds of the default alarms (docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/Best_Practice_Recommended_Alarms_AWS_Services.html). */
  alarms: {
    /** Utilisation of CPU and memory in percent, and its duration in seconds. */
    busy: 90,
    busySeconds: 900,
    /** Minimum share of free storage in a database. */
    storageLeft: 0.1,
    /** Minimum share of free memory in a database. AWS recommends it for Aurora. Database engines use most of the rest as a cache. */
    memoryLeft: 0.05,
    /** Maximum lag of a read replica in seconds. Our estimate. */
    replicaLag: 60,
    /** Storage utilisation of a Kafka broker in percent (docs.aws.amazon.com/msk/latest/developerguide/bestpractices.html). */
    brokerStorage: 85,
    /** Maximum share of failed requests, and maximum number of errors per minute that a load balancer returns itself. */
    failures: 0.05,
    refusals: 10,
    /** Default duration in seconds. A single bad minute should page nobody. */
    usualSeconds: 300,
  },
  /** Budget notifications: when 80 % is spent, and when the forecast exceeds the budget. */
  budget: [
    { type: 'ACTUAL', percent: 80 },
    { type: 'FORECASTED', percent: 100 },
  ],
  /** Idle timeout of analytics workers in minutes. */
  idleMinutes: 15,
  /** The owner of shared file systems, for all containers. Only root could write to a new file system otherwise. */
  fileOwner: DEFAULT_FILE_OWNER,
  /** The only writable path in the file system of a container (CKV_AWS_336). */
  writablePath: '/tmp',
} as const;

/** The answer of a gateway to preflights, without cookies. The wildcard of headers does not include `authorization` (fetch.spec.whatwg.org). */
export const CORS = { allowOrigins: ['*'], allowMethods: ['*'], allowHeaders: ['*', 'authorization'], exposeHeaders: ['*'], maxAge: 7200 };
