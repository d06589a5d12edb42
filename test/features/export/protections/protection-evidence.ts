/** The text of an export that shows a protection of the component `x`. It reads the files and the resources that they build, not the plan. */
import type { ExportFile } from '../../../../src/features/export/index.js';
import { built } from '../built/index.js';

export type Target = 'terraform' | 'cdk' | 'kubernetes' | 'compose' | 'monitoring';

/** The parts of the files that belong to a component. */
export function ownText(files: readonly ExportFile[], target: Target, name: string): string {
  const texts = (pattern: RegExp): string[] => files.filter(({ path }) => pattern.test(path)).map(({ text }) => text);
  if (target === 'terraform') {
    const own = new RegExp(`^module\\.${name}(?:-\\w+)?\\.(?:module\\.\\w+\\.)?aws_(?!cloudwatch|secrets|vpc_security)`);
    const resources = built({ files });
    return resources.addresses(own).length === 0 ? '' : resources.text(own);
  }
  if (target !== 'cdk') return texts(new RegExp(`(^|/)${name}[./]|loki|tempo`)).join('\n');
  const statements = texts(/^lib\/[\w-]+\.ts$/)
    .flatMap((text) => text.split(';\n'))
    .filter((each) =>
      new RegExp(`new (?!Connected|Watch)[\\w.]+\\(this,\\s+'${name}\\w*'|\\b${name}\\w*\\.add(?!ress|\\()`, 'i').test(each),
    );
  const classes = statements.flatMap((each) => /new (\w+)\(/.exec(each)?.[1] ?? []);
  return [...statements, ...texts(/^lib\/constructs/).filter((text) => classes.some((each) => text.includes(`class ${each} `)))].join('\n');
}

/** Services of AWS that accept only TLS, or that the SDKs call with it. EBS encrypts the traffic of an encrypted volume. */
const ALWAYS_TLS = {
  terraform:
    /"aws_(apigatewayv2_api|cognito_user_pool|lambda_function|dynamodb_table|sqs_queue|kinesis_stream|mq_broker|neptune_cluster|keyspaces_keyspace|emrserverless_application|prometheus_workspace|grafana_workspace|backup_vault|ebs_volume)"/,
  cdk: /new (Gateway|UserPool|\w*Function|Table|Broker|Graph|Keyspace|Spark|Metrics|Boards|Backup|Volume)\(/,
};

/** Services of AWS that have no disk, or that encrypt it without a setting. */
const ALWAYS_ENCRYPTED = {
  terraform:
    /"aws_(lb|apigatewayv2_api|cloudfront_distribution|cognito_user_pool|keyspaces_keyspace|emrserverless_application|grafana_workspace)"|"FARGATE"|"memcached"/,
  cdk: /new (\w+Balancer|Gateway|Cdn|UserPool|Keyspace|Spark|Boards|Service|Memcached)\(/,
};

const TERRAFORM_TLS = [/protocol += "(HTTPS|TLS)"/, /"redirect-to-https"/, ALWAYS_TLS.terraform];
const CDK_TLS = [/Balancer\([^;]*certificate: \w+Certificate/, /REDIRECT_TO_HTTPS/, ALWAYS_TLS.cdk];

/** One of the patterns shows a written line. A line without patterns must not count as exported. */
export const EVIDENCE: Record<Target, Record<string, readonly RegExp[]>> = {
  terraform: {
    'authentication: oidc': [/issuer += var\.x_token_issuer[\s\S]*authorization_type += "JWT"/, /"authenticate-oidc"/],
    'authentication: session': [/var\.x_authorizer_arn[\s\S]*authorization_type += "CUSTOM"/],
    'authentication: mtls': [/mode += "verify"\s+trust_store_arn += var\.x_trust_store_arn/],
    'mfa: on': [/mfa_configuration += "ON"/],
    'tls: terminate': TERRAFORM_TLS,
    'tls: reencrypt': [/"aws_lb_target_group"[^{]*\{[^{]*(\{[^{]*)?protocol += "(HTTPS|TLS)"/],
    'tls: passthrough': [/port += 443\s+protocol += "TCP"/],
    'encryption: in_transit': [
      ...TERRAFORM_TLS,
      /transit_encryption_enabled += true|enforce_https += true|client_broker += "TLS"|aws:SecureTransport/,
      /"(rds\.force_ssl|require_secure_transport|tls)"\s+value += "(1|ON|enabled)"/,
    ],
    'encryption: at_rest': [
      /encrypted += true|at_rest_encryption_enabled += true|kms_(master_)?key_(id|arn) += /,
      ALWAYS_ENCRYPTED.terraform,
    ],
    'mode: block': [/override_action \{\s+none/],
    'rate_limit: 7/s': [/throttling_rate_limit += 7\n/, /limit += 420\n[\s\S]*"CONSTANT"|"CONSTANT"[\s\S]*limit += 420\n/],
    'rate_limit: 7/s per client': [/limit += 420\n[\s\S]*"IP"|"IP"[\s\S]*limit += 420\n/],
    'concurrency_limit: 7': [/reserved_concurrent_executions += 7\n/],
    'immutable: on': [/aws_s3_bucket_object_lock_configuration|aws_backup_vault_lock_configuration/],
    'versioning: on': [/versioning_configuration \{\s+status += "Enabled"/],
  },
  cdk: {
    'authentication: oidc': [/issuer: config\.tokenIssuers\.x/, /signIn: xSignIn/],
    'authentication: session': [/authorizerArn: config\.authorizers\.x/],
    'authentication: mtls': [/VERIFY,[^;]*config\.trustStores\.x/],
    'mfa: on': [/mfa: true/],
    'tls: terminate': CDK_TLS,
    'tls: reencrypt': [/port: \d+,\s+encrypted: true/],
    'tls: passthrough': [/new NetworkBalancer\([^;]*port: 443,\s+targets:/],
    'encryption: in_transit': [
      ...CDK_TLS,
      /(transitEncryptionEnabled|enforceHttps|enforceSSL): true|clientBroker: 'TLS'|aws:SecureTransport/,
      /(rds\.force_ssl'|require_secure_transport|tls): '(1|ON|enabled)'/,
    ],
    'encryption: at_rest': [
      /(ncrypted|atRestEncryptionEnabled): true|(ncryption\w*Key\w*|[kK]msKey\w+): props\.key|environmentEncryption/,
      ALWAYS_ENCRYPTED.cdk,
    ],
    'mode: block': [/new Firewall\((?![^;]*?(counts: true|managedRules: false))/],
    'rate_limit: 7/s': [/rate: 7,/, /limit: 420,[^}]*'all'/],
    'rate_limit: 7/s per client': [/limit: 420,[^}]*'client'/],
    'concurrency_limit: 7': [/reserved\w*: 7,/],
    'immutable: on': [/lockDays: \d+|lock: true/],
    'versioning: on': [/versioned: true/],
  },
  kubernetes: {
    'tls: terminate': [/mode: Terminate/],
    'tls: passthrough': [/type: LoadBalancer[\s\S]*port: 443/],
    'encryption: in_transit': [/mode: Terminate|hostnossl all all all reject|tls: true/],
    'encryption: at_rest': [
      /[cC]lass(Name)?: (shared-files-)?encrypted/,
      /kind: Gateway|type: LoadBalancer/,
      /kind: Deployment[\s\S]*valkey/,
    ],
    'authentication: oidc': [/kind: SecurityPolicy[\s\S]*kind: Gateway\n +name: x\n +(jwt|oidc):/],
    'authentication: api_key': [/kind: SecurityPolicy[\s\S]*kind: Gateway\n +name: x\n +apiKeyAuth:/],
    'ingestion_limit: 7MiB/s': [/ingestion_rate_mb: 7\n|rate_limit_bytes: 7340032/],
  },
  compose: {
    'tls: passthrough': [/mode tcp/],
    'rate_limit: 7/s': [/gpc0_rate\(1429ms\)\s+http-request track-sc0 int\(1\)/],
    'rate_limit: 7/s per client': [/gpc0_rate\(1429ms\)\s+http-request track-sc0 src/],
    'connection_limit: 7': [/maxconn 7\n/],
    'ingestion_limit: 7MiB/s': [/ingestion_rate_mb: 7\n|rate_limit_bytes: 7340032/],
  },
  monitoring: { 'ingestion_limit: 7MiB/s': [/ingestion_rate_mb: 7\n|rate_limit_bytes: 7340032/] },
};
