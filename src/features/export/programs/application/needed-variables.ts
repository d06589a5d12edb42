// Leaves out the generated variables that a program on AWS does not read: second names, and those that its references replace.
import { listed } from '../../../../base/index.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { programOf } from '../../../../catalogue/contracts/program.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { serverOf } from '../../../../catalogue/plan/program-faults.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { referencesOf, type Architecture, type Attribute, type Component } from '../../../../model/index.js';
import { programSteps } from '../take-over-steps.js';
import { generatedVariables } from './aws-variables.js';
import { isFunction, type ProgramPlan } from './aws-endpoints.js';
import { prefixesOf } from './aws-references.js';
import { secretSources } from './aws-secrets.js';
import { telemetryVariables } from './sidecars.js';
import { variableName } from './contract.js';

/** The ends of the variables that locate a callee. */
const LOCATION = ['address', 'host', 'hosts', 'url', 'tls', 'endpoint', 'region'];
const READERS = ['read_address', 'reader_hosts', 'reader_host'];

/** The variables that a reference replaces, beside its own. A login that no reference takes stays, because the program cannot connect without one. */
const REPLACED: Partial<Record<Attribute, readonly string[]>> = {
  host: LOCATION,
  address: [...LOCATION, 'port'],
  url: [...LOCATION, 'port', 'user', 'password', 'database'],
  read_address: READERS,
  bucket: LOCATION,
  table: LOCATION,
  queue_url: LOCATION,
  stream: LOCATION,
};

/** The end of a variable that a deployed program had needs consent, because its image may read it. */
export function withNeededVariables(plan: Plan, design: Architecture, { variables = [] }: PreviousExport): Plan {
  const deployed = new Map(variables.map((entry) => entry.split('=')).map(([key, names = '']) => [key, names.split(',')]));
  const entries: string[] = [];
  const notes: PlanNote[] = [];
  const reduced = <P extends ProgramPlan>(region: RegionPlan, caller: P): P => {
    const { key, component: id } = caller.origin;
    // A copy in a standby region has the ID of its original before the `@`.
    const component = componentAt(design, id.replace(/@.*/, ''));
    // A stand-in reads the variables of all its callees.
    if (!component || caller.standIn) return caller;
    const { names, unread: omitted } = variablesOf(plan, region, caller, component, design);
    const given = names.filter((name) => !omitted.includes(name));
    entries.push(`${key}=${given.toSorted().join(',')}`);
    const lost = omitted.filter((name) => deployed.get(key)?.includes(name));
    if (lost.length > 0) notes.push({ component: component.id, message: describeLostVariables(lost), isDisruptive: true });
    if (omitted.length === 0) return caller;
    return { ...caller, program: { ...caller.program, omitted, env: caller.program.env.filter(([name]) => !omitted.includes(name)) } };
  };
  const regions = plan.regions.map((region) => ({
    ...region,
    services: region.services.map((each) => reduced(region, each)),
    managed: region.managed.map((each) => (each.is === 'function' ? reduced(region, each) : each)),
  }));
  return { ...plan, regions, notes: [...plan.notes, ...notes], kept: { ...plan.kept, variables: entries.sort() } };
}

export function describeLostVariables(names: readonly string[]): string {
  return `It no longer gets ${listed(names.map((name) => `\`${name}\``))}. If its image reads such a variable, set it in \`env\`.`;
}

/** The generated variables of a program, and those of them that it does not read. */
function variablesOf(
  plan: Plan,
  region: RegionPlan,
  caller: ProgramPlan,
  component: Component,
  design: Architecture,
): { names: string[]; unread: string[] } {
  const { linked = [], derived = [], command } = caller.program;
  const { variables, secrets, aliases: own } = generatedVariables(plan, region, caller);
  const generated = [...variables, ...secrets].map(({ name }) => name).filter((name) => !derived.some((each) => each.name === name));
  const names = [...new Set([...generated, ...linked.flat()])];
  const aliases = new Map([...own, ...linked.flatMap(([name, alias]) => (alias === undefined ? [] : [[name, alias] as const]))]);
  // ECS passes the user and the password of a secret as variables of their own. A function reads the secret itself.
  const wholeSecrets = isFunction(caller)
    ? []
    : [...secretSources(plan, region, caller)].flatMap(([name, { secret }]) => (name === secret ? [] : secret));
  const replaced = [...wholeSecrets, ...replacedVariables(plan, region, caller, design, new Set(names))];
  const unread = new Set([...aliases.keys(), ...replaced, ...replaced.map((name) => aliases.get(name))]);
  const { env, templates = [], secrets: written } = programOf(component);
  const words = [command, env, templates, written].flat(3).flatMap((text) => (typeof text === 'string' ? text.split(/\W+/) : []));
  const read = new Set([...words, ...takeOverVariables(region, caller), ...(isFunction(caller) ? [] : telemetryVariables(caller).flat())]);
  return { names, unread: names.filter((name) => unread.has(name) && !read.has(name)) };
}

function replacedVariables(
  plan: Plan,
  region: RegionPlan,
  caller: ProgramPlan,
  design: Architecture,
  names: ReadonlySet<string>,
): string[] {
  const { templates = [], derived = [] } = caller.program;
  // A standby lacks the variables for the callees that have no copy.
  const resolved = templates.filter(([name]) => names.has(name) || derived.some((each) => each.name === name));
  return resolved
    .flatMap(([, template]) => referencesOf(template))
    .flatMap(({ component: id, attribute }) => {
      const callee = componentAt(design, id);
      if (!callee) return [];
      // The server of a queue can have further uses, which `env` does not mention.
      const ends = [attribute, ...(serverOf(callee, design) === callee ? (REPLACED[attribute] ?? []) : [])];
      const prefix = prefixesOf(callee, plan, region, design).find((each) => ends.some((end) => names.has(variableName(each, end))));
      if (prefix === undefined) return [];
      // Without read replicas, the address for reads repeats that for writes.
      const isRepeated = ends.includes('address') && !names.has(variableName(prefix, 'reader_hosts'));
      return [...ends, ...(isRepeated ? ['read_address'] : [])].map((end) => variableName(prefix, end));
    });
}

/** The takeover script finds the hosts to replace in these variables. */
function takeOverVariables(region: RegionPlan, { origin }: ProgramPlan): string[] {
  const { redirected = [] } = programSteps(region).find((step) => step.origin.key === origin.key) ?? {};
  return redirected.flatMap(({ variablePrefix }) => ['hosts', 'reader_hosts'].map((end) => variableName(variablePrefix, end)));
}
