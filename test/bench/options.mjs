#!/usr/bin/env node
// Measures the comparison of four options of ten components, in one thread. The targets are 2 s for the solved rows and 30 s for all.
//   node test/bench/options.mjs [--size]
import { bundled } from './bundle.mjs';
import { args, sized } from './size.mjs';

const { compareOptions, setStore, nodeStore } = await bundled(`
  export { compareOptions } from './src/api/options/index.js';
  export { setStore } from './src/base/store.js';
  export { nodeStore } from './src/platform/store/node-store.js';`);

const shop = (api, orders) => `users shoppers { rate: 100/s }
region home "us-east-1" {
  load_balancer entry
  web_server web { replicas: 3  time: 2ms }
  ${api}
  cache items { hit_ratio: 90% }
  ${orders}
  object_storage receipts { retention: 90d }
  message_queue jobs { engine: sqs }
  worker mailer { replicas: 3  time: 20ms }
}
external_service payments { time: 50ms  availability: 99.99% }
flow browse {
  share: 80%
  shoppers -> entry { timeout: 5s } -> web -> api -> items: read
    on miss -> orders: read
}
flow buy {
  shoppers -> entry { timeout: 5s } -> web -> api -> payments
  api -> orders: write
  api -> jobs: publish ~> mailer -> receipts: write
}
scenario zone_lost { duration: 2m  at 30s: fail home.zone(1)  expect availability(buy) > 80% }
expect p99(browse) < 300ms
`;
const texts = sized(
  ['app_server api { replicas: 4  time: 10ms }', 'function api { time: 10ms }'].flatMap((api) =>
    ['sql_database orders { replication_factor: 2 }', 'key_value_store orders { engine: dynamodb }'].map((orders) => shop(api, orders)),
  ),
  ['app_server', 'function'].map((kind) => `users u { rate: 5/s }\n${kind} api { time: 10ms }\nflow f { u -> api }`),
);

async function timed(options) {
  const began = process.cpuUsage();
  const seconds = () => {
    const { user, system } = process.cpuUsage(began);
    return Number(((user + system) / 1e6).toFixed(2));
  };
  let solved;
  const { comparison } = await compareOptions(
    options.map((text, index) => ({ uri: `file:///${String(index)}.arch`, text })),
    { read: () => undefined, list: () => [] },
    { size: args.includes('--size'), onPartial: () => (solved ??= seconds()) },
  );
  const [error] = comparison.options.flatMap(({ errors }) => errors);
  if (error) throw new Error(error.message);
  return { 'solved rows (processor seconds)': solved, 'all rows': seconds() };
}

setStore(nodeStore(null, 'bench'));
console.table({
  'first comparison': await timed(texts),
  'after an edit of one option': await timed(texts.with(0, texts[0].replace('10ms', '12ms'))),
  repeated: await timed(texts),
});
