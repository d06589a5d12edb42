import type { ManagedPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { addAlarms } from '../resources/alarms.js';
import { addOriginToken } from '../resources/closed-origins.js';
import { addOffers } from '../resources/offers.js';
import { addPeering } from '../resources/peering.js';
import { addSecurityGroups } from '../resources/security-groups.js';
import { Root, type Changes } from '../root/root.js';
import type { Folder } from '../state/folder.js';
import { callAccessLogs } from './access-logs.js';
import { callAnalytics } from './analytics.js';
import { callBackup } from './backup.js';
import { callBucket } from './bucket.js';
import { callCaches } from './cache.js';
import { callCdn } from './cdn.js';
import { callDocuments, callGraph } from './database-clusters.js';
import { callDomain } from './dns.js';
import { callFileSystem } from './file-system.js';
import { callFunction } from './function.js';
import { callGateway } from './gateway.js';
import { callGrafana } from './grafana.js';
import { callKafka } from './kafka.js';
import { callKeyspace } from './keyspace.js';
import { callBalancer } from './load-balancer.js';
import { callNetwork } from './network.js';
import { callPrometheus } from './prometheus.js';
import { callQueue } from './queue.js';
import { callRabbitMq } from './rabbitmq.js';
import { callSchedule } from './schedule.js';
import { callSearch } from './search.js';
import { callServices } from './service.js';
import { callShared } from './shared.js';
import { callDatabases } from './sql-database.js';
import { callStream } from './stream.js';
import { callTable } from './table.js';
import { callTopic } from './topic.js';
import { callUserPool } from './user-pool.js';
import { callVolume } from './volume.js';

/** Fills the root module from a plan. The outputs, and the resources in each file, have this order. */
export function buildRoot(plan: Plan, folder: Folder, changes: Changes): Root {
  const root = new Root(plan, folder, changes);
  for (const region of plan.regions) {
    callNetwork(root, region);
    callShared(root, region);
    addSecurityGroups(root, region);
    addOriginToken(root, region);
    callAccessLogs(root, region);
    for (const balancer of region.balancers) callBalancer(root, region, balancer);
    callServices(root, region);
    callCaches(root, region);
    callDatabases(root, region);
    for (const managed of region.managed) (MANAGED[managed.is] as Role<ManagedPlan>)(root, region, managed);
    addAlarms(root, region);
    addOffers(root, region);
  }
  for (const peering of plan.peerings) addPeering(root, peering);
  for (const domain of plan.domains) callDomain(root, domain);
  return root;
}

type Role<T> = (root: Root, region: RegionPlan, plan: T) => void;

const MANAGED: { readonly [Type in ManagedPlan['is']]: Role<Extract<ManagedPlan, { readonly is: Type }>> } = {
  backup: callBackup,
  boards: callGrafana,
  broker: callRabbitMq,
  bucket: callBucket,
  cdn: callCdn,
  documents: callDocuments,
  files: callFileSystem,
  function: callFunction,
  gateway: callGateway,
  graph: callGraph,
  kafka: callKafka,
  keyspace: callKeyspace,
  metrics: callPrometheus,
  queue: callQueue,
  schedule: callSchedule,
  search: callSearch,
  spark: callAnalytics,
  stream: callStream,
  table: callTable,
  topic: callTopic,
  users: callUserPool,
  volume: callVolume,
};
