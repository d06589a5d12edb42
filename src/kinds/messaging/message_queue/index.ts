import { countRange } from '../../../modelling/sizing.js';
import { messageQueueOnAws } from './aws.js';
import { messageQueue } from './behaviour.js';
import { queueBill } from './bill.js';
import { messageQueueRules } from './checks.js';
import { queueContainer } from './container.js';
import { queueReplication } from './replication.js';
import { defineKind } from '../../define-kind.js';

export const messageQueueKind = defineKind('message_queue', {
  behaviour: messageQueue,
  rules: messageQueueRules,
  descriptive: ['ordered'],
  clouds: { aws: { plan: messageQueueOnAws, bill: queueBill } },
  sizing: ({ replicas, replication }) => [
    countRange({
      name: 'replicas',
      written: replicas,
      least: Math.max(3, replication),
      floor: 'each replica of a partition keeps its own broker',
      effect: () => 'partitions must be moved between the brokers',
    }),
  ],
  partition: queueReplication,
  container: queueContainer,
});
