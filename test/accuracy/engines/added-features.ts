import { number, seconds } from './design-text.js';
import { Drawing } from './drawing.js';
import { randomDesign } from './random-design.js';

/** A random design to which load shapes, fallbacks, consumers whose calls fail, and links between regions are added by chance. */
export function randomDesignWithAdditions(seed: number): string {
  const draw = new Drawing(seed * 104_729 + 7);
  return [withShape, withFallback, withFailingConsumer, withLink].reduce((text, add) => add(text, draw), randomDesign(seed));
}

function rateOf(text: string): number {
  const [, count = '0', think = '1', unit = 's'] = /count: (\d+) {2}think: ([\d.]+)(m?s)/.exec(text) ?? [];
  const open = [...text.matchAll(/^users \w+ \{ rate: ([\d.]+)\/s/gm)].reduce((sum, [, rate]) => sum + Number(rate), 0);
  return open + Number(count) / (Number(think) / (unit === 'ms' ? 1000 : 1));
}

function withShape(text: string, draw: Drawing): string {
  if (!draw.chance(0.2)) return text;
  const factor = (): string => `${number(draw.between(1.05, 1.8))}x`;
  const shape = draw.one(
    `diurnal(peak: 20:00, ratio: ${draw.whole(2, 4)})`,
    `ramp(to: ${factor()}, over: 40s)`,
    `spike(to: ${factor()}, at: 20s, lasts: ${draw.whole(2, 20)}s)`,
    `steps(every: 20s, factors: [0.5x, ${factor()}, 1x])`,
  );
  return text.replace(/^users \w+ \{ rate: [\d.]+\/s/m, (users) => `${users}  shape: ${shape}`);
}

/** A call of a store gets a short timeout, and another store answers after a failure. */
function withFallback(text: string, draw: Drawing): string {
  const call = /^ {2}s\d+ -> d\d+: read$/m;
  if (!draw.chance(0.25) || !call.test(text)) return text;
  const servers = Math.ceil(rateOf(text) * 0.005 * draw.scale(0.1, 2));
  const spare = `key_value_store spare { time: { read: 5ms, write: 5ms }  concurrency: ${servers} }\n`;
  return text.replace(call, (line) => `${line} { timeout: ${seconds(draw.scale(0.01, 0.2))} }\n    on failure -> spare: read`) + spare;
}

function withFailingConsumer(text: string, draw: Drawing): string {
  if (!draw.chance(0.15)) return text;
  const rate = rateOf(text) * 0.2;
  const consumers = Math.ceil(rate * draw.scale(0.03, 0.3));
  const steps = [
    '20% {',
    '  FIRST -> jobs: publish',
    '  jobs ~> runner',
    `  runner -> remote { timeout: ${seconds(draw.scale(0.02, 0.1))} }`,
    '}',
  ];
  const first = /^expect utilisation\((\w+)\)/m.exec(text)?.[1] ?? '';
  return `${text.replace(/^\}$/m, `${steps.map((step) => `  ${step.replace('FIRST', first)}\n`).join('')}}`)}
message_queue jobs { partitions: ${consumers} }
worker runner { replicas: ${consumers}  time: 5ms }
app_server remote { time: 10ms  concurrency: ${2 * consumers} }
expect lag_time(jobs) < ${seconds(draw.scale(0.05, 10))}
`;
}

/** The bandwidth is near the traffic of one call for each request. */
function withLink(text: string, draw: Drawing): string {
  if (!text.includes('in: virginia') || !draw.chance(0.7)) return text;
  const megabits = number((rateOf(text) * 2048 * 8 * draw.scale(1, 10)) / 1e6);
  return `${text}network_link atlantic { between: [dublin, virginia]  bandwidth: ${megabits}Mbps }\n`;
}
