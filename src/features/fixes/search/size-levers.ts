// Edits of one property of a component: the sizes of its kind, and its limits.
import {
  hasModelledCacheEntries,
  RAISING_FACTORS,
  TUNABLE_LIMITS,
  LOWERING_FACTORS,
  type TunableLimit,
} from '../../../analysis/probe/index.js';
import { fullestResourceOf, saturationOf, saturationOnType } from '../../../analysis/measure/index.js';
import { groupSize, isShared } from '../../../catalogue/kinds/messaging/message_queue/members.js';
import { isOpenToFixes, fieldText, isKind, property, quantityLiteral, type Component, type Fields } from '../../../model/index.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import { changesOf, writtenText } from '../../edits/design-text.js';
import { changesFor, variablesOf, type Variable } from '../../edits/variables.js';
import { withApproach, withStaleData } from '../candidates/candidate-edit.js';
import {
  callsBehindExpectation,
  isCostExpectation,
  suspectComponentsOf,
  type FixLever,
  type CandidateEdit,
  type FailingExpectation,
} from './failing-expectation.js';
import { contextOf } from '../../checks/context.js';
import { largerMachineTypes, worthwhileMachineTypes } from '../../../catalogue/contracts/deployment/machine-choice.js';
import { presentSize, machineSizeOf } from '../../../catalogue/contracts/deployment/machine.js';
import { fixTitleWithPlace } from '../../../catalogue/contracts/fix-title.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import { hasSkewFactor } from '../../../catalogue/contracts/hot-key.js';

/** Saturation from which a component that the cause does not name may add to a wait. */
const BUSY = 0.4;

export function sizeLevers(problem: FailingExpectation, chosen?: readonly Component[]): FixLever[] {
  const { architecture, solved, expectation } = problem;
  const variables = variablesOf(architecture, solved);
  if (isCostExpectation(expectation)) {
    const costOf = ({ component }: FixLever): number => solved.components[component]?.metrics.cost?.value ?? 0;
    const cuts = [...architecture.components.flatMap(fewerCoresLevers), ...variables.map((each) => leverOf(each, 'cuts'))];
    return withApproach(
      'tune',
      cuts.sort((a, b) => costOf(b) - costOf(a)),
    );
  }
  return (chosen ?? componentsOf(problem)).flatMap((component) => {
    // A derived component grows with its original.
    const sizes = (id: string): boolean => id === component.id || id === component.standby?.of;
    const own = variables.filter(({ components }) => components.some(sizes)).map((each) => leverOf(each, 'ladder'));
    const limits = TUNABLE_LIMITS.filter(
      ({ name, only }) => isOpenToFixes(component, name.split('.')[0] ?? name) && (only?.(component, problem) ?? true),
    ).map((limit) => limitLever(component, limit));
    if (!variables.some(({ name, components }) => name === 'instance' && components.includes(component.id)))
      limits.unshift(typeLever(component, problem));
    const sized = own.filter(({ options }) => options.length > 0);
    // The capacities of a cache's node types start far above that of a small cache.
    const isSmall = ({ key }: FixLever): boolean => key.endsWith('.capacity') && Number(property(component, 'capacity')) < 2 ** 28;
    const kept = sized.filter((each) => !isSmall(each));
    return [...kept, ...limits.filter(({ key }) => !kept.some((each) => each.key === key))].map((each) =>
      classified(forConsumers(each, problem)),
    );
  });
}

/** A server that states no processors is billed for those of its default `concurrency`, which no variable has. */
function fewerCoresLevers(component: Component): FixLever[] {
  const isStated = ['cores', 'instance', 'concurrency', 'cpu_share', 'workers', 'measured'].some((name) => isSet(component, name));
  const isServer = isKind(component, 'web_server') || isKind(component, 'app_server');
  if (isStated || !isServer || component.parent !== null || component.standby || !isOpenToFixes(component, 'cores')) return [];
  const options = [4, 2, 1]
    .filter((cores) => cores < (machineSizeOf(component).cores ?? 1))
    .map((cores) => ({
      title: titleOf(component, [`cores: ${cores}`]),
      changes: changesOf([{ component, property: 'cores', text: String(cores) }]),
    }));
  return [{ component: component.id, key: `${component.id}.cores`, type: 'cuts', options }];
}

/** The limits that cost nothing by themselves. */
const SETTINGS =
  /\.(?:connection_pool|workers|threads|partitions|rate_limit|concurrency_limit|connections|socket_limit|queue|retention|every)$/;

function classified(lever: FixLever): FixLever {
  if (lever.key.endsWith('.ttl')) return { ...lever, options: lever.options.map(withStaleData) };
  return SETTINGS.test(lever.key) ? { ...lever, options: lever.options.map((each) => ({ ...each, approach: 'tune' })) } : lever;
}

/** Larger machines for a component whose type the search for the cheapest design keeps: a cache, a burstable type, one without a price. */
function typeLever(component: Component, { architecture, solved }: FailingExpectation): FixLever {
  const context = contextOf(architecture, solved);
  const { type: own } = machineSizeOf(component);
  const saturationOn = (type: string): number => saturationOnType(component, type, context);
  const now = own === null || component.parent !== null ? 0 : saturationOn(own);
  const types = worthwhileMachineTypes(component, largerMachineTypes(component), saturationOn).filter((type) => saturationOn(type) < now);
  const options = types
    .map((type) => JSON.stringify(type))
    .map((text) => ({
      title: titleOf(component, [`instance: ${text}`]),
      changes: changesOf([{ component, property: 'instance', text }]),
    }));
  return { component: component.id, key: `${component.id}.instance`, type: 'ladder', options };
}

/** The suspects, then the busy components and the caches on the way, the busiest first. */
function componentsOf(problem: FailingExpectation): Component[] {
  const { architecture, solved, scenario } = problem;
  const load = (id: string): number => Math.max(0, ...(solved.components[id]?.resources ?? []).map(saturationOf));
  const others = callsBehindExpectation(problem)
    .flatMap(({ to }) => componentAt(architecture, to) ?? [])
    .filter(
      (each) =>
        scenario !== null || hasModelledCacheEntries(each) || load(each.id) >= BUSY || writtenText(each, 'connection_pool') !== undefined,
    )
    .sort((a, b) => load(b.id) - load(a.id));
  const backups = problem.expectation.metric === 'rpo' ? architecture.components.filter((each) => isKind(each, 'backup')) : [];
  const named = suspectComponentsOf(problem).flatMap((id) => componentAt(architecture, id) ?? []);
  return [...new Set([...named, ...backups, ...others])].filter((each) => !isKind(each, 'source') && !isKind(each, 'place'));
}

function leverOf(variable: Variable, type: 'ladder' | 'cuts'): FixLever {
  const { id, sizes, written, statement, parameter, name, components } = variable;
  const indexes = [...sizes.keys()];
  const options = (type === 'cuts' ? indexes.slice(0, written).reverse() : indexes.slice(written + 1)).map((index): CandidateEdit => {
    const { settings = [], text = '' } = sizes[index] ?? {};
    const values = settings.length > 1 ? settings.map((each) => `${nameOf(each)}: ${each.text}`) : [`${parameter ?? name}: ${text}`];
    return { title: titleOf(statement, values), changes: changesFor([variable], [index]) };
  });
  return { component: components[0] ?? statement.id, key: id, type, options };
}

function nameOf({ property: name, field }: { readonly property: string; readonly field?: string }): string {
  return field === undefined ? name : `${name}.${field}`;
}

function titleOf({ id }: Component, values: readonly string[]): string {
  return fixTitleWithPlace(`Set ${values.map((each) => `\`${each}\``).join(', ')}`, id);
}

function limitLever(
  component: Component,
  { name, dimension, isLowered, hasDefault, values, condition, conditionAt }: TunableLimit,
): FixLever {
  const [own = name, field] = name.split('.');
  const record = writtenText(component, own);
  const written = field === undefined ? record : record && fieldText(record, field);
  const whole = presentSize(component, own);
  const value = field === undefined ? whole : (whole as Fields | undefined)?.[field];
  // An instance type decides the processors, and the statement of a part is in its kind.
  const isFixed =
    component.parent !== null || ((name === 'concurrency' || name === 'cores') && property(component, 'instance') !== undefined);
  const isOpen = typeof value === 'number' && !isFixed && (written !== undefined || hasDefault === true);
  const textOf = (factor: number): string => {
    const scaled = Number(value) * factor;
    return dimension ? quantityLiteral(scaled, dimension, 2) : String(Math.ceil(value === 0 ? factor - 1 : scaled));
  };
  const factors = isLowered ? LOWERING_FACTORS : RAISING_FACTORS;
  const texts = isOpen ? [...new Set(factors.map(textOf))] : [];
  const options = texts
    .map((text) => ({ count: Number(text), all: values?.(component, Number(text)) ?? [[name, text] as const] }))
    .filter(({ all }) => all.length > 0)
    .map(({ count, all }) => ({
      title: titleOf(
        component,
        all.map((setting) => setting.join(': ')),
      ),
      changes: changesOf(
        all.map(([each, text]) => ({ component, text, ...(each === name ? { property: own, field } : { property: each }) })),
      ),
      condition: condition?.(component.id) ?? conditionAt?.(component, count),
    }));
  return { component: component.id, key: `${component.id}.${name}`, type: 'ladder', options };
}

/** The most consumers, as a multiple of those that the worst moment keeps busy. More hardly shorten a lag. */
const MOST_CONSUMERS = 4;

/** Bounds the replicas of a consumer. One without a partition is idle, so more consumers than partitions come with more partitions. */
function forConsumers(lever: FixLever, { architecture, solved, loads }: FailingExpectation): FixLever {
  const group = fullestResourceOf(
    loads.filter(({ part, component }) => part.primitive === 'group' && lever.key === `${component}.replicas`),
  );
  const log = group && contextOf(architecture, solved).compiled.network.logs?.[group.part.index];
  const [queue, consumer] = [viewAt(architecture, log?.owner ?? '', 'message_queue'), viewAt(architecture, lever.component, 'placed')];
  const perReplica = queue && consumer ? groupSize(queue, consumer).perReplica : undefined;
  if (!group || !queue || perReplica === undefined) return lever;
  const options = lever.options.flatMap((option): CandidateEdit[] => {
    const [change] = option.changes;
    if (change?.change !== 'set') return [option];
    const consumers = Number(change.value) * perReplica;
    if (consumers > Math.max(MOST_CONSUMERS * group.demand, 2 * group.fullSize)) return [];
    const needed = Math.ceil(consumers / (log?.lanes ?? 1));
    if (isShared(queue) || !(needed > queue.partitions)) return [option];
    if (hasSkewFactor(queue.component)) return [];
    const partitions = { ...change, component: queue.id, property: 'partitions', value: String(needed) };
    return [{ title: `${option.title} and \`partitions: ${needed}\` on ${queue.id}`, changes: [...option.changes, partitions] }];
  });
  return { ...lever, options };
}
