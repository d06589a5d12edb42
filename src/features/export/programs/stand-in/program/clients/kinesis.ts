// Only publishes. Lambda reads a stream for its functions.
import { Kinesis } from '@aws-sdk/client-kinesis';
import { NodeHttpHandler } from '@smithy/node-http-handler';
import type { Open } from '../client.js';
import { optionsOf } from './aws.js';

export const open: Open = (link, settings) => {
  const StreamName = settings.need('STREAM');
  // The default handler opens an HTTP/2 connection for each call.
  const kinesis = new Kinesis({ ...optionsOf(link, settings), requestHandler: new NodeHttpHandler() });
  return { publish: (body, PartitionKey) => kinesis.putRecord({ StreamName, PartitionKey, Data: Buffer.from(body) }) };
};
