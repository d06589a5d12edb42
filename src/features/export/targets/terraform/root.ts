import { ENVIRONMENT_LENGTH, kebab } from '../../../../catalogue/plan-parts/names.js';
import { connectionInputs } from './connections.js';
import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import { homeOf, type Plan } from '../../../../catalogue/aws-resources/plan.js';
import { healthCommandsOf } from '../../programs/health-commands.js';
import { originsOf } from '../../../../catalogue/aws-plan/security-group-members.js';
import { isReserved } from '../../../../catalogue/aws-plan/reserved-domains.js';
import {
  binary,
  block,
  call,
  comment,
  list,
  nested,
  object,
  ref,
  template,
  type Body,
  type Expression,
  type Given,
  type Item,
} from './syntax/hcl.js';
import { canBeSmall, SMALL } from '../../../../catalogue/aws-plan/small-environment.js';
import { domainValidation, zoneVariable } from './domain.js';
import { externalInputs } from './external-services.js';
import { healthVariable } from './health.js';
import { archiveOf } from '../../programs/application/archives.js';
import { archiveInput, programInputs } from './program.js';
import { cidrVariable } from './network.js';
import { telemetryInputs } from './telemetry.js';
import { isMailed } from '../../readme/last-steps.js';
import { withProjectTags, type Scope } from './scope.js';
import { hasGeneratedPasswords } from './secret.js';
import { standsBy, takeOverEffects, takeOverVariable } from './take-over.js';
import { retiredInput, variableBlocks, type Input } from './input.js';
import { accountInputs } from './account-inputs.js';
import { existingInputs } from './existing-inputs.js';
import { migrationInputs } from './cluster-migration.js';
import { authenticationInputs } from './authentication.js';
import { signInInputs } from './sign-in.js';
import { isCluster } from '../../../../catalogue/aws-resources/managed-services.js';
import { hasAccountInputs } from '../../../../catalogue/aws-plan/network-needs.js';

const GAP: Item = { is: 'gap' };

function top(type: string, labels: readonly string[], body: Body): Item {
  return { is: 'block', block: block(type, labels, body) };
}

/** The version of the provider is the one whose schema the tests of the exporter use. */
export function terraformFile(aliases: readonly string[] = []): Item[] {
  return [
    top(
      'terraform',
      [],
      [
        ['required_version', '>= 1.11'],
        null,
        nested('required_providers', [
          [
            'aws',
            object([
              ['source', 'hashicorp/aws'],
              ['version', '~> 6.66'],
              ...(aliases.length > 0
                ? [['configuration_aliases', aliases.map((each) => ref(`aws.${each.replace(/@.*/, '')}`))] as const]
                : []),
            ]),
          ],
        ]),
      ],
    ),
  ];
}

/** An example backend: an S3 bucket with a lock file. */
export function backendFile(plan: Plan): Item[] {
  return [
    comment('Copy this file to backend.tf, set your bucket, and run terraform init again.'),
    top(
      'terraform',
      [],
      [
        {
          is: 'block',
          block: block(
            'backend',
            ['s3'],
            [
              ['bucket', 'your-state-bucket'],
              ['key', `${plan.projectTag}/terraform.tfstate`],
              ['region', homeOf(plan)?.code ?? ''],
              ['encrypt', true],
              ['use_lockfile', true],
            ],
          ),
        },
      ],
    ),
  ];
}

export function localsFile({ plan, hasShortNames }: Scope): Item[] {
  const zones = plan.regions.map(({ network }) => object(network.zones.map((zone, index) => [zone, index] as const)));
  const origins = originsOf(plan);
  const prefix = (name: string): Expression | string => (hasAccountInputs(plan) ? call('coalesce', ref('var.name_prefix'), name) : name);
  return [
    top(
      'locals',
      [],
      [
        comment('Prefix of resource names. It keeps environments in one account apart.'),
        ['name', template(prefix(plan.project), '-', ref('var.environment'))],
        ...(hasShortNames
          ? ([
              comment('Shorter prefix, for resources with a low length limit.'),
              ['short_name', template(prefix(plan.short), '-', ref('var.environment'))],
            ] as const)
          : []),
        null,
        comment(`Tags on all resources.${plan.system === undefined ? ' The provider adds them.' : ''}`),
        [
          'default_tags',
          call(
            'merge',
            ref('var.tags'),
            object([
              ['Project', plan.projectTag],
              ['Environment', ref('var.environment')],
              ['ManagedBy', 'terraform'],
            ]),
          ),
        ],
        null,
        comment('Tags by component.'),
        [
          'tags',
          object(
            origins.map(({ key, tags }) => [key, withProjectTags(plan, object(tags.map((tag) => [tag.key, tag.value] as const)))] as const),
          ),
        ],
        ...(plan.regions.every(({ vpc }) => vpc === 'none')
          ? []
          : ([
              null,
              comment('Availability zones with their subnet numbers. Do not change the number of an existing subnet.'),
              [
                'zones',
                plan.regions.length === 1 && zones[0]
                  ? zones[0]
                  : object(plan.regions.map(({ key }, index) => [key, zones[index] ?? object([])] as const)),
              ],
            ] as const)),
      ],
    ),
  ];
}

/**
 * The retention periods of CloudWatch Logs in days, from one month
 * (docs.aws.amazon.com/AmazonCloudWatchLogs/latest/APIReference/API_PutRetentionPolicy.html).
 */
const RETENTION = [30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653];

function inputsOf(scope: Scope): Input[] {
  const { plan } = scope;
  const inputs: Input[] = [
    {
      name: 'environment',
      description: 'Name of the environment, at most 8 characters. It is part of resource names, and a tag.',
      type: 'string',
      default: plan.environment,
      condition: call('can', call('regex', `^[a-z][a-z0-9]{0,${ENVIRONMENT_LENGTH - 1}}$`, ref('var.environment'))),
      message: `Use 1 to ${ENVIRONMENT_LENGTH} lower-case letters and digits, and start with a letter.`,
    },
  ];
  for (const region of plan.regions) {
    inputs.push(...existingInputs(scope, region));
    if (region.vpc === 'given' || region.vpc === 'none') continue;
    const name = cidrVariable(scope, region);
    inputs.push({
      name,
      description: `CIDR block of the VPC in ${region.code}.`,
      type: 'string',
      default: region.network.cidr,
      condition: call('can', call('cidrsubnet', ref(`var.${name}`), 12, 0)),
      message: 'Use a CIDR block such as 10.0.0.0/16. Its prefix can have at most 20 bits, so that the subnets fit.',
    });
  }
  for (const domain of plan.domains) {
    const { origin, name } = domain;
    inputs.push({
      name: `${origin.key}_domain`,
      description: `Domain name of ${origin.component}.${name !== null && isReserved(name) ? ' The name in the design is reserved for examples, so set your own.' : ''}`,
      type: 'string',
      ...(name === null || isReserved(name) ? { example: name ?? 'example.com' } : { default: name }),
      ...domainValidation(`${origin.key}_domain`),
    });
    const zone = zoneVariable(domain);
    inputs.push({
      name: zone,
      description: `ID of an existing Route 53 hosted zone for the domain of ${origin.component}. With null, a hosted zone is created.`,
      type: 'string',
      default: null,
      condition: binary(binary(ref(`var.${zone}`), '==', null), '||', call('can', call('regex', '^Z[A-Z0-9]+$', ref(`var.${zone}`)))),
      message: 'The ID of a hosted zone starts with Z.',
    });
  }
  for (const region of plan.regions) {
    inputs.push(...region.balancers.flatMap(signInInputs), ...authenticationInputs(region), ...region.caches.flatMap(migrationInputs));
    for (const { origin, certificate } of region.balancers) {
      const name = `${origin.key}_certificate_arn`;
      if (certificate?.from === 'domains' && certificate.subdomain !== undefined) inputs.push(retiredInput(name));
      if (certificate?.from !== 'given') continue;
      inputs.push({
        name,
        description: `ARN of the ACM certificate of ${origin.component} in ${region.code}. The design has no domain for it, so no certificate is created.`,
        type: 'string',
        example: `arn:aws:acm:${region.code}:123456789012:certificate/00000000-0000-0000-0000-000000000000`,
        condition: call('startswith', ref(`var.${name}`), `arn:aws:acm:${region.code}:`),
        message: `Use the ARN of an ACM certificate in ${region.code}.`,
      });
    }
    for (const plan of region.managed) {
      for (const each of plan.is === 'cdn' ? plan.origins : []) {
        const name = `${each.key}_name`;
        if (each.name?.from === 'domain' && each.name.subdomain !== undefined) inputs.push(retiredInput(name));
        if (each.name?.from !== 'given') continue;
        inputs.push({
          name,
          description: `Domain name under which ${plan.origin.component} calls the load balancer ${each.to}. It must resolve to that load balancer and be on its certificate.`,
          type: 'string',
          example: `${kebab(each.to)}.example.com`,
          ...domainValidation(name),
        });
      }
    }
    const functions = region.managed.filter((each) => each.is === 'function');
    for (const each of [...region.services, ...functions]) {
      const { origin } = each;
      if (each.standIn) {
        inputs.push(...programInputs(plan, region, each));
        continue;
      }
      if (archiveOf(each)) {
        inputs.push(archiveInput(region, each), ...programInputs(plan, region, each));
        continue;
      }
      const name = `${origin.key}_image`;
      // docs.aws.amazon.com/lambda/latest/dg/images-create.html
      const isFunction = functions.some((one) => one === each);
      const registry = isFunction ? `\\d{12}\\.dkr\\.ecr\\.${region.code}\\.amazonaws\\.com` : '[^\\s@:]+(:\\d+)?';
      inputs.push({
        name,
        description: `Container image of ${origin.component}${isFunction ? `, in ECR in ${region.code}` : ''}, with a tag or digest.`,
        type: 'string',
        ...(each.program.image === null
          ? { example: `123456789012.dkr.ecr.${region.code}.amazonaws.com/${kebab(origin.key)}:1.0.0` }
          : { default: each.program.image }),
        condition: call('can', call('regex', `^${registry}(/[^\\s@:]+)*(:[\\w.-]+|@sha256:[0-9a-f]{64})$`, ref(`var.${name}`))),
        message: isFunction
          ? `Lambda needs an image from ECR in ${region.code}, with a tag or digest.`
          : 'Write the image with a tag or digest, so that every task runs the same one.',
      });
      inputs.push(...programInputs(plan, region, each));
    }
  }
  inputs.push(...externalInputs(plan), ...telemetryInputs(plan), ...connectionInputs(plan));
  for (const { origin, proposal } of healthCommandsOf(plan)) {
    inputs.push({
      name: healthVariable(origin.key),
      description: `Health check command in the image of ${origin.component}, ${proposal === null ? 'for its liveness probe' : 'which no load balancer checks'}. It must fail when the task is unhealthy. An empty command disables the check.`,
      type: 'string',
      example: proposal ?? '',
    });
  }
  if (
    plan.regions.some(({ services, managed }) => services.some(({ machine }) => !machine) || managed.some(({ is }) => is === 'function'))
  ) {
    inputs.push({
      name: 'cpu_architecture',
      description: 'CPU architecture of the images: X86_64 or ARM64.',
      type: 'string',
      default: 'X86_64',
      condition: call('contains', list(['X86_64', 'ARM64']), ref('var.cpu_architecture')),
      message: 'Use X86_64 or ARM64.',
    });
  }
  for (const region of plan.regions.filter(standsBy)) {
    inputs.push({
      name: takeOverVariable(region),
      description: `Fails over to ${region.code}: ${takeOverEffects(region)}. A promoted database cannot become a replica again.`,
      type: 'bool',
      default: false,
    });
  }
  const severities = plan.regions.flatMap(({ alarms }) => alarms.map(({ severity }) => severity));
  if (severities.some(isMailed)) {
    inputs.push({
      name: 'alert_email',
      description: 'Email address for alarms. Its owner must confirm the subscription. With null, subscribe to the topics in the outputs.',
      type: 'string',
      default: null,
      condition: binary(
        binary(ref('var.alert_email'), '==', null),
        '||',
        call('can', call('regex', '^[^\\s@]+@[^\\s@]+\\.[^\\s@]+$', ref('var.alert_email'))),
      ),
      message: 'Use an email address such as team@example.com.',
    });
  }
  if (plan.budget) {
    inputs.push({
      name: 'monthly_budget',
      description: 'Monthly budget of the project in US dollars. With null, no budget is created.',
      type: 'number',
      default: plan.budget.dollars,
      condition: call('try', binary(ref('var.monthly_budget'), '>=', 1), true),
      message: 'The budget must be at least 1 dollar.',
    });
  }
  if (
    plan.regions.some(
      ({ caches, databases, managed }) =>
        caches.length + databases.length > 0 || managed.some((each) => isCluster(each) || each.is === 'broker'),
    )
  ) {
    inputs.push({
      name: 'apply_immediately',
      description:
        'Changes databases and caches during the apply, which can restart them. With false, changes wait for the maintenance window.',
      type: 'bool',
      default: true,
    });
  }
  if (canBeSmall(plan)) inputs.push({ name: 'small', description: SMALL, type: 'bool', default: false });
  inputs.push(
    ...(hasAccountInputs(plan) ? accountInputs(scope) : []),
    {
      name: 'tags',
      description: 'Additional tags on all resources, such as a cost centre or an owner.',
      type: 'map(string)',
      default: object([]),
    },
    {
      name: 'deletion_protection',
      description:
        'Protects load balancers, databases and log buckets with content from deletion. Before you destroy an environment, set this to false and apply.',
      type: 'bool',
      default: true,
    },
    {
      name: 'log_retention_days',
      description: 'Log retention in days.',
      type: 'number',
      default: BASELINE.logDays,
      condition: call('contains', list(RETENTION), ref('var.log_retention_days')),
      message: 'CloudWatch supports 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, … 3653 days.',
    },
  );
  if (hasGeneratedPasswords(plan)) {
    inputs.push({
      name: 'secrets_version',
      description:
        'Version of the generated passwords. Raise it by one to rotate them, at a time of low traffic: running tasks cannot open new database connections until they are replaced. Caches also accept the old token until you remove it with the update strategy SET.',
      type: 'number',
      default: 1,
      condition: binary(ref('var.secrets_version'), '>=', 1),
      message: 'The first version is 1.',
    });
  }
  return inputs;
}

export function variablesFile(scope: Scope): Item[] {
  return variableBlocks(inputsOf(scope));
}

/** Example values for the inputs without a default. */
export function exampleFile(scope: Scope): Item[] {
  return inputsOf(scope).flatMap((input): Item[] =>
    input.example === undefined
      ? []
      : [comment(input.description), { is: 'attribute', name: input.name, value: exampleValue(input.example) }, GAP],
  );
}

function exampleValue(value: Given): Expression {
  return typeof value === 'object' && value !== null && 'is' in value
    ? value
    : { is: 'literal', value: value as string | number | boolean };
}
