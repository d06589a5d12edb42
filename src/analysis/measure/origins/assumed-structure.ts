// Lists the structure that the results assume for components whose text omits it: the engine, the number of machines and partitions, and
// the health check of a load balancer. No search tests these defaults, so every view names them.
//
// Components with the same assumptions share an entry. The entries that a reader expects least come first, because a short view has room
// for only a few.
import { listed } from '../../../base/index.js';
import { deploymentOf } from '../../../catalogue/contracts/deployment/index.js';
import { memberPropertyOf } from '../../../catalogue/contracts/deployment/roles.js';
import { softwareProfileOf } from '../../../catalogue/contracts/deployment/software-profiles.js';
import type { AssumedStructure } from '../../../catalogue/contracts/guesses/assumed-structure.js';
import { partSelector, selector } from '../../../catalogue/contracts/selector.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import { healthCheckOf, passiveCheckOf } from '../../../catalogue/kinds/edge/load_balancer/settings.js';
import { engineProductOf } from '../../../catalogue/kinds/engine-products.js';
import { engineOfComponent } from '../../../catalogue/kinds/engine-registry.js';
import { engineOf as queueEngineOf } from '../../../catalogue/kinds/messaging/message_queue/engines/index.js';
import { isKind, property, sharesProcesses, type Architecture, type Component } from '../../../model/index.js';
import { hasMeasuredTime } from '../../../catalogue/contracts/measurement.js';
import { compiledOf } from '../../compile/compile.js';

/** One assumed value, with the property that states it. */
interface AssumedValue {
  readonly property: string;
  /** `Kafka`, `three brokers`, `no health check`. */
  readonly text: string;
}

interface ComponentAssumptions {
  readonly id: string;
  readonly engine: AssumedValue | null;
  readonly parts: readonly AssumedValue[];
  /** Higher for assumptions that a reader expects less. */
  readonly surprise: number;
}

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five'];

/** The field of results, scorecards and rows. It is absent for a design that states its structure. */
export function assumedStructureField(design: Architecture): { readonly assumedStructure?: readonly AssumedStructure[] } {
  const assumedStructure = assumedStructureOf(design);
  return assumedStructure.length > 0 ? { assumedStructure } : {};
}

const assumedStructureOf = selector((design): readonly AssumedStructure[] => {
  // A recovery plan derives a standby from its original.
  const all = design.components.flatMap((each) => (isKind(each, 'placed') && !each.standby ? (assumptionsAbout(design, each) ?? []) : []));
  const ranked = all.toSorted((one, other) => other.surprise - one.surprise);
  return [...Map.groupBy(ranked, (each) => predicateOf(each, 1)).values()].flatMap((group) => {
    const [first] = group;
    if (!first) return [];
    const properties = group.flatMap(({ engine, parts }) => [...(engine ? [engine] : []), ...parts]).map((each) => each.property);
    const ids = new Set(group.map(({ id }) => id));
    const components = all.flatMap(({ id }) => (ids.has(id) ? id : []));
    return { components, text: predicateOf(first, group.length), properties: [...new Set(properties)] };
  });
});

function predicateOf({ engine, parts }: ComponentAssumptions, subjects: number): string {
  const [is, has] = subjects === 1 ? ['is', 'has'] : ['are', 'have'];
  const details = `${listed(parts.map(({ text }) => text))}${subjects === 1 ? '' : ' each'}`;
  if (!engine) return `${has} ${details}`;
  return `${is} ${engine.text}${parts.length > 0 ? ` with ${details}` : ''}`;
}

const assumptionsAbout = partSelector((design, component): ComponentAssumptions | null => {
  const engine = assumedEngineOf(component);
  const machines = assumedMachinesOf(component, design);
  const parts = [machines, assumedPartitionsOf(component, design), assumedCheckOf(component, design)].filter((each) => each !== null);
  if (!engine && parts.length === 0) return null;
  // These kinds look like a service in a drawing, and their defaults are a single point of failure or a single consumer.
  const limitsDesign = parts.length > 0 && (isKind(component, 'load_balancer') || isKind(component, 'message_queue'));
  const isCluster = machines !== null && deploymentOf(design, component).members > 1;
  const surprise = [isKind(component, 'data_store'), engine !== null, isCluster, limitsDesign].lastIndexOf(true);
  return { id: component.id, engine, parts, surprise };
});

/** A component that runs in the processes of another has the engine of that one. */
function assumedEngineOf(component: Component): AssumedValue | null {
  if (isSet(component, 'engine') || sharesProcesses(component) || !engineOfComponent(component)) return null;
  const product = engineProductOf(component);
  return product ? { property: 'engine', text: product } : null;
}

function assumedMachinesOf(component: Component, design: Architecture): AssumedValue | null {
  const { machines, members, shards, hidesFailures, origins } = deploymentOf(design, component);
  if (!machines || hidesFailures) return null;
  // Without `redundancy`, one replica of a load balancer serves, whatever their number is.
  if (isKind(component, 'load_balancer') && property(component, 'redundancy') === 'none')
    return isSet(component, 'redundancy') ? null : { property: 'redundancy', text: amountOf(1, 'machine') };
  if (origins.machines !== 'default') return null;
  if (softwareProfileOf(component).hasNoReplicas)
    return isSet(component, 'shards') ? null : { property: 'shards', text: amountOf(shards, 'machine') };
  const name = memberPropertyOf(component);
  const usual = name === 'nodes' ? 'node' : 'machine';
  const noun = isKind(component, 'message_queue') && !softwareProfileOf(component).isInMemory ? 'broker' : usual;
  return { property: name, text: `${amountOf(members, noun)}${shards > 1 ? ' per shard' : ''}` };
}

function assumedPartitionsOf(component: Component, design: Architecture): AssumedValue | null {
  const queue = viewAt(design, component.id, 'message_queue');
  if (!queue || isSet(component, 'partitions') || queueEngineOf(queue).hasCompetingConsumers) return null;
  // A measurement of a consumer can prove more than the default.
  const proven = design.components.some(hasMeasuredTime) ? viewAt(compiledOf(design).architecture, component.id, 'message_queue') : null;
  return { property: 'partitions', text: amountOf((proven ?? queue).partitions, 'partition') };
}

function assumedCheckOf(component: Component, design: Architecture): AssumedValue | null {
  const balancer = viewAt(design, component.id, 'load_balancer');
  if (!balancer || isSet(component, 'passive_check') || (healthCheckOf(balancer) ?? passiveCheckOf(balancer))) return null;
  return { property: 'health_check', text: 'no health check' };
}

function amountOf(count: number, noun: string): string {
  return `${NUMBER_WORDS[count] ?? count} ${noun}${count === 1 ? '' : 's'}`;
}
