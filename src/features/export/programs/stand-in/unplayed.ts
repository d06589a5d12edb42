// Notes for the stated facts that no stand-in plays. The lists have the played ones, so a new property gets a note.
import { callRowsOf } from '../../../../catalogue/contracts/call-table.js';
import { isExisting } from '../../../../catalogue/contracts/existing.js';
import { isKind, type CallStep, type Component } from '../../../../model/index.js';
import { isApplication } from '../software.js';
import { isProxy } from './clients.js';
import type { Link } from './program/service.js';
import { runningOf } from './running.js';
import type { Scene } from './scene.js';
import { isStandIn } from './workloads.js';
import { explaining } from '../../../../catalogue/plan-parts/note.js';

export function words(text: string): ReadonlySet<string> {
  return new Set(text.split(/\s+/));
}

/** Properties that describe a program, or that its target deploys. */
export const DEPLOYED =
  words(`owner system tags tagged cost description technology icon links fitted in replicas zones zone scaling instance encryption
  public managed existing mtbf mttr instrument trace_sampling memory liveness readiness restart_backoff rollout deployments spot image command port env
  secrets built_in_tls writable health_path handler layers cpu_architecture payload_format runtime engine stateless idempotent tls routing runs_in memory_per_worker`);

export const PLAYED =
  words(`time workload wait measured_on cores concurrency workers threads event_loop cpu_share queue queue_timeout drop_cancelled contention
  coherency connection_pool pool_idle_timeout push_time startup unauthenticated unauthorized validate_requests invalid batch cold_start
  concurrency_limit maximum_concurrency keep_warm provisioned cache`);

const IMITATED = words('time workload wait measured_on cores concurrency event_loop cpu_share');

export const PLAYED_OPTIONS =
  words(`timeout retries backoff hedge_after circuit_breaker concurrency_limit retry_budget batch linger item_time size
  request response keep_alive fan_out network errors units record insert read_from outbox optional key_prefix key_suffix envelope`);

export const PLAYED_ON_ARRIVAL = words('network errors size request response record');

/** Properties of a store or a queue that its clients would have to implement. */
const OF_CLIENTS = words(
  'isolation lock_timeout hot_key key_skew shard_key write_to flush_every compression ordered max_poll_interval session_timeout static_membership',
);

const OF_JOBS = words('queue backoff priority');

function listed(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(', ');
}

/** A value that `--shrink` adds has no text. */
export function statedOf({ written, setByKind = [] }: Component): string[] {
  return [...new Set([...written.flatMap(({ name, text }) => (text === '' ? [] : name)), ...setByKind])];
}

export function noteProperties(self: Component, { note }: Scene): void {
  const names = statedOf(self).filter(
    (name) => !DEPLOYED.has(name) && !PLAYED.has(name) && !(name === 'timeout' && isKind(self, 'function')),
  );
  if (names.length > 0) note(self.id, explaining(names, `Its stand-in does not play ${listed(names)}.`));
  if (self.properties.scaling !== undefined)
    note(self.id, 'Its stand-in leaves the processor idle, so it never reaches a CPU target of autoscaling.');
}

export function noteOptions(call: CallStep, self: Component, { note, find }: Scene, played = PLAYED_OPTIONS): void {
  const locksRow = call.options.lock === true && find(call.to)?.lineage.includes('sql_database');
  const names = Object.entries(call.options).flatMap(([name, value]) =>
    value === false || played.has(name) || (name === 'lock' && locksRow) ? [] : name,
  );
  if (names.length > 0) note(self.id, `Its stand-in does not play ${listed(names)} of the call from ${call.from} to ${call.to}.`);
}

/** The stated properties of a real store or queue that its callers would have to play. */
export function unplayedByClient(callee: Component, { client, capacity }: Link, scene: Scene): string[] {
  const { stampede, delivery } = callee.properties;
  return statedOf(callee).filter(
    (name) =>
      (OF_CLIENTS.has(name) && !isKind(callee, 'cdn')) ||
      (OF_JOBS.has(name) && isKind(callee, 'message_queue')) ||
      ((name === 'concurrency' || name === 'cores') && !capacity) ||
      (name === 'hot_rows' && callee.properties.hot_rows === 'per_replica') ||
      (name === 'stampede' && stampede === 'early_refresh') ||
      (name === 'delivery' && delivery === 'exactly_once') ||
      (name === 'dead_letter' && !(client === 'sqs' && scene.platform !== 'containers')),
  );
}

export function noteCallee(self: Component, callee: Component, link: Link, scene: Scene): void {
  const { id, client, capacity, queue } = link;
  const { note, architecture } = scene;
  if (client === undefined) {
    const isOutside = isKind(callee, 'external_service') || isExisting(architecture, callee);
    const limits = capacity || isKind(callee, 'external_service') ? '' : ' The imitation has no limit on its load.';
    note(
      id,
      `${isOutside ? 'Stand-ins imitate it, and never call it.' : `The stand-in of ${self.id} has no client or no way to it, and imitates it.`}${limits}`,
    );
    const ignored = isApplication(callee) ? statedOf(callee).filter((name) => !DEPLOYED.has(name) && !IMITATED.has(name)) : [];
    if (ignored.length > 0) note(id, explaining(ignored, `The imitation does not play its ${listed(ignored)}.`));
    return;
  }
  if (isApplication(callee) || isProxy(callee)) return;
  const names = unplayedByClient(callee, link, scene);
  if (names.length > 0) note(id, explaining(names, `Stand-ins do not play its ${listed(names)}.`));
  if (client === 'kinesis' && queue?.consumer && !(scene.platform === 'aws' && isKind(self, 'function')))
    note(self.id, `Its stand-in does not read the stream ${id}. Only Lambda delivers its records.`);
}

/** Notes the calls that no program makes, and the distances. */
export function noteFlows(scene: Scene): void {
  const { architecture, find, note, platform } = scene;
  // The export for AWS builds the calls of its services, or has its own note.
  const running = runningOf(architecture, { delivers: (queue) => scene.clientOf(queue) !== undefined, builds: () => platform === 'aws' });
  const unmade = new Set(running.unmade);
  for (const row of architecture.flows.flatMap(callRowsOf)) {
    const caller = find(row.call.from);
    const callee = find(row.call.to);
    if (!caller || !callee) continue;
    const isTrigger = isKind(caller, 'message_queue') || isKind(caller, 'schedule');
    if (isTrigger && isStandIn(callee)) noteOptions(row.call, callee, scene, PLAYED_ON_ARRIVAL);
    if (unmade.has(row)) note(caller.id, `No stand-in makes its call to ${callee.id}.`);
  }
  const regions = architecture.components.filter((each) => isKind(each, 'region'));
  if (platform !== 'aws' && regions.length > 0)
    note(architecture.name, 'Stand-ins add no delay for distances. Write `network` on a call that needs one.');
}
