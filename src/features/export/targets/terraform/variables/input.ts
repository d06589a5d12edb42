import type { TerraformRole } from '../../../../../model/terraform-settings.js';
import { GAP } from '../syntax/blocks.js';
import { binary, block, call, choice, comment, expression, nested, ref, type Expression, type Given, type Item } from '../syntax/hcl.js';

export interface Validation {
  readonly condition: Expression;
  readonly message: string;
}

/** A variable of the module. */
export interface Input {
  readonly name: string;
  readonly description: string;
  readonly type: string | Expression;
  readonly default?: Given;
  readonly sensitive?: boolean;
  readonly condition?: Expression | undefined;
  readonly message?: string;
  /** Further conditions, each with its message. */
  readonly validations?: readonly Validation[];
  /** The value in the example file. Only inputs without a default are in it. */
  readonly example?: Given;
  /** Set if it exists only when `terraform.expose` lists it. Its default must be that of the modules. */
  readonly isOptional?: boolean;
  /** The role whose module has the same validation. */
  readonly checkedBy?: TerraformRole | undefined;
}

/** `string`, or `map(string)`. */
function typeOf(type: string): Expression {
  const [outer = '', inner] = type.split(/[()]/);
  return inner === undefined ? ref(outer) : call(outer, ref(inner));
}

export function variableBlocks(inputs: readonly Input[]): Item[] {
  return inputs.flatMap(({ name, description, type, condition, message = '', validations = [], ...input }): Item[] => [
    { is: 'gap' },
    {
      is: 'block',
      block: block(
        'variable',
        [name],
        [
          ['description', description],
          ['type', typeof type === 'string' ? typeOf(type) : type],
          ['default', input.default],
          ['sensitive', input.sensitive],
          ...[...(condition ? [{ condition, message }] : []), ...validations].map((each) =>
            nested('validation', [
              ['condition', each.condition],
              ['error_message', each.message],
            ]),
          ),
        ],
      ),
    },
  ]);
}

/** The values for the inputs without a default. */
export function listExamples(inputs: readonly Input[]): (readonly [string, Given])[] {
  return inputs.flatMap(({ name, example }) => (example === undefined ? [] : [[name, example] as const]));
}

export function exampleFile(inputs: readonly Input[]): Item[] {
  return inputs.flatMap(({ name, description, example }): Item[] =>
    example === undefined ? [] : [comment(description), { is: 'attribute', name, value: expression(example) }, GAP],
  );
}

export function matches(pattern: string, text: Expression): Expression {
  return call('can', call('regex', pattern, text));
}

/** Validations that also accept null. Terraform 1.11 evaluates both sides of `||`. */
export function unlessNull(name: string, validations: readonly Validation[]): Validation[] {
  return validations.map(({ condition, message }) => ({
    condition: choice(binary(ref(`var.${name}`), '==', null), true, condition),
    message,
  }));
}

/** A variable that is null or matches a pattern. */
export function optionalText(name: string, description: string, pattern: string, message: string): Input {
  return {
    name,
    description,
    type: 'string',
    default: null,
    validations: unlessNull(name, [{ condition: matches(pattern, ref(`var.${name}`)), message }]),
  };
}
