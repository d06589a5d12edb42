// Translates the calls of users into the steps of the load generator.
import { guardScopeInProgram, statedRoundTrip, userLocationSharesOf } from '../../../analysis/compile/index.js';
import { callSizeOf } from '../../../catalogue/contracts/call-size.js';
import { callRowsOf, meanRunsOfBlock, stepsAfterFailure, type CallRow } from '../../../catalogue/contracts/call-table.js';
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';
import { breakerOf } from '../../../catalogue/contracts/primitives/circuit-breaker.js';
import { withHandshake } from '../../../catalogue/contracts/primitives/tls.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { exclusiveWays, isKind, type CallStep, type Flow, type FlowStep } from '../../../model/index.js';
import type { ProgramStep } from '../../../queueing/network/index.js';
import { flowRequestOf } from '../../export/programs/flow-request.js';
import { isApplication } from '../../export/programs/software.js';
import { builtPart } from '../../../catalogue/plan/built-part.js';
import { callId } from '../../export/programs/stand-in/calls.js';
import { isProxy } from '../../export/programs/stand-in/clients.js';
import type { Role } from '../plan.js';
import type { LoadStep } from './load.js';

/** Larger bodies would measure the copying of memory. */
const MOST_BYTES = 2 ** 16;
const NOTHING: LoadStep = { do: 'sequence', steps: [] };

interface Place {
  readonly flow: Flow;
  readonly compiled: CompiledDesign;
  readonly roles: readonly Role[];
  readonly location: string | null;
  /** Collects the reasons why calls cannot be sent. */
  readonly obstacles: string[];
}

/** The steps of one request, or the reason why it cannot be sent. */
export function stepOfFlow(flow: Flow, compiled: CompiledDesign, roles: readonly Role[]): LoadStep | string {
  const obstacles = callRowsOf(flow).length > 0 ? [] : ['it has no call'];
  const choices = userLocationSharesOf(flow, compiled.architecture).map(({ location, share }) => ({
    share,
    step: sequenceOf(flow.steps, { flow, compiled, roles, location, obstacles }),
  }));
  return obstacles[0] ?? { do: 'one', choices };
}

function sequenceOf(steps: readonly FlowStep[], place: Place): LoadStep {
  return { do: 'sequence', steps: steps.map((step) => stepOf(step, place)) };
}

function stepOf(step: FlowStep, place: Place, atOnce = false): LoadStep {
  switch (step.step) {
    case 'call':
      return step.mode === 'async' ? { do: 'background', steps: [callOf(step, place)] } : callOf(step, place);
    case 'parallel':
      return { do: 'parallel', steps: step.branches.map((branch) => stepOf(branch, place, true)) };
    case 'chance':
    case 'choice':
      return {
        do: 'one',
        choices: exclusiveWays(step).map((way) => ({ share: meanRunsOfBlock(way), step: sequenceOf(way.steps, place) })),
      };
    case 'repeat':
      return { do: 'repeat', times: meanRunsOfBlock(step), atOnce, step: sequenceOf(step.steps, place) };
    case 'transaction':
      return obstacle('the load generator opens no transaction', place);
  }
}

function obstacle(reason: string, { obstacles }: Place): LoadStep {
  obstacles.push(reason);
  return NOTHING;
}

function callOf(call: CallStep, place: Place): LoadStep {
  const { flow, compiled, roles, location } = place;
  const { architecture, builder } = compiled;
  const { options, to } = call;
  const row = callRowsOf(flow).find((each) => each.call === call);
  const users = componentAt(architecture, flow.origin);
  const callee = componentAt(architecture, to);
  const role = roles.find(({ component }) => component === to);
  if (!row || !users || !callee || role?.port === undefined) return obstacle(`no process plays ${to}`, place);
  if (role.playedBy === 'product' && !isProxy(callee) && !isApplication(callee)) return obstacle(`${to} does not speak HTTP`, place);
  if (options.batch !== undefined) return obstacle('the load generator collects no `batch`', place);
  if (isKind(callee, 'cache') && (call.onMiss || call.then.length > 0)) return obstacle(`the load generator does not fill ${to}`, place);
  const { method, path } = flowRequestOf(flow, architecture);
  const stated = statedRoundTrip(call);
  const trip = stated ?? withHandshake(builder.networkDelay(users, callee, location), call, users, callee, architecture);
  const fallback = stepsAfterFailure(call);
  return {
    do: 'call',
    id: idOfCall(row, architecture),
    to,
    action: 'request',
    port: role.port,
    method,
    path: path ?? `/flows/${flow.name}`,
    bytes: Math.round(Math.min(MOST_BYTES, callSizeOf(call, users, callee, users, architecture).request)),
    // The first stand-in plays a stated `network`.
    distance: stated && role.playedBy !== 'command' ? NOTHING : waitsOf(trip),
    closesConnection: options.keep_alive === false || undefined,
    timeout: options.timeout,
    retries: options.retries,
    backoff: options.backoff,
    hedgeAfter: options.hedge_after,
    retryBudget: options.retry_budget,
    limit: options.concurrency_limit,
    breaker: options.circuit_breaker && breakerOf(call.from, options.circuit_breaker),
    scope: guardScopeInProgram(call, architecture),
    ...(fallback && { onFailure: sequenceOf(fallback, place) }),
  };
}

/** The name of a call in the header `baggage`. */
export function idOfCall(row: CallRow, architecture: CompiledDesign['architecture']): string {
  return callId(playedRow(row, architecture));
}

/** The stand-ins number the calls without those of a cache in a process. */
function playedRow(row: CallRow, architecture: CompiledDesign['architecture']): CallRow {
  const flow = builtPart(architecture, () => 1).flows.find(({ name }) => name === row.flow.name) ?? row.flow;
  const ofUsers = (each: Flow): CallRow[] => callRowsOf(each).filter(({ parent }) => !parent);
  return ofUsers(flow)[ofUsers(row.flow).indexOf(row)] ?? row;
}

function waitsOf(trip: ProgramStep | null): LoadStep {
  if (trip?.do === 'delay') return { do: 'wait', time: trip.time };
  if (trip?.do === 'sequence') return { do: 'sequence', steps: trip.steps.map(waitsOf) };
  if (trip?.do !== 'choose') return NOTHING;
  return { do: 'one', choices: trip.choices.map(({ probability, step }) => ({ share: probability, step: waitsOf(step) })) };
}
