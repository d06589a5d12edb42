import type { ValueNode } from '@humanwhocodes/momoa';
import { TERRAFORM_ROLES, type ModuleSource, type TerraformSettings } from '../../model/terraform-settings.js';

export interface SettingReader {
  entriesOfObject(name: string, value: ValueNode, known: readonly string[]): Map<string, ValueNode>;
  warn(value: ValueNode, message: string): void;
}

/** A module of a registry: an optional host, namespace, name and provider, and an optional folder. */
const REGISTRY = /^(?!github\.com\/|bitbucket\.org\/)(?:\w[\w.-]*(?::\d+)?\/)?[\w-]+\/[\w-]+\/\w+(?:\/\/.+)?$/;

/** Reads the entry `terraform` of a configuration file. */
export function readTerraformSettings(node: ValueNode, reader: SettingReader): TerraformSettings {
  // Stored files can have `layout`, which has no effect.
  const entries = reader.entriesOfObject('terraform', node, ['layout', 'modules', 'expose', 'vpc']);
  const text = (value: ValueNode | undefined, pattern: RegExp, message: string): string | undefined => {
    if (value?.type === 'String' && pattern.test(value.value)) return value.value;
    if (value) reader.warn(value, message);
    return undefined;
  };
  const sourceOf = (role: string, value: ValueNode): ModuleSource => {
    const fields = reader.entriesOfObject(role, value, ['source', 'version']);
    const source = text(fields.get('source') ?? value, /^\S.*$/, `\`${role}\` needs a \`source\`, such as \`"../platform/${role}"\``) ?? '';
    const version = text(fields.get('version'), /^[ =!<>~]*v?\d[\w .,+=!<>~-]*$/, '`version` is a constraint, such as `"~> 2.1"`');
    if (version !== undefined && !REGISTRY.test(source))
      reader.warn(value, 'Only a module of a registry has a `version`; a Git source ends with `?ref=TAG`');
    return { source, version };
  };
  const vpc = text(entries.get('vpc'), /^(?:new|existing)$/, '`vpc` is `"new"` or `"existing"`');
  const [modules, expose] = [entries.get('modules'), entries.get('expose')];
  const names = '`expose` is a list of variables and outputs, such as `["kms_key"]`, or `["*"]`';
  if (expose && expose.type !== 'Array') reader.warn(expose, names);
  const replaced = modules ? [...reader.entriesOfObject('modules', modules, TERRAFORM_ROLES)] : [];
  return {
    vpc: (['new', 'existing'] as const).find((each) => each === vpc),
    modules: Object.fromEntries(replaced.map(([role, value]) => [role, sourceOf(role, value)])),
    expose: expose?.type === 'Array' ? expose.elements.flatMap(({ value }) => text(value, /^(?:\w+|\*)$/, names) ?? []) : [],
  };
}
