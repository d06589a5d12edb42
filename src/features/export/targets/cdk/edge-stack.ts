import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../output/files.js';
import { domainCertificate } from './certificate.js';
import { assign, constant, fields, GAP, inline, create, object, path, unpack, type Code, type Statement } from './code.js';
import { cdnsOf } from './managed.js';
import { sourceComment, printStack, tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import type { CdnPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import { isOptInRegion } from '../../../../catalogue/aws-resources/offerings.js';

/** True if a distribution of the region has a web ACL, a certificate or its logs in this stack. */
export function usesEdge(region: RegionPlan): boolean {
  return cdnsOf(region).some(({ firewall, domains }) => firewall !== null || domains.length > 0 || isOptInRegion(region.code));
}

/** True if a distribution has a domain of the design. */
export function edgeNeedsNames(plan: Plan): boolean {
  return plan.regions.some((region) => cdnsOf(region).some(({ domains }) => domains.length > 0));
}

/** The distributions whose logs are in this stack, because CloudFront delivers none to the opt-in region of their origin. */
export function cdnsWithEdgeLogs({ regions }: Plan): CdnPlan[] {
  return regions.filter(({ code }) => isOptInRegion(code)).flatMap(cdnsOf);
}

function logBucket({ origin: { key } }: CdnPlan): readonly [string, Code] {
  const ownership = path('s3.ObjectOwnership.BUCKET_OWNER_PREFERRED');
  return [camel(key), create('LogBucket', path('this'), `${pascal(key)}Logs`, path('config.logRetention'), ownership)];
}

function firewallName(key: string): string {
  return `${camel(key)}Firewall`;
}

function firewallStatements(scope: Scope, { origin, firewall }: CdnPlan): Statement[] {
  if (!firewall) return [];
  const name = firewallName(origin.key);
  scope.recordConstruct(origin, pascal(name));
  const props = object([
    ['rate', fields(firewall.rate)],
    ['countOnly', firewall.counts],
    ['allowLargeBodies', firewall.uploads ? true : undefined],
    ['logsKey', path('logsKey')],
    ['logRetention', path('config.logRetention')],
  ]);
  return [constant(name, create('Firewall', path('this'), pascal(name), props)), tagged(name, origin)];
}

/** The stack with web ACLs and certificates for CloudFront, which accepts them only from us-east-1. */
export function edgeStack(scope: Scope): ExportFile {
  const cdns = scope.plan.regions.flatMap(cdnsOf);
  const withDomain = cdns.filter(({ domains }) => domains.length > 0);
  const withLogs = cdnsWithEdgeLogs(scope.plan);
  const withFirewall = cdns.filter(({ firewall }) => firewall !== null);
  const body: Statement[] = [
    unpack(['config'], 'props'),
    ...(withFirewall.length > 0 ? [constant('logsKey', create('LogsKey', path('this'), 'LogsKey'))] : []),
    ...cdns.flatMap((cdn) => {
      const statements = [...firewallStatements(scope, cdn), ...(cdn.domains.length > 0 ? domainCertificate(cdn.origin, cdn.domains) : [])];
      return statements.length > 0 ? [GAP, sourceComment(cdn.origin), ...statements] : [];
    }),
    GAP,
    ...(withLogs.length > 0 ? [assign('this.logBuckets', object(withLogs.map(logBucket)))] : []),
    ...(withFirewall.length > 0
      ? [assign('this.firewalls', inline(withFirewall.map(({ origin }) => [camel(origin.key), path(firewallName(origin.key))] as const)))]
      : []),
    ...(withDomain.length > 0
      ? [
          assign(
            'this.certificates',
            inline(withDomain.map(({ origin }) => [camel(origin.key), path(`${camel(origin.key)}Certificate`)] as const)),
          ),
        ]
      : []),
  ];
  const record = (all: typeof cdns, type: string): string =>
    `{ ${all.map(({ origin }) => `readonly ${camel(origin.key)}: ${type}`).join('; ')} }`;
  return printStack({
    path: 'lib/edge-stack.ts',
    name: 'EdgeStack',
    description: 'Web ACLs and certificates for CloudFront, which accepts them only from us-east-1.',
    props: [['config', 'Config'], ...(withDomain.length > 0 ? ([['names', 'NamesStack']] as const) : [])],
    fields: [
      ...(withFirewall.length > 0 ? ([['firewalls', record(withFirewall, 'Firewall')]] as const) : []),
      ...(withLogs.length > 0 ? ([['logBuckets', record(withLogs, 'LogBucket')]] as const) : []),
      ...(withDomain.length > 0 ? ([['certificates', record(withDomain, 'acm.ICertificate')]] as const) : []),
    ],
    types: ['Config', ...(withDomain.length > 0 ? ['NamesStack', 'acm'] : [])],
    modules: new Map([
      ['Config', './config'],
      ['Firewall', './constructs/firewall'],
      ['LogBucket', './constructs/log-bucket'],
      ['LogsKey', './constructs/network'],
      ['NamesStack', './names-stack'],
      ['TAGS', './tags'],
      ['tag', './tags'],
    ]),
    body,
  });
}
