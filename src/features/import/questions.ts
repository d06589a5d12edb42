// The questions that the sources leave open.
import { unique } from './data.js';

/** The topics, the most important first. A wrong deployment spoils everything, and a wrong value only some results. */
const TOPICS = ['deployment', 'component', 'call', 'value', 'load'] as const;
const MOST_FILES = 4;

export type Topic = (typeof TOPICS)[number];

export interface Question {
  readonly topic: Topic;
  readonly text: string;
  /** The files and folders to look at, each as `path` or `path:line`. */
  readonly files: readonly string[];
}

/** A path, or a component, which stands for its definition and its source code. */
export type Lead = string | { readonly place?: string | undefined; readonly code?: string | undefined };

export class Questions {
  private readonly asked = new Map<string, { readonly topic: Topic; readonly leads: readonly Lead[] }>();

  add(topic: Topic, text: string, leads: readonly Lead[] = []): void {
    if (!this.asked.has(text)) this.asked.set(text, { topic, leads });
  }

  ranked(): Question[] {
    // A rendered object has no file of its own.
    const filesOf = (lead: Lead): string[] =>
      typeof lead === 'string' ? [lead] : [lead.place?.replace(/Chart\.yaml$/, 'templates') ?? [], lead.code ?? []].flat();
    return [...this.asked]
      .map(([text, { topic, leads }]) => ({ topic, text, files: unique(leads.flatMap(filesOf)).slice(0, MOST_FILES) }))
      .sort((a, b) => TOPICS.indexOf(a.topic) - TOPICS.indexOf(b.topic));
  }
}
