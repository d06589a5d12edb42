// Finds the settings about zones, scaling, sizes and timeouts that no reader has imported.
import { shortList } from '../../../base/index.js';
import { isUnknown } from '../aws/references.js';
import { ensure, isFields, list, number, plainKey, spelledEntries, sorted, text, texts, unique, wasRead } from '../data.js';
import { countKey, assumed, set, type Component, type Notes } from '../system.js';
import { snakeCase } from '../words.js';
import { withoutSecrets } from '../secrets/index.js';
import { modelName } from '../../../model/index.js';

interface Subject {
  readonly pattern: RegExp;
  /** The properties that such a setting decides. */
  readonly decides: readonly string[];
  /** Other properties that show that it was imported. */
  readonly shows: readonly string[];
}

function subject(words: string, decides: string, shows = ''): Subject {
  return { pattern: new RegExp(`(?:^|[._])(?:${words})$`), decides: decides.split(' '), shows: shows.split(' ') };
}

const COUNT = subject(
  'replicas|shards|instances|(?:replica|instance|node|shard|worker|desired)_count|(?:min|max|desired)_(?:capacity|count|scale)|(?<!_)(?:min|max)_size|capacity\\.m\\w+mum',
  'replicas nodes scaling',
  'shards partitions provisioned concurrency_limit',
);
const ZONES = subject('(?<!time_)(?:zones?|azs?)(?:_\\w+)?', 'zone zones', 'acks replication_factor');
/** The first subject that matches the path of a setting counts. The keys of a path are in snake case. */
const SUBJECTS: readonly Subject[] = [
  subject('(?:probe|health_?check)[\\w.]*timeout\\w*', ''),
  subject('(?:visibility_timeout|ack_deadline|lock_duration)\\w*', 'visibility_timeout consumer_timeout'),
  subject('(?:timeouts\\.|timeout|deadline)\\w*', 'timeout'),
  subject('multi_az|zone_redundant|availability_type|high_availability\\.mode', 'replicas'),
  ZONES,
  COUNT,
  subject('(?:cool_?down|stabilization)\\w*|batch_size', ''),
  subject(
    '\\w*scal(?:e|ing)(?:_\\w+)?|concurrent_requests|target_value|average_(?:value|utilization)|\\w*utilization_\\w+',
    'scaling',
    'replicas',
  ),
  subject('\\w*concurren\\w+', 'threads concurrency_limit'),
  subject('v?cpus?(?:_count)?|cores', 'cpu_share', 'concurrency'),
  subject('mem(?:ory)?(?:_(?:size|limit|reservation|in|[mg]b))*', 'memory capacity'),
  subject('storage(?:_[mg]b)?|(?:disk|volume|storage|persistence)[._]size\\w*|size_(?:in_)?(?:[mg]b|megabytes)|iops', 'storage'),
  subject(
    'sku(?:[._]name)?|(?:instance|machine|node)_(?:type|class)|(?:vm_|(?<!_))size|settings\\.tier|resources_preset',
    'instance',
    'capacity',
  ),
  subject('capacity(?:_units)?|throughput|processing_units', '', 'capacity read_capacity write_capacity replicas'),
];

/** Keys whose contents belong to the program, to the deployment tool or to another component. */
export const FOREIGN =
  /(?:tags|labels|variables|env(?:ironment|vars|s)?|secrets?|secretstring|appsettings|userdata)$|^(?:status|managedfields|initcontainers|logging|args|build|dependson|provisioner)$/;
/** A key that names something, or only selects a method. */
const NAMING = /(?<!sku)_(?:names?|ids?|arns?|ref)$|dns|hosted|timeouts\.(?:create|read|update|delete)|(?:adjustment|policy)_type$/;

interface Found {
  readonly label: string;
  /** The last key and the value. */
  readonly content: string;
  readonly subject: Subject;
  readonly isRead: boolean;
  /** True for a count that was read, and is not a number. */
  readonly isInvalid: boolean;
}

/** A key without the domain of an annotation. Users choose some keys, so only plain words are shown. */
function shownKey(key: string): string[] {
  const plain = withoutSecrets(key).replace(/^[a-z.-]+\//, '');
  return /^(?!(?:spec|template|annotations)$)(?:timeout )?[a-z][\w-]*$/i.test(plain) ? [plain] : [];
}

/** The settings in a value that have a subject. `path` has the keys as they are written. */
function settingsIn(holder: unknown, path: readonly string[], others: ReadonlySet<unknown>): Found[] {
  return spelledEntries(holder).flatMap(([key, value, written]): Found[] => {
    if (FOREIGN.test(plainKey(key)) || others.has(value) || key.length > 80) return [];
    const own = [...path.slice(-1), written];
    const items = list(value);
    if (items.some(isFields)) return items.flatMap((each) => (text(each, 'enabled') === 'false' ? [] : settingsIn(each, own, others)));
    const isText = typeof value === 'string' && number(value) === undefined && !isUnknown(value) && wasRead(holder, key);
    const isInvalid = isText && (key === 'scale' || COUNT.pattern.test(snakeCase(written)));
    // A plan and a state have every attribute, most of them empty.
    if (!isInvalid && items.every((each) => /^(?:0|-1|false)?$/.test(text(each)))) return [];
    const words = own.map((each) => snakeCase(each.replace(/^.*\//, ''))).join('.');
    const found = text(value).endsWith('kubernetes.io/zone') ? ZONES : SUBJECTS.find(({ pattern }) => pattern.test(words));
    if (!found || NAMING.test(words)) return [];
    const label = own.flatMap(shownKey).join('.') || 'a setting';
    return [
      {
        label,
        content: `${key} ${texts(items).join()}`,
        subject: found,
        isInvalid,
        isRead: wasRead(holder, key) && !items.some(isUnknown),
      },
    ];
  });
}

/** Marks the stated values of some properties as assumed. The names can have any spelling. */
export function doubt(component: Component, names: readonly string[], reason: string): void {
  for (const name of names.map((each) => modelName([component.kind], each))) {
    const property = component.properties.get(name);
    if (property && !property.isAssumed) set(component, name, property.value, { ...assumed(reason), counts: property.counts });
  }
}

/**
 * Notes the settings in the watched definitions of a component that were not read, or that gave no property. `others` has the parts of the
 * definitions that describe other components.
 */
export function noteUnreadSettings(
  component: Component,
  definitions: readonly unknown[],
  notes: Notes,
  others: ReadonlySet<unknown> = new Set(),
): void {
  // The subjects call each number of machines `replicas`.
  const stated = [...component.properties.keys()].map((name) => (name === countKey(component) ? 'replicas' : name));
  const has = (name: string): boolean => stated.includes(name) || (name === 'timeout' && component.timeout !== undefined);
  const all = definitions.flatMap((each) => settingsIn(each, [], others));
  for (const { label } of all.filter(({ isInvalid }) => isInvalid)) {
    doubt(component, COUNT.decides, `${label} is not a number`);
    notes.questions.add('value', `How many instances has ${component.name}? Its \`${label}\` is not a number.`, [component]);
  }
  for (const [about, settings] of Map.groupBy(all, (each) => each.subject)) {
    const hasProperty = [...about.decides, ...about.shows].some(has);
    // A replica often repeats the settings of its primary.
    const imported = new Set(settings.filter(({ isRead }) => isRead && hasProperty).map(({ content }) => content));
    const unread = settings.filter(({ content }) => !imported.has(content)).map(({ label }) => label);
    if (unread.length === 0) continue;
    ensure(notes.unread, component, () => []).push(...unique(unread));
    // A request beside an imported limit does not change the limit. A second number of replicas can replace the first.
    if (about === COUNT || unread.length === settings.length) doubt(component, about.decides, `${unread[0] ?? ''} is not imported`);
  }
}

const COMPONENTS_PER_LINE = 4;

/** The lines of the summary. Components with the same settings share one. Zones and scaling come first. */
export function unreadLines({ unread }: Notes, components: readonly Component[], nameOf: (component: Component) => string): string[] {
  const kept = new Set(components);
  const successors = new Map(components.flatMap((each) => [...each.aliases, each.name].map((name) => [name, each])));
  const all = [...unread].flatMap(([own, labels]) => {
    const component = kept.has(own) ? own : successors.get(own.name);
    return component ? { who: `${nameOf(component)} (${own.place ?? own.origin})`, settings: shortList(labels.toSorted(), 30) } : [];
  });
  const ranked = sorted(all, ({ settings }) => [!/zone|topology|scal|replica|count|capacity/i.test(settings)]);
  return [...Map.groupBy(ranked, ({ settings }) => settings)].flatMap(([settings, same]) => {
    const names = unique(same.map(({ who }) => who));
    return names.flatMap((_, index) =>
      index % COMPONENTS_PER_LINE === 0 ? `${names.slice(index, index + COMPONENTS_PER_LINE).join(', ')}: ${settings}` : [],
    );
  });
}
