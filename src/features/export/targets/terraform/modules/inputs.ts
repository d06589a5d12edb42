import { call, object, ref, type Expression, type Given } from '../syntax/hcl.js';
import { printExpression } from '../syntax/print.js';
import type { ModuleKind, NamedInput } from './kinds.js';

/** One value for each caller of a module. Undefined where a caller has none. */
export type Values = readonly (Expression | undefined)[];

/** The place of a value in a module: see `ModuleKind.inputs`. */
export type Path = readonly string[];

export interface ModuleInput {
  readonly name: string;
  readonly description: string;
  readonly type: Expression;
  readonly default: Given | undefined;
  readonly values: Values;
}

/** Terraform allows no variables with these names. */
const RESERVED = ['source', 'version', 'providers', 'provider', 'count', 'for_each', 'lifecycle', 'depends_on', 'locals'];

export function textOf(value: Expression | undefined): string {
  return value ? printExpression(value, 0) : '';
}

/** The inputs of one module. */
export class Inputs {
  private readonly added = new Map<string, ModuleInput>();

  constructor(private readonly kind: ModuleKind) {}

  /** In the order of the kind; those that it does not name are last. */
  get all(): ModuleInput[] {
    const names = new Set([...Object.values(this.kind.inputs).map(([name]) => name), ...this.added.keys()]);
    return [...names].flatMap((name) => this.added.get(name) ?? []);
  }

  named(path: Path): NamedInput | undefined {
    return Object.entries(this.kind.inputs).find(([end]) => `.${path.join('.')}`.endsWith(`.${end}`))?.[1];
  }

  /** True if the kind names a value within a policy statement. */
  hasWithin(action: string): boolean {
    return Object.keys(this.kind.inputs).some((end) => end.startsWith(`${action}.`));
  }

  /** Returns the reference to an input with these values. Places with the same name and values share one. */
  add(path: Path, values: Values, type: Expression = typeOf(values)): Expression {
    const [member = '', ...steps] = path.filter((step) => step !== '0' && step !== '*');
    const [short, description, declared = type] = this.named(path) ?? [
      snake(steps.slice(steps.at(-1) === 'options' ? -2 : -1)),
      `\`${steps.join('.')}\` of the ${member.replaceAll('_', ' ')}.`,
    ];
    const fits = (name: string): boolean =>
      /^[a-z]/.test(name) &&
      !RESERVED.includes(name) &&
      (this.added.get(name)?.values.every((value, index) => textOf(value) === textOf(values[index])) ?? true);
    const name = [short, `${member}_${short}`, snake([member, ...steps])].find(fits) ?? `${member}_${short}_${this.added.size}`;
    if (!this.added.has(name))
      this.added.set(name, {
        name,
        description,
        type: declared,
        default: values.includes(undefined) ? emptyValue(path, declared) : undefined,
        values,
      });
    return ref(`var.${name}`);
  }
}

function emptyValue(path: Path, type: Expression): Given {
  if (path.at(-1) === '*') return [];
  return textOf(type).startsWith('map(') ? object([]) : null;
}

function snake(steps: Path): string {
  return steps
    .join('_')
    .replace(/(?<=[a-z])(?=[A-Z])|\W+/g, '_')
    .toLowerCase();
}

/** A type that converts none of the values: `any` where they differ or do not show theirs. */
export function typeOf(values: Values): Expression {
  const given = values.flatMap(outcomesOf);
  if (given.length === 0) return ref('any');
  if (given.every((value) => value.is === 'list')) {
    const item = typeOf(given.flatMap(({ items }) => items));
    return /\bany\b/.test(textOf(item)) ? ref('any') : call('list', item);
  }
  const types = given.map(ownType);
  const [first] = types;
  return first && types.every((type) => textOf(type) === textOf(first)) ? first : ref('any');
}

/** The branches of a conditional value, without null, which has every type. */
function outcomesOf(value: Expression | undefined): Expression[] {
  if (!value || textOf(value) === 'null') return [];
  return value.is === 'choice' ? [value.then, value.otherwise].flatMap(outcomesOf) : [value];
}

function ownType(value: Expression): Expression | undefined {
  if (value.is === 'literal') return ref(typeof value.value === 'boolean' ? 'bool' : typeof value.value);
  if (value.is === 'template' || (value.is === 'reference' && /^[^*]*[._](?:arn|id|name|health_command)$/.test(value.path)))
    return ref('string');
  if (value.is !== 'object' || !value.entries.every(({ key }) => typeof key === 'string' && /^[a-z_]\w*$/i.test(key))) return undefined;
  return call('object', object(value.entries.map((entry) => [entry.key, typeOf([entry.value])])));
}
