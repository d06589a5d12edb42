// A task is a design in tasks/: its first comment is the story, and its text is the reference answer. Everything that a designer cannot
// choose is a given fact: load, service times, data, faults and objectives.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createArchServices, loadArchitecture } from '../../../language/index.js';
import { modelName, type Architecture, type Component, type Span, type WrittenProperty } from '../../../src/model/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';

export interface Task {
  /** The file name without `.arch`. */
  readonly id: string;
  readonly story: string;
  /** The reference answer. */
  readonly text: string;
  readonly reference: Architecture;
}

/** The properties that an answer chooses, by kind. A line `// fixed: db.replicas` in a task takes one away. */
const CHOICES: Readonly<Record<string, string>> = {
  load_balancer: 'algorithm health_check redundancy rate_limit burst',
  dns: 'routing targets primary secondary ttl health_check',
  cdn: 'ttl',
  web_server: 'replicas zones scaling queue codel',
  app_server: 'replicas zones scaling queue codel',
  worker: 'replicas zones scaling',
  function: 'provisioned concurrency_limit',
  cache: 'capacity ttl eviction shards replication_factor stampede consistency persistence',
  sql_database: 'replication_factor shards acks read_from connections pooler',
  document_database: 'replication_factor shards acks read_preference',
  wide_column_database: 'replicas replication_factor R acks consistency',
  key_value_store: 'replication_factor consistency read_capacity write_capacity',
  message_queue: 'partitions replication_factor min_in_sync acks',
  search_engine: 'nodes shards replication_factor',
};

export const CALL_CHOICES = ['timeout', 'retries', 'backoff', 'hedge_after'] as const;

export function choicesOf({ text }: Task, { id, kind, lineage }: Component): string[] {
  const fixed = [...text.matchAll(/^\/\/ fixed: (.+)$/gm)].flatMap(([, names = '']) => names.split(' '));
  const own = fixed.flatMap((each) => (each.startsWith(`${id}.`) ? modelName(lineage, each.slice(id.length + 1)) : []));
  return (CHOICES[kind]?.split(' ') ?? []).filter((name) => !own.includes(name));
}

/** The properties of a component that the task gives. */
export function factsOf(task: Task, component: Component): WrittenProperty[] {
  const choices = choicesOf(task, component);
  return component.written.filter(({ name }) => !choices.includes(name));
}

const services = createArchServices({ library: LIBRARY });

/** The architecture of a text, or its errors. The text cannot read files. */
export async function load(text: string): Promise<Architecture | string[]> {
  const { architecture, findings } = await loadArchitecture(services, { uri: 'file:///answer.arch', text });
  return (
    architecture ??
    findings.filter(({ severity }) => severity === 'error').map((each) => `line ${each.source.start.line + 1}: ${each.message}`)
  );
}

export function sourceText(text: string, { start, end }: Span): string {
  const lines = text.split(/\r?\n/).slice(start.line, end.line + 1);
  return lines
    .map((line, at) => line.slice(at === 0 ? start.character : 0, at === lines.length - 1 ? end.character : undefined))
    .join('\n');
}

const FOLDER = path.join(import.meta.dirname, 'tasks');

export const TASK_IDS: readonly string[] = readdirSync(FOLDER)
  .map((file) => path.basename(file, '.arch'))
  .sort();

export async function readTask(id: string): Promise<Task> {
  const text = readFileSync(path.join(FOLDER, `${id}.arch`), 'utf8').replaceAll('\r\n', '\n');
  const reference = await load(text);
  if (Array.isArray(reference)) throw new Error(`${id}: ${reference.join('; ')}`);
  const story = /^(?:\/\/ (?!fixed:).*\n)+/.exec(text)?.[0] ?? '';
  return { id, story: story.replaceAll('// ', '').replaceAll('\n', ' ').trim(), text, reference };
}
