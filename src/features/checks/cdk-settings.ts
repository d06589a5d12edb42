import type { ValueNode } from '@humanwhocodes/momoa';
import { CDK_ROLES, packageOf, type CdkSettings, type OwnConstruct } from '../../model/cdk-settings.js';
import type { SettingReader } from './terraform-settings.js';

const FILE = /^\.\.?\/[\w./ @-]+$/;

const textOf = (value: ValueNode | undefined): string | undefined => (value?.type === 'String' ? value.value : undefined);

/** Reads the entry `cdk` of a configuration file. */
export function readCdkSettings(node: ValueNode, reader: SettingReader): CdkSettings {
  // Stored files can have `layout`, which has no effect.
  const constructs = reader.entriesOfObject('cdk', node, ['layout', 'constructs']).get('constructs');
  const roles = constructs ? [...reader.entriesOfObject('constructs', constructs, CDK_ROLES)] : [];
  return { constructs: Object.fromEntries(roles.map(([role, value]) => [role, constructOf(role, value, reader)])) };
}

function constructOf(role: string, value: ValueNode, reader: SettingReader): OwnConstruct {
  const fields = reader.entriesOfObject(role, value, ['source', 'version']);
  const source = textOf(fields.get('source')) ?? '';
  const version = textOf(fields.get('version'));
  const isPackage = packageOf(source) !== undefined;
  if (!isPackage && !FILE.test(source))
    reader.warn(value, `\`${role}\` needs a \`source\`: a package, or a path that starts with \`./\` or \`../\``);
  else if (isPackage !== Boolean(version)) reader.warn(value, 'A package needs a `version`, such as `"^2.1.0"`, and a file has none');
  return { source, version };
}
