// Applies the examples to a real Kubernetes control plane, edits them, and applies them again.
//   npx --no-install tsx test/bench/control-plane/run.ts DEFINITIONS [NAME...] [--stand-ins] [--forget]
// It fails when an apply is refused, or loses a store or pods without a warning. `--forget` exports without the manifest, and must fail.
// DEFINITIONS is a folder with the CustomResourceDefinitions. It needs Linux with `unshare` and `ip`, and on the path etcd, kubectl,
// kube-apiserver, kube-scheduler and kube-controller-manager. They run in a new network namespace, which has only loopback.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { withoutStandbys, type Architecture } from '../../../src/model/index.js';
import { clusterDesigns } from '../../features/export/targets/kubernetes/cluster-designs.js';
import { design } from '../../features/export/design.js';
import { args, isSmallest, sized } from '../size.mjs';
import { Deployment } from './deployment.js';
import { EDITS } from './edits.js';
import { ControlPlane } from './servers.js';

/** The parts that the examples lack. */
const DAY_TWO = `users buyers { rate: 9/s }  load_balancer entry  schedule nightly { every: 1d  count: 3 }
  app_server api { scaling: { min: 6, max: 12 }  writable: ["/var/run"] }  app_server scanner  worker mailer { replicas: 3 }  worker report
  cache sessions  key_value_store flags { engine: etcd }  block_storage scans  sql_database orders  message_queue jobs { engine: rabbitmq }
  flow buy { buyers -> entry -> api -> sessions  api -> flags  api -> scanner -> scans  api ~> jobs ~> mailer }
  flow close { nightly -> report -> orders }`;

const FLAG = { type: 'boolean', default: false } as const;
const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { forget: FLAG, 'stand-ins': FLAG } });
const [definitions = '', ...names] = positionals;
const all = [['DAY_TWO', () => design(DAY_TWO)] as const, ...clusterDesigns()];
const designs = all.filter(([name]) => names.length === 0 || names.includes(name)).slice(0, sized(Infinity, 1));
if (definitions === '' && !isSmallest) throw new Error('Name the folder with the CustomResourceDefinitions.');
if (designs.length < names.length) throw new Error(`The designs are ${all.map(([name]) => name).join(', ')}.`);

// As the first process of its namespaces, the script takes the servers with it when it ends.
if (!isSmallest && process.env.CONTROL_PLANE_ISOLATED === undefined) {
  const command = ['--map-root-user', '--net', '--pid', '--kill-child', process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const { status, error } = spawnSync('unshare', command, {
    stdio: 'inherit',
    env: { ...process.env, CONTROL_PLANE_ISOLATED: '1', GOGC: '300' },
  });
  if (error) throw error;
  process.exit(status ?? 1);
}

const totals = { designs: designs.length, objects: 0, pods: 0, edits: 0, 'announced harms': 0, problems: 0 };

async function check(name: string, first: Architecture, deployment: Deployment): Promise<void> {
  const report = (step: string, problems: readonly string[]): void => {
    totals.problems += problems.length;
    for (const problem of problems) console.log(`✗ ${name}, ${step}: ${problem}`);
  };
  report('first apply', deployment.deploy(first));
  const { pods, problems } = await deployment.settle();
  report('first apply', problems);
  console.log(`${name}: ${deployment.objects.length} objects, ${pods} pods`);
  totals.objects += deployment.objects.length;
  totals.pods += pods;
  const afterSecret = deployment.changeSecret();
  if (afterSecret) totals.edits++;
  report('change a secret', afterSecret ?? []);
  let current = first;
  for (const [step, edit] of Object.entries(EDITS)) {
    const next = edit(current);
    // Later applies would repeat a refusal.
    if (next === current || deployment.isRefused) continue;
    current = next;
    totals.edits++;
    report(step, deployment.deploy(next));
  }
  totals['announced harms'] += deployment.announced;
  deployment.close();
}

const folder = mkdtempSync(path.join(tmpdir(), 'control-plane-'));
const plane = isSmallest ? null : new ControlPlane(folder);
try {
  if (plane) execFileSync('ip', ['link', 'set', 'lo', 'up']);
  await plane?.start(path.resolve(definitions));
  const options = { forgets: values.forget, standIns: values['stand-ins'] };
  for (const [index, [name, load]] of designs.entries())
    await check(name, withoutStandbys(await load()), new Deployment(plane, path.join(folder, `design${index}`), options));
} finally {
  plane?.stop();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
console.log(
  Object.entries(totals)
    .map(([what, count]) => `${count} ${what}`)
    .join(', '),
);
process.exitCode = totals.problems > 0 ? 1 : 0;
