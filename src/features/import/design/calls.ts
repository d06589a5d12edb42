import { shortList, sum } from '../../../base/index.js';
import { only, unique } from '../data.js';
import { isExternal, isProgram, isQueue, isRouter, isSource, isStore, isTelemetry } from '../kinds.js';
import { alsoAssumed, assumed, noteText, set, type Call, type Component, type Notes, type System } from '../system.js';
import { snakeCase } from '../words.js';

/** The calls of the design, each once. Telemetry becomes properties, and connections to queues get a direction. */
export function settleCalls({ components, calls: all }: System, notes: Notes): Call[] {
  const isOwn = ownAddresses(all);
  const requests = all.filter(
    (call) => call.from !== call.to && !isOwn(call) && !isSource(call.to) && !takeTelemetry(call) && !takeAuthorizer(call),
  );
  const incoming = Map.groupBy(requests, ({ to }) => to);
  const isDirected = (a: Component, b: Component): boolean =>
    incoming.get(b)?.some(({ from, undirected }) => from === a && undirected !== true) === true;
  // A program that nothing else gives work probably gets it from the queue.
  const isIdle = (client: Component): boolean =>
    isProgram(client) &&
    !incoming.has(client) &&
    client.exposed !== true &&
    client.kind !== 'web_server' &&
    client.duty?.role !== 'scheduler' &&
    !/produce|publish|api|beat$|scheduler/i.test(client.name);
  // A queue between two servers needs a consumer. The server with a database is taken to store the messages of the one without.
  const keepers = new Set(requests.filter(({ to }) => isStore(to) && to.kind !== 'cache').map(({ from }) => from));
  const senders = new Set(requests.map(({ from }) => from));
  const storesMessages = (client: Component, queue: Component): boolean => {
    const uses = incoming.get(queue) ?? [];
    if (!keepers.has(client) || senders.has(queue) || client.exposed === true) return false;
    const other = only(unique(uses.map(({ from }) => from)).filter((each) => each !== client));
    return other !== undefined && isProgram(other) && other.kind !== 'worker' && !isIdle(other) && !keepers.has(other);
  };
  const directed = requests.flatMap((call): Call[] => {
    const { from: client, to: queue } = call;
    if (call.undirected !== true || isSource(client)) return [call];
    if (isDirected(client, queue) || isDirected(queue, client)) return [];
    const hasPublisher =
      incoming
        .get(queue)
        ?.some(({ from, undirected }) => undirected !== true || (from.kind !== 'worker' && !isIdle(from) && !isDirected(queue, from))) ===
      true;
    // The programs of one image have one broker, and their worker is its consumer.
    const hasWorker =
      client.kind !== 'worker' &&
      client.image !== undefined &&
      incoming.get(queue)?.some(({ from }) => from.kind === 'worker' && from.image === client.image) === true;
    if (hasWorker && client.duty?.role === 'controller') return [];
    if (client.kind === 'worker' || (!hasWorker && isIdle(client) && hasPublisher) || storesMessages(client, queue))
      return [{ from: queue, to: client, ...alsoAssumed(call, 'it consumes') }];
    return [{ from: client, to: queue, ...alsoAssumed(call, 'it publishes') }];
  });
  const calls = [...Map.groupBy(directed, ({ from }) => from).values()]
    .flatMap((own) => [...Map.groupBy(own, ({ to }) => to).values()])
    .flatMap((same) =>
      same.slice(0, 1).map((call) => ({
        ...call,
        count: sum(same.map(({ count = 0 }) => count)),
        async: isQueue(call.from) || same.some(({ async }) => async),
      })),
    );
  for (const [component, own] of Map.groupBy(calls, ({ to }) => to)) {
    if (component.guessed && component.kind === 'app_server' && own.every(({ from }) => isQueue(from))) component.kind = 'worker';
  }
  for (const component of components) {
    if (component.kind === 'alertmanager') set(component, 'receiver', '"oncall"', assumed());
  }
  const connected = new Set<unknown>([
    ...calls.flatMap(({ from, to }) => [from, to]),
    ...components.flatMap(({ properties }) => [...properties.values()].flatMap(({ value }) => value)),
  ]);
  const alone = components.filter(
    (each) => !connected.has(each) && !isTelemetry(each) && each.exposed !== true && !each.properties.has('follows'),
  );
  if (alone.length > 0 && components.length > 1)
    notes.questions.add(
      'call',
      `Who calls ${shortList(
        alone.map(({ name }) => name),
        12,
      )}? The sources do not say. Import traces too, or add the calls.`,
      [...alone.flatMap(({ leads = [] }) => leads.slice(0, alone.length > 1 ? 1 : 3)), ...alone],
    );
  return calls;
}

/** Finds the settings with the public address of a program, which it puts into links: they name a router that leads back to it. */
function ownAddresses(calls: readonly Call[]): (call: Call) => boolean {
  const outgoing = Map.groupBy(calls, ({ from }) => from);
  return ({ from, to, note = '', count }) => {
    if (!isProgram(from) || !isRouter(to) || count !== undefined) return false;
    const reached = new Set([to]);
    for (const each of reached) if (isRouter(each)) for (const call of outgoing.get(each) ?? []) reached.add(call.to);
    const isOnly = [...reached].every((each) => each === from || isRouter(each));
    return (
      reached.has(from) &&
      (isOnly ||
        /^(?:(?:app|site|root|base|external|frontend|web|host|server|ui)_)+(?:url|uri|host|name|domain)$/.test(snakeCase(noteText(note))))
    );
  };
}

/** A gateway verifies tokens without a call for each request, so its connection to the provider is a property. */
function takeAuthorizer({ from, to }: Call): boolean {
  const isAuthorizer = from.kind === 'api_gateway' && to.kind === 'identity_provider' && from.properties.has('authentication');
  if (isAuthorizer) set(from, 'identity_provider', to);
  return isAuthorizer;
}

/** The property for a connection between observability components, by the kinds of both ends. */
const PIPELINES: readonly (readonly [RegExp, string])[] = [
  [/^grafana |^thanos prometheus$/, 'sources'],
  [/^(?:otel_collector|fluent\w+) (?:otel_collector|fluentd|jaeger|tempo|loki|prometheus|search_engine)$/, 'exports_to'],
  [/^prometheus (?!alertmanager|thanos)/, 'scrapes'],
];

/** Turns a connection from or to an observability component into a property. False for other calls. */
function takeTelemetry({ from, to }: Call): boolean {
  if (!isTelemetry(from) && !isTelemetry(to)) return false;
  // The properties of a pipeline accept no external service.
  if (isExternal(to)) return true;
  const property = PIPELINES.find(([pattern]) => pattern.test(`${from.kind} ${to.kind}`))?.[1];
  if (property !== undefined) {
    const before = [from.properties.get(property)?.value ?? []].flat().filter((each) => typeof each !== 'string');
    set(from, property, unique([...before, to]));
  } else if (from.kind === 'prometheus' && to.kind === 'alertmanager') set(from, 'alerts_to', to);
  else if (/^(?:loki|tempo|thanos)$/.test(from.kind) && to.kind === 'object_storage') set(from, 'store', to);
  else if ((isProgram(from) || isRouter(from)) && to.kind === 'otel_collector') set(from, 'instrument', '[metrics, logs, traces]');
  else if (isProgram(from) && /^(?:jaeger|tempo)$/.test(to.kind) && !from.properties.has('instrument')) set(from, 'instrument', '[traces]');
  return true;
}
