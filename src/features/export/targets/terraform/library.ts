// The modules of `library/`: their files, and the defaults that a call leaves out. Their texts have the format of `terraform fmt`.
import { memoise } from '../../../../base/index.js';
import { TERRAFORM_ROLES, type TerraformRole } from '../../../../model/terraform-settings.js';
import type { ExportFile } from '../../output/files.js';
import { MODULES } from './generated/library.js';
import { textOf, topBlock } from './syntax/blocks.js';
import { expression, nested, object, ref, type Expression, type Given, type Item } from './syntax/hcl.js';
import { printFile } from './syntax/print.js';

type ModuleName = keyof typeof MODULES;

/** The override file that switches `prevent_destroy` off. Terraform accepts no variable there. */
export const ALLOW_DESTROY = 'allow_destroy_override.tf';

/** The version of the provider is the one whose schema the tests of the exporter use. */
export function terraformFile(aliases: readonly string[] = []): Item[] {
  return [
    topBlock(
      'terraform',
      [],
      [
        ['required_version', '>= 1.11'],
        null,
        nested('required_providers', [
          [
            'aws',
            object([
              ['source', 'hashicorp/aws'],
              ['version', '~> 6.66'],
              ...(aliases.length > 0
                ? [['configuration_aliases', aliases.map((each) => ref(`aws.${each.replace(/@.*/, '')}`))] as const]
                : []),
            ]),
          ],
        ]),
      ],
    ),
  ];
}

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

interface ModuleInput {
  readonly default: string | undefined;
  /** The defaults of the optional fields of its type. */
  readonly fields: ReadonlyMap<string, string>;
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
        },
      ]),
    ),
  TERRAFORM_ROLES.length,
);

/** Leaves out the inputs, and the fields of their objects, that are undefined or have the default of the module. */
export function withoutDefaults(
  role: TerraformRole,
  inputs: readonly (readonly [string, Given | undefined])[],
): (readonly [string, Expression])[] {
  return inputs.flatMap(([name, value]) => {
    const input = inputsOf(role).get(name);
    if (!input) throw new Error(`the module ${role} has no input ${name}`);
    if (value === undefined || textOf(value) === input.default) return [];
    return [[name, withoutDefaultFields(expression(value), input.fields)] as const];
  });
}

function withoutDefaultFields(of: Expression, defaults: ModuleInput['fields']): Expression {
  if (defaults.size === 0) return of;
  const shorten = (part: Expression): Expression => withoutDefaultFields(part, defaults);
  if (of.is === 'list') return { ...of, items: of.items.map(shorten) };
  if (of.is === 'call') return { ...of, arguments: of.arguments.map(shorten) };
  if (of.is === 'choice') return { ...of, then: shorten(of.then), otherwise: shorten(of.otherwise) };
  if (of.is !== 'object') return of;
  const entries = of.entries.filter(({ key, value }) => typeof key !== 'string' || textOf(value) !== defaults.get(key));
  return { ...of, entries: entries.map(({ key, value }) => ({ key, value: shorten(value) })) };
}

/** The fields of an alarm, as the texts of their expressions. */
export type AlarmFields = ReadonlyMap<string, string>;

const FIELD = /(\w+) += (.*)/g;

export const ALARM_BASE: AlarmFields = new Map(pairs(/base = \{([^}]*)/.exec(MODULES.alarms.main)?.[1] ?? '', FIELD));

/** The default alarms of a role, by their keys. */
export function defaultAlarmsOf(role: TerraformRole): Map<string, AlarmFields> {
  const alarms = pairs(MODULES[role].main, /^ {4}(\w+) = \{\n( +description [\s\S]*?)^ {4}\}/gm);
  return new Map(alarms.map(([key, body]) => [key, new Map([...ALARM_BASE, ...pairs(body, FIELD)])]));
}
