import { expect, test } from 'vitest';
import { exportArchitecture, type Decisions, type Exported } from '../../../../src/features/export/index.js';
import { design } from '../design.js';
import { manifestOf } from '../manifest.js';

test.each([
  ['message_queue kept { engine: sqs', 'api -> kept'],
  ['message_queue kept { engine: kinesis', 'api -> kept'],
  ['message_queue kept { engine: kafka', 'api -> kept'],
  ['prometheus kept { managed: on', ''],
])('A shorter retention of `%s }` is a loss, and a longer one is not', async (store, call) => {
  const exported = async (days: number, last?: Exported, decisions: Decisions = {}): Promise<Exported> => {
    const architecture = await design(`app_server api\n${store}  retention: ${days}d }\n${call}`);
    return exportArchitecture(architecture, 'cdk', last ? manifestOf(last) : null, decisions);
  };
  const deployed = await exported(7);
  expect((await exported(2, deployed)).losses).toMatchObject([{ component: 'kept', message: expect.stringContaining('older than 2d') }]);
  expect((await exported(2, deployed, { acceptLoss: ['kept'] })).losses).toEqual([]);
  expect((await exported(10, deployed)).losses).toEqual([]);
});
