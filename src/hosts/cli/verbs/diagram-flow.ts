import type { Architecture } from '../../../model/index.js';
import { didYouMean } from '../did-you-mean.js';
import { CommandError } from '../host.js';

/** Returns the name of a flow, which the design must have. */
export function requireFlow({ flows }: Architecture, flow: string | undefined, file: string): string {
  const names = flows.map(({ name }) => name);
  if (flow !== undefined && names.includes(flow)) return flow;
  const known = names.length > 0 ? `it has ${names.join(', ')}` : 'it has none';
  if (flow === undefined) throw new CommandError(`--sequence needs --flow with a flow of ${file}; ${known}`);
  throw new CommandError(`${file} has no flow ${flow}${didYouMean(flow, names) || `; ${known}`}`);
}
