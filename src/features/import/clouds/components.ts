import { INFRASTRUCTURES } from '../../../catalogue/providers/infrastructure.js';
import { shortList } from '../../../base/index.js';
import { isUnknown, withoutMarks } from '../aws/references.js';
import { textOf, valuesOf, type Resource, type Resources } from '../aws/resources.js';
import { only, stringsIn, text, texts, unique } from '../data.js';
import { classified, isProgram } from '../kinds.js';
import { newSchedule } from '../schedules.js';
import { withoutSecrets } from '../secrets/index.js';
import { assumed, newComponent, set, type Component } from '../system.js';
import { cloudOf, KINDS } from './catalogue.js';
import { MACHINE, readProperties } from './properties.js';
import { doubt } from '../unread/settings.js';
import { replicasAmong } from '../terraform/replicas.js';

/** The component of each resource that has one. Numbered machines, and the replicas of a database in its region, share a component. */
export function componentsOf(resources: Resources): Map<Resource, Component> {
  const candidates = resources.all.filter((resource) => KINDS.has(resource.type) && !isPart(resource, resources));
  const primaryOf = (resource: Resource): Resource | undefined =>
    resources.targets(resource, 'sourceserverid creationsourceserverid masterinstancename').find(({ type }) => type === resource.type);
  const regions = new Map(candidates.map((resource) => [resource, regionOf(resource, resources)]));
  const usual = new Map(
    [...Map.groupBy(candidates, cloudOf)].map(([cloud, own]) => [cloud, only(unique(own.flatMap((each) => regions.get(each) ?? [])))]),
  );
  const replicas = replicasAmong(candidates.filter(({ type }) => MACHINE.test(type)));
  const groups = Map.groupBy(candidates, (resource) => {
    const primary = primaryOf(resource);
    if (primary && regions.get(primary) === regions.get(resource)) return primary.id;
    const replica = replicas.get(resource);
    if (replica) return `${replica.group} ${regions.get(resource) ?? ''}`;
    return MACHINE.test(resource.type) ? resource.id.replace(/\[\d+\]$/, '') : resource.id;
  });
  const firstOf = (group: readonly Resource[]): Resource[] => [group.find((each) => !primaryOf(each)) ?? group.slice(0, 1)].flat();
  const namesakes = Map.groupBy([...groups.values()].flatMap(firstOf), ({ type, name }) => `${type} ${name}`);
  const components = new Map<Resource, Component>();
  const unplaced: Component[] = [];
  for (const group of groups.values()) {
    for (const first of firstOf(group)) {
      const provider = cloudOf(first)?.provider;
      const module = moduleOf(first);
      // The resources of a module have the same names in each of its instances.
      const isRepeated = namesakes.get(`${first.type} ${first.name}`)?.some((each) => moduleOf(each) !== module) === true;
      const replica = group.length > 1 ? replicas.get(first) : undefined;
      const component = componentOf(first, isRepeated ? (module ?? first.name) : first.name);
      if (replica?.name) component.name = replica.name;
      component.scope = module;
      if (group.length > 1 && MACHINE.test(first.type)) component.name = component.name.replace(/(?<=[a-z])[-_]?0*[01]$/i, '');
      if (component.kind !== 'schedule') {
        component.provider = provider;
        component.region = regions.get(first) ?? usual.get(cloudOf(first)) ?? provider;
        if (component.region === provider) unplaced.push(component);
        readProperties(component, first, group.length, resources);
        if (replica) doubt(component, ['replicas'], 'equal machines in several zones are one service');
      }
      for (const resource of group) components.set(resource, component);
    }
  }
  for (const [provider = '', own] of Map.groupBy(unplaced, ({ region }) => region))
    resources.notes.questions.add(
      'value',
      `In which region is ${shortList(own.map(({ name }) => name))}? Write it as the title of \`${provider}\`.`,
      own,
    );
  for (const [resource, component] of components) {
    const primary = components.get(primaryOf(resource) ?? resource);
    if (primary !== component && component.kind === 'sql_database') set(component, 'follows', primary);
  }
  return components;
}

/** The replicas of a database in other regions: the partner in a failover group, and the further locations of Cosmos DB. */
export function secondariesOf(resource: Resource, primary: Component, resources: Resources): Component[] {
  const [group] = resources.attached(resource, 'azurerm_mssql_failover_group azurerm_sql_failover_group', 'databases');
  const places = group
    ? resources.targets(group, 'partnerserver partnerservers')
    : valuesOf(resource, 'geolocation geolocations').map((values) => ({ ...resource, values }));
  if (group)
    doubt(
      primary,
      ['replication_factor'],
      `its failover group has a secondary${textOf(group, 'mode') === 'Manual' ? ', with manual failover' : ''}`,
    );
  return unique(places.flatMap((each) => regionOf(each, resources) ?? []))
    .filter((region) => region !== primary.region)
    .map((region) => {
      const { address, place } = group ?? resource;
      const secondary = newComponent(`${primary.name}-${region}`, primary.kind, `a secondary by ${address}`);
      for (const [name, { value }] of primary.properties)
        if (/^(?:engine|instance|managed|backup|encryption)$/.test(name)) set(secondary, name, value);
      if (group) {
        set(secondary, 'follows', primary);
        set(secondary, 'replication_factor', 1, assumed());
      }
      return Object.assign(secondary, { region, provider: primary.provider, place: place?.() });
    });
}

function moduleOf({ address }: Resource): string | undefined {
  return /module\.([\w-]+)/.exec(withoutSecrets(address))?.[1];
}

/** True for a backend behind a URL map, a URL map that only redirects, a backend bucket without Cloud CDN, and a shared Front Door without origins. */
function isPart(resource: Resource, resources: Resources): boolean {
  const { type } = resource;
  if (type.startsWith('data.'))
    return resources.attached(resource, 'azurerm_cdn_frontdoor_origin_group', 'cdnfrontdoorprofileid').length === 0;
  if (type.endsWith('_url_map')) return valuesOf(resource, 'defaultservice pathmatcher defaultrouteaction urlmapinput').length === 0;
  if (type.endsWith('_backend_bucket')) return textOf(resource, 'enablecdn') !== 'true';
  const maps = 'google_compute_url_map google_compute_region_url_map';
  return (
    type.endsWith('_backend_service') &&
    resources.attached(resource, maps, 'defaultservice pathmatcher defaultrouteaction urlmapinput').length > 0
  );
}

function componentOf(resource: Resource, label: string): Component {
  const { type, address, values } = resource;
  const [kind, engine] = kindOf(resource);
  const given = ['name', 'servicename', 'functionname']
    .map((key) => withoutMarks(text(values, key)).trim())
    .find((each) => /[a-z]{2}/i.test(each));
  const own = type.startsWith('data.') ? 'front-door' : label;
  const name = (/^(?:example|primary|instance)?$/.test(own) ? (given ?? own) : own) || kind;
  if (kind === 'schedule') return newSchedule(name, address, textOf(resource, 'schedule cronexpression'));
  const guess = kind === 'app_server' ? classified(name, address) : undefined;
  // Only a machine can run a store or a proxy.
  const component = guess && (isProgram(guess) || MACHINE.test(type)) ? guess : newComponent(name, kind, address, guess !== undefined);
  set(component, 'engine', engine);
  if (given !== undefined) component.aliases.push(given);
  return component;
}

function kindOf(resource: Resource): [string, string?] {
  const [kind = '', engine] = KINDS.get(resource.type) ?? [];
  if (resource.type === 'azurerm_container_app_job' && valuesOf(resource, 'cronexpression').length > 0) return ['schedule'];
  if (kind === 'app_server' && text(resource.values, 'kind') === 'functionapp') return ['function'];
  if (resource.type === 'azurerm_cosmosdb_account') {
    const apis = stringsIn(valuesOf(resource, 'kind capabilities')).join(' ');
    if (apis.includes('EnableCassandra')) return ['wide_column_database', 'cassandra'];
    if (apis.includes('EnableGremlin')) return ['graph_database'];
    if (apis.includes('Mongo')) return [kind, 'mongodb'];
  }
  return engine === undefined ? [kind] : [kind, engine];
}

/** The name of a known region, from the resource, its zone, the resource that holds it, or the provider block. */
function regionOf(resource: Resource, resources: Resources): string | undefined {
  const { regions } = INFRASTRUCTURES[cloudOf(resource)?.provider ?? 'azure'];
  const keys = 'containerappenvironmentid serverid namespaceid namespacename storageaccountid storageaccountname serviceplanid';
  const holders = [resource, ...resources.targets(resource, keys), ...resources.targets(resource, 'resourcegroupname')];
  const places = holders.flatMap((each) => valuesOf(each, 'location region functionlocation zone locationid'));
  // A module that converts the names of regions has one as its input.
  const inputs = resources.named(places, false).flatMap(({ type, values }) => (type === 'module' ? stringsIn(values) : []));
  const found = [...texts(places), ...inputs.flatMap((each) => [each, each.replaceAll('-', '')]), resource.region ?? '']
    .map((name) =>
      name
        .toLowerCase()
        .replaceAll(' ', '')
        .replace(/-[a-z]$/, ''),
    )
    .find((name) => regions.includes(name));
  if (found === undefined) resources.askFor(places.filter(isUnknown));
  return found;
}
