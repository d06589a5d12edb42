import { ErrorCodes, Message, ResponseError, type Connection, type ConnectionOptions } from 'vscode-languageserver';

/** A message strategy cannot answer, so it redirects late requests to this method. */
const REFUSED = 'arch/refused';

/** Creates a connection that rejects requests after `shutdown`, and ignores notifications other than `exit`. */
export function untilShutdown(create: (options: ConnectionOptions) => Connection): Connection {
  let isShutDown = false;
  const connection = create({
    messageStrategy: {
      handleMessage: (message, next) => {
        if (Message.isRequest(message)) {
          const request = isShutDown ? { ...message, method: REFUSED } : message;
          isShutDown ||= message.method === 'shutdown';
          return next(request);
        }
        return isShutDown && Message.isNotification(message) && message.method !== 'exit' ? undefined : next(message);
      },
    },
  });
  connection.onRequest(REFUSED, () => new ResponseError(ErrorCodes.InvalidRequest, 'The server has been shut down.'));
  return connection;
}
