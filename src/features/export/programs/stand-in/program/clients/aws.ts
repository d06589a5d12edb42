// The common part of the clients with an API of AWS.
import type { Link } from '../service.js';
import type { Settings } from '../settings.js';

/** Without a login in the variables, the SDK takes the identity of the platform. Only the retries of the design apply. */
export function optionsOf({ onAws }: Link, settings: Settings): object {
  const agent = { maxSockets: Infinity };
  const accessKeyId = settings.get('USER');
  return {
    maxAttempts: 1,
    requestHandler: { httpAgent: agent, httpsAgent: { ...agent, ...settings.tls } },
    region: settings.get('REGION') ?? (onAws ? process.env.AWS_REGION : 'us-east-1'),
    // The login of a local server never goes to an endpoint of AWS.
    ...(!onAws && { endpoint: settings.get('ENDPOINT') ?? (accessKeyId && settings.urls()[0]) }),
    ...(accessKeyId && { credentials: { accessKeyId, secretAccessKey: settings.need('PASSWORD') } }),
  };
}

/** A handler that ignores the errors with these names. */
export function except(...names: string[]): (error: Error) => undefined {
  return (error) => {
    if (!names.includes(error.name)) throw error;
  };
}
