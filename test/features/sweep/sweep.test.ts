import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { axisOf } from '../../../src/features/sweep/axes.js';
import type { Sweep } from '../../../src/features/sweep/sweep.js';
import { workspace } from '../../hosts/cli/run.js';
import { design } from '../../catalogue/kinds/design.js';
import { withoutThreads } from '../optimize/threads.js';

const QUEUE = `users u { rate: 50/s }
app_server a { replicas: 1  time: 10ms }
app_server b { scaling: { min: 1,
  max: 4 } }
u -> a
expect utilisation(a) < 70%
`;
const { cwd, spandrel } = workspace({
  'q.arch': QUEUE,
  'other/q.arch': QUEUE.replace('10ms', '11ms'),
  'windows/q.arch': QUEUE.replaceAll('\n', '\r\n'),
});
const SWEEP = 'sweep q.arch --vary u.rate=20/s,80/s,120/s --vary a.replicas=1..2';

describe('sweep', () => {
  test.each([
    ['a.replicas=1..4', '1 2 3 4'],
    ['a.replicas=1..100', '1 5 10 15 20 25 30 35 40 45 50 55 60 65 70 75 80 85 90 95 100'],
    ['u.rate=500/s..2k/s step 500/s', '500/s 1000/s 1500/s 2000/s'],
    ['a.time=0.1ms..0.3ms step 0.1ms, lognormal(median: 1ms, p99: 5ms)', '0.1ms 0.2ms 0.3ms lognormal(median: 1ms, p99: 5ms)'],
    ['b.scaling.max=2..4,3,8', '2 3 4 8'],
  ])('%s has the values %s', async (text, values) => {
    const axis = axisOf(text, await design(QUEUE));
    expect(typeof axis === 'string' ? axis : axis.values.join(' ')).toBe(values);
  });

  test('a component with a standby can be varied, and its derived copy cannot', async () => {
    const planned = await design(`region a "us-east-1" { app_server api }  region b "us-west-2"
      disaster_recovery plan { strategy: warm_standby  primary: a  secondary: b }`);
    expect(axisOf('api.replicas=2,3', planned)).toMatchObject({ values: ['2', '3'] });
    expect(axisOf('b.api.replicas=2,3', planned)).toContain('vary api');
  });

  test('each design has the utilisation and the queue of M/M/c', async () => {
    const { points } = (await spandrel(`${SWEEP} --metric utilisation(a) --metric queue_length(a) --format json`)).json as Sweep;
    expect(points.map(({ values }) => values.join())).toEqual(['20/s,1', '20/s,2', '80/s,1', '80/s,2', '120/s,1', '120/s,2']);
    for (const { values, metrics, failed } of points) {
      const servers = Number(values[1]);
      const busy = (Number.parseFloat(values[0] ?? '') * 0.01) / servers;
      expect(metrics[0]?.value).toBeCloseTo(Math.min(1, busy), 6);
      if (busy >= 1) expect(metrics[1]?.unbounded).toBe(true);
      else expect(metrics[1]?.value).toBeCloseTo(servers === 1 ? busy ** 2 / (1 - busy) : (2 * busy ** 3) / (1 - busy ** 2), 6);
      expect(failed).toHaveLength(busy < 0.7 ? 0 : 1);
    }
  });

  test('the recovery time of a scenario is as long as its outage', async () => {
    const outage = workspace({ 'o.arch': `${QUEUE}let down = 5s\nscenario s { duration: 1m  at 10s: fail a for down }` });
    const command = 'sweep o.arch --vary down=5s,20s --metric recovery_time(default)';
    const { points } = (await withoutThreads(() => outage.spandrel(`${command} --scenario s --format json`))).json as Sweep;
    expect(points.map(({ metrics }) => metrics[0]?.value)).toEqual([5, 20]);
    expect((await outage.spandrel(command)).err).toContain('add --scenario');
  });

  test('text of the user stays text in CSV and in the heat map', async () => {
    const hostile = 'sweep q.arch --vary a.owner="<b>,&","=1"';
    expect((await spandrel(`${hostile} --format csv`)).out).toContain('\r\n"""<b>,&""",');
    const { out } = await spandrel(`${hostile} --format svg`);
    expect(out).toContain('&#60;b&#62;,&#38;');
    expect(out).not.toContain('<b>');
  });

  test.each([
    ['--vary aa.replicas=1', 'there is no component aa'],
    ['--vary a.replica=1', 'a has no property replica; did you mean replicas?'],
    ['--vary u.rate=1..5', 'Expected a rate'],
    ['--vary u.rate=1/s..5ms', 'is not a range'],
    ['--vary a.replicas=1 --vary a.replicas=2', 'names a.replicas twice'],
    ['--vary a.replicas=1 --metric p99(nowhere)', 'there is no flow or component nowhere'],
    ['--vary a.replicas=1 --metric constructor(a)', 'a has no metric constructor'],
    ['--vary a.replicas=1..20 --vary b.replicas=1..20 --vary a.queue=1..20 --vary b.queue=1..20', 'the limit is 100,000'],
    ['--vary a.replicas=1 --vary b.replicas=1 --vary a.queue=1 --format svg', 'a heat map shows one or two properties'],
    ['--vary a.replicas=1 --shard 1/2', 'name its file with -o'],
    ['--vary a.replicas=1 --shard 0/2 -o p.json', 'such as 3/16'],
    ['--vary a.replicas=1 -o q.arch', 'q.arch is an input and is not overwritten'],
    ['--vary a.replicas=1 -o nowhere/p.csv', 'its folder does not exist'],
  ])('%s is refused', async (args, message) => {
    const { exit, err } = await spandrel(`sweep q.arch ${args}`);
    expect([exit, err]).toEqual([64, expect.stringContaining(message)]);
  });
});

describe('merge', () => {
  const ALL = 'p1.json p2.json p3.json p4.json';
  beforeAll(async () => {
    for (const shard of [1, 2, 3, 4]) await spandrel(`${SWEEP} --shard ${shard}/4 -o p${shard}.json`);
    await spandrel(`${SWEEP} --shard 2/3 -o third.json`);
    await spandrel(`${SWEEP.replace('q.arch', 'other/q.arch')} --shard 2/4 -o edited.json`);
    await spandrel(`${SWEEP} --metric cost() --shard 2/4 -o metric.json`);
    const text = readFileSync(path.join(cwd, 'p2.json'), 'utf8');
    const copies = {
      copy: text,
      cut: text.slice(0, -40),
      changed: text.replace('"held":1', '"held":2'),
      newer: text.replace('"version":2', '"version":3'),
    };
    for (const [name, content] of Object.entries(copies)) writeFileSync(path.join(cwd, `${name}.json`), content);
  });

  test.each(['text', 'json', 'csv', 'svg'])('parts in any order give the %s of one machine', async (format) => {
    expect((await spandrel(`merge p3.json p1.json p4.json p2.json --format ${format}`)).out).toBe(
      (await spandrel(`${SWEEP} --format ${format}`)).out,
    );
  });

  test('a machine with other line ends writes the same part', async () => {
    await spandrel(`${SWEEP.replace('q.arch', 'windows/q.arch')} --shard 2/4 -o windows.json`);
    expect(readFileSync(path.join(cwd, 'windows.json'), 'utf8')).toBe(readFileSync(path.join(cwd, 'p2.json'), 'utf8'));
  });

  test.each([
    ['p1.json p3.json', 'the shards 2/4, 4/4 are missing; run them, and merge again'],
    [`${ALL} copy.json`, 'p2.json and copy.json are both shard 2/4; remove one of them'],
    [`${ALL} p1.json`, 'p1.json is named twice'],
    ['p1.json third.json', 'third.json and p1.json belong to different runs: one is a shard of 3 and one of 4'],
    ['p1.json edited.json', 'edited.json and p1.json belong to different runs: the text of q differs'],
    ['p1.json metric.json', 'belong to different runs: --metric is cost() and p99(default)'],
    ['cut.json', 'cut.json is incomplete or damaged; run its shard again'],
    ['changed.json', 'changed.json is incomplete or damaged'],
    ['newer.json', 'newer.json was written by another build of Spandrel'],
    ['q.arch', 'q.arch is not a part'],
    ['other', 'other is not a file'],
    [`${ALL} --format junit`, 'a sweep has the formats'],
  ])('%s is refused', async (args, message) => {
    const { exit, out, err } = await spandrel(`merge ${args}`);
    expect([exit, out, err]).toEqual([64, '', expect.stringContaining(message)]);
  });
});
