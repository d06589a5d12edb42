// The own work of a store for a call. It comes from the behaviour of its kind, which the simulation runs too.
import { stepsForAllItems } from '../../../analysis/compile/index.js';
import type { IncomingCall } from '../../../catalogue/contracts/behaviour.js';
import { callPathTo, type CallRow } from '../../../catalogue/contracts/call-table.js';
import { EMPTY_STEP } from '../../../catalogue/contracts/primitives/steps.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import { refusesRecord, serverTimeout } from '../../../catalogue/kinds/engine-limits.js';
import { behaviourOf } from '../../../catalogue/kinds/registry.js';
import type { Component } from '../../../model/index.js';
import type { ProgramStep } from '../../../queueing/network/index.js';
import { bytesOf } from '../../export/programs/stand-in/calls.js';
import type { Work } from '../../export/programs/stand-in/program/rehearsal/store/store.js';
import type { Scene } from '../../export/programs/stand-in/scene.js';

export function workOf(row: CallRow, items: number, store: Component, scene: Scene): Work[] {
  const { call, flow } = row;
  const { builder } = scene.compiled;
  if (refusesRecord(store, call, scene.architecture)) return [{ do: 'refuse', status: 413 }];
  const { request, response } = bytesOf(row, store, scene);
  const blocks = callPathTo(row).flatMap((each) => (each.parent === row.parent ? each.blocks : []));
  const visit: IncomingCall = {
    call,
    items,
    bytes: items * (request + response),
    responseBytes: items * response,
    caller: call.from,
    location: null,
    origin: flow.origin,
    isUnsafe: false,
    transaction: blocks.some((block) => block.step === 'transaction' && block.database === store.id) ? { hasLock: false } : null,
    then: () => EMPTY_STEP,
    onMiss: null,
    onFailure: null,
    answered: (body) => stepsForAllItems(body, store, visit, builder),
  };
  const work = translated(behaviourOf(store)?.visit(viewOf(store), visit, builder) ?? EMPTY_STEP, store.id, store, scene);
  return limited(work, serverTimeout(store, call) ?? null);
}

/** The work at the start of a transaction. */
export function beginOf(store: Component, scene: Scene): Work[] {
  const step = behaviourOf(store)?.transaction?.(viewOf(store), scene.compiled.builder).connected(EMPTY_STEP);
  return translated(step ?? EMPTY_STEP, store.id, store, scene);
}

function limited(work: Work[], seconds: number | null): Work[] {
  return seconds === null ? work : [{ do: 'timeout', seconds, work }];
}

/** `name` distinguishes the kept draws of a request. */
function translated(step: ProgramStep, name: string, store: Component, scene: Scene): Work[] {
  const inner = (each: ProgramStep, index = 0): Work[] => translated(each, `${name}.${index}`, store, scene);
  switch (step.do) {
    case 'sequence':
      return step.steps.flatMap(inner);
    case 'serve': {
      const { station, time } = step;
      // The cores of a follower are in another process.
      return [scene.compiled.builder.stationAt(station).owner === store.id ? { do: 'serve', station, time } : { do: 'delay', time }];
    }
    case 'delay':
      return [{ do: 'delay', time: step.time }];
    case 'limit':
      return [{ do: 'limit', limiter: step.limiter, tokens: step.tokens ?? 1 }];
    case 'refuse': {
      const choices = [{ weight: step.probability, work: [{ do: 'refuse', status: step.cause ? 503 : 403 } as const] }];
      return step.quorum ? [] : [{ do: 'choose', name, keptBy: step.isKept && 'seed', choices }];
    }
    case 'fork':
      return [{ do: 'fork', need: step.need, branches: step.branches.map(inner) }];
    case 'choose': {
      const choices = step.choices.map((choice) => ({ weight: choice.probability, work: inner(choice.step) }));
      return [{ do: 'choose', name, keptBy: step.outageOf === undefined ? step.isKept && 'seed' : 'luck', choices }];
    }
    case 'repeat':
      return [{ do: 'repeat', times: step.times, work: inner(step.body) }];
    case 'spawn':
      return [{ do: 'spawn', work: inner(step.body) }];
    case 'call':
      return limited(step.pool === undefined ? inner(step.body) : [{ do: 'hold', pool: step.pool, work: inner(step.body) }], step.timeout);
    // These follow the data, or belong to callers, balancers and queues.
    case 'lookup':
    case 'put':
    case 'commit':
    case 'read':
    case 'record':
    case 'collect':
    case 'shed':
    case 'publish':
      return [];
  }
}
