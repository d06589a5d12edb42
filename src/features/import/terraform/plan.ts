import { reference } from '../aws/references.js';
import { newResource, type Resource } from '../aws/resources.js';
import { at, entries, isFields, list, mapFields, text, texts } from '../data.js';
import type { Document } from '../input/disk.js';
import { Budget, checkLimit } from '../limits.js';
import { ImportError, leaveOut, type Notes } from '../system.js';
import { nameOfAddress } from './names.js';
import { referenceTo } from '../aws/names.js';

/** The resources of a state file, or of `terraform show -json` for a plan or a state. */
export function readTerraformJson({ path, value }: Document, notes: Notes): Resource[] {
  if (at(value, 'modules'))
    throw new ImportError(`${path}:1: this state was written before Terraform 0.12; import the output of \`terraform show -json\``);
  const shown = (module: unknown): unknown[] => [...list(module, 'resources'), ...list(module, 'child_modules').flatMap(shown)];
  const instances = [
    ...shown(at(at(value, 'planned_values') ?? at(value, 'values'), 'root_module')),
    ...list(value, 'resources').flatMap(stateInstances),
  ].filter((each) => !at(each, 'deposed_key'));
  const configuration = new PlanConfiguration(
    value,
    instances.map((each) => text(each, 'address')),
  );
  const resources = instances.map((instance) => {
    const address = text(instance, 'address');
    const { values, region } = configuration.completed(address, at(instance, 'values'));
    const type = `${text(instance, 'mode') === 'data' ? 'data.' : ''}${text(instance, 'type')}`;
    return { ...newResource(address, type, nameOfAddress(address), values, region), dependencies: texts(instance, 'depends_on') };
  });
  if (configuration.usesLocals)
    leaveOut(notes, `${path}: a plan omits references through locals`, 'also import the folder with the .tf files');
  return resources;
}

/** The instances of a resource in a state file, in the form of `terraform show -json`. */
function stateInstances(resource: unknown): unknown[] {
  const [module, mode, type, name] = ['module', 'mode', 'type', 'name'].map((key) => text(resource, key));
  const address = [module, mode === 'data' && mode, type, name].filter(Boolean).join('.');
  // A deposed instance is the old one of an unfinished replacement.
  return list(resource, 'instances')
    .filter((instance) => !at(instance, 'deposed'))
    .map((instance) => {
      const index = at(instance, 'index_key');
      return {
        address: index === undefined ? address : `${address}[${JSON.stringify(index)}]`,
        mode,
        type,
        values: at(instance, 'attributes'),
        depends_on: at(instance, 'depends_on'),
      };
    });
}

const INDEX = /\[[^[\]]*\]$/;

/** The `configuration` of a plan. It has the references of values that are known only after the apply. */
class PlanConfiguration {
  usesLocals = false;
  private readonly budget = new Budget();
  private readonly instances: ReadonlyMap<string, string[]>;

  constructor(
    private readonly plan: unknown,
    addresses: readonly string[],
  ) {
    this.instances = Map.groupBy(addresses, (address) => address.replace(INDEX, ''));
  }

  completed(address: string, planned: unknown): { values: unknown; region: string } {
    const modules = address.match(/module\.[\w-]+(?:\[[^\]]*\])?\./gy) ?? [];
    const local = address.slice(modules.join('').length).replace(INDEX, '');
    const resource = list(this.callOf(modules), 'module', 'resources').find((each) => text(each, 'address') === local);
    const complete = (value: unknown, expression: unknown): unknown => {
      if (Array.isArray(expression))
        return list(value).length > expression.length ? value : expression.map((each, index) => complete(list(value)[index], each));
      if (at(expression, 'references')) {
        const references = this.references(expression, modules, INDEX.exec(address)?.[0] ?? '', 0).join('');
        if (references === '' || text(value) !== '') return value;
        return isFields(value) ? { ...value, environment: references } : [...list(value), references];
      }
      if (entries(expression).length === 0 || at(expression, 'constant_value') !== undefined) return value;
      return { ...Object.fromEntries(entries(value)), ...mapFields(expression, (inner, key) => complete(at(value, key), inner)) };
    };
    const providers = at(this.plan, 'configuration', 'provider_config');
    const key = text(resource, 'provider_config_key');
    const region = at(providers, key, 'expressions', 'region') ?? at(providers, key.replace(/^.*:/, ''), 'expressions', 'region');
    const variable = texts(region, 'references')[0]?.replace('var.', '') ?? '';
    return {
      values: complete(planned, at(resource, 'expressions')),
      region: text(region, 'constant_value') || text(this.plan, 'variables', variable, 'value'),
    };
  }

  private callOf(modules: readonly string[]): unknown {
    const root: unknown = { module: at(this.plan, 'configuration', 'root_module') };
    return modules.reduce((call, module) => at(call, 'module', 'module_calls', module.split(/[.[]/)[1] ?? ''), root);
  }

  /** The references of an expression to resources, through variables and outputs of modules. `index` is that of the referring instance. */
  private references(expression: unknown, modules: readonly string[], index: string, depth: number): string[] {
    checkLimit('depth', depth);
    const all = texts(expression, 'references');
    this.budget.spend(5 * all.length);
    // Terraform also lists each prefix of a reference.
    return all
      .filter((each) => !all.some((other) => other.startsWith(`${each}.`) || other.startsWith(`${each}[`)))
      .flatMap((written) => {
        const [, type = '', name = '', key = '', member = ''] =
          /^((?:data\.)?\w+)\.([\w-]+)(\[[^\]]*\])?(?:\.([\w-]+))?/.exec(written) ?? [];
        this.usesLocals ||= type === 'local';
        if (type === 'var') return this.references(at(this.callOf(modules), 'expressions', name), modules.slice(0, -1), index, depth + 1);
        const inner = [...modules, `module.${name}${key}.`];
        if (type === 'module')
          return this.references(at(this.callOf(inner), 'module', 'outputs', member, 'expression'), inner, index, depth + 1);
        const found = this.instances.get(`${modules.join('')}${type}.${name}`) ?? [];
        const matching = found.filter((address) => address.endsWith(key || index));
        return (matching.length > 0 ? matching : found).map((id) => (member === '' ? reference(id) : referenceTo(id, type, member)));
      });
  }
}
