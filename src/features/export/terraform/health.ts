import type { TaskHealth } from '../../../catalogue/aws-resources/task-lifecycle.js';
import { binary, choice, list, object, ref, type Expression } from './hcl.js';

/** The name of the variable for the health check command of a service. */
export function healthVariable(key: string): string {
  return `${key}_health_command`;
}

/** The health check of a container, by a command in its image. An empty command disables it. */
export function healthCheck(key: string, { interval, timeout, retries, startPeriod }: TaskHealth): Expression {
  const command = ref(`var.${healthVariable(key)}`);
  const check = object([
    ['command', list(['CMD-SHELL', command])],
    ['interval', interval],
    ['timeout', timeout],
    ['retries', retries],
    ['startPeriod', startPeriod],
  ]);
  return choice(binary(command, '==', ''), null, check);
}
