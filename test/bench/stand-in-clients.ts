// Runs a client of the stand-in against a server that you have started for it:
//   tsx test/bench/stand-in-clients.ts 'sql_database x' X_ADDRESS=127.0.0.1:5432 X_USER=app X_DATABASE=app
// With AWS_ENDPOINT_URL among the variables, it takes the client for AWS.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { exported, start } from '../features/export/programs/stand-in/exported.js';

const REQUESTS = 100;
const [store, ...assignments] = process.argv.slice(2);
const given = Object.fromEntries(assignments.map((each) => each.split(/=(.*)/)));
const keys = { AWS_EC2_METADATA_DISABLED: 'true', AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test', AWS_REGION: 'us-east-1' };
const kind = store.split(' ')[0];
const calls: Record<string, string> = {
  message_queue: 'api -> x: publish\n x ~> reader',
  cache: 'api -> x: write\n api -> x: read',
  sql_database: `transaction x {
      api -> x: read { record: items, lock: on }
      api -> x: write { record: items }
      api -> reader { outbox: x }
    }
    api -> x: write { batch: 5, linger: 20ms }
    api -> x: read`,
};
const { write, services } = await exported(
  `dataset items { objects: 10  record_size: 1KB }
  users people { rate: 10/s }
  app_server api { connection_pool: 4 }
  worker reader { time: 2ms  concurrency: 4 }
  ${store}
  flow all {
    people -> api
    ${calls[kind] ?? 'api -> x: read { record: items }\n api -> x: write { record: items }'}
  }`,
  given.AWS_ENDPOINT_URL ? 'aws' : 'containers',
);

execFileSync(process.execPath, ['test/export-tools/install.mjs', 'stand-in'], { stdio: 'inherit' });
const folder = mkdtempSync(path.join(tmpdir(), 'stand-in-'));
write(folder);
symlinkSync(path.resolve('test/export-tools/stand-in/node_modules'), path.join(folder, 'node_modules'), 'junction');
const traces = path.join(folder, 'traces.jsonl');
const programs = [start(folder, { ...keys, ...given, STAND_IN: 'reader', STAND_IN_TRACES: traces })];
const stop = () => programs.forEach(({ child }) => child.kill());
void setTimeout(60_000, null, { ref: false }).then(stop);
programs.push(start(folder, { ...keys, ...given, STAND_IN: 'api', READER_URL: await programs[0].url }));
const url = await programs[1].url;

let answered = 0;
const send = async () => (await fetch(`${url}/flows/all`)).ok && answered++;
for (let sent = 0; url && sent < REQUESTS; sent += 10) await Promise.allSettled(Array.from({ length: 10 }, send));
const due = services[1].entries.length * REQUESTS;
const delivered = () => readFileSync(traces, { encoding: 'utf8', flag: 'a+' }).split('"spanId"').length - 1;
for (let waited = 0; waited < 15 && delivered() < due; waited++) await setTimeout(1000);
stop();
const ends = await Promise.all(programs.map(({ ended }) => ended));
const { client } = services[0].links.find(({ id }) => id === 'x');
console.log(`${client}: ${answered} of ${REQUESTS} requests answered, ${delivered()} of ${due} messages delivered`);
for (const { output } of ends) process.stderr.write(output.replace(/.* is ready .*\n/, ''));
process.exitCode = Number(!client || answered < REQUESTS || delivered() !== due || ends.some(({ code }) => code !== 0));
rmSync(folder, { recursive: true });
