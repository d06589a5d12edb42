// Chooses how each workload and each store of the plan runs.
import { listed } from '../../../../base/index.js';
import { isKind, statedOperatorOf } from '../../../../model/index.js';
import { isSet } from '../../../../catalogue/contracts/stated-values.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import type { EngineFacts } from '../../../../catalogue/kinds/define-engine.js';
import { engineOfComponent } from '../../../../catalogue/kinds/engine-registry.js';
import { omitting } from '../../../../catalogue/plan-parts/note.js';
import { checkQueues } from '../../../../catalogue/plan/queue-notes.js';
import { runsNothing } from '../../../../catalogue/plan/index.js';
import type { Part, Store, Workload } from '../../../../catalogue/plan/types.js';
import { hasPublicObjects } from '../../../../catalogue/contracts/public-buckets.js';
import { signedAccessTo } from '../../../../catalogue/plan-parts/signed-access.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { unreplicatedNotes, isVolume, softwareOf, type ContainerSoftware } from '../../programs/software.js';
import { addsPods } from './additions.js';
import type { Clusters } from './clusters.js';
import { existingService } from './existing.js';
import { ACCESS } from './policies.js';
import { asStandIn } from './stand-ins.js';
import { etcd } from './stores/etcd.js';
import { externalService, externalStore } from './stores/external.js';
import { kafka, type Topic } from './stores/kafka.js';
import { postgres } from './stores/postgres.js';
import { rabbitmq } from './stores/rabbitmq.js';
import { solr } from './stores/solr.js';
import type { OperatedStore } from './stores/store.js';
import { application, cache } from './workloads.js';

/** Kinds without a Kubernetes object, with the reason. */
const OMITTED_KINDS: readonly (readonly [kind: string, why: string])[] = [
  ['dns', 'is not exported: the HTTPRoute has its name. Create the DNS record yourself, or with external-dns.'],
  ['cdn', 'runs outside the cluster, so it is not exported: set it up in front of its origins.'],
  ['waf', 'is not exported: use the WAF of your Gateway implementation, or one in front of the cluster.'],
  ['analytics_cluster', 'is not exported: only Spark runs in the cluster.'],
  ['backup', 'is not exported: use volume snapshots or Velero.'],
  ['disaster_recovery', 'is not exported: clusters have no failover between them.'],
];

export function addComponents(clusters: Clusters): void {
  const { plan } = clusters;
  for (const part of plan.parts.values()) {
    const { id, component, brokers } = part;
    const workload = plan.workloads.get(id);
    const store = plan.stores.get(id);
    if (isVolume(component)) continue;
    if (brokers !== null) clusters.note(id, `It is a topic of \`${brokers}\`.`);
    else if (part.isExisting) addExisting(clusters, part);
    else if (plan.entries.has(id) || addsPods(component)) continue;
    else if (isKind(component, 'external_service')) clusters.external.set(id, externalService(component, clusters.contextOf(component)));
    else if (workload) addProgram(clusters, workload);
    else if (store) addStore(clusters, store);
    else noteOmitted(clusters, part);
  }
  for (const note of checkQueues(plan)) clusters.note(note.component, note, note.warning);
}

/** Its callees admit it like a user inside the network. */
function addExisting(clusters: Clusters, { id, component }: Part): void {
  const context = clusters.contextOf(component);
  clusters.external.set(id, existingService(component, context));
  clusters.earlier.announceExisting(context);
  const callees = clusters.behind(id);
  for (const callee of callees) clusters.withPrivateUsers.add(callee);
  if (callees.length > 0) context.note(`It reaches pods only from a namespace with the label \`${ACCESS.users}=true\`.`, 'step');
}

function addProgram(clusters: Clusters, planned: Workload): void {
  const context = clusters.contextOf(planned.component);
  const workload = application({ ...planned, runs: modeOf(planned) }, context);
  const running = clusters.isStandIn(planned) ? asStandIn(workload, planned.component) : workload;
  clusters.workloads.set(planned.id, clusters.earlier.withHeldReplicas(running, context));
  for (const note of planned.notes) context.note(note, note.warning);
  if (planned.incoming.some(({ from, flows }) => from === null && flows.length > 0))
    context.note('It has no address for users. Put a load balancer in front of it.', 'broken');
}

/** A consumer with a `port` or a `liveness` is probed like a server. */
function modeOf({ runs, component, probes }: Workload): Workload['runs'] {
  return runs === 'consumer' && (isSet(component, 'port') || probes.liveness) ? 'server' : runs;
}

/** Adds a store through its operator, or as an external one. Only Redis may be a single pod. */
function addStore(clusters: Clusters, store: Store): void {
  const { id, name, component } = store;
  const software = softwareOf(component, slug(name));
  if (!software) return;
  const context = clusters.contextOf(component);
  for (const note of unreplicatedNotes(component)) context.note(note, 'action');
  const runner = statedOperatorOf(component) === 'provider' ? undefined : engineOfComponent(component)?.kubernetes;
  const operated = runner !== 'pod' && operatedStore(clusters, store, software, runner);
  if (operated) clusters.stores.set(id, operated);
  else if (runner === 'pod') clusters.workloads.set(id, cache(component, software, context));
  else {
    const isInFlow = store.incoming.some(({ flows }) => flows.length > 0);
    const message = 'It runs outside the cluster: use a managed service, and give its callers its address in `secrets.env`.';
    context.note(statedOperatorOf(component) === 'provider' ? message : omitting(message), isInFlow ? 'step' : undefined);
    clusters.external.set(id, externalStore(component, software, context));
    if (hasPublicObjects(component))
      context.note(
        'For `public_read`, give the bucket a policy that allows `s3:GetObject` to everyone, and a CORS rule for GET and HEAD.',
        'step',
      );
    const signed = signedAccessTo(id, clusters.plan.architecture);
    const cors = signed?.methods.length ? `, and the bucket a CORS rule for ${listed(signed.methods)}` : '';
    if (signed) context.note(`Clients call it with signed URLs. Give ${signed.names} the permission for these calls${cors}.`, 'step');
  }
  for (const { to } of operated ? store.outgoing.filter(({ flows }) => flows.length > 0) : [])
    context.note(`It opens no connections, so nothing makes its call to \`${to}\`.`, 'broken');
}

function operatedStore(
  clusters: Clusters,
  { component, queues }: Store,
  software: ContainerSoftware,
  runner: EngineFacts['kubernetes'],
): OperatedStore | null {
  const context = clusters.contextOf(component);
  const topicOf = (queue: Part): Topic => ({
    view: viewOf<'message_queue'>(queue.component),
    context: clusters.contextOf(queue.component),
  });
  if (runner === 'CloudNativePG') return postgres(viewOf<'sql_database'>(component), context);
  if (runner === 'Strimzi') return kafka(viewOf<'message_queue'>(component), context, queues.map(topicOf));
  if (runner === 'RabbitMQ Cluster Operator') return rabbitmq(viewOf<'message_queue'>(component), context);
  if (runner === undefined) return null;
  return runner === 'etcd'
    ? etcd(viewOf<'key_value_store'>(component), software, context)
    : solr(viewOf<'search_engine'>(component), context);
}

function noteOmitted(clusters: Clusters, part: Part): void {
  const { id, component } = part;
  const reason = OMITTED_KINDS.find(([kind]) => isKind(component, kind))?.[1];
  if (reason === undefined && runsNothing(clusters.plan, part)) return;
  const message =
    reason === undefined ? `The kind \`${component.kind}\` has no counterpart in Kubernetes, so it is not exported.` : `It ${reason}`;
  if (isKind(component, 'dns') || isKind(component, 'cdn')) {
    clusters.note(id, omitting(message), 'step');
    return;
  }
  clusters.leftOut.push(id);
  // Requests pass without a WAF, which is a missing protection.
  if (isKind(component, 'waf')) clusters.note(id, message);
  else clusters.noteGap(id, id, message);
}
