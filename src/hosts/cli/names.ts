import type { Architecture } from '../../model/index.js';
import { leftOutScenarioText } from '../../catalogue/contracts/scenarios/left-out.js';
import { didYouMean } from './did-you-mean.js';
import { CommandError } from './host.js';

// Each function ends the command when a name is given that the design does not declare. `owner` is the design in the message.

export function requireScenario(owner: string, name: string | null | undefined, architecture: Architecture): void {
  if (name === null || name === undefined || architecture.scenarios.some((each) => each.name === name)) return;
  throw new CommandError(
    leftOutScenarioText(architecture, name) ?? `${owner} has no scenario ${name}${advice(name, architecture.scenarios)}`,
  );
}

export function requireFlow(owner: string, name: string | undefined, { flows }: Architecture): void {
  if (name !== undefined && !flows.some((each) => each.name === name))
    throw new CommandError(`${owner} has no flow ${name}${advice(name, flows)}`);
}

function advice(name: string, declared: readonly { readonly name: string }[]): string {
  const names = declared.map((each) => each.name);
  return didYouMean(name, names) || `; it has ${names.join(', ') || 'none'}`;
}
