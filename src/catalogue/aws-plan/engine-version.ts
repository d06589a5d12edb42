import type { DatabasePlan, Plan } from '../aws-resources/plan.js';
import type { PlanNote } from '../plan-parts/note.js';
import { extendedSupportOf, fullVersion, versionListing, versionsOf } from '../providers/aws/engine-versions.js';
import { THE_TABLE } from '../providers/aws/instance-classes.js';
import { versionLine } from '../providers/aws/offer-format.js';
import type { Tool } from './tool.js';
import { RDS_PRODUCTS } from '../providers/aws/rds-engines.js';

export { versionLine };

/** The version that a tool asks RDS for. The major version is best, because RDS withdraws minor ones. The CDK accepts it only for some engines. */
export function requestedVersion(database: DatabasePlan, tool: Tool): string {
  return tool === 'terraform' || RDS_PRODUCTS[database.engine].hasMajorVersionInCdk ? versionLine(database) : database.version;
}

/** Warns of versions that RDS cannot create, that are not known, or that cost extra. */
export function versionWarnings({ regions }: Plan, tool: Tool): PlanNote[] {
  const primaries = regions.flatMap(({ databases }) => databases.filter(({ follows }) => !follows));
  return primaries.flatMap((database) => warningOf(database, requestedVersion(database, tool)) ?? []);
}

/** Tells of a withdrawn minor version that the export replaces with its major version. */
export function minorVersionNotes({ regions }: Plan, tool: Tool): PlanNote[] {
  return regions
    .flatMap(({ databases }) => databases)
    .flatMap((database): PlanNote | [] => {
      const { engine, version, follows, origin } = database;
      const asked = requestedVersion(database, tool);
      if (follows || asked === version || versionListing(database) !== 'absent' || versionListing({ engine, version: asked }) !== 'listed')
        return [];
      const cdk = RDS_PRODUCTS[engine].hasMajorVersionInCdk ? '' : ' The CDK needs the full version, so its export refuses this one.';
      const message = `RDS cannot create version ${version} of ${engine}. The export asks for ${asked}, and RDS chooses the minor version.${cdk}`;
      return { component: origin.component, message };
    });
}

function warningOf(database: DatabasePlan, version: string): PlanNote | null {
  const { engine } = database;
  const { component } = database.origin;
  const line = versionLine(database);
  switch (versionListing({ engine, version })) {
    case 'unknown':
      return { component, message: `Version ${version} of ${engine} is not known: it is not in ${THE_TABLE}.`, warning: 'action' };
    case 'absent': {
      const lines = new Set(versionsOf(engine).map((each) => versionLine({ engine, version: each })));
      const others = fullVersion({ engine, version: line }) ?? [...lines].join(', ');
      const advice =
        fullVersion({ engine, version: line }) === undefined
          ? ''
          : ` The CDK needs a full version, unlike Terraform. \`version: "${line}"\` fits both.`;
      const message = `RDS cannot create version ${version} of ${engine}: ${THE_TABLE} has ${others}.${advice}`;
      return { component, message, warning: 'broken', cause: { type: 'setting', property: 'version', value: null } };
    }
    case 'listed': {
      const support = extendedSupportOf(database);
      if (!support) return null;
      const message = `Standard support of ${engine} ${line} ended on ${support.after}. RDS charges Extended Support for each vCPU.`;
      return { component, message, warning: 'action', harm: 'cost' };
    }
  }
}
