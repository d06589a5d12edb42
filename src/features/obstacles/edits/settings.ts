// The edits of one component: its engine, its protections and its other settings.
import { listed } from '../../../base/index.js';
import { callGraph } from '../../../catalogue/contracts/call-graph.js';
import { kindDeclarationOf } from '../../../catalogue/contracts/metrics/units.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import { isKind, type Change, type Component } from '../../../model/index.js';
import type { ConsequenceCause } from '../../export/judgement/differences/consequence-cause.js';
import type { PropertyTexts } from '../../fixes/candidates/candidate-edit.js';
import { editsOnComponent, hasKind, joinedEdit } from '../../fixes/candidates/fix-context.js';
import type { ObstacleCandidate, ObstacleSite } from './site.js';

/** Writes only the values that the component does not have. */
export function settingEdits(id: string, values: PropertyTexts, site: ObstacleSite, condition?: string): ObstacleCandidate[] {
  const valueOf = (text: string): string | boolean => (text === 'on' || text === 'off' ? text === 'on' : text);
  const properties = componentAt(site.architecture, id)?.properties ?? {};
  const other = Object.entries(values).filter(([name, text]) => properties[name] !== valueOf(text));
  return editsOnComponent(site, id, Object.fromEntries(other), condition);
}

/** The services of AWS come first. */
const PREFERRED_ENGINES = ['sqs', 'kinesis', 'opensearch', 'dynamodb'];

/** The other engines of a kind. */
export function engineEdits(component: Component, site: ObstacleSite): ObstacleCandidate[] {
  const type = kindDeclarationOf(site.architecture, component)?.properties.find(({ name }) => name === 'engine')?.type ?? '';
  const engines: readonly string[] = type.match(/\w+/g) ?? [];
  const ordered = new Set([...PREFERRED_ENGINES.filter((each) => engines.includes(each)), ...engines]);
  return [...ordered].flatMap((engine) => settingEdits(component.id, { engine }, site, `its callers can use \`${engine}\``));
}

/** A component that the export does not build can run elsewhere. */
export function existingEdits(id: string, site: ObstacleSite): ObstacleCandidate[] {
  if (!hasKind(id, site, 'data_store', 'cache', 'message_queue', 'analytics_cluster')) return [];
  const edits = editsOnComponent(site, id, { existing: 'on' }, `you run and back up \`${id}\` yourself, and give the export its address`);
  return edits.map((each) => ({ ...each, needsDecision: true }));
}

export function removalEdits(ids: readonly string[], property: string, site: ObstacleSite, condition: string): ObstacleCandidate[] {
  if (!ids.every((id) => componentAt(site.architecture, id)?.written.some(({ name }) => name === property))) return [];
  const changes = ids.map((component): Change => ({ change: 'remove', component, property }));
  return [{ title: `Remove \`${property}\` from ${listed(ids)}`, changes, condition }];
}

/** First the edits that keep a protection, and then those that give it up. */
export function protectionEdits(
  { components, name, property }: Extract<ConsequenceCause, { type: 'protection' }>,
  site: ObstacleSite,
): ObstacleCandidate[] {
  const graph = callGraph(site.architecture);
  const onAll = (ids: readonly string[], values: PropertyTexts, condition?: string): ObstacleCandidate[] => {
    const edits = [...new Set(ids)].flatMap((id) => settingEdits(id, values, site, condition));
    return edits.length > 0 ? [joinedEdit(edits)] : [];
  };
  const balancers = (ids: readonly string[]): string[] => ids.filter((id) => hasKind(id, site, 'load_balancer'));
  const withoutIt = `the system may run without it, or your programs provide it`;
  const kept = [
    ...(['in_transit', 'tls', 'authentication'].includes(name) ? onAll(components, { tls: 'terminate' }) : []),
    ...(name === 'in_transit' ? onAll(balancers(components.flatMap((id) => graph.callers(id))), { tls: 'reencrypt' }) : []),
    ...components.flatMap((id) => (components.length === 1 ? programEdits(id, property, site) : [])),
  ];
  const hasBoth = components.every((id) => componentAt(site.architecture, id)?.properties.encryption === 'both');
  const weaker =
    property === 'encryption' && hasBoth
      ? onAll(components, { encryption: name === 'at_rest' ? 'in_transit' : 'at_rest' }, withoutIt)
      : removalEdits(components, property, site, withoutIt);
  return [...kept, ...weaker.map((each): ObstacleCandidate => ({ ...each, needsDecision: true }))];
}

/** Moves a check from a proxy to the servers behind it. */
function programEdits(id: string, property: string, site: ObstacleSite): ObstacleCandidate[] {
  const { architecture } = site;
  const value = componentAt(architecture, id)?.written.find(({ name }) => name === property)?.text;
  const isCheck = ['authentication', 'authorization', 'validate_requests'].includes(property);
  if (value === undefined || !isCheck || !hasKind(id, site, 'load_balancer', 'api_gateway')) return [];
  const servers = callGraph(architecture)
    .callees(id)
    .filter((each) => !hasKind(each, site, 'identity_provider'));
  const edits = servers.flatMap((each) => editsOnComponent(site, each, { [property]: value }));
  if (edits.length === 0 || edits.length < servers.length) return [];
  const changes: Change[] = [{ change: 'remove', component: id, property }, ...edits.flatMap((each) => each.changes)];
  const condition = 'their programs make this check';
  return [{ title: `Move \`${property}: ${value}\` from ${id} to ${listed(servers)}`, changes, condition, needsDecision: true }];
}

/** First a copy by AWS Backup, then one by the operator of the store, and then the design without that backup. */
export function backupEdits(backup: string, store: string, site: ObstacleSite): ObstacleCandidate[] {
  const { architecture } = site;
  const view = viewAt(architecture, backup, 'backup');
  const written = view?.component.written.find(({ name }) => name === 'of');
  if (!view || !written) return [];
  const regions = view.copy_to === undefined ? architecture.components.filter((each) => isKind(each, 'region')) : [];
  const entry = store.replaceAll('.', String.raw`\.`);
  const value = written.text.replace(new RegExp(String.raw`(?<![\w.])${entry}\s*,\s*|,\s*${entry}(?![\w.])(?=\s*\])`), '');
  const removal: ObstacleCandidate = {
    title: `Remove \`${store}\` from the backup \`${backup}\``,
    changes: [{ change: 'replace', source: written.valueSource, text: value }],
    condition: `you can rebuild its data after the loss of its region`,
    needsDecision: true,
  };
  return [
    ...regions.flatMap(({ id }) => editsOnComponent(site, backup, { copy_to: id })),
    ...existingEdits(store, site),
    ...(value === written.text ? [] : [removal]),
  ];
}
