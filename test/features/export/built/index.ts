/**
 * The resources that a Terraform export builds. The text of a module has every option, so a search in it proves nothing about a design.
 * test/export-tools/exports.test.ts compares these resources with the state of Terraform.
 */
import type { ExportFile } from '../../../../src/features/export/index.js';
import { printBlock } from '../../../../src/features/export/targets/terraform/syntax/print.js';
import { reference } from '../../../../src/features/import/aws/references.js';
import { evaluate, evaluateBody } from '../../../../src/features/import/terraform/evaluate.js';
import { dotted } from '../../../../src/features/import/terraform/hcl-syntax.js';
import { ModuleInstance, parsed, plannedAttribute, type Inputs, type Instance } from './module-instance.js';
import { checked, decoded, evaluatedItems, pathOf } from './print.js';

type Values = Readonly<Record<string, unknown>>;

/** A pattern, or some whole steps of an address: `aws_lb`, `module.db` or `module.db.aws_db_instance.primary`. */
type Selection = string | RegExp;

export interface Built {
  /** The arguments as the evaluator has them: JSON is a string, and `isUnknown` finds the values of AWS and of the user. */
  resources(): { address: string; type: string; values: Values }[];
  addresses(of?: Selection): string[];
  /** The arguments of each resource. Blocks are lists, JSON is decoded, and a value of AWS or of the user is `${its address}`. */
  values<T = Values>(of?: Selection): T[];
  /** The resources in HCL, with their addresses as labels. Throws if there is none. */
  text(of?: Selection): string;
}

/**
 * A variable without a value in `variables` has its default. Without one, a string stays a reference, and any other has its example.
 * Throws for a value of a variable that the root does not declare: an optional one needs `terraform.expose`.
 */
export function built({ files }: { readonly files: readonly ExportFile[] }, variables: Values = {}): Built {
  const examples = files.find(({ path }) => path === 'terraform.tfvars.example');
  const inputs: Inputs = ({ labels: [name = ''], attributes }, scope) => {
    if (name in variables || attributes.has('default')) return variables[name];
    // A domain is a key of instances, so it must be known.
    const isOpen = dotted(attributes.get('type')) === 'string' && !name.endsWith('_domain');
    return isOpen || !examples ? reference(`var.${name}`) : evaluate(parsed(examples).attributes.get(name), scope);
  };
  const used = files.filter(({ path }) => path !== 'unexposed.tf');
  const root = new ModuleInstance(used, inputs, plannedAttribute);
  root.checkInputs(Object.keys(variables));
  const all = root.resources();
  const selected = (of: Selection = /./): Instance[] => all.filter(({ address }) => isSelected(address, of));
  return {
    resources: () =>
      all.map(({ address, block, scope }) => ({ address, type: block.labels[0]!, values: checked(evaluateBody(block, scope)) })),
    addresses: (of) => selected(of).map(({ address }) => address),
    values: <T>(of?: Selection) => selected(of).map(({ block, scope }) => readable(checked(evaluateBody(block, scope))) as T),
    text: (of) => {
      if (selected(of).length === 0) throw new Error(`no ${String(of)} among ${all.map(({ address }) => address).join(', ')}`);
      return selected(of).map(textOf).join('\n');
    },
  };
}

/** The text of an export of any target. For Terraform, the built resources stand in place of the modules, their calls and the moves. */
export function builtText(exported: { readonly files: readonly ExportFile[] }, variables?: Values): string {
  const { files } = exported;
  if (!files.some(({ path }) => path === 'terraform.tf')) return files.map(({ text }) => text).join('\n');
  const others = files.filter(({ path }) => !/^(?:modules\/|moved)/.test(path));
  const rest = others.map(({ path, text }) =>
    path.endsWith('.tf') ? text.replace(/^(?:module|resource) .*\{\n[\s\S]+?^\}\n/gm, '') : text,
  );
  return [built(exported, variables).text(), ...rest].join('\n');
}

function isSelected(address: string, of: Selection): boolean {
  return typeof of === 'string' ? ['.', '['].some((end) => `.${address}.`.includes(`.${of}${end}`)) : of.test(address);
}

function textOf({ address, block, scope }: Instance): string {
  const labels = [block.labels[0]!, address.replaceAll('"', '')];
  return `${printBlock({ type: 'resource', labels, items: evaluatedItems(block, scope) }, 0).join('\n')}\n`;
}

function readable(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(readable);
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, readable(each)]));
  if (typeof value !== 'string') return value;
  return readable(decoded(value)) ?? value.replace(/⟦(.*?)⟧/g, (_, mark: string) => `\${${pathOf(mark)}}`);
}
