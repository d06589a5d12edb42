import { shortList } from '../../../base/index.js';
import { activeSettings, addressesIn, outsideHost } from '../addresses.js';
import { ExternalStores } from '../containers/external-stores.js';
import { ensure, only, texts, unique } from '../data.js';
import { isProgram, isQueue, isRouter, isStore } from '../kinds.js';
import {
  alsoAssumed,
  assumed,
  newComponent,
  noteText,
  set,
  type Call,
  type Component,
  type Note,
  type Notes,
  type System,
} from '../system.js';
import { componentsOf } from './components.js';
import { linksOf } from './links.js';
import { admissionsOf, grantsOf } from './permissions.js';
import { settingsOf } from './programs.js';
import { hasAlternatives, withoutMarks } from './references.js';
import { Resources, textOf, valuesOf, type Resource } from './resources.js';
import { withJobQueues } from '../containers/stores.js';
import { accountForResources } from '../unread/resources.js';
import { doubt } from '../unread/settings.js';
import { setZones } from '../clouds/zones.js';
import { Firewalls } from './firewalls.js';
import { assumedByName, hasOnlyName, storesOnlyName } from './names.js';

interface Deployment {
  readonly resources: Resources;
  readonly components: ReadonlyMap<Resource, Component>;
  /** The first components that a request to these resources reaches. */
  readonly reached: (start: readonly Resource[]) => Component[];
  /** The same, without those of which a parameter or a secret has only the name. */
  readonly addressed: (start: readonly Resource[]) => Component[];
  readonly external: ExternalStores;
  /** The buckets that only variables name, by their names. */
  readonly buckets: Map<string, Component>;
}

/** The components of AWS resources, and the calls that references, addresses and permissions show. */
export function awsSystem(all: readonly Resource[], notes: Notes): System {
  const resources = new Resources(all, notes);
  const components = componentsOf(resources);
  const links = linksOf(resources);
  const follow = (start: readonly Resource[], nextOf: (resource: Resource) => readonly Resource[]): Component[] => {
    const seen = new Set(start);
    for (const resource of seen) if (!components.has(resource)) for (const next of nextOf(resource)) seen.add(next);
    return unique([...seen].flatMap((resource) => components.get(resource) ?? []));
  };
  const reached = (start: readonly Resource[]): Component[] => follow(start, (resource) => links.get(resource) ?? []);
  const addressed = (start: readonly Resource[]): Component[] =>
    follow(start, (resource) => links.get(resource)?.filter((next) => !storesOnlyName(resource, next, resources)) ?? []);
  const deployment = { resources, components, reached, addressed, external: new ExternalStores(), buckets: new Map<string, Component>() };
  const linked = [...components].flatMap(([resource, from]) =>
    reached(links.get(resource) ?? []).map((to): Call => ({ from, to, async: isStore(from) })),
  );
  const direct = [...linked, ...programCalls(deployment)];
  const firewalls = new Firewalls(linked);
  const calls = [...direct, ...admittedCalls(deployment, direct)].map((call) => firewalls.route(call));
  for (const [component, records] of Map.groupBy(resources.ofType('route53_record'), (record) => components.get(record))) {
    if (component)
      setRouting(
        component,
        records.flatMap((record) => reached(links.get(record) ?? []).map((to) => ({ record, to: firewalls.findFront(to) }))),
      );
  }
  setZones(components, resources);
  accountForResources(components, resources);
  const callers = new Set(calls.map(({ from }) => from));
  for (const group of resources.ofType('lb_target_group')) {
    const members = reached([group]);
    if (members.length > 1) for (const each of members) doubt(each, ['replicas'], 'others in its target group serve the same requests');
  }
  const ends = unique(components.values()).filter((each) => /^(?:cdn|api_gateway)$/.test(each.kind) && !callers.has(each));
  if (ends.length > 0) notes.questions.add('call', `What is behind ${shortList(ends.map(({ name }) => name))}? No target was found.`, ends);
  const isUsed = (component: Component): boolean => !/^(?:dns|schedule)$/.test(component.kind) || callers.has(component);
  return withJobQueues(
    {
      components: [
        ...unique(components.values())
          .filter(isUsed)
          .flatMap((each) => firewalls.listCopies(each)),
        ...deployment.external.components,
        ...deployment.buckets.values(),
      ],
      calls: calls.filter(({ to }) => isUsed(to)),
    },
    'cloud',
  );
}

function setRouting(dns: Component, records: readonly { record: Resource; to: Component }[]): void {
  const [primary, secondary] = ['PRIMARY', 'SECONDARY'].map(
    (role) => records.find(({ record }) => JSON.stringify(valuesOf(record, 'failover failoverroutingpolicy')).includes(role))?.to,
  );
  const has = (keys: string): boolean => records.some(({ record }) => valuesOf(record, keys).length > 0);
  const targets = unique(records.map(({ to }) => to));
  if (primary && secondary) {
    set(dns, 'routing', 'failover');
    set(dns, 'primary', primary);
    set(dns, 'secondary', secondary);
  } else {
    if (has('latencyroutingpolicy region')) set(dns, 'routing', 'latency');
    else if (targets.length > 1) set(dns, 'routing', 'multivalue', assumed('weights and locations are not read'));
    set(dns, 'targets', targets);
  }
  const ttls = records.map(({ record }) => textOf(record, 'ttl')).filter((ttl) => /^\d+$/.test(ttl));
  if (ttls.length > 0) set(dns, 'ttl', `${Math.max(...ttls.map(Number))}s`);
  if (secondary ?? has('healthcheckid')) set(dns, 'health_check', '{ interval: 30s, failures: 3 }', assumed('the defaults of Route 53'));
}

/** Calls by addresses in the settings of programs, and by IAM policies that only one program has. */
function programCalls({ resources, components, reached, addressed, external, buckets }: Deployment): Call[] {
  const programs = [...components]
    .filter(([{ type }, component]) => isProgram(component) || type === 'ecs_service')
    .map(([resource, from]) => ({ resource, from, grants: grantsOf(resource, resources) }));
  const holders = Map.groupBy(
    programs.flatMap(({ from, grants }) => grants.map(({ policy }) => ({ from, policy }))),
    ({ policy }) => policy,
  );
  const hosts = Map.groupBy(serviceHosts(resources), ({ name }) => name);
  return programs.flatMap(({ resource, from, grants }) => {
    const evidence = new Map<Component, { note: Note; isAssumed?: true; indirect: boolean }>();
    const add = (targets: readonly Resource[], proof: { note: Note; isAssumed?: true }): void => {
      for (const target of targets) {
        const indirect = /^sns_topic$|event_bus$/.test(target.type);
        for (const to of addressed([target])) if (!evidence.has(to)) evidence.set(to, { ...proof, indirect });
      }
    };
    /** The components that a setting mentions, with its key. Without further evidence, it has only their names. */
    const names = new Map<Component, string>();
    from.settings = settingsOf(resource, resources);
    for (const setting of activeSettings(from.settings)) {
      const addresses = addressesIn({ ...setting, value: withoutMarks(setting.value) });
      // A key that calls its value the name of a service rules out a call.
      const isLabel = ({ type }: Resource): boolean => type === 'ecs_service' && /(?:NAMES?|ARN)$/i.test(setting.key);
      const mentioned = resources
        .named(setting.value, /bucket|table|keyspace|queue|stream|function|pool|volume/i.test(setting.key))
        .filter((each) => !isLabel(each));
      for (const to of reached(mentioned)) ensure(names, to, () => setting.key);
      const named = [
        ...mentioned.filter((each) => !hasOnlyName(setting, each, resources)),
        ...addresses.flatMap(({ host }) => {
          const found = [host.replace(/\.$/, ''), ...[...host.matchAll(/\./g)].map(({ index }) => host.slice(0, index + 1))]
            .flatMap((name) => hosts.get(name) ?? [])
            .map(({ target }) => target);
          return found.length > 1 ? found.filter(({ region }) => region === resource.region) : found;
        }),
      ];
      const isChoice = hasAlternatives(setting.value) && reached(named).length > 1;
      if (isChoice) {
        resources.notes.questions.add(
          'call',
          `Which address is in ${setting.key} of ${from.name}? Its condition cannot be evaluated, so each one is a call.`,
          [from],
        );
        resources.askFor(setting.value);
      }
      add(named, isChoice ? assumed(`one of the values of ${setting.key}`) : { note: setting.key });
      const provider = external.services.ofCredential(setting);
      if (provider) ensure(evidence, provider, () => ({ note: setting.key, indirect: false }));
      if (named.length + mentioned.length > 0) continue;
      const store = /^(?:[A-Z\d]+_)*(BUCKET|TABLE|QUEUE)(?:_NAME)?$/.exec(setting.key)?.[1];
      if (store !== undefined && /^[a-z][\w.-]{5,}$/i.test(setting.value)) {
        // Beside other buckets, it can be one of them whose name is not known.
        if (store === 'BUCKET' && resources.ofType('s3_bucket').length === 0) {
          const name = setting.key.toLowerCase().replace(/_name$/, '');
          const bucket = ensure(buckets, setting.value, () => newComponent(name, 'object_storage', `assumed: ${setting.key} names it`));
          bucket.region = from.region;
          evidence.set(bucket, { ...alsoAssumed({ note: setting.key }, 'a bucket that is created elsewhere'), indirect: false });
        } else resources.notes.questions.add('component', `Which store does ${setting.key} name? No resource has that name.`, [from]);
      }
      if (/HOST|UR[IL]|ADDR|ENDPOINT/i.test(setting.key)) resources.askFor(setting.value);
      for (const address of addresses) {
        const [outside, host] = [external.at(setting, address) ?? external.services.at(setting, address), outsideHost(setting, address)];
        if (outside) ensure(evidence, outside, () => ({ note: setting.key, indirect: false }));
        else if (host !== undefined) resources.notes.leftOut.add(`${from.name}: ${setting.key} names ${host}, which is not in the sources`);
      }
    }
    const permitted = { note: 'permitted by IAM' };
    const permission = evidence.size > 0 ? alsoAssumed(permitted, 'its variables name only others') : permitted;
    const deadLetters = resources.targets(resource, 'deadletterconfig');
    for (const { policy, target, receives } of grants) {
      // Reading the stream of a table is a delivery, which the event source shows.
      if (deadLetters.includes(target) || (receives && target.type === 'dynamodb_table')) continue;
      if (holders.get(policy)?.every((holder) => holder.from === from))
        add([target], reached([target]).some((to) => names.has(to)) ? permitted : permission);
    }
    for (const [to, key] of names) if (to !== from) ensure(evidence, to, () => ({ ...assumedByName(key), indirect: false }));
    return [...evidence].flatMap(([to, { indirect, ...proof }]): Call[] => {
      // A read replica has the login of its primary.
      if (
        /PASSWORD|USER|SECRET|CREDENTIAL|LOGIN/i.test(noteText(proof.note)) &&
        [...evidence.keys()].some(({ properties }) => properties.get('follows')?.value === to)
      )
        return [];
      const own = grants.filter(({ target }) => reached([target]).includes(to));
      const onlyReads = isStore(to) && own.length > 0 && own.every((grant) => grant.onlyReads);
      if (!isQueue(to) || indirect) return [{ from, to, ...proof, async: indirect && !isQueue(to), onlyReads }];
      const directed = [
        ...(own.some(({ sends }) => sends) ? [{ from, to, ...proof }] : []),
        ...(own.some(({ receives }) => receives) ? [{ from: to, to: from, ...proof }] : []),
      ];
      return directed.length > 0 ? directed : [{ from, to, ...proof, undirected: true }];
    });
  });
}

/** The names of services in Service Connect and Cloud Map. A name that ends with a dot has an unknown namespace. */
function serviceHosts(resources: Resources): { name: string; target: Resource }[] {
  return [
    ...resources
      .ofType('ecs_service')
      .flatMap((target) => texts(valuesOf(target, 'dnsname discoveryname')).map((name) => ({ name, target }))),
    ...resources.ofType('service_discovery_service').flatMap((target) => {
      const [namespace] = resources.targets(target, 'namespaceid');
      const name = textOf(target, 'name');
      return [name, `${name}.${namespace ? textOf(namespace, 'name') : ''}`].map((each) => ({ name: each, target }));
    }),
  ];
}

/** An ingress rule shows a call when each of its groups has one member. Listeners say more about a load balancer than its groups do. */
function admittedCalls({ resources, components }: Deployment, known: readonly Call[]): Call[] {
  const hasListeners = resources.ofType('lb_listener').length > 0;
  const outgoing = Map.groupBy(known, ({ from }) => from);
  const reaches = (a: Component, b: Component): boolean => outgoing.get(a)?.some(({ to }) => to === b) === true;
  const isKnown = (a: Component, b: Component): boolean => a === b || reaches(a, b) || reaches(b, a);
  const unproven: string[] = [];
  const calls = admissionsOf(components, resources).flatMap((ends): Call[] => {
    const callers = ends.from.filter((each) => isProgram(each) || (isRouter(each) && !hasListeners));
    const [from, to] = [only(callers), only(ends.to)];
    if (from && to && !isRouter(to) && !/bastion|jump|vpn/i.test(from.name))
      return isKnown(from, to) ? [] : [{ from, to, note: 'permitted by a security group', undirected: isQueue(to) }];
    for (const caller of callers)
      unproven.push(...ends.to.filter((each) => !isKnown(caller, each)).map(({ name }) => `${caller.name} -> ${name}`));
    return [];
  });
  if (unproven.length > 0)
    resources.notes.questions.add('call', `Are these calls? Security groups only permit them: ${shortList(unproven, 12)}.`);
  return calls;
}
