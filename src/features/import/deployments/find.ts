import { sorted, unique } from '../data.js';
import { folderOf } from '../input/disk.js';
import { isProgram, isRouter } from '../kinds.js';
import { assembled, candidateOf, type Candidate } from './assemble.js';
import { isTransient } from './development.js';
import { ancestorsOf, type Part, type ReadPart } from './parts.js';
import { PRODUCTION } from './stages.js';

/** Parts that run together. The first one is the reason for it. */
export interface Deployment {
  readonly parts: readonly ReadPart[];
  readonly stage: string | undefined;
  readonly isAside: boolean;
  /** The arguments of the command that imports it. */
  readonly paths: readonly string[];
}

const PLATFORMS: readonly Part['platform'][] = ['cloud', 'kubernetes', 'compose'];
/** A deployment with fewer programs than this share of the largest one is a fragment. Production lacks the tools of developers, and
 * the programs of other environments count half. */
const MIN_SHARE = { production: 1 / 3, other: 0.6 };

/** The deployments of the parts below `root`, with the main one first. */
export function deploymentsOf(parts: readonly ReadPart[], root: string): Deployment[] {
  const candidates = sorted(
    parts.map((part) => candidateOf(part, root)),
    ({ part, isAside: aside, names }) => [
      aside,
      part.platform === 'cloud',
      part.stage !== PRODUCTION,
      part.stage !== undefined,
      part.isOptional === true,
      depthOf(part),
      -names.length,
    ],
  );
  const placed = new Set<Candidate>();
  const found: Deployment[] = [];
  for (const first of candidates) {
    // The settings of an environment are a deployment together with the workloads beside them.
    const hasSettings = first.part.platform === 'kubernetes' && first.part.stage !== undefined;
    if (placed.has(first) || (first.names.length === 0 && !hasSettings)) continue;
    const members = assembled(first, first.part.platform === 'compose' ? candidates.filter((each) => !placed.has(each)) : candidates);
    if (members.every(({ names }) => names.length === 0)) continue;
    for (const member of members) placed.add(member);
    const own = members.map(({ part }) => part);
    found.push({ parts: own, stage: first.part.stage, isAside: first.isAside, paths: pathsOf(own, parts, root) });
  }
  const sizeOf = ({ parts: own }: Deployment): number => own.flatMap(({ components }) => components).filter(isProgram).length;
  const isMain = (each: Deployment): boolean => !each.isAside && each.parts[0]?.isOptional !== true;
  const isForDevelopers = ({ stage }: Deployment): boolean => stage !== undefined && stage !== PRODUCTION;
  const isCompose = ({ parts: [first] }: Deployment): boolean => first?.platform === 'compose';
  const isLaptop = ({ parts: [first] }: Deployment): boolean => first?.isLaptop === true;
  // One or two functions without an entry only assist a system that runs elsewhere.
  const runsSystem = (each: Deployment): boolean => {
    const components = each.parts.flatMap((part) => part.components);
    const serves = components.some((one) => isRouter(one) || (isProgram(one) && one.kind !== 'function'));
    return isMain(each) && (!isCompose(each) || each.stage === PRODUCTION) && sizeOf(each) > (serves ? 0 : 2);
  };
  const deployed = found.filter((each) => runsSystem(each) && !/^(?:local|test)$/.test(each.stage ?? ''));
  const hasProduction = deployed.some(({ stage }) => stage === PRODUCTION);
  const isDeployed = hasProduction || deployed.some(({ parts: own, stage }) => stage === undefined && own[0]?.platform === 'cloud');
  const yields = (each: Deployment): boolean =>
    deployed.length > 0 &&
    isCompose(each) &&
    each.stage !== PRODUCTION &&
    (isLaptop(each) || isForDevelopers(each) || (isDeployed && isTransient(each.parts[0]?.sources ?? [])));
  const weightOf = (each: Deployment): number => sizeOf(each) * (isForDevelopers(each) || isLaptop(each) ? 0.5 : 1);
  const largest = Math.max(0, ...found.filter((each) => isMain(each) && !yields(each)).map(weightOf));
  return sorted(found, (each) => [
    each.isAside,
    yields(each),
    sizeOf(each) < largest * MIN_SHARE[each.stage === PRODUCTION ? 'production' : 'other'],
    sizeOf(each) === 0,
    isForDevelopers(each),
    !isMain(each),
    isLaptop(each),
    isCompose(each) && hasProduction && each.stage !== PRODUCTION,
    // A deployment that is spread over the repository is less certain than one in a folder.
    unique(each.paths.map((path) => (/\.\w+$/.test(path) ? folderOf(path) : path))).length > 4,
    Math.min(...each.parts.filter(({ components }) => components.some(isProgram)).map(({ platform }) => PLATFORMS.indexOf(platform)), 3),
    each.stage !== PRODUCTION,
    each.stage !== 'staging',
    each.isAside ? 0 : depthOf(each.parts[0]),
    -each.parts.flatMap(({ components }) => components).length,
  ]);
}

/** The objects of a chart lie in its folder of templates. */
function depthOf(part: Part | undefined): number {
  if (part === undefined) return 0;
  return (part.folder === '.' ? 0 : part.folder.split('/').length) + Number(part.sources[0]?.path.endsWith('Chart.yaml') === true);
}

/** The paths of some parts. A folder below the root stands for them, if it has no other part. */
function pathsOf(own: readonly Part[], all: readonly Part[], root: string): string[] {
  const members = new Set(own);
  const mixed = new Set([...ancestorsOf(root), ...all.flatMap((part) => (members.has(part) ? [] : ancestorsOf(part.folder)))]);
  const counts = new Map<string, number>();
  for (const folder of own.flatMap((part) => ancestorsOf(part.folder))) counts.set(folder, (counts.get(folder) ?? 0) + 1);
  return unique(
    own.flatMap((part) => ancestorsOf(part.folder).findLast((each) => !mixed.has(each) && (counts.get(each) ?? 0) > 1) ?? part.paths),
  );
}
