import { defineEngines } from '../../../define-engine.js';
import type { QueueEngine } from '../engine.js';
import { kafka } from './kafka.js';
import { kinesis } from './kinesis.js';
import { rabbitmq } from './rabbitmq.js';
import { sqs } from './sqs.js';

export const engineOf = defineEngines<'message_queue', QueueEngine>({ kafka, sqs, rabbitmq, kinesis });
