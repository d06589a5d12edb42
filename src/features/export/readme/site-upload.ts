// The buckets of a distribution that no program fills, and the step that uploads their files.
import type { CdnOriginPlan, CdnPlan } from '../../../catalogue/aws-resources/managed-services.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import { programsOf } from '../programs/application/aws-endpoints.js';

/** The names of the outputs with a bucket and with the ID of its distribution. */
export type SiteOutputs = (cdn: CdnPlan, origin: CdnOriginPlan) => readonly [bucket: string, distribution: string];

export function siteOriginsOf({ regions }: Plan, { origins }: CdnPlan): CdnOriginPlan[] {
  const uses = regions.flatMap(programsOf).flatMap((program) => program.uses);
  const own = regions.flatMap(({ managed }) => managed).filter((each) => each.is === 'bucket' && !each.follows);
  const isFilled = (bucket: string): boolean => uses.some(({ key, actions }) => key === bucket && actions.includes('s3:PutObject'));
  return origins.filter(({ on, to }) => on === 'bucket' && own.some(({ origin }) => origin.key === to) && !isFilled(to));
}

export function uploadSection(plan: Plan, outputsOf: SiteOutputs): string[] {
  const cdns = plan.regions.flatMap(({ managed }) => managed.filter((each) => each.is === 'cdn'));
  const rows = cdns.flatMap((cdn) =>
    siteOriginsOf(plan, cdn).map((origin) => {
      const [bucket, distribution] = outputsOf(cdn, origin);
      return `- \`BUCKET\` is the output \`${bucket}\`, and \`ID\` is the output \`${distribution}\`.`;
    }),
  );
  if (rows.length === 0) return [];
  return [
    `### Upload the static files

No program of the design writes them, so CloudFront answers 403 until you do. Build a frontend with the URLs and IDs in the outputs. Then run this, also for each release:

\`\`\`sh
aws s3 sync FOLDER s3://BUCKET
aws cloudfront create-invalidation --distribution-id ID --paths '/*'
\`\`\`

${rows.join('\n')}

The key of an object is the whole path of its request. Only \`/\` leads to \`index.html\`, so a single-page application needs routes after a \`#\`, or a rewrite that you add to the distribution.`,
  ];
}
