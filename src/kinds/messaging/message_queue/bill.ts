import { metricOrZero, BillBuilder, type Usage } from '../../../clouds/aws/resources/bill-builder.js';
import type { Bill } from '../../../modelling/bill.js';
import { machinesBill } from '../../../clouds/aws/resources/machine-bill.js';
import { brokerNode, DEFAULT_BROKER } from '../../../clouds/aws/resources/offerings.js';
import { streamShards } from '../../../clouds/aws/resources/price-rules.js';
import type { View } from '../../../modelling/behaviour.js';
import { derive, known } from '../../../modelling/metrics/estimate.js';
import { componentAt } from '../../../modelling/view.js';
import { isFifo } from './aws.js';
import { sharedBrokers } from './brokers.js';

/** Number of requests to SQS for each message: it is sent, received and deleted. */
const REQUESTS = 3;

/** Largest size of one request to SQS, and of one record of Kinesis, in bytes (AWS, "Amazon SQS pricing" and "Amazon Kinesis Data Streams pricing"). */
const CHUNK = { sqs: 64 * 1024, kinesis: 25 * 1024 };

const WEEK = 7 * 86_400;

function chunks(size: number, limit: number): number {
  return Math.max(1, Math.ceil(size / limit));
}

export function queueBill(view: View<'message_queue'>, usage: Usage): Bill {
  // The cluster of a topic pays for the machines and disks.
  if (sharedBrokers(view.component, (id) => componentAt(usage.architecture, id))) return [];
  const messages = metricOrZero(usage, 'throughput');
  const brokers = Math.max(1, view.replicas);
  switch (view.engine) {
    case 'kafka': {
      const instance = brokerNode(view.instance ?? '') ?? DEFAULT_BROKER;
      return new BillBuilder(usage)
        .machines(known(brokers, 'brokers'), `msk.${instance}`, instance)
        .storage('storage', 'msk.storage', known(brokers * view.storage, 'brokers × storage'))
        .bill();
    }
    case 'rabbitmq':
      return machinesBill(brokers, view.instance, view.storage, usage);
    case 'sqs':
      return new BillBuilder(usage)
        .events(
          'requests: sent, received, deleted',
          isFifo(view) ? 'sqs.fifo.request' : 'sqs.request',
          derive(messages.method, [messages], (rate) => rate * REQUESTS * chunks(view.message_size, CHUNK.sqs)),
        )
        .bill();
    case 'kinesis':
      return new BillBuilder(usage)
        .fixed(streamShards(view.partitions, view.retention / 3600), true)
        .storage(
          'records older than a week',
          'kinesis.storage',
          derive(messages.method, [messages], (rate) => rate * view.message_size * Math.max(0, view.retention - WEEK)),
        )
        .events(
          'records',
          'kinesis.put',
          derive(messages.method, [messages], (rate) => rate * chunks(view.message_size, CHUNK.kinesis)),
        )
        .bill();
  }
}
