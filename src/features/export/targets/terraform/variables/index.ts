import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import { canBeSmall, SMALL } from '../../../../../catalogue/aws-plan/small-environment.js';
import { hasToken } from '../../../../../catalogue/aws-resources/elasticache.js';
import { isCluster } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Plan } from '../../../../../catalogue/aws-resources/plan.js';
import { ENVIRONMENT_LENGTH } from '../../../../../catalogue/plan-parts/names.js';
import { isFunction, programsOf } from '../../../programs/application/aws-endpoints.js';
import { isMailed } from '../../../readme/last-steps.js';
import type { Root } from '../root/root.js';
import { binary, call, list, object, ref } from '../syntax/hcl.js';
import { accountInputs, existingInputs } from './account.js';
import { migrationInputs } from './cluster-migration.js';
import { connectionInputs } from './connections.js';
import { authenticationInputs, domainInputs, originInputs, signInInputs } from './entries.js';
import { matches, type Input } from './input.js';
import { DEFAULT_ARCHITECTURE, externalInputs, healthInputs, programInputs, telemetryInputs } from './programs.js';
import { standsBy, takeOverEffects, takeOverVariable } from './take-over.js';

/**
 * The retention periods of CloudWatch Logs in days, from one month
 * (docs.aws.amazon.com/AmazonCloudWatchLogs/latest/APIReference/API_PutRetentionPolicy.html).
 */
const RETENTION = [30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653];

/** The variables of the root, and the names of the optional ones that are not exposed. All roles must have run, because names limit the prefix. */
export function listVariables(root: Root): { inputs: Input[]; hidden: string[] } {
  const { plan, folder } = root;
  const all = [
    environmentInput(plan),
    ...plan.regions.flatMap((region) => existingInputs(root, region)),
    ...plan.domains.flatMap(domainInputs),
    ...plan.regions.flatMap((region) => [
      ...region.balancers.flatMap(signInInputs),
      ...authenticationInputs(region),
      ...region.caches.flatMap(migrationInputs),
      ...originInputs(region),
      ...programsOf(region).flatMap((program) => programInputs(plan, region, program)),
    ]),
    ...externalInputs(plan),
    ...telemetryInputs(plan),
    ...connectionInputs(plan),
    ...healthInputs(plan),
    ...operationInputs(plan),
    ...accountInputs(root),
    ...settingInputs(plan),
  ];
  const isHidden = ({ name, isOptional }: Input): boolean => isOptional === true && !folder.exposes(name);
  const isCheckedByModule = ({ checkedBy }: Input): boolean =>
    checkedBy !== undefined && !folder.replaces(checkedBy) && !folder.exposes('*');
  return {
    inputs: all.filter((input) => !isHidden(input)).map((input) => (isCheckedByModule(input) ? { ...input, condition: undefined } : input)),
    hidden: all.filter(isHidden).map(({ name }) => name),
  };
}

export function hasMailedAlarms({ regions }: Plan): boolean {
  return regions.some(({ alarms }) => alarms.some(({ severity }) => isMailed(severity)));
}

export function hasMaintenanceWindows({ regions }: Plan): boolean {
  return regions.some(
    ({ caches, databases, managed }) =>
      caches.length + databases.length > 0 || managed.some((each) => isCluster(each) || each.is === 'broker'),
  );
}

/** True if a plan has generated passwords. */
export function hasGeneratedPasswords({ regions }: Plan): boolean {
  return regions.some(
    ({ caches, databases, managed }) =>
      caches.some(hasToken) || databases.length > 0 || managed.some(({ is }) => is === 'documents' || is === 'broker'),
  );
}

function environmentInput(plan: Plan): Input {
  return {
    name: 'environment',
    description: 'Name of the environment, at most 8 characters. It is part of resource names, and a tag.',
    type: 'string',
    default: plan.environment,
    condition: matches(`^[a-z][a-z0-9]{0,${ENVIRONMENT_LENGTH - 1}}$`, ref('var.environment')),
    message: `Use 1 to ${ENVIRONMENT_LENGTH} lower-case letters and digits, and start with a letter.`,
  };
}

/** The variables with which an environment differs from the design, or reaches its operators. */
function operationInputs(plan: Plan): Input[] {
  const inputs: Input[] = [];
  if (plan.regions.flatMap(programsOf).some((program) => isFunction(program) || !program.machine))
    inputs.push({
      name: 'cpu_architecture',
      description: 'CPU architecture of the images: X86_64 or ARM64.',
      type: 'string',
      default: DEFAULT_ARCHITECTURE,
      isOptional: true,
      condition: call('contains', list(['X86_64', 'ARM64']), ref('var.cpu_architecture')),
      message: 'Use X86_64 or ARM64.',
    });
  for (const region of plan.regions.filter(standsBy))
    inputs.push({
      name: takeOverVariable(region),
      description: `Fails over to ${region.code}: ${takeOverEffects(region)}. A promoted database cannot become a replica again.`,
      type: 'bool',
      default: false,
    });
  if (hasMailedAlarms(plan))
    inputs.push({
      name: 'alert_email',
      description: 'Email address for alarms. Its owner must confirm the subscription. With null, subscribe to the topics in the outputs.',
      type: 'string',
      default: null,
      checkedBy: 'shared',
      condition: binary(
        binary(ref('var.alert_email'), '==', null),
        '||',
        matches('^[^\\s@]+@[^\\s@]+\\.[^\\s@]+$', ref('var.alert_email')),
      ),
      message: 'Use an email address such as team@example.com.',
    });
  if (plan.budget)
    inputs.push({
      name: 'monthly_budget',
      description: 'Monthly budget of the project in US dollars. With null, no budget is created.',
      type: 'number',
      default: plan.budget.dollars,
      condition: call('try', binary(ref('var.monthly_budget'), '>=', 1), true),
      message: 'The budget must be at least 1 dollar.',
    });
  if (hasMaintenanceWindows(plan))
    inputs.push({
      name: 'apply_immediately',
      description:
        'Changes databases and caches during the apply, which can restart them. With false, changes wait for the maintenance window.',
      type: 'bool',
      default: true,
      isOptional: true,
    });
  if (canBeSmall(plan)) inputs.push({ name: 'small', description: SMALL, type: 'bool', default: false });
  return inputs;
}

function settingInputs(plan: Plan): Input[] {
  const secretsVersion: Input = {
    name: 'secrets_version',
    description:
      'Version of the generated passwords. Raise it by one to rotate them, at a time of low traffic: running tasks cannot open new database connections until they are replaced. Caches also accept the old token until you remove it with the update strategy SET.',
    type: 'number',
    default: 1,
    checkedBy: 'shared',
    condition: binary(ref('var.secrets_version'), '>=', 1),
    message: 'The first version is 1.',
  };
  return [
    {
      name: 'tags',
      description: 'Additional tags on all resources, such as a cost centre or an owner.',
      type: 'map(string)',
      default: object([]),
      isOptional: true,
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
      isOptional: true,
      condition: call('contains', list(RETENTION), ref('var.log_retention_days')),
      message: 'CloudWatch supports 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, … 3653 days.',
    },
    ...(hasGeneratedPasswords(plan) ? [secretsVersion] : []),
  ];
}
