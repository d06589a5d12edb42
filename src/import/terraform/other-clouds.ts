// Reads the resources of the Terraform providers `azurerm` and `google`.
import { INFRASTRUCTURES } from '../../clouds/infrastructure.js';
import { groupBy, shortList } from '../../model/index.js';
import { isUnknown } from '../aws/references.js';
import { Resources, textOf, valuesOf, type Resource } from '../aws/resources.js';
import { awsSystem } from '../aws/system.js';
import { setLimits } from '../containers/workloads.js';
import { deep, only, text, unique } from '../data.js';
import { isProgram, isQueue, isRouter, setMachines, setScaling, softwareOf } from '../kinds.js';
import { withoutSecrets } from '../secrets/index.js';
import { assumed, newComponent, notRead, set, type Call, type Component, type Notes, type System } from '../system.js';
import { quoted } from '../words.js';

/** The types of resources that are components, by kind and engine. */
const TYPES: Readonly<Record<string, string>> = {
  app_server:
    'azurerm_container_app azurerm_app_service azurerm_virtual_machine azurerm_linux_web_app azurerm_windows_web_app azurerm_linux_virtual_machine azurerm_windows_virtual_machine azurerm_linux_virtual_machine_scale_set azurerm_windows_virtual_machine_scale_set google_cloud_run_v2_service google_cloud_run_service google_compute_instance',
  function:
    'azurerm_linux_function_app azurerm_windows_function_app azurerm_function_app_flex_consumption google_cloudfunctions2_function google_cloudfunctions_function',
  load_balancer: 'azurerm_application_gateway google_compute_backend_service google_compute_region_backend_service',
  'sql_database postgres': 'azurerm_postgresql_flexible_server',
  'sql_database mysql': 'azurerm_mysql_flexible_server',
  'sql_database sqlserver': 'azurerm_mssql_database',
  sql_database: 'google_sql_database_instance',
  'cache redis': 'azurerm_redis_cache azurerm_managed_redis google_redis_instance google_memorystore_instance',
  'document_database mongodb': 'azurerm_mongo_cluster',
  'message_queue kafka': 'google_managed_kafka_cluster',
  object_storage: 'azurerm_storage_account google_storage_bucket',
  file_storage: 'google_filestore_instance',
};
const KINDS = new Map(Object.entries(TYPES).flatMap(([kind, types]) => types.split(' ').map((type) => [type, kind.split(' ')] as const)));

const OTHER_CLOUD = /^(?:azurerm|google)_/;
/** Types that serve no requests, or that are parts of a component. The summary does not list them as left out. */
const SUPPORTING =
  /resource_group|network|subnet|_iam_|role_|identity|service_account|project_service|firewall|_dns_|_ip$|address$|service_plan|_environment$|secret|vpc_|(?:sql|server)_(?:database|user|configuration)$|mssql_server$|storage_container|bucket_object/;

/** The keys whose references are calls: the settings of a program, and the backends of a load balancer. */
const CALLING = 'env appsettings environmentvariables connectionstring secret cloudsqlinstance backendaddresspool backend';

/** The components and calls of the resources of one Terraform deployment, on all clouds. */
export function terraformSystem(all: readonly Resource[], notes: Notes): System {
  const releases = all.filter(({ type }) => type === 'helm_release').map(({ name }) => name);
  if (releases.length > 0)
    notRead(
      notes,
      `the chart of helm_release ${shortList(releases, 3)} is not read`,
      'import the output of `helm get manifest` for each release too',
    );
  const foreign = all.filter(({ type }) => OTHER_CLOUD.test(type));
  if (!foreign.some(({ type }) => KINDS.has(type))) return awsSystem(all.map(withoutForeignRegion), notes);
  const rest = all.filter(({ type }) => !OTHER_CLOUD.test(type) || !(KINDS.has(type) || SUPPORTING.test(type)));
  const resources = new Resources(foreign, notes);
  const components = componentsOf(resources);
  const read = new Set<string>();
  const aws = awsSystem(rest.map(withoutForeignRegion), { ...notes, read });
  for (const note of aws.components.length > 0 ? read : []) notes.read.add(note);
  notes.read.add(`${foreign.length} resources of Azure or Google Cloud, of which ${components.size} are components or their replicas`);
  return {
    components: [...aws.components, ...unique(components.values())],
    calls: [...aws.calls, ...callsOf(components, resources)],
  };
}

function withoutForeignRegion(resource: Resource): Resource {
  return OTHER_CLOUD.test(resource.type) ? { ...resource, region: undefined } : resource;
}

function componentsOf(resources: Resources): Map<Resource, Component> {
  const candidates = resources.all.filter(({ type }) => KINDS.has(type));
  const primaryOf = (resource: Resource): Resource | undefined =>
    resources.targets(resource, 'sourceserverid masterinstancename').find(({ type }) => type === resource.type);
  const regions = new Map(candidates.map((resource) => [resource, regionOf(resource, resources)]));
  const groups = groupBy(candidates, (resource) => {
    const primary = primaryOf(resource);
    if (primary && regions.get(primary) === regions.get(resource)) return primary.id;
    return /_(?:virtual_machine|compute_instance)$/.test(resource.type) ? resource.id.replace(/\[\d+\]$/, '') : resource.id;
  });
  const components = new Map<Resource, Component>();
  for (const group of groups.values()) {
    const first = group.find((each) => !primaryOf(each)) ?? group[0];
    if (!first) continue;
    const [kind = '', engine] = KINDS.get(first.type) ?? [];
    const component = newComponent(first.name || nameOf(first) || kind, kind, first.address);
    const provider = providerOf(first);
    const known = candidates.flatMap((each) => (providerOf(each) === provider ? (regions.get(each) ?? []) : []));
    component.provider = provider;
    component.region = regions.get(first) ?? only(unique(known)) ?? provider;
    if (component.region === provider)
      resources.notes.questions.add(`In which region is ${component.name}? Write it as the title of \`${provider}\`.`);
    component.scope = /module\.([\w-]+)/.exec(withoutSecrets(first.address))?.[1];
    set(component, 'engine', engine);
    readProperties(component, first, group.length, resources);
    for (const resource of group) components.set(resource, component);
  }
  for (const [resource, component] of components) {
    const primary = components.get(primaryOf(resource) ?? resource);
    if (primary !== component && component.kind === 'sql_database') set(component, 'follows', primary);
  }
  return components;
}

function nameOf({ values }: Resource): string {
  const name = text(values, 'name');
  return isUnknown(name) ? '' : name;
}

function providerOf({ type }: Resource): 'azure' | 'google' {
  return type.startsWith('azurerm_') ? 'azure' : 'google';
}

/** The name of a known region, from the resource, its zone, its environment or server, or the provider block. */
function regionOf(resource: Resource, resources: Resources): string | undefined {
  const { regions } = INFRASTRUCTURES[providerOf(resource)];
  const holders = [resource, ...resources.targets(resource, 'containerappenvironmentid serverid')];
  const places = holders.flatMap((each) => valuesOf(each, 'location region zone'));
  resources.askFor(places.filter(isUnknown));
  return [...places.map((each) => text(each)), resource.region ?? '']
    .map((name) =>
      name
        .toLowerCase()
        .replaceAll(' ', '')
        .replace(/-[a-z]$/, ''),
    )
    .find((name) => regions.includes(name));
}

/** Sets the size of a component. `count` is the number of its resources: machines, or a primary and its replicas. */
function readProperties(component: Component, resource: Resource, count: number, resources: Resources): void {
  const provider = INFRASTRUCTURES[providerOf(resource)];
  const { kind } = component;
  const types = valuesOf(resource, 'size vmsize sku skuname machinetype tier').map((each) => text(each));
  const instance = types.find((type) => provider.machine(type));
  if (instance !== undefined) set(component, 'instance', quoted(instance));
  if (kind === 'sql_database') {
    if (!component.properties.has('engine')) {
      const engine = softwareOf(textOf(resource, 'databaseversion').toLowerCase().replace(/_.*/, ''))?.engine;
      set(component, 'engine', engine ?? 'postgres', engine === undefined ? assumed() : undefined);
    }
    const modes = [textOf(resource, 'availabilitytype'), ...deep(valuesOf(resource, 'highavailability'), 'mode').map((each) => text(each))];
    setMachines(component, count + Number(modes.some((mode) => /^(?:REGIONAL|ZoneRedundant|SameZone)$/.test(mode))));
  } else if (kind === 'cache') {
    // The basic tiers have one node, and the others a standby.
    const tier = textOf(resource, 'skuname tier');
    setMachines(component, /^basic$/i.test(tier) ? 1 : 2, /^(?:basic|standard|premium)/i.test(tier) ? undefined : assumed());
  } else if (kind === 'app_server') {
    const min = resources.number(resource, 'minreplicas mininstancecount');
    const fixed = resource.type.endsWith('_scale_set') ? resources.number(resource, 'instances') : undefined;
    const machines = /_(?:virtual_machine|compute_instance)$/.test(resource.type) ? count : (fixed ?? min);
    setMachines(component, machines ?? 1, machines === undefined ? assumed() : undefined);
    setScaling(component, min, resources.number(resource, 'maxreplicas maxinstancecount'), {});
    const cpu = textOf(resource, 'cpu');
    const cpus = Number.parseFloat(cpu) / (cpu.endsWith('m') ? 1000 : 1);
    if (cpus > 0) setLimits(component, cpus, undefined);
  }
  // Both clouds always encrypt the data of these services on disk.
  if (/^(?:sql_database|document_database|\w+_storage)$/.test(kind)) set(component, 'encryption', 'at_rest');
}

/** A reference in the settings of a program or among the backends of a load balancer, directly or through secrets, databases and endpoint groups. */
function callsOf(components: ReadonlyMap<Resource, Component>, resources: Resources): Call[] {
  return [...components].flatMap(([resource, from]) => {
    if (!isProgram(from) && !isRouter(from)) return [];
    const seen = new Set([...resources.targets(resource, CALLING), ...poolMembers(resource, resources)]);
    for (const each of seen) {
      if (components.has(each)) continue;
      const next = [
        ...resources.targets(each, 'value secretdata instance serverid storageaccountid cloudrun cloudfunction'),
        ...resources.attached(each, 'google_secret_manager_secret_version', 'secret'),
        ...resources.attached(each, 'azurerm_mssql_database', 'serverid'),
      ];
      for (const target of next) seen.add(target);
    }
    return unique([...seen].flatMap((each) => components.get(each) ?? []))
      .filter((to) => to !== from)
      .map((to): Call => ({ from, to, note: isRouter(from) ? 'a backend' : 'named in its settings', undirected: isQueue(to) }));
  });
}

/** The virtual machines whose network interfaces are in a backend pool of an Application Gateway. */
function poolMembers(gateway: Resource, resources: Resources): Resource[] {
  return resources
    .attached(gateway, 'azurerm_network_interface_application_gateway_backend_address_pool_association', 'backendaddresspoolid')
    .flatMap((association) => resources.targets(association, 'networkinterfaceid'))
    .flatMap((each) => resources.attached(each, 'azurerm_linux_virtual_machine azurerm_windows_virtual_machine', 'networkinterfaceids'));
}
