import { cacheEngineOf } from '../engines.js';
import { groupBy } from '../../model/index.js';
import { isProgram, machinesSetFor, setMachines } from '../kinds.js';
import { assumed, newComponent, set, type Call, type Component, type Notes, type System } from '../system.js';
import { snakeCase } from '../words.js';

/** Rewrites what containers do for a store as the language states it: replicas, backups, and job queues in Redis. */
export function settleStores(system: System, notes: Notes): System {
  return withJobQueues(withBackups(withReplicas(system), notes));
}

/** A container that replicates a primary is a part of its component. */
function withReplicas({ components, calls }: System): System {
  const replications = calls.filter(({ replicates }) => replicates);
  const followers = new Set(replications.map(({ from }) => from));
  const primaries = new Map(replications.filter(({ to }) => !followers.has(to)).map(({ from, to }) => [from, to]));
  for (const [replica, primary] of primaries) {
    setMachines(primary, machinesSetFor(primary) + machinesSetFor(replica));
    primary.aliases.push(replica.name, ...replica.aliases);
  }
  return {
    components: components.filter((each) => !primaries.has(each)),
    calls: calls
      .filter(({ replicates }) => replicates !== true)
      .map((call) => ({ ...call, from: primaries.get(call.from) ?? call.from, to: primaries.get(call.to) ?? call.to })),
  };
}

/** A job with "backup" in its name backs up the databases that it calls. Without a schedule, it is no component. */
function withBackups({ components, calls }: System, notes: Notes): System {
  const tools = new Set<Component>();
  for (const { from, to } of calls) {
    const isJob = /(?:^|_)backups?$/.test(snakeCase(from.name)) && from.exposed !== true && !calls.some((call) => call.to === from);
    if (!isJob || !/^(?:sql|document)_database$/.test(to.kind)) continue;
    set(to, 'backup', 'on', assumed(`by ${from.name}`));
    if (from.kind !== 'schedule') tools.add(from);
  }
  for (const { name } of tools) notes.leftOut.add(`${name}: it appears to write backups`);
  return { components: components.filter((each) => !tools.has(each)), calls: calls.filter(({ from }) => !tools.has(from)) };
}

/** The variables by which Celery, Sidekiq, RQ and BullMQ find their jobs. */
const JOB_SETTING = /(?:^|_)(?:broker|sidekiq|resque|rq|bull|bullmq|queue_redis|redis_queue)_/;

/** The jobs in a Redis are a queue. If the Redis has other uses too, it stays beside the queue. */
function withJobQueues({ components, calls }: System): System {
  const isForJobs = ({ from, to, note = '' }: Call): boolean =>
    to.properties.has('engine') && cacheEngineOf(to)?.hasLists === true && isProgram(from) && JOB_SETTING.test(snakeCase(note));
  const queues = new Map<Component, Component>();
  const replaced = new Set<Component>();
  for (const [redis, uses] of groupBy(calls, ({ to }) => to)) {
    if (!uses.some(isForJobs)) continue;
    if (uses.every(isForJobs)) replaced.add(redis);
    const queue = newComponent(replaced.has(redis) ? redis.name : `${redis.name}-jobs`, 'message_queue', `jobs in ${redis.name}`);
    set(queue, 'engine', 'rabbitmq', assumed('the closest to a list in Redis'));
    setMachines(queue, machinesSetFor(redis));
    queues.set(redis, Object.assign(queue, { region: redis.region, scope: redis.scope, system: redis.system }));
  }
  return {
    components: [...components.filter((each) => !replaced.has(each)), ...queues.values()],
    calls: calls.map((call) => (isForJobs(call) ? { ...call, to: queues.get(call.to) ?? call.to, undirected: true } : call)),
  };
}
