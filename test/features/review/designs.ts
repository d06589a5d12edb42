import { loadArchitecture } from '../../../language/index.js';
import {
  compareDesigns,
  designOf,
  readPolicy,
  reviewOf,
  violations,
  type Comparison,
  type Design,
  type Review,
  type Simulate,
} from '../../../src/features/review/index.js';
import { services } from '../../language/reading.js';

export { exampleText as example } from '../../support/examples.js';

const label = (): string => 'design.arch';

const designs = new Map<string, Design>();

/** Loads, solves and checks a text, once for all tests. */
export async function design(text: string): Promise<Design> {
  const known = designs.get(text);
  if (known) return known;
  const { architecture, findings } = await loadArchitecture(services, { uri: 'file:///design.arch', text });
  if (!architecture) throw new Error(`the design has errors: ${findings.map(({ message }) => message).join('; ')}`);
  const solved = designOf(architecture);
  designs.set(text, solved);
  return solved;
}

export async function compare(before: string, after: string): Promise<Comparison> {
  return compareDesigns(await design(before), await design(after), { label });
}

export async function review(before: string | Design, after: string): Promise<Review> {
  return reviewOf(typeof before === 'string' ? await design(before) : before, await design(after), { file: label(), label });
}

/** Replaces a literal text that occurs exactly once, or with `all` at least once. */
export function edited(text: string, find: string, replace: string, all = false): string {
  const parts = text.split(find);
  if (parts.length < 2 || (parts.length > 2 && !all)) throw new Error(`${JSON.stringify(find)} occurs ${parts.length - 1} times`);
  return parts.join(replace);
}

/** M/M/1 with a capacity of 100/s. */
export const queue = (rate: number, more = ''): string =>
  `users u { rate: ${rate}/s }\napp_server s { time: 10ms }\nflow f { u -> s }\nexpect mean(f) < 30ms\n${more}`;

export const pool = (replicas: number, expectation = 'p99(f) < 1s'): string => `users u { rate: 50/s }
app_server web { replicas: ${replicas}  time: 10ms }
flow f { u -> web }
scenario slowdown { duration: 10s  at 2s: slow web by 2x for 5s  ${expectation === '' ? '' : `expect ${expectation}`} }
`;

const CONDITIONS = 'breaking,objective,error,data-loss,fault,requirement,cost=1000%,never';

/** The conditions that reject a change. */
export function rejectedBy(reviewed: Review): string {
  const policy = readPolicy(CONDITIONS);
  if ('error' in policy) throw new Error(policy.error);
  return violations(policy, [reviewed]).join();
}

export async function simulated(before: string, after: string, simulate: Simulate): Promise<Review> {
  return reviewOf(await design(before), await design(after), { file: 'design.arch', simulate });
}
