import { portOffsetOf } from '../ports.js';
import type { Architecture } from '../../../../../model/index.js';

/** Below the ports that systems give to outgoing connections. */
const FIRST_PORT = 18_000;

/** The ports on loopback, by the name of a process. An entry has the port that Compose publishes. */
export class Ports {
  private readonly known: Map<string, number>;
  private next: number;

  constructor(architecture: Architecture, published: ReadonlyMap<string, number>) {
    this.known = new Map(published);
    this.next = FIRST_PORT + 3 * portOffsetOf(architecture);
  }

  of(name: string): number {
    const port = this.known.get(name) ?? this.next++;
    this.known.set(name, port);
    return port;
  }

  addressOf(name: string): string {
    return `127.0.0.1:${this.of(name)}`;
  }
}

/** The processes of a program. The name of the program itself is then that of their balancer. */
export function replicaNames(name: string, replicas: number): string[] {
  return replicas > 1 ? Array.from({ length: replicas }, (_, index) => `${name}.${index + 1}`) : [name];
}

/** The value of a variable, with the local form of each address and folder. */
export function localValue(value: string, places: ReadonlyMap<string, string>): string {
  return places.get(value) ?? value.replace(/(?<![\w.-])[\w-]+:\d+/g, (each) => places.get(each) ?? each);
}
