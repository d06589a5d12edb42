// Gives the programs on AWS the variables of their links that no resource sets. They are part of `env`, so an input can replace them.
import { shortList } from '../../../../base/index.js';
import type { Architecture } from '../../../../model/index.js';
import { withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { neutralPlan } from '../../../../catalogue/plan/index.js';
import type { Link, Part, Workload } from '../../../../catalogue/plan/types.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { LAMBDA_VARIABLE_BYTES } from '../../../../catalogue/aws-plan/resource-quotas.js';
import { takenNames } from './aws-variables.js';
import { aliasesOf } from './aliases.js';
import { isFunction, regionalHost, type ProgramPlan } from './aws-endpoints.js';
import { variableBytes } from './aws-programs.js';
import { linkVariables } from './containers.js';
import { variableName } from './contract.js';

export function withLinkVariables(plan: Plan, design: Architecture): Plan {
  const { workloads } = neutralPlan(design, new Map(plan.kept.components.map(({ id, key }) => [id, kebab(key)])));
  const notes: PlanNote[] = [];
  const firstIds = new Map(plan.kept.components.map(({ id, firstId = id }) => [id, firstId]));
  const asFirst = (part: Part): Part => ({ ...part, component: { ...part.component, id: firstIds.get(part.id) ?? part.component.id } });
  // Where a variable has one name, that name must outlast a rename of the callee.
  const linksOf = ({ links }: Workload): readonly Link[] =>
    links.map((link) => ({ ...link, variables: link.variables.map((each) => ({ ...each, of: asFirst(each.of) })) }));
  const linked = <P extends ProgramPlan>(region: RegionPlan, caller: P): P => {
    // A copy in a standby region has the ID of its original before the `@`.
    const workload = workloads.get(caller.origin.component.replace(/@.*/, ''));
    const added = workload ? missingVariables(plan, region, caller, linksOf(workload)) : [];
    if (!workload || added.length === 0) return caller;
    const env = [...added, ...caller.program.env];
    const next = { ...caller, program: { ...caller.program, env, linked: namesOf(added, linksOf(workload)) } };
    if (!isFunction(next) || variableBytes(plan, region, next) <= LAMBDA_VARIABLE_BYTES) return next;
    const names = shortList(added.map(([name]) => `\`${name}\``));
    notes.push({ component: workload.id, message: `The 4 KB of Lambda have no room for ${names}.`, warning: 'action' });
    return caller;
  };
  const regions = plan.regions.map((region) => ({
    ...region,
    services: region.services.map((each) => linked(region, each)),
    managed: region.managed.map((each) => (each.is === 'function' ? linked(region, each) : each)),
  }));
  return { ...plan, regions, notes: [...plan.notes, ...notes] };
}

/** Each added variable, with its alias if that was added too. */
function namesOf(added: readonly (readonly [string, string])[], links: readonly Link[]): string[][] {
  const names = added.map(([name]) => name);
  const variables = links.flatMap((link) => link.variables);
  const keyed = [...new Set(variables.map(({ of, end }) => variableName(of.name, end)))].filter((name) => names.includes(name));
  const aliases = aliasesOf(
    keyed,
    variables.map(({ of }) => ({ id: of.component.id, prefix: of.name })),
  );
  return keyed.map((name) => [name, ...names.filter((each) => each === aliases.get(name))]);
}

function missingVariables(plan: Plan, region: RegionPlan, caller: ProgramPlan, links: readonly Link[]): [string, string][] {
  if (links.every(({ variables }) => variables.length === 0) || (isFunction(caller) && caller.lacksCommonNames)) return [];
  const { env, secrets } = caller.program;
  const taken = new Set([...takenNames(plan, region, caller), ...env.map(([name]) => name), ...secrets]);
  const reached = links.filter(({ to }) => taken.has(variableName(to.name, 'ADDRESS')));
  const variables = linkVariables<string>(reached, ({ of, end }) => {
    if (end === 'REGION') return region.code;
    const store = withConnected(region).managed.find(({ origin, is }) => kebab(origin.variablePrefix) === of.name && is !== 'topic');
    const host = store && end === 'ENDPOINT' ? regionalHost(region, store) : null;
    return host === null ? null : `https://${host}`;
  });
  // AWS sets the last two itself.
  return Object.entries(variables).filter(([name]) => !taken.has(name) && name !== 'AWS_REGION' && name !== 'AWS_DEFAULT_REGION');
}
