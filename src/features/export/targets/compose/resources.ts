// The queues, topics and tables inside the stores. `storage.ts` creates the buckets.
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { isFifo } from '../../../../catalogue/kinds/messaging/message_queue/engines/sqs.js';
import { fansOut } from '../../../../catalogue/plan/links.js';
import { isLog } from '../../../../catalogue/plan/stores.js';
import type { Link, LinkVariable, Part, Store, Workload } from '../../../../catalogue/plan/types.js';
import { keysOf } from '../../../../catalogue/plan-parts/table-keys.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { linkVariables, unexpanded } from '../../programs/application/containers.js';
import { variableName } from '../../programs/application/contract.js';
import { CURL } from '../../programs/application/schedules.js';
import { bucketName, partHost, softwareOf } from '../../programs/software.js';
import { addressOf, amend, whenReady, type Project } from './project.js';
import type { ComposeService } from './services.js';
import { shellCommand } from '../../output/shell.js';

/** The default of the S3 gateway. The other local services accept every region and every access key. */
const REGION = 'us-east-1';
const ACCESS_KEY = 'local';
/** The default account of ElasticMQ. */
const ACCOUNT = '000000000000';

/** The variables of the links of a program, with an access key for each API that has no login. */
export function resourceVariables(project: Project, { links }: Workload): Record<string, string> {
  const keys = links
    .filter(({ to }) => ['queue', 'table'].includes(project.plan.stores.get(to.id)?.resource ?? ''))
    .flatMap(({ to }) => ['USER', 'PASSWORD'].map((end) => [variableName(to.name, end), ACCESS_KEY] as const));
  const secure = links
    .filter(({ to }) => softwareOf(to.component, slug(to.name))?.needsTls)
    .map(({ to }) => [variableName(to.name, 'TLS'), 'true'] as const);
  const local = links.map((link) => localLink(project, link));
  return { ...linkVariables<string>(local, (variable) => valueOf(project, variable)), ...Object.fromEntries([...keys, ...secure]) };
}

/** Kafka replaces a stream, and a queue has no topic in front of it. */
function localLink({ plan }: Project, link: Link): Link {
  const of = plan.stores.get(link.to.id);
  if (of?.resource === 'stream') return { ...link, variables: [{ of, end: 'TOPIC', value: of.name }] };
  if (!of || !fansOut(of, plan)) return link;
  return { ...link, variables: (['REGION', 'ENDPOINT', 'QUEUE_URL'] as const).map((end) => ({ of, end, value: null })) };
}

function valueOf(project: Project, { of, end }: LinkVariable): string {
  if (end === 'REGION') return REGION;
  if (end === 'ENDPOINT') return endpointOf(project, of);
  // A table has the same rule for its name as a bucket.
  return end === 'QUEUE_URL' ? `${endpointOf(project, of)}/${ACCOUNT}/${queueName(of)}` : bucketName(of.name);
}

function endpointOf(project: Project, { id }: Part): string {
  return `http://${addressOf(project, id)}`;
}

function queueName({ name, component }: Part): string {
  return isFifo(viewOf<'message_queue'>(component)) ? `${name}.fifo` : name;
}

/** Adds a service that creates the resources of each store. Its programs wait for that service. */
export function addResources(project: Project): void {
  const { plan, services, note } = project;
  for (const store of plan.stores.values()) {
    const users = store.incoming.flatMap(({ from }) => plan.workloads.get(from ?? '') ?? []);
    const setup = users.length > 0 && setupOf(project, store);
    if (!setup) continue;
    const host = partHost(store.name, 'setup');
    services[host] = { ...setup, ...whenReady(project, [store.id]) };
    for (const { name } of users) amend(project, name, { depends_on: { [host]: { condition: 'service_completed_successfully' } } });
    if (fansOut(store, plan))
      note(
        store.id,
        `It has no SNS topic here, so a message to \`${variableName(store.name, 'QUEUE_URL')}\` reaches only one of its consumers.`,
        'broken',
      );
  }
}

function setupOf(project: Project, store: Store): ComposeService | null {
  const script = (image: string, text: string): ComposeService => ({ image, entrypoint: ['sh', '-ec', unexpanded(text)] });
  if (store.resource === 'queue') return script(CURL, queueScript(project, store));
  if (store.resource === 'table') return script(CURL, tableScript(project, store));
  const topics = store.queues.filter(({ component }) => isLog(component));
  const commands = topics.map(
    ({ name, component }) =>
      `/opt/kafka/bin/kafka-topics.sh --bootstrap-server ${addressOf(project, store.id)} --create --if-not-exists --topic ${name} --partitions ${viewOf<'message_queue'>(component).partitions}`,
  );
  return topics.length > 0 ? script(project.containers.get(store.id)?.service.image ?? '', commands.join('\n')) : null;
}

function queueScript(project: Project, store: Store): string {
  const fifo = isFifo(viewOf<'message_queue'>(store.component)) && { Attributes: { FifoQueue: 'true', ContentBasedDeduplication: 'true' } };
  return request(endpointOf(project, store), 'sqs', 'AmazonSQS.CreateQueue', { QueueName: queueName(store), ...fifo });
}

function tableScript(project: Project, store: Store): string {
  const { partitionKey, sortKey } = keysOf(viewOf<'key_value_store'>(store.component), {
    note: ({ id }, message, warning) => {
      project.note(id, message, warning);
    },
  });
  const keys = sortKey ? [partitionKey, sortKey] : [partitionKey];
  const call = (action: string, fields: object): string =>
    request(endpointOf(project, store), 'dynamodb', `DynamoDB_20120810.${action}`, { TableName: bucketName(store.name), ...fields });
  const table = {
    BillingMode: 'PAY_PER_REQUEST',
    AttributeDefinitions: keys.map(({ name, type }) => ({ AttributeName: name, AttributeType: type })),
    KeySchema: keys.map((key) => ({ AttributeName: key.name, KeyType: key === partitionKey ? 'HASH' : 'RANGE' })),
  };
  return `${call('DescribeTable', {})} ||\n${call('CreateTable', table)}`;
}

/** A signed request in the JSON protocol of AWS. It waits up to a minute for the start of the server. */
function request(endpoint: string, service: string, target: string, body: object): string {
  const options = `-fsS --retry 60 --retry-delay 1 --retry-connrefused --aws-sigv4 aws:amz:${REGION}:${service} -u ${ACCESS_KEY}:${ACCESS_KEY}`;
  const headers = ['-H', 'Content-Type: application/x-amz-json-1.0', '-H', `X-Amz-Target: ${target}`];
  return `curl ${options} ${shellCommand([...headers, '-d', JSON.stringify(body), endpoint])}`;
}
