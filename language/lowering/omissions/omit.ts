import { listed } from '../../../src/base/index.js';
import {
  withoutKind,
  copyTable,
  isKind,
  calledName,
  withCalls,
  withDrawn,
  type Absent,
  type AbsentComponents,
  type AbsentRole,
  type Architecture,
  type Component,
  type Expectation,
  type Fields,
  type Fix,
  type Flow,
  type LeftOut,
  type Scenario,
  type Span,
  type System,
  type Value,
  type View,
} from '../../../src/model/index.js';
import type { Path } from '../../generated/ast.js';
import type { KindTable } from '../../references/kinds.js';
import { declaredTraits } from '../../references/traits.js';
import { createFix, spanOf } from '../../validation/report.js';
import type { Components } from '../components.js';
import type { LoweringContext } from '../lowering-context.js';
import { CallPruner } from './calls.js';
import { Needs, withoutNames } from './values.js';

/**
 * The architecture without the components and flows that the environment leaves out. Each statement that goes with them is reported, and
 * each statement that cannot stay without them is an error. `resolve` returns the architecture with its implied calls, which are then
 * left out like written ones.
 */
export function withoutOmitted(
  architecture: Architecture,
  context: LoweringContext,
  components: Components,
  resolve: (absent: AbsentComponents) => Architecture,
): Architecture {
  const { omissions } = components.overrides;
  const absent = new Map(omissions.flatMap(({ subject, path }) => (subject.of === 'scenario' ? [] : [[subject.name, path] as const])));
  if (omissions.length === 0) return resolve(new Map());
  return withoutAbsent(resolve(new Omitter(architecture, absent, context, components).absentComponents()), absent, context, components);
}

/** The same for any components and flows, each with the path that an error points to. */
export function withoutAbsent(
  architecture: Architecture,
  absent: ReadonlyMap<string, Path>,
  context: LoweringContext,
  components: Components,
): Architecture {
  return new Omitter(architecture, absent, context, components).result();
}

class Omitter {
  /** The components and flows that are left out, each with the name after `without` that is the cause. */
  private readonly causes: Map<string, Path>;
  private readonly leftOut: LeftOut[] = [];
  private readonly environment: string;

  constructor(
    private readonly architecture: Architecture,
    absent: ReadonlyMap<string, Path>,
    private readonly context: LoweringContext,
    private readonly components: Components,
  ) {
    this.environment = context.variant.environment ?? '';
    this.causes = new Map(absent);
    // A component can come before its place. A quota goes with the component that it limits.
    for (let count = -1; count !== this.causes.size;) {
      count = this.causes.size;
      for (const component of architecture.components) {
        const { id, parent, container, properties } = component;
        const limited = isKind(component, 'quota') && typeof properties.of === 'string' ? properties.of : '';
        const cause = this.causes.get(parent ?? '') ?? this.causes.get(container ?? '') ?? this.causes.get(limited);
        if (cause && !this.causes.has(id)) this.causes.set(id, cause);
      }
      for (const system of architecture.systems ?? []) this.followSystem(system);
    }
    for (const { id, parent, container, system } of architecture.boxes ?? []) {
      const cause = [id, parent, container, system].map((each) => this.causes.get(each ?? '')).find(Boolean);
      if (cause) this.causes.set(id, cause);
    }
  }

  absentComponents(): AbsentComponents {
    const absent = this.architecture.components.filter(({ id }) => this.causes.has(id));
    return new Map(absent.map((component): [string, Absent] => [component.id, { component, role: this.roleOf(component) }]));
  }

  result(): Architecture {
    const { architecture, causes, context } = this;
    const proxies = architecture.components.filter((each) => this.roleOf(each) === 'proxy');
    const calls = new CallPruner(this.absentComponents(), new Map(proxies.map((each) => [each.id, each])));
    // Flows come first, because the other statements can name them.
    const flows = architecture.flows.flatMap((flow) => this.flow(flow, calls));
    for (const [proxy, targets] of calls.choices)
      this.refuse(
        proxy,
        `\`${proxy}\` chooses between ${listed(targets.map((id) => `\`${id}\``))}: keep it, or leave out all but one of them`,
      );
    const viewKind = context.symbols.standardKind('view');
    const scenarios = architecture.scenarios.flatMap((each) => this.scenario(each));
    const expectations = this.expectations(architecture.expectations, null);
    const leftOut = [...this.leftOut, ...(architecture.leftOut ?? this.namedScenarios())];
    const design = {
      ...architecture,
      components: architecture.components.flatMap((each) => (causes.has(each.id) ? [] : this.component(each))),
      ...(architecture.systems && { systems: architecture.systems.flatMap((each) => this.system(each)) }),
      connections: calls.connections(architecture.connections),
      flows,
      scenarios,
      expectations,
      ...(leftOut.length > 0 && { leftOut }),
      views: architecture.views.flatMap((each) => (viewKind ? this.view(each, context.kinds.of(viewKind)) : each)),
    };
    return withDrawn(
      design,
      ({ id }) => !causes.has(id),
      ({ flow }) => !causes.has(flow ?? ''),
    );
  }

  /** A system takes its components, external services and inner systems with it, and goes with the last of them. */
  private followSystem({ id, system, members: own, services }: System): void {
    const { causes } = this;
    const members = [...own, ...services];
    const emptied = members.every((member) => causes.has(member)) ? causes.get(members[0] ?? '') : undefined;
    const cause = causes.get(id) ?? causes.get(system ?? '') ?? emptied;
    if (cause) for (const each of [id, ...members]) if (!causes.has(each)) causes.set(each, cause);
  }

  private system(system: System): System[] {
    if (this.causes.has(system.id)) return [];
    const members = system.members.filter((id) => !this.causes.has(id));
    const services = system.services.filter((id) => !this.causes.has(id));
    return [{ ...system, members, services, joins: system.joins.filter(({ component }) => !this.causes.has(component)) }];
  }

  private roleOf(component: Component): AbsentRole {
    if (isKind(component, 'cache')) return 'cache';
    const forwards = this.components.get(component.id)?.kind.lineage.some((kind) => declaredTraits(kind).includes('forwards'));
    return forwards === true || isKind(component, 'cdn') ? 'proxy' : 'other';
  }

  private flow(flow: Flow, calls: CallPruner): Flow[] {
    const { name, origin, nameSource } = flow;
    if (this.causes.has(name)) return [];
    const cause = this.causes.get(origin);
    if (cause) {
      this.causes.set(name, cause);
      this.note(`The flow \`${name}\` does not run`, origin, nameSource);
      return [];
    }
    const steps = calls.steps(flow.steps, origin);
    if (steps.length > 0) return [{ ...flow, steps }];
    // The flow of the connections has no statement, and goes with its origin.
    const statement = flow.written ? name : origin;
    const first = firstCallee(flow);
    if (first !== undefined) this.refuse(first, `the flow \`${name}\` has no other call: leave out \`${statement}\` too`, statement);
    return [];
  }

  private component(component: Component): Component {
    const { id } = component;
    const kind = this.components.get(id)?.kind;
    if (!kind) return component;
    const properties = this.properties(component.properties, kind, (property, { name }) => {
      this.refuse(
        name,
        `\`${property}\` of \`${id}\` names \`${name}\`: set another value, write \`${id} { without ${property} }\`, or leave out \`${id}\` too`,
        id,
      );
    });
    return properties === component.properties ? component : { ...component, properties };
  }

  private view(view: View, kind: KindTable): View[] {
    const needs = new Map<string, Needs>();
    const properties = this.properties(view.properties, kind, (property, lost) => needs.set(property, lost));
    const included = needs.get('include');
    if (!included) return [{ ...view, properties }];
    this.note(`The view \`${view.name}\` does not exist`, included.name, {
      ...view.source,
      end: { ...view.source.start, character: view.source.start.character + 'view'.length },
    });
    return [];
  }

  /** The properties without the names that are left out. A property that cannot stay is passed to `onLost`, and removed. */
  private properties(properties: Fields, kind: KindTable, onLost: (property: string, needs: Needs) => void): Fields {
    const { types } = this.context;
    let changed: Record<string, Value | undefined> | undefined;
    for (const [key, value] of Object.entries(properties)) {
      if (typeof value !== 'string' && typeof value !== 'object') continue;
      const name = withoutKind(key);
      const type = kind.properties.get(name)?.type;
      const pruned = type ? withoutNames(value, types.of(type), (each) => this.causes.has(each), types) : value;
      if (pruned === value) continue;
      changed ??= copyTable(properties);
      if (pruned instanceof Needs) {
        onLost(name, pruned);
        Reflect.deleteProperty(changed, key);
      } else changed[key] = pruned;
    }
    return changed ?? properties;
  }

  /** A scenario without one of its faults would pass too easily, so it is left out as a whole. */
  private scenario(scenario: Scenario): Scenario[] {
    const named = [
      ...scenario.load.map(({ users }) => users),
      ...scenario.events.flatMap(({ flow }) => flow ?? []),
      ...scenario.events.flatMap(({ target, other }) => [target.component, ...(other ? [other.component] : [])]),
    ];
    const absent = named.find((id) => this.causes.has(id));
    if (absent === undefined) return [{ ...scenario, expectations: this.expectations(scenario.expectations, scenario.name) }];
    this.leftOut.push({ statement: 'scenario', text: scenario.name, scenario: null, cause: absent, source: scenario.source });
    this.note(`The scenario \`${scenario.name}\` does not run`, absent, scenario.nameSource);
    return [];
  }

  /** The scenarios of the file that `without` names. They are not lowered. */
  private namedScenarios(): LeftOut[] {
    return this.context.document.parseResult.value.elements.flatMap((each): LeftOut[] =>
      each.$type === 'Scenario' && this.components.overrides.omits('scenario', each.name)
        ? [{ statement: 'scenario', text: each.name ?? '', scenario: null, cause: null, source: spanOf(each) }]
        : [],
    );
  }

  private expectations(expectations: readonly Expectation[], scenario: string | null): Expectation[] {
    return expectations.filter(({ subject, endpoint, text, source }) => {
      const cause = subject === null ? undefined : this.causes.has(subject) ? subject : this.lastCaller(subject, endpoint);
      if (cause === undefined) return true;
      this.leftOut.push({ statement: 'expectation', text, scenario, cause, source });
      this.note(`\`${text}\` is not checked`, cause, source);
      return false;
    });
  }

  /** A flow that calls an endpoint, when all of them are left out. */
  private lastCaller(component: string, endpoint: string | undefined): string | undefined {
    if (endpoint === undefined) return undefined;
    const callers = new Set<string>();
    for (const flow of this.architecture.flows) {
      withCalls({ ...this.architecture, flows: [flow] }, (call) => {
        if (call.to === component && calledName(call) === endpoint) callers.add(flow.name);
        return call;
      });
    }
    return [...callers].every((name) => this.causes.has(name)) ? [...callers].at(-1) : undefined;
  }

  /** Reports a statement that goes with a name that is left out. */
  private note(effect: string, name: string, where: Span): void {
    this.context.report.info('left-out', `${effect} in \`${this.environment}\`, which leaves out \`${name}\``, where);
  }

  /** Reports that a name cannot be left out. The fix also leaves out `other`. */
  private refuse(name: string, reason: string, other?: string): void {
    const path = this.causes.get(name);
    if (!path) return;
    const source = spanOf(path);
    const fixes: Fix[] =
      other === undefined
        ? []
        : [createFix(`Leave out \`${other}\` too`, { change: 'replace', source: { ...source, start: source.end }, text: `, ${other}` })];
    this.context.report.error('still-needed', `\`${path.$cstNode?.text ?? name}\` cannot be left out, because ${reason}`, path, ...fixes);
  }
}

/** The component that a flow calls first. */
function firstCallee({ steps }: Pick<Flow, 'steps'>): string | undefined {
  const [step] = steps;
  if (!step || step.step === 'call') return step?.to;
  return firstCallee({ steps: step.step === 'parallel' ? step.branches : step.steps });
}
