// Finds damage in a manifest. The readers skip what they cannot read, so a damaged manifest would hide the stores that it lists.
import { isIntactStore } from '../../../catalogue/plan-parts/exported-stores.js';
import { readPreviousExport, type PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { parseManifest } from './manifest.js';

type Fields = Readonly<Record<string, unknown>>;
type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isNumber: Check = (value) => typeof value === 'number';
const isTexts = listOf(isText);

function listOf(isEntry: Check): Check {
  return (value) => Array.isArray(value) && value.every(isEntry);
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isAbsentOr(isValid: Check, value: unknown): boolean {
  return value === undefined || isValid(value);
}

/** The check of each field of `kept`. A field of a later version has none, and is ignored. */
const KEPT_FIELDS: Readonly<Record<keyof PreviousExport, Check>> = {
  project: (project) => readPreviousExport({ project }).project === project,
  home: (home) => readPreviousExport({ home }).home === home,
  components: areIntactComponents,
  stores: listOf(isIntactStore),
  history: listOf(listOf((state) => isObject(state) && isText(state.key) && listOf(isIntactStore)(state.stores))),
  environment: isText,
  system: isText,
  written: isText,
  namespace: isText,
  hasGivenVpc: (value) => value === true,
  accepted: isTexts,
  behaviour: isTexts,
  calls: isTexts,
  changes: isTexts,
  clusters: isTexts,
  constructs: isTexts,
  contract: isTexts,
  extras: isTexts,
  fixed: isTexts,
  hosts: isTexts,
  lost: isTexts,
  modules: isTexts,
  networks: isTexts,
  places: isTexts,
  providers: isTexts,
  retained: isTexts,
  sensitive: isTexts,
  sizes: isTexts,
  sources: isTexts,
  types: isTexts,
  unbuilt: isTexts,
  variables: isTexts,
};

const REQUIRED_FIELDS: readonly string[] = ['project', 'home', 'components'];

/** Describes the damage of a manifest, as the end of a sentence about it. Returns null for an intact one. */
export function findDamage(manifest: string): string | null {
  if (/^(?:<{7}|={7}|>{7})/m.test(manifest)) return 'has conflict markers';
  if (manifest.trim() === '') return 'is empty';
  const value = parseManifest(manifest);
  if (value === null) return 'is incomplete, or is not JSON';
  if (!isObject(value) || !isNumber(value.version)) return 'is not a manifest of Spandrel';
  const field = findInvalidField(value) ?? (value.next === undefined ? null : findInvalidField(value.next));
  return field === null ? null : `has an invalid value in \`${field}\``;
}

/** The path of the first invalid field of one export. */
function findInvalidField(written: unknown): string | null {
  if (!isObject(written)) return 'next';
  const { files, kept } = written;
  if (!listOf(isIntactFile)(files)) return 'files';
  if (kept === undefined) return null;
  if (!isObject(kept)) return 'kept';
  const invalid = Object.entries(KEPT_FIELDS).find(([name, isValid]) =>
    REQUIRED_FIELDS.includes(name) ? !isValid(kept[name]) : !isAbsentOr(isValid, kept[name]),
  );
  return invalid ? `kept.${invalid[0]}` : null;
}

function isIntactFile(file: unknown): boolean {
  return isObject(file) && isText(file.path) && isText(file.sha256) && isAbsentOr(isTexts, file.lines);
}

/** The reader drops an invalid component, and the second one with a key. */
function areIntactComponents(components: unknown): boolean {
  if (!Array.isArray(components) || readPreviousExport({ components }).components.length < components.length) return false;
  return (components as Fields[]).every(({ network, zones, part }) => [network, zones, part].every((each) => isAbsentOr(isNumber, each)));
}
