// Proposes protections against the anomalies of a single write: a duplicate effect, a lost update, a wrong order, or a loss in a fault. A
// protection is an edit of the design, such as an idempotency key or a conditional write. Each `against` function returns the preferred one
// first. A `CallSite` is one call at its position in a flow.
import { allMembersOf } from '../../../catalogue/contracts/voting-members.js';
import { documentTopologyOf, losesWritesInFailover, sqlTopologyOf } from '../../../catalogue/contracts/deployment/store-topology.js';
import { leaseAround } from '../../../catalogue/contracts/leases.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import { hasStandby } from '../../../catalogue/kinds/data/cache/content.js';
import { engineOf } from '../../../catalogue/kinds/data/cache/engines/index.js';
import { isKind, type Architecture, type Component } from '../../../model/index.js';
import { precedes, transactionOf, type CallSite } from '../call-sites/call-sites.js';
import { mergesWritesLater } from '../call-sites/store-guarantees.js';
import { protectionByOption, protectionByProperty, describedCallText, type RecordProtection } from './protection.js';
import { isRowUnclaimed, pollOf } from '../records/state/polls.js';

export function againstRepetition({ call }: CallSite): RecordProtection[] {
  return call.options.idempotency_key ? [] : [protectionByOption('idempotency-key', call, 'idempotency_key', 'on')];
}

/**
 * Proposes that a poller claims its row, so that two pollers of a table cannot both process it. A poller reads a pending row (`take`),
 * causes an `effect`, and writes the row as done (`mark`).
 */
export function againstRivalPolls(effect: CallSite, architecture: Architecture): RecordProtection[] {
  const poll = pollOf(effect, architecture);
  if (!poll || !isRowUnclaimed(poll, effect)) return [];
  const { take, mark } = poll;
  if (transactionOf(take) && transactionOf(take) === transactionOf(mark)) return [protectionByOption('claim', take.call, 'lock', 'skip')];
  return precedes(mark, effect) ? [protectionByOption('claim', mark.call, 'conditional', 'on')] : [];
}

/** Proposes synchronous replication. */
function synchronousReplication(database: Component): RecordProtection {
  const title = `Set \`acks: all\` on ${database.id}`;
  return { ...protectionByProperty('durability', database.id, 'acks', 'all'), title };
}

export function againstLostUpdate(read: CallSite, write: CallSite, architecture: Architecture): RecordProtection[] {
  const { call, callee } = write;
  if (mergesWritesLater(callee, architecture)) return isKind(callee, 'sql_database') ? [synchronousReplication(callee)] : [];
  if (read.flow !== write.flow) return [protectionByOption('compare-and-set', call, 'conditional', 'on')];
  // A lease is a lock with an expiry. With fencing, the store rejects the write of a request whose lease has passed to another one.
  const lease = leaseAround(call, architecture);
  const transaction = transactionOf(read);
  const found: RecordProtection[] = [];
  if (lease?.covers.includes(read.call) && call.options.conditional !== 'fenced')
    found.push(protectionByOption('fencing', call, 'conditional', 'fenced'));
  if (transaction && transaction === transactionOf(write)) found.push(protectionByOption('locking-read', read.call, 'lock', 'on'));
  found.push(protectionByOption('compare-and-set', call, 'conditional', 'on'));
  found.push({ ...protectionByOption('atomic-update', call, 'atomic', 'on'), condition: `${call.to} can compute the new value` });
  if (!lease && !transaction && !pollOf(read, architecture) && read.parent === write.parent && read.call.options.record !== undefined)
    found.push({ name: 'lease', title: `Take a lease before ${describedCallText(read.call)}`, edit: { type: 'lease', read: read.call } });
  return found;
}

export function againstReordering({ call }: CallSite): RecordProtection[] {
  return [protectionByOption('newer-version', call, 'conditional', 'newer')];
}

/** Proposes the setting that keeps the acknowledged writes of a store or cache through a crash or a failover. */
export function againstLostWrite(id: string, architecture: Architecture): RecordProtection[] {
  const durable = (property: string, value: string): RecordProtection[] => [protectionByProperty('durability', id, property, value)];
  const database = viewAt(architecture, id, 'sql_database');
  if (database?.acid === false) return durable('acid', 'on');
  if (database && losesWritesInFailover(sqlTopologyOf(database))) return [synchronousReplication(database.component)];
  const documents = viewAt(architecture, id, 'document_database');
  if (documents && losesWritesInFailover(documentTopologyOf(documents, allMembersOf(documents, architecture))))
    return durable('acks', 'majority');
  const cache = viewAt(architecture, id, 'cache');
  if (cache?.write === 'back') return durable('write', 'through');
  return cache && !cache.persistence && !hasStandby(cache) && engineOf(cache).persists ? durable('persistence', 'on') : [];
}
