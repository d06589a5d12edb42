import { isKind } from '../../../../model/index.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { isSet } from '../../../contracts/stated-values.js';
import { cloudKind, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';
import { dependenciesOf, plannedProgram } from '../../../aws-resources/container-service.js';
import type { FunctionPlan } from '../../../aws-resources/managed-services.js';
import { engineOfComponent } from '../../engine-registry.js';
import { isInMemory } from '../../../contracts/deployment/in-memory.js';
import { ASYNC_RETRIES, invokesAsynchronously } from '../../../contracts/async-invocation.js';
import { deprecationOf, unlistedRuntime } from '../../../providers/aws/retired-offers.js';
import { caused, explaining, omitting } from '../../../plan-parts/note.js';
import { FUNCTION_MEMORY, unitsIn } from '../../../aws-resources/service-sizes.js';
import { plannedLayers } from './aws-layers.js';
import { LONGEST_INVOCATION } from './limits.js';

export const functionOnAws = cloudKind<'function'>({
  kind: 'function',
  plan: planFunction,
  describe: (built) => {
    if (built?.as !== 'managed' || built.plan.is !== 'function') return null;
    const { memory, reserved, provisioned } = built.plan;
    const instances = [
      ...(reserved === null ? [] : [`${reserved} concurrent`]),
      ...(provisioned > 0 ? [`${provisioned} provisioned`] : []),
    ];
    return [`Lambda function of ${memory} MiB`, ...instances].join(', ');
  },
});

/** Quotas of Lambda (docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html). */
const TIMEOUT = { least: 1, most: LONGEST_INVOCATION.formula };

function planFunction(view: ComponentView<'function'>, context: PlanContext): PlannedResource {
  const { component } = view;
  const { wanted, built: memory } = unitsIn(view.memory, FUNCTION_MEMORY);
  if (memory !== wanted)
    context.note(
      component,
      `Lambda supports ${FUNCTION_MEMORY.least} to ${FUNCTION_MEMORY.most} MiB of memory: ${memory} instead of ${wanted} MiB.`,
    );
  const timeout = Math.min(TIMEOUT.most, Math.max(TIMEOUT.least, Math.ceil(view.timeout)));
  if (timeout !== view.timeout)
    context.note(component, `Lambda supports timeouts of 1 s to 15 min, in whole seconds: ${timeout} s instead of ${view.timeout} s.`);
  // Reserved concurrency reduces the concurrency of all other functions. A new account has 1000, and Lambda leaves at least 100 unreserved.
  const reserved = isSet(component, 'concurrency_limit') ? Math.max(1, Math.round(view.concurrency_limit)) : null;
  const provisioned = Math.min(reserved ?? Infinity, Math.max(0, Math.round(view.provisioned)));
  const calls = dependenciesOf(view, context);
  for (const { on } of calls)
    if (on === 'service') {
      context.note(component, 'Functions cannot use Service Connect names. They reach a service only through a load balancer.');
      break;
    }
  const called = context.callsFrom(view.id).flatMap(({ to }) => context.find(to) ?? []);
  for (const { to, operations } of context.callsFrom(view.id)) {
    const source = operations.includes('consume') ? context.find(to) : null;
    if (source && isInMemory(source))
      context.note(component, `Lambda has no event source for \`${to}\`, so its messages start no function. Use a \`worker\`.`);
    if (source && engineOfComponent(source)?.aws.hasEventPoller)
      context.note(component, `A Lambda event poller reads the messages of \`${to}\`. AWS bills it by the hour.`);
  }
  const [mounted, ...others] = called.filter((each) => isKind(each, 'file_storage'));
  for (const { id } of others)
    context.note(component, `Lambda mounts one file system per function: \`${mounted?.id ?? ''}\` is mounted, \`${id}\` is not.`);
  const program = plannedProgram(component, context);
  const code = plannedArchive(view, context);
  const [secret] = program.secrets;
  if (code.archive && secret !== undefined)
    context.note(
      component,
      `Lambda fills no variable from a secret, so its code must fetch \`${secret}\` with the ARN in \`${secret}_ARN\`. If the code reads \`${secret}\` itself, remove it from \`secrets\`, and set it as a plain variable in the inputs of the deployment.`,
      'action',
    );
  const plan: FunctionPlan = {
    is: 'function',
    origin: context.originOf(component),
    port: null,
    program,
    ...code,
    ...plannedLayers(view, code.archive !== undefined, context),
    ...(view.cpu_architecture && { cpuArchitecture: view.cpu_architecture === 'arm64' ? 'ARM64' : 'X86_64' }),
    zones: context.placeOf(component).zones,
    memory,
    timeoutSeconds: timeout,
    reserved,
    provisioned,
    calls: calls.filter(({ on }) => on !== 'service'),
    uses: [],
    sources: [],
    asyncRetries: asyncRetriesOf(view, context),
  };
  return { as: 'managed', plan };
}

/** The identifiers of Lambda's runtimes have a language and a version (docs.aws.amazon.com/lambda/latest/dg/lambda-runtimes.html). */
const RUNTIME = /^(?:nodejs\d+\.x|(?:python|ruby)\d\.\d+|(?:java|dotnet)\d+(?:\.al\d+)?|provided\.al\d+)$/;
const HANDLER = /^[\w./:-]{1,128}$/;

/** Released designs with only a `runtime` deploy an image, so an archive also needs the `handler`. */
function plannedArchive(
  { component, runtime, handler, image, command }: ComponentView<'function'>,
  context: PlanContext,
): Pick<FunctionPlan, 'archive'> {
  if (handler === undefined) {
    const advice = image === undefined ? ' To deploy a zip archive instead, write its `handler`, such as `"index.handler"`.' : '';
    if (runtime !== undefined)
      context.note(
        component,
        omitting(
          explaining(['runtime'], `\`runtime\` is not exported: the container image of the function contains its runtime.${advice}`),
        ),
      );
    return {};
  }
  if (runtime === undefined || !RUNTIME.test(runtime) || !HANDLER.test(handler)) {
    const message =
      'It runs a container image, because a zip archive needs a `runtime` of Lambda, such as `"python3.13"`, and a `handler` such as `"app.handler"`.';
    context.note(component, explaining(['runtime', 'handler'], message), 'action');
    return {};
  }
  if ((image ?? command) !== undefined)
    context.note(
      component,
      explaining(['image', 'command'], 'On AWS it runs the `handler` of its zip archive, without `image` and `command`.'),
    );
  warnOfRuntime(component, runtime, context);
  return { archive: { runtime, handler } };
}

/** The written runtime stays, because the code may not run on another one. */
function warnOfRuntime(component: ComponentView<'function'>['component'], runtime: string, context: PlanContext): void {
  const unlisted = unlistedRuntime(runtime);
  if (unlisted) {
    const { mayBeNew, newest } = unlisted;
    const problem = mayBeNew ? `The runtime \`${runtime}\` is not known: check that Lambda has it` : `Lambda has no runtime \`${runtime}\``;
    const cause = { type: 'setting', property: 'runtime', value: `"${newest}"` } as const;
    context.note(component, caused(cause, `${problem}. The newest known one is \`${newest}\`.`), mayBeNew ? 'action' : 'broken');
  }
  const deprecation = deprecationOf(runtime);
  if (!deprecation) return;
  const { isBlocked, successor } = deprecation;
  const effect = isBlocked
    ? 'Lambda creates no function with it'
    : 'It gets no security patches, and Lambda will stop creating functions with it';
  context.note(
    component,
    caused(
      { type: 'setting', property: 'runtime', value: `"${successor}"` },
      `The runtime \`${runtime}\` is deprecated. ${effect}. \`${successor}\` has support.`,
    ),
    isBlocked ? 'broken' : 'action',
  );
}

/** The caller does not see an asynchronous invocation fail, so the `retries` of its call are a setting of the function. */
function asyncRetriesOf({ id, component }: ComponentView<'function'>, context: PlanContext): number | null {
  const written = context.callsTo(id).flatMap(({ from, calls }) => {
    const caller = context.find(from ?? undefined);
    return calls.filter((call) => caller && invokesAsynchronously(caller, call)).map(({ options }) => options.retries);
  });
  if (written.length === 0) return null;
  if (written.every((each) => each === undefined)) return ASYNC_RETRIES;
  const retries = written.map((each) => each ?? ASYNC_RETRIES);
  const exported = Math.min(ASYNC_RETRIES, Math.max(...written.map((each) => each ?? 0)));
  if (retries.some((each) => each !== exported))
    context.note(
      component,
      `Lambda has one number of \`retries\` for all asynchronous calls of a function, and at most ${ASYNC_RETRIES}: it is ${exported}.`,
    );
  return exported;
}
