// A replacement for the layout worker of the panel. A page is too short-lived for its own engine to get fast, so the engine runs in the test
// process, and each graph is laid out once.
import type { ElkNode } from 'elkjs/lib/elk-api.js';
import { elkInProcess } from '../../../src/features/diagram/layout/elk-in-process.js';

/** The engine of the test process, with its answers by the JSON of their graphs. */
export class SharedEngine {
  readonly #elk = elkInProcess();
  readonly #answers = new Map<string, Promise<string>>();
  /** Answers that a second page has requested. They are part of the worker script, because a request costs more than its answer. */
  readonly #common = new Map<string, string>();

  /** The JSON of the worker's message for the JSON of a graph, without the id. */
  async answer(graph: string): Promise<string> {
    const known = this.#answers.get(graph);
    const pending = known ?? this.#layout(graph);
    this.#answers.set(graph, pending);
    const answer = await pending;
    if (known && answer.length < SMALL) this.#common.set(graph, answer);
    return answer;
  }

  /** A worker with the protocol of ELK that posts unknown graphs to `address`. */
  script(address: string): string {
    return `
      const common = new Map(${JSON.stringify([...this.#common])});
      const request = async (body) => (await fetch('${address}', { method: 'POST', body })).text();
      self.onmessage = async ({ data: { id, cmd, graph } }) => {
        if (cmd === 'register') return self.postMessage({ id });
        const key = JSON.stringify(graph);
        self.postMessage({ id, ...JSON.parse(common.get(key) ?? (await request(key))) });
      };`;
  }

  async #layout(graph: string): Promise<string> {
    try {
      return JSON.stringify({ data: await this.#elk.layout(JSON.parse(graph) as ElkNode) });
    } catch (error) {
      return JSON.stringify({ error: String(error) });
    }
  }
}

/** The largest answer in the worker script, in characters. */
const SMALL = 20_000;

/** A worker script, modified to never finish a graph with more than fifteen elements. */
export function hanging(script: string): string {
  return `${script}
    const answer = self.onmessage;
    self.onmessage = (event) => {
      if (!(event.data.graph?.children?.[0]?.children?.length > 15)) answer(event);
    };`;
}
