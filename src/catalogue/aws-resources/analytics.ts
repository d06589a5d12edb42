import { isKind, type Component } from '../../model/index.js';
import type { ComponentView } from '../contracts/behaviour.js';
import type { SparkPlan, UsePlan } from './managed-services.js';
import { viewOf } from '../contracts/view.js';
import type { PlannedResource, PlanContext } from './cloud-kind.js';
import { permissionsFor } from './permissions.js';
import { nodeSizeOf } from '../contracts/deployment/machine.js';

const GIB = 2 ** 30;
/** The EMR release of applications (docs.aws.amazon.com/emr/latest/EMR-Serverless-UserGuide/release-versions.html). */
const RELEASE = 'emr-7.5.0';

/** Exports a Spark or Hadoop cluster as an EMR Serverless application, which allocates workers only while jobs run. */
export function planAnalytics(
  view: ComponentView<'spark_cluster'> | ComponentView<'hadoop_cluster'>,
  type: SparkPlan['type'],
  context: PlanContext,
): PlannedResource {
  const { component } = view;
  if (type === 'Hive')
    context.note(
      component,
      'Hadoop is exported as Hive on EMR Serverless, with Tez and S3. There is no HDFS, and plain MapReduce jobs do not run.',
    );
  const { cores, memory } = nodeSizeOf(view);
  return {
    as: 'managed',
    plan: {
      is: 'spark',
      origin: context.originOf(component),
      port: null,
      release: RELEASE,
      type,
      cpu: Math.max(1, Math.ceil(view.nodes * cores)),
      memory: Math.max(2, Math.ceil((view.nodes * memory) / GIB)),
      uses: usedBy(component, context),
    },
  };
}

/** Permissions for the jobs of a cluster: on buckets and tables in its own region. */
function usedBy(cluster: Component, context: PlanContext): UsePlan[] {
  const jobs = context.components.filter((each) => isKind(each, 'job')).map((each) => viewOf<'job'>(each));
  const here = jobs.filter(({ on }) => on === cluster.id);
  return context.components.flatMap((store) => {
    const plan = context.managed(store);
    if ((plan?.is !== 'bucket' && plan?.is !== 'table') || context.placeOf(store).key !== context.placeOf(cluster).key) return [];
    const read = here.some(({ from, reads }) => from === store.id || (reads !== undefined && store.properties.holds === reads));
    const written = here.some(({ to }) => to === store.id);
    const uses = (['read', 'write'] as const).filter((use) => (use === 'read' ? read : written));
    return uses.length > 0 ? [permissionsFor(plan, new Set(uses))] : [];
  });
}

export function describeAnalytics(built: PlannedResource): string | null {
  if (built?.as !== 'managed' || built.plan.is !== 'spark') return null;
  return `EMR Serverless for ${built.plan.type}: ${built.plan.cpu} vCPU and ${built.plan.memory} GiB at most`;
}
