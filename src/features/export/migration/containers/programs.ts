// The terms in which earlier releases started programs and sent them requests. A manifest lists those of a component as `KEY=TERM` in `contract`.
import { sqlUrlsOf } from '../../../../catalogue/contracts/program.js';
import { scheduleOf } from '../../../../catalogue/contracts/schedule.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { inferredTargetsOf } from '../../../../catalogue/kinds/edge/load_balancer/targets.js';
import type { Part, Workload } from '../../../../catalogue/plan/types.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { isKind } from '../../../../model/index.js';
import { wantsTls } from '../../targets/kubernetes/stores/store.js';
import type { MigrationStep } from '../contract.js';
import type { Release } from '../old-folder.js';
import { CLOSED_FUNCTIONS, MOVED_DEFAULT, needsDefaultRoute, SHARED_TARGETS } from '../routes.js';
import { hasEntry, type ContainerFolder } from './folder.js';

/** A folder, with the parts that it has run. */
export interface ProgramFolder extends ContainerFolder {
  readonly wasExported: (part: Part) => boolean;
}

type Term = 'variables' | 'port' | 'schedule' | 'header' | 'default' | 'tasks' | 'urls';

/** The last release with a term that its manifests do not list. Up to version 0.2, they listed none. */
const UNLISTED_UP_TO: Readonly<Partial<Record<Term, Release>>> = { default: '0.3.0', tasks: '0.4.0', urls: '0.5.0' };

export function hadTerm({ old, wasExported }: ProgramFolder, part: Part, term: Term): boolean {
  const release = UNLISTED_UP_TO[term];
  const isImplied = release !== undefined && old.isUpTo(release);
  return wasExported(part) && (isImplied || hasEntry(old.kept.contract, part, term) !== false);
}

/** The steps that both targets have. */
export function listProgramSteps(folder: ProgramFolder): MigrationStep[] {
  const { workloads, entries } = folder.plan;
  return [
    ...[...workloads.values()].flatMap((workload) => listStartSteps(folder, workload)),
    ...[...entries.values()].filter(folder.wasExported).flatMap((proxy) => listRoutingSteps(folder, proxy)),
  ];
}

function listStartSteps(folder: ProgramFolder, job: Workload): MigrationStep[] {
  if (job.runs !== 'job') return [];
  const step = (message: string): MigrationStep[] => [{ component: job.id, message, needsConsent: true }];
  if (hadTerm(folder, job, 'schedule'))
    return step('It was a permanent service, and its schedule now starts it for each run. Its program must exit after the work.');
  const hasSeveral = ({ targets, component }: Part): boolean =>
    targets.includes(job.id) && scheduleOf(viewOf<'schedule'>(component)).count > 1;
  if (![...folder.plan.schedules.values()].some(hasSeveral) || !hadTerm(folder, job, 'tasks')) return [];
  return step(
    'A run started it once for each request, and now starts it once. Its program must read `RUN_COUNT`, `RUN_CONCURRENCY` and `RUN_SPREAD_SECONDS`.',
  );
}

function listRoutingSteps(folder: ProgramFolder, { id, component, outgoing }: Part): MigrationStep[] {
  const { old, plan, wasExported } = folder;
  const targets = outgoing.flatMap(({ to }) => plan.parts.get(to) ?? []);
  const calls = outgoing.flatMap((edge) => edge.calls);
  const steps: MigrationStep[] = [];
  if (targets.length > 1 && needsDefaultRoute(calls) && targets.some((each) => hadTerm(folder, each, 'default')))
    steps.push({ component: id, message: MOVED_DEFAULT, needsConsent: true });
  const hasRoutedFunction = outgoing.some(
    (edge) => edge.calls.some(({ route }) => route) && targets.some((each) => each.id === edge.to && isKind(each.component, 'function')),
  );
  if (old.isUpTo('0.5.0') && hasRoutedFunction && needsDefaultRoute(calls))
    steps.push({ component: id, message: CLOSED_FUNCTIONS, harm: 'exposure' });
  const inferred = isKind(component, 'load_balancer') ? inferredTargetsOf(viewOf<'load_balancer'>(component), plan.architecture) : [];
  const wasShared = old.kept.contract?.includes(`${slug(id)}=shared`) === true;
  if (!wasShared && targets.some((each) => inferred.includes(each.id) && wasExported(each)))
    steps.push({ component: id, message: SHARED_TARGETS, needsConsent: true });
  return steps;
}

/** Only databases in Kubernetes have TLS. */
export function listUrlSteps(folder: ProgramFolder, workload: Workload): MigrationStep[] {
  const databases = sqlUrlsOf(workload.program, (id) => folder.plan.parts.get(id)?.component);
  if (!databases.some(wantsTls) || !hadTerm(folder, workload, 'urls')) return [];
  const message =
    'The `url` of its database now has the parameter that turns on TLS. Check that it does not replace a setting of the program.';
  return [{ component: workload.id, message, needsConsent: true }];
}
