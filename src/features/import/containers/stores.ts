import { cacheEngineOf } from '../engines.js';
import { ensure, only, unique } from '../data.js';
import { doubtAboutMachines, isProgram, isQueue, isStore, machinesSetFor, setMachines } from '../kinds.js';
import { assumed, newComponent, noteText, set, type Call, type Component, type Notes, type System } from '../system.js';
import { snakeCase } from '../words.js';

/** Rewrites what containers do for a store as the language states it: replicas, poolers, backups, and job queues in Redis. */
export function settleStores(system: System, notes: Notes): System {
  return withJobQueues(withBackups(withPoolers(withReplicas(system)), notes));
}

/** A container that replicates a primary is a part of its component. */
function withReplicas({ components, calls }: System): System {
  const replications = [...namedReplications(components), ...calls.filter(({ replicates }) => replicates)];
  const followers = new Set(replications.map(({ from }) => from));
  const primaries = new Map(replications.filter(({ to }) => !followers.has(to)).map(({ from, to }) => [from, to]));
  for (const [replica, primary] of primaries) {
    setMachines(primary, machinesSetFor(primary) + machinesSetFor(replica), doubtAboutMachines([primary, replica]));
    primary.aliases.push(replica.name, ...replica.aliases);
  }
  return {
    components: components.filter((each) => !primaries.has(each)),
    calls: calls
      .filter(({ replicates }) => replicates !== true)
      .map((call) => ({ ...call, from: primaries.get(call.from) ?? call.from, to: primaries.get(call.to) ?? call.to })),
  };
}

/** Stores of one image with names such as `db-replica` and `db-primary`. */
function namedReplications(components: readonly Component[]): Call[] {
  const stores = components.filter((each) => isStore(each) && each.image !== undefined);
  const keyOf = ({ scope = '', image = '' }: Component, stem: string): string => `${scope} ${image} ${stem}`;
  const primaries = Map.groupBy(stores, (each) => keyOf(each, snakeCase(each.name).replace(/_(?:primary|master|leader)$/, '')));
  return stores.flatMap((from) => {
    const [, stem] = /^(.+?)_(?:read_)?(?:replica|slave|secondary|standby|follower)s?(?:_?\d+)?$/.exec(snakeCase(from.name)) ?? [];
    const to = stem === undefined ? undefined : only(primaries.get(keyOf(from, stem)));
    return to?.kind === from.kind ? [{ from, to }] : [];
  });
}

/** A pooler before one database is a property of it. */
function withPoolers({ components, calls }: System): System {
  const databases = new Map<Component, Component>();
  for (const [pooler, own] of Map.groupBy(calls, ({ from }) => from)) {
    const database = only(unique(own.map(({ to }) => to)));
    if (pooler.duty?.role !== 'pooler' || database?.kind !== 'sql_database') continue;
    databases.set(pooler, database);
    set(database, 'pooler', 'on', pooler.name);
    const size = pooler.properties.get('connections');
    if (size) database.properties.set('connections', size);
    database.aliases.push(pooler.name);
  }
  for (const { duty, properties } of components) if (duty?.role === 'pooler') properties.delete('connections');
  return {
    components: components.filter((each) => !databases.has(each)),
    calls: calls.filter(({ from }) => !databases.has(from)).map((call) => ({ ...call, to: databases.get(call.to) ?? call.to })),
  };
}

/** A job with "backup" in its name backs up the databases that it calls. Without a schedule, it is no component. */
function withBackups({ components, calls }: System, notes: Notes): System {
  const tools = new Set<Component>();
  const called = new Set(calls.map(({ to }) => to));
  for (const { from, to } of calls) {
    const isNamed = (from.kind === 'schedule' ? /(?:^|_)backups?(?:_|$)/ : /(?:^|_)backups?(?:_job|_cron)?$/).test(snakeCase(from.name));
    const isJob = isNamed && from.exposed !== true && !called.has(from);
    if (!isJob || !/^(?:sql|document)_database$/.test(to.kind)) continue;
    set(to, 'backup', 'on', assumed(`by ${from.name}`));
    if (from.kind !== 'schedule') tools.add(from);
  }
  for (const { name } of tools) notes.leftOut.add(`${name}: it appears to write backups`);
  return { components: components.filter((each) => !tools.has(each)), calls: calls.filter(({ from }) => !tools.has(from)) };
}

/** The variables by which Celery, Sidekiq, RQ and BullMQ find their jobs. */
const JOB_SETTING = /(?:^|_)(?:broker|sidekiq|resque|rq|bull|bullmq|queue_redis|redis_queue)_/;

/** The properties of a cache that a queue keeps, with their names there. */
const QUEUE_PROPERTIES = Object.entries({
  capacity: 'storage',
  replication_factor: 'replicas',
  instance: 'instance',
  encryption: 'encryption',
  managed: 'managed',
});

/**
 * The jobs in a Redis are a queue. If the Redis has other uses too, it stays beside the queue. A resource of a cloud has one bill,
 * so it becomes a queue only as a whole, and only when a variable or a command names a job library.
 */
export function withJobQueues({ components, calls }: System, source: 'containers' | 'cloud' = 'containers'): System {
  const isRedis = (each: Component): boolean =>
    (source === 'cloud' ? !each.properties.has('shards') : each.properties.has('engine')) && cacheEngineOf(each)?.hasLists === true;
  const isForCache = ({ to, note }: Call): boolean => /cache|session|result/i.test(`${noteText(note)} ${to.name}`);
  const isNamed = ({ from, to, note }: Call): boolean => isRedis(to) && isProgram(from) && JOB_SETTING.test(snakeCase(noteText(note)));
  const outgoing = Map.groupBy(calls, ({ from }) => from);
  const consumers = new Set(calls.filter(({ from }) => isQueue(from)).map(({ to }) => to));
  // A worker without a broker takes its jobs from its Redis. The other programs of its image put them there.
  const images = new Map<Component, Set<string | undefined>>();
  for (const [worker, own] of outgoing) {
    if (worker.duty?.role !== 'consumer' || consumers.has(worker) || own.some((call) => isQueue(call.to) || isNamed(call))) continue;
    const all = own.filter(({ to }) => isRedis(to));
    const targets = (some: readonly Call[]): Component[] => unique(some.map(({ to }) => to));
    const redis = only(targets(all.filter((call) => !isForCache(call)))) ?? (worker.duty.hasJobs === true ? only(targets(all)) : undefined);
    if (redis) ensure(images, redis, () => new Set()).add(worker.image);
  }
  const incoming = Map.groupBy(calls, ({ to }) => to);
  const isForJobs = (call: Call): boolean => {
    const { from, to, note } = call;
    const own = images.get(to);
    if (isNamed(call) || !own || !isProgram(from) || /cache|session/i.test(noteText(note))) return isNamed(call);
    // Without another program of that image, each client can be the publisher.
    return own.has(from.image) || !incoming.get(to)?.some((other) => other.from.kind !== 'worker' && own.has(other.from.image));
  };
  const queues = new Map<Component, Component>();
  const replaced = new Set<Component>();
  for (const [redis, uses] of incoming) {
    if (!uses.some(isForJobs)) continue;
    if (source === 'cloud' && !(uses.every(isForJobs) && uses.some((call) => isNamed(call) || call.from.duty?.hasJobs))) continue;
    if (uses.every(isForJobs)) replaced.add(redis);
    const queue = newComponent(
      replaced.has(redis) ? redis.name : `${redis.name}-jobs`,
      'message_queue',
      source === 'cloud' ? redis.origin : `jobs in ${redis.name}`,
    );
    if (source !== 'cloud') queue.jobsIn = redis.name;
    set(queue, 'engine', 'redis');
    set(queue, 'replicas', machinesSetFor(redis), doubtAboutMachines([redis]));
    for (const [name, own] of replaced.has(redis) ? QUEUE_PROPERTIES : []) {
      const property = redis.properties.get(name);
      if (property) queue.properties.set(own, property);
    }
    if (source === 'cloud') queue.aliases.push(...redis.aliases);
    queues.set(redis, Object.assign(queue, { region: redis.region, provider: redis.provider, scope: redis.scope, system: redis.system }));
  }
  return {
    components: [...components.filter((each) => !replaced.has(each)), ...queues.values()],
    calls: calls.map((call) =>
      queues.has(call.to) && isForJobs(call) ? { ...call, to: queues.get(call.to) ?? call.to, undirected: true } : call,
    ),
  };
}
