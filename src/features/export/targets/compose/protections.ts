import { isKind } from '../../../../model/index.js';
import { isProxy, omitted, type Protects } from '../../protections/stated.js';
import type { Proxy } from './proxy.js';

/** Ports are published only on loopback, so a missing protection exposes nothing. `proxies` has the HAProxy of each component that has one. */
export function protectsInCompose(proxies: ReadonlyMap<string, Proxy>): Protects {
  return (protection) => {
    const { name, component } = protection;
    const proxy = proxies.get(component.id);
    // All containers share one machine.
    if (name === 'standby') return null;
    if (name === 'private') return 'export';
    if (!proxy && (isProxy(component) || isKind(component, 'backup'))) return omitted(protection, 'Compose leaves the component out');
    if (name === 'ingestion_limit' || (proxy && name === 'connection_limit')) return 'export';
    if (proxy && name === 'rate_limit')
      return proxy.hasRateLimit ? 'export' : omitted(protection, 'HAProxy needs layer 7 for it, also in each proxy before it');
    if (name === 'tls' && component.properties.tls === 'passthrough' && proxy?.layer === 'l4') return 'export';
    if (name === 'tls' || name === 'in_transit') return omitted(protection, 'the containers have no certificates');
    if (name === 'at_rest') return omitted(protection, 'Docker does not encrypt volumes. Encrypt the disk of the machine');
    return omitted(protection, proxy ? 'the HAProxy in its place only forwards and limits requests' : 'its container is not set up for it');
  };
}
