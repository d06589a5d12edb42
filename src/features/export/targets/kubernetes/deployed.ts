// The design that the manifests build. Components outside the cluster, and the speed of its nodes and disks, stay as designed.
import { countName, isKind, type Component } from '../../../../model/index.js';
import { keptReplicaValues } from '../../../../catalogue/contracts/scale-to-zero.js';
import { statedCoresOf, machineSizeOf } from '../../../../catalogue/contracts/deployment/machine.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { capacityOf } from '../../../../catalogue/kinds/data/cache/capacity.js';
import { designWith, type Deployment, type Values } from '../../../../catalogue/plan/deployed-design.js';
import { ONE_TASK } from '../../../../catalogue/plan-parts/runs.js';
import type { Clusters } from './clusters.js';
import type { PodSize } from './objects.js';
import { timingOf } from './schedule.js';
import type { Workload } from './workload.js';
import { routingValues } from '../../../../catalogue/contracts/replica-routing.js';
import { fixedSharesOf } from '../../../../catalogue/kinds/edge/load_balancer/split.js';
import { engineOf as balancerEngineOf } from '../../../../catalogue/kinds/edge/load_balancer/engines/index.js';
import { droppedValuesOf } from '../../../../catalogue/plan/property-support.js';
import { withoutProxyOptions } from '../../../../catalogue/plan/proxy-call-support.js';

export function deploymentOf(clusters: Clusters): Deployment {
  const { architecture, parts } = clusters.plan;
  const omissions = clusters.noted.filter(({ isOmission }) => isOmission);
  const design = designWith(
    architecture,
    (component) => valuesOf(clusters, component),
    (component) => (parts.get(component.id)?.isExisting ? {} : droppedValuesOf(architecture, component, 'kubernetes', omissions)),
  );
  return { ...withoutProxyOptions(design, 'kubernetes'), place: 'On Kubernetes', leftOut: clusters.leftOut };
}

function valuesOf(clusters: Clusters, component: Component): Values {
  const { id } = component;
  const part = clusters.plan.parts.get(id);
  const workload = clusters.workloads.get(id);
  const store = clusters.stores.get(part?.brokers ?? id);
  if (!part || part.isExisting) return {};
  // kube-proxy gives each connection to a random pod of a Service.
  if (workload?.own) return { ...programValues(component, workload), ...routingValues(component, clusters.plan.architecture, 'random') };
  if (workload) return valkeyValues(component);
  if (store) return part.brokers === null ? { ...processorValues(component, store), ...store.deployed?.() } : (store.deployed?.() ?? {});
  if (clusters.plan.entries.has(id)) return entryValues(clusters, component);
  if (clusters.plan.schedules.has(id)) {
    const { seconds, isSuspended } = timingOf(part, () => undefined);
    const isPaced = clusters.behind(id).every((to) => doesWholeRuns(clusters.workloads.get(to)));
    return { every: isSuspended ? undefined : seconds, ...(!isPaced && { jitter: 0 }) };
  }
  return isKind(component, 'waf') ? { mode: 'count', rate_limit: undefined } : {};
}

function doesWholeRuns(workload: Workload | undefined): boolean {
  return workload?.starts?.some(({ variables }) => 'RUN_COUNT' in variables) === true;
}

/** A pod is sure of the processors that it requests, and of no more. */
function processorValues(component: Component, { cpu, limitsCpu }: PodSize): Values {
  const { cores, slots } = machineSizeOf(component);
  const share = cpu / 1000 / (cores ?? 1);
  if (share >= 1 || limitsCpu) return {};
  const stated = statedCoresOf(component);
  if (stated !== undefined) return { cores: Math.min(stated, Math.max(1, Math.floor(cpu / 1000))) };
  return { concurrency: Math.max(1, Math.floor(slots * share)) };
}

function programValues(component: Component, workload: Workload): Values {
  const { scaling, replicas, lifecycle } = workload;
  if (isKind(component, 'function')) return { provisioned: replicas, concurrency_limit: Math.max(1, scaling?.max ?? replicas) };
  const { liveness, rollout } = viewOf<'app_server'>(component);
  const { rollback_after: _, ...withoutRollback } = rollout ?? {};
  const { by, interval, failures, timeout = 1 } = lifecycle.liveness;
  return {
    ...processorValues(component, workload),
    ...keptReplicaValues(component),
    ...(doesWholeRuns(workload) && ONE_TASK),
    // A busy process still passes a probe that only connects.
    liveness: liveness && by !== 'port' ? { ...liveness, interval, failures, timeout } : undefined,
    rollout: Object.keys(withoutRollback).length > 0 ? withoutRollback : undefined,
  };
}

/** Its one pod has the memory of all shards. */
function valkeyValues(component: Component): Values {
  const view = viewOf<'cache'>(component);
  return { [countName(component)]: 1, shards: 1, ...(isKind(component, 'cache') && view.shards > 1 && { capacity: capacityOf(view) }) };
}

function entryValues(clusters: Clusters, component: Component): Values {
  const [target] = clusters.behind(component.id).flatMap((to) => clusters.workloads.get(to) ?? []);
  if (!target) return {};
  const { by, interval, timeout = 1, failures } = target.lifecycle.readiness;
  const path = typeof by === 'object' && 'path' in by ? by.path : '/';
  return {
    algorithm: clusters.entries.get(component.id)?.layer === 'l7' ? 'round_robin' : 'random',
    ...weightedRouteValues(clusters, component),
    health_check: { ...viewOf<'load_balancer'>(component).health_check, interval, timeout, failures, path },
  };
}

/** The weights of a route are fixed. They are those of Envoy, which most Gateways use. */
function weightedRouteValues({ plan: { architecture } }: Clusters, component: Component): Values {
  const view = isKind(component, 'load_balancer') ? viewOf<'load_balancer'>(component) : null;
  if (!view) return {};
  const shares = fixedSharesOf(view, architecture);
  return (view.split ?? shares.split) && !balancerEngineOf(view).hasRigidSplit ? { ...shares, engine: 'envoy' } : shares;
}
