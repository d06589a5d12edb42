import { readdirSync } from 'node:fs';
import { isKind, withoutStandbys, type Architecture, type Component } from '../../../src/model/index.js';
import { callsOf, readDesign } from './design.js';
import { SMALL_EXAMPLES } from '../../support/examples.js';

export type Target = 'compose' | 'kubernetes' | 'terraform' | 'cdk';

export const EXAMPLES = SMALL_EXAMPLES;
const KINDS = readdirSync('src/catalogue/kinds', { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .flatMap(({ name }) => readdirSync(`src/catalogue/kinds/${name}`));

/** Limits of the export targets: the targets, the differences that follow, and the reason. */
const LIMITS: readonly (readonly [string, RegExp, string])[] = [
  ['compose kubernetes', /^lost (?:dns|cdn|waf|spark_cluster|hadoop_cluster|file_storage|block_storage) /, 'They are no containers.'],
  ['compose kubernetes', /^function \w+ is app_server|^api_gateway \w+ is load_balancer/, 'They run as a server and as a proxy.'],
  ['compose kubernetes terraform cdk', /^stream_processor \w+ is (?:worker|app_server)/, 'Only its image has its engine and its windows.'],
  ['compose', /^lost schedule |^schedule \w+ is app_server/, 'It is a script, or a loop in a container.'],
  ['compose', /^new thanos \w+_(?:sidecar_\d+|store|compactor) /, 'Each part of Thanos is a service.'],
  [
    'compose',
    /^spark_cluster \w+ is app_server|^new \w+ (?:cluster_worker|timer|(?:visits|revenue)(?:_timer)?) /,
    'The import reads the master, the worker and the jobs of Spark as programs.',
  ],
  ['compose', /^(?:worker|web_server|app_server) \w+ is (?:app|web)_server/, 'All programs have the same stand-in image.'],
  ['compose', /^new load_balancer \w+_replicas /, 'A proxy gives the replicas of an entry one port.'],
  ['compose', /^lost call api_gateway -> identity_provider/, 'HAProxy verifies no tokens.'],
  [
    'kubernetes',
    /^lost (?:object_storage|(?:document|graph|wide_column|time_series)_database|key_value_store|search_engine|identity_provider|message_queue \w+ sqs)\b/,
    'They run outside of the cluster.',
  ],
  ['kubernetes', /^lost (?:prometheus|grafana) /, 'The cluster has its own monitoring.'],
  ['kubernetes', /^lost call .* between regions/, 'Each region is a cluster of its own.'],
  [
    'kubernetes terraform cdk',
    /^lost (?:otel_collector|fluent_bit|fluentd|loki|tempo|jaeger|thanos|alertmanager) /,
    'The export leaves them out.',
  ],
  ['compose kubernetes terraform cdk', /^lost message_queue .* in a queue/, 'The topics of a cluster come back as one queue.'],
  ['terraform cdk', /^(?:lost|new) waf /, 'A web ACL has the name of the resource that it protects, and also implements `rate_limit`.'],
  ['terraform cdk', /^new message_queue \w+_dead_letters /, 'Each SQS queue gets a dead-letter queue.'],
  ['terraform cdk', /^lost key_value_store \w+ etcd/, 'AWS has no etcd.'],
  ['terraform cdk', /^hadoop_cluster \w+ is spark_cluster/, 'Both are EMR.'],
  ['terraform cdk', /^time_series_database \w+ is prometheus|^lost call \w+ -> time_series_database/, 'It becomes a Prometheus workspace.'],
  ['terraform cdk', /^lost call \w+ -> block_storage/, 'The volume is not attached to a task.'],
  ['terraform cdk', /^lost call cdn -> object_storage: \w+ -> standby_/, 'The export leaves out a bucket in a second region, with a note.'],
];

/** Components by their name in an export, and the calls between them. Calls pass through firewalls, whose place AWS determines. */
function structureOf(architecture: Architecture) {
  const written = new Set(withoutStandbys(architecture).components.map(({ id }) => id));
  // The name of a derived copy ends with its region. The exports reserve the name `logs`.
  const plain = (id: string): string =>
    (written.has(id) ? id : id.replace(/^(\w+)\.(.+)$/, '$2.$1')).replaceAll('.', '_').replace(/^logs_2$/, 'logs');
  const kindOf = ({ lineage }: Component): string | undefined => lineage.find((kind) => KINDS.includes(kind));
  const ancestors = (component: Component): Component[] =>
    architecture.components.filter(({ id }) => id === component.container).flatMap((outer) => [outer, ...ancestors(outer)]);
  const components = new Map(
    architecture.components
      .filter((each) => kindOf(each) && (isKind(each, 'placed') || isKind(each, 'schedule')))
      .map((each) => {
        const inQueue = ancestors(each).some((outer) => isKind(outer, 'message_queue')) ? ' in a queue' : '';
        return [
          plain(each.id),
          {
            kind: kindOf(each)!,
            region: ancestors(each).at(-1)?.id,
            label: `${kindOf(each)} ${plain(each.id)} ${String(each.properties.engine ?? '')}${inQueue}`,
          },
        ];
      }),
  );
  const all = callsOf(architecture).map((call) => call.split(' -> ').map(plain) as [string, string]);
  const isFirewall = (name: string): boolean => components.get(name)?.kind === 'waf';
  const behind = (name: string): string[] => (isFirewall(name) ? all.filter(([from]) => from === name).map(([, to]) => to) : [name]);
  return {
    components,
    calls: all.filter(([from]) => !isFirewall(from)).flatMap(([from, to]) => behind(to).map((end) => `${from} -> ${end}`)),
  };
}

/** The differences between a design and the import of its export that no limit explains. No target holds users. */
export async function unexplained(original: Architecture, target: Target, imported: string): Promise<string[]> {
  const { architecture, errors } = await readDesign(imported);
  if (!architecture) return errors;
  const buildsStandbys = target === 'terraform' || target === 'cdk';
  const [before, after] = [structureOf(buildsStandbys ? original : withoutStandbys(original)), structureOf(architecture)];
  const onlyIn = (one: typeof before, other: typeof before, word: string): string[] => [
    ...[...one.components].filter(([name]) => !other.components.has(name)).map(([, { label }]) => `${word} ${label}`),
    ...one.calls
      .filter((call) => !other.calls.includes(call))
      .flatMap((call) => {
        const [from, to] = call.split(' -> ').map((name) => (other.components.has(name) ? one.components.get(name) : undefined));
        return from && to ? `${word} call ${from.kind} -> ${to.kind}: ${call}${from.region === to.region ? '' : ' between regions'}` : [];
      }),
  ];
  const changed = [...before.components].flatMap(([name, { kind }]) => {
    const now = after.components.get(name)?.kind ?? kind;
    return now === kind ? [] : `${kind} ${name} is ${now}`;
  });
  // The import starts a worker with a timer when the target does not hold its queue.
  const losesQueue = [...before.components].some(([name, { kind }]) => kind === 'message_queue' && !after.components.has(name));
  const isExplained = (difference: string): boolean =>
    (target === 'kubernetes' && losesQueue && difference === 'new schedule timer ') ||
    LIMITS.some(([targets, pattern]) => targets.includes(target) && pattern.test(difference));
  return [
    ...errors,
    ...[...onlyIn(before, after, 'lost'), ...onlyIn(after, before, 'new'), ...changed].filter((each) => !isExplained(each)),
  ];
}
