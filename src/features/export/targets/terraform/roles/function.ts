import type { FunctionPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { shared } from '../existing.js';
import type { Expression } from '../syntax/hcl.js';
import { archiveOf } from '../../../programs/application/archives.js';
import { generatedVariables, imageOf } from '../program.js';
import { takeAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { argumentsOf, at, blocksAt, fieldOf, itemsOf, mapOf, record, statementsOf, textOf } from './printed.js';
import { environmentInput, otherDependencies, permissionInputs, takeProgram } from './program.js';

export function callFunction(calls: Calls, region: RegionPlan, plan: FunctionPlan): void {
  const { key } = plan.origin;
  const lambda = new Call(calls, 'function', region, plan.origin);
  const label = `${key}_function`;
  takeGroup(lambda);
  const printed = lambda.take(`aws_lambda_function.${key}`, 'this', {
    function_name: 'name',
    arn: 'arn',
    invoke_arn: 'invoke_arn',
    timeout: 'facts.timeout',
  });
  lambda.take(`aws_lambda_alias.${key}`, 'live[0]', { '*': 'alias' });
  lambda.take(`aws_lambda_provisioned_concurrency_config.${key}`, 'this[0]');
  lambda.take(`aws_lambda_function_event_invoke_config.${key}`, 'this[0]');
  lambda.name('function', at(printed, 'function_name'), key);
  lambda.name(
    'role',
    at(lambda.take(`aws_iam_role.${label}`, 'this', { name: 'role.name', id: 'role.name', arn: 'role.arn' }), 'name'),
    label,
  );
  // The module has the statements for logs, for traces and for the key of the region.
  const ownKey = textOf([shared(calls.scope, region, 'data_key_arn')]);
  const statements = statementsOf(lambda.take(`aws_iam_role_policy.${label}`, 'this'))
    .slice(2)
    .filter((each, index) => index > 0 || textOf(fieldOf(each, 'Resource')) !== ownKey);
  const { variables, secrets } = generatedVariables(calls.scope.plan, region, plan);
  const archive = archiveOf(plan);
  const { image: location, command, ...program } = takeProgram(lambda, plan, label, imageOf(plan));
  lambda.pass({
    image: archive ? undefined : location,
    archive: archive && record({ location, ...archive }),
    release_parameter: program.release_parameter,
    command: archive ? undefined : command,
    ...program,
    layers: at(printed, 'layers'),
    cpu_architecture: plan.cpuArchitecture ?? lambda.variable('cpu_architecture'),
    memory_mb: plan.memory,
    timeout_seconds: plan.timeoutSeconds,
    concurrency: plan.reserved,
    provisioned: plan.provisioned,
    async_retries: plan.asyncRetries,
    security_group_ids: itemsOf(at(printed, 'vpc_config.security_group_ids')).slice(1),
    after: otherDependencies(printed),
    file_system: argumentsOf(blocksAt(printed, 'file_system_config')[0]),
    sources: takeSources(lambda),
    ...permissionInputs(lambda, statements),
    environment: environmentInput(lambda, [
      ...variables.map(({ name, value }) => [name, value] as const),
      ...secrets.map(({ name, arn }) => [name, arn] as const),
      ...plan.program.env,
    ]),
    alarms: takeAlarms(lambda, 'AWS/Lambda'),
  });
}

function takeSources(lambda: Call): Expression {
  const sources = lambda.calls.scope.declared.filter(
    ({ type, component }) => type === 'aws_lambda_event_source_mapping' && component === lambda.id,
  );
  return mapOf(
    sources.map(({ type, label }) => {
      const name = label.slice(`${lambda.id}_from_`.length);
      const source = lambda.take(`${type}.${label}`, `this["${name}"]`);
      return [
        name,
        record({
          arn: at(source, 'event_source_arn'),
          batch_size: at(source, 'batch_size'),
          batch_seconds: at(source, 'maximum_batching_window_in_seconds'),
          topics: at(source, 'topics'),
          queues: at(source, 'queues'),
          secret_arns: [at(source, 'source_access_configuration.uri') ?? []].flat(),
          partial_failures: at(source, 'function_response_types') !== undefined,
          start: at(source, 'starting_position'),
          retries: at(source, 'maximum_retry_attempts'),
          concurrency: at(source, 'scaling_config.maximum_concurrency'),
          pollers: at(source, 'provisioned_poller_config.maximum_pollers'),
          dead_letters: [at(source, 'destination_config.on_failure.destination_arn') ?? []].flat(),
        }),
      ];
    }),
  );
}
