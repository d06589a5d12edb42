// The old settings of programs, and of the queues, buckets and schedules that start them.
import type { BucketPlan, FunctionPlan, QueuePlan } from '../../../catalogue/aws-resources/managed-services.js';
import { invokesAsynchronously } from '../../../catalogue/contracts/async-invocation.js';
import { sqlUrlsOf } from '../../../catalogue/contracts/program.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { describeLostVariables } from '../programs/application/needed-variables.js';
import { listCallsTo, offerCallOptions, offerProperty } from './offers.js';
import { hadSingleRun, findDeclarations } from './old-texts.js';
import { asking, BEFORE_0_3, ONLY_LISTED, row, UP_TO_0_2, upTo, type Dropped, type Row, type Site } from './row.js';

function findComponentId({ plan }: Site, key: string): string | undefined {
  return plan.placements.find(({ origin }) => origin.key === key)?.origin.component;
}

function reviewBatches(isStream: boolean, usual: number): (consumer: FunctionPlan, site: Site) => Dropped[] {
  return ({ sources }, site) => {
    const size = site.listed ?? String(usual);
    return sources
      .filter(({ stream, queue, window }) => (stream !== null) === isStream && queue === undefined && window === undefined)
      .map(({ key, topic }) => {
        const queue = findComponentId(site, topic ?? key) ?? key;
        const calls = listCallsTo(site.design, site.component.id).filter(({ from }) => from === queue);
        return asking(
          `It gets the messages of \`${queue}\` one at a time, in place of batches of ${size}.`,
          offerCallOptions(calls, { batch: size, linger: '1s' }),
        );
      });
  };
}

function reviewStreamRetries({ sources }: FunctionPlan, site: Site): Dropped[] {
  const retries = Number(site.listed);
  return sources.flatMap(({ key, topic, stream }) => {
    const queue = componentAt(site.design, findComponentId(site, topic ?? key) ?? key);
    if (!stream || !queue || stream.retries === retries || isSet(queue, 'max_receives')) return [];
    const message = `It retries a failed record of \`${queue.id}\` ${stream.retries} times in place of ${retries}.`;
    return asking(message, offerProperty(queue, 'max_receives', String(retries + 1)));
  });
}

function reviewAsyncRetries({ asyncRetries }: FunctionPlan, { design, component, listed = '0' }: Site): Dropped | false {
  const calls = listCallsTo(design, component.id).filter((call) => {
    const caller = componentAt(design, call.from);
    return caller && invokesAsynchronously(caller, call);
  });
  if (asyncRetries === null || asyncRetries === Number(listed) || calls.some(({ options }) => options.retries !== undefined)) return false;
  return asking(
    `Lambda retries its asynchronous calls ${asyncRetries} times in place of ${listed}.`,
    offerCallOptions(calls, { retries: listed }),
  );
}

/** A shorter time than the usual one was a fault, and is not kept. */
function reviewVisibility({ visibilitySeconds }: QueuePlan, { old, previous, component, listed }: Site): Dropped | false {
  const declared = findDeclarations(old, previous).map(
    ({ text }) => /visibility(?:_timeout_seconds += |: Duration\.seconds\()(\d+)/.exec(text)?.[1],
  );
  const seconds = Number(listed ?? declared.find(Boolean) ?? 0);
  if (isSet(component, 'visibility_timeout') || !(seconds > visibilitySeconds)) return false;
  const message = `It delivers an unfinished message again after ${visibilitySeconds} s in place of ${seconds} s.`;
  return asking(message, offerProperty(component, 'visibility_timeout', `${seconds}s`));
}

function reviewEvents({ events = [] }: BucketPlan, site: Site): Dropped[] {
  return events.flatMap(({ target, sendsRecords }) => {
    const callee = findComponentId(site, target) ?? target;
    const calls = listCallsTo(site.design, callee).filter(({ from }) => from === site.component.id);
    if (!sendsRecords || calls.some(({ options }) => options.envelope !== undefined)) return [];
    return asking(
      `\`${callee}\` gets the \`Records\` of S3 in place of the events of EventBridge.`,
      offerCallOptions(calls, { envelope: 'on' }),
    );
  });
}

export const PROGRAM_ROWS: readonly Row[] = [
  // Up to 0.5, and in each folder that such a release has started, a program got all generated variables.
  row(
    'all_variables',
    ['service', 'function'],
    ({ kept }) => kept.variables === undefined,
    ({ program: { omitted = [] } }) => omitted.length > 0 && asking(describeLostVariables(omitted)),
  ),
  row(
    'variables',
    ['service', 'function'],
    ({ kept }) => kept.contract === undefined,
    ({ program: { linked = [] } }) =>
      linked.length > 0 && {
        message:
          'It also gets the names, endpoints and regions of its stores as variables. A variable of the same name in `env` replaces one.',
      },
  ),
  row(
    'sql_urls',
    ['service'],
    upTo('0.5.0'),
    ({ program }, { design }) =>
      sqlUrlsOf(program, (id) => componentAt(design, id)).length > 0 &&
      asking(
        'The `url` of its database now has the TLS mode, which can override the settings of the program. For another mode, write it after the reference in `env`.',
      ),
  ),
  row(
    'tmp',
    ['service'],
    upTo('0.5.0'),
    ({ program: { writable, hasWritableRoot } }) =>
      (!hasWritableRoot || writable.length > 0) &&
      asking(
        '`/tmp` and the folders of `writable` move from the disk into memory, and can take half of it. If it writes large files there, raise its `memory`.',
      ),
  ),

  row('queue_batch', ['function'], UP_TO_0_2, reviewBatches(false, 10)),
  row('stream_batch', ['function'], UP_TO_0_2, reviewBatches(true, 100)),
  row(
    'partial_failures',
    ['function'],
    UP_TO_0_2,
    ({ sources }) =>
      sources.some(({ reportsFailures }) => reportsFailures) && {
        message:
          'Its event sources now retry the messages that it returns in `batchItemFailures`. Return nothing for a batch that has succeeded.',
      },
  ),
  row('stream_retries', ['function'], ONLY_LISTED, reviewStreamRetries),
  // The builds between 0.2.0 and 0.3.0 retried no call.
  row('async_retries', ['function'], ({ kept }) => kept.networks !== undefined && kept.behaviour === undefined, reviewAsyncRetries),
  row('visibility_timeout', ['queue'], ({ kept }) => kept.behaviour === undefined, reviewVisibility),

  row(
    'wiring',
    ['bucket'],
    BEFORE_0_3,
    ({ events = [] }) =>
      events.length > 0 &&
      asking('It now sends its events through EventBridge, which replaces the notifications that you have added. Remove yours.'),
  ),
  row('events', ['bucket'], (old, tool) => old.isUpTo('0.5.0') && !BEFORE_0_3(old, tool), reviewEvents),
  row(
    'tasks',
    ['schedule'],
    upTo('0.4.0'),
    ({ run }) =>
      run !== null &&
      asking('A run starts one task with `RUN_COUNT`, in place of one task for each request. Let the program repeat its work that often.'),
  ),
  row(
    'start',
    ['schedule'],
    upTo('0.4.0'),
    ({ expression }, { old, previous }) =>
      expression === null &&
      hadSingleRun(old, previous) && { message: 'Its one-time schedule is deleted. Start the run with the command in its output.' },
  ),
];
