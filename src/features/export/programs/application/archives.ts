// The functions that run a zip archive. Its location is an input: a file, or an object in S3.
import type { FunctionPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { isFunction, type ProgramPlan } from './aws-endpoints.js';

export const ARCHIVE_PATTERN = '^(s3://[a-z0-9.-]+/.+|[^:]+|[A-Za-z]:[^:]+)$';

/** A stand-in is always an image. */
export function archiveOf(program: ProgramPlan): FunctionPlan['archive'] {
  return isFunction(program) && !program.standIn ? program.archive : undefined;
}

/** The image of a stand-in has no layers. */
export function layersOf(plan: FunctionPlan): FunctionPlan['layers'] {
  return archiveOf(plan) && plan.layers;
}

export function exampleArchive({ origin }: ProgramPlan): string {
  return `s3://example-releases/${kebab(origin.key)}-1.0.0.zip`;
}
