// A plan in which the programs without an `image` run the stand-in.
import { resourcesIn } from '../../../../../catalogue/aws-plan/deployed/resources.js';
import { keysIn } from '../../../../../catalogue/aws-resources/connected.js';
import type { StandInImage } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { ConnectedPlan, Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { componentAt } from '../../../../../catalogue/contracts/view.js';
import type { Architecture } from '../../../../../model/index.js';
import { programsOf, type ProgramPlan } from '../../../programs/application/aws-endpoints.js';
import type { Tool } from '../../../../../catalogue/aws-plan/tool.js';
import type { ExportFile } from '../../../output/files.js';
import { digest } from '../../../folder/manifest.js';
import type { StandInFiles } from '../../../programs/stand-in/index.js';
import { isStandIn, standInVariables } from '../../../programs/stand-in/workloads.js';
import { pushScript, standInSteps } from './steps.js';

export function withStandIns(
  plan: Plan,
  design: Architecture,
  tool: Tool,
  standInFiles: StandInFiles,
): { plan: Plan; files: ExportFile[] } {
  if (!plan.regions.flatMap(programsOf).some(({ program }) => program.image === null)) return { plan, files: [] };
  const neighbours = plan.regions.flatMap(({ connected = [] }) => connected).filter((each) => !isImitated(each));
  const prefixOf = (id: string): string | undefined =>
    (resourcesIn(plan).get(id) ?? neighbours.find(({ origin }) => origin.component === id))?.origin.variablePrefix;
  const { files, notes } = standInFiles(design, { platform: 'aws', prefixOf });
  const image = { repository: `${plan.project}-stand-in`, version: digest(JSON.stringify(files)).slice(0, 12) };
  const regions = plan.regions.map((region) => withoutImitated(played(region, design, { ...image, region: region.code })));
  return {
    plan: { ...plan, regions, notes: [...standInSteps({ ...plan, regions }, tool), ...plan.notes, ...notes] },
    files: tool === 'terraform' ? [...files, pushScript(regions)] : files,
  };
}

/** True for a callee that stand-ins never call. Their sidecars still write to an existing workspace. */
function isImitated({ unbuilt, resource }: ConnectedPlan): boolean {
  return unbuilt?.reason !== 'system' && !(resource?.as === 'managed' && resource.plan.is === 'metrics');
}

function played(region: RegionPlan, design: Architecture, standIn: StandInImage): RegionPlan {
  const imitated = new Set(region.connected?.filter(isImitated).map(({ origin }) => origin.key));
  const isReal = ({ key }: { readonly key: string }): boolean => !imitated.has(key);
  const play = <T extends ProgramPlan>(each: T): T => {
    const { origin, program } = each;
    const component = componentAt(design, origin.component.replace(/@.*/, ''));
    if (!component || !isStandIn(component)) return each;
    const schedule = 'scheduled' in each ? region.managed.find((one) => one.is === 'schedule' && one.target === origin.key) : undefined;
    const env = Object.entries({ ...Object.fromEntries(program.env), ...standInVariables(component, schedule?.origin.component) });
    return {
      ...each,
      standIn,
      program: { ...program, command: [], secrets: [], env },
      external: [],
      calls: each.calls.filter(isReal),
      uses: each.uses.filter(isReal),
      ...('sources' in each && { sources: each.sources.filter(isReal) }),
    };
  };
  return {
    ...region,
    services: region.services.map(play),
    managed: region.managed.map((each) => (each.is === 'function' ? play(each) : each)),
  };
}

/** Removes the inputs and the rules for the callees of stand-ins that exist already, or outside AWS. */
function withoutImitated(region: RegionPlan): RegionPlan {
  if (!region.connected) return region;
  const standIns = new Set(programsOf(region).flatMap(({ origin, standIn }) => (standIn ? origin.key : [])));
  const imitated = new Set(region.connected.filter(isImitated).map(({ origin }) => origin.key));
  const access = region.access.filter((rule) => {
    const [from = '', to = ''] = keysIn(rule);
    return !standIns.has(from) || !imitated.has(to);
  });
  const connected = region.connected.flatMap((each) => {
    if (!isImitated(each)) return each;
    const callers = each.callers.filter((key) => !standIns.has(key));
    const hasRules = access.some((rule) => keysIn(rule).includes(each.origin.key));
    return callers.length > 0 || hasRules ? { ...each, callers, hasRules } : [];
  });
  return { ...region, access, connected };
}
