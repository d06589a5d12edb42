// One search of the files of all programs, whichever format deploys them.
import { withJobQueues } from '../containers/stores.js';
import { makeAppServer } from '../containers/workloads.js';
import { ensure, sorted } from '../data.js';
import { stemOf } from '../deployments/stages.js';
import type { Disk, Document } from '../input/disk.js';
import { isProgram, isQueue, isRouter, isTelemetry } from '../kinds.js';
import { numberOf, assumed, notRead, set, type Call, type Component, type Notes, type System } from '../system.js';
import { capacityOf, setConnections } from './capacity.js';
import { hiddenStores } from './hidden-stores.js';
import { hitsOf, type Hit } from './hits.js';
import { askAboutGaps, askAboutHits } from './open-calls.js';
import { Programs, type Program } from './programs.js';
import { Repository } from './repository.js';
import { doubtPlainEntries } from './tls.js';

const isDatabase = ({ kind }: Component): boolean => /^(?:sql|document)_database$/.test(kind);

function runsOwnCode(component: Component): boolean {
  const { settings, properties, guessed, duty } = component;
  const isProduct = properties.has('engine') || properties.has('technology') || duty?.role === 'pooler';
  return settings !== undefined && !isProduct && (isProgram(component) || (isRouter(component) && guessed));
}

export class EvidenceSearch {
  private readonly files: Programs;
  /** True for each web server that has workers in the main deployment. An environment cannot change a kind. */
  private readonly hasWorkers = new Map<string, boolean>();
  /** The files with hits in the main deployment. Its environments search no other source code. */
  private fruitful: ReadonlySet<string> | undefined;

  constructor(paths: readonly string[], disk: Disk, sources: readonly Document[]) {
    this.files = new Programs(new Repository(paths, disk), new Repository(paths, disk), new Set(sources.map(({ path }) => path)));
  }

  /** The system with the calls, stores and limits in the files of its programs. The main deployment comes before its environments. */
  complete(system: System, stage: string | undefined, notes: Notes): System {
    const { files } = this;
    files.repository.renew();
    doubtPlainEntries(system.components, files.repository);
    const own = system.components.filter(runsOwnCode);
    const programs = own.length === 0 ? [] : files.of(own, system.components, stage);
    const hits = hitsOf(programs, system.components, files, this.fruitful);
    const found = this.newCalls(hits, system, notes);
    const hidden = hiddenStores(
      programs.filter(({ component }) => isProgram(component)),
      { ...system, calls: [...system.calls, ...found] },
      files,
      notes,
    );
    const result = withCalls({ ...system, components: [...system.components, ...hidden.components] }, [...found, ...hidden.calls]);
    this.setCapacities(programs, result, notes);
    if (!this.fruitful) askAboutGaps(programs, result, files.repository, notes);
    this.fruitful ??= new Set(hits.map(({ line }) => line.path));
    for (const [limit, { path, skipped }] of files.repository.stops) {
      const problem = `the search for calls reached its limit of ${limit} at ${path}`;
      if (skipped === 'file') notes.leftOut.add(problem);
      else notRead(notes, problem, 'calls may be missing, so name the folders of the deployment and its programs');
    }
    return result;
  }

  /** The calls that the system lacks or only assumes. Weak hits become questions. */
  private newCalls(hits: readonly Hit[], { calls }: System, notes: Notes): Call[] {
    const [outgoing, incoming] = [Map.groupBy(calls, ({ from }) => from), Map.groupBy(calls, ({ to }) => to)];
    const ranked = sorted(hits, ({ strength }) => [strength === 'weak', strength === 'default']);
    const pairs = [...Map.groupBy(ranked, ({ from }) => from).values()].flatMap((own) => [...Map.groupBy(own, ({ to }) => to).values()]);
    const weak: Hit[] = [];
    const found: Call[] = [];
    for (const hit of pairs.flatMap((same) => same.slice(0, 1))) {
      const { from, to, line, strength } = hit;
      const isKnown = (call: Call): boolean => (call.to === to ? !call.isAssumed || strength !== 'stated' : call.to.jobsIn === to.name);
      if (outgoing.get(from)?.some(isKnown) || (isQueue(to) && incoming.get(from)?.some((call) => call.from === to))) continue;
      // The key tells the use of a Redis. Other keys could be parts of a secret.
      const use = to.kind === 'cache' ? /broker|cache|session/.exec(line.key)?.[0] : undefined;
      const note = `${use === undefined ? '' : `${use} in `}${this.files.cite(line)}`;
      if (/cloud_config_uri$|config_import$/.test(line.key)) {
        if (strength === 'stated' && /^(?:app_server|worker)$/.test(from.kind)) set(from, 'startup_calls', [to], note);
      } else if (strength !== 'weak')
        found.push({ from, to, undirected: isQueue(to), ...(strength === 'stated' ? { note } : assumed(`the default of ${note}`)) });
      else if (!isTelemetry(to)) weak.push(hit);
    }
    askAboutHits(weak, notes);
    return found;
  }

  private setCapacities(programs: readonly Program[], { components, calls }: System, notes: Notes): void {
    const queries = calls.filter(({ to }) => isDatabase(to));
    const clients = new Set(queries.map(({ from }) => from));
    for (const program of programs) {
      const { component } = program;
      if (!/^(?:app_server|worker)$/.test(component.kind) && !(component.kind === 'web_server' && component.guessed)) continue;
      const properties = capacityOf(program, clients.has(component), this.files, notes);
      // The concurrency of a platform counts for the whole replica, and `threads` for each worker. The lower limit applies.
      const admitted = numberOf(component, 'threads');
      const counts = ['workers', 'threads'].flatMap((name) => properties.get(name) ?? []).map(({ value }) => Number(value));
      if (admitted !== undefined && counts.length > 0) {
        if (counts.reduce((a, b) => a * b) < admitted) component.properties.delete('threads');
        else properties.delete('workers');
      }
      // Only its name made it a web server, and that kind has no workers.
      if (component.kind === 'web_server' && ensure(this.hasWorkers, stemOf(component.name), () => properties.size > 0))
        makeAppServer(component, notes);
      for (const [name, property] of component.kind === 'web_server' ? [] : properties)
        if (component.properties.get(name)?.isAssumed ?? !component.properties.has(name)) component.properties.set(name, property);
    }
    const pooled = new Set(queries.filter(({ from }) => from.properties.has('connection_pool')).map(({ to }) => to));
    for (const database of components.filter(isDatabase)) setConnections(database, pooled.has(database), this.files);
  }
}

/** Adds calls in place of the assumed ones. They can show that a Redis has jobs. */
function withCalls(system: System, added: readonly Call[]): System {
  const byTarget = Map.groupBy(added, ({ to }) => to);
  const calls = [...system.calls.filter(({ from, to }) => !byTarget.get(to)?.some((call) => call.from === from)), ...added];
  const jobStores = new Set(system.components.map(({ jobsIn }) => jobsIn));
  const isOpen = (cache: Component): boolean =>
    byTarget.has(cache) && !jobStores.has(cache.name) && (cache.knownBy === 'container' || cache.knownBy === 'variable');
  const isSettled = ({ to }: Call): boolean => to.kind === 'cache' && !isOpen(to);
  if (!added.some(({ to }) => to.kind === 'cache' && isOpen(to))) return { ...system, calls };
  const queued = withJobQueues({ ...system, calls: calls.filter((call) => !isSettled(call)) });
  return { ...system, components: queued.components, calls: [...queued.calls, ...calls.filter(isSettled)] };
}
