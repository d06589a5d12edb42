// The title, the reason and the advice of an obstacle.
import { shortList } from '../../base/index.js';
import { isBudget } from '../../catalogue/aws-plan/budget.js';
import type { Lack } from '../../catalogue/aws-plan/tracing/proof.js';
import type { PlanNote } from '../../catalogue/plan-parts/note.js';
import { formatQuantity, type Architecture } from '../../model/index.js';
import type { ConsequenceCause } from '../export/judgement/differences/consequence-cause.js';
import type { Consequence } from '../export/judgement/differences/consequence.js';
import { hasKind } from '../fixes/candidates/fix-context.js';

interface Words {
  readonly title: string;
  readonly advice: string | null;
  /** Replaces the message of the consequence. */
  readonly reason?: string;
}

type CallCause = Extract<ConsequenceCause, { type: 'call' }>;

const code = (text: string): string => `\`${text}\``;

/** `consequences` has the cause first, and then its results. */
export function obstacleWords(consequences: readonly Consequence[], design: Architecture): Required<Words> {
  const [first, ...results] = consequences;
  const { title, advice, reason } = first?.cause
    ? wordsOf(first.cause, design)
    : { title: 'The deployment differs from the design', advice: null };
  const sentences = [
    reason ?? first?.message ?? '',
    ...results.map(({ message }) => message),
    // The cause of a component that is left out says more than its notes.
    ...(first?.cause?.type === 'left out' ? first.cause.notes : []).map(({ component, message }) => `${code(component)}: ${message}`),
  ];
  return { title, advice, reason: [...new Set(sentences)].join(' ') };
}

function wordsOf(cause: ConsequenceCause, design: Architecture): Words {
  switch (cause.type) {
    case 'call':
      if (cause.lack === 'cookie') return { title: `${code(cause.from)} removes the cookies that ${code(cause.to)} sets`, advice: null };
      return cause.lack === 'entry' ? entryWords(cause, design) : callWords(cause, cause.lack);
    case 'left out':
      return {
        title: `The export cannot build ${code(cause.component)}`,
        advice: `To run it yourself, write \`existing: on\` in ${code(cause.component)}. Its callers then get its address as an input.`,
      };
    case 'empty copy':
      return {
        title: `${code(cause.component)} gets no data from its source`,
        advice: 'Choose an `engine` that AWS replicates between regions, or remove `follows` and add a `backup` with `copy_to`.',
      };
    case 'backup copy':
      return {
        title: `The backups of ${code(cause.store)} stay in its region`,
        advice: `Write \`copy_to\` in ${code(cause.component)}. If AWS Backup does not cover ${code(cause.store)}, remove it from \`of\`, and rebuild its data from another store.`,
      };
    case 'protection':
      return {
        title: `The export lacks ${cause.name === 'firewall' ? 'the filter' : code(cause.property)} of ${shortList(cause.components.map(code))}`,
        advice: `Move ${code(cause.property)} to the server behind it, whose program then provides it, or remove it.`,
      };
    case 'warning':
      return { title: warningTitle(cause.note), advice: cause.note.cause?.type === 'protocol' ? SOCKETS : null };
    case 'verdict':
      return verdictWords(cause);
    case 'lost requests':
      return {
        title: `Requests of ${code(cause.flow)} fail on AWS`,
        advice: 'Write the values that AWS has into the design, and fix the failures that it then shows.',
      };
    case 'overload':
      return { title: `${code(cause.component)} is overloaded on AWS`, advice: 'Give it more `replicas`, or a larger `instance`.' };
    case 'manual promotion':
      return { title: `AWS does not promote ${code(cause.component)} by itself`, advice: 'Write `promote: manual`.' };
    case 'overlapping runs':
      return { title: `The runs of ${code(cause.component)} overlap on AWS`, advice: null };
    case 'cost':
      return costWords(cause, design);
  }
}

function costWords({ added, budget, undecided }: Extract<ConsequenceCause, { type: 'cost' }>, design: Architecture): Words {
  const start = `The export adds ${formatQuantity(added, 'price', 3)}`;
  if (undecided !== undefined)
    return {
      title: `${start}, and it is not known whether the budget holds`,
      advice: `State the fact that the row of ${code(undecided)} names.`,
    };
  return {
    title: `${start} that ${design.expectations.some(isBudget) ? 'the budget does not cover' : 'no budget covers'}`,
    advice: `Write \`expect cost() < $${budget}/mo\`. If its row then says "not known", state the fact that the row names.`,
  };
}

function entryWords({ to, flows }: CallCause, architecture: Architecture): Words {
  const stopped = `So ${shortList(flows.map(code))} cannot run.`;
  const words = (lack: string, fact: string, advice: string): Words => ({
    title: `Users cannot reach ${code(to)}: ${lack}`,
    reason: `${fact} ${stopped}`,
    advice,
  });
  const before = (kind: string): string => `Add ${kind}, and write it between the users and ${code(to)} in each flow.`;
  if (hasKind(to, { architecture }, 'app_server', 'web_server'))
    return words('it has no load balancer', 'On AWS, containers run in a private network.', before('a `load_balancer`'));
  if (hasKind(to, { architecture }, 'function'))
    return words('it has no API gateway', 'On AWS, a function has no public address.', before('an `api_gateway`'));
  return words(
    'it has no public address',
    `On AWS, only programs in the network connect to ${code(to)}.`,
    before('a server or a function'),
  );
}

const BETWEEN = 'Write a `function` or a server between the two, which makes the call.';
const SOCKETS =
  'The export builds no WebSocket API. Let an `app_server` behind a `load_balancer` hold the connections and make the pushes.';
const ROUTES = 'Give each flow through it a `route` of its own, such as `route: "GET /orders/*"`.';

/** The end of a title, and the advice. */
const LACKS: Readonly<Record<Exclude<Lack, 'entry' | 'cookie'>, readonly [lack: string, advice: string | null]>> = {
  way: ['AWS does not connect these kinds', BETWEEN],
  record: ['no DNS record points there', 'Let the name lead to a `load_balancer`, a `cdn` or an `api_gateway`.'],
  origin: ['CloudFront sends no request there', `An origin is object storage, a gateway, or a public load balancer with TLS. ${ROUTES}`],
  'listener rule': ['the load balancer sends no request there', `A load balancer reaches only servers in its region. ${ROUTES}`],
  route: ['the export builds no such route', `A gateway reaches only functions, servers and load balancers in its region. ${ROUTES}`],
  address: ['it gets no address', 'Put both into one region with `in`, or write a `load_balancer` with `public: off` between them.'],
  network: ['the network allows no connection', 'Put both into one region with `in`.'],
  permission: ['it gets no permission', 'Put both into one region with `in`, and name the operation of the call, such as `: read`.'],
  'public entry': ['that load balancer admits only users', null],
  certificate: ['its certificate covers another name', null],
  'shared name': ['its name also leads elsewhere', null],
  'plain text': ['that port needs TLS', null],
  signature: ['no program signs its URLs', null],
  credentials: ['it has no AWS credentials', null],
  'sign-in': ['it cannot sign in', null],
  source: ['Lambda does not poll it', 'Give the queue `engine: sqs`, or let a `worker` consume it.'],
  event: ['it sends no event there', 'Write `~>` to a `function`, or to a `message_queue` with `engine: sqs`, in the same region.'],
  writer: ['it gets only the address of a copy', 'Call the copy in the region of the caller, or move the caller with `in`.'],
  counterpart: ['it is connected to another replica', 'Declare a copy with `follows` in the region of the caller, and call that one.'],
  promotion: ['it is a read-only copy', 'Write to its source instead.'],
  'way back': ['nothing replicates these writes', 'Write to its source instead.'],
};

function callWords({ from, to }: CallCause, lack: keyof typeof LACKS): Words {
  const [text, advice] = LACKS[lack];
  const verb = lack === 'promotion' || lack === 'way back' ? 'write to' : 'reach';
  return { title: `${code(from)} cannot ${verb} ${code(to)}: ${text}`, advice };
}

function warningTitle({ component, cause, lacks, warning }: PlanNote): string {
  const subject = code(component);
  if (lacks !== undefined) return `${subject} cannot reach ${code(lacks)} on AWS`;
  switch (cause?.type) {
    case 'setting':
      return `${subject} needs another ${code(cause.property)} on AWS`;
    case 'routes':
      return `${subject} cannot tell its flows apart`;
    case 'protocol':
      return `${subject} cannot carry the protocol of ${shortList(cause.flows.map(code))}`;
    case 'health path':
      return `${subject} is checked on the health path of another service`;
    case 'variable':
      return `${subject} gets no variable with ${code(`${cause.callee}.${cause.attribute}`)}`;
    case 'connection':
      return `${subject} has no connection to ${code(cause.to)}`;
    case 'object keys':
      return `${subject} would start ${code(cause.to)} with its own results`;
    case 'shared queue':
      return `The consumers of ${subject} take each other's messages`;
    case 'message types':
      return `${subject} would deliver every message to each consumer`;
    case 'own messages':
      return `A consumer of ${subject} would get its own messages`;
    case 'read-only root':
      return `The image of ${subject} may need to write files`;
    case 'unstated':
      return `The image of ${subject} may need another ${code(cause.property)}`;
    case 'schema':
      return `No migration creates the tables of ${subject}`;
    case 'task command':
      return `The task ${subject} needs a ${code('command')} that exits`;
    case 'task calls':
      return `The task ${subject} cannot reach services without a load balancer`;
    case 'further target':
      return `${subject} does not start ${code(cause.to)}: a schedule has one target`;
    case 'run count':
      return `${subject} sends ${code(cause.to)} only one request in each run`;
    default:
      return warning === 'unjudged' ? `${subject} has code that is not judged` : `${subject} does not run on AWS as designed`;
  }
}

function verdictWords({
  scenario,
  deployed: { text, passed, caveats },
  holdsAsDesigned,
  unpriced = [],
}: Extract<ConsequenceCause, { type: 'verdict' }>): Words {
  const name = `${code(text)}${scenario === null ? '' : ` in ${code(scenario)}`}`;
  if (passed === false)
    return { title: `${name} fails on AWS`, advice: 'Give the design more room below this limit, or change the limit.' };
  const title = `${name} is not known${holdsAsDesigned ? ' on AWS' : ''}`;
  if (unpriced.length > 0)
    return { title, advice: `Write the monthly price on AWS as \`cost\` in ${shortList(unpriced.map(code))}. The price list lacks it.` };
  return {
    title,
    advice: caveats?.includes('assumption')
      ? 'Check each assumed value, and remove the word `assumed` before it. The editor asks for them.'
      : 'State the missing fact, give the design more room below this limit, or change the limit.',
  };
}
