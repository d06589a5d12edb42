// The rows of stores without a replica or without a backup. No run is long enough to lose a disk, so they come from the rules.
import { isFindingOf } from '../../../../catalogue/contracts/rule-code.js';
import type { RuleContext } from '../../../../catalogue/contracts/rule.js';
import { isSet } from '../../../../catalogue/contracts/stated-values.js';
import { viewsOf } from '../../../../catalogue/contracts/view.js';
import { protectorOf } from '../../../../catalogue/pricing/provider.js';
import { isKind, property, type Component, type Finding } from '../../../../model/index.js';
import { ruleOfFinding } from '../../../checks/rule-lookup.js';
import { codeNames, durationText } from './cell-words.js';
import { findingId, proposal } from './finding-rows.js';
import { placeOf, riskRow, type RankedRisk } from './ranked-risk.js';

export function copyRows(findings: readonly Finding[], context: RuleContext): RankedRisk[] {
  const { architecture } = context;
  const stores = [...Map.groupBy(findings, ({ component }) => component)].flatMap(([id, own]) => {
    const store = id === undefined ? null : context.component(id);
    if (!store) return [];
    const backup = own.find((each) => ruleOfFinding(each)?.missingCopy === 'backup');
    const replica = own.find((each) => hasOneCopy(store, each, context));
    return backup || replica ? { store, backup, replica } : [];
  });
  const unwritten: string[] = [];
  const rows = stores.flatMap(({ store, backup, replica }) => {
    const name = `\`${store.id}\``;
    const missing = [backup, replica].flatMap((each) => each ?? []);
    const row = {
      id: `copy/${store.id}`,
      covers: missing.map((each) => findingId(each, findings)),
      class: 'data',
      harm: 'lost data',
      component: store.id,
      fix: proposal(missing.flatMap(({ fixes }) => fixes[0]?.title ?? []).join('. ') || undefined),
      ...placeOf(architecture, store.id),
    } as const;
    const isOff = isSet(store, 'backup') && property(store, 'backup') === false;
    if (backup && replica && (isOff || !protectorOf(store, 'backup', architecture)))
      return riskRow({
        ...row,
        priority: 'urgent',
        title: `${name} has the only copy of its data`,
        cause: 'It has neither a backup nor a replica, so nothing restores the data after a lost disk or a mistaken deletion',
        statement: `The design gives ${name} no replica and no backup, so a lost disk loses all its data`,
      });
    if (backup && isOff) return riskRow({ ...row, priority: 'urgent', title: backup.message });
    if (backup) unwritten.push(store.id);
    const oneCopy = replica && {
      ...row,
      covers: [findingId(replica, findings)],
      title: `${name} has one copy of its data`,
      cause: backup ? null : restoreText(store, context),
    };
    return oneCopy ? riskRow(oneCopy) : [];
  });
  const text = `${unwritten.length > 1 ? 'Do' : 'Does'} ${codeNames(unwritten)} have a backup?`;
  const questions = stores.flatMap(({ store, backup }) =>
    backup && unwritten.includes(store.id)
      ? riskRow({
          id: findingId(backup, findings),
          class: 'data',
          priority: 'normal',
          title: backup.message,
          harm: 'lost data',
          statement: `${text} None is written, and without one a mistaken deletion is final`,
          question: { text, answers: backup.fixes.slice(0, 1).map(({ title }) => title) },
          component: store.id,
          ...placeOf(architecture, store.id),
        })
      : [],
  );
  return [...rows, ...questions];
}

/** False for a cache, and for an index that can be rebuilt. A follower or a standby has the data too. */
function hasOneCopy(store: Component, finding: Finding, { architecture }: RuleContext): boolean {
  if (finding.assumed !== undefined) return false;
  if (architecture.components.some((each) => each.standby?.of === store.id || property(each, 'follows') === store.id)) return false;
  if (isKind(store, 'storage')) return isFindingOf(finding, 'storage/one-copy');
  if (isKind(store, 'search_engine') && property(store, 'system_of_record') !== true) return false;
  return isKind(store, 'data_store') && !isKind(store, 'cache') && ruleOfFinding(finding)?.missingCopy === 'replica';
}

/** The duration and the loss of a restore, by the first backup of a store. Null when neither is known. */
function restoreText({ id }: Component, { architecture, results }: RuleContext): string | null {
  const backup = viewsOf(architecture, 'backup').find(({ of = [] }) => of.includes(id));
  const secondsOf = (component: string | undefined, metric: string): number | null =>
    component === undefined ? null : (results?.components[component]?.metrics[metric]?.value ?? null);
  const takes = secondsOf(id, 'restore_time') ?? (backup?.of?.length === 1 ? secondsOf(backup.id, 'restore_time') : null);
  const loses = secondsOf(backup?.id, 'rpo');
  const parts = [takes && `takes ${durationText(takes)}`, loses && `loses up to ${durationText(loses)}`].filter(Boolean);
  return parts.length > 0 ? `A restore ${parts.join(', and ')}` : null;
}
