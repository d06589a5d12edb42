import { payload } from '../../callee.js';
import { hintsOf } from '../../context.js';
import { Failure, report, statusOf } from '../../failure.js';
import { below, byWeight, happens, hashed, sample } from '../../random.js';
import { candidates } from '../../routes.js';
import { Slots } from '../../slots.js';
import { now, sleep, withTimeout } from '../../time.js';
import type { ComponentReport } from '../report.js';
import { Tally } from '../tally.js';
import { CHECK } from './backend.js';
import { Cores } from './cores.js';
import { plainAnswer, type Answer, type Question } from './exchange.js';
import type { Forward, Front, FrontStep, Route } from './front.js';
import { RateLimit } from './rate-limit.js';
import type { Upstream } from './upstream.js';
import { TargetChoice } from './target-choice.js';

/** An error status of a callee, which the caller gets as it is. */
class Refusal extends Failure {
  constructor(readonly answer: Answer) {
    super('A callee has failed', answer.status);
  }
}

/** A request in the proxy. */
interface Passage {
  readonly question: Question;
  readonly seed: number;
  /** Aborts when the caller leaves, or the timeout of the proxy passes. */
  left?: AbortSignal;
  readonly relaysAbort?: boolean;
  /** The answer of the last callee, unless an earlier one has another status than the 200 of the stand-ins. */
  answer?: Answer;
}

/** Runs the steps of a forwarding component. */
export class Forwarder {
  /** The factor of `slow`. */
  factor = 1;
  private readonly cores: Cores;
  private readonly tally = new Tally();
  private readonly targets = new TargetChoice();
  private readonly limits: ReadonlyMap<number, RateLimit>;
  private readonly pools: ReadonlyMap<number, Slots>;
  private lookups = { hits: 0, misses: 0 };

  constructor(
    private readonly front: Front,
    private readonly upstreams: ReadonlyMap<string, Upstream>,
  ) {
    const { machine, limiters, pools } = front;
    this.cores = new Cores(machine?.cores ?? Infinity, machine?.queue);
    this.limits = new Map(Object.entries(limiters).map(([key, limiter]) => [Number(key), new RateLimit(limiter)]));
    this.pools = new Map(Object.entries(pools).map(([key, { size, waiting }]) => [Number(key), new Slots(size, waiting ?? Infinity)]));
  }

  async answer(question: Question, left: AbortSignal): Promise<Answer> {
    if (CHECK in question.headers) return this.check(question);
    const { call, seed } = hintsOf(question.headers);
    const route = this.routeOf(question, call);
    if (!route) return plainAnswer(404, '{"error":"No flow has this route"}');
    const start = now();
    const passage: Passage = { question, seed, left, relaysAbort: route.relaysAbort };
    const answer = await withTimeout(route.timeout, (expired) => {
      if (expired) passage.left = AbortSignal.any([left, expired]);
      return this.run(route.steps, passage);
    }).then(
      () => passage.answer ?? plainAnswer(200, `{"data":"${payload(route.response)}"}`),
      (error: unknown) => {
        report(this.front.id, error);
        return error instanceof Refusal ? error.answer : plainAnswer(statusOf(error));
      },
    );
    this.tally.count(route.flow, answer.status < 400 && !left.aborted, now() - start);
    return answer;
  }

  report(): ComponentReport {
    const { lookups } = this;
    this.lookups = { hits: 0, misses: 0 };
    return {
      component: this.front.id,
      flows: this.tally.take(),
      ...this.cores.report(),
      ...(lookups.hits + lookups.misses > 0 && lookups),
    };
  }

  /** With a single callee, any path has its way. */
  private routeOf({ method, url, headers }: Question, call: string | undefined): Route | undefined {
    const { routes } = this.front;
    const matching = candidates(routes, { method, path: url.replace(/\?.*/, ''), headers }, call);
    return byWeight(matching.length === 0 && this.upstreams.size === 1 ? routes : matching);
  }

  /** A proxy is healthy while any replica behind it is. */
  private async check({ url, headers }: Question): Promise<Answer> {
    const probes = [...this.upstreams.values()].flatMap(({ backends, settings }) =>
      backends.map(async (backend) => {
        if (!(await backend.probe(settings.checkPath && url, Number(headers[CHECK])))) throw new Failure('A check has failed');
      }),
    );
    const [{ status }] = await Promise.allSettled([Promise.any(probes)]);
    return plainAnswer(status === 'fulfilled' || probes.length === 0 ? 200 : 503);
  }

  private async run(steps: readonly FrontStep[] | undefined, passage: Passage): Promise<void> {
    for (const step of steps ?? []) await this.step(step, passage);
  }

  private async step(step: FrontStep, passage: Passage): Promise<unknown> {
    switch (step.do) {
      case 'call':
        return this.forward(step, passage);
      case 'work':
        return this.cores.work(this.factor * sample(step.time));
      case 'wait':
        return sleep(sample(step.time));
      case 'limit':
        return this.limits.get(step.limiter)?.pass();
      case 'refuse':
        if (drawn(step.draw, passage) < step.probability) throw new Failure('The request is rejected', step.status);
        return undefined;
      case 'choose': {
        let left = drawn(step.draw, passage);
        return this.run(step.choices.find(({ weight }) => (left -= weight) < 0)?.steps, passage);
      }
      case 'balance':
        return this.run(this.targets.choose(step, this.upstreams), passage);
      case 'resolve':
        return this.run(this.resolve(step), passage);
      case 'lookup':
        return this.run(this.isHit(step.hitRatio) ? [] : step.steps, passage);
      case 'hold':
        return this.pools.get(step.pool)?.hold(() => untilAbort(this.run(step.steps, passage), passage.left));
      case 'catch':
        return this.run(step.steps, passage).catch(() => this.run(step.onFailure, passage));
      case 'repeat':
        for (let run = 0; run < step.times; run++) await this.run(step.steps, passage);
        return undefined;
      case 'background':
        void Promise.allSettled([this.run(step.steps, { question: passage.question, seed: passage.seed })]);
        return undefined;
      case 'parallel':
        return Promise.all(step.branches.map((branch) => this.run(branch, passage)));
    }
  }

  private isHit(ratio: number): boolean {
    const isHit = happens(ratio);
    this.lookups[isHit ? 'hits' : 'misses']++;
    return isHit;
  }

  /** Each client has an answer from some time within the last TTL. */
  private resolve({ targets, answers, ttl }: Extract<FrontStep, { do: 'resolve' }>): readonly FrontStep[] {
    const at = now() - Math.random() * ttl;
    const isDead = (id: string): boolean => this.upstreams.get(id)?.backends.every((each) => !each.passesChecks(at)) ?? false;
    const shares = answers[targets.reduce((bits, { id }, index) => bits + Number(isDead(id)) * 2 ** index, 0)] ?? answers[0];
    const target = byWeight(targets.map(({ steps }, index) => ({ steps, weight: shares?.[index] ?? 0 })));
    if (!target?.weight) throw new Failure('The name has no answer', 502);
    return target.steps;
  }

  private async forward(call: Forward, passage: Passage): Promise<void> {
    const upstream = this.upstreams.get(call.to);
    if (!upstream) throw new Error(`${this.front.id} has no address of ${call.to}`);
    const question = named(passage.question, call.id);
    const { timeout, isSentOnce } = call;
    const attempt = {
      timeout,
      isSentOnce,
      left: passage.relaysAbort ? passage.left : undefined,
      travel: () => this.run(call.way, passage),
    };
    const last = await upstream.guards.run({ ...call, timeout: undefined }, below(call.scope?.each ?? 1), async () => {
      const answer = await upstream.send(question, attempt);
      if (answer.status >= 400) throw new Refusal(answer);
      if (happens(call.errors)) throw new Failure('A designed error');
      return answer;
    });
    if ((passage.answer?.status ?? 200) === 200) passage.answer = last;
  }
}

function drawn(draw: string | undefined, { seed }: Passage): number {
  return draw === undefined ? Math.random() : hashed(`${seed} ${draw}`);
}

/** Only the entry of stand-ins in `baggage` changes. */
function named(question: Question, call: string): Question {
  const { baggage } = question.headers;
  if (typeof baggage !== 'string') return question;
  return { ...question, headers: { ...question.headers, baggage: baggage.replace(/\bstand_in=[\w.%]+/, `stand_in=${call}`) } };
}

/** A caller that leaves frees its connection, also when the work continues. */
function untilAbort(work: Promise<void>, left: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    const leave = (): void => {
      reject(new Failure('The caller has left', 499));
    };
    left?.addEventListener('abort', leave);
    void work.then(resolve, reject).finally(() => left?.removeEventListener('abort', leave));
  });
}
