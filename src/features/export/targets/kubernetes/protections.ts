// Finds each protection in the objects of the clusters.
import { sharedBrokers } from '../../../../catalogue/kinds/messaging/message_queue/brokers.js';
import { isExisting } from '../../../../catalogue/contracts/existing.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { engineOfComponent } from '../../../../catalogue/kinds/engine-registry.js';
import { isKind, type Architecture, type Component } from '../../../../model/index.js';
import { isProxy, refused, type Coverage, type Protection, type Protects } from '../../protections/stated.js';
import type { Entry } from './entry.js';
import type { Site } from './site.js';
import { wantsTls } from './stores/store.js';
import { CLAIM, ENCRYPTED } from './storage-class.js';

const ONE_POD = 'it runs as one pod, and no standby takes over when that fails. Write `managed: on`, and run it outside the cluster';

export function protectsInClusters(design: Architecture, sites: readonly Site[]): Protects {
  const running = sites.flatMap(({ workloads, stores, volumes, spark, telemetry }) =>
    [workloads, stores, volumes, spark, telemetry.tools].flat(),
  );
  const singlePods = new Set(sites.flatMap(({ workloads }) => workloads.filter(({ own }) => !own)).map(({ id }) => id));
  return (protection) => {
    const { name } = protection;
    // A topic has the protections of its brokers.
    const component = sharedBrokers(protection.component, (id) => componentAt(design, id)) ?? protection.component;
    if (name === 'standby') return singlePods.has(component.id) ? refused(protection, ONE_POD) : null;
    if (isExisting(design, component)) return 'operator';
    const entry = sites.flatMap(({ entries }) => entries).find(({ id }) => id === component.id);
    if (entry) return inEntry(protection, entry);
    const isBypassed = (isProxy(component) && !isKind(component, 'cdn')) || isKind(component, 'backup');
    if (!isBypassed && !running.some(({ id }) => id === component.id)) return 'operator';
    if (name === 'private' || name === 'ingestion_limit') return 'export';
    if (isBypassed)
      return refused(
        protection,
        `the cluster has no object for the component${isProxy(component) ? '. Requests reach its targets without a check' : ''}`,
      );
    if (name === 'at_rest') return atRest(protection, component, sites);
    if (name !== 'in_transit') return refused(protection, 'its objects in Kubernetes have no such setting');
    const runner = engineOfComponent(component)?.kubernetes;
    const isOperated = sites.some(({ stores }) => stores.some(({ id, operator }) => id === component.id && operator));
    if (!isOperated || (runner !== 'CloudNativePG' && runner !== 'Strimzi'))
      return refused(protection, 'its pods have no certificates. Use a service mesh');
    return wantsTls(component) ? 'export' : refused(protection, `the \`encryption\` of \`${component.id}\` decides on it`);
  };
}

function atRest(protection: Protection, owner: Component, sites: readonly Site[]): Coverage {
  const encrypts = new Map(sites.flatMap(volumeEncryption)).get(owner.id);
  if (encrypts === true) return 'export';
  // A cache without a volume stores nothing.
  if (encrypts === undefined)
    return isKind(owner, 'cache') ? 'export' : refused(protection, 'its pods use the disks of their nodes. Encrypt those');
  if (owner !== protection.component) return refused(protection, `the volumes of \`${owner.id}\` lack it`);
  return refused(protection, 'its volumes keep their storage class. Check that this class encrypts');
}

function inEntry(protection: Protection, { layer, authentication, isBypassed }: Entry): Coverage {
  const { name, component } = protection;
  const { tls } = component.properties;
  // It stores nothing.
  if (name === 'at_rest') return 'export';
  const isEncryption = name === 'tls' || name === 'in_transit';
  if (layer === 'l4')
    return isEncryption && tls === 'passthrough' ? 'export' : refused(protection, 'a LoadBalancer Service only forwards connections');
  if (name === 'authentication' && authentication !== null)
    return isBypassed
      ? {
          refusal:
            '`authentication` can be bypassed. The programs and entry points that call it reach the Services behind it without a check, also with requests from the internet.',
        }
      : 'step';
  if (name === 'tls' && tls !== 'terminate') return refused(protection, 'its Gateway ends TLS, and forwards plain text');
  return isEncryption ? 'export' : refused(protection, 'it depends on the implementation of the Gateway. Add a policy of yours');
}

/** The IDs of the components with volumes, each with true for an encrypting class. */
export function volumeEncryption({ workloads, stores, volumes, telemetry }: Site): (readonly [id: string, encrypts: boolean])[] {
  const owners = [
    ...stores.map(({ id, objects }) => [id, JSON.stringify(objects([]))] as const),
    ...volumes.map(({ id, claim }) => [id, JSON.stringify(claim)] as const),
    ...telemetry.tools.map(({ id, objects, release }) => [id, JSON.stringify([objects, release])] as const),
  ];
  return [
    ...workloads.flatMap(({ id, data }) => (data ? [[id, data.encrypts] as const] : [])),
    ...owners.filter(([, text]) => CLAIM.test(text)).map(([id, text]) => [id, ENCRYPTED.test(text)] as const),
  ];
}
