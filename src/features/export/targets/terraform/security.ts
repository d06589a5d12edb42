import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import { GROUP } from '../../programs/application/connection-fields.js';
import { givenOr } from './connections.js';
import { connectedAt } from '../../../../catalogue/aws-resources/connected.js';
import { homeOf, type AccessRule, type Origin, type Party, type RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { securityGroupMembers, cdnReadersOf, groupsOf } from '../../../../catalogue/aws-plan/security-group-members.js';
import { budgetsMay } from './budget.js';
import { list, nested, object, ref, template, type Body, type Expression } from './syntax/hcl.js';
import { printPrefixList } from './closed-origins.js';
import { encryptedOnly, policy, statement } from './policy.js';
import type { Scope } from './scope.js';
import { describedAs } from '../../../../catalogue/aws-resources/plan-parts.js';
import { created, printShared, shared, unlessGiven } from './existing.js';

const FILE = 'security.tf';

/** The ARN of the KMS key for the data or logs of a region. */
export function keyArn(scope: Scope, region: RegionPlan, what: 'data' | 'logs'): Expression {
  return shared(scope, region, `${what}_key_arn`);
}

/** The IDs of the security groups of a service or a function. */
export function groupIds(region: RegionPlan, key: string): Expression {
  return list(groupsOf(region, key).map((group) => ref(`aws_security_group.${group}.id`)));
}

export function printSecurity(scope: Scope, region: RegionPlan): void {
  scope.about(region.origin);
  if (!scope.has('aws_caller_identity', 'current')) scope.data(FILE, 'aws_caller_identity', 'current', []);
  printKeys(scope, region);
  for (const origin of securityGroupMembers(region)) printGroup(scope, region, origin);
  const origins = new Map(securityGroupMembers(region).map((origin) => [origin.key, origin]));
  const taken = new Set<string>();
  for (const rule of region.access) printRule(scope, region, rule, origins, taken);
}

/** Lets the account administer a KMS key. IAM permissions decide who can do it. */
export const ADMINISTRATION = object([
  ['Sid', 'Administration'],
  ['Effect', 'Allow'],
  ['Principal', object([['AWS', template('arn:aws:iam::', ref('data.aws_caller_identity.current.account_id'), ':root')]])],
  ['Action', 'kms:*'],
  ['Resource', '*'],
]);

/** Lets the log groups of a region use a KMS key. */
export function logWriters(code: string): Expression {
  const account = ref('data.aws_caller_identity.current.account_id');
  return statement(['kms:Encrypt*', 'kms:Decrypt*', 'kms:ReEncrypt*', 'kms:GenerateDataKey*', 'kms:Describe*'], ['*'], {
    sid: 'LogGroups',
    principal: object([['Service', `logs.${code}.amazonaws.com`]]),
    condition: object([
      ['ArnLike', object([['kms:EncryptionContext:aws:logs:arn', template(`arn:aws:logs:${code}:`, account, ':log-group:*')]])],
    ]),
  });
}

function printKeys(scope: Scope, region: RegionPlan): void {
  const account = ref('data.aws_caller_identity.current.account_id');
  // Alarms publish to topics that are encrypted with this key.
  const alarms = statement(['kms:Decrypt', 'kms:GenerateDataKey*'], ['*'], {
    sid: 'Alarms',
    principal: object([['Service', 'cloudwatch.amazonaws.com']]),
    condition: object([['StringEquals', object([['aws:SourceAccount', account]])]]),
  });
  // The key allows all distributions of the account, and each bucket names its own. A key that named a distribution would depend on it, in a cycle.
  const readers = statement(['kms:Decrypt'], ['*'], {
    sid: 'Cdn',
    principal: object([['Service', 'cloudfront.amazonaws.com']]),
    condition: object([['ArnLike', object([['aws:SourceArn', template('arn:aws:cloudfront::', account, ':distribution/*')]])]]),
  });
  const topics = statement(['kms:Decrypt', 'kms:GenerateDataKey*'], ['*'], {
    sid: 'Topics',
    principal: object([['Service', 'sns.amazonaws.com']]),
    condition: object([['ArnLike', object([['aws:SourceArn', template(`arn:aws:sns:${region.code}:`, account, ':*')]])]]),
  });
  const budget =
    scope.plan.budget && region === homeOf(scope.plan) ? [budgetsMay('Budgets', list(['kms:Decrypt', 'kms:GenerateDataKey*']), '*')] : [];
  const keys = [
    {
      what: 'data',
      about: 'Data at rest',
      statements: [
        ADMINISTRATION,
        ...(region.alarms.length > 0 ? [alarms] : []),
        ...budget,
        ...(region.managed.some(({ is }) => is === 'topic') ? [topics] : []),
        ...(cdnReadersOf(scope.plan, region).size > 0 ? [readers] : []),
      ],
    },
    { what: 'logs', about: 'Log groups', statements: [ADMINISTRATION, logWriters(region.code)] },
  ] as const;
  for (const { what, about, statements } of keys) {
    const label = scope.label(region, what);
    scope.resource(
      FILE,
      'aws_kms_key',
      label,
      [
        ...unlessGiven(scope, region, 'kms_key'),
        ['description', template(`${about} of `, ref('local.name'))],
        ['enable_key_rotation', true],
        ['deletion_window_in_days', BASELINE.recoveryDays],
        ['policy', policy(statements)],
        null,
        ['tags', scope.regionTags(region, scope.named(label))],
      ],
      region,
    );
    scope.resource(
      FILE,
      'aws_kms_alias',
      label,
      [
        ...unlessGiven(scope, region, 'kms_key'),
        ['name', template('alias/', ref('local.name'), `-${label.replaceAll('_', '-')}`)],
        ['target_key_id', created(region, `aws_kms_key.${label}`, 'key_id')],
      ],
      region,
    );
  }
  printShared(scope, region, FILE, ['data_key_arn', 'logs_key_arn']);
}

function printGroup(scope: Scope, region: RegionPlan, origin: Origin): void {
  scope.heading(FILE, origin, 'Security group');
  scope.resource(
    FILE,
    'aws_security_group',
    origin.key,
    [
      ['name_prefix', template(scope.named(origin.key), '-')],
      ['description', `Connections of ${describedAs(origin)}`],
      ['vpc_id', shared(scope, region, 'vpc_id')],
      null,
      ['tags', scope.tags(origin, scope.named(origin.key))],
      nested('lifecycle', [['create_before_destroy', true]]),
    ],
    region,
  );
}

/** Prints an access rule: an ingress rule for the callee and an egress rule for the caller. A rule for the internet has one side only. */
function printRule(scope: Scope, region: RegionPlan, rule: AccessRule, origins: ReadonlyMap<string, Origin>, taken: Set<string>): void {
  const group = (key: string): Expression => givenOr(region, key, GROUP, `aws_security_group.${key}.id`);
  const peerArgument = (peer: Party): Body[number] => {
    if (peer.party === 'component') return ['referenced_security_group_id', group(peer.key)];
    if (peer.party === 'cloudfront') return ['prefix_list_id', printPrefixList(scope, region)];
    const network = scope.plan.regions.find(({ key }) => peer.party === 'region' && key === peer.key);
    return ['cidr_ipv4', network ? shared(scope, network, 'vpc_cidr') : '0.0.0.0/0'];
  };
  const side = (at: Party, other: Party, type: string, word: string): void => {
    if (at.party !== 'component') return;
    // A rule in a given group belongs to the component at its other end.
    const origin = origins.get(connectedAt(region, at.key) && other.party === 'component' ? other.key : at.key);
    if (!origin) return;
    const peer = peerArgument(other);
    scope.about(origin);
    const base = `${at.key}_${word}_${'key' in other ? other.key : `${other.party}_${rule.port}`}`;
    let label = base;
    for (let i = 2; taken.has(`${type} ${label}`); i++) label = `${base}_${i}`;
    taken.add(`${type} ${label}`);
    scope.resource(
      FILE,
      type,
      label,
      [
        ['security_group_id', group(at.key)],
        ['description', rule.reason],
        ['ip_protocol', 'tcp'],
        ['from_port', rule.port],
        ['to_port', rule.port],
        peer,
        null,
        ['tags', scope.tags(origin)],
      ],
      region,
    );
  };
  side(rule.to, rule.from, 'aws_vpc_security_group_ingress_rule', 'from');
  side(rule.from, rule.to, 'aws_vpc_security_group_egress_rule', 'to');
}

/** Denies unencrypted connections to a bucket. */
export function encryptedTransportOnly(bucket: string): Expression {
  return encryptedOnly('s3:*', list([ref(`${bucket}.arn`), template(ref(`${bucket}.arn`), '/*')]));
}
