// Fits the programs of a plan to what AWS accepts beside the generated variables. Terraform and the CDK generate the same names.
import { sum } from '../../../../base/index.js';
import type { FunctionPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { LAMBDA_VARIABLE_BYTES, LINK_LENGTH } from '../../../../catalogue/aws-plan/resource-quotas.js';
import { generatedVariables, takenNames } from './aws-variables.js';
import type { ProgramPlan } from './aws-endpoints.js';
import { withoutClashes } from './contract.js';
import { ExportRefused } from '../../folder/export-lock.js';

/** Lambda rejects these variables (docs.aws.amazon.com/lambda/latest/dg/configuration-envvars.html). */
const RESERVED_BY_LAMBDA =
  /^(?:_HANDLER|_X_AMZN_TRACE_ID|LAMBDA_(?:TASK_ROOT|RUNTIME_DIR)|AWS_(?:(?:DEFAULT_)?REGION|EXECUTION_ENV|ACCESS_KEY(?:_ID)?|SECRET_ACCESS_KEY|SESSION_TOKEN|LAMBDA_(?:FUNCTION_\w+|LOG_(?:GROUP|STREAM)_NAME|INITIALIZATION_TYPE|RUNTIME_API)))$/;

export function withFittedPrograms(plan: Plan): Plan {
  const notes: PlanNote[] = [];
  const noteOn =
    ({ origin: { component } }: ProgramPlan) =>
    (message: string): void => {
      notes.push({ component, message, warning: 'action' });
    };
  const regions = plan.regions.map((region) => ({
    ...region,
    services: region.services.map((each) => ({
      ...each,
      program: withoutClashes(each.program, takenNames(plan, region, each), noteOn(each)),
    })),
    managed: region.managed.map((each) => (each.is === 'function' ? fittedFunction(plan, region, each, noteOn(each)) : each)),
  }));
  return { ...plan, regions, notes: [...plan.notes, ...notes] };
}

function fittedFunction(plan: Plan, region: RegionPlan, lambda: FunctionPlan, note: (message: string) => void): FunctionPlan {
  const [refused] = lambda.program.templates?.find(([name]) => RESERVED_BY_LAMBDA.test(name)) ?? [];
  if (refused !== undefined)
    throw new ExportRefused(`${lambda.origin.component} sets \`${refused}\` in \`env\`, but Lambda reserves that variable; remove it`);
  const reserved = lambda.program.env.map(([name]) => name).filter((name) => RESERVED_BY_LAMBDA.test(name));
  const { image, ...program } = withoutClashes(lambda.program, [...takenNames(plan, region, lambda), ...reserved], note, '_ARN');
  const isUsable = image === null || new RegExp(`^\\d{12}\\.dkr\\.ecr\\.${region.code}\\.amazonaws\\.com/`).test(image);
  if (!isUsable) note(`Lambda needs an image from ECR in ${region.code}. Copy its \`image\` there, and set that one as the input.`);
  const fitted = { ...lambda, program: { ...program, image: isUsable ? image : null } };
  if (variableBytes(plan, region, fitted) <= LAMBDA_VARIABLE_BYTES || lambda.calls.length + lambda.uses.length === 0) return fitted;
  note(
    'Its variables could exceed the 4 KB of Lambda, so it gets only the names for AWS, such as `…_HOSTS`, and not those of all targets.',
  );
  return { ...fitted, lacksCommonNames: true };
}

/** Estimated size of the variables as JSON, which Lambda measures. */
export function variableBytes(plan: Plan, region: RegionPlan, lambda: FunctionPlan): number {
  const { variables, secrets } = generatedVariables(plan, region, lambda);
  const texts = [...lambda.program.env, ...variables.flatMap(({ name, value }) => (typeof value === 'string' ? [[name, value]] : []))];
  const databases = [...region.databases, ...region.distant.map(({ database }) => database)].filter(({ origin }) =>
    lambda.calls.some(({ key }) => key === origin.key),
  );
  // A host is in at most three lists.
  const furtherHosts = 3 * sum(databases.map(({ shards, replicas }) => shards.length * (1 + replicas) - 1));
  const links = variables.filter(({ value }) => typeof value !== 'string').length + secrets.length + lambda.program.secrets.length;
  const referred = sum((lambda.program.templates ?? []).map(([, template]) => template.length));
  return new TextEncoder().encode(JSON.stringify(Object.fromEntries(texts))).length + (links + furtherHosts + referred) * LINK_LENGTH;
}
