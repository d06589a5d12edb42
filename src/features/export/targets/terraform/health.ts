import type { TaskHealth } from '../../../../catalogue/aws-resources/task-lifecycle.js';
import { binary, choice, list, object, ref, type Expression } from './syntax/hcl.js';
import type { ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { STAND_IN } from '../../programs/stand-in/layout.js';

/** The name of the variable for the health check command of a service. */
export function healthVariable(key: string): string {
  return `${key}_health_command`;
}

/** The health check of a container, by a command in its image. An empty command disables it. */
export function healthCheck({ origin, standIn }: ServicePlan, { interval, timeout, retries, startPeriod }: TaskHealth): Expression {
  const command = standIn ? STAND_IN.healthCommand.join(' ') : ref(`var.${healthVariable(origin.key)}`);
  const check = object([
    ['command', list(['CMD-SHELL', command])],
    ['interval', interval],
    ['timeout', timeout],
    ['retries', retries],
    ['startPeriod', startPeriod],
  ]);
  return standIn ? check : choice(binary(command, '==', ''), null, check);
}
