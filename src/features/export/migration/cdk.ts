// The CDK projects of earlier releases. Their stacks have the logical IDs of today's, so no resource needs a move.
import type { DatabasePlan } from '../../../catalogue/aws-resources/plan.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { markCode } from '../edits/replaced-code.js';
import { pascal } from '../output/javascript.js';
import { markEntry } from '../targets/cdk/replaced-stores.js';
import { constructPath, ROLES } from '../targets/cdk/roles.js';
import type { MigratedPart, MigrationRequest } from './contract.js';
import type { OldFolder } from './old-folder.js';

const CALLS =
  'The stacks now call constructs for load balancers, alarms and settings, with the same logical IDs. If your own code refers to these, run `npm run build`.';

const EDGE_STACK = 'lib/edge-stack.ts';

const LEFT_STACK =
  'The stack `…-edge` in us-east-1 leaves the app, and keeps running with its costs. Delete it in CloudFormation after the deployment.';

const DROPPED_EXPORT =
  'With its new users, the data stack drops an export that the deployed app stack imports, which blocks the deployment. First deploy your previous commit with `-c @aws-cdk/core:defaultCrossStackReferences=both`.';

export function migrateCdkProject(old: OldFolder, kept: PreviousExport, { design }: MigrationRequest): MigratedPart {
  const constructs = kept.constructs ?? readOwnConstructs(old);
  const isFlat = old.paths.includes('lib/config.ts') && !old.paths.includes(constructPath('settings'));
  return {
    kept: { ...kept, ...(constructs.length > 0 && { constructs }) },
    review: ({ files, plan }) => {
      const losesEdge = old.paths.includes(EDGE_STACK) && !files.some(({ path }) => path === EDGE_STACK);
      const messages = [...(isFlat ? [CALLS] : []), ...(losesEdge ? [LEFT_STACK] : [])];
      const databases = plan?.regions.flatMap((region) => region.databases) ?? [];
      return [
        ...databases.filter((each) => getsUsers(each, old)).map(({ origin }) => ({ component: origin.component, message: DROPPED_EXPORT })),
        ...messages.map((message) => ({ component: design.name, message })),
      ];
    },
  };
}

function getsUsers({ origin: { key }, users }: DatabasePlan, { kept: { components, sensitive = [] } }: OldFolder): boolean {
  return users !== undefined && components.some((each) => each.key === key) && !sensitive.includes(`${key}.users=generated`);
}

/** The marks of the stores that a user's constructs built. The file of a role shows the source of its construct, but not the version. */
function readOwnConstructs({ texts, kept: { stores = [] } }: OldFolder): string[] {
  const replaced = [...ROLES.values()].flatMap(({ name, file }) => {
    const source = / as Own \} from ['"](.*)['"];/.exec(texts.get(constructPath(file)) ?? '')?.[1];
    return source === undefined ? [] : { name, source };
  });
  const stacks = [...texts].flatMap(([path, text]) => (path.endsWith('-stack.ts') ? text.replaceAll(/\s/g, '') : [])).join('');
  return stores.flatMap(({ key }) => {
    // The network has the key of every store.
    const mark = markCode(replaced.filter(({ name }) => name === 'Network' || stacks.includes(`new${name}(this,'${pascal(key)}'`)));
    return mark ? markEntry(key, { ...mark, majors: undefined }) : [];
  });
}
