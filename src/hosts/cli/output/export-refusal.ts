// The text of a refused export. It offers an option for a component only if it shows every reason that the option would accept.
import type { WrittenExport } from '../../../api/write-export.js';
import { sumBy } from '../../../base/index.js';
import type { DataLoss } from '../../../features/export/edits/data-loss.js';
import { joinLosses } from '../../../features/export/judgement/differences/ranking.js';
import { describeReason, listAcceptable, type AcceptableType, type RefusalReason } from '../../../features/export/judgement/gate.js';
import { joinNotes } from '../../../features/export/output/joined-notes.js';
import { plural } from './findings.js';
import { countRows } from './line-limit.js';

/** The reasons of one type with the same message. */
interface Reason {
  readonly type: RefusalReason['type'];
  readonly components: readonly string[];
  readonly text: string;
}

const ACCEPTING: Readonly<Record<AcceptableType, string>> = {
  loss: 'To accept the loss: --accept-loss',
  exposure: 'To deploy without the protection: --accept-missing',
  change: 'To accept the change: --accept-change',
};

export function describeLoss({ component, message, protection, migration }: DataLoss): string {
  return `data loss: ${component}: ${message}\n  ${protection}\n  ${migration}`;
}

export function offerNotDeployed(components: readonly string[]): string[] {
  return components.length > 0 ? [`If the earlier state was exported but never deployed: --not-deployed ${components.join(',')}`] : [];
}

/**
 * The lines for as many reasons as fit into some rows, the most harmful first. Those of the first component are printed even if they do not fit, so
 * each run offers a step. The warnings would bury the reasons, and wait for the export that is written.
 */
export function describeRefusal(run: WrittenExport, rows: number): string[] {
  const all = listReasons(run);
  let shown = new Set<Reason>();
  for (const { type, components } of all) {
    const together = all.filter((each) => each.type === type && names(each, components[0] ?? ''));
    const more = new Set([...shown, ...together]);
    if (shown.size > 0 && sumBy(describeReasons(all, more), countRows) > rows) break;
    shown = more;
  }
  return describeReasons(all, shown);
}

function listReasons({ exported, decision }: WrittenExport): Reason[] {
  const losses = decision.reasons.some(({ type }) => type === 'loss') ? joinLosses(exported.losses) : [];
  const refusals = joinNotes(exported.refusals, ({ type, message }) => `${type} ${message}`).map((each): Reason => ({
    ...each,
    text: `✗ ${describeReason(each)}`,
  }));
  return [
    ...refusals.filter(({ type }) => type === 'exposure'),
    ...losses.map((each): Reason => ({ type: 'loss', components: each.components, text: describeLoss(each) })),
    ...refusals.filter(({ type }) => type !== 'exposure'),
  ];
}

/** The name of a component also accepts the reasons of its standby, `NAME@REGION`. */
function names({ components }: Reason, component: string): boolean {
  return components.some((id) => id === component || id.startsWith(`${component}@`));
}

function describeReasons(all: readonly Reason[], chosen: ReadonlySet<Reason>): string[] {
  const shown = all.filter((each) => chosen.has(each));
  const hidden = all.filter((each) => !chosen.has(each));
  const complete = shown.flatMap(({ type, components }) =>
    components.flatMap((component) => (hidden.some((each) => each.type === type && names(each, component)) ? [] : { type, component })),
  );
  const acceptable = listAcceptable(complete);
  // This option accepts the changes of a component too.
  const lost = acceptable.flatMap(([type, components]) => (type === 'loss' ? components : []));
  const undeployed = lost.filter((component) => !hidden.some((each) => names(each, component)));
  return [
    ...shown.map(({ text }) => text),
    ...offerNotDeployed(undeployed),
    ...(hidden.length > 0
      ? [`No room for ${plural(hidden.length, 'more reason')}: see --format json, or the next run after you settle these.`]
      : []),
    `Nothing was written. Change the design${acceptable.length > 0 ? ', or accept the result' : ''}.`,
    ...acceptable.map(([type, components]) => `${ACCEPTING[type]} ${components.join(',')}`),
  ];
}
