// The edits that can remove an obstacle, the preferred one first. None is tested yet.
import { callGraph, callsIn } from '../../../catalogue/contracts/call-graph.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { isKind } from '../../../model/index.js';
import type { ConsequenceCause } from '../../export/judgement/differences/consequence-cause.js';
import { editsOnComponent, hasKind } from '../../fixes/candidates/fix-context.js';
import type { ExportObstacle } from '../obstacle.js';
import { accessEdits, cookieEdits } from './access.js';
import { callEdits, otherProxyEdits, routeEdits } from './calls.js';
import { objectKeyEdits, ownQueueEdits, queuePerTypeEdits } from './events.js';
import { firewallEdits } from './firewalls.js';
import { budgetEdits, overloadEdits, verdictEdits } from './limits.js';
import { plainRequestEdits } from './protocols.js';
import { migrationEdits, writableEdits } from './programs.js';
import { furtherTargetEdits, ownTaskEdits, runnerEdits, shorterRunEdits, taskCallEdits } from './schedules.js';
import { backupEdits, engineEdits, existingEdits, protectionEdits, removalEdits, settingEdits } from './settings.js';
import type { ObstacleCandidate, ObstacleSite } from './site.js';

export function obstacleCandidates({ causes }: ExportObstacle, site: ObstacleSite): ObstacleCandidate[] {
  const all = causes.flatMap((cause) => editsOfCause(cause, site));
  const distinct = [...new Map(all.map((each) => [JSON.stringify(each.changes), each])).values()];
  return distinct.sort((a, b) => Number(a.needsDecision ?? false) - Number(b.needsDecision ?? false));
}

function editsOfCause(cause: ConsequenceCause, site: ObstacleSite): ObstacleCandidate[] {
  switch (cause.type) {
    case 'call':
      // A consumer opens the connection, and its arrow starts at the queue.
      if (cause.callers.length === 0) return [...callEdits([cause.from], cause.to, site), ...callEdits([cause.to], cause.from, site)];
      if (cause.lack === 'cookie') return cookieEdits(cause.flows, site);
      return reachEdits(cause, site);
    case 'left out':
      return leftOutEdits(cause.component, site);
    case 'empty copy':
      return emptyCopyEdits(cause.component, site);
    case 'backup copy':
      return backupEdits(cause.component, cause.store, site);
    case 'protection':
      return [...protectionEdits(cause, site), ...cause.components.flatMap((id) => firewallEdits(id, site))];
    case 'warning':
      return warningEdits(cause.note, site);
    case 'verdict':
      return verdictEdits(cause, site);
    case 'lost requests':
      return [];
    case 'overload':
      return overloadEdits(cause.component, cause.saturation, site);
    case 'manual promotion':
      return settingEdits(cause.component, { promote: 'manual' }, site, 'a person promotes it after a failure').map(decided);
    case 'overlapping runs':
      return shorterRunEdits(cause.component, site);
    case 'cost':
      return budgetEdits(cause.budget, site);
  }
}

/** With a signer, the second answer for readers of a bucket is to open it. A new server between them comes after that. */
function reachEdits(cause: Extract<ConsequenceCause, { type: 'call' }>, site: ObstacleSite): ObstacleCandidate[] {
  const [access, calls] = [accessEdits(cause, site), callEdits(cause.callers, cause.to, site)];
  const canOpen = cause.signers.length > 0 && access.some(({ needsDecision }) => needsDecision);
  return [...access, ...(canOpen ? calls.map(decided) : calls)];
}

function decided(edit: ObstacleCandidate): ObstacleCandidate {
  return { ...edit, needsDecision: true };
}

function leftOutEdits(id: string, site: ObstacleSite): ObstacleCandidate[] {
  const { architecture } = site;
  const component = componentAt(architecture, id);
  if (!component || component.standby) return [];
  if (!hasKind(id, site, 'cdn', 'waf', 'dns', 'api_gateway', 'load_balancer', 'schedule'))
    return [...engineEdits(component, site), ...existingEdits(id, site)];
  const callees = new Set([...callGraph(architecture).callees(id), ...[viewAt(architecture, id, 'cdn')?.origin ?? []].flat()]);
  return [
    ...[...callees].flatMap((to) => [...ownTaskEdits(id, to, site), ...callEdits([id], to, site)]),
    ...firewallEdits(id, site),
    ...(component.properties.public === false ? settingEdits(id, { public: 'on' }, site, 'the internet may reach it').map(decided) : []),
  ];
}

function emptyCopyEdits(id: string, site: ObstacleSite): ObstacleCandidate[] {
  const copy = componentAt(site.architecture, id);
  if (!copy || !isKind(copy, 'data_store')) return [];
  return removalEdits([id], 'follows', site, `your programs fill \`${id}\` themselves`).map(decided);
}

function warningEdits({ component: id, cause, lacks }: PlanNote, site: ObstacleSite): ObstacleCandidate[] {
  const { architecture } = site;
  if (lacks !== undefined) return [...ownTaskEdits(id, lacks, site), ...callEdits([id], lacks, site)];
  switch (cause?.type) {
    case 'setting':
      if (cause.property === 'runtime' && cause.value !== null)
        return editsOnComponent(site, id, { runtime: cause.value }, `the code of \`${id}\` runs on it`).map(decided);
      return cause.value === null
        ? removalEdits([id], cause.property, site, 'the default of the export fits your programs')
        : editsOnComponent(site, id, { [cause.property]: cause.value });
    case 'routes':
      return routeEdits(id, site);
    case 'protocol': {
      const proxy = componentAt(architecture, id);
      const calls = architecture.flows.filter(({ name }) => cause.flows.includes(name)).flatMap(callsIn);
      const callee = componentAt(architecture, calls.find(({ from }) => from === id)?.to ?? '');
      return [...(proxy && callee ? otherProxyEdits(proxy, callee, site) : []), ...plainRequestEdits(id, calls, site)];
    }
    case 'health path': {
      const path = cause.suggestion ?? `/${id.replaceAll(/[._]/g, '-')}/health`;
      const edits = editsOnComponent(site, id, { health_path: JSON.stringify(path) }, `\`${id}\` answers that path with 200`);
      return cause.suggestion === undefined ? edits.map(decided) : edits;
    }
    case 'variable': {
      const { callee, attribute, name = `${callee}_${attribute}`.replaceAll('.', '_').toUpperCase() } = cause;
      const edits = editsOnComponent(site, id, { [`env.${name}`]: `${callee}.${attribute}` }, `the image of \`${id}\` reads \`${name}\``);
      const isTls = attribute === 'tls' || attribute === 'tls_mode';
      const own = isTls ? editsOnComponent(site, id, { built_in_tls: 'on' }, `the image of \`${id}\` turns on TLS itself`) : [];
      return [...(cause.name === undefined ? edits.map(decided) : edits), ...own.map(decided)];
    }
    case 'connection':
      return [
        { title: `Add the connection \`${id} -> ${cause.to}\``, changes: [{ change: 'add', after: null, text: `${id} -> ${cause.to}` }] },
      ];
    case 'object keys':
      return objectKeyEdits(id, cause.to, site);
    case 'shared queue':
      return ownQueueEdits(id, site);
    case 'message types':
      return queuePerTypeEdits(id, site);
    case 'read-only root':
      return writableEdits(id, site);
    case 'unstated':
      return editsOnComponent(site, id, { [cause.property]: cause.value }, `the image of \`${id}\` answers there`).map(decided);
    case 'schema':
      return migrationEdits(id, cause.program, site);
    case 'task calls':
      return taskCallEdits(id, site);
    case 'further target':
      return [...furtherTargetEdits(id, cause.to, site), ...runnerEdits(id, site)];
    case 'run count':
      return runnerEdits(id, site);
    default:
      return [];
  }
}
