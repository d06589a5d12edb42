import type { Command } from './child.js';
import type { Lab } from './lab.js';

/** A listening program, with the faults that can be injected into it. */
export interface Server {
  readonly port: number;
  /** Ends the program at once. The kernel closes its sockets. */
  readonly kill: () => Promise<void>;
  /** Starts the program again with the same port and files. */
  readonly restart: () => Promise<void>;
  /** Sends SIGSTOP. The kernel still accepts connections. */
  readonly pause: () => void;
  readonly resume: () => void;
}

export async function startServer(lab: Lab, port: number, command: Command): Promise<Server> {
  let child = await lab.start(command).listening(port);
  return {
    port,
    kill: () => child.stop(),
    restart: async () => {
      await child.stop();
      child = await lab.start(command).listening(port);
    },
    pause: () => child.signal('SIGSTOP'),
    resume: () => child.signal('SIGCONT'),
  };
}
