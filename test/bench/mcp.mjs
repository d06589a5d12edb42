// Measures the MCP server from its client: the time and the size of the answer to `check`. Run `npm run build` first.
import fs from 'node:fs';
import path from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { getEncoding } from 'js-tiktoken';
import { root } from '../../.config/scripts/say.mjs';
import { estate } from './estate.mjs';
import { sized } from './size.mjs';

const [WARM_UP, ROUNDS] = sized([5, 21], [0, 1]);
const LIMITS = { milliseconds: 300, tokens: 2000 };
const example = (name) => fs.readFileSync(path.join(root, 'examples', name), 'utf8');
const DESIGNS = {
  'generated estate': estate(60),
  'social_network.arch': example('social_network.arch'),
  'web_application.arch': example('web_application.arch'),
};

const client = new Client({ name: 'bench', version: '1.0.0' });
const transport = new StdioClientTransport({
  command: process.execPath,
  args: [path.join(root, 'dist/cli.js'), 'mcp'],
  cwd: root,
  env: process.env,
});
await client.connect(transport);
const encoding = getEncoding('o200k_base');

/** Processor time of the server with all its threads, in milliseconds. NaN without /proc. */
function processorTime() {
  const file = `/proc/${String(transport.pid)}/stat`;
  if (!fs.existsSync(file)) return NaN;
  const fields = fs.readFileSync(file, 'utf8').split(') ').at(-1).split(' ');
  return 10 * (Number(fields[11]) + Number(fields[12]));
}

const rows = {};
for (const [name, design] of Object.entries(sized(DESIGNS, { 'first.arch': example('first.arch') }))) {
  const times = [];
  let [before, answer] = [0, null];
  for (let round = 0; round < WARM_UP + ROUNDS; round++) {
    if (round === WARM_UP) before = processorTime();
    // Each call has another load, so that no result can be reused.
    const text = design.replace(/rate: (\d+)/, (_, rate) => `rate: ${String(Number(rate) + round / 100)}`);
    const start = performance.now();
    answer = await client.callTool({ name: 'check', arguments: { text, simulate: 'never' } });
    if (round >= WARM_UP) times.push(performance.now() - start);
    if (answer.structuredContent?.valid !== true) throw new Error(`${name}: ${answer.content[0].text}`);
  }
  const { components, omitted } = answer.structuredContent;
  times.sort((a, b) => a - b);
  rows[name] = {
    'components with metrics': components.length + (omitted?.components ?? 0),
    'median ms': Math.round(times[Math.floor(ROUNDS / 2)]),
    'worst ms': Math.round(times.at(-1)),
    'processor ms': Math.round((processorTime() - before) / ROUNDS),
    tokens: encoding.encode(answer.content[0].text).length,
  };
  const start = performance.now();
  await client.callTool({ name: 'check', arguments: { text: design.replace(/rate: (\d+)/, 'rate: $1.5') } });
  rows[name]['with simulation ms'] = Math.round(performance.now() - start);
}
await client.close();
console.table(rows);
console.log(
  `${ROUNDS} warm calls without a simulation, and one that simulates the undecided expectations. Limits: ${LIMITS.milliseconds} ms and ${LIMITS.tokens} tokens (o200k_base).`,
);
