import {
  formatQuantity,
  quantityLiteral,
  calledName,
  isInherited,
  withoutStandbys,
  type Architecture,
  type Component,
  type Dimension,
  type FaultEvent,
  type Flow,
  assignmentTexts,
} from '../../model/index.js';
import type { Scenario, Span, Target, Value } from '../../model/index.js';
import { assumedIn, assumedInFlow } from './assumptions.js';
import { callText, flatCalls, plainConnections, shareOf, type CallSettings, type FlatCall } from './calls.js';
import { canonical, eventText, experimentText, isRecord, isUnedited, SAME_NAMES, settingsOf, type Names } from './canonical.js';
import type { Edit, Mark, Place, PropertyChange } from './comparison.js';
import type { Label } from './design.js';
import { renamesOf } from './matching.js';
import type { Sides } from './sides.js';
import { computedText, fieldText, valueText, written } from './value-text.js';
import { faultedMembers } from './systems.js';

/** The edits that change the meaning of a design. Names, titles, order and spelling do not. */
export function editsOf(sides: Sides): Edit[] {
  return [...componentEdits(sides), ...flowEdits(sides), ...callEdits(sides), ...scenarioEdits(sides)];
}

export function placeOf({ file, start }: Span, label: Label): Place {
  return { file: label(file), line: start.line + 1 };
}

/** The parts of both designs side by side: those of the new design in its order, then the removed ones. */
export function aligned<T>(
  before: readonly T[],
  after: readonly T[],
  nameOf: (part: T) => string,
  matched: ReadonlyMap<string, string>,
): { readonly old: T | null; readonly current: T | null; readonly part: T }[] {
  const byNewName = new Map(before.map((part) => [matched.get(nameOf(part)), part]));
  return [
    ...after.map((part) => ({ old: byNewName.get(nameOf(part)) ?? null, current: part, part })),
    ...before.flatMap((part) => (matched.has(nameOf(part)) ? [] : [{ old: part, current: null, part }])),
  ];
}

function markOf(old: object | null, current: object | null): Mark {
  return old === null ? 'added' : current === null ? 'removed' : 'changed';
}

function isEdit({ change, properties }: Edit): boolean {
  return change !== 'changed' || properties.length > 0;
}

function componentEdits(sides: Sides): Edit[] {
  const { before, after, matching, label } = sides;
  const hasRenames = renamesOf(matching).length > 0;
  return aligned(before.components, after.components, ({ id }) => id, matching.components)
    .filter(({ old, current }) => hasRenames || !old || !current || !isUnedited(old, current) || assumedIn(old) !== assumedIn(current))
    .map(({ old, current, part }): Edit => {
      const all =
        old && current ? [...propertyChanges(old, current, sides), ...changed('assumed', assumedIn(old), assumedIn(current))] : [];
      // The edit of an original or of a plan stands for its effects on a derived component.
      const properties = all.filter(({ name }) => ![old, current].every((each) => each && isInherited(each, name.replace(/\..*/, ''))));
      const first = current?.written.find(({ name }) => name === properties[0]?.name.split('.')[0]);
      const place = placeOf(first?.source ?? part.nameSource, label);
      const { id, kind } = part;
      return {
        subject: 'component',
        change: markOf(old, current),
        name: id,
        kind,
        components: [id],
        flows: [],
        properties,
        ...place,
      };
    })
    .filter(isEdit);
}

function propertyChanges(old: Component, current: Component, { before, after, matching }: Sides): PropertyChange[] {
  const [was, is] = [settingsOf(before, old, matching.names), settingsOf(after, current, SAME_NAMES)];
  // Another kind has other defaults. Only written values are edits then.
  const isShown = (name: string): boolean =>
    was.kind === is.kind || name === 'kind' || name === 'in' || [...old.written, ...current.written].some((each) => each.name === name);
  const names = [...new Set([...Object.keys(was), ...Object.keys(is)])];
  return names
    .filter((name) => canonical(was[name]) !== canonical(is[name]) && isShown(name))
    .flatMap((name) => {
      const texts = (text: typeof valueText): PropertyChange => ({
        name,
        before: was[name] === undefined ? null : text(before, old, name, was[name]),
        after: is[name] === undefined ? null : text(after, current, name, is[name]),
      });
      const change = texts(valueText);
      // The text is the same when a file of measured values changed.
      return change.before === change.after ? texts(computedText) : byField(change, was[name], is[name]);
    });
}

/** Splits the change of a record into those of its fields, if the texts have them. */
function byField(change: PropertyChange, before: Value | undefined, after: Value | undefined): PropertyChange[] {
  if (!isRecord(before) || !isRecord(after)) return [change];
  const fields = [...new Set([...Object.keys(before), ...Object.keys(after)])]
    .filter((field) => canonical(before[field]) !== canonical(after[field]))
    .map((field) => ({ name: `${change.name}.${field}`, before: fieldText(change.before, field), after: fieldText(change.after, field) }));
  return fields.every((each) => each.before !== each.after) ? fields : [change];
}

function changed(name: string, before: string | null, after: string | null): PropertyChange[] {
  return before === after ? [] : [{ name, before, after }];
}

function flowEdits({ before, after, matching, label }: Sides): Edit[] {
  const { names } = matching;
  const share = (architecture: Architecture, flow: Flow): string => formatQuantity(shareOf(architecture, flow), 'percent');
  const priority = ({ properties }: Flow): string => written(properties.priority ?? 'normal', 'number');
  return aligned(before.flows, after.flows, ({ name }) => name, matching.flows)
    .map(({ old, current, part }): Edit => {
      const properties =
        old && current
          ? [
              ...changed('share', share(before, old), share(after, current)),
              ...changed('priority', priority(old), priority(current)),
              ...changed('assumed', assumedInFlow(old, names), assumedInFlow(current, SAME_NAMES)),
            ]
          : [];
      const components = [current?.origin ?? names.component(part.origin)];
      const place = placeOf(part.nameSource, label);
      return { subject: 'flow', change: markOf(old, current), name: part.name, kind: null, components, flows: [], properties, ...place };
    })
    .filter(isEdit);
}

/** The same edit of a call in several flows is one edit. */
function callEdits({ matching, label, ...sides }: Sides): Edit[] {
  const [before, after] = [withoutStandbys(sides.before), withoutStandbys(sides.after)];
  const { names } = matching;
  const all = [
    ...aligned(before.flows, after.flows, ({ name }) => name, matching.flows).flatMap(({ old, current, part }) =>
      callEditsIn([part.name], old ? flatCalls(old, names, before) : [], current ? flatCalls(current, SAME_NAMES, after) : [], label),
    ),
    ...callEditsIn([], plainConnections(before, names), plainConnections(after, SAME_NAMES), label),
  ];
  const groups = Map.groupBy(all, ({ change, name, properties }) => canonical([change, name, properties]));
  return [...groups.values()].flatMap(([first, ...others]) =>
    first ? [{ ...first, flows: [...new Set([first, ...others].flatMap(({ flows }) => flows))] }] : [],
  );
}

function callEditsIn(flows: readonly string[], before: readonly FlatCall[], after: readonly FlatCall[], label: Label): Edit[] {
  const [old, current] = [new Set(before), new Set(after)];
  const edit = (change: Mark, call: FlatCall, properties: readonly PropertyChange[]): Edit => {
    const { from, to, settings, source } = call;
    const operation = calledName(call);
    const name = `${from} ${settings.mode === 'async' ? '~>' : '->'} ${to}${operation === null ? '' : `: ${operation}`}`;
    return { subject: 'call', change, name, kind: null, components: [from, to], flows, properties, ...placeOf(source, label) };
  };
  const identities: readonly ((call: FlatCall) => string)[] = [
    callText,
    (call) => canonical([call.from, call.to, calledName(call), call.settings.when]),
    (call) => canonical([call.from, call.to, calledName(call)]),
    ({ from, to }) => canonical([from, to]),
  ];
  const edits: Edit[] = [];
  for (const identity of identities) {
    const candidates = Map.groupBy(old, identity);
    for (const call of current) {
      const former = candidates.get(identity(call))?.find((each) => old.has(each));
      if (!former) continue;
      old.delete(former);
      current.delete(call);
      edits.push({ ...edit('changed', call, callChanges(former, call)), formerCall: formerCallOf(former) });
    }
  }
  return [
    ...edits.filter(isEdit),
    ...[...current].map((call) => edit('added', call, changed('when', null, call.settings.when ?? null))),
    ...[...old].map((call) => ({
      ...edit('removed', call, changed('when', call.settings.when ?? null, null)),
      formerCall: formerCallOf(call),
    })),
  ];
}

function formerCallOf({ settings: { mode }, operation, endpoint, on }: FlatCall): NonNullable<Edit['formerCall']> {
  return { mode, operation, ...(endpoint !== undefined && { endpoint }), ...(on && { on }) };
}

const CALL_SETTINGS: Readonly<Record<keyof CallSettings, Dimension>> = {
  mode: 'number',
  when: 'number',
  parallel: 'number',
  transaction: 'number',
  timeout: 'duration',
  retries: 'number',
  backoff: 'duration',
  hedge_after: 'duration',
  optional: 'number',
  circuit_breaker: 'number',
  concurrency_limit: 'number',
  retry_budget: 'percent',
  batch: 'number',
  linger: 'duration',
  item_time: 'duration',
  await: 'number',
  priority: 'number',
  delay: 'duration',
  size: 'size',
  request: 'size',
  response: 'size',
  protocol: 'number',
  keep_alive: 'number',
  connections: 'number',
  forward_client: 'number',
  personal: 'number',
  fan_out: 'number',
  network: 'duration',
  errors: 'percent',
  units: 'number',
  record: 'number',
  insert: 'number',
  idempotency_key: 'number',
  read_from: 'number',
  lock: 'duration',
  pending: 'number',
  form: 'duration',
  conditional: 'number',
  atomic: 'number',
  outbox: 'number',
  signed_by: 'number',
  key_prefix: 'number',
  key_suffix: 'number',
  envelope: 'number',
};

function breakerText({
  errors,
  window,
  open_for: open,
  half_open: trials,
  min_calls: least,
}: NonNullable<CallSettings['circuit_breaker']>): string {
  const times = `window: ${written(window, 'duration')}, open_for: ${written(open, 'duration')}`;
  return `{ errors: ${written(errors, 'percent')}, ${times}, half_open: ${trials}${least === undefined ? '' : `, min_calls: ${least}`} }`;
}

function callChanges(before: FlatCall, after: FlatCall): PropertyChange[] {
  const settings = (Object.keys(CALL_SETTINGS) as (keyof CallSettings)[]).flatMap((name) => {
    const text = ({ settings: { [name]: value, circuit_breaker: breaker } }: FlatCall): string | null => {
      if (value === undefined) return null;
      return breaker && name === 'circuit_breaker' ? breakerText(breaker) : written(value, CALL_SETTINGS[name]);
    };
    return changed(name, text(before), text(after));
  });
  const times = ({ times: count }: FlatCall): string => formatQuantity(count, 'number');
  return [
    ...changed('endpoint', before.endpoint ?? null, after.endpoint ?? null),
    ...changed('operation', before.operation, after.operation),
    ...changed('calls per request', times(before), times(after)),
    ...settings,
  ];
}

function scenarioEdits({ before, after, matching, label }: Sides): Edit[] {
  const { names } = matching;
  return aligned(before.scenarios, after.scenarios, ({ name }) => name, matching.scenarios)
    .map(({ old, current, part }): Edit => {
      const isChanged = old && current && experimentText(old, names) !== experimentText(current, SAME_NAMES);
      const members =
        old && current ? changed('systems', faultedMembers(old, before, names), faultedMembers(current, after, SAME_NAMES)) : [];
      const targets = [
        ...(old?.events ?? []).map(({ target }) => names.component(target.component)),
        ...(current?.events ?? []).map(({ target }) => target.component),
      ];
      return {
        subject: 'scenario',
        change: markOf(old, current),
        name: part.name,
        kind: null,
        components: [...new Set(targets)],
        flows: [],
        properties: isChanged ? scenarioChanges(old, current, names) : members,
        ...placeOf(part.nameSource, label),
      };
    })
    .filter(isEdit);
}

function scenarioChanges(before: Scenario, after: Scenario, names: Names): PropertyChange[] {
  const list = (texts: readonly string[]): string | null => (texts.length > 0 ? texts.join(', ') : null);
  const duration = ({ properties }: Scenario): string | null =>
    properties.duration === undefined ? null : written(properties.duration, 'duration');
  const load = (scenario: Scenario, own: Names): string | null =>
    list(scenario.load.map(({ users, factor }) => `${own.component(users)} * ${formatQuantity(factor, 'number')}`).sort());
  const onlyIn = (scenario: Scenario, own: Names, other: Scenario, others: Names): string | null => {
    const shared = new Set(other.events.map((event) => eventText(event, others)));
    return list(scenario.events.filter((event) => !shared.has(eventText(event, own))).map((event) => faultText(event, own)));
  };
  return [
    ...changed('load', load(before, names), load(after, SAME_NAMES)),
    ...changed('constants', list(assignmentTexts(before).sort()), list(assignmentTexts(after).sort())),
    ...changed('duration', duration(before), duration(after)),
    ...changed('faults', onlyIn(before, names, after, SAME_NAMES), onlyIn(after, SAME_NAMES, before, names)),
  ];
}

function faultText({ at, fault, target, other, amount, duration, flaw, level, flow }: FaultEvent, names: Names): string {
  const end = ({ component, part, index }: Target): string =>
    `${names.component(component)}${part === null ? '' : `.${part}`}${index === null ? '' : `(${index})`}`;
  return [
    `at ${quantityLiteral(at, 'duration')}: ${fault.replace('_share', '')} ${flow === undefined ? end(target) : names.flow(flow)}`,
    ...(other ? [`-> ${end(other)}`] : []),
    ...(flaw ? [flaw] : []),
    ...(level === undefined ? [] : [`to ${quantityLiteral(level, fault === 'slow' ? 'duration' : 'rate')}`]),
    ...(amount === null || level !== undefined ? [] : [`(${formatQuantity(amount, 'number')})`]),
    ...(duration === null ? [] : [`for ${quantityLiteral(duration, 'duration')}`]),
  ].join(' ');
}

/** The properties of a program, which only exports read. */
const OF_PROGRAM =
  /^(?:image|command|port|health_path|handler|layers|cpu_architecture|payload_format|env|secrets|built_in_tls|writable|migration|mount_path|file_owner)(?:\.|$)/;

/** False for an edit of a scenario, and for one that only changes the program of a component. */
export function changesSystem({ subject, change, properties }: Edit): boolean {
  if (subject === 'scenario') return false;
  return subject !== 'component' || change !== 'changed' || properties.some(({ name }) => !OF_PROGRAM.test(name));
}
