import { ACCOUNT } from './account-design.js';
import { CLOSED, JOBS, MESSAGES, STORES, WATCHED } from './managed-designs.js';
import { EVENTS } from './event-designs.js';
import { PAIRS, STANDBY } from './recovery-designs.js';
import { OPERATION } from './operation-design.js';
import { TRAFFIC } from './traffic-design.js';
import { design, example } from '../features/export/design.js';
import { everythingToExport } from '../features/export/every.js';
import { exportArchitecture, type ExportFile, type ExportTarget } from '../../src/features/export/index.js';
import { PROGRAMS } from './program-designs.js';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import type { Plan } from '../../src/catalogue/aws-resources/plan.js';
import type { Architecture } from '../../src/model/index.js';
import { isExhaustive } from '../support/sample.js';

/** Both editions of Aurora, with shards, a backup and a caller in another region. */
const AURORA = `
  architecture clusters "Aurora"
  region east "us-east-1" { zones: 2 }
  region west "eu-west-1" { zones: 2 }
  app_server api { in: east replicas: 4 spot: 75% }
  app_server reports { in: west instance: "m7g.large" spot: on }
  sql_database carts { in: east engine: aurora_postgres replicas: 1 acu: { min: 0.5, max: 8 } }
  sql_database orders { in: east engine: aurora_postgres replicas: 2 read_from: replicas connections: 400 }
  sql_database stock { in: east engine: aurora_mysql shards: 2 replicas: 1 instance: "t3.medium" }
  backup nightly { of: [orders, stock] }
  api -> orders
  api -> stock
  api -> carts
  reports -> orders`;

/** Two regions, with settings that the examples do not use. */
const TWO_REGIONS = `
  architecture two_regions "Two regions, with everything else there is"
  region east "us-east-1" { zones: 3 owner: "platform" tags: { CostCentre: "4711" } }
  region west "eu-west-1" { zones: 2 }

  users people { rate: 5k/s }
  dns names "two.example" {
    routing: failover
    primary: front
    secondary: spare
    health_check: { interval: 30s, failures: 2, path: "/healthz" }
  }

  load_balancer front { in: east layer: l7 algorithm: random tls: reencrypt sticky: on rate_limit: 20k/s health_check: { interval: 15s, failures: 2, path: "/healthz" } }
  load_balancer spare { in: west algorithm: ip_hash tls: terminate drain: 120s }
  load_balancer inner { in: east layer: l4 }
  web_server web { in: east replicas: 6 instance: "c7g.xlarge" zones: 2 }
  web_server admin { in: east }
  app_server core { in: east replicas: 4 scaling: { min: 2, max: 8, target: 70%, cooldown: 30s } }
  web_server standby { in: west replicas: 2 }
  load_balancer trial { in: west sticky: on split: { fresh: 5% } }
  web_server tried { in: west }
  web_server fresh { in: west }

  dataset cards { size: 100GiB growth: 1GiB/d classification: payment }
  cache pages { in: east engine: memcached shards: 3 eviction: none }
  cache keys { in: east shards: 2 replicas: 3 eviction: lfu persistence: on capacity: 40GiB }
  cache near { in: west }
  sql_database ledger { in: east engine: sqlserver holds: cards replicas: 1 replication: sync storage: 200GiB }
  sql_database stock { in: east engine: mysql version: "8.4.7" replicas: 2 replication: semi_sync read_from: any connections: 400 }
  sql_database stock_there { in: west engine: mysql version: "8.4.7" follows: stock replicas: 1 }
  sql_database wiki { in: east engine: mariadb replicas: 1 }
  sql_database copy { in: west engine: postgres version: "16.6" instance: "db.r7g.large" }

  flow buy {
    people -> names -> front -> web -> inner -> core
    web -> pages: read
    core -> keys: read
    core -> ledger: write
    core -> stock: read
  }
  flow manage { people -> names -> front -> admin -> stock: query  admin -> wiki: read }
  flow try { people -> trial trial -> tried trial -> fresh }
  flow rescue { people -> names -> spare -> standby -> near: read on miss -> copy: read  standby -> stock_there: read }`;

/** A public layer 4 load balancer, geolocation routing with weights, and a domain without a name. */
const LAYER_FOUR = `
  region home "eu-central-1" { zones: 2 }
  users people { rate: 100/s }
  dns names { routing: geolocation locations: { europe: entry, default: other } health_check: { interval: 10s, failures: 3 } }
  load_balancer entry { in: home layer: l4 tls: terminate sticky: on }
  load_balancer other { in: home layer: l4 tls: passthrough }
  load_balancer loose { in: home tls: terminate authentication: oidc }
  app_server api { in: home }
  app_server legacy { in: home }
  sql_database db { in: home engine: sqlserver replicas: 1 read_from: replicas }
  flow a { people -> names -> entry -> api -> db: read }
  flow b { people -> names -> other -> api }
  flow c { people -> loose -> legacy }`;

/** Names that collide in generated code, and texts that would become code without escaping. */
const HOSTILE = `
  architecture hostile "\${file(\\"/etc/passwd\\")} %{ for x in y } */ <b>"
  region main "eu-west-1" {}
  users __proto__ { rate: 1/s }
  load_balancer constructor "\${var.x}" { in: main health_check: { path: "/\${x}" } tags: { constructor: "\${y}", x: "*/" } owner: "\`a\`" }
  web_server default "'; process.exit(1); '" { in: main }
  app_server new "\\\\" { in: main }
  app_server logs { in: main }
  cache a_1 "%{ if true }" { in: main replicas: 2 }
  cache a1 { in: main }
  sql_database class "\\"" { in: main shards: 2 }
  flow toString { __proto__ -> constructor -> default -> new -> a_1 }
  flow valueOf { __proto__ -> constructor -> logs -> a1 }
  flow hasOwnProperty { __proto__ -> constructor -> default -> class }`;

export interface Design {
  readonly name: string;
  readonly architecture: Architecture;
  readonly plan: Plan;
  readonly terraform: readonly ExportFile[];
  readonly cdk: readonly ExportFile[];
}

/** Exposes the variable that `filledIn` sets. The proofs of the examples have no settings. */
const WITH_TAGS = { terraform: { expose: ['tags'] } } as const;

/** A design with lazy exports, because many tests need only the architecture. */
export class Exports implements Design {
  private planned: Plan | undefined;
  private readonly files = new Map<ExportTarget, readonly ExportFile[]>();

  constructor(
    readonly name: string,
    readonly architecture: Architecture,
  ) {}

  get plan(): Plan {
    return (this.planned ??= plan(this.architecture));
  }

  get terraform(): readonly ExportFile[] {
    return this.filesFor('terraform');
  }

  get cdk(): readonly ExportFile[] {
    return this.filesFor('cdk');
  }

  private filesFor(target: ExportTarget): readonly ExportFile[] {
    const files = this.files.get(target) ?? exportArchitecture(this.architecture, target, null, WITH_TAGS).files;
    this.files.set(target, files);
    return files;
  }
}

export const NAMES = [
  'shop',
  'first',
  'account',
  'three_regions',
  'two_regions',
  'layer_four',
  'hostile',
  'stores',
  'messages',
  'jobs',
  'events',
  'watched',
  'closed',
  'standby',
  'pairs',
  'aurora',
  'everything',
] as const;

let known: Promise<readonly Design[]> | undefined;

/** The designs under test, loaded once for all test files. */
export function designs(): Promise<readonly Design[]> {
  return (known ??= readDesigns());
}

/** True for a design that Terraform applies. In CI, that is the one with texts that look like code. */
export function isApplied(name: string): boolean {
  return isExhaustive || name === 'hostile';
}

/** The designs that CI gives to the real tools, once for all test files. `everything` guards each kind against exposure. */
const IN_CI = ['shop', 'hostile', 'closed', 'everything'];

/** The options of a test that gives a design to a real tool. */
export function toolOptions(name: string): { tags: string[] } {
  return { tags: IN_CI.includes(name) ? [] : ['release'] };
}

async function readDesigns(): Promise<readonly Design[]> {
  const shop = await example('shop.arch');
  const architectures: [string, Architecture][] = [
    ['shop', shop],
    ['first', await example('first.arch')],
    ['account', await design(ACCOUNT, 'account.arch')],
    ['three_regions', await example('three_regions.arch')],
    ['two_regions', await design(TWO_REGIONS, 'two.arch')],
    ['layer_four', await design(LAYER_FOUR, 'four.arch')],
    ['operation', await design(OPERATION, 'operation.arch')],
    ['traffic', await design(TRAFFIC, 'traffic.arch')],
    ['stores', await design(STORES, 'stores.arch')],
    ['messages', await design(MESSAGES, 'messages.arch')],
    ['programs', await design(PROGRAMS, 'programs.arch')],
    ['jobs', await design(JOBS, 'jobs.arch')],
    ['events', await design(EVENTS, 'events.arch')],
    ['watched', await design(WATCHED, 'watched.arch')],
    ['closed', await design(CLOSED, 'closed.arch')],
    ['standby', await design(STANDBY, 'standby.arch')],
    ['pairs', await design(PAIRS, 'pairs.arch')],
    ['aurora', await design(AURORA, 'aurora.arch')],
    ['everything', await design(everythingToExport(shop.catalogue, 0), 'every.arch')],
    ['hostile', await design(HOSTILE, 'hostile.arch')],
  ];
  return architectures.map(([name, architecture]) => new Exports(name, architecture));
}
