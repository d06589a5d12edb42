import { listed } from '../../../../../base/index.js';
import type { Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { programsOf } from '../../../programs/application/aws-endpoints.js';
import { table } from '../../../output/markdown.js';
import { TAKE_OVER_SCRIPT } from './script.js';
import { programSteps, storeSteps, takeOverSteps, type TakeOverStep } from '../../../programs/take-over-steps.js';

/** The steps that bring the state of a tool in line with a takeover. */
type Alignment = (region: RegionPlan) => readonly string[];

/** The section on failover to another region; empty without a standby or a manual recovery. */
export function takeOverSection(plan: Plan, alignmentOf: Alignment): string[] {
  const standbys = plan.regions.flatMap((region) => {
    const [source] = [...region.databases, ...region.caches, ...region.managed].flatMap((each) =>
      'follows' in each && each.follows ? [each.follows.region] : [],
    );
    return source !== undefined || programSteps(region).length > 0
      ? [{ region, from: plan.regions.find(({ key }) => key === source) }]
      : [];
  });
  const others = plan.recoveries
    .filter((each) => standbys.every(({ region }) => each.region !== region.origin?.component))
    .map((each) => `The design plans a recovery of ${each.steps}. The export has nothing to promote or to scale up for it.`);
  if (standbys.length + others.length === 0) return [];
  const sections = standbys.flatMap(({ region, from }) => {
    const primary = from?.code ?? 'the primary region';
    return [
      `### ${from ? `${from.code} to ${region.code}` : region.code}`,
      ...plan.recoveries.flatMap((each) =>
        each.region === region.origin?.component ? `The design plans a recovery of ${each.steps}.` : [],
      ),
      `DNS switches to ${region.code} when the health checks of ${primary} fail, if the design has DNS records that support it.`,
      ...remainingCalls(region),
      ...forwardingJobs(region, primary),
      ...procedure(region, primary, alignmentOf),
    ];
  });
  return [['## Regional failover', ...others, ...sections].join('\n\n')];
}

function procedure(region: RegionPlan, primary: string, alignmentOf: Alignment): string[] {
  const steps = takeOverSteps(region);
  if (steps.length === 0) return ['No command is needed: the region runs at full size, and its stores accept writes.'];
  const programs = programSteps(region);
  const hasCopies = storeSteps(region).length > 0;
  const hasRecords = region.retirements !== undefined;
  const tools = programs.some(({ redirected }) => redirected.length > 0) ? 'the AWS CLI 2 and jq' : 'the AWS CLI 2';
  const command = `sh ${TAKE_OVER_SCRIPT} ${region.key} prod`;
  const after = [
    ...(hasCopies
      ? [
          `Keep clients and scheduled jobs away from the old data in ${primary}. A DNS name without a record for ${region.code} still leads there, so point it to ${region.code}.`,
        ]
      : []),
    ...alignmentOf(region),
    'Failing back is manual: decide which data is correct, and rebuild what was lost.',
  ];
  return [
    `\`\`\`sh\n${command} --check   # finds the resources, and changes nothing\n${command}\n\`\`\``,
    `\`prod\` is the \`environment\` of the deployment. The script needs ${tools}, and calls only ${region.code}${hasRecords ? ', except in the last step: the API of Route 53 is in us-east-1' : ''}. After an error, run it again. Keep the script, your sign-in, and the images and secrets of the standby available without ${primary}.`,
    table(
      ['Component', 'Step'],
      steps.map((step) => [`\`${step.origin.component}\``, stepText(step, primary)]),
    ),
    ...(hasCopies
      ? [
          'These stores are read-only until their step, which cannot be undone. Data that was not replicated yet is lost: the metric in CloudWatch shows how much.',
        ]
      : []),
    '#### After the takeover',
    after.map((step, index) => `${index + 1}. ${step}`).join('\n'),
  ];
}

function stepText(step: TakeOverStep, primary: string): string {
  switch (step.is) {
    case 'database':
      return 'Promotes the replica. Metric: `ReplicaLag`';
    case 'documents':
      return 'Detaches it from its global cluster. Until then, it is read at `…_READER_HOST`. Metric: `GlobalClusterReplicationLag`';
    case 'graph':
      return 'Detaches it from its global cluster. Until then, it is read at `…_READER_HOST`. Metric: `GlobalDbProgressLag`';
    case 'cache':
      return 'Detaches it from its global datastore. Metric: `GlobalDatastoreReplicationLag`';
    case 'files':
      return 'Ends the replication. Metric: `TimeSinceLastSync`';
    case 'records':
      return `Deletes the DNS records of its names that lead to ${step.failedCode}, so that clients do not return to outdated data`;
    case 'service':
    case 'function': {
      const { size, redirected } = step;
      const names = redirected.map(({ component }) => `\`${component}\``);
      return [
        ...(names.length > 0 ? [`Sends its writes to ${listed(names)} instead of ${primary}`] : []),
        ...(size
          ? [`Raises its tasks to ${size.count}${size.scaling ? `, with autoscaling from ${size.scaling.min} to ${size.scaling.max}` : ''}`]
          : []),
      ].join('. ');
    }
  }
}

/** A call goes to the database that its flow names, also after the promotion of a follower. */
function remainingCalls(region: RegionPlan): string[] {
  return region.distant.flatMap(({ database: { origin: source } }) => {
    const follower = region.databases.find(({ follows }) => follows?.key === source.key);
    if (!follower) return [];
    return programsOf(region)
      .filter(({ calls }) => calls.some(({ key }) => key === source.key))
      .map(
        ({ origin }) =>
          `\`${origin.component}\` still calls \`${source.component}\`, as in the simulation, so these calls fail. The application must send them to \`${follower.origin.component}\`, for which it needs a call in the design.`,
      );
  });
}

function forwardingJobs({ services, databases }: RegionPlan, primary: string): string[] {
  return services
    .filter(
      ({ scheduled, calls }) =>
        scheduled && databases.some(({ forwards, origin }) => forwards && calls.some(({ key }) => key === origin.key)),
    )
    .map(({ origin }) => `The job \`${origin.component}\` writes to ${primary} until the next deployment. The script changes no job.`);
}
