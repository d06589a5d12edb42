import { children, type Network, type Step } from '../network/index.js';
import type { Traffic } from './traffic.js';

/** Lists the formulas that solved the stations on the way of a request. */
export class Methods {
  private readonly bodies = new Map<Step, readonly string[]>();
  /** The method of each station, or a marked owner name when the station is overloaded. */
  private readonly stationMethods: readonly string[];

  constructor(network: Network, traffic: Traffic) {
    this.stationMethods = traffic.stations.map(({ unserved, method }, station) =>
      unserved > 0 ? OVERLOADED + (network.stations[station]?.owner ?? '') : method,
    );
  }

  of(...bodies: readonly Step[]): string {
    const [only] = bodies;
    if (only && bodies.length === 1) return describe(this.methodsWithin(only));
    const found: string[] = [];
    for (const body of bodies) for (const method of this.methodsWithin(body)) addUnique(found, method);
    return describe(found);
  }

  private add(step: Step, found: string[]): void {
    if (step.do === 'serve') addUnique(found, this.stationMethods[step.station] ?? '');
    else if (step.do === 'call') {
      for (const method of this.methodsWithin(step.body)) addUnique(found, method);
      if (step.onFailure) this.add(step.onFailure, found);
    } else if (step.do === 'choose') for (const choice of step.choices) this.add(choice.step, found);
    else if (step.do !== 'spawn' && step.do !== 'publish') for (const child of children(step)) this.add(child, found);
  }

  /** Methods of the body of a call or of a flow, computed once. */
  private methodsWithin(body: Step): readonly string[] {
    const cached = this.bodies.get(body);
    if (cached) return cached;
    const found: string[] = [];
    this.add(body, found);
    this.bodies.set(body, found);
    return found;
  }
}

/** A linear search is faster than a set, because there are few methods. */
function addUnique(found: string[], method: string): void {
  if (!found.includes(method)) found.push(method);
}

/** Prefix of the owner name of an overloaded station. */
const OVERLOADED = '!';

/** Formats the methods, each once. An overloaded station explains everything else, so in that case only the overloaded owners are named. */
function describe(methods: readonly string[]): string {
  const [only] = methods;
  if (only && methods.length === 1 && !only.startsWith(OVERLOADED) && isFormula(only)) return only;
  const overloaded = methods.filter((name) => name.startsWith(OVERLOADED)).map((name) => name.slice(OVERLOADED.length));
  if (overloaded.length > 0) return `${shortened(overloaded)} ${overloaded.length === 1 ? 'is' : 'are'} overloaded`;
  const distinct = methods.filter(isFormula);
  if (distinct.length === 0) return 'sum of times';
  return shortened(distinct);
}

function isFormula(name: string): boolean {
  return name !== '' && name !== 'no load' && name !== 'no service time';
}

function shortened(list: readonly string[]): string {
  return list.length > 3 ? `${list.slice(0, 3).join(', ')} and ${list.length - 3} more` : list.join(', ');
}

/** Returns true when the methods of a request name an overloaded station. */
export function isOverloaded(methods: string): boolean {
  return methods.endsWith(' overloaded');
}
