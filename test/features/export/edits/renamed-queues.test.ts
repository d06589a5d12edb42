import { expect, test } from 'vitest';
import { exportArchitecture, type Exported } from '../../../../src/features/export/index.js';
import { design } from '../design.js';
import { manifestOf } from '../manifest.js';

/** Exports a design whose bills and refunds have these queues. */
async function exported(bills: string, refunds: string, last?: Exported): Promise<Exported> {
  const architecture = await design(`users couriers { rate: 10/s }  api_gateway gate  function intake  function bill  function refund
    message_queue ${bills} { engine: sqs }  message_queue ${refunds} { engine: sqs }
    flow delivered { share: 80%  route: "POST /delivered"  couriers -> gate -> intake -> ${bills}: publish  ${bills} ~> bill }
    flow lost { share: 20%  route: "POST /lost"  couriers -> gate -> intake -> ${refunds}: publish  ${refunds} ~> refund }`);
  return exportArchitecture(architecture, 'terraform', last ? manifestOf(last) : null);
}

test('Two renames that would swap the consumers of their queues are refused, and pass one after the other', async () => {
  const deployed = await exported('events', 'events_refund');
  expect((await exported('events_bill', 'events', deployed)).refusals).toMatchObject([
    { type: 'misrouting', component: 'events_bill', message: expect.stringContaining('Rename one queue in each export') },
  ]);
  const first = await exported('events_bill', 'events_refund', deployed);
  const second = await exported('events_bill', 'events', first);
  expect([first, second].flatMap(({ refusals, losses }) => [...refusals, ...losses])).toEqual([]);
  const consumersIn = ({ kept }: Exported) => kept!.stores!.map(({ key, settings }) => [key, settings.consumer]);
  expect(consumersIn(second)).toEqual(consumersIn(deployed));
});
