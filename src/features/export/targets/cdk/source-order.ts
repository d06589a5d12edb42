/**
 * The event sources of a function have numbers in their construct IDs. A source keeps its number, because CloudFormation would create its new mapping
 * before it deletes the old one, which Lambda rejects as a duplicate. The manifest lists the sources as `FUNCTION=SOURCE`, the oldest first.
 */
import type { FunctionPlan, SourcePlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import { functionsOf } from './managed.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';

function entryOf({ origin }: FunctionPlan, { key, topic, queue }: SourcePlan): string {
  return `${origin.key}=${queue === undefined ? (topic ?? key) : slug(queue)}`;
}

/** The earlier sources, followed by the new ones of a plan. */
export function sourceOrder({ regions }: Plan, earlier: readonly string[]): string[] {
  const current = regions.flatMap(functionsOf).flatMap((plan) => plan.sources.map((source) => entryOf(plan, source)));
  return [...new Set([...earlier, ...current])];
}

export function sourceNumber(order: readonly string[], plan: FunctionPlan, source: SourcePlan): number {
  const all = new Set([...order, ...plan.sources.map((each) => entryOf(plan, each))]);
  return [...all].filter((entry) => entry.startsWith(`${plan.origin.key}=`)).indexOf(entryOf(plan, source));
}
