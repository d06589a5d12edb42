// The receivers of each signal. The model chooses them; a site may lack some.
import type { Architecture, Component } from '../../../../model/index.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { componentAt, viewOf } from '../../../../catalogue/contracts/view.js';
import { exportsOf, receiversOf, type Signal } from '../../../../catalogue/kinds/observability/telemetry.js';
import { peerAt, PORTS, type Peer, type TelemetrySite } from './site.js';

export function emits(component: Component, signal: Signal): boolean {
  return viewOf<'placed'>(component).instrument?.includes(signal) === true;
}

/** The receiver of a component's logs or traces. A program has one address for a signal, so it is the first of those that share it in the model. */
export function receiverOf(sender: Component, signal: 'logs' | 'traces', site: TelemetrySite): Peer | null {
  const all = emits(sender, signal) ? receiversOf(sender, signal, site.architecture) : [];
  const [first] = all.flatMap(({ id }) => peerAt(id, site) ?? []);
  if (first && all.length > 1)
    site.note(sender.id, `\`${first.component.id}\` gets all its ${signal}. In the design, ${all.length} receivers share them.`);
  if (!first && all[0]) site.note(sender.id, `Its ${signal} are not sent, because it cannot reach \`${all[0].id}\` here.`);
  return first ?? null;
}

/** The settings that `connect` returns for each of the components `ids`. Those without settings get a note. */
export function connections<T>(
  from: string,
  ids: readonly string[],
  site: TelemetrySite,
  connect: (peer: Peer) => T | undefined,
  role?: 'receive',
): T[] {
  return [...new Set(ids)].flatMap((id) => {
    const peer = peerAt(id, site, role);
    const settings = peer ? connect(peer) : undefined;
    if (settings === undefined) site.note(from, `Its connection to \`${id}\` is not exported. Add it to its configuration.`);
    return settings === undefined ? [] : [settings];
  });
}

/** The `exports_to` of a collector or a log shipper. A circle is cut where it leads back to an earlier component. */
export function destinationsOf(sender: Component, { architecture, note }: TelemetrySite): string[] {
  const position = (id: string): number => architecture.components.findIndex((each) => each.id === id);
  return exportsOf(sender).filter((id) => {
    const closesCircle = position(id) <= position(sender.id) && downstreamOf(id, architecture).has(sender.id);
    if (closesCircle) note(sender.id, `It does not export to \`${id}\` here, because the telemetry would return to it.`);
    return !closesCircle;
  });
}

function downstreamOf(start: string, architecture: Architecture): ReadonlySet<string> {
  const reached = new Set([start]);
  for (const id of reached) {
    const component = componentAt(architecture, id);
    for (const next of component ? exportsOf(component) : []) reached.add(next);
  }
  return reached;
}

export function remoteWriteUrl({ api, host, port }: Peer): string | undefined {
  if (api === 'thanos') return `http://${host}:${PORTS.thanosReceive}/api/v1/receive`;
  return api === 'prometheus' || api === 'remote-write' ? `http://${host}:${port}/api/v1/write` : undefined;
}

/** The `remote_write` section of a Prometheus. */
export function remoteWritesOf({ id, remote_write: store }: ComponentView<'prometheus'>, site: TelemetrySite): { url: string }[] {
  return connections(id, store === undefined || store === id ? [] : [store], site, remoteWriteUrl, 'receive').map((url) => ({ url }));
}
