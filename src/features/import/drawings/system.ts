// Guesses the servers and calls that a drawing stands for. It ranks the drawings of a folder, and updates a design without boxes.
import { counted, shortList } from '../../../base/index.js';
import { ensure, unique } from '../data.js';
import { isExternal, isProgram, isQueue, isRouter, isSource, isStore, setMachineCount } from '../kinds.js';
import { Budget, checkLimit } from '../limits.js';
import { assumed, noteText, type Call, type Component, type Note, type Notes, type System } from '../system.js';
import { dataFlow, isEvent, isUpkeep } from './arrows.js';
import { auxiliaryOf, componentOf, shownText } from './box-kinds.js';
import type { Arrow, Box, Drawing } from './drawing.js';

/** Groups that are a place and no system. */
const PLACE =
  /\b(?:vpc|vnet|subnets?|availability zone|az ?\w?|zone|region|security group|auto ?scaling|(?:aws|azure|google) cloud)\b|^(?:aws|azure|gcp|cloud)$/i;
const REGION = /\b[a-z]{2}-(?:north|south|east|west|central){1,2}-\d/;
/** A label of a program that both publishes and consumes. */
const BOTH_WAYS = /^(?=.*\b(?:publish|produce))(?=.*\b(?:subscribes?|consumes?)\b)/i;
const LEGEND = /^(?:legend|key)$/i;
/** An arrow at a group that would stand for more calls says too little. */
const MAX_GROUP_CALLS = 12;

/** The system that a drawing shows. */
export function drawnSystem(drawing: Drawing, notation: string, path: string, notes: Notes): System {
  const { boxes, isModel = false } = drawing;
  const upkeep = new Set(drawing.arrows.filter((arrow) => isUpkeep(arrow) && componentOf(arrow.from, notation).kind !== 'users'));
  const arrows = withoutPassages({ boxes, arrows: drawing.arrows.filter((arrow) => !upkeep.has(arrow)) });
  const groups = new Set(boxes.flatMap(groupsAround));
  const linked = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const members = new Map<Box, Component[]>();
  const byBox = new Map<Box, Component>();
  const skipped: string[] = [];
  for (const box of boxes.filter((each) => !groups.has(each))) {
    const outer = groupsAround(box);
    const titles = outer.map(({ lines }) => shownText(lines[0])).filter(Boolean);
    const component = componentOf(box, notation);
    const isPlain = component.guessed && component.kind === 'app_server';
    const isDecoration =
      isPlain &&
      (box.type === undefined || box.type === 'infrastructure node') &&
      !linked.has(box) &&
      (box.lines.length === 0 || (arrows.length > 0 && !outer.some((each) => linked.has(each))));
    if (box.shape === 'note' || isDecoration || auxiliaryOf(box) || isDecision(box) || titles.some((title) => LEGEND.test(title))) {
      if (box.lines.length > 0 && (box.shape !== 'note' || linked.has(box))) skipped.push(component.name);
      continue;
    }
    if (isPlain && titles.some((title) => /^(?:external|third.?party)\b/i.test(title))) component.kind = 'external_service';
    if (!isSource(component) && !isExternal(component))
      component.system = outer
        .map(({ lines, isPlace }) => (isPlace === true ? '' : shownText(lines[0])))
        .find((title) => title !== '' && !PLACE.test(title) && !REGION.test(title));
    component.scope = component.system;
    component.place = box.place ?? path;
    component.region = box.region ?? REGION.exec(titles.join())?.[0];
    if (component.kind !== 'function') setMachineCount(component, box.machines);
    checkLimit('components', byBox.set(box, component).size);
    for (const each of [box, ...outer]) ensure(members, each, () => []).push(component);
  }
  if (skipped.length > 0) notes.leftOut.add(`${path}: boxes that are no components: ${shortList(skipped, 4)}`);
  const components = [...byBox.values()];
  const own = components.filter((each) => !isSource(each) && !isExternal(each));
  if (own.some(({ system }) => system === undefined)) for (const each of own) each.keepsSystem = true;
  const ask = (question: string): void => {
    notes.questions.add('call', `${path}: ${question}`, [path]);
  };
  const reversed = dataFlow(isModel ? [] : arrows, byBox);
  if (reversed.size > 0) ask('Do the arrows from the stores towards the users show data? The calls are assumed to go the other way.');
  const turned = arrows.map((arrow) => (reversed.has(arrow) ? { ...arrow, from: arrow.to, to: arrow.from } : arrow));
  const calls = callsOf({ boxes, arrows: turned, isModel }, members, groups, ask);
  const unused = [
    ...[...upkeep, ...arrows.filter(({ from, to }) => isModel && !(members.has(from) && members.has(to)))].map(({ from, to }) => [
      from.lines[0],
      to.lines[0],
    ]),
    ...calls.filter(({ to }) => isSource(to)).map(({ from, to }) => [from.name, to.name]),
  ].flatMap((ends) => (ends.includes(undefined) ? [] : ends.map((end) => shownText(end)).join(' -> ')));
  if (unused.length > 0) notes.leftOut.add(`${path}: arrows that are no calls: ${shortList(unique(unused), 4)}`);
  // A person who only uses a browser is the same source as the browser.
  const callers = new Set(calls.flatMap(({ from, to }) => (isSource(to) ? [] : from)));
  const idle = new Set(calls.flatMap(({ from }) => (isSource(from) && !callers.has(from) ? from : [])));
  return withReplicas(
    components.filter((each) => !idle.has(each)),
    calls.filter(({ to }) => !isSource(to)),
  );
}

function isDecision({ lines }: Box): boolean {
  return lines.at(-1)?.endsWith('?') === true;
}

/** The arrows, with those into a decision or a part of the network continued to its targets. */
function withoutPassages({ boxes, arrows }: Drawing): Arrow[] {
  const passages = new Set(boxes.filter((box) => isDecision(box) || auxiliaryOf(box) === 'passage'));
  const outgoing = Map.groupBy(arrows, ({ from }) => from);
  let steps = 0;
  return arrows.flatMap((arrow) => {
    if (passages.has(arrow.from)) return [];
    const reached = new Set([arrow.to]);
    for (const each of reached) {
      const next = passages.has(each) ? (outgoing.get(each) ?? []) : [];
      checkLimit('arrows', (steps += next.length));
      for (const { to } of next) reached.add(to);
    }
    return [...reached].map((to) => ({ ...arrow, to }));
  });
}

/** From the inside. Mermaid allows two subgraphs to mention each other. */
function groupsAround(box: Box): Box[] {
  const chain = new Set<Box>();
  for (let each = box.parent; each && !chain.has(each); each = each.parent) checkLimit('nesting', chain.add(each).size);
  return [...chain];
}

/** The position of a kind on the way of a request. */
function depthOf(component: Component): number {
  return [isSource, isRouter, isProgram, () => true].findIndex((is) => is(component));
}

function callsOf(
  { arrows, isModel = false }: Drawing,
  members: ReadonlyMap<Box, readonly Component[]>,
  groups: ReadonlySet<Box | undefined>,
  ask: (question: string) => void,
): Call[] {
  const budget = new Budget();
  const calls: Call[] = [];
  const callees = new Map<Component, Set<Component>>();
  const add = (call: Call): void => {
    const { from, to } = call;
    if (isQueue(from) && isExternal(to)) {
      ask(`Which worker takes the messages of ${from.name} to ${to.name}?`);
      return;
    }
    // The second arrow between two components is the response.
    const mayRespond = !isModel || /^(?:return|respon|repl[yi])/i.test(noteText(call.note));
    if (from === to || (mayRespond && callees.get(to)?.has(from) === true && !isQueue(from) && !isQueue(to) && call.async !== true)) return;
    ensure(callees, from, () => new Set()).add(to);
    calls.push(typeof call.note === 'string' ? { ...call, note: noteOfLabel(call.note) } : call);
  };
  const isAtGroup = ({ from, to }: Arrow): boolean => groups.has(from) || groups.has(to);
  for (const arrow of [...arrows.filter((each) => !isAtGroup(each)), ...arrows.filter(isAtGroup)]) {
    let [sources = [], targets = []] = [members.get(arrow.from), members.get(arrow.to)];
    if (isAtGroup(arrow)) {
      const calledBy = (some: readonly Component[]): Set<Component> => new Set(some.flatMap((each) => [...(callees.get(each) ?? [])]));
      const [reached, inner] = [calledBy(sources), calledBy(targets)];
      budget.spend(10 * (sources.length + targets.length + reached.size + inner.size));
      // An arrow between their members says the same more exactly.
      if (targets.some((each) => reached.has(each))) continue;
      if (groups.has(arrow.from) && sources.some(isProgram)) sources = sources.filter(isProgram);
      if (groups.has(arrow.to)) targets = targets.filter((each) => !inner.has(each));
      if (targets.some((each) => depthOf(each) < 3)) targets = targets.filter((each) => depthOf(each) < 3);
      // In C4, a relationship of a system is that of some of its containers.
      const most = isModel && !sources.every(isSource) ? 1 : MAX_GROUP_CALLS;
      if (sources.length * targets.length > most || targets.length === 0) {
        ask(`Which calls does the arrow from ${shownText(arrow.from.lines[0])} to ${shownText(arrow.to.lines[0])} stand for?`);
        continue;
      }
    }
    for (const from of sources)
      for (const to of targets) {
        const call = callOf(from, to, arrow, isModel);
        add(isAtGroup(arrow) ? { ...call, ...assumed('the arrow is drawn at a group') } : call);
        if (isQueue(to) && isProgram(from) && BOTH_WAYS.test(arrow.label)) add({ ...call, from: call.to, to: call.from });
      }
  }
  return calls;
}

/** The label of an arrow can state an assumption as the comments of a design do. */
function noteOfLabel(label: string): Note {
  const found = /^assumed(?:: (.*))?$/s.exec(label);
  return found ? assumed(found[1]).note : label;
}

/** Arrows often show the way of the data. A call goes from the client to the store, and from a queue to its consumer. */
function callOf(from: Component, to: Component, { label, isDashed, isDirected }: Arrow, isModel: boolean): Call {
  const note = shownText(label) || undefined;
  if (isStore(from) && from.kind === to.kind && (/replica|standby|secondary/i.test(`${note} ${to.name}`) || from.name === to.name))
    return { from, to, replicates: true };
  if (isQueue(to) && isProgram(from) && /^(?:consum|subscrib|read|receiv|listen|poll|pull|dequeu)/i.test(note ?? ''))
    return { from: to, to: from, note };
  const triggers = isEvent(label) || (to.kind === 'function' && from.kind !== 'sql_database' && from.kind !== 'cache');
  const isBackwards = isDirected ? isStore(from) && (isProgram(to) || isRouter(to)) && !triggers : depthOf(from) > depthOf(to);
  const [client, server] = isBackwards ? [to, from] : [from, to];
  if (!isDirected && isQueue(server) && isProgram(client)) return { from: client, to: server, note: note ?? 'a line', undirected: true };
  const isAsync =
    isStore(client) || /\basync/i.test(note ?? '') || (isDashed && (isModel || (isDirected && isProgram(client) && !isStore(server))));
  return { from: client, to: server, note, async: isAsync };
}

/** Boxes such as `Web 1` and `Web 2` with the same neighbours are one component, and so are a database and its replicas. */
function withReplicas(components: readonly Component[], all: readonly Call[]): System {
  const stemOf = ({ name }: Component): string => name.replace(/[ _#-]{0,3}\d{1,3}$|[ _-][A-C]$/, '');
  const calls = all.filter(({ replicates }) => replicates !== true);
  const [incoming, outgoing] = [Map.groupBy(calls, ({ to }) => to), Map.groupBy(calls, ({ from }) => from)];
  const keyOf = (component: Component): unknown => {
    const callers = incoming.get(component)?.map(({ from }) => from) ?? [];
    const isBalanced = callers.some((each) => each.kind === 'load_balancer' || isQueue(each));
    if (!isProgram(component) || component.kind === 'function' || !isBalanced) return component;
    const neighbours = [callers, outgoing.get(component)?.map(({ to }) => to) ?? []].map((some) => unique(some.map(stemOf)).sort());
    return JSON.stringify([stemOf(component), component.kind, component.system, component.region, neighbours]);
  };
  const primaries = new Map<Component, Component>();
  const primaryOf = (component: Component): Component => primaries.get(component) ?? component;
  const hasReplicas = new Set<Component>();
  for (const { from, to, replicates } of all) {
    if (replicates !== true || hasReplicas.has(to) || primaryOf(from) === to) continue;
    primaries.set(to, primaryOf(from));
    hasReplicas.add(primaryOf(from));
  }
  for (const [first, ...others] of Map.groupBy(components, keyOf).values()) for (const each of others) primaries.set(each, first ?? each);
  const merged = Map.groupBy(components, primaryOf);
  for (const [component, { length }] of merged) {
    if (length === 1) continue;
    component.name = stemOf(component) || component.name;
    setMachineCount(component, length, `drawn as ${counted(length, 'shape')}`);
  }
  return { components: [...merged.keys()], calls: calls.map((call) => ({ ...call, from: primaryOf(call.from), to: primaryOf(call.to) })) };
}
