// The calls that the design gives a program. They are read from the steps of the stand-in that the command replaces.
import { sum } from '../../../base/index.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import { isKind, type Architecture, type Component } from '../../../model/index.js';
import type { Call, Service, Step } from '../../export/programs/stand-in/program/service.js';
import { sceneOf } from '../../export/programs/stand-in/scene.js';
import { servicesOf } from '../../export/programs/stand-in/services.js';

export interface Program extends Service {
  /** The callees whose further calls the program makes itself. */
  readonly transparent: ReadonlySet<string>;
  /** The time after which it ends a request, and may cancel its calls. */
  readonly deadline: number | undefined;
}

export interface WrittenCall {
  readonly call: Call;
  /** The most attempts, with hedges and the retries of calls around it. */
  readonly attempts: number;
  /** Its own timeout, or that of a call around it. */
  readonly timeout: number | undefined;
  /** True when it can outlast its request. */
  readonly isDetached: boolean;
}

/** Values for the events that a tap cannot see. */
export interface Assumptions {
  /** True when every call to the callee fails. */
  readonly fails: boolean;
  readonly misses: boolean;
  readonly usesFallbacks: boolean;
  readonly fillsBatches: boolean;
  readonly takesAllBranches?: boolean;
}

export function programOf(component: Component, architecture: Architecture): Program | undefined {
  const scene = sceneOf(architecture, { platform: 'containers', prefixOf: (id) => id }, () => undefined);
  const [service] = servicesOf([component], scene);
  const transparent = architecture.components.filter((each) => ['cache', 'dns', 'waf'].some((kind) => isKind(each, kind)));
  return (
    service && { ...service, deadline: viewOf<'app_server'>(component).timeout, transparent: new Set(transparent.map(({ id }) => id)) }
  );
}

export function writtenCalls({ entries, transparent }: Program): WrittenCall[] {
  const callsIn = (steps: readonly Step[] | undefined, around: Omit<WrittenCall, 'call'>): WrittenCall[] =>
    (steps ?? []).flatMap((step) => {
      if (step.do === 'work' || step.do === 'one') return [];
      if (step.do === 'outbox') return callsIn([step.row, ...step.steps], { ...around, attempts: Infinity, isDetached: true });
      if (step.do !== 'call')
        return callsIn(step.steps, { ...around, isDetached: around.isDetached || step.do === 'background' || step.do === 'parallel' });
      const attempts = around.attempts * (1 + (step.retries ?? 0)) * (step.hedgeAfter === undefined ? 1 : 2);
      const own = { ...around, call: step, attempts, timeout: step.timeout ?? around.timeout };
      const behind = transparent.has(step.to) ? callsIn(step.behind, own) : [];
      return [own, ...behind, ...callsIn(step.onMiss, around), ...callsIn(step.onFailure, around)];
    });
  return entries.flatMap(({ steps }) => callsIn(steps, { attempts: 1, timeout: undefined, isDetached: false }));
}

/** The mean first tries of some steps, and the probability that their request continues. */
interface Course {
  readonly tries: number;
  readonly continues: number;
}

const NO_CALL: Course = { tries: 0, continues: 1 };

function inSequence(courses: readonly Course[]): Course {
  return courses.reduce((a, b) => ({ tries: a.tries + a.continues * b.tries, continues: a.continues * b.continues }), NO_CALL);
}

/** Returns the mean calls to a callee in one run of the steps, without retries and hedges. A failed call ends its request. */
export function firstTries(all: readonly Step[], callee: string, { transparent }: Program, assumed: Assumptions): number {
  const ofSteps = (steps: readonly Step[] | undefined): Course => inSequence((steps ?? []).map(ofStep));

  const ofCall = (call: Call): Course => {
    const share = assumed.fillsBatches ? 1 / (call.batch?.size ?? 1) : 1;
    const goesOn = transparent.has(call.to) && (assumed.misses || call.action !== 'lookup' || call.onMiss !== undefined);
    const own = call.to === callee ? { tries: share, continues: Number(!assumed.fails) } : ofSteps(goesOn ? call.behind : []);
    const success = inSequence([own, ofSteps(assumed.misses ? call.onMiss : [])]);
    if (!call.onFailure) return success;
    const fallback = ofSteps(call.onFailure);
    return {
      tries: success.tries + (assumed.usesFallbacks ? 1 : 1 - own.continues) * fallback.tries,
      continues: success.continues + (1 - own.continues) * fallback.continues,
    };
  };

  const ofStep = (step: Step): Course => {
    switch (step.do) {
      case 'call':
        return ofCall(step);
      case 'work':
      case 'one':
        return NO_CALL;
      case 'transaction':
        return ofSteps(step.steps);
      case 'background':
        return { ...ofSteps(step.steps), continues: 1 };
      case 'outbox':
        return ofSteps([step.row, { do: 'background', steps: step.steps }]);
      case 'parallel': {
        const branches = step.steps.map(ofStep);
        return { ...inSequence(branches), tries: sum(branches.map(({ tries }) => tries)) };
      }
      case 'chance': {
        const { tries, continues } = ofSteps(step.steps);
        const probability = assumed.takesAllBranches ? 1 : step.probability;
        return { tries: probability * tries, continues: 1 - probability * (1 - continues) };
      }
      case 'choice': {
        const ways = step.steps.map(ofStep);
        if (assumed.takesAllBranches)
          return {
            tries: Math.max(0, ...ways.map(({ tries }) => tries)),
            continues: Math.max(0, ...ways.map(({ continues }) => continues)),
          };
        return { tries: sum(ways.map(({ tries }) => tries)), continues: 1 - sum(ways.map(({ continues }) => 1 - continues)) };
      }
      case 'repeat': {
        const { tries, continues } = ofSteps(step.steps);
        const runs = step.atOnce || continues === 1 ? step.times : (1 - continues ** step.times) / (1 - continues);
        return { tries: runs * tries, continues: continues ** step.times };
      }
    }
  };
  return ofSteps(all).tries;
}
