import { loadOf } from '../../../../catalogue/kinds/edge/users/behaviour.js';
import { formatQuantity, flowShares, type Architecture, type Flow } from '../../../../model/index.js';
import { flowRequestOf } from '../../programs/flow-request.js';
import { callsInSteps } from '../../../../catalogue/contracts/call-graph.js';
import { viewsOf } from '../../../../catalogue/contracts/view.js';
import { lastingPeak, distributionMean } from '../../../../queueing/network/index.js';
import { explaining, type NoteText } from '../../../../catalogue/plan-parts/note.js';

/** The default timeout of k6, in seconds. */
const TIMEOUT = 60;

/** The request of a flow. Times are in seconds. */
export interface Request {
  readonly name: string;
  readonly share: number;
  readonly method: string;
  /** Each parameter has the form `:id`. Null for a flow whose `route` has no path. */
  readonly path: string | null;
  readonly timeout: number;
  readonly apdex: number;
}

/** Users at their peak, with their flows. */
export type Users = { readonly name: string; readonly flows: readonly Request[] } & (
  | { readonly rate: number }
  | { readonly count: number; readonly think: number }
);

type Note = (subject: string, message: NoteText) => void;

/** The users that the test plays. Each difference from the design gets a note. */
export function usersOf(architecture: Architecture, note: Note): Users[] {
  const played = viewsOf(architecture, 'users').flatMap((view): Users[] => {
    const load = loadOf(view);
    const own = architecture.flows.filter(({ origin }) => origin === view.id);
    const shares = flowShares(own);
    if (!load || view.malicious || !shares.some((share) => share > 0)) return [];
    const flows = own.flatMap((flow, index) => (shares[index] ? [requestOf(flow, shares[index], architecture, note)] : []));
    if (load.type === 'closed') {
      if (load.think.type !== 'exponential') note(view.id, 'The think time of the test is exponential, with the mean of `think`.');
      return [{ name: view.id, count: load.count, think: distributionMean(load.think), flows }];
    }
    const rate = load.rate * lastingPeak(load.shape);
    if (load.shape.type !== 'flat')
      note(
        view.id,
        explaining(
          ['shape'],
          `The test has steps in place of its \`shape\`. 100% is the highest load that lasts, ${formatQuantity(rate, 'rate')}.`,
        ),
      );
    if (load.arrivals.type !== 'poisson')
      note(
        view.id,
        explaining(['arrivals'], 'The arrivals of the test are Poisson. Remove `arrivals` while you calibrate with its results.'),
      );
    return [{ name: view.id, rate, flows }];
  });
  const sent = new Set(played.flatMap(({ flows }) => flows.map(({ name }) => name)));
  for (const { name } of architecture.flows.filter((flow) => !sent.has(flow.name)))
    note(name, 'The test leaves it out, because no users that are not `malicious` send it.');
  return played;
}

function requestOf(flow: Flow, share: number, architecture: Architecture, note: Note): Request {
  const { name, origin, properties } = flow;
  const { method, path, hasParameters } = flowRequestOf(flow, architecture);
  const calls = [...callsInSteps(flow.steps)].filter(({ from }) => from === origin);
  if (path === null) note(name, 'The test needs its path: add a `route` such as `"GET /orders/:id"`.');
  else if (hasParameters) note(name, 'The parameters of its path are random numbers. Set real values in `parameter` of the script.');
  if (['POST', 'PUT', 'PATCH'].includes(method)) note(name, `Its ${method} request has no body. Set \`body\` in the script.`);
  if (calls.length > 1 || calls.some(({ options }) => (options.retries ?? 0) > 0 || options.hedge_after !== undefined))
    note(name, `The test sends one request for it, without further calls or retries of ${origin}.`);
  const apdex = typeof properties.apdex === 'number' ? properties.apdex : 0.5;
  return { name, share, method, path, timeout: calls[0]?.options.timeout ?? TIMEOUT, apdex };
}
