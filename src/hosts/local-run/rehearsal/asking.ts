// Single requests before the load, whose answers are read.
import type { ProbeAnswer, ProbeProblem } from '../../../features/rehearsal/probe/probe.js';
import type { Secrets } from '../../../features/rehearsal/requests/secrets.js';
import type { Connections, HttpAnswer } from '../load/connections.js';
import { KEPT_BYTES, type HttpRequest } from '../load/requests.js';

export type Silence = Extract<ProbeProblem, { type: 'timeout' | 'no-answer' }>;

const SHOWN_CHARACTERS = { answer: 200, request: 500 };

/** It records the credentials of each request and each answer as secrets. */
export class Asker {
  constructor(
    private readonly connections: Connections,
    private readonly secrets: Secrets,
  ) {}

  async ask(port: number, request: HttpRequest, seconds: number): Promise<HttpAnswer | Silence> {
    // A compressed answer could be neither read nor shown.
    const { 'accept-encoding': _, ...headers } = request.headers;
    this.secrets.addRequest({ path: request.path, headers, body: request.body?.toString() ?? '' });
    const expired = AbortSignal.timeout(Math.ceil(1000 * seconds));
    try {
      const answer = await this.connections.send(port, { ...request, headers }, expired, KEPT_BYTES);
      this.learn(answer);
      return answer;
    } catch (error) {
      if (expired.aborted) return { type: 'timeout', seconds };
      const { code, name } = error as NodeJS.ErrnoException;
      return { type: 'no-answer', code: code ?? name };
    }
  }

  shown({ status, headers, body }: HttpAnswer): ProbeAnswer {
    const start = (text: string): string => this.secrets.mask(text).replace(/\s+/g, ' ').trim().slice(0, SHOWN_CHARACTERS.answer);
    return { status, location: headers.location === undefined ? null : start(String(headers.location)), body: start(body.toString()) };
  }

  /** The start of the body of a request that it has sent. Its spaces and line ends stay, because they can be the fault. */
  sentBody({ body }: HttpRequest): string | null {
    return body === null ? null : this.secrets.mask(body.toString()).slice(0, SHOWN_CHARACTERS.request);
  }

  private learn({ headers, body }: HttpAnswer): void {
    for (const [name, values = []] of Object.entries(headers)) for (const value of [values].flat()) this.secrets.addHeader(name, value);
    this.secrets.addFields(body.toString());
  }
}
