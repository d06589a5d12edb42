import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import type { ManagedPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { TerraformRole } from '../../../../../model/terraform-settings.js';
import type { Calls } from './call.js';
import { callCache } from './cache.js';
import { callDatabaseUsers } from './database-users.js';
import { callFunction } from './function.js';
import { callBalancer } from './load-balancer.js';
import { callQueue, callStream, callTopic } from './messaging.js';
import { callAccessLogs, callCluster, callDatabaseGroup, callExistingNetwork, callNetwork, callShared } from './regional.js';
import { callService } from './service.js';
import { callAurora, callDatabase } from './sql-database.js';
import { callBucket, callKeyspace, callTable } from './storage.js';
import { callCdn } from './cdn.js';
import { callFirewall } from './firewall.js';
import { callGateway } from './gateway.js';
import { callBackup } from './backup.js';
import { callKafka, callRabbitMq } from './brokers.js';
import { callDocuments, callGraph } from './database-clusters.js';
import { callFileSystem, callVolume } from './disks.js';
import { callDomains } from './dns.js';
import { callGrafana, callPrometheus } from './monitoring.js';
import { callSchedule } from './schedule.js';
import { callAnalytics, callSearch } from './search.js';
import { callUserPool } from './user-pool.js';

type Role = (calls: Calls, region: RegionPlan) => void;
type ComponentRole<T> = (calls: Calls, region: RegionPlan, plan: T) => void;

function each<T>(plansOf: (region: RegionPlan) => readonly T[], role: ComponentRole<T>): Role {
  return (calls, region) => {
    for (const plan of plansOf(region)) role(calls, region, plan);
  };
}

function managed<T extends ManagedPlan>(is: T['is'], role: ComponentRole<T>): Role {
  return each((region) => region.managed.filter((plan): plan is T => plan.is === is), role);
}

/** Adds the calls of a role in a region. */
export const ROLES: Readonly<Record<TerraformRole, Role>> = {
  shared: callShared,
  network: callNetwork,
  existing_network: callExistingNetwork,
  access_logs: callAccessLogs,
  cluster: callCluster,
  database_group: callDatabaseGroup,
  dns: callDomains,
  firewall: each((region) => [...region.managed.filter((plan) => plan.is === 'cdn'), ...region.balancers], callFirewall),
  cdn: managed('cdn', callCdn),
  gateway: managed('gateway', callGateway),
  load_balancer: each(({ balancers }) => balancers, callBalancer),
  service: each(({ services }) => services, callService),
  function: managed('function', callFunction),
  sql_database: each(({ databases }) => databases.filter((plan) => !isAurora(plan)), callDatabase),
  aurora: each(({ databases }) => databases.filter(isAurora), callAurora),
  database_users: each(({ databases }) => databases, callDatabaseUsers),
  cache: each(({ caches }) => caches, callCache),
  table: managed('table', callTable),
  bucket: managed('bucket', callBucket),
  queue: managed('queue', callQueue),
  topic: managed('topic', callTopic),
  kafka: managed('kafka', callKafka),
  rabbitmq: managed('broker', callRabbitMq),
  stream: managed('stream', callStream),
  document_database: managed('documents', callDocuments),
  graph_database: managed('graph', callGraph),
  keyspace: managed('keyspace', callKeyspace),
  search: managed('search', callSearch),
  analytics: managed('spark', callAnalytics),
  file_system: managed('files', callFileSystem),
  volume: managed('volume', callVolume),
  schedule: managed('schedule', callSchedule),
  user_pool: managed('users', callUserPool),
  prometheus: managed('metrics', callPrometheus),
  grafana: managed('boards', callGrafana),
  backup: managed('backup', callBackup),
};
