/** The settings in which two exports differ. */
import { unquoted } from './brackets.js';
import { PRESENT, type Resource } from './resources.js';
import { groupBy } from '../../../../base/index.js';

/** A changed setting, or a whole resource. Null stands for one that an export lacks. */
export interface Change {
  readonly resource: Resource;
  /** Empty for the resource itself. */
  readonly path: string;
  readonly before: string | null;
  readonly after: string | null;
}

/** Texts for people, outputs and the order of a deployment change no behaviour. */
const WITHOUT_EFFECT =
  /(?:^|\.)(?:tags|depends_on|\w*[dD]escription|comment|label|reason|error_message|precondition|id)(?:$|[.[])|^CfnOutput$/;

/** Props of the CDK that pass on optional inputs, or the place of a construct. */
const WIRING = /^(?:Network (?:existing|isPublic)|Gateway vpc|clusterOf .+|\S+ (?:program\.settings|firstShard|env\b.*))$/;

/** A program ignores the variables that it does not know. */
const VARIABLES = /(?:^|\.)(?:environment|secrets)(?:$|[.[])/;

/** The values of settings that only some versions write. */
const DEFAULTS: readonly (readonly [path: RegExp, value: string])[] = [
  [/ asyncRetries$|_event_invoke_config maximum_retry_attempts$/, '2'],
  [/\.origin_read_timeout$|^Cdn origins.*\.timeout$/, '30'],
  [/^Cache clustered$/, 'false'],
  [/^Keyspace endpoint$/, 'true'],
  [/ partitionKey\.name$/, "'id'"],
  [/ partitionKey\.type$/, 'dynamodb.AttributeType.STRING'],
];

export function changesBetween(before: readonly Resource[], after: readonly Resource[]): Change[] {
  const [earlier, later] = [byAddress(before), byAddress(after)];
  return [
    ...[...later].flatMap(([address, resource]) => {
      const former = earlier.get(address);
      return former ? changedSettings(former, resource) : [];
    }),
    ...[...earlier].flatMap(([address, resource]) =>
      later.has(address) || isShared(resource) ? [] : { resource, path: '', before: requestsOf(resource), after: null },
    ),
    ...[...later].flatMap(([address, resource]) =>
      earlier.has(address) || isShared(resource) || isInert(resource)
        ? []
        : { resource, path: '', before: null, after: requestsOf(resource) },
    ),
  ];
}

/** True for a part of a construct or of a local module, whose callers decide whether it exists. */
export function isShared({ file }: Resource): boolean {
  return /^(?:modules|lib\/constructs)\//.test(file);
}

function byAddress(resources: readonly Resource[]): Map<string, Resource> {
  const groups = groupBy(
    resources.filter(({ type }) => !WITHOUT_EFFECT.test(type)),
    ({ file, type, name }) => `${file.includes('/') ? file : ''} ${file.endsWith('.tf') ? type : ''} ${name}`,
  );
  return new Map([...groups].flatMap(([address, own]) => own.map((each, index) => [`${address} ${index}`, each] as const)));
}

/** True for a new resource that exists only with an input, or that has only defaults of AWS. */
function isInert({ type, settings }: Resource): boolean {
  const stated = [...settings].filter(([, value]) => isConstant(value));
  const isOptional = /\bvar\.(?!small\b)/.test(settings.get('count') ?? settings.get('for_each') ?? '');
  return isOptional || (stated.length > 0 && stated.every(([path, value]) => defaultOf(type, path) === value));
}

/** The requests of a route or a listener rule, whose name does not show them. */
function requestsOf({ settings }: Resource): string {
  const conditions = [...settings].flatMap(([path, value]) => (/^route_key$|^condition.*\.values$|^conditions$/.test(path) ? value : []));
  return (
    conditions
      .flatMap((each) => each.match(/"[^"]*"|'[^']*'/g) ?? [])
      .map(unquoted)
      .join(' ') || PRESENT
  );
}

function defaultOf(type: string, path: string): string | null {
  return DEFAULTS.find(([pattern]) => pattern.test(`${type} ${path}`))?.[1] ?? null;
}

function changedSettings(former: Resource, resource: Resource): Change[] {
  const paths = [...new Set([...former.settings.keys(), ...resource.settings.keys()])];
  // The values of a small environment are an option; the comparison has those of the design.
  const valueAt = ({ settings, type }: Resource, path: string): string | null =>
    settings
      .get(path)
      ?.replace(/^(?:var|(?:props\.)?config)\.small \?.*? : ?/, '')
      .replace(/^network\.realZone\((.*)\)$/, '$1') ?? defaultOf(type, path);
  const changes = paths.flatMap((path) => {
    const change = { resource, path, before: valueAt(former, path), after: valueAt(resource, path) };
    if (change.before === change.after || WITHOUT_EFFECT.test(path) || WIRING.test(`${resource.type} ${path}`) || !isBehaviour(change))
      return [];
    return paths.some((each) => isInside(each, path)) ? [] : change;
  });
  // A large block that only one export has is one change.
  const blockOf = ({ path, before }: Change): string => {
    const others = [...(before === null ? former : resource).settings.keys()];
    const blocks = [...path.matchAll(/\.(?![^[]*\])/g)].map(({ index }) => path.slice(0, index));
    return blocks.find((block) => !others.some((each) => each === block || isInside(each, block))) ?? path;
  };
  return [...groupBy(changes, blockOf)].flatMap(([path, own]) => {
    const isNew = own[0]?.before === null;
    return own.length > MAX_LISTED ? { resource, path, before: isNew ? null : PRESENT, after: isNew ? PRESENT : null } : own;
  });
}

const MAX_LISTED = 3;

function isInside(path: string, block: string): boolean {
  return path.startsWith(`${block}.`);
}

/** The texts do not show whether two computed values differ, so one side must be a constant, or both must name a resource. */
function isBehaviour({ resource, path, before, after }: Change): boolean {
  // The callers of shared code pass its other values, and show their changes.
  if (isShared(resource)) return before !== null && after !== null && isConstant(before) && isConstant(after);
  if (before === null) return after !== '[]' && path !== 'count' && !VARIABLES.test(path);
  return after === null || isConstant(before) || isConstant(after) || formOf(before) === formOf(after);
}

function isConstant(value: string): boolean {
  const rest = value.replace(/"(?:(?!\$\{)[^"])*"|'[^']*'|\b(?:true|false|null|Duration\.\w+|[a-z]\w*\.[A-Z]\w+\.\w+)\b/g, '');
  return !/[a-z]/i.test(rest);
}

/** An expression without its names and numbers. */
function formOf(value: string): string {
  return value.replace(/[\w-]+/g, '');
}
