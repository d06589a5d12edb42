import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { callGraph } from '../../../../catalogue/contracts/call-graph.js';
import { viewAt, viewsOf } from '../../../../catalogue/contracts/view.js';
import { SPARK_VERSION } from '../../../../catalogue/kinds/analytics/spark_cluster/container.js';
import { partHost } from '../../programs/software.js';
import { SPARK_PROGRAM, sparkSettings, storesOfJob } from '../../programs/spark.js';
import { variableName } from '../../programs/application/contract.js';
import { after, type Project } from './project.js';
import type { StorageUser } from './storage.js';

/** The arguments for an image without a program. */
const PLACEHOLDER = `--class org.apache.spark.examples.SparkPi /opt/spark/examples/jars/spark-examples_2.13-${SPARK_VERSION}.jar`;
/** Seconds from one start of a stream to the next, when it has ended. */
const STREAM_RESTART = 60;

/** Adds a worker to each master, and a driver for each job and for the queues that the cluster consumes. Returns these services. */
export function addSpark(project: Project): StorageUser[] {
  const { architecture, containers, services, hostOf, note } = project;
  const jobs = viewsOf(architecture, 'job');
  for (const { id, on } of jobs)
    if (!viewAt(architecture, on, 'spark_cluster')) note(id, 'It is not exported, because it does not run on a `spark_cluster`.');
  return viewsOf(architecture, 'spark_cluster').flatMap((cluster) => {
    const { id } = cluster;
    const container = containers.get(id);
    if (!container) return [];
    const { image } = container.service;
    const master = `spark://${hostOf(id)}:${container.port}`;
    const callees = callGraph(architecture).callees(id);
    const drivers = jobs
      .filter(({ on }) => on === id)
      .map((job) => ({ id: job.id, host: hostOf(job.id), every: job.every, targets: [...callees, ...storesOfJob(job, architecture)] }));
    const queues = project.plan.traffic.feeds.get(id) ?? [];
    if (queues.length > 0)
      drivers.push({ id, host: partHost(hostOf(id), 'stream'), every: STREAM_RESTART, targets: [...callees, ...queues] });
    // Executors inherit the variables and the volumes of the worker.
    const worker = { id, host: partHost(hostOf(id), 'worker'), targets: [...callees, ...drivers.flatMap(({ targets }) => targets)] };
    const cores = drivers.length + 1;
    services[worker.host] = {
      image,
      command: [
        '/opt/spark/bin/spark-class',
        'org.apache.spark.deploy.worker.Worker',
        ...`--cores ${cores} --memory ${cores}g --work-dir /tmp/work`.split(' '),
        master,
      ],
      environment: accessTo(worker.targets, project),
      ...after(hostOf(id)),
    };
    for (const driver of drivers) {
      const variable = variableName(hostOf(driver.id), 'IMAGE');
      services[driver.host] = {
        image: `\${${variable}:-${image}}`,
        command: ['bash', '-c', submitLoop(cluster, master, driver)],
        environment: accessTo(driver.targets, project),
        ...after(worker.host),
      };
      note(
        driver.id,
        `Its program is \`${SPARK_PROGRAM}\` in the image \`${variable}\`, with Spark ${SPARK_VERSION}. Without it, an example of Spark runs.`,
      );
    }
    note(id, 'It has one worker here, with one core for each program, and stores no data.');
    return [worker, ...drivers];
  });
}

/** A run starts with the container, and then after each interval. Runs do not overlap. */
function submitLoop(cluster: ComponentView<'spark_cluster'>, master: string, { host, every }: { host: string; every: number }): string {
  const settings = Object.entries({ ...sparkSettings(cluster), 'spark.cores.max': '1', 'spark.driver.host': host });
  return [
    `if [ -f ${SPARK_PROGRAM} ]; then set -- ${SPARK_PROGRAM}; else set -- ${PLACEHOLDER}; fi`,
    'while true; do',
    `  sleep ${Math.max(1, Math.round(every))} &`,
    `  /opt/spark/bin/spark-submit --master ${master} ${settings.map(([name, value]) => `--conf ${name}=${value}`).join(' ')} "$$@"`,
    '  wait',
    'done',
  ].join('\n');
}

/** The addresses and logins of components. A topic has those of its brokers. */
function accessTo(ids: readonly string[], { plan, containers, hostOf }: Project): Record<string, string> {
  const variables: Record<string, string> = {};
  for (const id of ids.map((each) => plan.parts.get(each)?.brokers ?? each)) {
    const container = containers.get(id);
    if (container)
      Object.assign(variables, { [variableName(hostOf(id), 'ADDRESS')]: `${hostOf(id)}:${container.port}` }, container.account);
  }
  return variables;
}
