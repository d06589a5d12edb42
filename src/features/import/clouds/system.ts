// Reads the resources of the Terraform providers `azurerm` and `google`.
import { shortList } from '../../../base/index.js';
import { addressesIn, outsideHost } from '../addresses.js';
import { withoutMarks } from '../aws/references.js';
import { Resources, textOf, valuesOf, type Resource } from '../aws/resources.js';
import { ExternalStores } from '../containers/external-stores.js';
import { ensure, sorted, texts, unique } from '../data.js';
import { isProgram, isQueue, isRouter, isStore } from '../kinds.js';
import { alsoAssumed, assumed, noteText, set, type Call, type Component, type Note, type Notes, type System } from '../system.js';
import { cloudOf, CLOUDS } from './catalogue.js';
import { componentsOf, secondariesOf } from './components.js';
import { grantsOf, publicResources, type Grant } from './grants.js';
import { settingsOf } from './settings.js';
import { withJobQueues } from '../containers/stores.js';
import { accountForResources, noteUnsupported } from '../unread/resources.js';
import { setZones } from './zones.js';
import { assumedByName, hasOnlyName } from '../aws/names.js';

/** Attributes by which other resources name a deployed one, in a plan or a state. */
const ADDRESSES =
  'selflink instancegroup uri host hostname defaulthostname latestrevisionfqdn fullyqualifieddomainname connectionname privateipaddress publicipaddress email principalid versionlessid primaryconnectionstring primarywebhost primaryblobhost';
/** Types that other resources refer to by their plain name. */
const NAMED =
  /_(?:storage_(?:bucket|account|queue)|pubsub_\w+|tasks_queue|secret|servicebus_(?:queue|topic)|eventhub|cloud_run_(?:v2_)?service|api_management|cosmosdb_account|sql_database_instance)$/;
/** The keys of a setting whose value can be such a name. */
const NAMING = /bucket|topic|subscription|queue|hub|account|secret|key|volume|dataset/i;
/** A program that names one of these types consumes from the queue that it belongs to. */
const SUBSCRIPTION = /_(?:pubsub_subscription|servicebus_subscription|eventhub_consumer_group)$/;

interface Deployment {
  readonly resources: Resources;
  /** The first components that a request to these resources reaches. */
  readonly reached: (start: readonly Resource[]) => Component[];
  readonly external: ExternalStores;
}

/** The components of Azure and Google Cloud, and the calls that references, addresses and roles show. */
export function cloudSystem(all: readonly Resource[], notes: Notes): System {
  const resources = new Resources(all, notes, namesOf);
  const components = componentsOf(resources);
  const links = linksOf(resources);
  const reached = (start: readonly Resource[]): Component[] => {
    const seen = new Set(start);
    for (const resource of seen) if (!components.has(resource)) for (const next of links.get(resource) ?? []) seen.add(next);
    return unique([...seen].flatMap((resource) => components.get(resource) ?? []));
  };
  const deployment = { resources, reached, external: new ExternalStores() };
  const linked = [...components].flatMap(([resource, from]) =>
    reached(links.get(resource) ?? [])
      .filter((to) => to !== from)
      .map((to): Call => ({ from, to, async: isStore(from), note: isRouter(from) ? 'a backend' : undefined })),
  );
  const programs = [...components].filter(([{ type }, each]) => isProgram(each) || type === 'azurerm_container_app_job');
  const grants = grantsOf(
    programs.map(([resource]) => resource),
    resources,
  );
  const calls = [
    ...linked,
    ...programs.flatMap(([resource, from]) => programCalls(resource, from, grants.get(resource) ?? [], deployment)),
  ];
  for (const component of reached(publicResources(resources))) if (isProgram(component)) component.exposed = true;
  // Users take the way through the balancer or the gateway.
  for (const { to } of linked) to.exposed = false;
  for (const [resource, component] of components) {
    if (component.kind === 'dns') setRouting(component, resource, links.get(resource) ?? [], deployment);
    if (!isQueue(component)) continue;
    const holders = [resource, ...(links.get(resource) ?? []).filter(({ type }) => SUBSCRIPTION.test(type))];
    const deadLetters = reached(holders.flatMap((each) => resources.targets(each, 'deadlettertopic forwarddeadletteredmessagesto')));
    set(
      component,
      'dead_letter',
      deadLetters.find((each) => each !== component && isQueue(each)),
    );
  }
  const unused = unusedComponents(components, calls, resources);
  setZones(components, resources);
  const secondaries = [...components].flatMap(([resource, component]) => secondariesOf(resource, component, resources));
  accountForResources(components, resources);
  noteUnsupported(
    all.filter((each) => cloudOf(each)?.unsupported.test(each.type.replace(/^[a-z]+_/, ''))),
    notes,
  );
  notes.read.add(`${all.length} resources of Azure or Google Cloud, of which ${components.size} are components or their replicas`);
  return withJobQueues(
    {
      components: [...unique(components.values()).filter((each) => !unused.has(each)), ...secondaries, ...deployment.external.components],
      calls,
    },
    'cloud',
  );
}

function namesOf(resource: Resource): string[] {
  // These attributes of a role, an origin or a job name another resource.
  if (/_iam_|role_assignment|_origin$|_job$/.test(resource.type)) return [];
  const own = [...ADDRESSES.split(' '), ...(NAMED.test(resource.type) ? ['name', 'secretid'] : [])];
  return [
    ...own.flatMap((key) => texts(resource.values, key)),
    ...texts(valuesOf({ values: valuesOf(resource, 'identity') }, 'principalid')),
  ];
}

/** The next resources of a request at each resource. */
function linksOf(resources: Resources): Map<Resource, Resource[]> {
  const links = new Map<Resource, Resource[]>();
  for (const { prefix, links: rules } of CLOUDS) {
    for (const [types, from, to] of rules) {
      for (const resource of resources.ofType(types.replace(/\S+/g, `${prefix}$&`))) {
        for (const source of resources.targets(resource, from)) ensure(links, source, () => []).push(resource);
        // The client follows a redirect by itself.
        const redirects = resources.targets(resource, 'hostredirect');
        ensure(links, resource, () => []).push(...resources.targets(resource, to).filter((each) => !redirects.includes(each)));
      }
    }
  }
  return links;
}

/** Calls by the settings and the roles of a program. */
function programCalls(program: Resource, from: Component, grants: readonly Grant[], { resources, reached, external }: Deployment): Call[] {
  const uses: { targets: Component[]; note: Note; isAssumed?: true; sends?: boolean; receives?: boolean }[] = [];
  const add = (target: Resource, note: string, grant?: Grant): void => {
    if (SUBSCRIPTION.test(target.type))
      uses.push({ targets: reached(resources.targets(target, 'topic topicid eventhubname')), note, receives: true });
    else uses.push({ ...grant, targets: reached([target]), note });
  };
  from.settings = settingsOf(program, resources);
  for (const setting of from.settings) {
    const named = resources.named(setting.value, NAMING.test(setting.key));
    // The host of a function stores its own state there.
    for (const target of /^(?:AzureWebJobsStorage|WEBSITE_)/.test(setting.key) ? [] : named) {
      if (hasOnlyName(setting, target, resources)) uses.push({ targets: reached([target]), ...assumedByName(setting.key) });
      else add(target, setting.key);
    }
    const provider = external.services.ofCredential(setting);
    if (provider) uses.push({ targets: [provider], note: setting.key });
    if (named.length > 0) continue;
    if (/HOST|UR[IL]|ADDR|ENDPOINT/i.test(setting.key)) resources.askFor(setting.value);
    for (const address of addressesIn({ ...setting, value: withoutMarks(setting.value) })) {
      const [outside, host] = [external.at(setting, address) ?? external.services.at(setting, address), outsideHost(setting, address)];
      if (outside) uses.push({ targets: [outside], note: setting.key });
      else if (host !== undefined) resources.notes.leftOut.add(`${from.name}: ${setting.key} names ${host}, which is not in the sources`);
    }
  }
  for (const rule of valuesOf(program, 'azurequeuescalerule customscalerule eventtriggerconfig'))
    for (const target of resources.named(valuesOf({ values: rule }, 'queuename topicname')))
      uses.push({ targets: reached([target]), note: 'a scale rule', receives: true });
  for (const grant of grants) add(grant.target, 'permitted by a role', grant);
  // The address of a server or a namespace stands for all that it holds, unless the program names a part of it.
  const exact = new Set(uses.flatMap(({ targets }) => (targets.length === 1 ? targets : [])));
  const found = sorted(uses, ({ targets }) => [targets.length]).flatMap(({ targets, ...use }) => {
    const parts = targets.filter((each) => exact.has(each));
    return parts.length > 0
      ? parts.map((to) => ({ ...use, to }))
      : targets.map((to) => ({ ...use, to, ...alsoAssumed(use, 'it uses each part') }));
  });
  return [...Map.groupBy(found, ({ to }) => to)].flatMap(([to, own]): Call[] => {
    const { note, isAssumed } = own.find((each) => !each.isAssumed) ?? own[0] ?? {};
    // A program that has the address of its own balancer builds links with it.
    if (to === from || (isRouter(to) && /public|base|site|app_?url|origin/i.test(noteText(note)))) return [];
    const [sends, receives] = [own.some((each) => each.sends), own.some((each) => each.receives)];
    if (!isQueue(to) || !(sends || receives)) return [{ from, to, note, isAssumed, undirected: isQueue(to) }];
    return [...(sends ? [{ from, to, note, isAssumed }] : []), ...(receives ? [{ from: to, to: from, note, isAssumed }] : [])];
  });
}

/** The routing method of Traffic Manager. */
function setRouting(dns: Component, profile: Resource, endpoints: readonly Resource[], { resources, reached }: Deployment): void {
  const targets = unique(sorted(endpoints, (each) => [resources.number(each, 'priority') ?? 0]).flatMap((each) => reached([each])));
  const method = textOf(profile, 'trafficroutingmethod');
  if (method === 'Priority' && targets.length > 1) {
    set(dns, 'routing', 'failover');
    set(dns, 'primary', targets[0]);
    set(dns, 'secondary', targets[1]);
  } else if (targets.length > 0) {
    if (method === 'Performance') set(dns, 'routing', 'latency');
    else set(dns, 'routing', 'multivalue', assumed('weights and locations are not read'));
    set(dns, 'targets', targets);
  }
  const ttl = resources.number(profile, 'ttl');
  if (ttl !== undefined) set(dns, 'ttl', `${ttl}s`);
  const [interval, tolerated] = [resources.number(profile, 'intervalinseconds'), resources.number(profile, 'toleratednumberoffailures')];
  set(dns, 'health_check', `{ interval: ${interval ?? 30}s, failures: ${(tolerated ?? 3) + 1} }`);
}

/** Storage that nobody calls and that holds code, logs, queues or Terraform's state. Names and schedules without a target. */
function unusedComponents(components: ReadonlyMap<Resource, Component>, calls: readonly Call[], resources: Resources): Set<Component> {
  const connected = new Set(calls.flatMap(({ from, to }) => [from, to]));
  const keys = 'storageaccountname storageaccountid storagecontainerendpoint storageaccounturi storagesource sourcearchivebucket logbucket';
  const supporting = new Set(
    resources.all.filter(({ type }) => type !== 'azurerm_storage_container').flatMap((each) => resources.targets(each, keys)),
  );
  const unused = [...components].flatMap(([resource, component]) => {
    const isState = /(?:tf|terraform)[-_]?state/i.test(`${resource.name} ${textOf(resource, 'name')}`);
    const isHelper = component.kind === 'object_storage' && (isState || supporting.has(resource));
    return !connected.has(component) && (isHelper || /^(?:dns|schedule)$/.test(component.kind)) ? component : [];
  });
  if (unused.length > 0)
    resources.notes.leftOut.add(
      `storage for code, logs or state, and entries without a target: ${shortList(unused.map(({ name }) => name))}`,
    );
  return new Set(unused);
}
