// The costly part of an export. Its stored answers do not depend on the manifest, which the export itself changes.
import type { Plan } from '../catalogue/aws-resources/plan.js';
import { NO_PREVIOUS_EXPORT } from '../catalogue/plan-parts/previous-export.js';
import type { AsDeployed } from '../features/export/judgement/differences/as-deployed.js';
import { explainedValues, type Judgement } from '../features/export/judgement/differences/index.js';
import { unusedValues, type UnusedValues } from '../features/export/judgement/differences/unused-values.js';
import type { Decisions, Draft } from '../features/export/index.js';
import type { Architecture } from '../model/index.js';
import type { Deployment } from '../catalogue/plan/deployed-design.js';
import { advance, type Runtime } from './runtime.js';
import { storedAnswer, withoutLibrary } from './stored.js';

export interface JudgementOptions {
  /** The manifest of the last export into the same folder. Resources with data keep its names. */
  readonly previous: string | null;
  readonly decisions?: Decisions | undefined;
  /** Limits Terraform or the CDK to one system. */
  readonly system?: string | undefined;
  /** False does not judge the design as deployed, which is a blocking consequence. */
  readonly simulate?: boolean | undefined;
  /** Also needs the verdicts of the scenarios that no difference reaches. */
  readonly strict?: boolean | undefined;
}

export async function judgementOf(design: Architecture, draft: Draft, options: JudgementOptions, runtime: Runtime): Promise<Judgement> {
  const { simulate = true, strict = false } = options;
  const built = simulate && (draft.plan ?? deploymentOf(draft));
  const judged = built ? await judgeDeployed(design, built, runtime, strict) : null;
  return { judged, values: await findUnusedValues(design, draft, runtime) };
}

function deploymentOf({ deployment, exported }: Draft): Deployment | undefined {
  const broken = exported.warnings.flatMap(({ component, warning }) => (warning === 'broken' ? component : []));
  return deployment && { ...deployment(), broken };
}

/** Judges the design that a target builds. */
export function judgeDeployed(
  design: Architecture,
  planned: Plan | Deployment,
  runtime: Runtime = {},
  isStrict = false,
): Promise<AsDeployed> {
  const plan = 'place' in planned ? planned : { ...planned, kept: NO_PREVIOUS_EXPORT };
  // A key with the kinds of the library would parse all their comments.
  const built = 'place' in plan ? { ...plan, architecture: withoutLibrary(plan.architecture) } : plan;
  return storedAnswer('as deployed', [design], { built, isStrict, budget: runtime.budget }, async () => {
    const { asDeployed } = await import('../features/export/judgement/differences/as-deployed.js');
    const { exportRuns } = await import('./export-runs.js');
    return asDeployed(design, plan, { simulate: exportRuns(design, runtime), isStrict });
  });
}

function findUnusedValues(design: Architecture, draft: Draft, runtime: Runtime): Promise<UnusedValues> {
  const { target, outputOf, exported } = draft;
  // The kinds declare what the other targets do with each property.
  if (target !== 'k6' && target !== 'monitoring') return Promise.resolve({ unused: [], untried: 0 });
  const explained = explainedValues(draft);
  return storedAnswer('unused settings', [design], { target, choices: exported.choices, explained }, async () => {
    const trials = unusedValues(design, target, outputOf, explained);
    let step = trials.next();
    for (; !step.done; step = trials.next()) await advance(runtime, 'checking which stated values the export ignores', step.value);
    return step.value;
  });
}
