/** Reads the behaviour of a folder whose manifest does not list it. The plan decides which of these values stay. */
import { groupBy } from '../../../../base/index.js';
import { behaviourEntry, type EarlierSetting } from '../../../../catalogue/aws-resources/kept-behaviour.js';
import { Keys } from '../../../../catalogue/plan-parts/names.js';
import type { PreviousComponent, PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { camel, pascal } from '../../output/javascript.js';
import { underKey, type Resource } from './resources.js';

type Values = Partial<Record<EarlierSetting, string | undefined>>;

/** Finds the expressions of the resources of a component. The pattern is for `TYPE PATH`, in Terraform or in the CDK. */
type Find = (pattern: RegExp) => string[];

export function behaviourIn(resources: readonly Resource[], { components, networks }: PreviousExport): string[] {
  return [...groupBy(resources, ({ owner }) => owner)].flatMap(([owner, own]) => {
    if (!owner) return [];
    const all = own.flatMap(({ type, settings }) => [...settings].map(([path, value]) => [`${type} ${path}`, value] as const));
    const find: Find = (pattern) => all.flatMap(([path, value]) => (pattern.test(path) ? value : []));
    // Versions that list their networks have today's routes, batches and rules of the WAF.
    const values = {
      ...numbersOf(find),
      ...(networks === undefined && { ...sourcesOf(own, find), ...routesOf(owner, own, components, find) }),
    };
    return Object.entries(values).flatMap(([setting, value]) => (value ? behaviourEntry(owner.key, setting as EarlierSetting, value) : []));
  });
}

/** The expression of a one-time schedule, in a file or in the manifest. */
export const ONE_TIME = /["']at\(\d/;

/** The single runs of version 0.4.0. Expectations chose them, so the design no longer shows which they are. */
export function singleRunsIn(resources: readonly Resource[]): string[] {
  return resources.flatMap(({ owner, settings }) => {
    const expression = settings.get('schedule_expression') ?? settings.get('expression') ?? '';
    return owner && ONE_TIME.test(expression) ? behaviourEntry(owner.key, 'start', 'at') : [];
  });
}

/** The number on which some expressions agree. */
function numberIn(values: readonly string[]): string | undefined {
  return new Set(values).size === 1 ? /^(?:Duration\.seconds\()?([\d.]+)\)?$/.exec(values[0] ?? '')?.[1] : undefined;
}

function numbersOf(find: Find): Values {
  return {
    visibility_timeout: numberIn(find(/^aws_sqs_queue visibility_timeout_seconds$|^Queue visibility$/)),
    throttle: numberIn(find(/ default_route_settings\.throttling_rate_limit$|^Gateway throttle\.rate$/)),
    async_retries: numberIn(find(/_event_invoke_config maximum_retry_attempts$|^ImageFunction asyncRetries$/)),
    stream_retries: numberIn(find(/_event_source_mapping maximum_retry_attempts$|^ImageFunction .*\.stream\.retries$/)),
  };
}

function sourcesOf(own: readonly Resource[], find: Find): Values {
  const batches = own.flatMap(({ settings }) =>
    [...settings]
      .filter(([path]) => /^batch_size$|\.batchSize$/.test(path))
      .map(([path, size]) => ({ size, isStream: settings.has('starting_position') || settings.has(path.replace(/\w+$/, 'stream.start')) })),
  );
  return {
    queue_batch: numberIn(batches.flatMap(({ size, isStream }) => (isStream ? [] : size))),
    stream_batch: numberIn(batches.flatMap(({ size, isStream }) => (isStream ? size : []))),
    partial_failures: batches.length > 0 && find(/ function_response_types$/).length === 0 ? 'off' : undefined,
  };
}

function routesOf(proxy: PreviousComponent, own: readonly Resource[], components: readonly PreviousComponent[], find: Find): Values {
  const rules = [
    ...find(/ route_key$|\.routeKeys\.|\.path_pattern(?:\.values)?$|ListenerRule conditions$/),
    ...own.flatMap(({ type, settings }) => (type === 'Cdn' ? [...settings.keys()] : [])),
  ];
  const paths = new Set(rules.flatMap((rule) => /\/([a-z0-9-]+)\/(?:\*|\{proxy\+\})/.exec(rule)?.[1] ?? []));
  const words = [
    ...find(
      / default_action\.target_group_arn$| default_cache_behavior\.target_origin_id$|\.defaultAction$|^Cdn origins\.(?:bucket|domainName)$/,
    ),
    ...own.flatMap(({ name, settings }) =>
      [...settings].flatMap(([path, value]) => (value.includes('$default') ? (path === 'route_key' ? name : path) : [])),
    ),
  ].flatMap((text) => /(\w+?)(?:Targets|\.arn)?\W*$/.exec(text)?.[1] ?? []);
  const target = components.find(({ key }) => {
    const pair = new Keys().take(`${proxy.key}_${key}`);
    return words.some((word) => [key, camel(key), pair, camel(pair), pascal(pair)].includes(word) || underKey(word, proxy) === pair);
  });
  const hasRules = find(/\.managed_rule_group_statement|^Firewall countOnly$/).length > 0;
  const allowsBodies = find(/\.rule_action_override|^Firewall (?:allowLargeBodies|rateOnly)$/).length > 0;
  return { paths: [...paths].join(','), default_target: target?.key, large_bodies: hasRules && !allowsBodies ? 'blocked' : undefined };
}
