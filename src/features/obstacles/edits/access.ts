// The edits for a call that arrives, and lacks a signature, a name, a login or its cookies.
import { shortList } from '../../../base/index.js';
import { callGraph, callsIn } from '../../../catalogue/contracts/call-graph.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { getsObject } from '../../../catalogue/plan-parts/read-operations.js';
import { isKind, type CallStep, type Change, type Component } from '../../../model/index.js';
import type { ConsequenceCause } from '../../export/judgement/differences/consequence-cause.js';
import { editsOnCalls } from '../../fixes/candidates/candidate-edit.js';
import { textInSpan } from '../../fixes/candidates/statement-text.js';
import { proxyEdits } from './calls.js';
import {
  flowProperty,
  addedComponent,
  sharedProxy,
  throughProxy,
  writtenCallsTo,
  type ObstacleCandidate,
  type ObstacleSite,
} from './site.js';
import { settingEdits } from './settings.js';

export function accessEdits(
  { to, lack, callers, signers }: Extract<ConsequenceCause, { type: 'call' }>,
  site: ObstacleSite,
): ObstacleCandidate[] {
  const callee = componentAt(site.architecture, to);
  const calls = writtenCallsTo(to, callers, site);
  if (!callee || calls.length === 0) return [];
  if (lack === 'signature') {
    const reads = publicReadEdits(calls, callee, site);
    // Both ways to read a bucket are among the first two edits.
    return [...signerEdits(calls, reads.length > 0 ? signers.slice(0, 1) : signers, to), ...reads];
  }
  if (lack === 'sign-in' || lack === 'public entry') return privateBalancerEdits(calls, callee, site);
  if (lack !== 'certificate' && lack !== 'shared name') return [];
  const { name, change } = addedComponent('dns', [`${callee.name}_name`], callee, {}, site);
  const through = (id: string): Change[] => calls.map((call) => throughProxy(call, id, site));
  const own = sharedProxy((each) => isKind(each, 'dns') && !callers.includes(each.id), [to], callee, site);
  return [
    ...(own ? [{ title: `Call \`${to}\` by its name \`${own.id}\``, changes: through(own.id) }] : []),
    { title: `Give \`${to}\` the name \`${name}\` of its own`, changes: [change, ...through(name)] },
  ];
}

function signerEdits(calls: readonly CallStep[], signers: readonly string[], bucket: string): ObstacleCandidate[] {
  return signers.flatMap((signer) =>
    editsOnCalls(calls, { signed_by: signer }, `\`${signer}\` gives clients signed URLs of \`${bucket}\``),
  );
}

function publicReadEdits(calls: readonly CallStep[], bucket: Component, site: ObstacleSite): ObstacleCandidate[] {
  if (calls.some(({ operation }) => !getsObject(operation))) return [];
  const condition = `everyone may read the objects of \`${bucket.id}\``;
  const opened = settingEdits(bucket.id, { public_read: 'on' }, site);
  return [...opened, ...proxyEdits(calls, bucket, true, site)].map((each) => ({ ...each, condition, needsDecision: true }));
}

/** Programs get a balancer of their own, beside the one of the users. */
function privateBalancerEdits(calls: readonly CallStep[], balancer: Component, site: ObstacleSite): ObstacleCandidate[] {
  const isUsed = site.architecture.flows.flatMap(callsIn).some((call) => call.to === balancer.id && !calls.includes(call));
  if (!isUsed) return [];
  const check = balancer.written.find(({ name }) => name === 'health_check');
  const values = { engine: 'alb', public: 'off', ...(check && { health_check: check.text }) };
  const { name, change } = addedComponent('load_balancer', [`${balancer.name}_private`], balancer, values, site);
  const movedTo = (id: string): Change[] =>
    calls.map(({ source }) => ({ change: 'replace', source, text: textInSpan(source, site).replace(balancer.id, id) }));
  const isPrivate = (each: Component): boolean => each !== balancer && isKind(each, 'load_balancer') && each.properties.public === false;
  const own = sharedProxy(isPrivate, callGraph(site.architecture).callees(balancer.id), balancer, site);
  return [
    ...(own ? [{ title: `Send these calls through the private load balancer \`${own.id}\``, changes: movedTo(own.id) }] : []),
    { title: `Give the programs the private load balancer \`${name}\``, changes: [change, ...movedTo(name)] },
  ];
}

/** A CDN passes the cookies of a request that it never caches. */
export function cookieEdits(names: readonly string[], site: ObstacleSite): ObstacleCandidate[] {
  const routes = site.architecture.flows
    .filter(({ name }) => names.includes(name))
    .map((flow) => [flow, `"POST /${flow.name.replaceAll('_', '-')}"`] as const);
  const changes = routes.flatMap(([flow, route]) => flowProperty(flow, 'route', route, site) ?? []);
  const title = `Set ${shortList(
    routes.map(([flow, route]) => `\`route: ${route}\` on ${flow.name}`),
    3,
  )}`;
  return changes.length > 0 ? [{ title, changes, condition: 'the programs serve these requests there' }] : [];
}
