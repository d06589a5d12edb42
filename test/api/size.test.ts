import { describe, expect, test } from 'vitest';
import { applyEdits } from '../../language/index.js';
import { fixText } from '../../src/api/fix/index.js';
import { previewLines } from '../../src/api/fix/preview.js';
import { sizingFixes } from '../../src/api/size.js';
import { SkippedCandidates } from '../../src/base/skipped-candidates.js';
import { openForEdits } from '../../src/features/edits/opened-design.js';
import { costOf } from '../../src/features/edits/price.js';
import { sized } from '../../src/features/edits/sized.js';
import { design, findings, solved } from '../catalogue/kinds/design.js';
import { ARCHIVER, CLINIC, INVOICING, PARCELS } from './overloaded-designs.js';

const uri = 'file:///sized.arch';
const disk = { read: () => undefined, list: () => [] };

/** The forms of the fix, each with its text. The price of the first must be that of its text. */
async function sizings(text: string) {
  const { architecture, editsOf, findings: errors } = await openForEdits({ uri, text }, disk);
  if (!architecture) throw new Error(errors[0]?.message);
  const skipped = new SkippedCandidates();
  const fixes = sizingFixes(architecture, editsOf, skipped).map((fix) => ({
    ...fix,
    text: applyEdits(text, editsOf(fix.changes)!.get(uri)!),
  }));
  expect(skipped.all).toEqual([]);
  expect(fixes[0].price).toBeCloseTo(costOf(await solved(fixes[0].text)) - costOf(await solved(text)), 1);
  return fixes;
}

const JOBS = `region eu "eu-west-1"  users u { rate: 12/s }  app_server api { in: eu  replicas: 2  time: 1ms }
message_queue q { in: eu }  worker w { in: eu  time: 300ms }
flow f { u -> api -> q: publish  q ~> w }
`;

describe('structure before machines', () => {
  test('an archiver gets batches, and no size', async () => {
    const [best, plain] = await sizings(ARCHIVER);
    expect(best.text).toBe(ARCHIVER.replace('archive: write', 'archive: write { batch: 500, linger: 1s }'));
    expect(best.price).toBeLessThan(0);
    expect(plain.text).toContain('partitions: 102');
    expect((await findings(ARCHIVER)).map(({ code }) => code)).toContain('queue/batch-only-fetches');
  });

  test('parcel scans get batches, and partitions only for their other consumers', { tags: 'release' }, async () => {
    const [best] = await sizings(PARCELS);
    expect(best.text).toMatch(/partitions: 24[\s\S]*status: write\n[\s\S]*archive: write \{ batch: 500/);
    expect(best.price).toBeLessThan(500);
    expect(best.summary).toContain('No size overcomes the quota of sms in morning: it gets 60/s and can serve 30/s.');
  });

  test('reminders get a queue without brokers, or else the sizes of the rule', async () => {
    const [best, plain] = await sizings(CLINIC);
    expect(best.text).toContain('reminders { in: eu  engine: sqs }');
    expect(best.summary!.join()).toContain('if the messages of reminders need no order');
    expect(best.price).toBeLessThan(0);
    const rule = (await findings(CLINIC)).find(({ code }) => code === 'queue/lag-grows')!;
    expect(plain.changes).toEqual(expect.arrayContaining([...rule.fixes[0].changes]));
  });

  test.each([
    ['q { in: eu', 'q { in: eu  engine: kafka'],
    ['q { in: eu', 'q { in: eu  key: hash'],
    ['q { in: eu', 'q { in: eu  retention: 30d'],
    ['w { in: eu', 'w { in: eu  batch: 50'],
    ['q ~> w }', 'q ~> w  q ~> v }  worker v { in: eu }'],
    ['q ~> w }', 'q ~> w }  expect disk_used(q) < 1TB'],
  ])('the engine stays when `%s` is `%s`', async (from, to) => {
    expect(await sizings(JOBS.replace(from, to))).toHaveLength(1);
  });

  test('an unattended fix keeps the engine, and names the cheaper one', async () => {
    const { text, appliedFixes } = await fixText({ uri, text: JOBS }, disk, { all: true });
    expect(text).not.toContain('sqs');
    expect(appliedFixes[0].fix.details!.at(-1)).toMatch(/^With another structure: −\$.*`engine: sqs`/);
  });

  test('an unattended fix leaves an overload whose sizes waste much money', async () => {
    const { text, skippedFixes } = await fixText({ uri, text: ARCHIVER }, disk, { all: true });
    expect(text).not.toMatch(/threads|linger|partitions: 102/);
    expect(skippedFixes[0].reason).toContain('changes the structure');
  });
});

describe('the facts of a fix', () => {
  const quota = 'No size overcomes the quota of mail in month_end: it gets 36/s and can serve 14/s.';

  test('sizes show the surge that decides them, and its quota', async () => {
    const [fix, ...others] = await sizings(INVOICING);
    expect(others).toEqual([]);
    expect(fix.summary).toEqual(expect.arrayContaining(['Sized for the scenario month_end: renderer at 36/s.', quota]));
    expect(fix.details!.join('\n')).toMatch(/renderer +month_end +36\/s .*36\/s × 800ms = 28.8 of 40 cores/);
  });

  test('a single edit shows its price and the limits that remain, unless it is free', async () => {
    const source = { uri, text: INVOICING };
    const { editsOf } = await openForEdits(source, disk);
    const lines = (property: string, value: string) =>
      previewLines(source, disk, editsOf([{ change: 'set', component: 'renderer', property, value }])!, undefined);
    const text = (await lines('replicas', '9')).join('\n');
    expect(text).toMatch(/^Price: \+\$2\d\d\/mo[\s\S]*issuers at 12\/s[\s\S]*Still overloaded in month_end: .*renderer/);
    expect(text).toContain(quota);
    expect(await lines('idempotent', 'on')).toEqual([]);
  });
});

describe('one size for one load', () => {
  const api = (properties: string): string =>
    `region r "us-east-1"  users u { rate: 100/s }  app_server api { in: r  ${properties} }  flow f { u -> api }\n`;
  const edits = async (text: string, shrinks = false) => sized(await design(text), () => true, new SkippedCandidates(), { shrinks }).edits;

  test('an oversized server shrinks to the size that a small one grows to, if its time is stated', async () => {
    expect(await edits(api('replicas: 90  time: 100ms'), true)).toMatchObject([{ property: 'replicas', value: '18' }]);
    // Each zone keeps a replica.
    expect(await edits(api('replicas: 90  time: 1ms'), true)).toMatchObject([{ value: '3' }]);
    expect(await edits(api('replicas: 90'), true)).toEqual([]);
    expect(await edits(`${api('replicas: 90  time: 100ms')}expect utilisation(api) < 39%`, true)).toMatchObject([{ value: '26' }]);
  });

  test('the rule for a surge agrees with the sizer', async () => {
    const text = `${api('replicas: 18  time: 100ms')}scenario s { duration: 60s  at 10s: surge u to 3x for 20s  expect availability(f) > 99% }`;
    expect((await findings(text)).find(({ code }) => code === 'scenario/overload')!.fixes[0].changes).toEqual(await edits(text));
  });
});

test('partitions, and replicas above the minimum of autoscaling, have their reasons', async () => {
  const [{ summary }] = await sizings(`users u { rate: 12/s }  app_server api { scaling: { min: 1, max: 2, target: 60% }  time: 300ms }
    message_queue q  worker w { time: 300ms }  flow f { u -> api -> q: publish  q ~> w }`);
  expect(summary).toContainEqual(expect.stringMatching(/^q gets 6 partitions, .* 12\/s × 300ms keeps 3.6 consumers busy/));
  expect(summary).toContainEqual(expect.stringMatching(/^api starts with 6 replicas, .* shrinks to 1\.$/));
});
