// The command, the variables and the secrets of a service or a function.
import type { Plan, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { withConnected } from '../../../../catalogue/aws-resources/connected.js';
import { commonVariables, isFunction, programsOf, type ProgramPlan } from '../../programs/application/aws-endpoints.js';
import { archiveOf } from '../../programs/application/archives.js';
import { exampleSecret } from '../../programs/application/external-services.js';
import { environmentOf, managedPath, secretsOf } from './callers.js';
import { call, choice, code, create, inline, method, object, path, perform, sum, type Code, type Given, type Statement } from './code.js';
import { camel } from '../../output/javascript.js';
import { leaseVariables } from './leases.js';
import { variableName } from '../../programs/application/contract.js';
import { linksOf } from '../../programs/application/aws-values.js';
import { generatedVariables } from '../../programs/application/aws-variables.js';
import { fixedArchitecture } from '../aws-parts/stand-ins/steps.js';
import { STAND_IN } from '../../programs/stand-in/layout.js';
import { derivedCode } from './derived-variables.js';

interface ProgramVariables {
  /** The `environment` of its construct. */
  readonly environment: Code;
  /** The variables for its references to secrets. */
  readonly secret: [string, Given][];
  readonly aliases: ReadonlyMap<string, string>;
  readonly omit: readonly string[];
}

function variablesOf(whole: Plan, region: RegionPlan, caller: ProgramPlan): ProgramVariables {
  const { omitted = [], linked = [] } = caller.program;
  const { aliases: allAliases } = generatedVariables(whole, region, caller);
  const aliases = new Map([...allAliases].filter(([, alias]) => !omitted.includes(alias)));
  const isUnused = (name: string): boolean => omitted.includes(name) && !aliases.has(name);
  const linksAt = (key: string): string[] =>
    withConnected(region)
      .managed.filter(({ origin }) => origin.key === key)
      .flatMap((used) => linksOf(used).map(([end]) => variableName(used.origin.variablePrefix, end)));
  const unused = caller.uses.filter(({ key }) => linksAt(key).length > 0 && linksAt(key).every(isUnused));
  const own = environmentOf(region, { ...caller, uses: caller.uses.filter((each) => !unused.includes(each)) });
  const common = commonVariables<Code>(withConnected(region), caller, {
    variables: new Map(own.flatMap((each) => ('spread' in each ? [] : [[each[0], code(each[1])] as const]))),
    link: (plan, end) => method(managedPath(plan, region), 'link', end),
    join: sum,
    appendToEach: (hosts, text) => appendToEach(code(hosts), text),
    hostOf: (url) => call('Fn.parseDomainName', url),
  });
  const all = [...common, ...(isFunction(caller) ? [] : leaseVariables(region, caller)), ...own];
  const { plain, secret } = derivedCode(whole, region, caller, new Map(all.flatMap((each) => ('spread' in each ? [] : [each]))));
  const printed = all.filter((each) => 'spread' in each || !isUnused(each[0]));
  // The constructs add the other variables, and so have to leave them out.
  const absent = new Set([
    ...all.flatMap((each) => ('spread' in each || !isUnused(each[0]) ? [] : each[0])),
    ...unused.flatMap(({ key }) => linksAt(key)),
    ...allAliases.values(),
    ...linked.flat(),
  ]);
  return { environment: object([...printed, ...plain]), secret, aliases, omit: omitted.filter((name) => !absent.has(name)) };
}

/** Adds the variables that refer to secrets to the service in the constant `name`. */
export function secretVariableStatements(whole: Plan, region: RegionPlan, service: ServicePlan, name: string): Statement[] {
  const secret = service.program.derived ? variablesOf(whole, region, service).secret : [];
  if (secret.length === 0) return [];
  const props = object([
    ['task', path(`${name}.task`)],
    ['key', path('network.dataKey')],
    ['secrets', object(secretsOf(region, service))],
    ['settings', path(`config.programs.${camel(service.origin.key)}`)],
    ['variables', object(secret)],
  ]);
  return [perform(create('SecretVariables', path(name), 'Variables', props))];
}

/** The properties `program` and `environment` of a construct. */
export function programProps(whole: Plan, region: RegionPlan, caller: ProgramPlan): [string, Code][] {
  const { command, env, secrets } = caller.program;
  const { environment, aliases, omit } = variablesOf(whole, region, caller);
  const program = object([
    ['command', command.length > 0 ? command : undefined],
    ['env', env.length > 0 ? object(env) : undefined],
    ['secrets', secrets.length > 0 ? secrets : undefined],
    ['aliases', aliases.size > 0 ? object([...aliases]) : undefined],
    ['omit', omit.length > 0 ? omit : undefined],
    ['settings', caller.standIn ? object([]) : path(`config.programs.${camel(caller.origin.key)}`)],
  ]);
  return [
    ['program', program],
    ['environment', environment],
  ];
}

export function imageCode(program: ProgramPlan): Code {
  const archive = archiveOf(program);
  if (archive) return inline([['location', path(`config.archives.${camel(program.origin.key)}`)], ...Object.entries(archive)]);
  if (!program.standIn) return path(`config.images.${camel(program.origin.key)}`);
  const fixed = fixedArchitecture(program);
  return call('standInImage', path('this'), path(fixed === null ? 'config.cpuArchitecture' : `ecs.CpuArchitecture.${fixed}`));
}

export function healthCommandCode({ origin, standIn }: ServicePlan): Code {
  return standIn ? code(STAND_IN.healthCommand.join(' ')) : path(`config.healthCommands.${camel(origin.key)}`);
}

function appendToEach(hosts: Code, text: string): Code {
  if (hosts.is === 'choice') return choice(hosts.when, appendToEach(hosts.then, text), appendToEach(hosts.otherwise, text));
  return sum(method(hosts, 'replaceAll', ',', `${text},`), text);
}

export function connectProps({ discoverable, connect: { protocol, idleTimeout, requestTimeout } }: ServicePlan): Code {
  const isHttp = protocol !== 'tcp';
  return inline([
    ['protocol', isHttp ? path(`ecs.AppProtocol.${protocol}`) : undefined],
    ['idleTimeout', discoverable ? call('Duration.seconds', idleTimeout) : undefined],
    ['requestTimeout', discoverable && isHttp ? call('Duration.seconds', requestTimeout) : undefined],
  ]);
}

/** The images of the design, by their name in the context. Programs without one have an empty text. */
export function imageContext({ regions }: Plan): Record<string, string> {
  return Object.fromEntries(
    regions
      .flatMap(programsOf)
      .filter((each) => !each.standIn && !archiveOf(each))
      .map(({ origin, program }) => [camel(origin.key), program.image ?? '']),
  );
}

/** The context for the `secrets` of the design. Their ARNs are empty, or examples. Null without secrets. */
export function programContext(
  { regions }: Plan,
  arns: 'empty' | 'examples',
): { programs: Record<string, { secrets: Record<string, string> }> } | null {
  const all = regions.flatMap((region) =>
    programsOf(region).flatMap(({ origin, program }) => {
      const secrets = program.secrets.map((name) => [name, arns === 'empty' ? '' : exampleSecret(region.code)] as const);
      return secrets.length > 0 ? [[camel(origin.key), { secrets: Object.fromEntries(secrets) }] as const] : [];
    }),
  );
  return all.length > 0 ? { programs: Object.fromEntries(all) } : null;
}
