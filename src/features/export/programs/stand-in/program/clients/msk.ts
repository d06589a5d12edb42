// Kafka with the IAM login of Amazon MSK.
import { rootCertificates } from 'node:tls';
import { generateAuthToken } from 'aws-msk-iam-sasl-signer-js';
import type { OpenQueue } from '../client.js';
import { connectKafka } from './kafka.js';

export const open: OpenQueue = (link, settings) => {
  const region = settings.need('CLUSTER_ARN').split(':')[3];
  const oauthBearerProvider = async (): Promise<{ value: string; principal: string; lifetime: number }> => {
    const { token, expiryTime } = await generateAuthToken({ region });
    return { value: token, principal: settings.service, lifetime: expiryTime };
  };
  return connectKafka(link, settings, {
    'ssl.ca.pem': rootCertificates.join('\n'),
    kafkaJS: { brokers: settings.need('ADDRESS').split(','), ssl: true, sasl: { mechanism: 'oauthbearer', oauthBearerProvider } },
  });
};
