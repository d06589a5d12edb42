/** A design with each kind that has resources without data, and edits of their exported properties. A round edits each component once. */
import { componentText, subject, type Properties, type Subject } from './subjects.js';

const SUBJECTS: readonly Subject[] = [
  subject(
    'load_balancer',
    'front',
    'in: home',
    `public: off | tls: reencrypt | zones: 2 | algorithm: least_connections | sticky: on | drain: 10s | rate_limit: 100/s
     health_check: { interval: 10s, path: "/up" } | authentication: oidc | split: { web: 90%, admin: 5%, shop: 5% } | layer: l4`,
  ),
  subject('load_balancer', 'inner', 'in: home; layer: l4; tls: none', 'zones: 2 | tls: terminate | sticky: on | layer: l7 | public: on'),
  subject(
    'web_server',
    'web',
    'in: home',
    'replicas: 4 | zones: 1 | concurrency: 2 | tls: terminate | scaling: { min: 2, max: 6 } | instance: "m7g.large"',
  ),
  subject(
    'app_server',
    'api',
    'in: home; instance: "m7g.large"; scaling: { min: 2, max: 6 }',
    'instance: "m7i.xlarge" | zones: 1 | scaling: - | scaling: { min: 1, max: 9, target: 50% } | memory: 2GiB | instance: -',
  ),
  subject('worker', 'mailer', 'in: home', 'replicas: 3 | memory: 4GiB | cpu_share: 0.5 | zone: 2'),
  subject('function', 'resize', 'in: home', 'memory: 2GiB | timeout: 1min | concurrency_limit: 20 | provisioned: 2 | zones: 1'),
  subject('schedule', 'hourly', 'every: 1h', 'every: 1d; at: 03:00 | jitter: 5min'),
  subject(
    'api_gateway',
    'gate',
    'in: home',
    'rate_limit: 50/s | timeout: 5s | authentication: oidc; identity_provider: staff | public: off',
  ),
  subject('cdn', 'near', 'ttl: 1h', 'ttl: 1d | compression: off | mode: push'),
  subject(
    'dns',
    'names',
    'ttl: 60s',
    'ttl: 5min | routing: weighted | routing: latency | routing: failover; primary: front; secondary: spare',
  ),
  subject('waf', 'guard', 'in: home', 'mode: count | rate_limit: 10/s'),
  subject('spark_cluster', 'sparks', 'in: home', 'nodes: 8 | cores: 8 | memory: 64GiB'),
  subject('alert', 'hot', 'when: utilisation(web) > 80%', 'when: utilisation(web) > 90% | for: 15min | severity: page'),
];

const SURROUNDINGS = `
  architecture edits
  region home "us-east-1" { zones: 3 }
  region away "eu-west-1" { zones: 2 }
  users people { rate: 1/s }
  identity_provider staff { in: home }
  object_storage pictures { in: home }
  message_queue mails { in: home engine: sqs }
  message_queue uploads { in: home engine: sqs }
  message_queue clicks { in: home engine: kinesis }
  web_server admin { in: home }
  web_server shop { in: home }
  web_server added { in: home }
  load_balancer spare { in: away }
  web_server reserve { in: away }
  flow visit { people -> names -> guard -> front -> web -> inner -> api ~> mails ~> mailer }
  flow fallback { people -> names -> spare -> reserve }
  flow view { people -> near -> pictures: read }
  flow call { people -> gate -> resize }
  flow tidy { hourly -> resize }
  flow manage { people -> names -> guard -> front -> admin  front -> shop }
  flow upload { people -> names -> guard -> front -> web ~> clicks ~> resize }`;

function designWith(editOf: (each: Subject) => Properties | undefined): string {
  return [SURROUNDINGS, ...SUBJECTS.map((each) => componentText(each, editOf(each)))].join('\n');
}

export const STATELESS = designWith(() => ({}));

/** The edited designs by name. */
export const STATELESS_EDITS: ReadonlyMap<string, string> = new Map([
  ...Array.from(
    { length: Math.max(...SUBJECTS.map(({ edits }) => edits.length)) },
    (_, index) => [`edit ${index + 1}`, designWith(({ edits }) => edits[index])] as const,
  ),
  ['tags', designWith(() => ({ owner: '"shop"' }))],
  ['renamed', STATELESS.replace(new RegExp(`\\b(?:${SUBJECTS.map(({ id }) => id).join('|')})\\b`, 'g'), '$&_new')],
  [
    'route and source added',
    STATELESS.replace('front -> admin', 'front -> added  front -> admin').replace(
      'web ~> clicks',
      'web ~> uploads ~> resize  web ~> clicks',
    ),
  ],
  ['region with a zone more', STATELESS.replace('zones: 3', 'zones: 4')],
  ['region with a zone less', STATELESS.replace('zones: 3', 'zones: 2')],
]);
