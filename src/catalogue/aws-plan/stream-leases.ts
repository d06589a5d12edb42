// The resources that the Kinesis Client Library needs beside its stream (docs.aws.amazon.com/streams/latest/dev/kcl-iam-permissions.html).
import { withConnected } from '../aws-resources/connected.js';
import type { StreamPlan } from '../aws-resources/managed-services.js';
import { kebab, shorten } from '../plan-parts/names.js';
import type { RegionPlan, ServicePlan } from '../aws-resources/plan.js';

export interface StreamReader {
  readonly stream: StreamPlan;
  /** The application name, after project and environment. No table of the design has a dot in its name. */
  readonly nameEnd: string;
}

/** The application name is also that of a registered consumer, which has at most 128 characters. */
const KEY_LENGTH = 36;

export function streamReadersOf(region: RegionPlan, { origin, uses }: ServicePlan): StreamReader[] {
  return uses
    .filter(({ actions }) => actions.includes('kinesis:GetRecords'))
    .flatMap(({ key }) => withConnected(region).managed.filter((each): each is StreamPlan => each.origin.key === key))
    .map((stream) => ({ stream, nameEnd: [origin, stream.origin].map(({ key }) => `.${kebab(shorten(key, KEY_LENGTH))}`).join('') }));
}
