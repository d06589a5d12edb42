// The protections that a design states. A target must account for each one, so a protection that it does not know is refused.
import { callGraph } from '../../../catalogue/contracts/call-graph.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { isExisting } from '../../../catalogue/contracts/existing.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import type { Harm } from '../../../catalogue/plan-parts/note.js';
import { inOwnSpelling, isKind, isInherited, type Architecture, type Component, type Value } from '../../../model/index.js';
import { isApplication } from '../programs/software.js';

interface Definition {
  /** Default: the name of the protection. */
  readonly property?: string;
  /** The only kind that has it. A kind of a design may use the name for something else. */
  readonly kind?: string;
  /** The values that protect. Default: all but `none` and `off`. */
  readonly values?: readonly Value[];
  /** True if the code of a server provides it, when the server states it. */
  readonly isInProgram?: true;
  /** True if it prevents a loss of data. The others prevent an exposure. */
  readonly keepsData?: true;
  /** True if it only limits the load of a component, so that its absence exposes nothing. */
  readonly limitsLoad?: true;
}

/** The most serious is first. */
const DEFINITIONS = {
  private: { property: 'public', values: [false] },
  authentication: { isInProgram: true },
  authorization: { isInProgram: true },
  mfa: {},
  sign_up: { kind: 'identity_provider', values: ['closed'] },
  tls: { isInProgram: true },
  in_transit: { property: 'encryption', values: ['in_transit', 'both'] },
  at_rest: { property: 'encryption', values: ['at_rest', 'both'] },
  client_side_encryption: {},
  firewall: { property: 'mode', values: ['block'] },
  validate_requests: { isInProgram: true },
  rate_limit: { isInProgram: true },
  connection_limit: { limitsLoad: true },
  socket_limit: { isInProgram: true, limitsLoad: true },
  concurrency_limit: { limitsLoad: true },
  ingestion_limit: { limitsLoad: true },
  shed: { limitsLoad: true },
  immutable: { keepsData: true },
  versioning: { keepsData: true },
  standby: {},
} as const satisfies Record<string, Definition>;

export type ProtectionName = keyof typeof DEFINITIONS;

export interface Protection {
  readonly component: Component;
  readonly name: ProtectionName;
  readonly property: string;
  /** As in a message: `` `authentication: oidc` ``. */
  readonly text: string;
  readonly harm: Harm;
}

/** The provider of a protection. `step` is the export after a manual step, `program` is the user's code, and `operator` runs a component outside the export. */
export type Coverage = 'export' | 'step' | 'program' | 'operator' | Missing;

export interface Missing {
  /** Whole sentences. */
  readonly refusal: string;
  /** Set if nothing is exposed: the export admits nobody instead, builds nothing behind the component, or listens only on loopback. */
  readonly isHarmless?: true;
}

/** The answer of a target. Null for a component or a protection that the target is not about. */
export type Protects = (protection: Protection) => Coverage | null;

export interface CoveredProtection extends Protection {
  readonly coverage: Coverage;
}

/** `reason` is a clause, which further sentences can follow. */
export function refused({ text }: Protection, reason: string): Missing {
  return { refusal: `${text} is not exported, because ${reason}.` };
}

/** A missing protection that exposes nothing. */
export function omitted(protection: Protection, reason: string): Missing {
  return { ...refused(protection, reason), isHarmless: true };
}

/** True if a proxy leads to a component that the export builds, also through further proxies. */
export function leadsToBuilt(design: Architecture, proxy: Component, isBuilt: (id: string) => boolean): boolean {
  const graph = callGraph(design);
  const behind = new Set(graph.callees(proxy.id));
  for (const id of behind) {
    if (isBuilt(id)) return true;
    const component = componentAt(design, id);
    if (component && (isProxy(component) || isKind(component, 'dns'))) for (const next of graph.callees(id)) behind.add(next);
  }
  return false;
}

/** True for a component that callers bypass when an export leaves it out. */
export function isProxy(component: Component): boolean {
  return ['load_balancer', 'api_gateway', 'waf', 'cdn'].some((kind) => isKind(component, kind));
}

export function protectionsOf(design: Architecture, protects: Protects): CoveredProtection[] {
  const components = design.components.filter((each) => isKind(each, 'placed') || isKind(each, 'backup'));
  return (Object.entries(DEFINITIONS) as [ProtectionName, Definition][]).flatMap(([name, definition]) =>
    components.flatMap((component): CoveredProtection | [] => {
      const protection = name === 'standby' ? statedStandby(component) : stated(component, name, definition);
      const coverage = protection && protects(protection);
      if (!protection || !coverage) return [];
      const isInCode = name === 'client_side_encryption' || (definition.isInProgram && isApplication(component));
      if (isInCode && !isExisting(design, component)) return { ...protection, coverage: 'program' };
      const isHarmless = typeof coverage === 'object' && exposesNothing(protection, definition);
      return { ...protection, coverage: isHarmless ? { ...coverage, isHarmless } : coverage };
    }),
  );
}

/** A standby is a replica. The `rate_limit` of a proxy stops abuse, while that of another component is its quota. */
function exposesNothing({ name, component }: Protection, { limitsLoad }: Definition): boolean {
  return limitsLoad === true || name === 'standby' || (name === 'rate_limit' && !isProxy(component));
}

function stated(component: Component, name: ProtectionName, { property = name, kind, values, keepsData }: Definition): Protection | null {
  if (isInherited(component, property) || (kind !== undefined && !isKind(component, kind))) return null;
  const value = component.properties[property];
  // A WAF blocks unless the design says otherwise.
  if (value === undefined || !(name === 'firewall' ? isKind(component, 'waf') : isSet(component, property))) return null;
  if (values ? !values.includes(value) : value === 'none' || value === false) return null;
  return { component, name, property, text: textOf(name, property, value), harm: keepsData ? 'data' : 'exposure' };
}

/** The further copies of a store, or the further brokers of a queue. */
function statedStandby(component: Component): Protection | null {
  const name = isKind(component, 'message_queue') ? 'replicas' : 'replication_factor';
  const count = Number(component.properties[name] ?? 1);
  if (count <= 1 || !isSet(component, name)) return null;
  const [property, value] = inOwnSpelling(component, name, String(count));
  return { component, name: 'standby', property, text: `\`${property}: ${value}\``, harm: isKind(component, 'cache') ? 'outage' : 'data' };
}

function textOf(name: ProtectionName, property: string, value: Value): string {
  if (property === 'encryption') return `\`encryption\` ${name.replace('_', ' ')}`;
  if (name === 'firewall') return 'The filter (`mode: block`)';
  if (value === false) return `\`${property}: off\``;
  return typeof value === 'string' ? `\`${property}: ${value}\`` : `\`${property}\``;
}
