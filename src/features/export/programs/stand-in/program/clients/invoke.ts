// Calls a Lambda function with the event of an HTTP API.
import { Lambda } from '@aws-sdk/client-lambda';
import type { Open } from '../client.js';
import { optionsOf } from './aws.js';

export const open: Open = (link, settings) => {
  const FunctionName = settings.need('FUNCTION_ARN');
  const lambda = new Lambda(optionsOf(link, settings));
  return {
    request: async ({ method, path, headers, body, signal }) => {
      const event = { version: '2.0', rawPath: path, requestContext: { http: { method, path } }, headers, body };
      const { FunctionError, Payload } = await lambda.invoke({ FunctionName, Payload: JSON.stringify(event) }, { abortSignal: signal });
      return FunctionError ? 500 : Number(/"statusCode":\s*(\d+)/.exec(Payload?.transformToString() ?? '')?.[1] ?? 200);
    },
  };
};
