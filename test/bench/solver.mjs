#!/usr/bin/env node
// Measures the processor time of the solver after a warm-up, as in the server. The design has tiers (load balancers, services, caches,
// databases, and queues of calls with timeouts and retries) with different flows through all of them. Each run changes either one service,
// as during editing, or the load of all flows, so that no cached result is valid. V8's compiler and the heap settle after about a hundred
// runs, which a server reaches within minutes; before that they take more time than the solver. The runs last long enough to include
// garbage collection.
//   node test/bench/solver.mjs [--only 200]
import { parseArgs } from 'node:util';
import { bundled } from './bundle.mjs';
import { median } from './server-client.mjs';
import { args, sized } from './size.mjs';

const { values: options } = parseArgs({ args, options: { only: { type: 'string' } } });
const LARGE = [
  { components: 200, flows: 20, most: 10, warm: 150, runs: 150 },
  { components: 2000, flows: 200, most: 150, warm: 30, runs: 30 },
];
const CASES = sized(LARGE, [{ components: 20, flows: 2, most: 10, warm: 1, runs: 1 }]);

const { solve, networkOf, createArchServices, loadArchitecture, LIBRARY } = await bundled(`
  export { solve } from './src/queueing/solver/index.ts'; export { networkOf } from './src/analysis/index.ts';
  export { createArchServices, loadArchitecture } from './language/index.ts'; export { LIBRARY } from './src/catalogue/contracts/generated/library.ts';`);

const rows = {};
for (const { components, flows, most, warm, runs } of CASES) {
  if (options.only && Number(options.only) !== components) continue;
  const services = createArchServices({ library: LIBRARY });
  const { architecture, findings } = await loadArchitecture(services, { uri: 'file:///bench.arch', text: design(components, flows) });
  if (!architecture) throw new Error(findings[0].message);
  const network = networkOf(architecture);
  const plain = { load: [], disruptions: [] };
  const ways = { edited: (run) => edited(network, run), 'all anew': (run) => loaded(network, run) };
  for (const [way, design] of Object.entries(ways)) {
    const times = [];
    for (let run = -warm; run < runs; run++) {
      const now = design(run);
      const before = process.cpuUsage();
      const answer = solve(now, plain);
      const { user, system } = process.cpuUsage(before);
      if (answer.error) throw new Error(answer.error);
      if (run >= 0) times.push((user + system) / 1000);
    }
    const took = median(times);
    rows[`${components} components, ${flows} flows: ${way}`] = {
      stations: network.stations.length,
      ms: Number(took.toFixed(1)),
      least: Number(Math.min(...times).toFixed(1)),
      'limit (ms)': most,
      'time / limit': Number((took / most).toFixed(2)),
    };
  }
}
console.table(rows);

/** Increases the service time of one service slightly. */
function edited(network, run) {
  const station = network.stations.findIndex(({ owner }) => owner === 's1_1');
  const longer = (value) => {
    if (Array.isArray(value)) return value.map(longer);
    if (typeof value !== 'object' || value === null) return value;
    if (value.do === 'serve' && value.station === station) return { ...value, time: { ...value.time, mu: value.time.mu + run / 1000 } };
    // The copy keeps the object shape for which V8 has compiled the code.
    const copy = { ...value };
    for (const key of Object.keys(copy)) copy[key] = longer(copy[key]);
    return copy;
  };
  return { ...network, flows: network.flows.map((flow, index) => (index < 3 ? longer(flow) : flow)) };
}

/** Increases the arrival rates slightly, to values that the edited design never had. */
function loaded(network, run) {
  return {
    ...network,
    sources: network.sources.map((each) => ({ ...each, load: { ...each.load, rate: each.load.rate * (1 + (run + 0.5) / 1000) } })),
  };
}

/**
 * Generates the design. Each flow has its own load balancer, eight services in a tree of calls (some parallel, some with timeouts and
 * retries), caches and databases.
 */
function design(components, flows) {
  const each = Math.floor(components / flows);
  const services = each - 4;
  let text = 'region r { zones: 3 }\nusers u { rate: 2000/s }\n';
  for (let flow = 0; flow < flows; flow++) {
    text += `load_balancer l${flow} { in: r }\ncache c${flow} { in: r  ttl: 5m  capacity: 1GiB }\n`;
    text += `sql_database d${flow} { in: r  engine: postgres  replicas: 2  replication: async }\nsql_database e${flow} { in: r  engine: mysql  replicas: 2 }\n`;
    for (let at = 0; at < services; at++)
      text += `app_server s${flow}_${at} { in: r  replicas: ${4 + (at % 5)}  concurrency: 4  time: lognormal(median: ${3 + at + flow / 100}ms, p99: ${20 + 4 * at + flow / 50}ms) }\n`;
    text += `flow f${flow} {\n  share: ${100 / flows}%\n  u -> l${flow} -> s${flow}_0\n  s${flow}_0 -> c${flow}: read\n    on miss -> d${flow}: read\n`;
    text += `  parallel {\n    s${flow}_0 -> s${flow}_1 -> s${flow}_2 -> d${flow}: read\n    s${flow}_0 -> s${flow}_3 -> e${flow}: read { timeout: 500ms, retries: 2, backoff: 20ms }\n  }\n`;
    for (let at = 4; at < services; at++)
      text += `  s${flow}_${at - 1} -> s${flow}_${at}${at % 2 === 0 ? ' { timeout: 800ms, retries: 1 }' : ''}\n`;
    // One service is shared with the next flow.
    text += `  s${flow}_0 -> s${(flow + 1) % flows}_${services - 1}\n  s${flow}_0 -> e${flow}: write\n}\n`;
  }
  return text;
}
