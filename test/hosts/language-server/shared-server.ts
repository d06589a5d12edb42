import { afterAll, afterEach } from 'vitest';
import { connect, type Client } from './client.js';

interface SharedServer {
  /** The client of a server that the tests of a file share, because a start takes a second. After a failed test, the next one gets a new server. */
  readonly shared: () => Promise<Client>;
  /** Starts a server for the current test alone. */
  readonly own: typeof connect;
  /** A URI that no earlier test has used. */
  readonly newFile: () => string;
}

export function sharedServer(server: string): SharedServer {
  let shared: Client | undefined;
  const own: Client[] = [];
  let files = 0;
  afterEach(async ({ task }) => {
    if (shared && task.result?.state === 'fail') {
      own.push(shared);
      shared = undefined;
    }
    await shared?.reset();
    for (const client of own.splice(0)) await client.close();
  });
  afterAll(() => shared?.close());
  return {
    shared: async () => (shared ??= await connect(server)),
    own: async (...given) => {
      const client = await connect(...given);
      own.push(client);
      return client;
    },
    newFile: () => `file:///design-${++files}/main.arch`,
  };
}
