// The questions that the sources leave open.
import { sorted, unique } from './data.js';

/** The topics, the most important first. */
const TOPICS = ['deployment', 'component', 'call', 'value', 'load'] as const;
/** A missing component or call changes load, latency and availability, and a value mostly one of them. "Fill in first" has the load. */
const WEIGHTS: Readonly<Record<Topic, number>> = { deployment: 0, component: 3, call: 3, value: 1, load: 0 };
const MOST_ASKED = 5;
const MOST_FILES = 4;
/** Bounds the work for each question of a large design. */
const MAX_REACH = 200;

export type Topic = (typeof TOPICS)[number];

export interface Question {
  readonly topic: Topic;
  readonly text: string;
  /** The files and folders to look at, each as `path` or `path:line`. */
  readonly files: readonly string[];
  /** Set when the answer changes no result, as the number of files in a bucket. */
  readonly isMinor?: true;
}

/** A path, or a component, which stands for its definition and its source code. */
export type Lead = string | { readonly place?: string | undefined; readonly code?: string | undefined };

/** The components and calls that the questions are about. */
interface Graph {
  readonly components: readonly Subject[];
  readonly calls: readonly { readonly from: Subject; readonly to: Subject }[];
}

type Subject = Exclude<Lead, string> & { readonly name: string };

export class Questions {
  private readonly asked = new Map<string, { readonly topic: Topic; readonly leads: readonly Lead[]; readonly isMinor: boolean }>();

  add(topic: Topic, text: string, leads: readonly Lead[] = [], effect?: 'minor'): void {
    if (!this.asked.has(text)) this.asked.set(text, { topic, leads, isMinor: effect === 'minor' });
  }

  /** Ranks by the number of components whose results an answer can change. A wrong deployment spoils all of them. */
  ranked(graph: Graph = { components: [], calls: [] }): Question[] {
    // A rendered object has no file of its own.
    const filesOf = (lead: Lead): string[] =>
      typeof lead === 'string' ? [lead] : [lead.place?.replace(/Chart\.yaml$/, 'templates') ?? [], lead.code ?? []].flat();
    const reachOf = reachIn(graph);
    return sorted([...this.asked], ([text, { topic, leads, isMinor }]) => [
      isMinor,
      topic !== 'deployment',
      -WEIGHTS[topic] * reachOf(text, leads),
      TOPICS.indexOf(topic),
    ]).map(([text, { topic, leads, isMinor }]) => ({
      topic,
      text,
      files: unique(leads.flatMap(filesOf)).slice(0, MOST_FILES),
      ...(isMinor && { isMinor }),
    }));
  }
}

/** Counts the components that a question names or points to, with all their callers. A question without any counts half a component. */
function reachIn({ components, calls }: Graph): (text: string, leads: readonly Lead[]) => number {
  const incoming = Map.groupBy(calls, ({ to }) => to);
  const byKey = Map.groupBy(
    components.flatMap((subject) => [subject, subject.name, subject.place].map((key) => ({ key, subject }))),
    ({ key }): Lead | undefined => key,
  );
  return (text, leads) => {
    const keys = [...leads, ...text.split(/[\s,?]+|\.$/)];
    const reached = new Set(keys.flatMap((key) => byKey.get(key) ?? []).map(({ subject }) => subject));
    for (const each of reached) if (reached.size < MAX_REACH) for (const { from } of incoming.get(each) ?? []) reached.add(from);
    return reached.size || 0.5;
  };
}

/** The questions that the summary and the design ask. */
export function foremost(ranked: readonly Question[]): Question[] {
  return ranked.filter(({ isMinor }) => !isMinor).slice(0, MOST_ASKED);
}
