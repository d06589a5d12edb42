import {
  asExisting,
  asService,
  hasEngineOfRegion,
  hasService,
  inOneZone,
  isKind,
  providerOf,
  statedOperatorOf,
  asCloudBalancer,
  type Architecture,
  type Component,
} from '../../src/model/index.js';

/**
 * Makes each component in a region of AWS the service that is billed and exported, and a balancer in another cloud that of its provider.
 * Imported and `existing` components stay as they are, apart from an `existing` balancer with `managed: on`.
 */
export function withServices(design: Architecture): Architecture {
  const { components } = design;
  const isResolved = (each: Component): boolean =>
    isKind(each, 'sql_database')
      ? each.container !== null || each.parent !== null || each.properties.existing === true
      : hasService(each) && (each.container !== null || statedOperatorOf(each) === 'provider');
  if (!components.some(isResolved)) return design;
  const byId = new Map(components.map((each) => [each.id, each]));
  const around = (component: Component, link: 'container' | 'parent'): Component[] => {
    const chain: Component[] = [];
    for (let at: Component | undefined = component; at && !chain.includes(at); at = byId.get(at[link] ?? '')) chain.push(at);
    return chain;
  };
  const regionOf = (component: Component): Component | undefined => around(component, 'container').find((each) => isKind(each, 'region'));
  const isExisting = (component: Component): boolean =>
    around(component, 'parent').find(({ properties }) => properties.existing !== undefined)?.properties.existing === true;
  const isBuiltInCloud = (component: Component): boolean =>
    providerOf(component) !== 'on_premises' && !component.assumesDefaults && regionOf(component) !== undefined && !isExisting(component);
  // A store and its written copy need the same engine, wherever each of them runs.
  const linked = new Set(components.flatMap(({ id, standby, properties: { follows } }) => (follows && !standby ? [id, follows] : [])));
  const onAws = (component: Component): Component => {
    if (providerOf(component) !== 'aws' || !isBuiltInCloud(component)) return component;
    const service = asService(component);
    return hasEngineOfRegion(service) && linked.has(component.standby?.of ?? component.id) ? component : service;
  };
  const asDatabase = (component: Component): Component => {
    if (regionOf(component)?.properties.zones === 1) return inOneZone(component);
    return isExisting(component) ? asExisting(component) : component;
  };
  const resolve = (component: Component): Component => {
    if (isKind(component, 'sql_database')) return asDatabase(component);
    if (!hasService(component) || component.assumesDefaults) return component;
    const built = onAws(component);
    if (built !== component) return built;
    const isProvided = statedOperatorOf(component) === 'provider' || (providerOf(component) !== 'aws' && isBuiltInCloud(component));
    return isProvided ? asCloudBalancer(component) : component;
  };
  return { ...design, components: components.map(resolve) };
}
