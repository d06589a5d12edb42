/** Exports that were not deployed, and losses that stay open. */
import { describe, expect, test } from 'vitest';
import { exportArchitecture, type Decisions, type Exported } from '../../../../src/features/export/index.js';
import { design } from '../design.js';
import { TOOLS } from './rounds.js';
import { manifestOf } from '../manifest.js';

type Step = string | readonly [text: string, decisions: Decisions];

const volume = (size: number): string => `block_storage s { disk_size: ${size}GiB }`;
const notDeployed = (text: string, component = 's'): Step => [text, { notDeployed: [component] }];
const [STANDARD, FIFO] = ['message_queue s { engine: sqs }', 'message_queue s { engine: sqs ordered: on }'];

describe.each(TOOLS)('%s', (tool) => {
  async function after(...steps: Step[]): Promise<Exported> {
    let last: Exported | null = null;
    for (const step of steps) {
      const [text, decisions] = typeof step === 'string' ? [step, {}] : step;
      last = exportArchitecture(await design(text), tool, last && manifestOf(last), decisions);
    }
    return last!;
  }
  const sizes = async (...steps: Step[]) => (await after(...steps)).kept!.stores!.map(({ settings }) => settings.storage);

  test('a mistyped size stays, unless it was not deployed', async () => {
    expect(await sizes(volume(100), volume(2000), volume(200))).toEqual([2000]);
    const corrected = await after(volume(100), volume(2000), volume(200), notDeployed(volume(200)));
    expect(corrected).toEqual(await after(volume(100), volume(200)));
    expect(await sizes(volume(2000), notDeployed(volume(200)))).toEqual([200]);
  });

  test('the size before the mistyped one still counts as deployed', async () => {
    expect(await sizes(volume(100), volume(2000), notDeployed(volume(50)))).toEqual([100]);
  });

  test('later changes of the store do not hide the mistyped size', async () => {
    const database = (size: number, version: number): string => `sql_database s { storage: ${size}GiB version: "${version}" }`;
    expect(await sizes(database(100, 16), database(2000, 16), database(2000, 17), notDeployed(database(50, 17)))).toEqual([100]);
  });

  test('other stores keep their settings', async () => {
    const two = (size: number): string => `${volume(size)} block_storage t { disk_size: ${size}GiB }`;
    expect(await sizes(two(100), two(2000), notDeployed(two(200)))).toEqual([200, 2000]);
  });

  test('a store without a warning forgets nothing', async () => {
    expect(await after(volume(100), volume(200), notDeployed(volume(200)))).toEqual(await after(volume(100), volume(200)));
  });

  test('a region gives up zones that were not deployed', async () => {
    const region = (zones: number): string => `region r "us-east-1" { zones: ${zones} } sql_database s { in: r }`;
    expect((await after(region(2), region(4), region(2))).warnings).toMatchObject([{ component: 'r', warning: 'kept' }]);
    expect(await after(region(2), region(4), notDeployed(region(2), 'r'))).toEqual(await after(region(2), region(2)));
  });

  test('a loss stays open until it is accepted', async () => {
    const open = await after(STANDARD, FIFO);
    expect(open.losses).toHaveLength(1);
    expect(await after(STANDARD, FIFO, FIFO)).toEqual(open);
    expect((await after(STANDARD, FIFO, notDeployed(FIFO))).losses).toEqual(open.losses);
    const accepted: Step = [FIFO, { acceptLoss: ['s'] }];
    expect((await after(STANDARD, accepted)).notes.findLast((note) => note.startsWith('s: '))).toContain('This loss is accepted.');
    expect((await after(STANDARD, FIFO, accepted, FIFO)).losses).toEqual([]);
    expect((await after(STANDARD, accepted, STANDARD)).losses).toHaveLength(1);
  });

  test('the way back from an export that was not deployed is no loss', async () => {
    expect((await after(STANDARD, FIFO, STANDARD)).losses).toMatchObject([{ message: expect.stringMatching(/^Its SQS FIFO queue/) }]);
    expect((await after(STANDARD, FIFO, notDeployed(STANDARD), STANDARD)).losses).toEqual([]);
  });

  test('the loss of a removed component can be accepted by its name', async () => {
    const other = 'worker w {}';
    expect((await after(STANDARD, other, other)).losses).toHaveLength(1);
    expect((await after(STANDARD, other, [other, { acceptLoss: ['s'] }], other)).losses).toEqual([]);
  });
});

test('the history is limited, but keeps an open loss', async () => {
  let last = exportArchitecture(await design('message_queue q { engine: sqs }'), 'terraform');
  for (let size = 10; size < 45; size++)
    last = exportArchitecture(await design(volume(size)), 'terraform', manifestOf({ ...last, files: [] }));
  expect(last.kept!.history).toHaveLength(31);
  expect(last.losses).toMatchObject([{ component: 'q' }]);
});
