// Questions about the calls that the search could not settle.
import { shortList } from '../../../base/index.js';
import { sorted, unique } from '../data.js';
import { engineForCallers } from '../engines.js';
import { isQueue, isStore } from '../kinds.js';
import type { Notes, System } from '../system.js';
import type { Hit } from './hits.js';
import type { Program } from './programs.js';
import type { Repository } from './repository.js';

/** More questions of one sort are joined. */
const MOST_QUESTIONS = 3;
const MOST_STORES = 12;
const CLIENT =
  /\b(?:fetch|axios|requests\.(?:get|post)|httpx|Faraday|RestTemplate|grpc)\b|(?:Http|Web|Feign)Client|_(?:URL|HOST|ADDR|ENDPOINT)\b/g;
/** Words of the code that uses a store without an engine of a well-known name. */
const USES: Readonly<Record<string, string>> = {
  object_storage: 'bucket|blob_?(?:service|container)',
  sql_database: 'database_url|datasource|db_host|connection_?string',
  message_queue: 'amqp|queue_?(?:url|name)',
  cache: 'redis',
};

function inGroups<T>(items: readonly T[]): T[][] {
  return [...Map.groupBy([...items.entries()], ([index]) => Math.min(index, MOST_QUESTIONS - 1)).values()].map((own) =>
    own.map(([, item]) => item),
  );
}

export function askAboutHits(weak: readonly Hit[], notes: Notes): void {
  for (const own of inGroups([...Map.groupBy(weak, ({ to }) => to).values()]).map((each) => each.flat()))
    notes.questions.add(
      'call',
      `Are these calls? The files name the callee, but do not prove its use: ${shortList(unique(own.map(({ from, to }) => `${from.name} -> ${to.name}`)), 6)}.`,
      own.map(({ line }) => `${line.path}:${line.number}`),
    );
}

/** Asks about the programs without calls, and gives `leads` to the stores without callers. */
export function askAboutGaps(programs: readonly Program[], { components, calls }: System, repository: Repository, notes: Notes): void {
  const filesOf = ({ lines, code }: Program): string[] => [...unique(lines.map(({ path }) => path)), ...code];
  /** The first match in each of the two files with the most matches. */
  const best = (paths: readonly string[], pattern: RegExp): string[] => {
    const counts = paths
      .map((path) => ({ path, count: repository.text(path).match(pattern)?.length ?? 0 }))
      .filter(({ count }) => count > 0);
    return sorted(counts, ({ path, count }) => [!/conf|settings|client/i.test(repository.relative(path)), -count])
      .slice(0, 2)
      .map(({ path }) => `${path}:${repository.text(path).slice(0, repository.text(path).search(pattern)).split('\n').length}`);
  };
  const [callers, called] = [new Set(calls.map(({ from }) => from)), new Set(calls.map(({ to }) => to))];
  const silent = programs.filter(({ component }) => !callers.has(component) && component.code !== undefined);
  const folders = [...Map.groupBy(silent, ({ component }) => component.code).values()].map((own) => ({
    own: own.map(({ component }) => component),
    leads: best(own.slice(0, 1).flatMap(filesOf), CLIENT),
  }));
  const [likely, others] = [folders.filter(({ leads }) => leads.length > 0), folders.filter(({ leads }) => leads.length === 0)];
  for (const group of [...inGroups(likely), ...(others.length > 0 ? [others] : [])]) {
    const all = group.flatMap(({ own }) => own);
    notes.questions.add(
      'call',
      `What ${all.length > 1 ? 'do' : 'does'} ${shortList(
        all.map(({ name }) => name),
        6,
      )} call? The search found no address of a component.`,
      [...group.flatMap(({ leads }) => leads.slice(0, group.length > 1 ? 1 : 2)), ...all.flatMap(({ code }) => code ?? [])],
    );
  }
  const unused = components.filter((each) => (isStore(each) || isQueue(each)) && !called.has(each)).slice(0, MOST_STORES);
  const paths =
    unused.length === 0 ? [] : [...Map.groupBy(programs, ({ code }) => code).values()].flatMap((own) => own.slice(0, 1).flatMap(filesOf));
  for (const store of unused) {
    const words = unique([store.properties.get('engine')?.value, engineForCallers(store), USES[store.kind]]).filter(
      (each) => typeof each === 'string',
    );
    const name = store.name.match(/[a-z\d]+/gi) ?? [];
    store.leads = [name.length > 1 ? name.join('[-_]?') : '', words.join('|')]
      .filter(Boolean)
      .flatMap((each) => best(paths, new RegExp(each, 'gi')));
  }
}
