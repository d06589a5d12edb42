import type { Bucket } from '../../../programs/telemetry/site.js';
import { variableName } from '../../../programs/application/contract.js';
import { envOf } from '../env.js';
import type { Variables } from '../objects.js';

/** The values of `secrets.env` under a fixed name. Helm does not know the suffix that Kustomize gives the other Secret. */
export const TELEMETRY_INPUTS = 'telemetry--inputs';

const VARIABLES = ['S3_BUCKET', 'S3_ENDPOINT', 'S3_REGION', 'AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY'];

/** The inputs and the way out for the pods that use the bucket of the tool `owner`. */
export function bucketAccess(owner: string): { readonly inputs: Variables; readonly outsidePorts: readonly number[] } {
  return { inputs: Object.fromEntries(VARIABLES.map((key) => [key, { secret: variableName(owner, key) }])), outsidePorts: [443] };
}

export function bucketEnv(owner: string): object[] {
  return envOf(bucketAccess(owner).inputs, TELEMETRY_INPUTS);
}

/** The bucket in a configuration file. `reference` is the program's syntax for a variable. */
export function bucketWith(reference: (variable: string) => string): Bucket {
  return { name: reference('S3_BUCKET'), endpoint: reference('S3_ENDPOINT'), region: reference('S3_REGION'), insecure: false };
}
