// Puts each web ACL on every path into the resources that it is attached to. The sources show an attachment as a call from the firewall.
import type { Call, Component } from '../system.js';

export class Firewalls {
  /** The component of each firewall, by the component behind it. */
  private readonly guards = new Map<Component, Component>();
  /** A web ACL with several resources is one component for each, so that a request keeps its target. */
  private readonly copies = new Map<Component, readonly Component[]>();

  constructor(links: readonly Call[]) {
    const attachments = links.filter(({ from }) => from.kind === 'waf');
    for (const [firewall, own] of Map.groupBy(attachments, ({ from }) => from)) {
      const guards = own.map(({ to }) => {
        const guard = own.length === 1 ? firewall : copyFirewall(firewall, to);
        // Users reach a public resource through its firewall.
        guard.exposed = to.exposed;
        this.guards.set(to, guard);
        return guard;
      });
      this.copies.set(firewall, guards);
    }
  }

  /** The first component that a request to a component reaches. */
  findFront(component: Component): Component {
    return this.guards.get(component) ?? component;
  }

  route(call: Call): Call {
    const front = this.findFront(call.to);
    return call.from.kind === 'waf' ? { ...call, from: front } : { ...call, to: front };
  }

  /** The components that stand for a component in the design. */
  listCopies(component: Component): readonly Component[] {
    return this.copies.get(component) ?? [component];
  }
}

function copyFirewall(firewall: Component, resource: Component): Component {
  return { ...firewall, name: `${firewall.name}_${resource.name}`, aliases: [], properties: new Map(firewall.properties) };
}
