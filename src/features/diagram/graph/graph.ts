import type { ShownSaturation } from '../../../analysis/measure/index.js';
import type { About, Pin } from '../../../model/index.js';
import type { FlowSummary } from './flow-summary.js';

/** Contents of a diagram before layout: plain data, built from an architecture and its results. */
export interface DiagramGraph {
  readonly title: string;
  /** With `auto` the layout takes `right` or `down`, whichever is more readable in its frame. */
  readonly direction: Direction | 'auto';
  /** Set when the graph is arranged for a slide instead of a panel. */
  readonly isSlide?: true;
  /** Set when the graph is arranged for a panel that is wider than high. */
  readonly isWide?: true;
  /** In source order; a container comes before its contents. */
  readonly nodes: readonly DiagramNode[];
  readonly edges: readonly DiagramEdge[];
  /** Titles of the flows that have one; absent when none has. */
  readonly flowTitles?: readonly (readonly [name: string, title: string])[];
  /** Documentation of the flows that have some; absent when none has. */
  readonly flowAbout?: readonly (readonly [name: string, about: About])[];
  /** The flows of the design with their metrics; absent without flows. */
  readonly flows?: readonly FlowSummary[];
  /** Set when the graph shows one flow. Its edges are drawn with the numbers of their calls. */
  readonly flow?: string;
  /** Metric of the heat bars; saturation when absent. */
  readonly heat?: Heat;
  /** Absent without pins. */
  readonly pinSets?: readonly PinSet[];
  /** The level that the graph shows, as `arranges` names it; `components` when absent. */
  readonly level?: string;
  /** The supporting components that are marks instead of cards; absent when all have a card. */
  readonly hidden?: readonly DiagramNode[];
}

/** The pins of one level, or of every level for null. `direction` applies unless the graph has one. */
export interface PinSet {
  readonly level: string | null;
  readonly direction: Direction | null;
  readonly pins: readonly Pin[];
}

/** Edge routing: right angles or curves. */
export const ROUTINGS = ['orthogonal', 'splines'] as const;
export type Routing = (typeof ROUTINGS)[number];

/** Direction of the calls in a layout. */
export type Direction = 'right' | 'down' | 'left' | 'up';

export interface DiagramNode {
  /** The component's id. */
  readonly id: string;
  readonly kind: string;
  /** The family of the kind (`edge`, `compute`, `data`, `place`, …), which decides the accent colour. */
  readonly family: string;
  /** Icon name: the nearest ancestor kind with an icon. */
  readonly icon: string;
  /** Replaces the icon: a logo as a path on a 24×24 grid, or the `data:` URI of an image. */
  readonly picture?: string;
  /** The product of a written `engine`, such as "PostgreSQL". */
  readonly engine?: string;
  readonly name: string;
  readonly title: string | null;
  readonly about?: About;
  readonly parent: string | null;
  readonly container: boolean;
  /** Set for the boundary of a system. A system in several regions has one in each. */
  readonly system?: { readonly id: string; readonly owner: string | null };
  /** Set for a box, which has no metrics. */
  readonly isBox?: true;
  /** Set on a plain box of a sketch, which has the colour of its first chip. */
  readonly isTinted?: true;
  /** Replaces the name of the kind on a card of a sketch. It can be empty. */
  readonly kindText?: string;
  /** Set for a standby region and for its primary. */
  readonly role?: 'primary' | 'standby';
  /** Set for a supporting component, with the ids of the components that get its mark. */
  readonly supports?: { readonly as: Support; readonly of: readonly string[] };
  /** The marks on the card. `text` is `backup hourly`, for example. */
  readonly supportedBy?: readonly { readonly as: Support; readonly text: string; readonly hasWarning: boolean }[];
  /** Number of components in a collapsed place; absent for other nodes. */
  readonly contents?: number;
  /** The contents of a collapsed place, for its card. */
  readonly summary?: Summary;
  /** Set for a system that is shown only as the neighbour of another one. It lacks its other edges. */
  readonly isNeighbour?: true;
  /** Set for a region: its number of zones. */
  readonly zones?: number;
  /** During a run or a what-if: the zones of a region that are down, from 1. */
  readonly failedZones?: readonly number[];
  /** Set for a component that runs in a region. */
  readonly placement?: Placement;
  /** Number of machines, tasks or nodes; null when the kind has no replicas. */
  readonly machines: number | null;
  /** Set when there are several machines only by default. No text shows their number. */
  readonly hasDefaultCount?: true;
  /** Set for a service whose provider hides its machines, such as SQS. */
  readonly isManaged?: true;
  /** Number of the machines that serve nothing before a failover; absent without any. */
  readonly standbys?: number;
  /** Limits of autoscaling; absent without it. */
  readonly scaling?: { readonly min: number; readonly max: number };
  /** During playback: the number of stopped machines, as a mean of the replications; absent when all are up. */
  readonly machinesDown?: number;
  /** Set when the metrics are of an earlier design, which may have had another number of machines. */
  readonly isOutdated?: true;
  /** The card shows the first badge; the text alternative has all. */
  readonly badges: readonly Badge[];
  /** Value of the heat bar, 0 to 1 (saturation); null without a bar. */
  readonly heat: number | null;
  /** Label of the heat bar; the saturation in percent when absent. */
  readonly heatText?: string;
  /** The saturation in the file, when `heatText` compares it with that of a what-if. */
  readonly loadBefore?: number | null;
  /** Set when the heat bar shows another metric than saturation. */
  readonly hasOtherHeat?: true;
  /** Set when the metrics rest on assumptions. */
  readonly assumed?: true;
  /** Values for the other heat metrics. */
  readonly measured: Measured;
  /** Change from -1 (better) to 1 (worse) while two runs are compared; absent otherwise. */
  readonly change?: number;
  /** Set while two designs are compared, for a component that differs. */
  readonly mark?: ChangeMark;
  /** In the graph of a flow: no request of the flow reaches the node. */
  readonly isIdle?: true;
  /** True outside of the highlighted flow. */
  readonly isAside?: true;
  /** The worst problem of the component. */
  readonly problem: Problem | null;
  /** The part of the description that states the problem. Absent when its message is not shown. */
  readonly problemText?: string | undefined;
  /** The names of its tags for views; absent without any. */
  readonly tagged?: readonly string[];
  /** Its tags with a colour, in the order of their declarations; absent without any. */
  readonly chips?: readonly Chip[];
  /** Resource tags as "team: payments"; absent without any. */
  readonly tags?: readonly string[];
  /** Text alternative of the node, for the tooltip and for assistive technology. */
  readonly description: string;
}

/** A tag with a colour, as a card or an arrow shows it. */
export interface Chip {
  readonly name: string;
  readonly title: string | null;
  /** One or two letters, for a place without room for the name. */
  readonly short: string;
  /** `#rrggbb`, the same in every theme. */
  readonly fill: string;
  /** Set on an arrow when only some of its calls or relations have the tag. */
  readonly isPartial?: true;
  /** The position of its declaration among the tags with a colour. */
  readonly rank: number;
}

/** Types of supporting components. A `plan` is one for disaster recovery. */
export const SUPPORTS = ['dataset', 'backup', 'alert', 'telemetry', 'plan', 'quota'] as const;
export type Support = (typeof SUPPORTS)[number];
/** The machines of a component in the zones of its region. */
export interface Placement {
  readonly region: string;
  /** Number of machines in each zone. Empty for a service that the provider spreads over the region. */
  readonly machines: readonly number[];
  /** The zone of the only primary, from 1. */
  readonly primary?: number;
}

/** The contents of a card that stands for several components. */
export interface Summary {
  /** The list on the card. A small card has none. */
  readonly rows: readonly SummaryRow[];
  /** One icon for each kind, for a card without a list. */
  readonly icons: readonly Pick<DiagramNode, 'icon' | 'family'>[];
  /** The longest name that can become the busiest part. The card has room for it. */
  readonly longestName: string;
  /** Calls per second that enter; null when unknown. */
  readonly rate: number | null;
}

/** A component by its name, or the components of a kind by their number. */
export interface SummaryRow extends Pick<DiagramNode, 'icon' | 'family' | 'picture'> {
  readonly text: string;
  readonly note: string;
  /** Set in the deployment, where columns replace the note. */
  readonly placement?: Placement;
  readonly level: Level;
}

/** The severity of a finding, or an objective that fails. The worst one comes first. */
export const PROBLEMS = ['error', 'objective', 'warning'] as const;
export type Problem = (typeof PROBLEMS)[number];

/** Metrics that the heat bars can show. `utilisation` is the name of the bars of saturation. */
export const HEATS = ['utilisation', 'latency', 'errors', 'cost'] as const;
export type Heat = (typeof HEATS)[number];

/** Values of a component for the heat metrics, in SI units; null when a metric is absent. */
export interface Measured {
  /** Absent without a heat bar. */
  readonly saturation?: ShownSaturation;
  /** Set when it is full only because it waits for another component. */
  readonly waits?: true;
  readonly utilisation: number | null;
  /** 99th percentile, seconds. */
  readonly latency: number | null;
  /** Mean seconds of waiting and service at the component itself. Null when it has no end, and absent when it is not known. */
  readonly ownTime?: number | null;
  /** Share of failed calls, 0 to 1. */
  readonly errors: number | null;
  /** US dollars per month. */
  readonly cost: number | null;
  /** The likely ranges of the values that rest on a guess, as text by metric. */
  readonly likely?: Readonly<Record<string, string>>;
  /** Mean number of replicas that autoscaling runs for these values; absent without autoscaling. */
  readonly replicas?: number;
}

/** A metric on a card, for example `28ms` with the title "p99". */
export interface Badge {
  readonly text: string;
  readonly title: string;
  readonly level: Level;
  /** Set when the value is a latency: its statistic. */
  readonly latency?: 'p99' | 'mean';
}

export type Level = 'plain' | 'good' | 'busy' | 'bad';

export interface DiagramEdge {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** `reference` is not a call: one component refers to the other in a property, for example a database to its dataset. */
  readonly mode: EdgeMode;
  /** Each line is drawn as a paragraph. */
  readonly label: string | null;
  /** Set when the label has a text of the author, and not only operations. Such a label is always drawn. */
  readonly hasWrittenLabel?: true;
  /** Drawn in brackets below the label. */
  readonly technology?: string;
  /** Set for an edge with an arrowhead at both ends. */
  readonly isTwoWay?: true;
  /** Set on a relation of a sketch that cannot be a call. It is drawn like one. */
  readonly isSolid?: true;
  /** The `description` of its relations or calls, drawn below the label. */
  readonly description?: string;
  /** Names of the flows with calls on this edge. */
  readonly flows: readonly string[];
  /** Calls of the flows on this edge; absent without calls. */
  readonly steps?: readonly FlowCall[];
  /** The names of its tags for views; absent without any. */
  readonly tagged?: readonly string[];
  /** Its tags with a colour, in the order of their declarations; absent without any. */
  readonly chips?: readonly Chip[];
  /** The names in `tagged` that only some of its calls or relations have; absent without any. */
  readonly partlyTagged?: readonly string[];
  /** Calls per second; null when unknown. */
  readonly rate: number | null;
  /** The rate in a picture that hides its metrics. It still decides the emphasis. */
  readonly hiddenRate?: number;
  /** Set when every call on the edge follows the failure of another call. */
  readonly isFallback?: true;
  /** Share of failed calls, 0 to 1; null when unknown. */
  readonly errors: number | null;
  /** Set in the graph of a flow: the edge is drawn with the numbers of its calls. */
  readonly isNumbered?: true;
  /** In the graph of a flow: no request of the flow takes the edge. */
  readonly isIdle?: true;
  /** True outside of the highlighted flow. */
  readonly isAside?: true;
  /** During playback: the highest error ratio of the flows on this edge. Their requests may fail at another call. */
  readonly flowErrors?: number;
  /** Set while two designs are compared, for an edge that differs. */
  readonly mark?: ChangeMark;
}

/** The difference of a node or an edge between two designs. */
export interface ChangeMark {
  readonly change: 'added' | 'removed' | 'changed';
  /** A short caption, such as `replicas 2 → 0`. */
  readonly text: string;
}

/** One call of a flow. */
export interface FlowCall {
  readonly flow: string;
  /** Number of the call in its flow, from 1, in execution order. */
  readonly at: number;
  /** Label, operation and event, such as `read` or `Load the order (query on miss)`; null when the flow names none. */
  readonly label: string | null;
}

/** Calls, messages, replication, backups, references in properties, and relations. */
export const EDGE_MODES = ['sync', 'async', 'replication', 'backup', 'reference', 'relation'] as const;
export type EdgeMode = (typeof EDGE_MODES)[number];

/** The mode whose line and arrowhead an edge has. */
export function drawnMode({ mode, isSolid }: DiagramEdge): EdgeMode {
  return isSolid ? 'sync' : mode;
}

/** Saturation thresholds for a busy and for a nearly full component. */
export const BUSY = 0.7;
export const OVERLOADED = 0.9;

/** Error ratio from which a call or a flow is drawn as failing. */
export const FAILING_ERRORS = 0.02;

export function levelOf(heat: number): Level {
  if (heat >= OVERLOADED) return 'bad';
  return heat >= BUSY ? 'busy' : 'good';
}

/** The value behind the heat bar, which ends at 100 %. Null without a bar. */
export function loadOf({ heat, measured }: Pick<DiagramNode, 'heat' | 'measured'>): number | null {
  return heat === 1 ? Math.max(1, measured.saturation?.ratio ?? measured.utilisation ?? 1) : heat;
}

/** Level of a whole card: bad while machines are down, otherwise the level of its heat. */
export function stateOf({ heat, machinesDown }: Pick<DiagramNode, 'heat' | 'machinesDown'>): Level {
  if (machinesDown !== undefined) return 'bad';
  return heat === null ? 'plain' : levelOf(heat);
}

/** True when a card is drawn as a stack: several written machines, or a collapsed place. */
export function isStack({ container, machines, scaling, contents, hasDefaultCount }: DiagramNode): boolean {
  if (hasDefaultCount && contents === undefined) return false;
  return !container && ((scaling?.max ?? machines ?? 0) > 1 || contents !== undefined);
}

/** True for a database, a cache, a search engine or storage. */
export function isStore({ family, icon }: DiagramNode): boolean {
  return (family === 'data' && icon !== 'dataset') || family === 'search' || family === 'storage';
}

/** True when the card of a node has a row for metrics. */
export function hasMetrics({ badges, heat }: DiagramNode): boolean {
  return badges.length > 0 || heat !== null;
}

const ACRONYMS = new Set(['api', 'cdn', 'cpu', 'dns', 'gpu', 'nat', 'sql', 'vpc', 'vpn', 'waf']);

/** Display name of a kind: "load balancer" for `load_balancer`, "SQL database" for `sql_database`. */
export function kindWords(kind: string): string {
  const words = kind.split('_').map((word) => (ACRONYMS.has(word) ? word.toUpperCase() : word));
  return words.join(' ');
}
