// Compares an imported design with the answer for its repository.

/**
 * A component is written `name|other name|resource address`. With the other name `*`, it matches the one remaining component of its kind.
 * A line of calls is `a, b -> c, d`. With `--`, the files show a connection to a broker and either direction is right.
 */
export interface Answer {
  /** The acceptable kinds of each long-running component, as `kind|other kind`. */
  readonly components: Readonly<Record<string, string>>;
  /** One-time jobs, consoles, monitoring and topics. They and their calls are not scored, and a call can pass through them. */
  readonly optional?: readonly string[];
  /** The calls that the deployment files show. */
  readonly calls: readonly string[];
  /** True calls that the files do not show. They are not scored. */
  readonly unshown?: readonly string[];
  /** Calls that a shared role permits, and that the files neither show nor exclude. They are not scored. */
  readonly undecided?: readonly string[];
}

export interface Imported {
  readonly components: readonly { readonly id: string; readonly kind: string; readonly origin: string }[];
  /** Each call as `id -> id`. */
  readonly calls: readonly string[];
}

type Component = Imported['components'][number];

interface Label {
  readonly name: string;
  readonly names: readonly string[];
  /** Empty for an optional component. */
  readonly kinds: readonly string[];
}

/** Assumed callers, outside hosts, name servers and places are not scored, unless the answer lists them. */
const UNSCORED_KINDS = new Set(['users', 'schedule', 'external_service', 'dns', 'region', 'zone']);

const words = (name: string): string[] =>
  name
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? [];
const ownName = ({ id }: Component): string => id.slice(id.lastIndexOf('.') + 1);
const hasWords = (name: string, part: string): boolean => ` ${words(name).join(' ')} `.includes(` ${words(part).join(' ')} `);
const plainNames = ({ names }: Label): string[] => names.filter((name) => name !== '*' && !name.includes('.'));

/** A resource address matches whole segments of the origin, without indexes. */
const hasResource = ({ names }: Label, { origin }: Component): boolean =>
  names.some((name) => name.includes('.') && `.${origin.replace(/\[[^\]]*\]/g, '').replace(/[\s,:]+/g, '.')}.`.includes(`.${name}.`));
const hasName = (label: Label, component: Component): boolean =>
  plainNames(label).some((name) => [ownName(component), component.origin].some((own) => words(own).join('') === words(name).join('')));
const hasKind = ({ kinds }: Label, { kind }: Component): boolean => kinds.includes(kind);
const hasSimilarName = (label: Label, component: Component): boolean =>
  plainNames(label).some((name) => hasWords(name, ownName(component)) || hasWords(ownName(component), name));

export function labelsOf({ components, optional = [] }: Answer): Label[] {
  const label = (text: string, kinds: string[]): Label => ({ name: text.split('|')[0] ?? '', names: text.split('|'), kinds });
  return [...Object.entries(components).map(([text, kinds]) => label(text, kinds.split('|'))), ...optional.map((text) => label(text, []))];
}

/** Expands lines of calls. Each call is the list of its acceptable directions. */
export function callsOf(lines: readonly string[] = []): string[][] {
  return lines.flatMap((line) => {
    const [callers = [], callees = []] = line.split(/ -[->] /).map((side) => side.split(', '));
    return callers.flatMap((from) => callees.map((to) => [`${from} -> ${to}`, ...(line.includes(' -- ') ? [`${to} -> ${from}`] : [])]));
  });
}

/** Pairs components with labels. The exact rules come first; the others need the right kind and a single candidate on both sides. */
function match(labels: readonly Label[], components: readonly Component[]) {
  const matches = new Map<Component, Label>();
  const inexact: string[] = [];
  const freeLabels = () => labels.filter((label) => ![...matches.values()].includes(label));
  const freeComponents = () => components.filter((component) => !matches.has(component));
  for (const rule of [hasResource, hasName])
    for (const label of freeLabels()) {
      const candidates = freeComponents().filter((each) => rule(label, each) && (each.kind !== 'users' || hasKind(label, each)));
      const found = label.kinds.flatMap((kind) => candidates.filter((each) => each.kind === kind))[0] ?? candidates[0];
      if (found) matches.set(found, label);
    }
  const pair = (component: Component, label: Label) => {
    matches.set(component, label);
    inexact.push(`${component.id} is ${label.name}`);
  };
  for (const rule of [hasSimilarName, ({ names }: Label) => names.includes('*')]) {
    const fits = (label: Label, each: Component) => (label.kinds.length === 0 || hasKind(label, each)) && rule(label, each);
    for (const label of freeLabels()) {
      const [found, other] = freeComponents().filter((each) => fits(label, each));
      if (found && !other && freeLabels().filter((each) => fits(each, found)).length === 1) pair(found, label);
    }
  }
  // A store that is also a broker becomes two components, and the queue has the store's name in its own.
  for (const queue of freeComponents().filter(({ kind }) => kind === 'message_queue')) {
    const [store, other] = [...matches].filter(
      ([each, label]) => each.kind !== queue.kind && hasKind(label, queue) && hasWords(ownName(queue), ownName(each)),
    );
    if (store && !other) pair(queue, store[1]);
  }
  return { matches, inexact };
}

export function scoreImport(answer: Answer, imported: Imported) {
  const labels = labelsOf(answer);
  const required = labels.filter(({ kinds }) => kinds.length > 0);
  const { matches, inexact } = match(labels, imported.components);
  const partsOf = (label: Label) => imported.components.filter((each) => matches.get(each) === label);
  const nameOf = (component: Component) => matches.get(component)?.name ?? `${component.id} (extra)`;
  const isUnscored = (component: Component) => {
    const label = matches.get(component);
    return label ? label.kinds.length === 0 : UNSCORED_KINDS.has(component.kind);
  };
  const unscored = new Set(imported.components.filter(isUnscored).map(nameOf));
  const names = new Map(imported.components.map((each) => [each.id, nameOf(each)]));
  const edges = imported.calls.map((call) => call.split(' -> ').map((end) => names.get(end) ?? end));
  const calls = [...new Set(edges.filter((ends) => !ends.some((end) => unscored.has(end))).map((ends) => ends.join(' -> ')))];
  const relayed = edges.flatMap(([from, via = '']) =>
    unscored.has(via) ? edges.filter(([start]) => start === via).map(([, to]) => `${from} -> ${to}`) : [],
  );
  const shown = callsOf(answer.calls);
  const accepted = [...shown, ...callsOf(answer.unshown), ...callsOf(answer.undecided)].flat();
  return {
    components: required.length,
    calls: shown.length,
    lists: {
      missing: required.filter((label) => partsOf(label).length === 0).map(({ name }) => name),
      kind: required.flatMap((label) => {
        const [part] = partsOf(label);
        return part && !hasKind(label, part) ? [`${label.name} is ${part.kind}, not ${label.kinds[0]}`] : [];
      }),
      extra: imported.components.filter((each) => !matches.has(each) && !isUnscored(each)).map(({ id }) => id),
      missed: shown
        .filter((directions) => !directions.some((call) => calls.includes(call) || relayed.includes(call)))
        .map(([call]) => call),
      invented: calls.filter((call) => !accepted.includes(call)),
      inexact,
    },
  };
}
