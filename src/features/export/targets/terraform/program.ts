// The image, the variables and the secrets of a service or a function.
import { isDeepEqual } from '../../../../base/index.js';
import { hasAccountInputs } from '../../../../catalogue/aws-plan/network-needs.js';
import { withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { FunctionPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { Plan, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { callerAliases, commonVariables, isFunction, type ProgramPlan } from '../../programs/application/aws-endpoints.js';
import { ARCHIVE_PATTERN, archiveOf, exampleArchive } from '../../programs/application/archives.js';
import { LOGIN_VARIABLES, variableName } from '../../programs/application/contract.js';
import { exampleSecret, SECRET_PATTERN } from '../aws-parts/external-services.js';
import { binary, call, choice, forEach, list, not, object, ref, template, type Expression, type Given } from './syntax/hcl.js';
import type { Input } from './input.js';
import { environmentOf, secretsOf, serviceEnvironmentOf, type SecretLink, type Variable } from './links.js';
import { policy, statement } from './policy.js';
import type { Scope } from './scope.js';
import { keyArn } from './security.js';
import { fixedArchitecture } from '../aws-parts/stand-ins/steps.js';
import { DerivedVariables } from './derived-variables.js';

const FILE = 'compute.tf';

interface Generated {
  readonly variables: Variable[];
  readonly secrets: SecretLink[];
}

/** The variables that the export sets. A container gets the values of the secrets, and a function their ARNs. */
export function generatedVariables(plan: Plan, region: RegionPlan, caller: ProgramPlan): Generated & { aliases: Map<string, string> } {
  const { variables, secrets } = keyedVariables(plan, region, caller);
  const aliases = callerAliases(
    region,
    caller,
    [...variables, ...secrets].map(({ name }) => name),
  );
  const withAliases = <T extends { readonly name: string }>(all: readonly T[]): T[] => [
    ...all.flatMap((each) => (aliases.has(each.name) ? { ...each, name: aliases.get(each.name) } : [])),
    ...all,
  ];
  const derived = caller.program.derived && new DerivedVariables(plan, region, caller, variables);
  const isGiven = ({ name }: { readonly name: string }): boolean => !caller.program.omitted?.includes(name);
  return {
    variables: [...withAliases(variables).filter(isGiven), ...(derived?.variables() ?? [])],
    secrets: [...withAliases(secrets).filter(isGiven), ...(derived?.secrets() ?? [])],
    aliases,
  };
}

/** The generated secrets that ECS reads for a service. It does not read one that is only a part of a composed secret. */
export function passedSecrets(plan: Plan, region: RegionPlan, service: ServicePlan): SecretLink[] {
  const all = secretsOf({ plan }, region, service);
  if (!service.program.omitted) return all;
  const passed = generatedVariables(plan, region, service).secrets;
  return all.filter((secret) => [secret, ...loginIn(secret)].some(({ arn }) => passed.some((each) => isDeepEqual(each.arn, arn))));
}

/** Prints the secrets that join a password with a text, and returns their ARNs. */
export function printComposedSecrets(scope: Scope, region: RegionPlan, service: ServicePlan): Expression[] {
  if (!service.program.derived) return [];
  return new DerivedVariables(scope.plan, region, service, keyedVariables(scope.plan, region, service).variables).print(scope);
}

function keyedVariables(plan: Plan, region: RegionPlan, caller: ProgramPlan): Generated {
  const own = isFunction(caller) ? environmentOf(region, caller) : serviceEnvironmentOf(region, caller);
  const variables = new Map(own.map(({ name, value }) => [name, value]));
  const common = commonVariables<Expression>(withConnected(region), caller, {
    variables,
    link: ({ origin }, end) => variables.get(variableName(origin.variablePrefix, end)) ?? '',
    join: template,
    appendToEach: (hosts, text) => template(call('replace', hosts, ',', `${text},`), text),
    hostOf: (url) => call('trimprefix', url, 'https://'),
  });
  const secrets = secretsOf({ plan }, region, caller);
  return {
    variables: [...common.map(([name, value]) => ({ name, value })), ...own],
    secrets: isFunction(caller)
      ? secrets.map(({ name, arn }) => ({ name: `${name}_ARN`, arn }))
      : [...secrets.flatMap(loginIn), ...secrets],
  };
}

function loginIn({ name, arn }: SecretLink): SecretLink[] {
  return LOGIN_VARIABLES.filter(({ secret }) => name.endsWith(secret)).map(({ secret, login, field }) => ({
    name: name.slice(0, -secret.length) + login,
    arn: field === '' ? arn : template(arn, `:${field}::`),
  }));
}

export function takenNames(plan: Plan, region: RegionPlan, caller: ProgramPlan): string[] {
  const { variables, secrets } = generatedVariables(plan, region, caller);
  return [...variables, ...secrets].map(({ name }) => name);
}

export function archiveInput({ code }: RegionPlan, program: ProgramPlan): Input {
  const name = `${program.origin.key}_archive`;
  return {
    name,
    description: `Zip archive with the code of ${program.origin.component}: a file, or s3://BUCKET/KEY in ${code} with a new key for each release.`,
    type: 'string',
    example: exampleArchive(program),
    condition: call('can', call('regex', ARCHIVE_PATTERN, ref(`var.${name}`))),
    message: 'Write the path of a file, or s3://BUCKET/KEY.',
  };
}

/** The inputs of a program beside its image. */
export function programInputs(plan: Plan, region: RegionPlan, caller: ProgramPlan): Input[] {
  const { key, component } = caller.origin;
  const { env, secrets } = caller.program;
  const taken = takenNames(plan, region, caller);
  const end = isFunction(caller) ? '_ARN' : '';
  const given = ref(`var.${key}_secrets`);
  const all = (name: string, of: Expression, holds: Expression): Expression => call('alltrue', forEach([name], of, holds));
  const isAmong = (names: readonly string[], name: Expression): Expression => call('can', call('regex', `^(${names.join('|')})$`, name));
  const isArn = call('can', call('regex', `^arn:aws:secretsmanager:${region.code}:${SECRET_PATTERN}`, ref('arn')));
  const secretConditions = [
    ...secrets.map((name) => call('contains', call('keys', given), name)),
    all('arn', given, isArn),
    all(
      'name',
      call('keys', given),
      not(isAmong([...taken, ...env.map(([name]) => name)], end ? template(ref('name'), end) : ref('name'))),
    ),
  ];
  return [
    {
      name: `${key}_release_parameter`,
      description: `Name of an SSM parameter in ${region.code} in which a pipeline stores the released ${archiveOf(caller) ? 'archive' : 'image'} of ${component}. With null, ${caller.standIn ? 'the stand-in' : codeInputName(caller)} runs.`,
      type: 'string',
      default: null,
    },
    {
      name: `${key}_env`,
      description: `Further environment variables of ${component}. They override its env in the design.`,
      type: 'map(string)',
      default: object([]),
      condition: all(
        'name',
        call('keys', ref(`var.${key}_env`)),
        not(isAmong([...taken, ...secrets.map((name) => name + end)], ref('name'))),
      ),
      message: 'A name is that of a generated variable or of a secret.',
    },
    {
      name: `${key}_secrets`,
      description: `ARNs of the secrets of ${component} in Secrets Manager, by the name of their variable.`,
      type: 'map(string)',
      ...(secrets.length > 0 ? { example: object(secrets.map((name) => [name, exampleSecret(region.code)])) } : { default: object([]) }),
      condition: call('alltrue', list(secretConditions, true)),
      message: `Use complete ARNs of secrets in ${region.code}, under names that no other variable has.${secrets.length > 0 ? ` The design needs ${secrets.join(', ')}.` : ''}`,
    },
  ];
}

/** Reads the released image, and lets a role read the secrets of the input. */
export function printProgram(scope: Scope, region: RegionPlan, { origin: { key } }: ProgramPlan, role: string): void {
  const parameter = ref(`var.${key}_release_parameter`);
  const secrets = ref(`var.${key}_secrets`);
  scope.data(
    FILE,
    'aws_ssm_parameter',
    `${key}_release`,
    [['count', choice(binary(parameter, '==', null), 0, 1)], null, ['name', parameter]],
    region,
  );
  scope.resource(FILE, 'aws_iam_role_policy', `${key}_own_secrets`, [
    ['count', call('min', 1, call('length', secrets))],
    null,
    ['name', 'read-secrets'],
    ['role', ref(`aws_iam_role.${role}.id`)],
    [
      'policy',
      policy([
        statement(['secretsmanager:GetSecretValue'], call('values', secrets)),
        statement(['kms:Decrypt'], [keyArn(scope, region, 'data')]),
      ]),
    ],
  ]);
}

/** The released image, or else that of the input. */
export function imageOf(program: ProgramPlan): Expression {
  return call('coalesce', call('one', ref(`data.aws_ssm_parameter.${program.origin.key}_release[*].insecure_value`)), imageInput(program));
}

function codeInputName(program: ProgramPlan): string {
  return `${program.origin.key}_${archiveOf(program) ? 'archive' : 'image'}`;
}

/** The variable with the image or the archive, or the image of the stand-in. */
export function imageInput(program: ProgramPlan): Expression {
  if (!program.standIn) return ref(`var.${codeInputName(program)}`);
  const { region, repository, version } = program.standIn;
  const account = ref('data.aws_caller_identity.current.account_id');
  return template(
    account,
    `.dkr.ecr.${region}.amazonaws.com/${repository}:${version}-`,
    fixedArchitecture(program) ?? ref('var.cpu_architecture'),
  );
}

interface ContainerVariables {
  /** `environment` and `secrets` of the container definition. */
  readonly fields: readonly (readonly [string, Expression])[];
  /** The list with the complete definition. */
  readonly complete: (container: Expression) => Expression;
}

export function containerVariables(scope: Scope, region: RegionPlan, service: ServicePlan): ContainerVariables {
  const { key } = service.origin;
  const { env } = service.program;
  const { variables, secrets } = generatedVariables(scope.plan, region, service);
  const entry = (name: Given, field: string, value: Given): Expression =>
    object([
      ['name', name],
      [field, value],
    ]);
  const entries = (map: string, field: string): Expression => forEach(['name', 'value'], ref(map), entry(ref('name'), field, ref('value')));
  if (env.length > 0) scope.locals(FILE, [[`${key}_env`, call('merge', object(env), ref(`var.${key}_env`))]]);
  const lists = [
    {
      field: 'environment',
      generated: variables.map(({ name, value }) => entry(name, 'value', value)),
      own: entries(`${env.length > 0 ? 'local' : 'var'}.${key}_env`, 'value'),
    },
    {
      field: 'secrets',
      generated: secrets.map(({ name, arn }) => entry(name, 'valueFrom', arn)),
      own: entries(`var.${key}_secrets`, 'valueFrom'),
    },
  ];
  if (hasAccountInputs(scope.plan))
    return {
      fields: lists.map(({ field, generated, own }) => [
        field,
        generated.length > 0 ? call('flatten', list([...generated, own], true)) : own,
      ]),
      complete: (container) => list([container]),
    };
  // Owners of an earlier export have appended to the lists, so their last lines must stay as they are.
  scope.locals(FILE, [[`${key}_variables`, object(lists.map(({ field, own }) => [field, own]))]]);
  const appended = forEach(
    ['field', 'own'],
    ref(`local.${key}_variables`),
    call('concat', ref('container[field]'), ref('own')),
    ref('field'),
  );
  return {
    fields: lists.map(({ field, generated }) => [field, list(generated, true)]),
    complete: (container) => forEach(['container'], list([container]), call('merge', ref('container'), appended)),
  };
}

export function functionVariables({ plan }: Scope, region: RegionPlan, lambda: FunctionPlan): Expression {
  const { key } = lambda.origin;
  const { variables, secrets } = generatedVariables(plan, region, lambda);
  return call(
    'merge',
    object([
      ...variables.map(({ name, value }) => [name, value] as const),
      ...secrets.map(({ name, arn }) => [name, arn] as const),
      ...lambda.program.env,
    ]),
    ref(`var.${key}_env`),
    forEach(['name', 'arn'], ref(`var.${key}_secrets`), ref('arn'), template(ref('name'), '_ARN')),
  );
}
