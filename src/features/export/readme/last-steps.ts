// The steps that end the first deployment of an export to AWS, for its README.
import { listed } from '../../../base/index.js';
import { designedId } from '../../../catalogue/aws-plan/deployed/resources.js';
import { edgeAlarms } from '../../../catalogue/aws-resources/edge-alarms.js';
import { EDGE_REGION } from '../../../catalogue/aws-resources/managed-services.js';
import { homeOf, severitiesOf, type Plan, type RegionPlan, type Severity } from '../../../catalogue/aws-resources/plan.js';
import { programsOf } from '../programs/application/aws-endpoints.js';
import { uploadSection, type SiteOutputs } from './site-upload.js';

interface ToolWords {
  /** The setting for the address, with its place. */
  readonly email: string;
  /** The pattern of the outputs with the topics. */
  readonly outputs: string;
  readonly siteOutputs: SiteOutputs;
}

/** True if alarms of a severity are sent by email. Alarms for information are not. */
export function isMailed(severity: Severity): boolean {
  return severity !== 'info';
}

export function lastSteps(plan: Plan, words: ToolWords): string[] {
  return [
    ...plan.regions.flatMap(firstSync),
    ...schemaSection(plan),
    ...uploadSection(plan, words.siteOutputs),
    ...subscription(plan, words),
  ];
}

function schemaSection({ regions }: Plan): string[] {
  const databases = regions.flatMap((region) => region.databases).filter(({ follows }) => !follows);
  const step = (way: 'run' | 'manual', text: (names: string) => string): string[] => {
    const ids = new Set(databases.filter(({ migration }) => migration === way).map(({ origin }) => `\`${designedId(origin.component)}\``));
    return ids.size > 0 ? [text(listed([...ids]))] : [];
  };
  const steps = [
    ...step(
      'run',
      (names) =>
        `- For ${names}, start the single run with the command in its output. Repeat that after each release with a new migration.`,
    ),
    ...step('manual', (names) => `- Migrate ${names} yourself, from inside the VPC.`),
  ];
  if (steps.length === 0) return [];
  return [
    `### Create the schema

${steps.join('\n')}

The deployment waits for its services first. One that exits or fails its health check without tables must migrate when it starts, as with \`command: ["sh", "-c", "MIGRATE && exec SERVER"]\`.`,
  ];
}

/** The first client of an access point creates its directory, which it cannot do in a read-only copy. */
function firstSync(region: RegionPlan): string[] {
  const running = programsOf(region).filter((each) => !('count' in each) || each.count > 0);
  return region.managed.flatMap((copy) => {
    if (copy.is !== 'files' || !copy.follows) return [];
    const callers = running.filter(({ uses }) => uses.some(({ key }) => key === copy.origin.key));
    if (callers.length === 0) return [];
    const names = listed(callers.map(({ origin }) => `\`${designedId(origin.component)}\``));
    return `### Wait for the first sync of \`${designedId(copy.origin.component)}\`

This copy is read-only, so it gets its directory only from its source. Until then, ${names} cannot mount it, and the first deployment can fail in ${region.code}.

1. Let a program in ${copy.follows.code} mount the source. A service does that when it starts.
2. Wait until \`aws efs describe-replication-configurations --region ${region.code}\` shows a later \`LastReplicatedTimestamp\`. That usually takes up to 15 minutes.
3. Deploy again.`;
  });
}

/** The code of the region of each topic that sends email. */
function mailedTopics(plan: Plan): string[] {
  return plan.regions.flatMap((region) => {
    const atEdge = edgeAlarms(region);
    const alarms = region.alarms.filter((alarm) => !atEdge.includes(alarm));
    const own = severitiesOf({ ...region, alarms }, region === homeOf(plan) ? plan.budget : null);
    const edge = severitiesOf({ ...region, alarms: atEdge }, null);
    return [...own.filter(isMailed).map(() => region.code), ...edge.filter(isMailed).map(() => EDGE_REGION)];
  });
}

function subscription(plan: Plan, { email, outputs }: ToolWords): string[] {
  const topics = mailedTopics(plan);
  if (topics.length === 0) return [];
  const codes = [...new Set(topics)];
  const mails = topics.length === 1 ? 'the email' : `each of the ${topics.length} emails`;
  return [
    `### Subscribe to the alarms

An alarm reaches nobody until its topic has a confirmed subscriber.

1. Set ${email}, and deploy. The address gets the pages and tickets of ${listed(codes)}. For a pager or a chat, subscribe it to each topic in the outputs \`${outputs}\`.
2. Open the confirmation link in ${mails} from AWS.
3. Check that the subscriptions are listed, and that none shows \`PendingConfirmation\`:
${codes.map((code) => `   - \`aws sns list-subscriptions --region ${code}\``).join('\n')}`,
  ];
}
