// The obstacles between a design and its export to AWS, their tested edits, and the text with those edits.
import type { Disk, Source } from '../../language/index.js';
import { isTotalCost } from '../analysis/probe/index.js';
import { isDeepEqual } from '../base/index.js';
import type { Plan } from '../catalogue/aws-resources/plan.js';
import { withDifferences } from '../features/export/judgement/differences/index.js';
import type { AsDeployed } from '../features/export/judgement/differences/as-deployed.js';
import { draftWith, type Exported } from '../features/export/judgement/draft.js';
import { ExportRefused } from '../features/export/folder/export-lock.js';
import type { Decisions } from '../features/export/index.js';
import { loadExporter } from '../features/export/load-exporter.js';
import { exportObstaclesOf, type ExportObstacle } from '../features/obstacles/obstacle.js';
import type { ExportOmission } from '../features/obstacles/omissions.js';
import type { ObstacleEdit } from '../features/obstacles/tested-edits.js';
import { obstaclePlace } from '../features/obstacles/place.js';
import type { Architecture, Span } from '../model/index.js';
import { DEFAULT_SEED } from './defaults.js';
import { judgeDeployed } from './export-judgement.js';
import { Refusal } from './refusal.js';
import { runJob, type Runtime } from './runtime.js';
import { storedForText } from './stored-with-reads.js';

const AWS_TARGETS = ['terraform', 'cdk'] as const;

export interface ObstacleOptions {
  /** Default: both. */
  readonly targets?: readonly (typeof AWS_TARGETS)[number][] | undefined;
  readonly decisions?: Pick<Decisions, 'terraform' | 'cdk' | 'acceptMissing'> | undefined;
  readonly system?: string | undefined;
  /** False leaves out the obstacles that only a judgement as deployed finds. */
  readonly simulate?: boolean | undefined;
}

interface EditOptions extends ObstacleOptions {
  /** The most edits for one obstacle. */
  readonly most: number;
}

/** The reasons why `export --strict` writes nothing into an empty folder. Refuses a design of which AWS would run no part. */
export function findObstacles(design: Architecture, options: ObstacleOptions = {}, runtime: Runtime = {}): Promise<ExportObstacle[]> {
  return obstaclesWith(design, options.simulate === false ? null : design, options, runtime);
}

/** The differences of the export into an empty folder that are none of its `obstacles`. */
export async function findOmissions(design: Architecture, obstacles: readonly ExportObstacle[]): Promise<ExportOmission[]> {
  const [{ plan }, { exportOmissionsOf }] = await Promise.all([
    import('../catalogue/aws-plan/plan.js'),
    import('../features/obstacles/omissions.js'),
  ]);
  return exportOmissionsOf(design, plan(design), obstacles);
}

/** `judged` is the design with the expectations to judge. Null judges nothing. */
async function obstaclesWith(
  design: Architecture,
  judged: Architecture | null,
  { targets = AWS_TARGETS, decisions = {}, system }: ObstacleOptions,
  runtime: Runtime,
): Promise<ExportObstacle[]> {
  const exports: Exported[] = [];
  let last: { readonly plan: Partial<Plan>; readonly judged: AsDeployed } | undefined;
  for (const target of targets) {
    const exporter = await loadExporter(target);
    const draft = refusing(() => draftWith(exporter, design, { target, previous: null, decisions, system }));
    if (draft.exported.files.length === 0) throw new Refusal(draft.exported.notes.at(-1) ?? 'The export has no files.');
    if (judged && draft.plan) {
      // Both tools print one plan, with notes of their own.
      const { notes: _notes, kept: _kept, ...plan } = draft.plan;
      if (!last || !isDeepEqual(last.plan, plan)) last = { plan, judged: await judgeDeployed(judged, draft.plan, runtime, true) };
    }
    exports.push(withDifferences(design, draft, last && { judged: last.judged, values: { unused: [], untried: 0 } }));
  }
  return exportObstaclesOf(design, ...exports);
}

function refusing<T>(make: () => T): T {
  try {
    return make();
  } catch (error) {
    throw error instanceof ExportRefused ? new Refusal(error.message) : error;
  }
}

/** The design with the runs that can show an obstacle. The numbers of its expectations stay. */
function judgedFor({ causes: [cause] }: ExportObstacle, design: Architecture): Architecture {
  if (cause?.type !== 'verdict') return { ...design, expectations: design.expectations.filter(isTotalCost), scenarios: [] };
  if (cause.scenario === null) return { ...design, scenarios: [] };
  return { ...design, expectations: [], scenarios: design.scenarios.filter(({ name }) => name === cause.scenario) };
}

/** The edits that remove one of `all` obstacles of a text, the preferred one first. Refuses a text with errors. */
export function obstacleEdits(
  source: Source,
  disk: Disk,
  obstacle: ExportObstacle,
  all: readonly ExportObstacle[],
  options: EditOptions,
  runtime: Runtime = {},
  onEdits?: (edits: readonly ObstacleEdit[]) => void,
): Promise<ObstacleEdit[]> {
  if (obstacle.causes.length === 0) return Promise.resolve([]);
  // The gate waits for each run, so a thread would only add its start.
  const { simulate: _simulate, ...here } = runtime;
  return storedForText('edits of an obstacle', source, disk, { obstacle, all, options, budget: runtime.budget }, async (files) => {
    const [{ withEditable }, { testedEdits }] = await Promise.all([
      import('./editable.js'),
      import('../features/obstacles/tested-edits.js'),
    ]);
    return withEditable(source, files, (text) =>
      testedEdits(text, obstacle, all, {
        most: options.most,
        onEdits,
        searched: async () => (await import('./deployed-fixes.js')).deployedFixes(text, obstacle, here),
        obstaclesOf: (design, judged) =>
          obstaclesWith(design, judged && judgedFor(judged, design), options, runtime).catch((error: unknown) => {
            // An edit with which the export refuses the design removes nothing.
            if (error instanceof Refusal) return all;
            throw error;
          }),
        verdictsOf: ({ architecture, scenario, events }) =>
          runJob(
            here,
            { architecture, settings: { scenario, seed: DEFAULT_SEED, explains: false }, judges: 'design', events },
            'testing edits',
          ),
      }),
    );
  });
}

interface ListedObstacle extends ExportObstacle {
  readonly place: Span | null;
  /** The preferred edit, when one passes its test. */
  readonly edits: readonly ObstacleEdit[];
}

/** The obstacles of a finished export. Only `suggest` adds their edits, because the test of each one simulates. */
export async function listedObstacles(
  source: Source,
  disk: Disk,
  design: Architecture,
  exported: Exported,
  { suggest = false, ...options }: ObstacleOptions & { readonly suggest?: boolean | undefined },
  runtime: Runtime = {},
): Promise<ListedObstacle[]> {
  const all = exportObstaclesOf(design, exported);
  const listed: ListedObstacle[] = [];
  for (const obstacle of all) {
    const edits = suggest ? await obstacleEdits(source, disk, obstacle, all, { ...options, most: 1 }, runtime) : [];
    listed.push({ ...obstacle, place: obstaclePlace(obstacle, design), edits });
  }
  return listed;
}
