import type { RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { scalingPolicies } from '../../../../catalogue/aws-resources/scaling-policies.js';
import { call, create, method, object, path, perform, type Statement } from './code.js';
import { camel } from '../../output/javascript.js';

/** The scaling policies of a service beside that of the CPU. A target group has its name only after a listener forwards to it. */
export function scalingStatements(region: RegionPlan, service: ServicePlan): Statement[] {
  const { origin, scaling } = service;
  if (!scaling) return [];
  const { requests, backlog } = scalingPolicies(region, service);
  const name = `${camel(origin.key)}Service`;
  const [scaleIn, scaleOut] = [scaling.cooldown, Math.min(60, scaling.cooldown)];
  const statements: Statement[] = [];
  if (requests) {
    const props = object([
      ['requestsPerTarget', requests.perMinute],
      ['targetGroup', path(`${camel(requests.target.key)}Targets`)],
      ['scaleInCooldown', call('Duration.seconds', scaleIn)],
      ['scaleOutCooldown', call('Duration.seconds', scaleOut)],
    ]);
    statements.push(perform(method(path(`${name}.tasks!`), 'scaleOnRequestCount', 'Requests', props)));
  }
  if (backlog) {
    const props = object([
      ['service', path(name)],
      ['queueNames', backlog.queues.map((key) => path(`props.data.managed.${camel(key)}.queue.queueName`))],
      ['messages', backlog.messages],
      ['scaleInSeconds', scaleIn],
      ['scaleOutSeconds', scaleOut],
    ]);
    statements.push(perform(create('BacklogScaling', path(name), 'Backlog', props)));
  }
  return statements;
}
