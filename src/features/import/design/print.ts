import { counted, oneLine, shortList } from '../../../base/index.js';
import { errorsText } from '../../../analysis/measure/index.js';
import { ensure, unique } from '../data.js';
import { isExternal, isProgram, isQueue, isRouter, isSource, isTelemetry } from '../kinds.js';
import { withoutSecrets } from '../secrets/index.js';
import { callsIn, isChance, noteText, type CallStep, type Component, type Note, type Property, type Step } from '../system.js';
import { duration, quoted, rounded, snakeCase } from '../words.js';
import { ASSUMED_DEFAULTS, besideMark } from './assumptions.js';
import { unusedIn, type Environment } from './environments.js';
import { OTHER_CLIENTS, type Flow } from './flows.js';
import { roundedShares } from './load.js';
import { isCall, wholeText, type Drawn } from './picture.js';
import { headsOfWays } from './ways.js';

/** The line length of the formatter. */
const WIDTH = 140;
/** Names that would be read as something else in a value or at the start of a line. */
const RESERVED = ['on', 'off', 'default', 'parallel', 'repeat'];

/** The facts about a design beside its components and flows. */
export interface Heading {
  readonly title: string | undefined;
  /** The environment that the base design describes. */
  readonly stage: string | undefined;
  readonly environments: readonly Environment[];
  readonly caveat: string | null;
  /** Absent without a drawing that keeps its words. */
  readonly drawn?: Drawn | undefined;
}

const WITH_WORDS = '// Imported by `spandrel import`, with the words of a drawing.';

/** True for a design that has the boxes and the arrows of a drawing as they are. */
export function hasDrawnWords(design: string): boolean {
  return design.includes(WITH_WORDS);
}

function headingOf(drawn: Drawn | undefined): string {
  const evidence = 'Comments give the evidence for each line; review those that say "assumed".';
  if (!drawn) return `// Imported by \`spandrel import\`. ${evidence}`;
  return `${WITH_WORDS} ${drawn.isSketch ? 'A box and a relation (`..>`) carry no load; their quick fixes make them a component and a call.' : evidence}`;
}

/** Prints a design in canonical form. Also returns the name that each component and flow has in it. */
export function printDesign(
  components: readonly Component[],
  flows: readonly Flow[],
  { title, stage, environments, caveat, drawn }: Heading,
): { text: string; nameOf: (owner: Component | Flow) => string } {
  const { tags = [], shapes = [], lines: arrows = [] } = drawn ?? {};
  const all = [...components, ...shapes];
  const printer = new Printer(all, drawn?.isSketch === true);
  printer.nameTags(tags);
  const declared = (own: readonly Component[]): string[] => own.flatMap((component) => printer.component(component));
  const sections = [
    caveat === null ? [] : [`// ${caveat.replaceAll('arch-', 'arch ')}.`],
    [headingOf(drawn)],
    title === undefined
      ? []
      : [
          `architecture ${snakeCase(title).slice(0, 60).replace(/^\d/, '_$&') || 'design'} ${drawn ? wholeText(withoutSecrets(title)) : quoted(title)}`,
        ],
    drawn?.description === undefined ? [] : [`// About: ${drawn.description.replaceAll('arch-', 'arch ')}`],
    [commented(ASSUMED_DEFAULTS, 'unstated properties are not known; delete this line to accept their defaults')],
    declared(tags),
    unique(all.flatMap(({ region }) => region ?? [])).map((region) => {
      const provider = all.find((each) => each.region === region)?.provider;
      return `region ${printer.name(region, region)} ${quoted(region)}${provider === undefined ? '' : ` { provider: ${provider} }`}`;
    }),
    [...printer.systems].map(([name, owner]) => `system ${printer.name(owner, name, `${name}_system`)} ${quoted(name)}`),
    declared(shapes.filter(({ kind }) => kind === 'system')),
    ...[...Map.groupBy(components, sectionOf)].sort(([a], [b]) => a - b).map(([, own]) => declared(own)),
    declared(shapes.filter(({ kind }) => kind === 'box')),
    arrows.flatMap((line) => printer.arrow(line)),
    ...printer.flows(flows),
    stage !== undefined && environments.length > 0 ? [`// The base design is ${stage}.`] : [],
    ...environments.map((environment) => printer.environment(environment, flows)),
  ];
  return {
    text: `${sections
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.join('\n'))
      .join('\n\n')}\n`,
    nameOf: (owner) => printer.name(owner),
  };
}

function sectionOf(component: Component): number {
  const holdsData = (each: Component): boolean => !isExternal(each) && !isTelemetry(each);
  return [isSource, isRouter, isProgram, holdsData, isExternal, isTelemetry].findIndex((is) => is(component));
}

function commented(line: string, note: Note | undefined): string {
  // A comment must not suppress a rule.
  const comment = oneLine(noteText(note)).replaceAll('arch-ignore', 'arch ignore').slice(0, 160).trim();
  return comment === '' ? line : `${line} // ${comment}`;
}

function markOf(isAssumed: boolean | undefined): string {
  return isAssumed === true ? 'assumed ' : '';
}

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

function optionsOf({ timeout, retries, errors, isOptional, spans }: CallStep): string | undefined {
  const failing = errors === undefined ? undefined : errorsText(errors);
  const options = Object.entries({
    timeout,
    retries,
    errors: failing,
    optional: isOptional && 'on',
    network: spans?.written.network,
  }).flatMap(([name, value]) => (value === undefined ? [] : `${name}: ${value}`));
  return options.length > 0 ? ` { ${options.join(', ')} }` : undefined;
}

/** A line of a flow, with the options of its call on lines of their own when it is too long. */
function wrapped(line: string): string[] {
  const [, space = '', call = '', options = '', comment = ''] = /^( *)(\w[^{/]*) \{ ([^{}]*) \}( \/\/.*)?$/.exec(line) ?? [];
  if (options === '' || line.length - comment.length + 2 <= WIDTH) return [line];
  return [`${call} {`, ...indented(options.split(/(?<=,) (?![^(]*\))/)), `}${comment}`].map((each) => space + each);
}

class Printer {
  /** The owner of the name of each system. A single system would only be a box around the design. */
  readonly systems: ReadonlyMap<string, object>;
  private readonly names = new Map<unknown, string>();
  private readonly taken = new Set(RESERVED);

  constructor(
    components: readonly Component[],
    private readonly isSketch: boolean,
  ) {
    const systems = unique(components.flatMap(({ system }) => system ?? [])).filter(Boolean);
    this.systems = new Map(
      systems.length > 1 || components.some(({ keepsSystem }) => keepsSystem) ? systems.map((name) => [name, {}]) : [],
    );
    const homonyms = Map.groupBy(components, ({ name }) => snakeCase(name));
    // Where components of different kinds share a name, the program keeps it.
    for (const component of [
      ...components.filter(isProgram),
      ...components.filter(({ origin, kind }) => origin !== '' && kind !== 'waf'),
      ...components,
    ]) {
      const { name, kind, scope, region } = component;
      const twins = homonyms.get(snakeCase(name))?.filter((other) => other.kind === kind) ?? [];
      const place = twins.some((other) => other.region !== region) ? region : scope;
      const suffix = kind === 'load_balancer' ? 'lb' : kind.replace(/^.*_/, '');
      this.name(component, twins.length > 1 ? `${name}_${place ?? ''}` : name, `${name}_${suffix}`);
    }
  }

  /** Tags have their own namespace. */
  nameTags(tags: readonly Component[]): void {
    const own = new Printer(tags, this.isSketch);
    for (const tag of tags) this.names.set(tag, own.name(tag));
  }

  /** The unique name of a component, a region or a flow: the first wish that is free, or the last one with a number. */
  name(owner: unknown, ...wishes: readonly string[]): string {
    return ensure(this.names, owner, () => {
      const valid = wishes.map((wish) => snakeCase(wish).slice(0, 60).replace(/^\d/, '_$&')).filter(Boolean);
      let name = valid.find((each) => !this.taken.has(each));
      for (let number = 2; name === undefined || this.taken.has(name); number++) name = `${valid.at(-1) ?? 'unnamed'}_${number}`;
      this.taken.add(name);
      return name;
    });
  }

  component(component: Component): string[] {
    const { kind, name, title, region } = component;
    // The comments of a sketch would repeat its words.
    const { origin, guessed } = this.isSketch || kind === 'box' || kind === 'system' ? { origin: '', guessed: false } : component;
    const head = `${kind} ${this.name(component)}${this.title(component, title, name)}`;
    const properties = [...component.properties].map(([key, property]) => ({
      line: this.setting(key, property),
      note: property.isAssumed ? besideMark(property.note) : property.note,
    }));
    const system = this.systems.get(component.system ?? '');
    if (system && !isSource(component)) properties.unshift({ line: `system: ${this.name(system)}`, note: undefined });
    if (region !== undefined && !isSource(component) && !isExternal(component))
      properties.unshift({ line: `in: ${this.name(region)}`, note: undefined });
    const isKindAssumed = guessed && kind !== 'app_server';
    const remark = [origin.replace(/^(?:module\.[^.]+\.)+(?=module\.)/, ''), isKindAssumed ? 'kind assumed' : '']
      .filter(Boolean)
      .join('; ');
    const inline = properties.length === 0 ? head : `${head} { ${properties.map(({ line }) => line).join('  ')} }`;
    const [note] = properties.flatMap((each) => each.note ?? []);
    if (note === undefined && inline.length <= 115) return [commented(inline, remark)];
    const isRemarkMinor = remark === '' || (component.knownBy === 'telemetry' && !isKindAssumed);
    if (properties.length === 1 && !inline.includes('\n') && inline.length <= WIDTH && isRemarkMinor) return [commented(inline, note)];
    return [commented(`${head} {`, remark), ...indented(properties.map((each) => commented(each.line, each.note))), '}'];
  }

  private title(component: Component, title: string | undefined, name: string): string {
    if (title === undefined) return /^[\w-]*$/.test(name) ? '' : ` ${quoted(name)}`;
    return title === this.name(component) ? '' : ` ${wholeText(title)}`;
  }

  arrow(line: Drawn['lines'][number]): string[] {
    const { from, to, arrow, words, writes = false, options } = line;
    const operation = writes && isCall(line) && this.isSketch ? ': write' : '';
    const head = `${this.name(from)} ${arrow} ${this.name(to)}${operation}${words.label === '' ? '' : ` ${wholeText(words.label)}`}`;
    const settings = [...options].map(([key, value]) => `${key}: ${this.value(value)}`);
    const inline = settings.length === 0 ? head : `${head} { ${settings.join(', ')} }`;
    const expanded = settings.map((each, index) => (index < settings.length - 1 ? `${each},` : each));
    return settings.length === 0 || inline.length <= WIDTH ? [inline] : [`${head} {`, ...indented(expanded), '}'];
  }

  environment(environment: Environment, flows: readonly Flow[]): string[] {
    const { name, paths, overrides, missing, added } = environment;
    const lines = [
      ...[...overrides].flatMap(([component, values]) => {
        const own = [...values].map(([key, property]) => (property ? this.setting(key, property) : `without ${key}`));
        const inline = `${this.name(component)} { ${own.join('  ')} }`;
        return inline.length <= 115 ? [inline] : [`${this.name(component)} {`, ...indented(own), '}'];
      }),
      ...[...missing, ...unusedIn(environment, flows)].map((each) => `without ${this.name(each)}`),
    ];
    const note = withoutSecrets(`${shortList(paths, 2)}${added.length > 0 ? `; not in the design: ${shortList(added, 4)}` : ''}`);
    return lines.length === 0
      ? [commented(`environment ${name} {}`, note)]
      : [commented(`environment ${name} {`, note), ...indented(lines), '}'];
  }

  private setting(key: string, { value, isAssumed }: Property): string {
    return `${key}: ${markOf(isAssumed)}${this.value(value)}`;
  }

  private value(value: Property['value']): string {
    if (typeof value === 'string') return value;
    if ('name' in value) return this.name(value);
    const names = value.map((each) => this.name(each));
    return names.join(', ').length < 120 ? `[${names.join(', ')}]` : `[\n    ${names.join(',\n    ')},\n  ]`;
  }

  /** A section for each flow, and one for the objectives. */
  flows(flows: readonly Flow[]): string[][] {
    const bySource = Map.groupBy(flows, ({ source }) => source);
    const shares = new Map([...bySource.values()].flatMap((own) => [...roundedShares(own)]));
    const sections = flows.map((flow) => {
      const { name, title, source, steps, count, route } = flow;
      const siblings = bySource.get(source) ?? [];
      const isCounted = siblings.some((each) => each.count > 0);
      const share = shares.get(flow) ?? 0;
      const own =
        title === undefined
          ? this.name(flow, `${name}_requests`, `${name}_from_${source.name}`)
          : this.name(flow, name, `${name}_requests`);
      const assumed = `assumed: each call once per request, in this order${siblings.length > 1 && !isCounted ? '; an even share of the traffic' : ''}`;
      const observed = route ? counted(route.traces, 'trace') : 'observed ratios; assumed: the order';
      return [
        commented(`flow ${own}${title ? ` ${quoted(title)}` : ''} {`, count > 0 ? observed : assumed),
        ...indented([
          ...(siblings.length > 1 && isCounted ? [`share: ${share / 100}%`] : []),
          ...(route?.pattern === undefined ? [] : [`route: ${quoted(route.pattern)}`]),
          ...this.steps(source, steps).flatMap(wrapped),
        ]),
        '}',
      ];
    });
    const objectives = flows
      .filter(({ source }) => source.kind === 'users' && source.name !== OTHER_CLIENTS)
      .flatMap((flow) => {
        // Few traces do not show the tail. The p99 of an exponential time is 4.6 times its mean.
        const { latency, traces = 0 } = flow.route ?? {};
        const needed = latency === undefined ? 0.5 : latency.p99 * (traces < 30 ? 5 : 1.5);
        const limit =
          [1, 2, 5, 10].map((step) => step * 10 ** Math.floor(Math.log10(Math.max(needed, 0.01)))).find((each) => each >= needed) ?? needed;
        return [
          commented(`expect p99(${this.name(flow)}) < assumed ${duration(limit)}`, latency && `traced: ${duration(latency.p99)}`),
          `expect availability(${this.name(flow)}) >= assumed 99.9%`,
        ];
      });
    return [...sections, objectives.length > 0 ? ['// Assumed expectations. Replace them with yours.', ...objectives] : []];
  }

  private steps(from: Component, steps: readonly Step[]): string[] {
    return steps.flatMap((step, index) => {
      if (!('block' in step)) {
        const lines = this.chain(markOf(step.isAssumed) + this.name(from), step);
        // A line continues the most recent call of its component. After a block, it continues the call before the block.
        const returns = index < steps.length - 1 && [...callsIn(from, [step])].some(({ to }) => to === from);
        return returns ? ['repeat 1 {', ...indented(lines), '}'] : lines;
      }
      if (step.block === 'choice') {
        const ways = step.steps.filter(isChance);
        return headsOfWays(ways.map(({ times }) => times)).flatMap((head, way) => this.block(head, from, ways[way]?.steps ?? []));
      }
      const head = { parallel: 'parallel', repeat: `repeat ${step.times}`, chance: `${rounded(step.times * 100)}%` }[step.block];
      return this.block(head, from, step.steps);
    });
  }

  private block(head: string, from: Component, steps: readonly Step[]): string[] {
    const [first = '', ...rest] = this.steps(from, steps);
    const [, code = '', comment = ''] = /^(.*?)( \/\/.*)?$/.exec(first) ?? [];
    return rest.length === 0 && code.length < 70 ? [`${head} { ${code} }${comment}`] : [`${head} {`, ...indented([first, ...rest]), '}'];
  }

  private chain(start: string, step: CallStep): string[] {
    const { to, async, note, steps, spans } = step;
    const operation = spans?.written.endpoint ?? step.operation ?? (isQueue(to) ? 'publish' : undefined);
    const options = optionsOf(step);
    const line = `${start} ${async ? '~>' : '->'} ${this.name(to)}${operation === undefined ? '' : `: ${operation}`}${options ?? ''}`;
    const [next, ...others] = steps;
    const continues =
      next &&
      !('block' in next) &&
      others.length === 0 &&
      (note ?? next.note ?? operation ?? options ?? next.spans?.written.network) === undefined &&
      line.length < 70;
    return continues ? this.chain(line, next) : [commented(line, besideMark(note)), ...this.steps(to, steps)];
  }
}
