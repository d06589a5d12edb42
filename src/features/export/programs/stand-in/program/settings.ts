// The variables of the contract between an export and its programs.
import type { Link } from './service.js';

export type Variables = Readonly<Record<string, string | undefined>>;

/** An error that no further attempt can mend. */
export class SetupError extends Error {}

/** The variables for one callee, by the ends of their names. */
export class Settings {
  constructor(
    private readonly link: Link,
    private readonly variables: Variables,
    readonly service: string,
  ) {}

  get(...ends: string[]): string | undefined {
    return ends.map((end) => this.variables[`${this.link.prefix}_${end}`]).find(Boolean);
  }

  need(...ends: string[]): string {
    const value = this.get(...ends);
    if (value === undefined)
      throw new SetupError(`${this.link.prefix}_${ends[0]} is not set. ${this.service} needs it for ${this.link.id}.`);
    return value;
  }

  addresses(end = 'ADDRESS'): { host: string; port: number }[] {
    return this.need(end, 'ADDRESS', 'CONSUMER_ADDRESS')
      .split(',')
      .map((address) => {
        const [, host, port] = /^\[?([\w.:-]+)\]?:(\d+)$/.exec(address.trim()) ?? [];
        if (host === undefined) throw new SetupError(`${this.link.prefix}_${end} must have the form host:port.`);
        return { host, port: Number(port) };
      });
  }

  urls(): string[] {
    const urls = this.get('URL')?.split(',') ?? this.addresses().map(({ host, port }) => `http${this.tls ? 's' : ''}://${host}:${port}`);
    if (!urls.every((url) => /^https?:\/\//.test(url) && URL.canParse(url)))
      throw new SetupError(`${this.link.prefix}_URL must be an HTTP URL.`);
    return urls.map((url) => url.replace(/\/$/, ''));
  }

  /** The name of the topic or the queue. Each subscriber has a queue of its own. */
  queueName(group = ''): string {
    const prefix = this.link.queue?.prefix ?? '';
    const name = this.variables[`${prefix}_TOPIC`] ?? this.variables[`${prefix}_QUEUE`] ?? prefix.toLowerCase();
    return group === '' ? name : `${name}.${group}`;
  }

  /** The options for TLS, if the callee requires it. */
  get tls(): { ca: string | undefined } | undefined {
    return this.get('TLS') === 'true' ? { ca: this.get('CA_CERTIFICATE') } : undefined;
  }
}
