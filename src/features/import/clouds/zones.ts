// The availability zones of the components on AWS, Azure and Google Cloud.
import { isUnknown } from '../aws/references.js';
import { textOf, valuesOf, type Resource, type Resources } from '../aws/resources.js';
import { ensure, texts, unique } from '../data.js';
import { isProgram, isStore, machinesSetFor } from '../kinds.js';
import { countKey, assumed, set, type Component } from '../system.js';

/** The zones of an imported region. */
const ZONES = 3;

export function setZones(components: ReadonlyMap<Resource, Component>, resources: Resources): void {
  // The language counts zones from 1, so each name gets the next number of its region.
  const byRegion = new Map<string | undefined, Map<string, number>>();
  for (const [component, group] of Map.groupBy([...components.keys()], (each) => components.get(each))) {
    if (component?.region === undefined || !component.properties.has(countKey(component)) || !(isProgram(component) || isStore(component)))
      continue;
    const isSameZone = group.some((each) => textOf({ values: valuesOf(each, 'highavailability') }, 'mode') === 'SameZone');
    // The `zone` of a store with a standby is only that of its primary.
    const isWhole = isProgram(component) || isSameZone || machinesSetFor(component) <= group.length;
    const stated = group.map((each) => zonesOf(each, isWhole, resources));
    const names = stated.some((own) => own.length === 0 || own.some(isUnknown)) ? [] : unique(stated.flat());
    const [name] = names;
    const numbers = ensure(byRegion, component.region, () => new Map());
    if (names.length > 1) set(component, 'zones', Math.min(ZONES, names.length));
    else if (name !== undefined) {
      const number = ensure(numbers, name, () => numbers.size + 1);
      if (number <= ZONES) set(component, 'zone', number);
    } else if (isSameZone && group.length === 1) set(component, 'zones', 1, 'SameZone');
    else if (group[0] && stated.flat().length === 0) setAzureSpread(component, group[0], resources);
  }
}

function zonesOf(resource: Resource, isWhole: boolean, resources: Resources): string[] {
  const several = texts(valuesOf(resource, 'zones availabilityzones distributionpolicyzones preferredcacheclusterazs'));
  const single = texts(valuesOf(resource, 'zone availabilityzone'));
  const subnets = valuesOf(resource, 'subnets vpczoneidentifier').flatMap((each) => resources.named(each)[0] ?? resource);
  const ofSubnets = subnets.map((each) => textOf(each, 'availabilityzone'));
  return [several, isWhole ? single : [], ofSubnets.includes('') ? [] : ofSubnets].find((each) => each.some(Boolean)) ?? [];
}

/** Azure spreads the machines of a scale set or an App Service plan only on request. */
function setAzureSpread(component: Component, resource: Resource, resources: Resources): void {
  const [plan] = resources.targets(resource, 'serviceplanid appserviceplanid');
  if (plan && textOf(plan, 'zonebalancingenabled zoneredundant') === 'true') set(component, 'zones', ZONES);
  else if ((plan || resource.type.endsWith('_scale_set')) && machinesSetFor(component) > 1)
    set(component, 'zones', 1, assumed('no setting spreads it over zones'));
}
