import { describe, expect, test } from 'vitest';
import type { Calibration } from '../../../src/features/calibrate/calibration.js';
import type { CalibrationSettings } from '../../../src/features/calibrate/index.js';
import type { Measurements } from '../../../src/features/calibrate/measurements.js';
import { readMeasurements } from '../../../src/features/calibrate/read/index.js';
import { runs } from '../../support/campaign.js';
import { randomOf, read } from './read/support.js';
import { INCIDENTS, logLine, recording } from './recordings.js';
import { calibrated, production, SHOP, shopLog } from './support.js';

const PLAIN = 'users clients { rate: 0.2/s }\napp_server api { replicas: 2  concurrency: 50  time: 50ms }\nflow get { clients -> api }\n';
const STRICT = `${PLAIN}expect p99(get) < 400ms\nexpect availability(get) >= 99.9%\n`;

type Answer = (how?: { readonly mean?: number; readonly failures?: number; readonly path?: string }) => string;

/** The log of a day, whose lines between two hours are changed. */
function day(from = 0, to = 0, changed: (answer: Answer) => string = () => ''): string {
  const random = randomOf(11);
  const lines: string[] = [];
  for (let end = 1; end < 86_400; end -= 5 * Math.log(random())) {
    const answer: Answer = ({ mean = 0.05, failures = 0, path = '/items' } = {}) =>
      logLine({ end, path, status: random() < failures ? 503 : 200, latency: -mean * Math.log(random()) });
    lines.push(end >= from * 3600 && end < to * 3600 ? changed(answer) : answer());
  }
  return lines.join('\n');
}

async function checked(design: string, source: string | Measurements[], settings: CalibrationSettings = {}): Promise<Calibration> {
  return (await calibrated(design, typeof source === 'string' ? await read(source) : source, { fits: false, ...settings })).calibration;
}

const withGap = (text: RegExp): object => ({ verdict: 'unknown', gaps: [expect.stringMatching(text)] });

describe('an incident', () => {
  test.each([
    ['an outage', 11, 13, { failures: 1 }, 'errors', 1, /10:5.* to 13:0/],
    ['a slow noon', 11, 13, { mean: 3 }, 'mean', 3, /10:5.* to 13:0/],
    ['a slow night', 0, 4, { mean: 2 }, 'mean', 2, / 04:0/],
    ['a mildly slow noon', 11, 13, { mean: 0.09 }, 'mean', 0.09, /1[01]:.* to 1[23]:/],
    ['a slow end', 20, 24, { mean: 0.5 }, 'mean', 0.5, /(?:19:5|20:0).* to /],
  ])('is a drift with its time: %s', async (_, from, to, how, metric, value, time) => {
    const log = day(from, to, (answer) => answer(how));
    for (const design of [PLAIN, STRICT]) {
      const { verdict, comparisons } = await checked(design, log);
      const incident = comparisons.find((each) => each.metric === metric && each.load === null);
      expect([verdict, incident?.verdict]).toEqual(['drifted', 'drifted']);
      expect(incident?.reason).toMatch(time);
      expect(Math.abs(incident!.measured / value - 1)).toBeLessThan(0.1);
    }
  });

  test('that is too short for the search does not pass as noise', async () => {
    const log = `${day()}\n${logLine({ end: 40_000, path: '/items', status: 200, latency: 3600 })}`;
    expect(await checked(PLAIN, log)).toMatchObject(withGap(/over 3 times the designed/));
  });

  test('of client errors gets a note, and does not pass', async () => {
    const until = (hour: number): string => day(0, hour, (answer) => answer().replace('" 200 ', '" 404 '));
    expect(await checked(PLAIN, until(24))).toMatchObject(withGap(/status of 4xx/));
    const { verdict, sources } = await checked(STRICT, until(6));
    expect(verdict).toBe('drifted');
    expect(sources[0]?.notes).toContainEqual(expect.objectContaining({ clientErrors: expect.closeTo(0.25, 1) }));
  });

  test('without any line is a gap', async () => {
    expect(await checked(PLAIN, day(11, 11.5))).toMatchObject(withGap(/stop from 2026-03-02 1[01]:.* to 11:[23]/));
  });

  test('is not a healthy day, a few failures, or an ignored route', async () => {
    expect(await checked(STRICT, day())).toMatchObject({ verdict: 'agrees', gaps: [] });
    const blip = day(11, 11.01, (answer) => answer({ failures: 1 }));
    expect((await checked(STRICT, blip)).verdict).toBe('agrees');
    const probes = day(11, 11.5, (answer) => `${answer()}\n${answer({ path: '/probe', failures: 1 })}`);
    expect((await checked(PLAIN, probes, { ignore: ['/probe'] })).verdict).toBe('agrees');
  });

  test('is not the warm-up of a load test', async () => {
    const log = day(0, 4, (answer) => answer({ mean: 2 }));
    expect((await checked(STRICT, log, { isLoadTest: true })).verdict).toBe('agrees');
    expect((await checked(STRICT, log)).gaps.join()).toContain('left out as slow');
  });

  test.each(INCIDENTS.filter((each) => each !== 'mild slowdown'))(
    'of a random system does not pass: %s',
    { tags: 'release' },
    async (incident) => {
      for (let run = 0; run < runs(1, 6); run++) {
        const { design, source } = recording(31 + 6 * INCIDENTS.indexOf(incident) + run, incident);
        expect((await checked(design, source)).verdict).not.toBe('agrees');
      }
    },
  );
});

describe('input that is not used is a gap', () => {
  test.each<[string, (answer: Answer) => string]>([
    ['lines of another format', () => 'path=/items status=500 took=2.000'],
    ['lines without a duration', (answer) => answer().replace(/ rt=.*/, '')],
  ])('%s', async (_, line) => {
    expect(await checked(STRICT, day(4.8, 24, line))).toMatchObject(withGap(/^(?:79|80)[.\d]*% of the lines/));
  });

  test('a few lines, if they could break an expectation', async () => {
    const log = day(23.9, 24, () => 'damaged');
    expect([(await checked(PLAIN, log)).verdict, (await checked(STRICT, log)).verdict]).toEqual(['agrees', 'unknown']);
  });

  test('a file of a folder, unless it is empty', async () => {
    const files = Object.entries({ 'a.log': shopLog(1), 'b.log': 'status=500', 'c.log': '' });
    const sources = await readMeasurements(files.map(([name, text]) => ({ name, chunks: [Buffer.from(text)], optional: true })));
    expect(await checked(SHOP, sources as Measurements[])).toMatchObject(withGap(/^b\.log has no known format/));
  });

  test('a source that matches nothing', async () => {
    const other = production({ subject: { type: 'component', name: 'billing' }, periods: [{ replicas: 2 }] });
    expect(await checked(SHOP, [await read(shopLog(1)), other])).toMatchObject(withGap(/^No measurement of access\.log/));
  });
});

describe('an expectation', () => {
  test('needs its metric, which a log without durations lacks', async () => {
    const log = day(0, 24, (answer) => answer().replace(/ rt=.*/, ''));
    expect(await checked(STRICT, log)).toMatchObject(withGap(/^`p99\(get\) < 400ms` is not compared/));
    const { verdict, notes } = await checked(STRICT, log, { ignore: ['p99(get)'] });
    expect([verdict, notes]).toEqual(['agrees', ['The verdict does not cover `p99(get) < 400ms`.']]);
  });

  test.each([
    ['p99(browse) < 1s', 'agrees'],
    ['p99(order) < 1s', 'unknown'],
    ['availability(order) > 99%', 'unknown'],
    ['errors(clients) < 1%', 'unknown'],
    ['p999(browse) < 1s', 'unknown'],
    ['utilisation(api) < 80%', 'agrees'],
  ])('%s, after a load test without orders: %s', async (objective, verdict) => {
    expect((await checked(`${SHOP}expect ${objective}`, shopLog(1, { orders: 0 }), { isLoadTest: true })).verdict).toBe(verdict);
  });

  test('limits the failures that count as background', async () => {
    const log = day(0, 24, (answer) => answer({ failures: 0.006 }));
    expect([(await checked(PLAIN, log)).verdict, (await checked(STRICT, log)).verdict]).toEqual(['agrees', 'drifted']);
  });

  test('that is missed within the tolerance does not pass', async () => {
    const log = day(0, 24, (answer) => answer({ mean: 0.053 }));
    expect(await checked(`${PLAIN}expect mean(get) < 51ms`, log, { tolerance: 0.1 })).toMatchObject(withGap(/not for the measured values/));
  });
});
