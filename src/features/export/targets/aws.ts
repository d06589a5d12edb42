import { runsElsewhere } from '../../../catalogue/aws-plan/aws-part.js';
import { infrastructureOf } from '../../../catalogue/providers/infrastructure.js';
import { listed } from '../../../base/index.js';
import { isKind, withoutStandbys, type Architecture } from '../../../model/index.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import { isShown, noteLine, type PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { recordBucketReaders } from './cdk/cdns.js';
import { divide, divisionNotes, withDivision } from './cdk/division.js';
import { cdkFiles, cdkNotes } from './cdk/index.js';
import { sourceOrder } from './cdk/source-order.js';
import { costSection } from '../readme/cost.js';
import { documentationSection } from '../readme/documentation.js';
import { withFittedPrograms } from '../programs/application/aws-programs.js';
import { withDatabaseLogins } from '../programs/application/database-logins.js';
import { minorVersionNotes } from '../../../catalogue/aws-plan/engine-version.js';
import { firstStartNotes } from '../programs/application/first-start.js';
import { assess } from '../edits/assessment.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';
import { ExportRefused } from '../folder/export-lock.js';
import { withGeneratedMarks } from '../folder/generated-marks.js';
import { playedPart } from '../programs/guests.js';
import type { ExportFile } from '../output/files.js';
import { quotaNotes } from '../../../catalogue/aws-plan/resource-quotas.js';
import { callLimitNotes } from '../../../catalogue/aws-plan/call-limits.js';
import { vpcLinkNotes } from './cdk/gateways.js';
import { zoneNotes } from './aws-parts/account-zones.js';
import { keptIn } from '../folder/manifest.js';
import type { Exporter, ExportRequest } from './exporter.js';
import { protectsOnAws } from '../protections/aws.js';
import type { DataLoss } from '../edits/data-loss.js';
import { withLinkVariables } from '../programs/application/aws-links.js';
import { findReplacedStores } from './cdk/replaced-stores.js';
import { listReplacements, roleNotes } from './cdk/roles.js';
import { withStandIns } from './aws-parts/stand-ins/index.js';
import { terraformExport } from './terraform/index.js';
import { withVpc } from './terraform/state/folder.js';
import { withDerivedVariables } from '../programs/application/aws-references.js';
import { withNeededVariables } from '../programs/application/needed-variables.js';

interface AwsExport {
  readonly plan: Plan;
  readonly files: readonly ExportFile[];
  readonly notes: readonly string[];
  readonly warnings: readonly PlanNote[];
  readonly losses: readonly DataLoss[];
  readonly kept: PreviousExport | null;
}

export function awsExporter(tool: Tool): Exporter {
  return (architecture, request) => {
    const built = awsExport(architecture, tool, request);
    const files = withGeneratedMarks(built.files);
    return { ...built, files, protects: protectsOnAws(architecture, built.plan) };
  };
}

function awsExport(
  architecture: Architecture,
  tool: Tool,
  { previous: manifest, decisions, system, standInFiles }: ExportRequest,
): AwsExport {
  refuseOtherProviders(architecture);
  const last = { ...keptIn(manifest), ...(system !== undefined && { system }) };
  const {
    plan: assessed,
    earlier,
    losses,
    ...edit
  } = assess(architecture, tool, tool === 'terraform' ? withVpc(last, decisions.terraform) : last, decisions);
  const { stores = [] } = edit.kept;
  const { plan: resources, files: standIns } = standInFiles
    ? withStandIns(assessed, playedPart(withoutStandbys(architecture)), tool, standInFiles)
    : { plan: assessed, files: [] };
  // A network without components would cost money and serve nothing.
  if (isEmpty(resources)) {
    const reason = resources.unbuilt ? 'is left to build' : 'has a counterpart';
    const note = { component: resources.name, message: `No component ${reason} on AWS, so nothing is exported.` };
    // The files of the last export stay in the folder, so its names stay too.
    return {
      plan: resources,
      files: [],
      ...notesOf([...resources.notes, note]),
      losses: [],
      kept: earlier.project === null ? null : earlier,
    };
  }
  const division = tool === 'cdk' ? divide(resources, earlier) : null;
  const toolNotes = division
    ? [...divisionNotes(resources, division), ...cdkNotes(resources), ...recordBucketReaders(resources), ...vpcLinkNotes(resources)]
    : [];
  const sources = division ? sourceOrder(resources, earlier.sources ?? []) : [];
  const fitted = withFittedPrograms(
    withDatabaseLogins({
      ...resources,
      kept: { ...resources.kept, sources },
      notes: [
        ...resources.notes,
        ...callLimitNotes(withoutStandbys(architecture), resources),
        ...firstStartNotes(resources, architecture),
        ...minorVersionNotes(resources, tool),
        ...quotaNotes(resources, tool),
        ...zoneNotes(resources, tool),
        ...toolNotes,
      ],
    }),
  );
  const linked = withLinkVariables(fitted, playedPart(withoutStandbys(architecture)));
  const planned = withNeededVariables(withDerivedVariables(linked, architecture), architecture, earlier);
  const sections = [costSection(planned, architecture), ...documentationSection(withoutStandbys(architecture))].join('\n\n');
  const finished = (
    files: readonly ExportFile[],
    kept: PreviousExport,
    own: Pick<AwsExport, 'losses'> & { notes: readonly PlanNote[] },
  ): AwsExport => ({
    plan: planned,
    files: [...files, ...standIns],
    kept,
    ...notesOf([...planned.notes, ...edit.notes, ...own.notes]),
    losses: [...losses, ...own.losses],
  });
  if (division) {
    const replacements = listReplacements(decisions.cdk);
    const project = cdkFiles(planned, sections, division, replacements);
    const replaced = findReplacedStores(planned, replacements, { earlier, stores }, decisions);
    const kept = { ...withDivision(planned.kept, division), ...edit.kept, ...replaced.kept, retained: [], places: [], providers: [] };
    return finished(project, kept, { notes: roleNotes(planned.name, replacements, project, manifest), losses: replaced.losses });
  }
  const { files, kept, ...own } = terraformExport(planned, sections, { manifest, earlier, stores, released: edit.released }, decisions);
  return finished(files, { ...planned.kept, ...edit.kept, ...kept }, own);
}

/** A design of which nothing runs on AWS has no such export. */
function refuseOtherProviders({ components }: Architecture): void {
  const elsewhere = components.filter(runsElsewhere);
  if (elsewhere.length === 0 || components.some((each) => isKind(each, 'placed') && !runsElsewhere(each))) return;
  const providers = listed([...new Set(elsewhere.map((each) => `on ${infrastructureOf(each).title}`))]);
  throw new ExportRefused(
    `the exports to Terraform and the AWS CDK create AWS resources, and do not apply to a design that runs ${providers}; export to kubernetes or compose`,
  );
}

function notesOf(all: readonly PlanNote[]): Pick<AwsExport, 'notes' | 'warnings'> {
  return { notes: all.filter(isShown).map(noteLine), warnings: all.filter(({ warning }) => warning) };
}

/** True if a plan has only networks, without any component in them. */
function isEmpty({ regions, domains }: Plan): boolean {
  const built = regions.flatMap((region) => [region.balancers, region.services, region.caches, region.databases, region.managed].flat());
  return built.length === 0 && domains.length === 0;
}
