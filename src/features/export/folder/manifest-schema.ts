// The format of a manifest. A value of a wrong type is damage, because it could hide a store. An entry of a list that has an unknown form is dropped.
import * as v from 'valibot';
import { ENVIRONMENT_KEY } from '../../../catalogue/plan-parts/environment-names.js';
import { STORE_NAMES, type StoreSettings, type StoreType } from '../../../catalogue/plan-parts/exported-stores.js';
import { isSafePath } from '../output/paths.js';
import { readChoices } from './choices.js';

const Flag = v.boolean();
const Key = matching(/^[a-z][a-z0-9_]{0,59}$/);
const Name = matching(/^[a-z0-9][\w.-]{0,63}$/);
const Names = v.pipe(v.array(Name), v.nonEmpty());

function matching(pattern: RegExp): v.GenericSchema<string> {
  return v.pipe(v.string(), v.regex(pattern));
}

function within(min: number, max: number): v.GenericSchema<number> {
  return v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
}

/** The entries of a list that have a form. */
export function listOf(form: RegExp): v.GenericSchema<string[]> {
  return v.pipe(
    v.array(v.string()),
    v.filterItems((entry) => form.test(entry)),
  );
}

const SETTINGS = new Map<string, v.GenericSchema>(
  Object.entries({
    storage: within(1, 65_536),
    shards: within(1, 500),
    sortedAsText: within(0, 500),
    replicas: within(0, 5),
    brokers: within(1, 1000),
    partitions: within(1, 100_000),
    zones: Names,
    version: Name,
    instance: Name,
    databaseName: Name,
    plainPassword: Flag,
    source: Name,
    layout: v.picklist(['single', 'replicated', 'sharded']),
    resharded: Flag,
    enterprise: Flag,
    clustered: Flag,
    migratable: Flag,
    migratedFrom: Name,
    joinedAs: Name,
    persistent: Flag,
    unprotected: Flag,
    queues: Names,
    objectLock: Flag,
    lockDays: within(1, 36_500),
    hadTtl: Flag,
    fileOwner: within(0, 2 ** 31 - 1),
    deadLetters: Flag,
    keys: Name,
    consumer: Name,
    fanOut: v.picklist(['new', 'added']),
    endpoint: Flag,
    iamOnly: Flag,
    ignoresCase: Flag,
    replicated: Flag,
  } satisfies Record<keyof StoreSettings, v.GenericSchema>),
);

function hasWrongType([name, value]: [string, unknown]): boolean {
  return v.safeParse(SETTINGS.get(name) ?? v.unknown(), value).issues?.some(({ kind }) => kind === 'schema') ?? false;
}

/** A design can give a setting a value beyond its limits, which is dropped. The settings keep their order, because the history compares their texts. */
const Settings = v.pipe(
  v.record(v.string(), v.unknown()),
  v.check((settings) => !Object.entries(settings).some(hasWrongType)),
  v.transform((settings): StoreSettings =>
    Object.fromEntries(Object.entries(settings).filter(([name, value]) => v.is(SETTINGS.get(name) ?? v.never(), value))),
  ),
);

const Stores = v.array(
  v.object({
    key: Name,
    component: v.string(),
    type: v.picklist(Object.keys(STORE_NAMES) as StoreType[]),
    region: Name,
    settings: Settings,
    removed: v.exactOptional(Flag),
  }),
);

const Component = v.object({
  id: v.string(),
  firstId: v.exactOptional(matching(/^[\p{L}\p{N}_.]+$/u)),
  kind: v.string(),
  key: Key,
  labels: v.pipe(v.array(Key), v.nonEmpty()),
  print: v.string(),
  network: v.exactOptional(within(0, 255)),
  zones: v.exactOptional(within(1, 99)),
  apart: v.exactOptional(Flag),
  part: v.exactOptional(within(2, 99)),
});

const EarlierState = v.object({ key: Name, stores: Stores, zones: v.exactOptional(within(1, 99)), openLoss: v.exactOptional(Flag) });

const ADDRESS = String.raw` [a-z]\w*(?:\.[a-z][\w-]*|\[(?:\d+|"[\w-]+")\])+`;
const CALL_ENTRY = new RegExp(
  String.raw`^(?:(?:roles|expose|sources|store|group)(?: [\w*]+)+|(?:labels|variants|guarded|retired) [\w-]+(?:${ADDRESS})+|moved${ADDRESS}${ADDRESS})$`,
);
const PAIR = /^\w+=\w+$/;

/** `PreviousExport`. Other fields pass through, so that the migration can read those of its formats. */
const Kept = v.looseObject({
  project: v.nullable(matching(/^[a-z][a-z0-9-]{0,23}$/)),
  environment: v.exactOptional(matching(ENVIRONMENT_KEY)),
  system: v.exactOptional(v.string()),
  unbuilt: v.exactOptional(v.array(Key)),
  namespace: v.exactOptional(matching(/^[a-z][a-z0-9-]{0,62}$/)),
  clusters: v.exactOptional(listOf(/^[a-z0-9-]+$/)),
  lost: v.exactOptional(listOf(/^[\w./ -]+$/)),
  hosts: v.exactOptional(listOf(PAIR)),
  sensitive: v.exactOptional(listOf(/^\w+\.\w+=/)),
  accepted: v.exactOptional(listOf(/^\w+\../)),
  steps: v.exactOptional(v.array(v.string())),
  home: v.nullable(Key),
  components: v.pipe(
    v.array(Component),
    v.check((components) => new Set(components.map(({ key }) => key)).size === components.length),
  ),
  stores: v.exactOptional(Stores),
  history: v.exactOptional(v.array(v.array(EarlierState))),
  fixed: v.exactOptional(listOf(PAIR), []),
  sources: v.exactOptional(listOf(PAIR), []),
  retained: v.exactOptional(listOf(/^(?:(?:module\.[a-z][\w-]*\.)?aws_\w+\.[a-z]\w*|module\.[a-z][\w-]*)$/), []),
  places: v.exactOptional(listOf(/^\w+@[\w-]+$/), []),
  providers: v.exactOptional(listOf(/^[a-z]\w*@[\w-]+$/), []),
  networks: v.exactOptional(listOf(PAIR)),
  calls: v.exactOptional(listOf(CALL_ENTRY)),
  constructs: v.exactOptional(listOf(/^\w+=[\w.]+$/)),
  hasGivenVpc: v.exactOptional(v.literal(true)),
  types: v.exactOptional(listOf(/^\w+@[\w.:-]+=[a-z\d.]{1,40}$/)),
  variables: v.exactOptional(listOf(/^\w+=[\w,]*$/)),
});

const FileState = v.object({
  sha256: v.string(),
  merged: v.exactOptional(v.string()),
  lines: v.exactOptional(v.array(v.string())),
  lineDigests: v.exactOptional(v.string()),
});

export type StoredFile = v.InferOutput<typeof FileState>;

const Export = v.object({
  source: v.fallback(v.string(), ''),
  design: v.fallback(v.optional(v.string()), undefined),
  environment: v.fallback(v.optional(v.string()), undefined),
  choices: v.pipe(v.optional(v.unknown(), null), v.transform(readChoices)),
  files: v.pipe(
    v.array(v.object({ path: v.string(), ...FileState.entries, beforeMarkers: v.exactOptional(FileState) })),
    v.filterItems(({ path }) => isSafePath(path)),
  ),
  kept: v.exactOptional(Kept),
});

export type StoredExport = v.InferOutput<typeof Export>;

export const StoredManifest = v.object({ version: v.number(), ...Export.entries, next: v.exactOptional(Export) });
