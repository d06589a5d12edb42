/** The modules of `library/`: their files, and the defaults that a call leaves out. Their texts have the format of `terraform fmt`. */
import { memoise } from '../../../../../base/index.js';
import { MODULES } from '../generated/library.js';
import { TERRAFORM_ROLES, type TerraformRole } from '../../../../../model/terraform-settings.js';
import type { ExportFile } from '../../../output/files.js';
import { printFile } from '../syntax/print.js';
import { ALLOW_DESTROY } from '../protection.js';
import { terraformFile } from '../root.js';

type ModuleName = keyof typeof MODULES;

/** The files of some modules, and of the modules that they call. */
export function moduleFiles(roles: readonly TerraformRole[]): ExportFile[] {
  const called = roles.flatMap((role) => MODULES[role].main.match(/(?<=source += "\.\.\/)\w+/g) ?? []) as ModuleName[];
  return [...new Set([...roles, ...called])].flatMap((name) => {
    const { main, variables, outputs } = MODULES[name];
    const texts = {
      'main.tf': main,
      'variables.tf': variables,
      'outputs.tf': outputs,
      'terraform.tf': printFile(terraformFile()),
      [`${ALLOW_DESTROY}.example`]: overrides(main),
    };
    return Object.entries(texts).flatMap(([file, text]) => (text === '' ? [] : { path: `modules/${name}/${file}`, text, isLibrary: true }));
  });
}

function overrides(main: string): string {
  const guarded = (main.match(/^resource [\s\S]+?^\}/gm) ?? []).filter((text) => text.includes('prevent_destroy = true'));
  const blocks = guarded.map((text) => `${text.replace(/\n[\s\S]*/, '')}\n  lifecycle {\n    prevent_destroy = false\n  }\n}\n`);
  const heading = `# A copy of this file as ${ALLOW_DESTROY} lets Terraform destroy the stores of all callers. Delete it afterwards.\n`;
  return blocks.length === 0 ? '' : [heading, ...blocks].join('\n');
}

export function declares(role: TerraformRole, address: string): boolean {
  return MODULES[role].main.includes(`resource "${address.replace('.', '" "')}"`);
}

/** The addresses of all resources of a module with the type of one variant. The member of a global datastore is left out: no release could plan one without a `layout`. */
export function variantsOf(role: TerraformRole, variant: string): string[] {
  const resources = pairs(MODULES[role].main, /^resource "(\w+)" "(\w+)"/gm);
  return resources.flatMap(([type, label]) => (variant.startsWith(`${type}.`) && label !== 'member' ? `${type}.${label}[0]` : []));
}

interface ModuleInput {
  readonly default: string | undefined;
  /** The defaults of the optional fields of its type. */
  readonly fields: ReadonlyMap<string, string>;
  readonly isValidated: boolean;
}

function pairs(text: string, pattern: RegExp): [string, string][] {
  return [...text.matchAll(pattern)].map(([, name = '', value = 'null']) => [name, value]);
}

export const inputsOf = memoise(
  (role: TerraformRole) => role,
  (role): ReadonlyMap<string, ModuleInput> =>
    new Map(
      pairs(MODULES[role].variables, /^variable "(\w+)"([\s\S]*?)^\}/gm).map(([name, body]) => [
        name,
        {
          default: /^ {2}default += (.*)/m.exec(body)?.[1],
          fields: new Map(pairs(body, /(\w+) += optional\([\w()]+?(?:, (.*))?\)$/gm)),
          isValidated: body.includes('validation {'),
        },
      ]),
    ),
  TERRAFORM_ROLES.length,
);

/** The fields of an alarm, as the texts of their expressions. */
export type AlarmFields = ReadonlyMap<string, string>;

const FIELD = /(\w+) += (.*)/g;

export const ALARM_BASE: AlarmFields = new Map(pairs(/base = \{([^}]*)/.exec(MODULES.alarms.main)?.[1] ?? '', FIELD));

/** The default alarms of a role, by their keys. */
export function defaultAlarmsOf(role: TerraformRole): Map<string, AlarmFields> {
  const alarms = pairs(MODULES[role].main, /^ {4}(\w+) = \{\n( +description [\s\S]*?)^ {4}\}/gm);
  return new Map(alarms.map(([key, body]) => [key, new Map([...ALARM_BASE, ...pairs(body, FIELD)])]));
}
