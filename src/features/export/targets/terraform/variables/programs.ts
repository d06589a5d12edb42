// The variables of services and functions.
import type { ExternalCall } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { TelemetryStore } from '../../../../../catalogue/aws-resources/telemetry.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { ARCHIVE_PATTERN, archiveOf, exampleArchive } from '../../../programs/application/archives.js';
import { isFunction, type ProgramPlan } from '../../../programs/application/aws-endpoints.js';
import { takenNames } from '../../../programs/application/aws-variables.js';
import {
  EXAMPLE_URL,
  exampleSecret,
  externalSecretsOf,
  externalServicesOf,
  SECRET_PATTERN,
  URL_PATTERN,
} from '../../../programs/application/external-services.js';
import { endpointPattern, telemetryStoresOf } from '../../../programs/application/sidecars.js';
import { healthCommandsOf } from '../../../programs/health-commands.js';
import { call, forEach, list, not, object, ref, template, type Expression } from '../syntax/hcl.js';
import { matches, type Input } from './input.js';

export const DEFAULT_ARCHITECTURE = 'X86_64';

/** The name of the variable with the image or the archive. */
export function codeVariable(program: ProgramPlan): string {
  return `${program.origin.key}_${archiveOf(program) ? 'archive' : 'image'}`;
}

export function programInputs(plan: Plan, region: RegionPlan, program: ProgramPlan): Input[] {
  const code = archiveOf(program) ? archiveInput : imageInput;
  return [...(program.standIn ? [] : [code(region, program)]), ...settingInputs(plan, region, program)];
}

function imageInput({ code }: RegionPlan, plan: ProgramPlan): Input {
  const { origin, program } = plan;
  const name = codeVariable(plan);
  // docs.aws.amazon.com/lambda/latest/dg/images-create.html
  const needsEcr = isFunction(plan);
  const registry = needsEcr ? `\\d{12}\\.dkr\\.ecr\\.${code}\\.amazonaws\\.com` : '[^\\s@:]+(:\\d+)?';
  return {
    name,
    description: `Container image of ${origin.component}${needsEcr ? `, in ECR in ${code}` : ''}, with a tag or digest.`,
    type: 'string',
    ...(program.image === null
      ? { example: `123456789012.dkr.ecr.${code}.amazonaws.com/${kebab(origin.key)}:1.0.0` }
      : { default: program.image }),
    checkedBy: needsEcr ? undefined : 'service',
    condition: matches(`^${registry}(/[^\\s@:]+)*(:[\\w.-]+|@sha256:[0-9a-f]{64})$`, ref(`var.${name}`)),
    message: needsEcr
      ? `Lambda needs an image from ECR in ${code}, with a tag or digest.`
      : 'Write the image with a tag or digest, so that every task runs the same one.',
  };
}

function archiveInput({ code }: RegionPlan, program: ProgramPlan): Input {
  const name = codeVariable(program);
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
function settingInputs(plan: Plan, region: RegionPlan, caller: ProgramPlan): Input[] {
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
      description: `Name of an SSM parameter in ${region.code} in which a pipeline stores the released ${archiveOf(caller) ? 'archive' : 'image'} of ${component}. With null, ${caller.standIn ? 'the stand-in' : codeVariable(caller)} runs.`,
      type: 'string',
      default: null,
      isOptional: true,
    },
    {
      name: `${key}_env`,
      description: `Further environment variables of ${component}. They override its env in the design.`,
      type: 'map(string)',
      default: object([]),
      isOptional: true,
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
      ...(secrets.length > 0
        ? { example: object(secrets.map((name) => [name, exampleSecret(region.code)])) }
        : { default: object([]), isOptional: true }),
      condition: call('alltrue', list(secretConditions, true)),
      message: `Use complete ARNs of secrets in ${region.code}, under names that no other variable has.${secrets.length > 0 ? ` The design needs ${secrets.join(', ')}.` : ''}`,
    },
  ];
}

export function healthInputs(plan: Plan): Input[] {
  return healthCommandsOf(plan).map(({ origin, proposal }) => ({
    name: `${origin.key}_health_command`,
    description: `Health check command in the image of ${origin.component}, ${proposal === null ? 'for its liveness probe' : 'which no load balancer checks'}. It must fail when the task is unhealthy. An empty command disables the check.`,
    type: 'string',
    example: proposal ?? '',
  }));
}

export function telemetryUrl({ origin }: TelemetryStore): Expression {
  return ref(`var.${origin.key}_endpoint`);
}

export function telemetryInputs(plan: Plan): Input[] {
  return telemetryStoresOf(plan).map((store) => ({
    name: `${store.origin.key}_endpoint`,
    description: `URL of ${store.origin.component}, such as http://host:${store.port}. When it is empty, CloudWatch Logs or X-Ray gets its data.`,
    type: 'string',
    default: '',
    condition: call('can', call('regex', endpointPattern(store), telemetryUrl(store))),
    message: `Use a URL without a path, with the port 443 or ${store.port}.`,
  }));
}

/** The names of the variables for an external service. */
export function externalInputNames({ origin, secret }: ExternalCall): readonly [url: string, secret: string] {
  return [`${origin.key}_url`, `${secret}_secret_arn`];
}

export function externalInputs(plan: Plan): Input[] {
  const urls = externalServicesOf(plan).map((service): Input => {
    const [name] = externalInputNames(service);
    return {
      name,
      description: `Base URL of the external service ${service.origin.component}.`,
      type: 'string',
      ...(service.url === null ? { example: EXAMPLE_URL } : { default: service.url }),
      condition: call('can', call('regex', URL_PATTERN, ref(`var.${name}`))),
      message: `Use a URL such as ${EXAMPLE_URL}.`,
    };
  });
  const secrets = externalSecretsOf(plan).map((service): Input => {
    const [, name] = externalInputNames(service);
    return {
      name,
      description: `ARN of the secret with the API key of ${service.origin.component}, in Secrets Manager in ${service.code}.`,
      type: 'string',
      example: exampleSecret(service.code),
      condition: call('can', call('regex', `^arn:aws:secretsmanager:${service.code}:${SECRET_PATTERN}`, ref(`var.${name}`))),
      message: `Use the complete ARN of a secret in ${service.code}.`,
    };
  });
  return [...urls, ...secrets];
}
