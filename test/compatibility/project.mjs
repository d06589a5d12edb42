// The inputs and the commands with which a release is recorded, and later versions are compared with it.
import path from 'node:path';
import { filesIn } from './stored.ts';

/** A request of ten minutes with one in each second. The latencies are the quantiles of an exponential distribution with a mean of 50 ms. */
function logLine(_, second) {
  const clock = new Date(second * 1000).toISOString().slice(11, 19);
  const latency = -0.05 * Math.log((((second * 371) % 600) + 0.5) / 600);
  return `192.0.2.1 - - [01/Jun/2026:${clock} +0000] "GET /visit HTTP/1.1" 200 1 "-" "-" rt=${latency.toFixed(3)}\n`;
}

export const PROJECT = {
  ...filesIn(path.join(import.meta.dirname, 'project')),
  'access.log': Array.from({ length: 600 }, logLine).join(''),
};

/** Commands that write the further inputs of `OUTPUTS`. */
export const PREPARATION = [
  'check first.arch --baseline known.json --update-baseline',
  'import compose.yaml -o imported.arch',
  'calibrate measured.arch access.log -o calibrated.arch',
  ...[1, 2].flatMap((shard) => [
    `sweep small.arch --vary api.replicas=1..3 --shard ${shard}/2 -o sweep-${shard}.json`,
    `simulate small.arch --scenario crash --replications 2 --shard ${shard}/2 -o simulation-${shard}.json`,
  ]),
];

/** The commands of each JSON output. Further commands add the fields that need a certain result. */
export const OUTPUTS = {
  check: ['check first.arch'],
  'check --baseline': ['check first.arch --baseline known.json'],
  'check --fix': ['check first.arch --fix-all --dry-run'],
  solve: ['solve site.arch', 'solve site.arch --no-simulate'],
  'solve --environment': ['solve measured.arch --environment peak'],
  'solve --confirm': ['solve measured.arch --set load=5/s --confirm'],
  'solve of a calibrated design': ['solve calibrated.arch'],
  simulate: ['simulate site.arch --scenario store_lost --replications 1'],
  'simulate --all': ['simulate recovery.arch --all --replications 1 --duration 5s'],
  report: ['report first.arch', 'report growing.arch --no-search', 'report generic.arch --no-search', 'report strict.arch'],
  explain: ['measured', 'stated'].map((name) => `explain ${name}.arch --environment peak --duration 20s --replications 2`),
  diagram: ['diagram site.arch -o out.svg'],
  'diagram --flow': ['diagram small.arch --flow visit --sequence -o sequence.svg'],
  export: ['export monitoring site.arch -o out', 'export terraform site.arch -o noted --no-simulate'],
  format: ['format site.arch --check'],
  kinds: ['kinds cache'],
  rules: ['rules cache/no-ttl'],
  new: ['new first -o new.arch'],
  diff: ['diff small.arch smaller.arch'],
  'diff --simulate': ['diff small.arch smaller.arch --simulate --replications 2'],
  optimize: ['optimize small.arch'],
  sweep: ['sweep small.arch --vary api.replicas=1..2'],
  import: ['import compose.yaml -o again.arch'],
  'import --update': ['import --update imported.arch --dry-run'],
  'merge of a sweep': ['merge sweep-1.json sweep-2.json'],
  'merge of a simulation': ['merge simulation-1.json simulation-2.json'],
  calibrate: ['calibrate measured.arch access.log'],
  'calibrate --check': ['calibrate calibrated.arch access.log --check'],
};
